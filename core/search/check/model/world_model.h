// A protocol's world as a model for the explorer: every order of deliveries, timers and requests,
// every answer of choose(n), and a bounded number of faults. docs/checking.md says what that
// covers.
//
// A state is a short tuple of hashes: one for each node with all that belongs to it, one for the
// messages in flight, one for the history of the clients' operations; what they stand for is kept
// once. What an event makes of a node is computed once for each node's state and looked up ever
// after: few handlers run, however many states there are.
//
// Hashes are of content, 64 bits wide, so that they do not depend on who computed them when. Two
// contents under one hash would be taken for one; `collision_ppb` counts that too.
//
// With symmetry, of all states that differ only by which of some interchangeable nodes is which one
// is explored. That the handlers treat these nodes alike is not believed but seen: whatever a
// handler is computed for, it is computed under every other renaming of the nodes too, and must
// come to the same, renamed. Properties are asked about every renaming of a state.
#pragma once

#include <algorithm>
#include <array>
#include <deque>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/large_array.h"
#include "core/run/setup.h"
#include "core/run/topology.h"
#include "core/search/check/check.h"
#include "core/search/check/handler_coverage.h"
#include "core/search/check/model/client_history.h"
#include "core/search/check/model/handler_runner.h"
#include "core/search/check/model/intern_table.h"
#include "core/search/check/model/link_stages.h"
#include "core/search/check/model/network_table.h"
#include "core/search/check/model/symmetry.h"
#include "core/search/explorer/checkpoint.h"
#include "core/search/explorer/model.h"

namespace netsplit::check {

// A state has a place for each node.
inline constexpr std::int32_t checked_nodes_max = 13;
Status fits_checker(const CheckedProtocol& protocol, std::int32_t node_count);

// Requires: the setup fits the protocol.
std::shared_ptr<const Topology> topology_of(const ProtocolInfo& info, const Setup& setup);

class WorldModel {
 public:
  // Timers only where their number is bounded, lines for links only where the script has any.
  enum class Counted : std::uint8_t { drops, link_lines, duplicates, crashes, timers };
  struct State {
    // Where the count of each begins in `faults`.
    static constexpr std::array<int, 6> first_bits{0, 10, 16, 32, 48, 64};
    static std::uint64_t one(Counted what) {
      return std::uint64_t{1} << first_bits[static_cast<std::size_t>(what)];
    }
    std::uint64_t count(Counted what) const {
      const auto at = static_cast<std::size_t>(what);
      return faults << (64 - first_bits[at + 1]) >> (64 - first_bits[at + 1] + first_bits[at]);
    }

    std::array<std::uint64_t, static_cast<std::size_t>(checked_nodes_max)> nodes{};
    std::uint64_t network = 0;
    std::uint64_t history = 0;
    // How many there were so far of each Counted.
    std::uint64_t faults = 0;
    // What led here first, and no part of what the state is; see Footprint.
    std::uint64_t last = 0;
    friend bool operator==(const State& a, const State& b) {
      return a.nodes == b.nodes && a.network == b.network && a.history == b.history &&
             a.faults == b.faults;
    }

    // A node's hash knows which node it is of: a sum tells them apart.
    static constexpr std::uint64_t network_factor = 0x9e3779b97f4a7c15u;
    static constexpr std::uint64_t history_factor = 0xd6e8feb86659fd93u;
    std::uint64_t sum() const {
      std::uint64_t sum = network * network_factor + history * history_factor;
      for (const std::uint64_t node : nodes) sum += node;
      return sum;
    }
    static std::uint64_t print_of(std::uint64_t sum, std::uint64_t faults) {
      return mix64(sum ^ mix64(faults + 1));
    }
    std::uint64_t fingerprint() const { return print_of(sum(), faults); }
    // Of all but what is in flight and the faults.
    std::uint64_t standing() const { return sum() - network * network_factor; }
  };

  // Steps at two nodes commute, unless one brings about the other or both change the history: a
  // state that one leads to and then the other is reached by both orders. One order is enough.
  //
  // In a state that was first found by a step at node i, a step at a later node j that could have
  // been taken before is left out: the same state is found by the step at i, after the one at j.
  // That step may be left out in turn, but only for one at a node before i, and so on: one of them
  // is taken. All of them lead from states of the same depth (or a lesser one), so that every
  // state is found, and at its least depth.
  struct Footprint {
    static constexpr std::uint64_t node_bits = 15;  // the node's number plus one; 0: nothing known
    static constexpr std::uint64_t history_bit = 16;
    // One of 59 further bits for each message it has sent.
    static std::uint64_t of_letter(std::uint64_t letter) {
      return std::uint64_t{32} << ((letter >> 32) * 59 >> 32);
    }
  };

