// Finds out what a violation depends on, by running it again with less in its schedule.
#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "core/explain/explanation.h"

namespace netsplit::explain {

class Counterfactuals {
 public:
  // The arguments must outlive this object.
  Counterfactuals(const Session& run, const PropertyState& violated,
                  const SessionBefore& session_before);

  // Whether the schedule has exactly so many faults, and the violation vanishes without any one of
  // them. False if the run is too long to find out.
  bool needs_all_faults(std::size_t count) const;
  // Whether a liveness property is still violated at later_end_us().
  bool persists() const;
  Time later_end_us() const;  // of the replays
  // The start of a run that shows the same violation with fewer client requests, or null.
  std::unique_ptr<Session> with_fewer_requests() const;

 private:
  enum class Outcome : std::uint8_t { same_violation, other_violation, holds, unknown };
  std::unique_ptr<Session> start(std::vector<Input> schedule, Time until_us) const;
  Outcome outcome_of(std::vector<Input> schedule) const;

  const Session& run_;
  const PropertyState& violated_;
  const SessionBefore& session_before_;
};

}  // namespace netsplit::explain
