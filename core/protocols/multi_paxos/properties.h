// What Multi-Paxos promises, and what leading costs.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "core/protocols/multi_paxos/server.h"
#include "core/sim/oracles.h"
#include "core/sim/view.h"

namespace netsplit::multi_paxos {

// Up to where each server's log was seen to be chosen: what is chosen is never written again.
using ReadUpTo = std::map<NodeId, LogIndex>;

// visit(NodeId, LogIndex, const Command&) for what servers may have come to know as chosen.
template <class P, class Visit>
void each_newly_chosen(const View<P>& view, ReadUpTo& read, Visit visit) {
  view.template for_each_changed<Server>([&](NodeId id, const Server& server) {
    const Log<Slot>& log = server.disk.log;
    LogIndex none;
    LogIndex& known = view.only_changes() ? read[id] : none;
    for (LogIndex i = known.next(); i <= log.last(); i = i.next()) {
      if (!log[i].chosen.value) continue;
      if (i == known.next()) known = i;
      visit(id, i, *log[i].command);
    }
  });
}

// The first instance from `from` to `to` in which two commands are chosen: accepted by a majority
// in one ballot, whether or not anybody noticed. 0: there is none.
inline LogIndex chosen_twice(const Facts& facts, std::int64_t servers, LogIndex from, LogIndex to) {
  const Facts::List& proposed = facts.of("proposed");
  const EstablishedFact* chosen = nullptr;  // the last that was
  for (std::int64_t i = facts.before("proposed", proposal(Epoch{}, from)); i < proposed.size();
       ++i) {
    const EstablishedFact& command = proposed[i];
    const LogIndex at = instance_of(command.key);
    if (at > to) break;
    if (i > 0 && proposed[i - 1].key == command.key) continue;  // its votes are counted
    if (2 * facts.count_like({"accepted", command.key}) <= servers) continue;
    if (chosen != nullptr && instance_of(chosen->key) == at &&
        (chosen->value != command.value || chosen->node != command.node))
      return at;
    chosen = &command;
  }
  return {};
}

// Always: in no instance two commands are chosen, nor known as chosen.
template <class P>
Verdict agreement(const View<P>& view) {
  struct Known {
    std::int64_t servers = 0;
    ReadUpTo read;
    std::map<LogIndex, Command> chosen;
  };
  Known& known = view.template notes<Known>();
  if (known.servers == 0) known.servers = view.template count<Server>();
  LogIndex from, to;  // the instances with new votes; who proposes votes too
  view.for_each_new_fact("accepted", [&](const Fact& vote) {
    const LogIndex voted = instance_of(vote.key);
    from = to == LogIndex{} ? voted : std::min(from, voted);
    to = std::max(to, voted);
  });
  const LogIndex at = to == LogIndex{} ? to : chosen_twice(view.facts(), known.servers, from, to);
  if (at != LogIndex{})
    return violated(phrase("Two different commands were chosen in instance {}.", {at.value}));
  bool contradicted = false;
  each_newly_chosen(view, known.read, [&](NodeId, LogIndex i, const Command& command) {
    contradicted |= !(known.chosen.try_emplace(i, command).first->second == command);
  });
  if (!contradicted) return holds();
  return of_every_two<Server>(
      view, [&](NodeId first, NodeId second, const Server& one, const Server& other) -> Phrase {
        const Log<Slot>& a = one.disk.log;
        const Log<Slot>& b = other.disk.log;
        for (LogIndex i{1}; i <= std::min(a.last(), b.last()); i = i.next()) {
          if (!a[i].chosen.value || !b[i].chosen.value || a[i].command == b[i].command) continue;
          return phrase("{} and {} have learned different commands for instance {}.",
                        {view.name(first), view.name(second), i.value});
        }
        return {};
      });
}

// Always: only what a client proposed is chosen, or an empty command.
template <class P>
Verdict validity(const View<P>& view) {
  struct Known {
    std::set<std::int64_t> proposed;
    ReadUpTo read;
  };
  Known& known = view.template notes<Known>();
  view.for_each_changed_operation(
      [&](const OperationRecord& one) { known.proposed.insert(one.operation.argument); });
  Verdict verdict = holds();
  each_newly_chosen(view, known.read, [&](NodeId id, LogIndex, const Command& command) {
    if (!command.value || !verdict.holds) return;
    if (known.proposed.contains(*command.value) || view.history().first() > 0) return;
    verdict = violated(phrase("{} has learned the command {}, which no client proposed.",
                              {view.name(id), *command.value}),
                       {id});
  });
  return verdict;
}

// Finally: what is chosen is executed.
template <class P>
Verdict no_gaps(const View<P>& view) {
  Verdict verdict = holds();
  view.template for_each<Server>([&](NodeId id, const Server& server) {
    const Log<Slot>& log = server.disk.log;
    if (view.condition(id) != Condition::up) return;
    for (LogIndex i = server.commit.next(); i <= log.last() && verdict.holds; i = i.next()) {
      if (!log[i].chosen.value) continue;
      verdict = violated(phrase("{} knows that instance {} is chosen but cannot execute it, "
                                "because instance {} is missing.",
                                {view.name(id), i.value, server.commit.value + 1}),
                         {id});
    }
  });
  return verdict;
}

// Always: who leads is answered.
template <class P>
Verdict majority_answers(const View<P>& view) {
  Verdict verdict = holds();
  view.template for_each_changed<Server>([&](NodeId id, const Server& server) {
    const Time unheard_us = server.unheard_us(view.params());
    if (server.state != Server::State::leader || unheard_us <= view.params().silence_high_us)
      return;
    verdict =
        violated(phrase("{} is still leader, although no majority has responded to it for {}.",
                        {view.name(id), format_duration(unheard_us)}),
                 {id});
  });
  return verdict;
}

// Budget: the slowest answer.
template <class P>
Verdict prompt(const View<P>& view) {
  Time slowest_us = 0;
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& record = view.history()[i];
    if (record.outcome == Outcome::ok)
      slowest_us = std::max(slowest_us, record.completed_us - record.invoked_us);
  }
  return measured(slowest_us, view.params().answer_limit_us,
                  phrase("The slowest successful request took {}.", {format_duration(slowest_us)}));
}

template <class P>
std::int64_t first_phases(const View<P>& view) {
  return view.facts().of("first_phase").size();
}

}  // namespace netsplit::multi_paxos
