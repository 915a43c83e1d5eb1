#include "core/verify/verify_in_node.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/run/node_semantics.h"
#include "core/scenario/registry.h"
#include "core/search/fuzz/shrink_finding.h"

namespace netsplit {
namespace {

constexpr std::uint64_t node_runs_min = 200;
// The stage gets this part of the work, unless the scenario's own run uses an order or a shared
// object. It then needs as much as the other searches, to make their proofs again.
constexpr std::int64_t node_share_divisor = 10;

bool passes(const VerifiedProperty& property) {
  return property.status() == VerifiedProperty::Status::holds ||
         property.status() == VerifiedProperty::Status::no_violation;
}

// Returns whether the other proof is missing or covers fewer faults.
bool keep_weaker_proof(VerifiedProperty& property, const VerifiedProperty& in_node) {
  property.timed_part = property.untimed_part = std::nullopt;
  if (property.status() != VerifiedProperty::Status::holds) return false;
  const bool holds = in_node.status() == VerifiedProperty::Status::holds;
  if (holds && in_node.proof->strength() >= property.proof->strength()) return false;
  property.proof = holds ? in_node.proof : std::nullopt;
  return true;
}

}  // namespace

NodeStage::NodeStage(VerifyFindings& findings, const VerifyRequest& request,
                     const SearchControl& control)
    : findings_(findings),
      request_(request),
      control_(control),
      own_run_(fuzz::compare_with_node(findings.scenario().setup, make_session, control)) {}

std::int64_t NodeStage::time_ms() const {
  return control_.deadline_ms.value_or(0) / (own_run_.causes.empty() ? node_share_divisor : 2);
}

Phrase NodeStage::cause_of_difference(const Setup& run) const {
  const fuzz::NodeComparison comparison =
      fuzz::compare_with_node(run, make_session, control_.with_grace_period());
  if (comparison.causes.empty()) return {};
  const fuzz::NodeWarning& cause = *comparison.causes.begin();
  return line_phrase(run, cause.offset) + ": " + supplied(cause.text);
}

// The documented order can also cause a violation that Node.js would not have.
void NodeStage::explain_violation(VerifiedProperty& property) const {
  const Setup& run = property.counterexample->found.scenario.setup;
  Phrase cause = cause_of_difference(run);
  const SearchControl control = control_.with_grace_period();
  const Setup in_node =
      with_node_semantics(run, cause.empty() ? node_properties_line : node_semantics_line);
  if (fuzz::is_confirmed({property.name, property.kind, in_node}, make_session, control) ||
      control.should_stop())
    return;
  if (cause.empty()) cause = phrase("the property sees the keys of a Map, Set or object sorted");
  Phrase& remark = property.counterexample->remark;
  remark = joined(
      std::array{remark, phrase("In Node.js, the same schedule does not violate the property; {}.",
                                {cause})},
      " ");
}

Result<VerifyReport> NodeStage::verify_again(std::vector<std::string> properties) const {
  VerifyRequest again = request_;
  again.properties = std::move(properties);
  again.varied = Varied::nothing;
  again.finishing_ms_max = 0;
  if (own_run_.causes.empty() && again.runs_max != UINT64_MAX)
    again.runs_max =
        std::min(again.runs_max, std::max(node_runs_min, again.runs_max / node_share_divisor));
  SearchControl control = control_;
  if (control.deadline_ms) control.deadline_ms = control.elapsed_ms() + time_ms();
  Scenario in_node = findings_.scenario();
  in_node.setup = with_node_semantics(in_node.setup, node_properties_line);
  return verify_scenario(in_node, again, control);
}

// The run may just be one that the other searches have not reached.
void NodeStage::take_violation(const VerifiedProperty& in_node, VerifyReport& report) const {
  Setup run = in_node.counterexample->found.scenario.setup;
  run.code = findings_.scenario().setup.code;
  if (fuzz::is_confirmed({in_node.name, in_node.kind, run}, make_session,
                         control_.with_grace_period()) &&
      findings_.offer(*findings_.find(in_node.name), run, in_node.counterexample->source))
    return;
  const SearchControl control = control_.with_grace_period();
  if (!fuzz::is_confirmed({in_node.name, in_node.kind, with_node_semantics(run)}, make_session,
                          control) &&
      !control.should_stop()) {
    findings_.find(in_node.name)->needs_sorted_keys = true;
    return;
  }
  Phrase cause = cause_of_difference(run);
  if (cause.empty()) cause = phrase("saving a state sorts its keys and copies its shared objects");
  for (VerifiedProperty& property : report.properties) {
    // An error in a handler voids every pass.
    if (passes(property) && (property.name == in_node.name || in_node.name == "no_fault"))
      property.obstacle =
          phrase("in Node.js, a run violates {}; {}", {supplied(in_node.name), cause});
  }
}

void NodeStage::run(VerifyReport& report) const {
  std::vector<std::string> passing;
  for (VerifiedProperty& property : report.properties) {
    if (passes(property)) passing.push_back(property.name);
    if (property.fails()) explain_violation(property);
  }
  if (passing.empty() || report.verdict() == RunVerdict::not_as_expected) return;
  const Result<VerifyReport> second = verify_again(std::move(passing));
  if (!second) return;  // the additional line has made the script too long

  std::set<std::int64_t> uses = second.value().saving_mattered;
  if (!own_run_.causes.empty()) uses = {own_run_.causes.begin()->offset};
  for (const VerifiedProperty& in_node : second.value().properties) {
    VerifiedProperty& property = *findings_.find(in_node.name);
    if (in_node.counterexample) take_violation(in_node, report);
    if (!uses.empty() && passes(property) &&
        (keep_weaker_proof(property, in_node) || own_run_.has_other_outcome)) {
      property.node_difference = line_phrase(findings_.scenario().setup, *uses.begin());
    }
  }
}

}  // namespace netsplit