  // One way an event at a node can go.
  struct LocalStep {
    std::vector<std::uint32_t> choices;
    std::uint64_t local = 0;
    std::vector<std::uint64_t> sends;
    std::uint64_t sends_sum = 0;  // of their hashes
    bool sends_loose = true;      // all of them may be overtaken
    bool reads_clock = false;
    std::uint64_t footprint = 0;
    std::vector<HistoryEffect> history;
    std::uint64_t history_key = 0;          // of these effects
    std::vector<std::uint64_t> timers_set;  // see Outcomes
    std::uint64_t choice = 0;               // the event's key, if the event has several outcomes
  };
  struct Event {
    NodeId node;
    Cause cause{};
    std::uint64_t local = 0;   // the node's state
    std::uint64_t detail = 0;  // of a message its letter, of a timer its place
    bool of_timer() const { return cause == Cause::timer || cause == Cause::again; }
    std::uint64_t key() const {
      return mix64(local + mix64(detail * 8 + static_cast<std::uint64_t>(cause)));
    }
  };
  struct LocalSteps {
    Event event;
    std::vector<LocalStep> ways;
    bool read_a_clock = false;
    bool cut_short = false;     // there were more ways
    bool changes_node = false;  // see Outcomes
    bool sends_after_work = false;
    std::size_t label = 0;  // the kind of message or timer

    void add_to(HandlerCoverage& coverage) const {
      if (event.cause == Cause::message) coverage.add(Happening::Kind::message, label);
      if (event.of_timer()) coverage.add(Happening::Kind::timer, label);
    }

    std::int64_t bytes_elsewhere() const {
      std::size_t bytes = ways.size() * sizeof(ways[0]);
      for (const LocalStep& way : ways) {
        bytes += way.choices.size() * sizeof(std::uint32_t) +
                 (way.sends.size() + way.timers_set.size()) * sizeof(std::uint64_t) +
                 way.history.size() * sizeof(HistoryEffect);
      }
      return static_cast<std::int64_t>(bytes);
    }
  };
  // What a step changes of a state. The state itself is made of it only when it is new, and so is
  // the set of its messages in flight.
  struct Successor {
    const LocalStep* step = nullptr;  // whose messages are sent
    std::uint64_t network = 0;
    std::uint64_t history = 0;
    std::uint64_t faults = 0;
    std::uint64_t last = 0;
    std::int32_t node = -1;     // becomes what the step makes of it; -1: none does
    std::int32_t removed = -1;  // the place of the message that is gone; -1: none is
  };
  // All that is computed once.
  struct Memory {
    // See Explorer::stop_within_batches.
    void stop_with(const SearchControl* limits) { control = limits; }
    std::int64_t new_bytes() const {
      return nodes.bytes_held() + letters.bytes_held() + steps.bytes_held();
    }

    const SearchControl* control = nullptr;
    InternTable<HashedNodeState> nodes;
    InternTable<Envelope> letters;
    PartedNetworks networks;
    InternTable<ClientHistory> pasts;
    InternTable<LocalSteps> steps;
    // What two computed at the same time, and a successor may still be made of.
    std::deque<LocalSteps> steps_made_twice;
    InternTable<std::uint64_t> renamed;      // hashes of parts under other names
    InternTable<std::uint64_t> pasts_after;  // by history and effects
    InternTable<Verdict> verdicts;           // of properties that look at histories alone
    InternTable<bool> probed;                // by history and property: reads_operation_details
    // By property, a bit each: it looked at what a check does not have; it was given up in some
    // state; it differs between nodes that are taken for interchangeable.
    std::uint64_t asked_for_more = 0;
    std::uint64_t undecided = 0;
    std::uint64_t uneven = 0;
    // Likewise: it looks at messages in flight. The others are not shown any.
    std::uint64_t asked_for_messages = 0;
    std::string asymmetry;    // a sentence: which handler treats nodes differently; empty: none
    HandlerCoverage handled;  // since the last take_coverage()
    std::vector<std::uint64_t> scratch;
    std::unique_ptr<Judge> judge;
    Verdict verdict;     // its last
    State judged_state;  // that it looks at, if at any
    bool looks = false;
    bool sees_messages = false;
    // States that differ only by what is in flight come soon after each other. What properties said
    // that look at no messages, a bit for each: did it answer, and did it hold?
    struct Answers {
      std::uint64_t key = 0;  // of nodes and history
      std::uint64_t given = 0;
      std::uint64_t good = 0;
    };
    std::vector<Answers> lately;  // each in the one place that it can have
  };

