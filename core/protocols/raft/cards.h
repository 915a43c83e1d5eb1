// The cards: each server's role, election timer and log, and each client's latest request.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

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

// An entry shows its index, in the colour of its term. Every card has the same indexes, which end
// at `longest`, so that the logs can be compared.
inline void add_log_end(const RunView& world, NodeId id, const Server& server, LogIndex longest,
                        viz::CardWriter& card) {
  const Log<Entry>& log = server.disk.log;
  const LogIndex first{std::max<std::int64_t>(1, longest.value - card_entries_max + 1)};
  if (log.last() < first && first.value > 1)
    return card.note(phrase("Log ends at {}", {log.last().value}));
  card.note(phrase("Log"));
  for (LogIndex i = first; i <= longest; i = i.next()) {
    if (!log.has(i)) {
      card.entry(viz::muted(viz::entry(-1, i <= log.last() ? "S" : "", false)));
      continue;
    }
    // A crash resets the commit index, but the entries on disk stay committed.
    const bool survives =
        world.condition(id) == Condition::down && is_committed(world.facts(), log[i], i);
    card.entry(
        viz::entry(log[i].term.value, std::to_string(i.value), i <= server.commit || survives));
  }
}

// Logs that have the same term at an index are identical up to it (Log Matching, section 5.3).
inline Phrase log_agreement(const std::vector<Listed>& servers) {
  const Server::Disk& reference = servers.front().server->disk;
  LogIndex common = reference.log.last();
  LogIndex compacted;
  for (const Listed& one : servers) {
    common = std::min(common, one.server->disk.log.last());
    compacted = std::max(compacted, one.server->disk.log.dropped);
  }
  const auto differs = [&](const Listed& one) {
    return one.server->disk.term_at(common) != reference.term_at(common);
  };
  while (common > compacted && std::any_of(servers.begin(), servers.end(), differs)) --common.value;
  return common.value > 0 ? phrase("All logs agree up to entry {}.", {common.value}) : Phrase();
}

inline void add_summary(const RunView& world, const std::vector<Listed>& servers,
                        viz::Views& views) {
  const Listed* leader = nullptr;
  for (const Listed& one : servers) {
    if (one.leads() && (leader == nullptr || one.server->disk.term > leader->server->disk.term))
      leader = &one;
  }
  views.is_stalled = leader == nullptr || world.condition(leader->id) == Condition::paused;
  if (leader == nullptr) {
    views.summary = phrase("There is no leader.");
  } else if (views.is_stalled) {
    views.summary = phrase("The paused leader has no successor yet.");
  } else {
    views.summary =
        phrase("{} leads in term {}.", {world.name(leader->id), leader->server->disk.term.value}) +
        " " + log_agreement(servers);
  }
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  std::vector<Listed> servers;
  LogIndex longest;
  world.template for_each<Server>([&](NodeId id, const Server& server) {
    servers.push_back({id, &server});
    longest = std::max(longest, server.disk.log.last());
  });
  for (const auto& [id, server] : servers) {
    viz::CardWriter card(views, id, 3);
    add_role(world, id, *server, card);
    add_log_end(world, id, *server, longest, card);
  }
  add_summary(world, servers, views);
  world.template for_each<Client>([&](NodeId id, const Client&) {
    viz::CardWriter card(views, id, 1);
    add_latest_outcome(world, id, views, card);
  });
}

}  // namespace netsplit::raft
