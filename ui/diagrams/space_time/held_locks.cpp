#include "ui/diagrams/space_time/held_locks.h"

#include <algorithm>

#include "core/scenario/registry.h"
#include "ui/analysis/frame_budget.h"
#include "ui/analysis/snapshot.h"

namespace netsplit::ui {
namespace {

// Calls visit(path, row) for every lock in a node's state.
template <class Visit>
void for_each_lock(const Row& row, const std::string& path, const Visit& visit) {
  for (const Row& child : row.children) {
    const std::string name = path + "." + child.name;
    if (child.hint == Hint::lock)
      visit(name, child);
    else
      for_each_lock(child, name, visit);
  }
}

}  // namespace

void HeldLocks::begin(const Timeline& timeline) {
  held.clear();
  reach.clear();
  open_.clear();
  run_.reset();
  inputs_ = timeline.head().setup().script.size();
  if (timeline.head().node_count() > detailed_nodes_max) return;
  Result<std::unique_ptr<Session>> made = make_session(timeline.head().setup());
  if (!made) return;
  bool any = false;
  for (std::int32_t i = 0; !any && i < made.value()->node_count(); ++i) {
    for_each_lock(made.value()->node({i}).state, {},
                  [&](const std::string&, const Row&) { any = true; });
  }
  if (!any) return;
  // Replaying all of an open-ended run after each of the user's inputs would take ever longer.
  const Time from_us = timeline.cursor_us() - minutes(2);
  run_ = timeline.is_open_ended() && from_us > 0 ? timeline.at(from_us) : std::move(made).value();
}

void HeldLocks::follow(const Timeline& timeline, const SpaceTimeIndex& index,
                       std::uint64_t generation, int budget_ms) {
  const Session& head = timeline.head();
  if (generation != generation_ || timeline.branch() != branch_ ||
      inputs_ != head.setup().script.size() || (run_ && run_->steps() > head.steps())) {
    generation_ = generation;
    branch_ = timeline.branch();
    begin(timeline);
  }
  running_ = false;
  if (!run_) return;
  timeline.adopt_end(*run_);
  const Trace& trace = timeline.trace();
  const FrameBudget budget(budget_ms);
  while (run_->steps() < head.steps() && run_->step(nullptr)) {
    const EventIndex last = trace.first_after_step(run_->steps());
    for (EventIndex i = std::max(trace.first(), trace.first_after_step(run_->steps() - 1));
         i < last; ++i) {
      if (trace[i].node != nobody) look(*run_, trace[i].node, index.place(trace, i));
    }
    running_ = !budget.has_time_after(1);
    if (running_) return;
  }
}

void HeldLocks::look(const Session& session, NodeId id, const Place& at) {
  const NodeView node = session.node_excerpt(id, drawn_items_max);
  for_each_lock(node.state, {}, [&](const std::string& path, const Row& lock) {
    const std::pair key{id.value, path};
    const auto open = open_.find(key);
    const bool is_held = lock.number != 0;
    if (open != open_.end() && (!is_held || held[open->second].owner != lock.text)) {
      held[open->second].over = true;
      held[open->second].to = at;
      reach.end(open->second, at);
      open_.erase(open);
    }
    if (!is_held || open_.count(key) != 0) return;
    open_[key] = held.size();
    reach.begin(held.size(), at);
    held.push_back({id, lock.text, at, {}, false});
  });
}

}  // namespace netsplit::ui
