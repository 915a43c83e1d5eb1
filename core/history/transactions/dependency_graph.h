// Which transaction must come before which, and why: a graph whose cycles are anomalies.
//
// Beside transactions there are nodes that only stand for many edges at once: whoever read a
// version is before whoever wrote the next one, and whoever was over by some moment is before all
// that began later. Edges out of such a node go `on` from the edge that led there.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

namespace netsplit::check {

enum Dependency : std::uint16_t {
  write_write = 1,  // the version that one wrote follows the other's
  write_read = 2,   // one read what the other wrote
  read_write = 4,   // one read a version that the other replaced
  same_process = 8,
  real_time = 16,  // one was over before the other began
  on = 32,
  // As read_write, where the versions follow each other in real time and not for a known reason.
  read_write_late = 64,
  // As read_write and write_write, where one process saw the two versions in this order.
  read_write_session = 128,
  write_write_session = 256,
  // One wrote a register and then read the other's value from it.
  overwritten = 512
};
using Dependencies = std::uint16_t;  // some of them
inline constexpr Dependencies anti_dependencies = read_write | read_write_late | read_write_session;

struct DependencyEdge {
  std::int32_t from = 0;
  std::int32_t to = 0;
  Dependency kind{};
  std::int32_t part = -1;  // of all transactions: the read or write that shows it
};

class DependencyGraph {
 public:
  explicit DependencyGraph(std::int32_t transactions) : nodes_(transactions) {}

  std::int32_t add_node() { return nodes_++; }
  void add(DependencyEdge edge) {
    if (edge.from != edge.to) edges_.push_back(edge);
  }
  // After the last edge was added.
  void seal();

  std::int32_t size() const { return nodes_; }
  std::span<const DependencyEdge> edges() const { return edges_; }  // by `from`
  std::span<const DependencyEdge> out(std::int32_t node) const {
    const auto at = static_cast<std::size_t>(node);
    return std::span(edges_).subspan(first_[at], first_[at + 1] - first_[at]);
  }

  // For each node the number of its strongly connected component over edges of these kinds. Where a
  // path leads from one component to another, the first has the greater number (Tarjan 1972).
  std::vector<std::int32_t> components(Dependencies kinds) const;

 private:
  std::int32_t nodes_ = 0;
  std::vector<DependencyEdge> edges_;
  std::vector<std::size_t> first_;
};

// A shortest cycle that begins with an edge of one kind and goes on with others.
class CycleSearch {
 public:
  explicit CycleSearch(const DependencyGraph& graph) : graph_(graph) {}

  // The edges of a cycle through `first`, or none. `apart`: no two read_write edges follow each
  // other; otherwise the rest are edges of `kinds` alone. `components` are those over all the edges
  // that may be used.
  std::vector<DependencyEdge> through(const DependencyEdge& first, Dependencies kinds, bool apart,
                                      const std::vector<std::int32_t>& components);
  // How many edges all searches have looked at.
  std::uint64_t steps() const { return steps_; }

 private:
  struct Visit {
    std::uint32_t search = 0;
    std::int32_t before = -1;  // the visit that led here, as 4 * node + state
    std::int64_t edge = -1;
  };
  const DependencyGraph& graph_;
  std::vector<Visit> visits_;
  std::vector<std::int32_t> queue_;
  std::uint32_t search_ = 0;
  std::uint64_t steps_ = 0;
};

}  // namespace netsplit::check
