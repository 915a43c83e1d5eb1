#include "core/search/check/counterexample/own_run.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "core/search/check/counterexample/counterexample.h"
#include "core/sim/recorder.h"
#include "core/sim/world_base.h"

namespace netsplit::check {
namespace {

using State = WorldModel::State;
using Transition = WorldModel::Transition;
using ActKind = Transition::Kind;

constexpr std::size_t moves_max = 20'000;
constexpr std::size_t tried_moves_max = 2'000'000;

std::size_t kind_of(const ValueType& type, const void* value) {
  return type.schema->holder->size(value);
}

// Runs the setup in time, and takes the same steps in the model.
class Follower {
 public:
  Follower(const WorldModel& model, const Setup& setup, const SearchControl& control)
      : model_(model),
        setup_(setup),
        control_(control),
        world_(model.handlers().world(setup)),
        recorder_(model.topology().node_count()),
        trace_(model.topology().node_count()) {
    recorder_.record_into(&trace_, nullptr);
  }

  std::optional<Trail> follow() {
    for (const NodeGroup& group : setup_.nodes) {
      for (std::int32_t i = 0; !group.joins_later && i < group.count; ++i) world_->step(&recorder_);
    }
    bool started = false;
    model_.for_each_start([&](const State& state, const auto&) {
      if (started || !is_at(*world_, model_, state)) return;
      trail_.start = state_ = state;
      started = true;
    });
    if (!started) return std::nullopt;
    note_messages();
    while (trail_.moves.size() < moves_max) {
      const EventIndex before = trace_.size();
      note_timers();
      if (!step()) return std::move(trail_);
      note_messages();
      for (EventIndex i = before; i < trace_.size(); ++i) {
        const std::optional<Move> move = move_of(trace_[i]);
        if (move && !take(*move, before)) return std::nullopt;
      }
    }
    return std::move(trail_);
  }

 private:
  // As a session does it (core/sim/world_session.cpp).
  bool step() {
    const Time world_us = world_->next_due_us();
    if (applied_ < setup_.script.size()) {
      const Input& next = setup_.script[applied_];
      const bool due =
          world_us > next.at_us || (next.after_step >= 0 && world_us == next.at_us &&
                                    static_cast<std::int64_t>(world_->steps()) >= next.after_step);
      if (due && next.at_us <= setup_.until_us) {
        ++applied_;
        world_->advance_to(next.at_us);
        world_->apply(next, &recorder_);
        return true;
      }
    }
    return world_us <= setup_.until_us && world_->step(&recorder_);
  }

  void note_messages() {
    world_->each_message([&](const WorldBase::MessageRecord& record, const void* content) {
      if (letters_.contains(record.id)) return;
      letters_[record.id] =
          model_.handlers()
              .letter_of(record.from, record.to, copy_value(world_->types().message, content))
              .key;
    });
  }

  struct Running {
    NodeId node;
    std::uint16_t label;
    EventIndex set_event;
    Time due_us;
    Content content;
  };
  void note_timers() {
    timers_.clear();
    for (std::int32_t i = 0; i < model_.topology().node_count(); ++i) {
      world_->each_timer(NodeId{i}, [&](const WorldBase::TimerRecord& timer, const void* content) {
        timers_.push_back({NodeId{i}, timer.label, timer.set_event, timer.due_us,
                           copy_value(world_->types().timer, content)});
      });
    }
  }

