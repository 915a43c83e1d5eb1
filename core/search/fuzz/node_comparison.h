// Repeats a script's run with the semantics of Node.js (core/base/node_semantics.h), and finds the
// lines that make it end differently.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <tuple>

#include "core/search/sweep/sweep.h"

namespace netsplit::fuzz {

struct NodeWarning {
  std::int64_t offset = 0;  // in the source
  std::string text;
  friend bool operator<(const NodeWarning& a, const NodeWarning& b) {
    return std::tie(a.offset, a.text) < std::tie(b.offset, b.text);
  }
};

// Names the changed constants. If the verdicts, the final data or the printed lines differ, it also
// names the latest uses of an order or a shared object before the runs went apart. The order of a
// part's lists does not count, and neither does a run that only draws other latencies.
// Compares only the beginning of a long run. Requires: the setup has a script.
std::set<NodeWarning> compare_with_node(const Setup& setup, const check::MakeSession& make_session);

}  // namespace netsplit::fuzz
