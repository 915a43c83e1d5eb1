// Which roles exchange messages, for a user's script that does not declare its links.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include "core/run/timeline.h"

namespace netsplit::ui {

inline const RoleInfo& role_info(const Session& session, NodeId node) {
  return session.protocol().roles[static_cast<std::size_t>(session.node_role(node))];
}

class TalkingRoles {
 public:
  // Observes the beginning of a copy of the run. The result is empty if the protocol declares its
  // links, or if the run sends nothing.
  static TalkingRoles observed_in(const Timeline& timeline);

  // Adds the messages in flight, unless nothing was observed. Returns whether a pair is new.
  bool add_later(const Session& session) { return !empty() && add(session); }

  bool empty() const { return pairs_.empty(); }
  bool contains(std::int32_t a, std::int32_t b) const { return pairs_.contains(std::minmax(a, b)); }
  friend bool operator==(const TalkingRoles&, const TalkingRoles&) = default;

 private:
  bool add(const Session& session);

  std::set<std::pair<std::int32_t, std::int32_t>> pairs_;
};

}  // namespace netsplit::ui