  // Of an event that is a step of the model.
  std::optional<Move> move_of(const Event& event) const {
    const auto by_node = [&](ActKind kind) { return Move{kind, event.node, 0, nullptr, {}}; };
    const auto letter = letters_.find(event.message);
    switch (event.kind) {
      case EventKind::deliver:
        return Move{ActKind::deliver, event.node, letter->second, nullptr, {}};
      case EventKind::lost:  // only where it would be in the way of others
        if (event.loss == LossReason::cut || letter == letters_.end() ||
            !model_.letter(letter->second).in_order)
          return std::nullopt;
        return Move{ActKind::drop, event.peer, letter->second, nullptr, {}};
      case EventKind::timer: {
        const Running* fired = nullptr;
        for (const Running& one : timers_) {
          const bool fits =
              one.node == event.node && one.label == event.label && one.set_event == event.cause;
          if (fits && (fired == nullptr || one.due_us < fired->due_us)) fired = &one;
        }
        return Move{ActKind::fire, event.node, 0, fired == nullptr ? nullptr : fired->content, {}};
      }
      case EventKind::request:
      case EventKind::join:
      case EventKind::leave:
        return by_node(ActKind::line);
      case EventKind::crash:
        if (is_crash_by_failure(event)) return std::nullopt;  // part of the handler's step
        return by_node(ActKind::crash);
      case EventKind::restart:
        return by_node(ActKind::restart);
      case EventKind::network:
        if (!cuts_or_heals(static_cast<Action>(event.label))) return std::nullopt;
        return Move{ActKind::links, NodeId{0}, 0, nullptr, {}};
      case EventKind::no_effect: {
        const auto action = static_cast<Action>(event.label);
        const bool of_script =
            action == Action::request || action == Action::join || action == Action::leave;
        if (!of_script || event.node == nobody) return std::nullopt;
        return by_node(ActKind::line);
      }
      case EventKind::tampered:
        if (static_cast<Action>(event.label) != Action::duplicate || letter == letters_.end())
          return std::nullopt;
        return Move{ActKind::duplicate, event.peer, letter->second, nullptr, {}};
      default:
        return std::nullopt;
    }
  }

  // Of the ways the action can go the one that came to what the world is now.
  bool take(const Move& move, EventIndex since) {
    WorldModel::Memory memory;
    memory.stop_with(&control_);
    std::optional<State> taken;
    std::vector<std::uint32_t> choices;
    const auto wanted = [&](const Transition& act) {
      return act.kind == move.kind && act.node == move.node && act.letter == move.letter &&
             (move.kind != ActKind::fire || has_timer(act, move));
    };
    std::vector<std::pair<State, std::vector<std::uint32_t>>> ways;
    model_.for_each_transition(
        state_, memory, wanted, [&](const Transition& act, const State& successor) {
          ways.emplace_back(successor,
                            act.choices == nullptr ? std::vector<std::uint32_t>() : *act.choices);
        });
    if (control_.should_stop()) return false;
    model_.absorb(memory);
    for (const auto& [successor, chosen] : ways) {
      if (taken || !is_as_world(successor, move.node, since)) continue;
      taken = successor;
      choices = chosen;
    }
    if (!taken) return false;
    state_ = *taken;
    trail_.moves.push_back(move);
    trail_.moves.back().choices = std::move(choices);
    return true;
  }

  bool has_timer(const Transition& act, const Move& move) const {
    const HashedNodeState& node =
        model_.node(state_.nodes[static_cast<std::size_t>(act.node.value)]);
    return move.timer != nullptr &&
           world_->types().same_timer(node.content->timers[act.timer].timer.get(),
                                      move.timer.get());
  }

  // The node is as in the world, and what it has sent since is under way.
  bool is_as_world(const State& state, NodeId id, EventIndex since) const {
    const NodeState& own = *model_.node(state.nodes[static_cast<std::size_t>(id.value)]).content;
    if (!same_value(world_->types().node, world_->state(id), own.state.get())) return false;
    const std::span<const std::uint64_t> letters = model_.network(state).letters;
    for (EventIndex i = since; i < trace_.size(); ++i) {
      const auto letter = letters_.find(trace_[i].message);
      if (trace_[i].kind != EventKind::send || trace_[i].node != id || letter == letters_.end())
        continue;
      if (std::find(letters.begin(), letters.end(), letter->second) == letters.end()) return false;
    }
    return true;
  }

  const WorldModel& model_;
  const Setup& setup_;
  const SearchControl& control_;
  std::unique_ptr<WorldBase> world_;
  Recorder recorder_;
  Trace trace_;
  std::size_t applied_ = 0;
  std::map<MessageId, std::uint64_t> letters_;
  std::vector<Running> timers_;
  State state_;
  Trail trail_;
};

// Leaves moves out of a trail as long as what is left of it still comes to what is looked for.
class Shortener {
 public:
  Shortener(const WorldModel& model, const Trail& trail, const Destination& destination,
            const std::function<bool()>& go_on)
      : model_(model),
        start_(trail.start),
        best_(trail.moves),
        destination_(destination),
        types_(*model.handlers().protocol().types),
        go_on_(go_on) {}

