// The last stage of a verification, for a script that iterates over a collection or shares an
// object. Saving a state changes both, so a pass must also survive the semantics of Node.js.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/search/fuzz/node_comparison.h"
#include "core/verify/verify_findings.h"

namespace netsplit {

class NodeStage {
 public:
  // The findings and the request must outlive this.
  NodeStage(VerifyFindings& findings, const VerifyRequest& request, const SearchControl& control);

  // The part of the time limit that the other searches must leave.
  std::int64_t time_ms() const;
  // Takes back the passes that do not apply to Node.js, and says why.
  void run(VerifyReport& report) const;

 private:
  void explain_violation(VerifiedProperty& property) const;
  Result<VerifyReport> verify_again(std::vector<std::string> properties) const;
  void take_violation(const VerifiedProperty& in_node, VerifyReport& report) const;
  Phrase cause_of_difference(const Setup& run) const;

  VerifyFindings& findings_;
  const VerifyRequest& request_;
  SearchControl control_;
  fuzz::NodeComparison own_run_;
};

}  // namespace netsplit
