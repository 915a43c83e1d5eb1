#include "core/verify/verify_obstacles.h"

#include <algorithm>

namespace netsplit {

bool has_handler_error(const VerifyReport& report) {
  return std::any_of(
      report.properties.begin(), report.properties.end(),
      [](const VerifiedProperty& one) { return one.name == "no_fault" && one.counterexample; });
}

void add_obstacles(VerifyReport& report, const Exercised& exercised, bool may_be_masked) {
  const Phrase difference = difference_from_node(exercised);
  if (!difference.empty()) report.variations.clear();
  for (VerifiedProperty& property : report.properties) {
    if (!difference.empty()) {
      property.obstacle = difference;
      property.counterexample.reset();
    }
    if (!property.obstacle.empty()) continue;
    if (has_handler_error(report)) {
      property.obstacle = phrase("a handler fails; fix that error first");
    } else if (may_be_masked && !property.counterexample &&
               exercised.coverage.remarks.contains({Remark::masked_cause, property.name})) {
      property.obstacle = phrase("a difference with another cause may hide it; fix that first");
    } else if (report.random.runs > 0) {
      property.obstacle = why_vacuous(exercised, property.place);
    }
  }
}

void add_remarks(VerifyReport& report, const fuzz::ScriptCoverage& coverage) {
  for (const auto& [kind, text] : coverage.remarks) {
    if (kind == Remark::expected_code) {
      if (!coverage.remarks.contains({Remark::reached_code, text}))
        report.unreached_code.push_back(text);
    } else if (kind != Remark::reached_code && kind != Remark::masked_cause) {
      report.remarks.emplace(kind, text);
    }
  }
}

void add_time_caveats(VerifyReport& report, const Exercised& exercised) {
  const fuzz::ScriptCoverage& coverage = exercised.coverage;
  const std::vector<LongTimer> stored = stored_deadlines(exercised.scenario.setup);
  const auto longest = std::max_element(
      stored.begin(), stored.end(),
      [](const LongTimer& a, const LongTimer& b) { return a.length_us < b.length_us; });
  report.may_depend_on_hour =
      !coverage.wall_clock_readers.empty() && (stored.empty() || longest->length_us >= hours(1));
  for (VerifiedProperty& property : report.properties) {
    if (!stored.empty() && longest->length_us >= seconds(600))
      property.long_deadline = longest->name;
    if (const auto awaited = coverage.awaited_timers.find(property.place);
        awaited != coverage.awaited_timers.end())
      property.awaited_timer =
          timer_phrase(exercised.initial, awaited->second.second, awaited->second.first);
  }
}

}  // namespace netsplit
