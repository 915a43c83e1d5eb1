// Questions about a lesson's highlights.
#pragma once

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/run/session.h"
#include "core/scenario/lessons/lesson_step.h"

namespace netsplit {

inline bool is_view(const Highlight& highlight) { return highlight.kind == Highlight::Kind::view; }

// For a lesson whose protocol is replaced by its JavaScript port, which has views of its own.
inline void remove_view_highlights(std::vector<LessonStep>& lesson) {
  for (LessonStep& step : lesson) std::erase_if(step.highlight, is_view);
}

// Null if the step does not highlight the panel.
inline const Highlight* find_panel(const LessonStep& step, std::string_view panel) {
  const auto found = std::find_if(step.highlight.begin(), step.highlight.end(), [&](auto& one) {
    return one.kind == Highlight::Kind::panel && one.name == panel;
  });
  return found == step.highlight.end() ? nullptr : &*found;
}

// Where the step's space-time diagram begins, if the step says so with "since".
inline std::optional<Time> diagram_start_us(const LessonStep& step) {
  const Highlight* diagram = find_panel(step, "space_time");
  return diagram == nullptr ? std::nullopt : diagram->since_us;
}

// Whether this highlights messages, and names their sender or receiver.
inline bool is_directed(const Highlight& highlight) {
  return highlight.kind == Highlight::Kind::message &&
         !(highlight.node.empty() && highlight.other.empty());
}

// `kind` is an index into ProtocolInfo::messages.
inline bool highlights_message(const Highlight& highlight, const Session& session, std::size_t kind,
                               NodeId from, NodeId to) {
  return highlight.kind == Highlight::Kind::message &&
         session.protocol().messages[kind].name == highlight.name &&
         (highlight.node.empty() || session.find_node(highlight.node) == from) &&
         (highlight.other.empty() || session.find_node(highlight.other) == to);
}

}  // namespace netsplit
