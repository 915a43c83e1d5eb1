#include "core/search/check/endless_runs.h"

#include <algorithm>
#include <cstdint>
#include <vector>

namespace netsplit::check {
namespace {

struct RepeatableStep {
  const WorldModel::Event* event;
  const WorldModel::LocalStep* result;
};

}  // namespace

// Faults and scheduled requests are counted, so a cycle consists of deliveries and timers. In a
// cycle, each such step leaves a node state that another one enters, enters one that another
// leaves, and receives a message that another sends. Steps that fail this test are removed until
// none fails it.
bool may_run_forever(const WorldModel& model) {
  // With symmetry a cycle may close only under a renaming, which this test does not follow.
  if (!model.renamings().empty()) return true;
  std::vector<RepeatableStep> steps;
  model.memory().steps.for_each([&](std::uint64_t, const WorldModel::LocalSteps& known) {
    if (known.event.cause != Cause::message && !known.event.of_timer()) return;
    for (const WorldModel::LocalStep& result : known.ways) steps.push_back({&known.event, &result});
  });
  for (;;) {
    std::vector<std::uint64_t> left, entered, sent;
    for (const RepeatableStep& step : steps) {
      left.push_back(step.event->local);
      entered.push_back(step.result->local);
      sent.insert(sent.end(), step.result->sends.begin(), step.result->sends.end());
    }
    for (auto* keys : {&left, &entered, &sent}) std::sort(keys->begin(), keys->end());
    const auto has = [](const std::vector<std::uint64_t>& keys, std::uint64_t key) {
      return std::binary_search(keys.begin(), keys.end(), key);
    };
    const auto removed = std::erase_if(steps, [&](const RepeatableStep& step) {
      return !has(entered, step.event->local) || !has(left, step.result->local) ||
             (step.event->cause == Cause::message && !has(sent, step.event->detail));
    });
    if (removed == 0) return !steps.empty();
  }
}

}  // namespace netsplit::check
