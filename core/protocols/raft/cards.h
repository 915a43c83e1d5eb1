// The cards: each server's role, election timer and log, and each client's latest request.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "core/protocols/parts/register_cards.h"
#include "core/protocols/raft/client.h"
#include "core/protocols/raft/log_view.h"

namespace netsplit::raft {

template <class P>
void add_role(const View<P>& world, NodeId id, const Server& server, viz::CardWriter& card) {
  const std::int64_t term = server.disk.term.value;
  if (world.condition(id) == Condition::down) return card.note(phrase("Term {}", {term}));
  if (server.state == Server::State::leader) {
    card.item(phrase("Leader, term {}", {term}));
    return card.note(phrase("Commit index {}", {server.commit.value}));
  }
  if (server.state == Server::State::candidate)
    card.item(phrase("Candidate, term {}", {term}), viz::Status::warning);
  else if (server.state == Server::State::pre_candidate)
    card.item(phrase("Pre-vote, term {}", {term}), viz::Status::warning);
  else
    card.note(phrase("Follower, term {}", {term}));
  viz::for_each_timer<ElectionTimeout>(world, id, [&](ElectionTimeout, viz::Cell left) {
    if (left.value <= 0) return card.note(phrase("Timer expired"));  // while the server is paused
    card.item(phrase("Election in"), viz::muted(std::move(left)));
  });
}

// An entry shows its index, in the colour of its term.
inline void add_log_end(const RunView& world, NodeId id, const Server& server,
                        viz::CardWriter& card) {
  const Log<Entry>& log = server.disk.log;
  card.note(phrase("Log"));
  for (LogIndex i = std::max(log.first(), LogIndex{log.last().value - card_entries_max + 1});
       i <= log.last(); i = i.next()) {
    // A crash resets the commit index, but the entries on disk stay committed.
    const bool survives =
        world.condition(id) == Condition::down && is_committed(world.facts(), log[i], i);
    card.entry(
        viz::entry(log[i].term.value, std::to_string(i.value), i <= server.commit || survives));
  }
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  world.template for_each<Server>([&](NodeId id, const Server& server) {
    viz::CardWriter card(views, id, 3);
    add_role(world, id, server, card);
    add_log_end(world, id, server, card);
  });
  world.template for_each<Client>([&](NodeId id, const Client&) {
    viz::CardWriter card(views, id, 1);
    add_latest_outcome(world, id, views, card);
  });
}

}  // namespace netsplit::raft