  // What leads from one state to the next.
  struct Transition {
    enum class Kind : std::uint8_t {
      deliver,
      arrive_nowhere,  // at a node that is down or absent
      fire,
      line,
      crash,
      restart,
      drop,
      duplicate,
      links,  // the script's next line for links
    };
    Kind kind{};
    NodeId node{0};
    std::uint64_t letter = 0;
    std::uint32_t timer = 0;  // its place
    const std::vector<std::uint32_t>* choices = nullptr;
    const LocalStep* step = nullptr;
  };

  // Errors: more nodes than a state has places for; more interchangeable ones than can be tried.
  // Requires: the setup fits the protocol.
  static Result<WorldModel> make(const CheckedProtocol& protocol, const Setup& setup,
                                 const CheckOptions& options);
  // The same with other bounds; what is computed once both have in common.
  WorldModel within(const FaultBudget& faults, bool changes_links, std::uint32_t expiries) const {
    WorldModel other = *this;
    other.faults_ = faults;
    other.changes_links_ = changes_links;
    other.expiries_ = expiries;
    other.records_coverage_ = true;
    return other;
  }

  // The explorer's side; see core/search/explorer/model.h.
  template <class Emit>
  void initial(Emit emit) const {
    for_each_start([&](const State& state, const auto&) { emit(canonical(state, memory_)); });
  }
  template <class Emit>
  bool next(const State& state, Emit emit, Memory& memory) const {
    return for_each_needed(
        state, memory,
        [&](const Transition& act, const Successor& made, std::uint64_t print) {
          if (act.kind == Transition::Kind::restart && stays_down_.contains(act.node)) {
            emit.perhaps(made, print);
          } else {
            emit(made, print);
          }
        },
        [&](const auto& print) { emit.known(print); });
  }
  // The state that the explorer has of it.
  State successor(const State& state, const Successor& made, Memory& memory) const {
    State next = plain_successor(state, made, memory);
    if (renamings_.empty()) return next;
    next = canonical(next, memory);
    next.last = 0;
    return next;
  }
  void fetch(const State& state, int stage) const {
    if (stage < 2) memory_.networks.fetch(state.network, stage);
  }
  void fetch(const Successor& made) const { memory_.networks.fetch(made.network, 0); }
  static constexpr std::int32_t memory_parts = PartedNetworks::parts;
  void absorb_part(Memory& memory, std::int32_t part) const {
    memory_.networks.absorb_part(memory.networks, part);
  }
  void absorb(Memory& memory) const;
  std::int64_t bytes_held() const;
  std::uint64_t part_pairs_q20() const;
  bool has_read_clock() const;  // in some step that has been absorbed
  void keep(CheckpointWriter& writer) const;
  bool restore(CheckpointReader& reader) const;
  bool knows(const State& state) const;
  std::vector<Invariant<WorldModel>> invariants() const;

  // visit(state, choices of each node's start)
  template <class Visit>
  void for_each_start(Visit visit) const;
  // visit(act, successor). False when a bound left something out.
  template <class Visit>
  bool for_each_transition(const State& state, Memory& memory, Visit visit) const {
    return for_each_transition(
        state, memory, [](const Transition&) { return true; }, visit);
  }
  // Only of those acts for which wants(act).
  template <class Wants, class Visit>
  bool for_each_transition(const State& state, Memory& memory, Wants wants, Visit visit) const {
    return for_each_act(
        state, memory, wants,
        [&](const Transition& act, const Successor& made) {
          visit(act, plain_successor(state, made, memory));
        },
        Everything{});
  }
  // In the order in which the explorer numbers them: visit(act, successor, its fingerprint).
  // Without symmetry what is found in another order of the same steps is left out: of each such
  // step known(print) is told, and print() is its successor's fingerprint.
  template <class Visit, class Known>
  bool for_each_needed(const State& state, Memory& memory, Visit visit, Known known) const {
    const auto wants = [](const Transition&) { return true; };
    if (!renamings_.empty()) {
      return for_each_act(
          state, memory, wants,
          [&](const Transition& act, const Successor& made) {
            visit(act, made, successor(state, made, memory).fingerprint());
          },
          Everything{});
    }
    const std::uint64_t sum = state.sum();
    return for_each_act(
        state, memory, wants,
        [&](const Transition& act, const Successor& made) {
          visit(act, made, print_after(state, sum, made));
        },
        [&](const Successor& made) { known([&] { return print_after(state, sum, made); }); });
  }

