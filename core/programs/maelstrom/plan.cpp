#include "core/programs/maelstrom/plan.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "core/base/names.h"
#include "core/programs/maelstrom/workload.h"

namespace netsplit::maelstrom {
namespace {

std::vector<std::int32_t> shuffled_nodes(std::int32_t count, Rng& rng) {
  std::vector<std::int32_t> nodes(static_cast<std::size_t>(count));
  std::iota(nodes.begin(), nodes.end(), 0);
  for (std::size_t i = nodes.size(); i > 1; --i)
    std::swap(nodes[i - 1], nodes[rng.below(static_cast<std::uint32_t>(i))]);
  return nodes;
}

Cut split_at(const std::vector<std::int32_t>& nodes, std::int64_t size, bool one_way) {
  Cut cut{{nodes.begin(), nodes.begin() + size}, {nodes.begin() + size, nodes.end()}, one_way};
  std::sort(cut.from.begin(), cut.from.end());
  std::sort(cut.to.begin(), cut.to.end());
  return cut;
}

// The nodes form a ring in which each sees a majority, and no two see the same one.
std::vector<Cut> ring_of_majorities(const std::vector<std::int32_t>& ring) {
  const std::size_t reach = (ring.size() / 2 + 1) / 2;
  std::vector<Cut> cuts;
  for (std::size_t i = 0; i < ring.size(); ++i) {
    Cut cut{{ring[i]}, {}, false};
    for (std::size_t j = i + reach + 1; j < ring.size() && ring.size() - (j - i) > reach; ++j)
      cut.to.push_back(ring[j]);
    if (!cut.to.empty()) cuts.push_back(std::move(cut));
  }
  return cuts;
}

// Requires: at least two nodes.
std::vector<Cut> random_partition(std::int32_t count, bool one_way, bool must_split, Rng& rng) {
  const std::vector<std::int32_t> nodes = shuffled_nodes(count, rng);
  if (one_way) return {split_at(nodes, rng.between(1, count - 1), true)};
  const std::uint32_t shape = rng.below(count >= 4 && !must_split ? 4 : 3);
  if (shape == 3) return ring_of_majorities(nodes);
  const std::int32_t sizes[] = {1, std::max(1, (count - 1) / 3), count / 2};
  return {split_at(nodes, sizes[shape], false)};
}

// Faults of one kind start and stop in turn. The first starts in the first half of the test.
// The first partition splits the nodes in two, and lasts long enough for operations to meet it.
void add_faults(Plan& plan, const TestOptions& options, FaultKind kind) {
  const auto count = static_cast<std::int32_t>(options.nodes.size());
  const bool cuts_links = kind == FaultKind::partition || kind == FaultKind::one_way;
  if (cuts_links && count < 2) return;
  Rng rng(plan.seed, fault_stream, static_cast<std::uint32_t>(kind));
  const Time mean_us = options.nemesis_interval_us;
  const auto pause_us = [&] { return rng.between(mean_us / 10 + 1, 2 * mean_us - mean_us / 10); };
  Time at_us = rng.between(0, std::min(mean_us, plan.time_limit_us / 2));
  for (bool is_first = true; at_us < plan.time_limit_us; is_first = false) {
    const Time shortest_us = cuts_links && is_first ? std::min(mean_us, plan.time_limit_us / 4) : 0;
    PlannedFault& fault = plan.faults.emplace_back();
    fault.kind = kind;
    fault.from_us = at_us;
    fault.until_us = std::min(at_us + std::max(pause_us(), shortest_us), plan.time_limit_us);
    fault.node = static_cast<std::int32_t>(rng.between(0, count - 1));
    if (cuts_links) fault.cuts = random_partition(count, kind == FaultKind::one_way, is_first, rng);
    if (kind == FaultKind::loss || kind == FaultKind::duplicate)
      fault.amount = 50'000 * rng.between(1, 10);
    if (kind == FaultKind::clock) {
      fault.amount = milliseconds(std::int64_t{1} << rng.between(2, 16));
      if (rng.below(2) == 0) fault.amount = -fault.amount;
    }
    at_us = fault.until_us + pause_us();
  }
}

std::string cut_text(const Cut& cut, const std::vector<std::string>& nodes) {
  const auto names = [&](const std::vector<std::int32_t>& group) {
    std::vector<std::string> all;
    for (const std::int32_t node : std::set(group.begin(), group.end()))
      all.push_back(nodes[static_cast<std::size_t>(node)]);
    return all.size() == 1 ? all.front() : "{" + listed(all) + "}";
  };
  if (cut.one_way) return "from " + names(cut.from) + " to " + names(cut.to);
  return "between " + names(cut.from) + " and " + names(cut.to);
}

// "n0–n3, n1–n4", for a partition that does not split the nodes into two groups.
std::string links_text(const std::vector<Cut>& cuts, const std::vector<std::string>& nodes) {
  std::set<std::pair<std::size_t, std::size_t>> links;
  for (const Cut& cut : cuts) {
    for (const std::int32_t from : cut.from) {
      for (const std::int32_t to : cut.to) links.emplace(std::min(from, to), std::max(from, to));
    }
  }
  std::vector<std::string> names;
  names.reserve(links.size());
  for (const auto& [low, high] : links) names.push_back(nodes[low] + "–" + nodes[high]);
  return listed(names);
}

}  // namespace

const std::vector<std::string>& fault_names() {
  static const std::vector<std::string> names{"partition", "one-way", "loss", "duplicate",
                                              "pause",     "kill",    "clock"};
  return names;
}

const std::vector<std::string>& topology_names() {
  static const std::vector<std::string> names{"grid",  "line",  "total", "tree",
                                              "tree2", "tree3", "tree4"};
  return names;
}

Plan make_plan(const TestOptions& options, std::uint64_t seed) {
  Plan plan;
  plan.seed = seed;
  plan.time_limit_us = options.time_limit_us;
  const std::unique_ptr<Workload> workload = make_workload(options);
  Rng rng(seed, operation_stream, 0);
  for (Time at_us = 0; at_us < plan.time_limit_us && options.interval_us != never_us;
       at_us += rng.between(0, 2 * options.interval_us)) {
    const auto client = static_cast<std::int32_t>(rng.between(0, options.concurrency - 1));
    plan.operations.push_back({at_us, client, workload->generate(rng)});
  }
  for (const FaultKind kind : options.nemesis) add_faults(plan, options, kind);
  std::stable_sort(plan.faults.begin(), plan.faults.end(),
                   [](const auto& a, const auto& b) { return a.from_us < b.from_us; });
  return plan;
}

std::string fault_text(const PlannedFault& fault, const std::vector<std::string>& nodes) {
  const std::string& node = nodes[static_cast<std::size_t>(fault.node)];
  const std::string share = std::to_string(fault.amount / 10'000) + "% of the messages";
  std::string cuts;
  for (const Cut& cut : fault.cuts) cuts += (cuts.empty() ? "" : ", ") + cut_text(cut, nodes);
  switch (fault.kind) {
    case FaultKind::partition:
      return fault.cuts.size() > 1
                 ? "partition that cuts the links " + links_text(fault.cuts, nodes)
                 : "partition " + cuts;
    case FaultKind::one_way:
      return "one-way cut " + cuts;
    case FaultKind::loss:
      return "loss of " + share;
    case FaultKind::duplicate:
      return "duplication of " + share;
    case FaultKind::pause:
      return "pause of " + node;
    case FaultKind::kill:
      return "crash of " + node;
    case FaultKind::clock:
      break;
  }
  return "clock skew of " + format_time_for_people(fault.amount) + " on " + node;
}

std::vector<std::vector<std::int32_t>> make_topology(const std::string& name, std::int32_t count) {
  std::int32_t width = 1;
  while (width * width < count) ++width;
  std::vector<std::vector<std::int32_t>> topology;
  for (std::int32_t node = 0; node < count; ++node) {
    std::vector<std::int32_t>& neighbours = topology.emplace_back();
    if (name == "grid") {
      neighbours = {node + width, node - width, (node + 1) % width == 0 ? -1 : node + 1,
                    node % width == 0 ? -1 : node - 1};
    } else if (name == "line") {
      neighbours = {node - 1, node + 1};
    } else if (name == "total") {
      neighbours.resize(static_cast<std::size_t>(count));
      std::iota(neighbours.begin(), neighbours.end(), 0);
    } else {
      const std::int32_t branches = name == "tree" ? 2 : name.back() - '0';
      if (node > 0) neighbours.push_back((node - 1) / branches);
      for (std::int32_t i = 1; i <= branches; ++i) neighbours.push_back(node * branches + i);
    }
    std::erase_if(neighbours,
                  [&](std::int32_t other) { return other < 0 || other >= count || other == node; });
  }
  return topology;
}

}  // namespace netsplit::maelstrom
