#include "core/history/linearizability/history_property.h"

#include <algorithm>

#include "core/history/linearizability/history_from_run.h"
#include "core/history/linearizability/operation_text.h"
#include "core/run/faulty_property.h"

namespace netsplit::check {
namespace {

// Of one judgement among many: each answer of a run asks for one.
constexpr JudgeLimits limits{1'000'000, 64 << 20};
constexpr std::size_t named_max = 3;

}  // namespace

Verdict judge_clients(ObjectKind object, const std::vector<OperationRecord>& records,
                      const std::function<std::string(NodeId)>& name) {
  if (records.empty()) return holds();
  const Result<History> made = history_of_run(records, {}, object);
  if (!made) return faulty(made.error());
  const History& history = made.value();
  const Judgement judgement = judge(history, limits);
  if (judgement.ruling == Ruling::linearizable) return holds();
  if (judgement.ruling == Ruling::unknown) {
    return undecided(
        phrase("Too many operations are concurrent: the search for a linearization stopped after "
               "{} configurations.",
               {judgement.configurations}));
  }
  std::vector<std::int32_t> misfits;
  for (const PartRuling& part : judgement.parts)
    misfits.insert(misfits.end(), part.misfits.begin(), part.misfits.end());
  const auto record = [&](std::int32_t i) -> const OperationRecord& {
    return records[static_cast<std::size_t>(i)];
  };
  std::sort(misfits.begin(), misfits.end(), [&](std::int32_t a, std::int32_t b) {
    return record(a).completed_event < record(b).completed_event;
  });
  Phrase listed;
  std::vector<NodeId> nodes;
  std::vector<EventIndex> events;
  for (std::size_t i = 0; i < std::min(misfits.size(), named_max); ++i) {
    const OperationRecord& one = record(misfits[i]);
    const HistoryOperation& operation = history.operations[static_cast<std::size_t>(misfits[i])];
    if (i > 0) listed += ", ";
    listed += phrase("\"{}\" by {}", {supplied(describe(history, operation)), name(one.client)});
    events.insert(events.end(), {one.invoked_event, one.completed_event});
    if (std::find(nodes.begin(), nodes.end(), one.client) == nodes.end())
      nodes.push_back(one.client);
  }
  if (misfits.size() > named_max)
    listed +=
        plural(misfits.size() - named_max, " and {} other operation", " and {} other operations");
  return violated(
      misfits.size() == 1
          ? phrase("The history is not linearizable: {} has no valid linearization point.",
                   {listed})
          : phrase("The history is not linearizable: {} have no valid linearization points.",
                   {listed}),
      std::move(nodes), std::move(events));
}

Verdict judge_clients(ObjectKind object, const RunView& view) {
  std::vector<OperationRecord> records;
  for (std::int64_t i = 0; i < view.history().size(); ++i) records.push_back(view.history()[i]);
  return judge_clients(object, records, [&](NodeId id) { return view.name(id); });
}

}  // namespace netsplit::check
