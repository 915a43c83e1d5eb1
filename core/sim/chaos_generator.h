// Injects faults from a fault model while a run proceeds, one at a time: each fault ends before the
// next begins. The generator is a value, so a copy of a session continues with the same faults.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/rng.h"
#include "core/run/generator_switch.h"
#include "core/run/session.h"

namespace netsplit {

class ChaosGenerator {
 public:
  // Must see every entry of the schedule when it applies: the switches, and the faults with which
  // the generated faults must not interfere.
  void note_scheduled(const Input& input, const Setup& setup);

  // When the next fault begins or the current fault ends. No fault lasts beyond `end_us`.
  Time next_due_us(Time end_us) const;
  // If the model allows no fault now, the result is a switch, which changes nothing in the world.
  Input take_next(const Session& session, Time now_us);

 private:
  struct Outage {
    Input begin;
    std::optional<Input> end;
  };
  std::optional<Outage> draw_fault(check::FaultKind kind, const Session& session);
  std::optional<Outage> draw_node_fault(check::FaultKind kind, const Session& session);
  std::optional<Outage> draw_network_fault(check::FaultKind kind, const Session& session);
  std::optional<Outage> draw_message_fault(check::FaultKind kind);
  std::vector<check::FaultKind> draw_kind_order();
  bool may_inject(check::FaultKind kind, const Session& session) const;

  SharedGeneratorSpec spec_;
  Rate rate_;
  Time begin_us_ = never_us;  // of the next fault
  std::optional<Input> end_;  // of the current fault
  std::array<std::int64_t, check::fault_kinds> injected_{};
  bool has_scheduled_cuts_ = false;
  Rng rng_;
};

}  // namespace netsplit
