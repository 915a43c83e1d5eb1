// What a person does to the network: every gesture is an input of the script.
#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/base/time.h"
#include "ui/analysis/message_label.h"
#include "ui/analysis/request_trial.h"
#include "ui/text/strings.h"
#include "ui/workspace/run_document.h"

namespace netsplit::ui {
namespace {

std::vector<NodeId> all_but(const Session& session, const std::vector<NodeId>& inside) {
  std::vector<bool> is_inside(static_cast<std::size_t>(session.node_count()));
  for (const NodeId id : inside) is_inside[static_cast<std::size_t>(id.value)] = true;
  std::vector<NodeId> others;
  for (std::int32_t i = 0; i < session.node_count(); ++i) {
    if (!is_inside[static_cast<std::size_t>(i)]) others.push_back({i});
  }
  return others;
}

// What has become of the later part of the run after a move in its past.
Phrase branch_notice(const OpenRun& run, BranchId left) {
  if (!run.scenario.playground)
    return phrase("Created a new branch. The previous run is still available.");
  if (run.live.is_replaying) return phrase("Your move was added to both runs of the replay.");
  const std::vector<Input>& script = run.timeline->head(left).setup().script;
  const bool loses_moves = std::any_of(script.begin(), script.end(), [&](const Input& input) {
    return input.by_hand && input.at_us > run.timeline->cursor_us();
  });
  return loses_moves
             ? phrase("The run continues from here without your later moves. Undo restores them.")
             : phrase("The run continues from here. Undo restores its later part.");
}

}  // namespace

bool RunDocument::apply(Input input, Time for_us) { return apply_all({std::move(input)}, for_us); }

bool RunDocument::apply_all(std::vector<Input> inputs, Time for_us) {
  if (is_drawing() && !inputs.empty()) {
    after_drawing([this, inputs, for_us] { apply_all(inputs, for_us); });
    return true;
  }
  const BranchId before = timeline->branch();
  UndoState was = work();
  const std::uint64_t from = timeline->cursor_step();
  bool is_applied = false;
  for (Input& input : inputs) {
    const Status pushed = add_input(std::move(input), for_us);
    if (!pushed) say_toast(pushed.error_phrase(), Tone::bad);
    is_applied = is_applied || pushed.ok();
  }
  if (!is_applied) return false;
  undo_stack.push(std::move(was));
  // A figure and a scene have no Undo.
  if (timeline->branch() != before && !is_figure && !has_storyline())
    say_toast(branch_notice(*this, before));
  note_effects(from);
  refresh();
  changed();
  return true;
}

void RunDocument::cut_link(NodeId a, NodeId b, bool cut) {
  hints.cut = true;
  apply(on_link(cut ? Action::cut : Action::heal, 0, a, b));
}

void RunDocument::heal_all() {
  Input input;
  input.action = Action::heal;
  apply(input);
}

void RunDocument::toggle_pause(NodeId id) {
  const bool paused = session().node_condition(id) == Condition::paused;
  apply(on_nodes(paused ? Action::resume : Action::pause, 0, {id}));
}

void RunDocument::toggle_crash(NodeId id) {
  const bool down = session().node_condition(id) == Condition::down;
  apply(on_nodes(down ? Action::restart : Action::crash, 0, {id}));
}

void RunDocument::isolate(NodeId id) { apply(on_nodes(Action::isolate, 0, {id})); }

void RunDocument::partition(const std::vector<NodeId>& inside, Apart apart) {
  const std::vector<NodeId> others = all_but(session(), inside);
  if (inside.empty() || others.empty())
    return say_toast(phrase("A partition needs nodes on both sides."));
  hints.cut = true;
  if (apart == Apart::each_alone) {
    apply(on_nodes(Action::isolate, 0, inside));
    return;
  }
  Input input = on_nodes(Action::partition, 0, apart == Apart::deaf ? others : inside);
  input.one_way = apart != Apart::both_ways;
  apply(std::move(input));
}

void RunDocument::heal_around(const std::vector<NodeId>& inside) {
  const std::vector<NodeId> others = all_but(session(), inside);
  if (inside.empty() || others.empty()) return heal_all();
  Input input = on_nodes(Action::heal, 0, inside);
  input.groups.push_back(others);
  apply(std::move(input));
}

void RunDocument::step_clock(NodeId id, Time by_us) {
  Input input = on_nodes(Action::clock_step, 0, {id});
  input.duration_us = by_us;
  apply(std::move(input));
}

void RunDocument::set_drift(NodeId id, std::int64_t ppm) {
  Input input = on_nodes(Action::clock_drift, 0, {id});
  input.ppm = ppm;
  apply(std::move(input));
}

void RunDocument::set_ntp(NodeId id, bool on) {
  Input input = on_nodes(Action::clock_ntp, 0, {id});
  input.ppm = on ? 1 : 0;
  apply(std::move(input));
}

void RunDocument::on_message(Action action, MessageId id) {
  if (action == Action::delay) return delay_message(id, usual_delay_us());
  apply(::netsplit::on_message(action, 0, id));
  selected_message = 0;
}

void RunDocument::delay_message(MessageId id, Time by_us) {
  Input input = ::netsplit::on_message(Action::delay, 0, id);
  input.duration_us = by_us;
  apply(std::move(input));
  selected_message = 0;
}

bool RunDocument::alter_message(MessageId id, const std::string& field, const std::string& text) {
  Input input = ::netsplit::on_message(Action::alter, 0, id);
  input.name = field;
  input.arguments = {{field, text}};
  return apply(std::move(input));
}

void RunDocument::fire_timer(NodeId id, std::size_t at) {
  std::vector<TimerView> own = session().timers();
  std::erase_if(own, [&](const TimerView& timer) { return timer.node != id; });
  const std::vector<Row> contents = session().timer_contents(id);
  if (at >= own.size() || at >= contents.size()) return;
  Input input = on_nodes(Action::fire, 0, {id});
  input.name = session().protocol().timers[own[at].kind].name;
  // One of several timers of a kind is told by what it carries.
  for (const Row& field : contents[at].children) {
    if (field.children.empty()) input.arguments.emplace_back(field.name, text_to_assign(field));
  }
  apply(std::move(input));
}

void RunDocument::ask(NodeId id, const std::string& request) {
  Input input = on_nodes(Action::request, 0, {id});
  input.name = request;
  for (const RequestInfo& info : session().protocol().requests) {
    if (info.name != request) continue;
    for (const std::string& name : info.arguments) input.arguments.emplace_back(name, "");
  }
  if (input.arguments.empty()) {
    if (effect_of_request(*timeline, input) != RequestEffect::ignored)
      return (void)apply(std::move(input));
    return say_toast(
        phrase("{} would ignore this request in its present state.", {session().node_name(id)}));
  }
  asked_request = std::move(input);
  overlay = Overlay::request;
}

void RunDocument::set_manual(bool on) {
  if (manual() == on) return;
  Setup setup = timeline->setup();
  setup.manual = on;
  const Status done = restart_with(setup);
  if (!done) return say_toast(done.error_phrase(), Tone::bad);
  say_toast(on ? phrase("Restarted in manual mode. Select a message beside a node to deliver it.")
               : phrase("Restarted with automatic message delivery."));
}

void RunDocument::move_node(NodeId id, ImVec2 place) {
  const auto at =
      std::find_if(scenario.positions.begin(), scenario.positions.end(),
                   [&](const Position& p) { return session().find_node(p.node) == id; });
  Position moved{session().node_name(id),
                 static_cast<std::int32_t>(std::clamp(std::lround(place.x), 0L, 1000L)),
                 static_cast<std::int32_t>(std::clamp(std::lround(place.y), 0L, 1000L))};
  if (at == scenario.positions.end()) {
    scenario.positions.push_back(std::move(moved));
  } else {
    *at = std::move(moved);
  }
}

}  // namespace netsplit::ui
