#include "ui/analysis/request_trial.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/inspect.h"
#include "ui/analysis/snapshot.h"

namespace netsplit::ui {
namespace {

bool has_same_node(const Session& before, const Session& after, NodeId node) {
  const auto is_same_timer = [](const TimerView& a, const TimerView& b) {
    return a.node == b.node && a.kind == b.kind && a.due_us == b.due_us;
  };
  const std::vector<TimerView> old_timers = before.timers();
  const std::vector<TimerView> new_timers = after.timers();
  const NodeView old_node = before.node(node);
  const NodeView new_node = after.node(node);
  return old_node.waiting == new_node.waiting && brief(old_node.state) == brief(new_node.state) &&
         std::equal(old_timers.begin(), old_timers.end(), new_timers.begin(), new_timers.end(),
                    is_same_timer);
}

bool accepts_argument(const Session& session, Input request, const std::string& name,
                      const std::string& value) {
  request.arguments = {{name, value}};
  return session.check_input(request).ok();
}

}  // namespace

RequestEffect effect_of_request(const Timeline& timeline, Input request) {
  const Session& before = timeline.session();
  std::erase_if(request.arguments, [](const auto& argument) { return argument.second.empty(); });
  if (!before.check_input(request)) return RequestEffect::local;
  const NodeId node = request.groups[0][0];
  request.at_us = timeline.cursor_us();
  if (before.next_due_us() <= request.at_us)
    request.after_step = static_cast<std::int64_t>(before.steps());
  std::vector<Input> schedule = before.setup().script;
  schedule.resize(static_cast<std::size_t>(before.script_applied()));
  schedule.push_back(std::move(request));
  const std::unique_ptr<Session> after = before.clone();
  after->set_script(std::move(schedule), before.script_applied());
  if (!after->step(nullptr)) return RequestEffect::local;
  if (after->counters().sent > before.counters().sent) return RequestEffect::sends_message;
  // A script may only print something, or change a suspended handler.
  const bool is_ignored = before.setup().code.text == nullptr &&
                          after->events() == before.events() + 1 &&
                          has_same_node(before, *after, node);
  return is_ignored ? RequestEffect::ignored : RequestEffect::local;
}

std::vector<std::string> offered_nodes(const Timeline& timeline, const Input& request,
                                       const std::string& argument) {
  const Session& session = timeline.session();
  if (session.node_count() > detailed_nodes_max ||
      accepts_argument(session, request, argument, "not a node") ||
      !accepts_argument(session, request, argument, session.node_name({0})))
    return {};
  std::vector<std::string> all{""};
  for (NodeId node{0}; node.value < session.node_count(); ++node.value)
    all.push_back(session.node_name(node));
  std::vector<std::string> sending;
  for (const std::string& value : all) {
    Input tried = request;
    for (auto& [name, given] : tried.arguments) {
      if (name == argument) given = value;
    }
    if (effect_of_request(timeline, tried) == RequestEffect::sends_message)
      sending.push_back(value);
  }
  return sending.empty() ? all : sending;
}

}  // namespace netsplit::ui
