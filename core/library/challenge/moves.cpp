#include "core/library/challenge/moves.h"

#include <algorithm>

#include "core/run/fault_end.h"

namespace netsplit::challenge {
namespace {

bool may_strike(const AllowedMove& allowed, NodeId node) {
  const std::vector<NodeId>& nodes = allowed.nodes;
  return nodes.empty() || std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

bool is_open_link(const Session& session, NodeId from, NodeId to) {
  return from != to && session.linked(from, to) && session.link(from, to) == LinkState::open;
}

void add_message_moves(const AllowedMove& allowed, const Session& session,
                       std::vector<Input>& moves) {
  const std::vector<std::string>& types = allowed.messages;
  for (const MessageView& message : session.messages()) {
    const std::string& type = session.protocol().messages[message.kind].name;
    if (message.status != MessageStatus::in_flight || message.doomed ||
        !(may_strike(allowed, message.from) || may_strike(allowed, message.to)) ||
        !(types.empty() || std::find(types.begin(), types.end(), type) != types.end()))
      continue;
    Input& move = moves.emplace_back(on_message(allowed.action, 0, message.id));
    move.duration_us = allowed.by_us;
    if (allowed.action != Action::alter) continue;
    move.name = allowed.field;
    move.arguments = {{allowed.field, allowed.value}};
  }
}

void add_node_moves(const AllowedMove& allowed, const Session& session, NodeId node,
                    std::vector<Input>& moves) {
  const Condition condition = session.node_condition(node);
  Input move = on_nodes(allowed.action, 0, {node});
  if (allowed.action == Action::cut || allowed.action == Action::isolate) {
    for (NodeId other{0}; other.value < session.node_count(); ++other.value) {
      if (!is_open_link(session, node, other)) continue;
      if (allowed.action == Action::isolate) return moves.push_back(move);
      if (!may_strike(allowed, other) || (!allowed.one_way && other.value < node.value)) continue;
      moves.emplace_back(on_link(Action::cut, 0, node, other)).one_way = allowed.one_way;
    }
  } else if (allowed.action == Action::clock_step || allowed.action == Action::clock_drift) {
    for (const int sign : {1, -1}) {
      move.duration_us = sign * allowed.by_us;
      move.ppm = sign * allowed.ppm;
      moves.push_back(move);
    }
  } else if (condition == Condition::up ||
             (condition == Condition::paused && allowed.action == Action::crash)) {
    moves.push_back(move);
  }
}

bool contains_move(std::span<const Input> moves, const Input& wanted) {
  return std::any_of(moves.begin(), moves.end(),
                     [&](const Input& move) { return is_same_move(move, wanted); });
}

void add_repairs(const Session& session, std::span<const Input> made, std::vector<Input>& moves) {
  for (std::size_t i = 0; i < made.size(); ++i) {
    const std::optional<Input> repair = repair_of(made[i], session);
    if (!repair || contains_move(made.subspan(i), *repair) || contains_move(moves, *repair))
      continue;
    const Condition condition = session.node_condition(repair->groups[0][0]);
    if ((repair->action == Action::resume && condition != Condition::paused) ||
        (repair->action == Action::restart && condition != Condition::down))
      continue;
    moves.push_back(*repair);
  }
}

}  // namespace

std::optional<Input> repair_of(const Input& move, const Session& session) {
  std::optional<Input> repair = end_of_fault(move, session.node_count());
  if (repair) repair->one_way = move.one_way;
  return repair;
}

std::int32_t moves_left(const AllowedMove& allowed, std::span<const Input> made) {
  const auto is_of_kind = [&](const Input& move) { return move.action == allowed.action; };
  return allowed.count -
         static_cast<std::int32_t>(std::count_if(made.begin(), made.end(), is_of_kind));
}

std::vector<Input> legal_moves(const Challenge& challenge, const Session& session,
                               std::span<const Input> made) {
  std::vector<Input> moves;
  for (const AllowedMove& allowed : challenge.moves) {
    if (moves_left(allowed, made) <= 0) continue;
    if (is_message_move(allowed.action)) {
      add_message_moves(allowed, session, moves);
      continue;
    }
    for (NodeId node{0}; node.value < session.node_count(); ++node.value) {
      if (may_strike(allowed, node)) add_node_moves(allowed, session, node, moves);
    }
  }
  add_repairs(session, made, moves);
  return moves;
}

bool is_same_move(Input a, Input b) {
  for (Input* move : {&a, &b}) {
    move->at_us = 0;
    move->after_step = -1;
    move->by_hand = false;
    std::vector<std::vector<NodeId>>& ends = move->groups;
    if (ends.size() == 2 && !move->one_way && ends[1] < ends[0]) std::swap(ends[0], ends[1]);
  }
  return a == b;
}

}  // namespace netsplit::challenge
