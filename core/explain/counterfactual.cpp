#include "core/explain/counterfactual.h"

#include <algorithm>
#include <utility>

#include "core/base/lists.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faults/fault_rules.h"

namespace netsplit::explain {
namespace {

constexpr std::uint64_t replayed_steps_max = 5'000;
constexpr std::size_t tested_entries_max = 6;
// A counterexample ends early. Without a fault, a liveness property may need more time to hold, and
// a safety property may fail a little later.
constexpr Time extension_us_max = seconds(120);
constexpr Time extension_steps = 1'500;  // roughly, at the pace of the run

}  // namespace

Counterfactuals::Counterfactuals(const Session& run, const PropertyState& violated,
                                 const SessionBefore& session_before)
    : run_(run), violated_(violated), session_before_(session_before) {}

Time Counterfactuals::later_end_us() const {
  const Time until_us = run_.setup().until_us;
  if (violated_.kind == PropertyKind::budget || until_us > never_us - extension_us_max)
    return until_us;
  const Time step_us = run_.now_us() / std::max<Time>(static_cast<Time>(run_.steps()), 1);
  const Time extension_us = std::min(step_us, extension_us_max) * extension_steps;
  return until_us +
         std::clamp(extension_us / seconds(1) * seconds(1), seconds(1), extension_us_max);
}

std::unique_ptr<Session> Counterfactuals::start(std::vector<Input> schedule, Time until_us) const {
  std::unique_ptr<Session> session = session_before_(0);
  session->set_script(std::move(schedule), 0);
  session->set_until(until_us);
  return session;
}

auto Counterfactuals::outcome_of(std::vector<Input> schedule) const -> Outcome {
  // The entries of a manual schedule depend on each other, and a recording cannot be varied.
  if (run_.setup().manual || run_.setup().protocol == "recording" ||
      run_.steps() > replayed_steps_max)
    return Outcome::unknown;
  const std::unique_ptr<Session> session = start(std::move(schedule), later_end_us());
  const PropertyState* state = find_named(session->properties(), violated_.name);
  while (state->standing != PropertyStatus::violated && session->step(nullptr)) {
    if (session->steps() > replayed_steps_max) return Outcome::unknown;
  }
  if (state->standing != PropertyStatus::violated) return Outcome::holds;
  // A timer that is still pending may yet satisfy the property.
  if (violated_.kind == PropertyKind::finally && run_.ending() == Ending::quiet &&
      session->ending() != Ending::quiet)
    return Outcome::unknown;
  return state->witness.why == violated_.witness.why ? Outcome::same_violation
                                                     : Outcome::other_violation;
}

bool Counterfactuals::needs_all_faults(std::size_t count) const {
  const std::vector<Input>& schedule = run_.setup().script;
  const Time end_us =
      violated_.kind == PropertyKind::always ? violated_.first_us : run_.setup().until_us;
  std::vector<std::ptrdiff_t> faults;
  for (auto entry = schedule.begin(); entry != schedule.end(); ++entry) {
    if (check::begins_fault(*entry) && entry->at_us <= end_us)
      faults.push_back(entry - schedule.begin());
  }
  return faults.size() == count && count <= tested_entries_max &&
         std::all_of(faults.begin(), faults.end(), [&](std::ptrdiff_t index) {
           std::vector<Input> fewer = schedule;
           fewer.erase(fewer.begin() + index);
           return outcome_of(std::move(fewer)) == Outcome::holds;
         });
}

bool Counterfactuals::persists() const {
  if (violated_.kind != PropertyKind::finally) return false;
  const Outcome outcome = outcome_of(run_.setup().script);
  return outcome == Outcome::same_violation || outcome == Outcome::other_violation;
}

std::unique_ptr<Session> Counterfactuals::with_fewer_requests() const {
  std::vector<Input> schedule = run_.setup().script;
  const auto is_request = [](const Input& entry) { return entry.action == Action::request; };
  const auto requests =
      static_cast<std::size_t>(std::count_if(schedule.begin(), schedule.end(), is_request));
  if (requests < 2 || requests > tested_entries_max) return nullptr;
  for (std::ptrdiff_t i = std::ssize(schedule); i-- > 0;) {
    if (!is_request(schedule.begin()[i])) continue;
    std::vector<Input> fewer = schedule;
    fewer.erase(fewer.begin() + i);
    if (outcome_of(fewer) == Outcome::same_violation) schedule = std::move(fewer);
  }
  if (schedule.size() == run_.setup().script.size()) return nullptr;
  return start(std::move(schedule), run_.setup().until_us);
}

}  // namespace netsplit::explain
