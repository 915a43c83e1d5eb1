// A protocol with the scenario's timing, as a model for the explorer (core/explorer/model.h).
// docs/checking.md describes which runs it contains.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "core/check/timed/transitions.h"
#include "core/check/timed/zone_covers.h"
#include "core/explorer/model.h"

namespace netsplit::check {

class TimedModel {
 public:
  // The hash of an encoded state and its zone.
  struct State {
    std::uint64_t key;
  };
  struct EncodedState {
    std::string bytes;
    std::int64_t bytes_elsewhere() const { return static_cast<std::int64_t>(bytes.capacity()); }
  };
  // Limits of the result that the search has met. The masks have one bit for each property.
  struct Caveats {
    std::uint64_t needs_more = 0;  // it reads the time, a counter or the origin of a fact
    std::uint64_t undecided = 0;   // a limit stopped its evaluation in some state
    std::uint64_t cut_off = 0;     // it was not yet satisfied when a run reached its end
    bool reads_messages = false;   // some property looks at the messages in flight
    bool uses_grid = false;
    bool passes_end = false;       // some event was pending for a time after the end of the run
    bool uses_all_faults = false;  // some state has no fault left
    bool time_stops = false;       // in some run, which was therefore not followed to its end
  };
  // Where a pending event belongs in the canonical order.
  struct EventPlace {
    std::tuple<PendingEvent::Kind, NodeId, NodeId, std::uint64_t, std::uint32_t, std::size_t> key;
    PendingEvent event;
  };
  struct Memory {
    // See Explorer::stop_within_batches.
    void stop_with(const SearchControl* control) { tables.control = control; }
    std::int64_t new_bytes() const {
      return states.bytes_held() + tables.results.bytes_held() + tables.values.bytes_held();
    }

    HandlerCache::Tables tables;
    InternTable<EncodedState> states;
    std::vector<ZoneCover> covers;  // of the new states
    InternTable<bool> verdicts;
    Caveats caveats;
    // The state that was judged last; several properties are asked about it in a row.
    std::uint64_t judged_key = 0;
    TimedState judged;
    // Reused, to save allocations.
    ZoneCover candidate;
    ByteWriter writer;
    CallRenaming renaming;
    TimedState outline;
    std::vector<EventPlace> places;
  };

  // Requires: options.timed is set. All arguments must outlive the model.
  TimedModel(const CheckedProtocol& protocol, const Topology& topology, const Timetable& timetable,
             const Content& params, const CheckOptions& options,
             TimedReductions reductions = {true, false, false, false})
      : protocol_(protocol),
        topology_(topology),
        handlers_(protocol, topology, params),
        system_{*protocol.types, timetable, handlers_, options},
        has_liveness_(has_liveness(protocol, options)),
        reductions_(reductions) {}
  TimedModel(const TimedModel&) = delete;
  TimedModel& operator=(const TimedModel&) = delete;

  // The explorer's interface. A liveness property appears as an invariant of the final states.
  template <class Emit>
  void initial(Emit emit) const {
    emit(initial_state());
  }
  template <class Emit>
  bool next(const State& state, Emit emit, Memory& memory) const {
    for_each_transition(state, false, memory,
                        [&](const TimedTransition&, std::span<const Variable>, State successor) {
                          emit(successor);
                        });
    return true;
  }
  std::vector<Invariant<TimedModel>> invariants() const;
  void absorb(Memory& memory) const;
  std::int64_t bytes_held() const;
  std::uint64_t part_pairs_q20() const;

  // `kept` lists the transition's variables that become the successor's variables 1, 2, and so on.
  using Visit = std::function<void(const TimedTransition& transition,
                                   std::span<const Variable> kept, State successor)>;
  State initial_state() const;
  // With `logs`, each transition's zone logs its constraints.
  void for_each_transition(State state, bool logs, Memory& memory, const Visit& visit) const;
  TimedTransition decoded(State state, const Memory& memory) const;

  const CheckedProtocol& protocol() const { return protocol_; }
  const Topology& topology() const { return topology_; }
  const Timetable& timetable() const { return system_.timetable; }
  const HandlerCache& handlers() const { return handlers_; }
  // These two see only what has been absorbed.
  const void* value(std::uint64_t key) const {
    return handlers_.shared().values.find(key)->content.get();
  }
  const Caveats& caveats() const { return shared_.caveats; }
  // The reductions that are sound for these options, unless a handler proves otherwise.
  static TimedReductions initial_reductions(const CheckedProtocol& protocol,
                                            const CheckOptions& options);
  // The model's own reductions, without those that a handler has shown to be unsound.
  TimedReductions sound_reductions() const;
  bool is_sound() const { return sound_reductions() == reductions_; }

 private:
  static bool has_liveness(const CheckedProtocol& protocol, const CheckOptions& options);
  void sort_events(TimedState& state, Memory& memory) const;
  std::uint64_t group_of(const TimedState& state, Memory& memory) const;
  bool ignores_shift(const TimedState& state) const;
  // With `merges`, the result may be a known state that covers the transition's successor.
  State store(TimedTransition& transition, std::vector<Variable>& kept, bool merges,
              Memory& memory) const;
  const std::string& bytes_of(State state, const Memory& memory) const;
  bool holds(std::size_t property, State state, Memory& memory) const;
  bool evaluate(std::size_t property, const TimedState& state, Memory& memory) const;

  const CheckedProtocol& protocol_;
  const Topology& topology_;
  // These three change only in absorb(), which the explorer calls while no thread is searching.
  mutable HandlerCache handlers_;
  mutable Memory shared_;
  mutable ZoneCovers covers_;
  TimedSystem system_;
  bool has_liveness_;
  TimedReductions reductions_;
};

}  // namespace netsplit::check
