// Repeats a script's run with the semantics of Node.js (core/run/node_semantics.h), and finds the
// lines that make it end differently.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <tuple>

#include "core/search/explorer/search_control.h"
#include "core/search/sweep/sweep.h"

namespace netsplit::fuzz {

struct NodeWarning {
  std::int64_t offset = 0;  // in the source
  std::string text;
  friend bool operator<(const NodeWarning& a, const NodeWarning& b) {
    return std::tie(a.offset, a.text) < std::tie(b.offset, b.text);
  }
};

struct NodeComparison {
  // The verdicts, the final data or the printed lines differ. The order of a part's lists does not
  // count, and neither does a run that only draws other latencies for the messages of one step.
  bool has_other_outcome = false;
  // The latest uses of an order or a shared object before the runs went apart; if they did not,
  // the first uses.
  std::set<NodeWarning> causes;
  std::set<NodeWarning> changed_constants;

  std::set<NodeWarning> warnings() const;
};

// Compares only the beginning of a long run. Requires: the setup has a script.
NodeComparison compare_with_node(const Setup& setup, const check::MakeSession& make_session,
                                 const SearchControl& control = {});

}  // namespace netsplit::fuzz
