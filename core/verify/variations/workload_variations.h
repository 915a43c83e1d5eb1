// Moves and repeats the calls that a design leaves to the defaults of its clients. The times come
// from simulated runs: each one puts a step of the moved calls right after another step.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/run/design_info.h"
#include "core/search/explorer/search_control.h"
#include "core/sim/activity/activity.h"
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
  std::vector<Variation> others(const Exercised& exercised) const;

 private:
  struct Client {
    NodeId node;
    bool may_move = true;
    bool may_respace = false;
    bool may_repeat = false;
    Time start_range_us = 0;
  };

  void find_clients();
  std::set<NodeId> clients_where(bool (*test)(const Client&)) const;
  Variation start_time(const std::set<NodeId>& moved, Time delay_max_us) const;
  Time distance_without_overlap_us() const;
  std::vector<Time> distances_us(const Exercised& exercised) const;
  bool is_service(NodeId node) const;
  bool is_long_timer(Time length_us) const;
  std::vector<Time> distances_to_timers_us(const Exercised& exercised) const;
  std::vector<Input> second_requests() const;
  const DesignInfo::Part& caller_of(const Input& request) const;
  Setup with_second_call(Input request, Time distance_us) const;
  Variation second_call(const std::vector<Time>& distances_us) const;
  Variation aligned_second_call(const std::vector<Time>& distances_us) const;
  Variation spacing(const std::vector<Time>& distances_us) const;
  Variation call_after_expiry(const Exercised& exercised) const;
  Variation faults_in_late_code() const;

  const Scenario& scenario_;
  const Setup& own_;
  Varied varied_;
  const Session& initial_;
  const check::Activity& activity_;
  const SearchControl& control_;
  std::vector<Client> clients_;
  std::vector<Time> call_steps_us_;  // the steps that the calls cause, from the first call on
};

}  // namespace netsplit
