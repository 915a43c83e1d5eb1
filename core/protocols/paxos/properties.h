// What is decided, and whether anything is.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/paxos/acceptor.h"
#include "core/protocols/paxos/proposer.h"
#include "core/sim/oracles.h"
#include "core/sim/view.h"

namespace netsplit::paxos {

// A value that is decided, for good: a majority has accepted it in one ballot, whether or not
// anybody knows, and whoever has forgotten it since. Or one that somebody was told is decided.
struct Decision {
  std::int64_t value = 0;
  Epoch ballot;          // in which a majority accepted it
  NodeId told = nobody;  // or who was told
};

template <class P>
std::vector<Decision> decisions(const View<P>& view) {
  std::vector<Decision> all;
  const std::int64_t acceptors = view.template count<Acceptor>();
  const Facts::List& accepted = view.facts().of("accepted");  // by ballot, value and acceptor
  std::int64_t votes = 0;
  for (std::int64_t i = 0; i < accepted.size(); ++i) {
    const EstablishedFact& vote = accepted[i];
    if (i > 0 && (accepted[i - 1].key != vote.key || accepted[i - 1].value != vote.value))
      votes = 0;
    if (++votes == acceptors / 2 + 1) all.push_back({vote.value, Epoch{vote.key}, nobody});
  }
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& told = view.history()[i];
    if (told.outcome == Outcome::ok) all.push_back({told.result, {}, told.client});
  }
  view.template for_each<Proposer>([&](NodeId id, const Proposer& proposer) {
    if (proposer.value != 0) all.push_back({proposer.value, {}, id});
  });
  return all;
}

// Whether another value may be decided than the one that was looked at last.
template <class P>
bool decides_anew(const View<P>& view) {
  struct Known {
    std::int64_t acceptors = 0;
    std::optional<std::int64_t> value;
  };
  return view.template suspects<Known>([&](Known& known) {
    if (known.acceptors == 0) known.acceptors = view.template count<Acceptor>();
    bool found = false;
    const auto decided = [&](std::int64_t value) {
      found |= std::exchange(known.value, value) != value;
    };
    view.for_each_new_fact("accepted", [&](const Fact& vote) {
      if (2 * view.facts().count_like(vote) > known.acceptors) decided(vote.value);
    });
    view.for_each_changed_operation([&](const OperationRecord& told) {
      if (told.outcome == Outcome::ok) decided(told.result);
    });
    view.template for_each_changed<Proposer>([&](NodeId, const Proposer& proposer) {
      if (proposer.value != 0) decided(proposer.value);
    });
    return found;
  });
}

template <class P>
Phrase evidence(const View<P>& view, const Decision& one) {
  if (one.told != nobody) return phrase("{} learned {}", {view.name(one.told), one.value});
  return phrase("a majority accepted the value {} in ballot {}", {one.value, one.ballot.value});
}

// Who shows it.
template <class P>
std::vector<NodeId> nodes(const View<P>& view, const Decision& one) {
  if (one.told != nobody) return {one.told};
  std::vector<NodeId> voters;
  const Facts::List& accepted = view.facts().of("accepted");
  for (std::int64_t i = 0; i < accepted.size(); ++i)
    if (accepted[i].key == one.ballot.value && accepted[i].value == one.value)
      voters.push_back(accepted[i].node);
  return voters;
}

// Always: one value is decided, and nobody is told another (Lamport 2001, section 2.1).
template <class P>
Verdict agreement(const View<P>& view) {
  if (!decides_anew(view)) return holds();
  const std::vector<Decision> all = decisions(view);
  for (const Decision& one : all) {
    if (one.value == all.front().value) continue;
    std::vector<NodeId> who = nodes(view, all.front());
    for (const NodeId other : nodes(view, one)) who.push_back(other);
    return violated(phrase("Two values were chosen: {}, and {}.",
                           {evidence(view, all.front()), evidence(view, one)}),
                    std::move(who));
  }
  return holds();
}

// Always: only a value that somebody was asked to propose is decided.
template <class P>
Verdict validity(const View<P>& view) {
  if (!decides_anew(view)) return holds();
  if (view.history().first() > 0) return holds();  // of a long run the first requests are gone
  for (const Decision& one : decisions(view)) {
    bool proposed = false;
    for (std::int64_t i = 0; i < view.history().size() && !proposed; ++i)
      proposed = view.history()[i].operation.argument == one.value;
    if (!proposed)
      return violated(phrase("No client proposed {}, but {}.", {one.value, evidence(view, one)}),
                      nodes(view, one));
  }
  return holds();
}

// Sometimes: a value is decided. No protocol can promise it for every timing.
template <class P>
Verdict decides(const View<P>& view) {
  if (!decides_anew(view)) return not_seen();
  const std::vector<Decision> all = decisions(view);
  return all.empty() ? not_seen()
                     : seen(phrase("The value {} was chosen.", {all.front().value}),
                            nodes(view, all.front()));
}

}  // namespace netsplit::paxos
