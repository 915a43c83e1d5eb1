// The window's job that checks whether the client history of a simulated run is linearizable.
#include <array>

#include "core/history/linearizability/linearizability.h"
#include "core/history/linearizability/object_names.h"
#include "core/history/linearizability/operation_text.h"
#include "core/jobs/job_kinds.h"
#include "core/report/judged_history.h"
#include "core/scenario/registry.h"

namespace netsplit::jobs {
namespace {

constexpr std::size_t listed_max = 20;

Phrase named(const check::History& history, std::int32_t i) {
  const check::HistoryOperation& operation = history.operations[static_cast<std::size_t>(i)];
  return check::client_name(history, operation.client) + ": " +
         supplied(check::describe(history, operation));
}

Phrase about_part(const check::History& history, const check::PartRuling& part) {
  if (history.object == check::ObjectKind::set) return phrase("element {}", {part.key});
  const auto key = static_cast<std::size_t>(part.key);
  if (history.object == check::ObjectKind::key_value && key < history.keys.size())
    return phrase("key {}", {history.keys[key]});
  return phrase("the history");
}

JobFinding finding_of_part(const check::History& history, const check::PartRuling& part,
                           const std::vector<OperationRecord>& records) {
  JobFinding finding;
  finding.name = about_part(history, part);
  finding.standing = part.ruling == check::Ruling::linearizable       ? PropertyStatus::holds
                     : part.ruling == check::Ruling::not_linearizable ? PropertyStatus::violated
                                                                      : PropertyStatus::open;
  finding.expected = part.ruling == check::Ruling::linearizable;
  if (part.ruling == check::Ruling::linearizable) {
    finding.verdict = phrase("linearizable");
    finding.sentence = phrase("This order of the operations is a linearization:");
  } else if (part.ruling == check::Ruling::not_linearizable) {
    finding.verdict = phrase("not linearizable");
    const std::int32_t first = part.misfits.front();
    finding.why = phrase("This operation cannot be linearized: {}.", {named(history, first)});
    if (part.misfits.size() > 1)
      finding.why += plural(part.misfits.size() - 1, " Neither can {} other operation.",
                            " Neither can {} other operations.");
    finding.sentence = part.stopped_at < 0
                           ? phrase("The remaining operations have this linearization:")
                           : phrase("The earlier operations have this linearization:");
    const auto& record = records[static_cast<std::size_t>(
        history.operations[static_cast<std::size_t>(first)].line - 1)];
    finding.at_us = record.completed_us == never_us ? record.invoked_us : record.completed_us;
  } else {
    finding.verdict = phrase("unknown");
    finding.sentence = phrase(
        "The search reached a limit at this operation: {}. The earlier operations have this "
        "linearization:",
        {named(history, part.stopped_at)});
  }
  const std::size_t from = part.order.size() > listed_max ? part.order.size() - listed_max : 0;
  if (from > 0)
    finding.steps.push_back(plural(from, "… {} earlier operation", "… {} earlier operations"));
  for (std::size_t i = from; i < part.order.size(); ++i)
    finding.steps.push_back(named(history, part.order[i]));
  return finding;
}

}  // namespace

Result<JobResult> judge(const JobRequest& request, const SearchControl& control, Teller& teller) {
  const auto made = make_session(request.scenario.setup);
  if (!made) return made.failure();
  Session& session = *made.value();
  JobProgress at;
  constexpr std::uint64_t steps_per_report = 4096;
  while (!control.should_stop_at(at.done) && session.step(nullptr)) {
    if (at.done++ % steps_per_report == 0) teller.report(at);
  }
  const bool is_cut_short = session.ending() == Ending::running;
  const std::vector<OperationRecord> records = session.history();
  const Result<check::History> history = history_of_session(session);
  if (!history) return history.failure();
  check::JudgeLimits limits;
  limits.bytes_max = control.bytes_max / 2;
  const check::Judgement judgement = check::judge(history.value(), limits);
  JobResult result;
  const std::array headlines{phrase("The clients' history is linearizable"),
                             phrase("The clients' history is not linearizable"),
                             phrase("Unknown: the search reached a limit")};
  constexpr std::array<PropertyStatus, 3> standings{PropertyStatus::holds, PropertyStatus::violated,
                                                    PropertyStatus::open};
  const auto ruling = static_cast<std::size_t>(judgement.ruling);
  result.headline = headlines[ruling];
  result.standing = standings[ruling];
  const std::size_t count = history.value().operations.size();
  result.coverage.push_back(
      {phrase("Checked"), plural(count, "{} operation on a {}", "{} operations on a {}",
                                 {supplied(check::object_in_words(history.value()))}) +
                              ", " + taken_text(control.elapsed_ms(), is_cut_short)});
  result.coverage.push_back(
      {phrase("Scope"),
       is_cut_short ? phrase("the first {} steps of this run", {count_phrase(session.steps())})
                    : phrase("this run only, from start to end")});
  // What does not fit comes first.
  for (const bool good : {false, true}) {
    for (const check::PartRuling& part : judgement.parts) {
      if ((part.ruling == check::Ruling::linearizable) != good) continue;
      if (result.findings.size() < listed_max)
        result.findings.push_back(finding_of_part(history.value(), part, records));
    }
  }
  if (judgement.parts.size() > listed_max) {
    result.coverage.push_back({phrase("Shown"), phrase("{} of {} independent parts",
                                                       {listed_max, judgement.parts.size()})});
  }
  return result;
}

}  // namespace netsplit::jobs
