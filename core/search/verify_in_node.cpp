#include "core/search/verify_in_node.h"

#include <algorithm>
#include <set>

#include "core/fuzz/node_comparison.h"
#include "core/run/node_semantics.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

constexpr std::uint64_t node_runs_min = 200;

bool passes(const VerifiedProperty& property) {
  return property.status() == VerifiedProperty::Status::holds ||
         property.status() == VerifiedProperty::Status::no_violation;
}

Phrase cause_phrase(const Setup& setup, const std::set<fuzz::NodeWarning>& causes) {
  if (causes.empty()) return phrase("see the warnings");
  return line_phrase(setup, causes.begin()->offset) + ": " + supplied(causes.begin()->text);
}

// Replaces the proof if the other one is missing or covers fewer faults.
void keep_weaker_proof(VerifiedProperty& property, const VerifiedProperty& in_node) {
  property.timed_part = property.untimed_part = std::nullopt;
  if (!property.proof) return;
  if (in_node.status() != VerifiedProperty::Status::holds) {
    property.proof.reset();
  } else if (!in_node.proof->is_complete() && in_node.proof->faults <= property.proof->faults) {
    property.proof = in_node.proof;
  }
}

}  // namespace

void verify_as_in_node(const Scenario& scenario, const VerifyRequest& request,
                       const SearchControl& control, VerifyReport& report) {
  VerifyRequest again = request;
  again.properties.clear();
  for (const VerifiedProperty& property : report.properties) {
    if (passes(property)) again.properties.push_back(property.name);
  }
  if (again.properties.empty() || report.verdict() == RunVerdict::not_as_expected) return;

  // If the scenario's own run ends differently, the proofs must be made again.
  const fuzz::NodeComparison own = fuzz::compare_with_node(scenario.setup, make_session, control);
  if (!own.has_other_outcome) {
    const std::uint64_t share = request.runs_max == UINT64_MAX ? 0 : request.runs_max / 10;
    again.runs_max = std::min(request.runs_max, std::max(node_runs_min, share));
  }
  Scenario in_node = scenario;
  in_node.setup = with_node_semantics(scenario.setup);
  const Result<VerifyReport> second = verify_scenario(in_node, again, control);
  if (!second) return;  // the additional line has made the script too long

  for (const VerifiedProperty& other : second.value().properties) {
    const auto property = std::find_if(report.properties.begin(), report.properties.end(),
                                       [&](const auto& one) { return one.name == other.name; });
    Phrase obstacle;
    if (other.counterexample) {
      Setup run = other.counterexample->found.scenario.setup;
      run.code = scenario.setup.code;
      const auto causes =
          fuzz::compare_with_node(run, make_session, control.with_grace_period()).causes;
      obstacle = phrase("in Node.js, a run violates {}; {}",
                        {supplied(other.name),
                         cause_phrase(scenario.setup, causes.empty() ? own.causes : causes)});
    }
    // An error in a handler voids every pass.
    if (other.name == "no_fault" && !obstacle.empty()) {
      for (VerifiedProperty& one : report.properties) {
        if (passes(one)) one.obstacle = obstacle;
      }
    }
    if (property == report.properties.end() || !passes(*property)) continue;
    property->obstacle = std::move(obstacle);
    if (!own.has_other_outcome) continue;
    keep_weaker_proof(*property, other);
    property->node_difference =
        line_phrase(scenario.setup, own.causes.empty() ? 0 : own.causes.begin()->offset);
  }
}

}  // namespace netsplit
