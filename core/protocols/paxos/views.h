// What the window shows: what became of each ballot, and as cards each node's ballot and value.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "core/protocols/parts/cards.h"
#include "core/protocols/paxos/acceptor.h"
#include "core/protocols/paxos/proposer.h"
#include "core/sim/data_views.h"

namespace netsplit::paxos {

inline constexpr std::size_t listed_ballots_max = 4;

inline viz::Cell ballot_cell(Epoch ballot) {
  if (ballot == Epoch{}) return viz::muted("–");
  return viz::entry(ballot.value, std::to_string(ballot.value));
}

// What the messages and facts tell of a ballot.
struct BallotSummary {
  NodeId proposer;
  std::int64_t value = 0;  // 0 in phase 1
  std::int64_t chosen = 0;
  std::int64_t votes = 0;
  Epoch preempted_by;
};

template <class P>
std::map<Epoch, BallotSummary> summarize_ballots(const View<P>& world, const viz::Views& views,
                                                 std::int64_t acceptors) {
  std::map<Epoch, BallotSummary> ballots;
  viz::for_each_event<Prepare>(world, views, EventKind::send, [&](const Event& event, Prepare m) {
    ballots[m.ballot].proposer = event.node;
  });
  viz::for_each_event<Accept>(world, views, EventKind::send, [&](const Event& event, Accept m) {
    ballots[m.ballot].proposer = event.node;
    ballots[m.ballot].value = m.value;
  });
  viz::for_each_event<Refused>(world, views, EventKind::send, [&](const Event&, Refused m) {
    Epoch& by = ballots[m.ballot].preempted_by;
    if (by == Epoch{}) by = m.promised;
  });
  const Facts::List& accepted = world.facts().of("accepted");
  for (std::int64_t i = 0; i < accepted.size(); ++i) {
    BallotSummary& ballot = ballots[Epoch{accepted[i].key}];
    ballot.votes = world.facts().count_like(accepted[i]);
    if (ballot.chosen == 0) ballot.value = accepted[i].value;
    if (2 * ballot.votes > acceptors) ballot.chosen = accepted[i].value;
  }
  return ballots;
}

inline void add_ballots(const std::map<Epoch, BallotSummary>& ballots, std::int64_t acceptors,
                        viz::DataView& table) {
  std::size_t left = ballots.size();
  std::int64_t chosen = 0;
  for (const auto& [number, ballot] : ballots) {
    if (chosen == 0) chosen = ballot.chosen;
    if (left-- > listed_ballots_max && ballot.chosen == 0) continue;
    viz::Row& row = table.row(ballot.proposer, {ballot_cell(number)});
    row.add(ballot.value == 0 ? viz::muted("–") : viz::number(ballot.value));
    if (ballot.chosen != 0) {
      row.add("chosen").status = ballot.chosen == chosen ? viz::Status::good : viz::Status::bad;
    } else if (ballot.preempted_by != Epoch{}) {
      row.add(viz::warning("preempted by " + std::to_string(ballot.preempted_by.value)));
    } else if (ballot.value == 0) {
      row.add(viz::muted("phase 1"));
    } else {
      row.add("accepted by " + std::to_string(ballot.votes) + "/" + std::to_string(acceptors));
    }
  }
}

template <class P>
void add_acceptor_cards(const View<P>& world, viz::Views& views) {
  const Facts::List& accepted = world.facts().of("accepted");
  std::map<NodeId, const EstablishedFact*> forgotten;
  if (!world.params().save) {
    viz::for_each_event<Promise>(world, views, EventKind::send, [&](const Event& event, Promise m) {
      for (auto i = world.facts().before("accepted", m.voted.value + 1); i < accepted.size(); ++i) {
        if (accepted[i].node == event.node && accepted[i].event < event.index)
          forgotten[event.node] = &accepted[i];
      }
    });
    for (std::int64_t i = 0; i < accepted.size(); ++i) {
      const Acceptor* acceptor = world.template as<Acceptor>(accepted[i].node);
      if (acceptor != nullptr && acceptor->disk.voted.value < accepted[i].key)
        forgotten[accepted[i].node] = &accepted[i];
    }
  }
  world.template for_each<Acceptor>([&](NodeId id, const Acceptor& acceptor) {
    const Acceptor::Disk& disk = acceptor.disk;
    viz::CardWriter card(views, id, 3);
    if (disk.promised == Epoch{})
      card.note(phrase("No promise"));
    else
      card.item(phrase("Promised ballot {}", {disk.promised.value}));
    if (disk.voted != Epoch{})
      card.item(phrase("Accepted {} in ballot {}", {disk.value, disk.voted.value}));
    if (forgotten.contains(id))
      card.item(phrase("Forgot accepting {}", {forgotten[id]->value}), viz::Status::bad);
  });
}

template <class P>
void add_proposer_card(const View<P>& world, NodeId id, const Proposer& proposer,
                       viz::Views& views) {
  viz::CardWriter card(views, id, 3);
  if (proposer.wanted != 0) card.item(phrase("Wants {}", {proposer.wanted}));
  if (proposer.ballot != Epoch{}) card.item(phrase("Ballot {}", {proposer.ballot.value}));
  const bool adopted = proposer.proposed != 0 && proposer.proposed == proposer.voted_value;
  if (adopted && proposer.proposed != proposer.wanted)
    card.item(phrase("Adopted {}", {proposer.proposed}), viz::Status::good);
  viz::for_each_timer<TryAgain>(
      world, id, [&](TryAgain, viz::Cell left) { card.item(phrase("Backoff:"), std::move(left)); });
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  views.saved_only_if(world.params().save, "acceptor");
  views.saved_only_if(world.params().save_ballot, "proposer");
  const std::int64_t acceptors = world.template count<Acceptor>();
  viz::DataView& table = views.table("Ballots", {"proposer", "ballot", "value", "result"});
  add_ballots(summarize_ballots(world, views, acceptors), acceptors, table);
  if (!wants_cards(world, views)) return;
  world.template for_each<Proposer>(
      [&](NodeId id, const Proposer& proposer) { add_proposer_card(world, id, proposer, views); });
  add_acceptor_cards(world, views);
}

}  // namespace netsplit::paxos