  std::vector<State> shorten() {
    if (!cut_where_found()) return {};
    // ddmin (core/search/sweep/shrink.h).
    std::size_t part = std::max<std::size_t>(best_.size() / 2, 1);
    while (!stopped_) {
      bool removed = false;
      // From the end on: what comes last was caused by what came before.
      for (std::size_t end = best_.size(); end > 0;) {
        const std::size_t begin = end > part ? end - part : 0;
        std::vector<Move> rest(best_.begin(), best_.begin() + static_cast<std::ptrdiff_t>(begin));
        rest.insert(rest.end(), best_.begin() + static_cast<std::ptrdiff_t>(end), best_.end());
        if (!stopped_ && improves(rest)) removed = true;
        end = std::min(begin, best_.size());
      }
      if (part == 1 && !removed) break;
      part = std::max<std::size_t>(part / 2, 1);
    }
    return states_;
  }

 private:
  // What can still be done of the moves is done. True when it ends as wanted with fewer than the
  // best so far; then it is the best.
  bool improves(const std::vector<Move>& moves) {
    tried_moves_ += moves.size();
    stopped_ = stopped_ || tried_moves_ > tried_moves_max || !go_on_();
    std::vector<State> states{start_};
    std::vector<Move> done;
    for (const Move& move : moves) {
      if (const std::optional<State> next = take(states.back(), move)) {
        states.push_back(*next);
        done.push_back(move);
      }
    }
    if (done.size() >= best_.size() && !states_.empty()) return false;
    if (!destination_.is_at(states.back())) return false;
    best_ = std::move(done);
    states_ = std::move(states);
    return true;
  }

  bool cut_where_found() {
    std::vector<State> states{start_};
    for (const Move& move : best_) {
      const std::optional<State> next = take(states.back(), move);
      if (!next) break;
      states.push_back(*next);
    }
    const auto found = destination_.lasts
                           ? first_lasting(states)
                           : std::find_if(states.begin(), states.end(), destination_.is_at);
    if (found == states.end()) return false;
    best_.resize(static_cast<std::size_t>(found - states.begin()));
    const std::vector<Move> moves = best_;
    return improves(moves);
  }

  std::vector<State>::const_iterator first_lasting(const std::vector<State>& states) const {
    if (!destination_.is_at(states.back())) return states.end();
    return std::partition_point(states.begin(), states.end(),
                                [&](const State& state) { return !destination_.is_at(state); });
  }

  // The same message or timer, or else one of the same kind; the same choices, or else the first.
  std::optional<State> take(const State& state, const Move& move) {
    std::optional<State> best;
    int best_fit = -1;
    const HashedNodeState& node =
        model_.node(state.nodes[static_cast<std::size_t>(move.node.value)]);
    const auto fit_of = [&](const Transition& act) {
      if (act.kind != move.kind || act.node != move.node) return -1;
      if (move.letter != 0) {
        if (act.letter == move.letter) return 2;
        const Envelope& one = model_.letter(act.letter);
        const Envelope& other = model_.letter(move.letter);
        const bool alike =
            one.from == other.from && kind_of(types_.message, one.content.get()) ==
                                          kind_of(types_.message, other.content.get());
        return alike ? 0 : -1;
      }
      if (move.timer != nullptr) {
        const void* timer = node.content->timers[act.timer].timer.get();
        if (types_.same_timer(timer, move.timer.get())) return 2;
        return kind_of(types_.timer, timer) == kind_of(types_.timer, move.timer.get()) ? 0 : -1;
      }
      return 2;
    };
    model_.for_each_transition(
        state, memory_, [&](const Transition& act) { return fit_of(act) >= 0; },
        [&](const Transition& act, const State& successor) {
          int fit = fit_of(act);
          if (act.choices == nullptr || *act.choices == move.choices) ++fit;
          if (fit <= best_fit) return;
          best_fit = fit;
          best = successor;
        });
    model_.absorb(memory_);
    return best;
  }

  const WorldModel& model_;
  const State start_;
  std::vector<Move> best_;
  std::vector<State> states_;
  const Destination& destination_;
  const WorldTypes& types_;
  WorldModel::Memory memory_;
  const std::function<bool()>& go_on_;
  std::size_t tried_moves_ = 0;
  bool stopped_ = false;
};

}  // namespace

std::optional<Trail> follow_run(const WorldModel& model, const Setup& setup,
                                const SearchControl& control) {
  return Follower(model, setup, control).follow();
}

std::vector<WorldModel::State> short_way(const WorldModel& model, const Trail& trail,
                                         const Destination& destination,
                                         const std::function<bool()>& go_on) {
  return Shortener(model, trail, destination, go_on).shorten();
}

}  // namespace netsplit::check