  // Looking. Requires: absorbed.
  const HashedNodeState& node(std::uint64_t key) const { return *memory_.nodes.find(key); }
  const Envelope& letter(std::uint64_t key) const { return *memory_.letters.find(key); }
  Network network(const State& state) const { return memory_.networks.at(state.network); }
  const ClientHistory& past(const State& state) const { return *memory_.pasts.find(state.history); }
  const Memory& memory() const { return memory_; }
  // What the searches of models from within() have handled since the last call.
  HandlerCoverage take_coverage() const { return std::exchange(memory_.handled, {}); }
  bool may_stay_down(NodeId node) const { return stays_down_.contains(node); }
  // Of this very state; of none of its renamings. `holds` is about all of them. Stays until the
  // next question.
  const Verdict& judge(std::size_t property, const State& state, Memory& memory) const;
  bool holds(std::size_t property, const State& state, Memory& memory) const;
  // A state of another model of the same world. Requires: nobody explores this one.
  State adopted(const WorldModel& other, const State& state) const;
  // Interchangeable nodes under each other's names.
  const std::vector<Permutation>& renamings() const { return renamings_; }
  State renamed(const State& state, std::size_t which, Memory& memory) const;
  State canonical(const State& state, Memory& memory) const;
  // Does some link let no message overtake another?
  bool keeps_order() const {
    return std::find(in_order_.begin(), in_order_.end(), true) != in_order_.end();
  }
  // The script's lines that cut and heal links.
  const LinkStages& links() const { return links_; }
  const Topology& topology() const { return *topology_; }
  const HandlerRunner& handlers() const { return *handlers_; }
  const std::vector<PropertyEntry>& properties() const { return handlers_->protocol().properties; }
  bool needs_trace() const { return handlers_->protocol().needs_trace; }
  const ScriptedRequest& line(NodeId id, std::uint32_t number) const {
    return lines_[index(id)][number];
  }
  std::string name_of_event(const Event& event, const Memory& memory) const;
  Phrase letter_in_words(const Envelope& letter) const;
  Phrase timer_in_words(const HashedNodeState& node, std::uint32_t place) const;
  Phrase in_words(const State& state, const Transition& act, const Memory& memory) const;
  // The fields of the acting node that differ between the two states.
  Phrase changes_of(const State& before, const Transition& act, const State& after) const;

 private:
  WorldModel(std::shared_ptr<const Topology> topology,
             std::shared_ptr<const HandlerRunner> handlers)
      : topology_(std::move(topology)), handlers_(std::move(handlers)) {}

  static std::size_t index(NodeId id) { return static_cast<std::size_t>(id.value); }
  // Searches the shared table, and then the thread's own. Null if neither has the key.
  template <class Value>
  const Value* lookup(InternTable<Value> Memory::*table, std::uint64_t key,
                      const Memory& memory) const {
    const Value* known = (memory_.*table).find(key);
    return known != nullptr ? known : (memory.*table).find(key);
  }
  template <class Value>
  const Value& get(InternTable<Value> Memory::*table, std::uint64_t key,
                   const Memory& memory) const {
    return *lookup(table, key, memory);
  }
  const LocalSteps& local_steps(const Event& event, Memory& memory) const;
  Outcomes compute(const Event& event, const Memory& memory) const;
  bool holds_in_one(std::size_t property, const State& state, Memory& memory) const;
  Judge& judge_at(const State& state, bool with_messages, Memory& memory) const;
  std::uint64_t keep_node(HashedNodeState node, Memory& memory) const;
  std::uint64_t keep_letter(Envelope letter, Memory& memory) const;
  Network network_under(std::uint64_t key, const Memory& memory) const {
    return (memory_.networks.has(key) ? memory_.networks : memory.networks).at(key);
  }
  static std::uint64_t key_of_network(std::span<const std::uint64_t> letters, std::size_t loose);
  std::uint64_t keep_network(std::span<const std::uint64_t> letters, std::size_t loose,
                             Memory& memory) const;
  // What the network under `key` is when one of its messages is gone and the step has sent its own.
  std::uint64_t network_after(std::uint64_t key, const Network& network, std::int32_t removed,
                              const LocalStep& step, std::size_t stage, Memory& memory) const;
  std::uint64_t keep_network_after(const Network& network, std::int32_t removed,
                                   const LocalStep& step, std::size_t stage, Memory& memory) const;
  // What is not lost when the script's next line for links happens.
  std::uint64_t keep_network_uncut(const Network& network, std::size_t stage, Memory& memory) const;
  std::uint64_t history_after(std::uint64_t history, NodeId client, const LocalStep& step,
                              Memory& memory) const;
  std::uint64_t keep_past(ClientHistory past, Memory& memory) const;

