#include "ui/analysis/talking_roles.h"

#include <algorithm>
#include <memory>

namespace netsplit::ui {
namespace {

constexpr int observed_steps_max = 400;
constexpr std::int32_t observed_nodes_max = 24;

bool links_every_pair(const Session& session) {
  for (NodeId a{0}; a.value < session.node_count(); ++a.value) {
    for (NodeId b{0}; b.value < a.value; ++b.value) {
      if (!session.linked(a, b)) return false;
    }
  }
  return true;
}

}  // namespace

bool TalkingRoles::add(const Session& session) {
  const std::size_t before = pairs_.size();
  for (const MessageView& message : session.messages()) {
    const std::int32_t from = session.node_role(message.from);
    const std::int32_t to = session.node_role(message.to);
    if (message.from != message.to) pairs_.insert(std::minmax(from, to));
  }
  return pairs_.size() > before;
}

TalkingRoles TalkingRoles::observed_in(const Timeline& timeline) {
  TalkingRoles roles;
  const Session& session = timeline.session();
  if (session.node_count() < 3 || session.node_count() > observed_nodes_max ||
      !links_every_pair(session))
    return roles;
  const std::unique_ptr<Session> copy = timeline.at(0);
  // A counterexample ends early, before most roles have talked.
  copy->set_until(copy->setup().until_us + seconds(60));
  roles.add(*copy);
  for (int step = 0; step < observed_steps_max && copy->step(nullptr); ++step) roles.add(*copy);
  return roles;
}

}  // namespace netsplit::ui
