#include "ui/diagrams/network/lesson_focus.h"

#include <algorithm>
#include <utility>

#include "core/scenario/lessons/highlights.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

LessonFocus::LessonFocus(const Scene& scene) {
  const LessonStep* step = step_told(scene);
  if (step == nullptr || !scene.moment.detailed()) return;
  const Session& session = scene.session();
  for (const Highlight& highlight : step->highlight) {
    if (highlight.kind == Highlight::Kind::node || highlight.kind == Highlight::Kind::field) {
      if (const NodeId node = session.find_node(highlight.node); node != nobody)
        nodes_.push_back(node);
    } else if (highlight.kind == Highlight::Kind::link) {
      add_link(session.find_node(highlight.node), session.find_node(highlight.other));
    } else if (highlight.kind == Highlight::Kind::message) {
      const auto& types = session.protocol().messages;
      for (std::size_t kind = 0; kind < types.size(); ++kind) {
        if (types[kind].name == highlight.name)
          add_messages(scene, highlight, static_cast<std::uint16_t>(kind));
      }
    }
  }
}

void LessonFocus::add_link(NodeId a, NodeId b) {
  if (a != nobody && b != nobody && !std::ranges::contains(links_, std::pair{a, b}))
    links_.emplace_back(a, b);
}

// The step that last sent this type counts too, so the picture holds still after a delivery.
void LessonFocus::add_messages(const Scene& scene, const Highlight& highlight, std::uint16_t kind) {
  constexpr EventIndex events_searched = 256;
  const Session& session = scene.session();
  kinds_.push_back(kind);
  if (is_directed(highlight))
    directions_.emplace_back(session.find_node(highlight.node), session.find_node(highlight.other));
  for (const MessageView& message : scene.moment.messages) {
    if (highlights_message(highlight, session, message.kind, message.from, message.to))
      add_link(message.from, message.to);
  }
  const Trace& trace = scene.timeline->trace();
  const EventIndex end = trace.first_after_step(scene.timeline->cursor_step());
  const Event* latest = nullptr;
  for (EventIndex i = end - 1; i >= std::max(trace.first(), end - events_searched); --i) {
    const Event& event = trace[i];
    if (latest != nullptr && event.step != latest->step) break;
    if (event.kind != EventKind::send ||
        !highlights_message(highlight, session, event.label, event.node, event.peer))
      continue;
    latest = &event;
    add_link(event.node, event.peer);
  }
}

bool LessonFocus::dims(NodeId node) const {
  if ((nodes_.empty() && links_.empty()) || std::ranges::contains(nodes_, node)) return false;
  return std::none_of(links_.begin(), links_.end(),
                      [&](const auto& link) { return link.first == node || link.second == node; });
}

bool LessonFocus::dims(NodeId a, NodeId b) const {
  if (nodes_.empty() && links_.empty()) return false;
  return !std::ranges::contains(links_, std::pair{a, b}) &&
         !std::ranges::contains(links_, std::pair{b, a}) &&
         !(std::ranges::contains(nodes_, a) && std::ranges::contains(nodes_, b));
}

bool LessonFocus::dims(NodeId from, NodeId to, std::uint16_t kind) const {
  if (!directions_.empty()) {
    return !std::ranges::contains(kinds_, kind) ||
           !(std::ranges::contains(directions_, std::pair{from, to}) ||
             std::ranges::contains(directions_, std::pair{from, nobody}) ||
             std::ranges::contains(directions_, std::pair{nobody, to}));
  }
  return !std::ranges::contains(kinds_, kind) && !std::ranges::contains(nodes_, from) &&
         dims(from, to);
}

}  // namespace netsplit::ui