  // Going on from what was kept.
  template <class Entry, class Visit>
  static void each_number(Entry& entry, Visit visit) {
    visit(entry.invoked), visit(entry.completed), visit(entry.client), visit(entry.number);
    visit(entry.operation.key), visit(entry.operation.argument), visit(entry.operation.expected);
    visit(entry.outcome), visit(entry.result);
  }
  bool restore_nodes(CheckpointReader& reader) const;
  bool restore_letters(CheckpointReader& reader) const;
  bool restore_networks(CheckpointReader& reader) const;
  bool restore_pasts(CheckpointReader& reader) const;
  bool restore_steps(CheckpointReader& reader) const;

  // Symmetry.
  Status find_renamings();
  bool fits(const Permutation& renaming) const;
  std::uint64_t renamed_node(std::uint64_t key, std::size_t which, Memory& memory) const;
  std::uint64_t renamed_letter(std::uint64_t key, std::size_t which, Memory& memory) const;
  std::uint64_t renamed_past(std::uint64_t key, std::size_t which, Memory& memory) const;
  const std::vector<std::uint64_t>& rename_letters(std::uint64_t network, std::size_t which,
                                                   Memory& memory) const;
  Event renamed_event(const Event& event, std::size_t which, Memory& memory) const;
  std::string all_ways(Outcomes outcomes) const;
  void see_symmetry(const Event& event, const Outcomes& outcomes, Memory& memory) const;
  std::string asymmetry_of(const Event& event, const Permutation& renaming,
                           const Memory& memory) const;
  struct Everything {};  // is visited, in whatever order it is found
  // visit(act, successor) or, of what is found elsewhere, known(successor).
  template <class Wants, class Visit, class Known>
  bool for_each_act(const State& state, Memory& memory, Wants wants, Visit visit,
                    Known known) const;
  Successor after_step(const State& state, NodeId node, const Network& network,
                       std::int32_t removed, const LocalStep& step, Memory& memory) const;
  // Under the names that it was found with.
  State plain_successor(const State& state, const Successor& made, Memory& memory) const;
  static std::uint64_t print_after(const State& state, std::uint64_t sum, const Successor& made);

  std::shared_ptr<const Topology> topology_;
  std::shared_ptr<const HandlerRunner> handlers_;
  FaultBudget faults_;
  std::uint32_t never_crash_ = 0;  // a bit for each node
  std::uint32_t never_restart_ = 0;
  std::uint32_t faults_in_total_ = faults_max;
  std::uint32_t down_at_once_ = faults_max;
  std::uint32_t expiries_ = repeats_unbounded;
  bool changes_links_ = true;
  bool timers_repeat_ = false;  // see CheckOptions
  bool timers_fire_when_idle_ = false;
  // The main search's coverage is read from the cached steps afterwards. A search within smaller
  // bounds shares those steps, so it has to record which of them it takes.
  bool records_coverage_ = false;
  LinkStages links_;
  std::vector<std::string> expected_violations_;
  std::vector<std::vector<ScriptedRequest>> lines_;  // by node
  std::vector<bool> joins_later_;
  std::set<NodeId> stays_down_;         // the script leaves them down
  std::vector<bool> in_order_;          // by from * nodes + to
  std::vector<std::size_t> judged_;     // the properties that a check can judge
  std::vector<Permutation> renamings_;  // without the one that changes nothing; empty: no symmetry
  std::vector<Permutation> inverses_;
  // Written only while nobody explores. Copies share it.
  std::shared_ptr<Memory> shared_ = std::make_shared<Memory>();
  Memory& memory_ = *shared_;
  mutable std::set<std::string, std::less<>> names_;  // in histories that were restored
};

}  // namespace netsplit::check

#include "core/search/check/model/world_model_steps.inl"
