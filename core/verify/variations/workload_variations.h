// Moves and repeats the calls that a design leaves to the defaults of its clients. The times come
// from simulated runs; see moved_calls.h.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/run/design_info.h"
#include "core/search/explorer/search_control.h"
#include "core/sim/activity/activity.h"
#include "core/verify/variations/moved_calls.h"
#include "core/verify/variations/variation.h"
#include "core/verify/verify_gaps.h"

namespace netsplit {

enum class Varied : std::uint8_t {
  unstated,  // whatever a design with parts leaves to a default
  nothing,
  requests,  // the times of all requests of any protocol, and every failure is a violation
};

class WorkloadVariations {
 public:
  // The arguments must outlive this. `initial` is at the beginning of the scenario's own run.
  WorkloadVariations(const Scenario& scenario, Varied varied, const Session& initial,
                     const check::Activity& activity, const SearchControl& control);

  // These need no coverage, so they can be tried before all searches.
  std::vector<Variation> start_times() const;
  // A later call may leave out the variations that an earlier call has returned.
  std::vector<Variation> others(const Exercised& exercised);

 private:
  struct Client {
    NodeId node;
    bool may_move = true;
    bool may_respace = false;
    bool may_repeat = false;
    Time start_range_us = 0;
  };

  // Calls that can come later than the others, and the deadlines that they can then meet.
  struct LateCall {
    Variation::Kind kind{};
    MovedCalls calls;
    std::vector<Deadline> deadlines;
  };

  void find_clients();
  std::set<NodeId> clients_where(bool (*test)(const Client&)) const;
  std::vector<std::set<NodeId>> sequences() const;
  bool is_last_of_role(const Client& client) const;
  MovedCalls moved_from(Time first_us, MovedCalls::Move move) const;
  MovedCalls moved_clients(const std::set<NodeId>& nodes) const;
  Variation start_time(const std::set<NodeId>& moved, Time delay_max_us) const;
  std::vector<Time> near_distances_us() const;
  bool is_long_expiry(NodeId node, Time length_us) const;
  void add_late_call(Variation::Kind kind, MovedCalls calls, const Exercised& exercised);
  void find_late_calls(const Exercised& exercised);
  template <class Test>
  void add_races(Variation& variation, Variation::Kind kind, Test test) const;
  Variation with_races(Variation variation) const;
  std::vector<Input> second_requests() const;
  const DesignInfo::Part& caller_of(const Input& request) const;
  Setup with_second_call(Input request, Time distance_us) const;
  Variation second_call(const std::vector<Time>& distances_us) const;
  Variation spacing(const std::vector<Time>& distances_us) const;
  void add_calls_at_expiry(const LongTimer& expiry, std::vector<Variation>& variations) const;
  Variation faults_in_late_code() const;

  const Scenario& scenario_;
  const Setup& own_;
  Varied varied_;
  const Session& initial_;
  const check::Activity& activity_;
  const SearchControl& control_;
  RaceScale scale_;
  std::vector<Client> clients_;
  std::vector<Time> stored_lengths_us_;  // of the stored deadlines that a run can wait for
  std::vector<Time> call_steps_us_;      // the steps that the calls cause, from the first call on
  bool has_moved_calls_ = false;
  std::vector<LateCall> late_calls_;
};

}  // namespace netsplit
