// The faults that can strike one run: each kind that the model allows, at each message and after
// each handler call.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/run/faults/fault_rules.h"
#include "core/search/explorer/search_control.h"
#include "core/sim/activity/activity.h"

namespace netsplit::fuzz {

struct SingleFault {
  // An outage loses all further messages to or from the node, up to a limit.
  enum class Outage : std::uint8_t { none, inbound, outbound };
  check::FaultKind kind{};
  NodeId node;  // the victim, or the message's receiver
  NodeId sender = nobody;
  Time at_us = 0;
  Time begin_us = 0;  // a delay begins when the message would have arrived
  Time length_us = 0;
  std::int64_t amount = 0;  // of a clock step or drift
  MessageChoice message = {};
  bool in_order = false;
  Outage outage = Outage::none;
  bool is_shortened = false;      // it is a shorter variant of another fault
  std::uint32_t priority = 0;     // lower numbers are tried first
  std::uint64_t seed_offset = 0;  // of the run that it strikes, from the scenario's seed

  Time end_us() const { return begin_us + length_us; }
};

struct SingleFaults {
  std::vector<SingleFault> faults;
  bool is_truncated = false;  // the run is too long, and only its beginning has faults
  std::uint64_t steps = 0;    // of the run
  std::uint64_t course = 0;   // a hash of when each node of the run takes a step
};

// The longest fault whose run takes a reasonable number of steps.
Time affordable_fault_us(const check::Activity& activity);

// The faults that have a length last as long as the model allows and the search can afford.
// They strike after the steps that `initial` has taken.
SingleFaults list_single_faults(const Session& initial, const check::FaultRules& rules,
                                const check::Activity& activity, const SearchControl& control);

// The schedule entries of the fault. An outage has those of its first message only.
std::vector<Input> entries_of(const SingleFault& fault, const Setup& setup,
                              const check::FaultRules& rules);

// The losses of the messages in flight that are newer than `latest`, which is then updated.
std::vector<SingleFault> losses_of_new_messages(const Session& run, MessageId& latest);

// While a long fault lasts, its run is also the run of every shorter fault. This class follows
// such a run, and lists the lengths that would end the fault right after something has happened.
class ShorterFaults {
 public:
  explicit ShorterFaults(const SingleFault& fault) : fault_(fault) {}

  // Call this after every step.
  void observe(const Session& run);
  const std::vector<SingleFault>& faults() const { return faults_; }

 private:
  void add(Time end_us, std::uint32_t lower_priority);

  const SingleFault& fault_;
  std::set<std::uint64_t> known_states_;
  std::set<Time> ends_us_;
  std::uint32_t at_receiver_ = 0;
  std::uint32_t elsewhere_ = 0;
  std::vector<SingleFault> faults_;
};

}  // namespace netsplit::fuzz
