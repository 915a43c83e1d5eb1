#include "ui/screens/challenge/challenge_messages.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <set>
#include <tuple>

#include "core/scenario/registry.h"
#include "ui/analysis/lesson_detail.h"
#include "ui/screens/challenge/challenge_play.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {
namespace {

// These runs are simulated within one frame, and a livelock would not end.
constexpr std::uint64_t explained_steps_max = 5'000;

Trace simulate_for_view(Session& session) {
  Trace trace(session.node_count());
  while (session.steps() < explained_steps_max && session.step(&trace)) {
  }
  return trace;
}

// Every node gets a column, so that the columns stay in place while the run advances.
void show_all_nodes(Explanation& explanation, const Session& session) {
  const auto column_of = [&](std::size_t listed) {
    return static_cast<std::size_t>(session.find_node(explanation.nodes[listed]).value);
  };
  for (ExplainedStep& step : explanation.steps) {
    if (step.is_message()) step.sender = column_of(step.sender);
    if (step.kind != ExplainedStep::Kind::network) step.node = column_of(step.node);
  }
  explanation.nodes.clear();
  for (std::int32_t node = 0; node < session.node_count(); ++node)
    explanation.nodes.push_back(session.node_name(NodeId{node}));
}

void add_undelivered_messages(Explanation& explanation, const Scene& scene) {
  const Session& session = scene.session();
  std::vector<ExplainedStep>& steps = explanation.steps;
  for (const MessageView& message : session.messages()) {
    // The explanation already lists a message that is overdue.
    auto step = std::find_if(steps.begin(), steps.end(), [&](const ExplainedStep& one) {
      return one.event == message.send_event && one.kind == ExplainedStep::Kind::in_flight;
    });
    if (step == steps.end()) step = steps.emplace(steps.end());
    step->kind = ExplainedStep::Kind::in_flight;
    step->at_us = message.sent_us;
    step->sender = static_cast<std::size_t>(message.from.value);
    step->node = static_cast<std::size_t>(message.to.value);
    step->message = supplied(stage_label(scene, message.kind, session.message_content(message.id)));
    step->fate = message.status == MessageStatus::waiting ? phrase("waits in the receiver's inbox")
                                                          : phrase("still in flight");
    step->sentence = phrase("{} from {} to {}: {}", {step->message, session.node_name(message.from),
                                                     session.node_name(message.to), step->fate});
  }
}

Explanation explain_messages_so_far(const Scene& scene) {
  const Timeline& timeline = *scene.timeline;
  Explanation explanation =
      explain_timeline(timeline, timeline.trace(), nullptr, timeline.cursor_step(),
                       {.detail = ExplainOptions::Detail::main_messages});
  show_all_nodes(explanation, scene.session());
  for (ExplainedStep& step : explanation.steps) {
    if (!step.is_message()) continue;
    const Event& event = timeline.trace()[step.event];
    step.message =
        supplied(stage_label(scene, event.label, timeline.head().describe_payload(event)));
  }
  add_undelivered_messages(explanation, scene);
  return explanation;
}

}  // namespace

std::string stage_label(const Scene& scene, std::size_t message_kind, Row content) {
  const std::string& type = scene.session().protocol().messages[message_kind].name;
  return drawn_label(scene.scenario.lesson_view, type, std::move(content)).text();
}

Explanation explain_counterexample(const Challenge& rules, const Setup& setup,
                                   std::string_view property) {
  const std::unique_ptr<Session> initial = make_session(setup).value();
  const std::unique_ptr<Session> run = initial->clone();
  const Trace trace = simulate_for_view(*run);
  const auto rank = [&](const PropertyState& state) {
    return std::tuple(state.name != property, state.kind != PropertyKind::always, state.first_step);
  };
  const PropertyState* violated = nullptr;
  for (const PropertyState& state : run->properties()) {
    const bool is_required =
        state.name == "no_fault" || std::find(rules.properties.begin(), rules.properties.end(),
                                              state.name) != rules.properties.end();
    if (is_required && state.standing == PropertyStatus::violated &&
        (violated == nullptr || rank(state) < rank(*violated)))
      violated = &state;
  }
  return explain_run(*run, trace, violated, run->steps(), [&](Time) { return initial->clone(); });
}

void follow_messages(Scene& scene, ChallengePlay& play) {
  if (play.pane != ChallengePlay::Pane::messages || play.counterexample) return;
  const std::pair<std::uint64_t, std::uint64_t> now{scene.generation(),
                                                    scene.timeline->cursor_step()};
  if (std::exchange(play.messages_at, now) != now || !play.messages)
    play.messages = std::make_shared<const Explanation>(explain_messages_so_far(scene));
}

std::optional<std::size_t> counterexample_position(const Scene& scene, const ChallengePlay& play) {
  if (!play.counterexample || play.shown != ChallengePlay::Shown::counterexample)
    return std::nullopt;
  const std::vector<ExplainedStep>& steps = play.counterexample->steps;
  // One step of the simulator can make several rows, as when a broadcast is lost.
  const auto selected = std::find_if(steps.begin(), steps.end(), [&](const ExplainedStep& step) {
    return step.event == scene.selected_event;
  });
  if (selected != steps.end()) return static_cast<std::size_t>(selected - steps.begin()) + 1;
  return static_cast<std::size_t>(std::count_if(
      steps.begin(), steps.end(),
      [&](const ExplainedStep& step) { return step.run_step <= scene.timeline->cursor_step(); }));
}

std::vector<std::pair<NodeId, NodeId>> links_used_by(const Setup& setup) {
  const Trace trace = simulate_for_view(*make_session(setup).value());
  std::set<std::pair<NodeId, NodeId>> links;
  for (EventIndex i = trace.first(); i < trace.size(); ++i) {
    if (trace[i].kind == EventKind::send) links.emplace(trace[i].node, trace[i].peer);
  }
  return {links.begin(), links.end()};
}

}  // namespace netsplit::ui
