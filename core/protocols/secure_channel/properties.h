// What each defence is to prevent.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/protocols/secure_channel/attacker.h"
#include "core/protocols/secure_channel/bank.h"
#include "core/protocols/secure_channel/client.h"
#include "core/sim/view.h"

namespace netsplit::secure_channel {

// The arguments of a witness: the amount, the payer and the payee, followed by `more`.
template <class P>
std::vector<Phrase> transfer_values(const View<P>& view, const Text& text,
                                    std::initializer_list<Phrase> more) {
  std::vector<Phrase> values{text.amount, view.name(text.payer), view.name(text.payee)};
  values.insert(values.end(), more);
  return values;
}

// How far the banks' transfers, which only grow, have been looked at; and some of them, by author
// and operation.
struct Ledger {
  std::map<NodeId, std::size_t> read;
  std::set<std::pair<NodeId, std::int64_t>> noted;

  template <class P, class Visit>
  void each_new(const View<P>& view, Visit visit) {
    view.template for_each_changed<Bank>([&](NodeId id, const Bank& bank) {
      for (std::size_t& at = read[id]; at < bank.disk.transfers.size(); ++at)
        visit(bank, bank.disk.transfers[at]);
    });
  }
  // False: it was noted before.
  bool note(const Bank::Done& done) {
    return noted.insert({done.origin.value.author, done.origin.value.number}).second;
  }
};

// wrong(transfer) is empty, or what is wrong with one that the bank has carried out.
template <class P, class Wrong>
Verdict every_transfer(const View<P>& view, Wrong wrong, bool only_repeated = false) {
  const auto is_wrong = [&](Ledger& ledger) {
    bool found = false;
    ledger.each_new(view, [&](const Bank& bank, const Bank::Done& done) {
      if (!ledger.note(done) || !only_repeated) found |= !wrong(bank, done).empty();
    });
    return found;
  };
  if (!view.template suspects<Ledger>(is_wrong)) return holds();
  Verdict verdict = holds();
  view.template for_each_changed<Bank>([&](NodeId id, const Bank& bank) {
    for (const Bank::Done& done : bank.disk.transfers) {
      const Phrase why = verdict.holds ? wrong(bank, done) : Phrase();
      if (!why.empty()) verdict = violated(why, {id});
    }
  });
  return verdict;
}

template <class P>
std::int64_t secrets_learned(const View<P>& view) {
  return view.template sum<Attacker>(
      [](const Attacker& attacker) { return std::ssize(attacker.disk.learned); });
}

template <class P>
Verdict secrecy(const View<P>& view) {
  const std::int64_t count = secrets_learned(view);
  return count == 0
             ? holds()
             : violated(plural(static_cast<std::uint64_t>(count), "The attacker knows {} secret.",
                               "The attacker knows {} secrets."));
}

// A number is no order; and repeating is another attack.
inline bool as_written(const Bank::Done& done) {
  Text text = done.text;
  text.nonce = done.origin.value.text.nonce;
  return text == done.origin.value.text;
}

template <class P>
Verdict unaltered(const View<P>& view) {
  return every_transfer(view, [&](const Bank&, const Bank::Done& done) -> Phrase {
    const Origin& origin = done.origin.value;
    if (origin.author != done.text.sender)
      return phrase(
          "The bank transferred {} from {} to {} on a request that {} forged in the name of {}.",
          transfer_values(view, done.text,
                          {view.name(origin.author), view.name(done.text.sender)}));
    if (as_written(done)) return {};
    return phrase(
        "The bank transferred {} from {} to {}, but the original request was for {} from {} to {}.",
        transfer_values(
            view, done.text,
            {origin.text.amount, view.name(origin.text.payer), view.name(origin.text.payee)}));
  });
}

// What clients were told, against what the bank has done.
template <class P>
Verdict told_is_done(const View<P>& view) {
  const auto is_not_done = [&](Ledger& ledger) {
    ledger.each_new(view, [&](const Bank&, const Bank::Done& one) {
      if (as_written(one)) ledger.note(one);
    });
    bool found = false;
    view.for_each_changed_operation([&](const OperationRecord& record) {
      found |=
          record.outcome == Outcome::ok && !ledger.noted.contains({record.client, record.number});
    });
    return found;
  };
  if (!view.template suspects<Ledger>(is_not_done)) return holds();
  std::set<std::pair<NodeId, std::int64_t>> done;  // by author and operation
  view.template for_each<Bank>([&](NodeId, const Bank& bank) {
    for (const Bank::Done& one : bank.disk.transfers)
      if (as_written(one)) done.insert({one.origin.value.author, one.origin.value.number});
  });
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& record = view.history()[i];
    if (record.outcome != Outcome::ok || done.contains({record.client, record.number})) continue;
    return violated(
        phrase(
            "{}'s transfer of {} was acknowledged, but the bank did not execute it as requested.",
            {view.name(record.client), record.operation.argument}),
        {record.client});
  }
  return holds();
}

template <class P>
Verdict authorised(const View<P>& view) {
  return every_transfer(view, [&](const Bank&, const Bank::Done& done) -> Phrase {
    const NodeId author = done.origin.value.author;
    if (author == done.text.payer) return {};
    return phrase(
        "The bank transferred {} from {} to {} at the request of {}, who does not own the account.",
        transfer_values(view, done.text, {view.name(author)}));
  });
}

template <class P>
Verdict at_most_once(const View<P>& view) {
  const auto wrong = [&](const Bank& bank, const Bank::Done& done) -> Phrase {
    const auto times = std::count_if(
        bank.disk.transfers.begin(), bank.disk.transfers.end(), [&](const Bank::Done& other) {
          return other.origin.value.author == done.origin.value.author &&
                 other.origin.value.number == done.origin.value.number;
        });
    if (times < 2) return {};
    return phrase("The bank transferred {} from {} to {}, and executed that one request {} times.",
                  transfer_values(view, done.text, {times}));
  };
  return every_transfer(view, wrong, /*only_repeated=*/true);
}

template <class P, class Value>
std::int64_t sum_of_transfers(const View<P>& view, Value value) {
  std::int64_t sum = 0;
  view.template for_each<Bank>([&](NodeId, const Bank& bank) {
    for (const Bank::Done& done : bank.disk.transfers) sum += value(done.text);
  });
  return sum;
}

template <class P>
std::int64_t carried_out(const View<P>& view) {
  return sum_of_transfers(view, [](const Text&) { return 1; });
}

template <class P>
std::int64_t stolen(const View<P>& view) {
  return sum_of_transfers(view, [&](const Text& text) -> std::int64_t {
    return view.template as<Attacker>(text.payee) != nullptr ? text.amount : 0;
  });
}

}  // namespace netsplit::secure_channel
