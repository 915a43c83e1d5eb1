#include "core/search/check/counterexample/timed_replay.h"

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/search/check/counterexample/found_way.h"
#include "core/search/check/counterexample/steered_run.h"
#include "core/search/check/counterexample/timed_run.h"
#include "core/sim/activity/recovery.h"

namespace netsplit::check {
namespace {

// Shortening a schedule stops after this many steps of the path, summed over all attempts.
constexpr std::size_t shortening_steps_max = 50'000;
// A livelock must last for this many further steps.
constexpr std::size_t livelock_steps = 1'000;

struct ConfirmedRun {
  Setup steered;
  Verdict witness;
  bool is_livelock = false;
};

// The steered run, if the simulator ends it with the status that the check found.
std::optional<ConfirmedRun> confirmed_run(const TimedModel& model, const Setup& scenario,
                                          std::span<const ConcreteStep> path,
                                          const std::set<Time>& prescribed,
                                          const CheckedProperty& property) {
  std::optional<Setup> steered = steered_setup(model, scenario, path, prescribed);
  if (!steered) return std::nullopt;
  const auto session = model.protocol().session(*steered);
  if (!session) return std::nullopt;
  Session& run = *session.value();
  while (run.step(nullptr)) {
  }
  const std::size_t index = place_of_property(run, property.name);
  if (run.properties()[index].standing != property.standing) return std::nullopt;
  ConfirmedRun confirmed{std::move(*steered), run.properties()[index].witness,
                         property.kind == PropertyKind::finally && run.ending() != Ending::quiet};
  // A run that has left the path may violate the property only because it is not finished.
  const std::uint64_t last_step = run.steps() + livelock_steps;
  const auto has_lasted = [&] { return run.steps() >= last_step; };
  if (confirmed.is_livelock &&
      judge_run(run, index, has_lasted, Patience::shrinking) == RunOutcome::satisfied)
    return std::nullopt;
  return confirmed;
}

// Most paths need no prescribed instant. Otherwise all instants are prescribed at first, and
// bisection releases those that the finding does not depend on.
std::optional<ConfirmedRun> least_prescribed_run(const TimedModel& model, const Setup& scenario,
                                                 std::span<const ConcreteStep> path,
                                                 const CheckedProperty& property) {
  if (auto run = confirmed_run(model, scenario, path, {}, property)) return run;
  std::set<Time> prescribed;
  for (const ConcreteStep& one : path) prescribed.insert(one.at_us);
  std::optional<ConfirmedRun> best = confirmed_run(model, scenario, path, prescribed, property);
  if (!best) return std::nullopt;

  const std::vector<Time> instants(prescribed.begin(), prescribed.end());
  std::vector<std::span<const Time>> ranges;
  const auto split = [&](std::span<const Time> range) {
    if (range.size() < 2) return;
    ranges.push_back(range.first(range.size() / 2));
    ranges.push_back(range.subspan(range.size() / 2));
  };
  split(instants);
  const std::size_t steps = path.size() + (best->is_livelock ? livelock_steps : 0);
  for (std::size_t i = 0; i < ranges.size() && i * steps < shortening_steps_max; ++i) {
    std::set<Time> fewer = prescribed;
    for (const Time at_us : ranges[i]) fewer.erase(at_us);
    if (auto run = confirmed_run(model, scenario, path, fewer, property)) {
      best = std::move(run);
      prescribed = std::move(fewer);
    } else {
      split(ranges[i]);
    }
  }
  return best;
}

}  // namespace

bool add_timed_path(const TimedModel& model, const Setup& scenario, const Finding& finding,
                    CheckedProperty& property) {
  std::optional<ConfirmedRun> run =
      least_prescribed_run(model, scenario, concrete_run(model, finding), property);
  if (!run) return false;
  property.witness = std::move(run->witness);
  property.depth = finding.depth;
  property.way = path_of_run(model.protocol(), run->steered, property.name, WayKind::timed);
  return true;
}

}  // namespace netsplit::check
