#include "core/history/linearizability/explanation.h"

#include <algorithm>
#include <set>

#include "core/base/names.h"
#include "core/history/history_phrases.h"
#include "core/history/linearizability/object_names.h"
#include "core/history/linearizability/operation_text.h"

namespace netsplit::check {
namespace {

constexpr std::size_t values_max = 24;
constexpr JudgeLimits limits_of_trial{200'000, 64 << 20, true};

class Explainer {
 public:
  Explainer(const History& history, const PartRuling& part, std::int32_t misfit)
      : history_(history), part_(part), misfit_(misfit) {
    for (std::size_t i = 0; i < history.operations.size(); ++i) {
      const HistoryOperation& one = history.operations[i];
      if (part_of(history, one) == part.key) members_.push_back(static_cast<std::int32_t>(i));
    }
  }

  std::vector<std::int64_t> possible_values() const;
  std::vector<Phrase> explain() const;

 private:
  const HistoryOperation& operation(std::int32_t i) const {
    return history_.operations[static_cast<std::size_t>(i)];
  }
  const HistoryOperation& misfit() const { return operation(misfit_); }
  bool happened(const HistoryOperation& one) const { return one.outcome == Outcome::ok; }
  // Whether it was over when the other one began.
  bool precedes(const HistoryOperation& one, const HistoryOperation& other) const {
    return happened(one) && one.completed < other.invoked;
  }
  std::string value(std::int64_t number) const { return value_name(history_, number); }
  Phrase named(std::int32_t i) const { return named_by_line(history_, i); }
  Phrase client(std::int32_t number) const { return client_phrase(client_name(history_, number)); }
  Phrase location(const HistoryOperation& one) const {
    return history_.of_run ? phrase("operation {}", {one.line}) : phrase("line {}", {one.line});
  }
  bool writes(const HistoryOperation& one, std::int64_t what) const {
    return (one.verb == Verb::write || one.verb == Verb::cas) && one.argument == what &&
           !(happened(one) && one.verb == Verb::cas && one.result == 0);
  }
  bool is_appended_to() const {
    return std::any_of(members_.begin(), members_.end(),
                       [&](std::int32_t i) { return operation(i).verb == Verb::append; });
  }
  Phrase why_not(std::int64_t wanted) const;
  Phrase why_not_missing() const;
  Phrase why_no_such_text(const std::string& wanted) const;
  Phrase why_no_lock() const;
  Phrase why_no_element() const;
  Phrase why_undone(Verb needed) const;
  Phrase why_not_dequeued() const;
  Phrase why_not_at_once() const;

  const History& history_;
  const PartRuling& part_;
  std::int32_t misfit_;
  std::vector<std::int32_t> members_;  // of the part
};

// Each value that may still have been there is tried: is the history up to the answer linearizable
// with it?
std::vector<std::int64_t> Explainer::possible_values() const {
  const HistoryOperation& asked = misfit();
  if (!is_register(history_.object) || (asked.verb != Verb::read && asked.verb != Verb::cas))
    return {};
  if (is_appended_to()) return {};
  // A write that was over before another one began, which was over too, has been replaced.
  std::int64_t last_begin = INT64_MIN;
  for (const std::int32_t i : members_) {
    if (operation(i).verb == Verb::write && precedes(operation(i), asked))
      last_begin = std::max(last_begin, operation(i).invoked);
  }
  std::set<std::int64_t> candidates;
  if (last_begin == INT64_MIN) candidates.insert(history_.initial_of(part_.key));
  History until;
  until.object = history_.object;
  until.named = history_.named;
  until.texts = history_.texts;
  until.initial = history_.initial_of(part_.key);
  for (const std::int32_t i : members_) {
    HistoryOperation one = operation(i);
    const bool earlier_misfit =
        i != misfit_ && std::ranges::contains(part_.misfits, i) && one.completed <= asked.completed;
    if (one.outcome == Outcome::failed || one.invoked > asked.completed || earlier_misfit) continue;
    const bool replaced = happened(one) && one.completed < last_begin;
    if (i != misfit_ && !replaced && (one.verb == Verb::write || one.verb == Verb::cas) &&
        !(happened(one) && one.verb == Verb::cas && one.result == 0))
      candidates.insert(one.argument);
    if (happened(one) && one.completed > asked.completed) one.outcome = Outcome::unknown;
    one.key = 0;
    if (i != misfit_) until.operations.push_back(one);
  }
  if (candidates.size() > values_max) return {};
  HistoryOperation read = asked;
  read.verb = Verb::read;
  read.key = 0;
  read.outcome = Outcome::ok;
  until.operations.push_back(read);
  std::vector<std::int64_t> possible;
  for (const std::int64_t candidate : candidates) {
    // A store's texts have no place for what is not there.
    const bool no_text = history_.object == ObjectKind::key_value && !history_.named;
    if (no_text && candidate == nothing) continue;
    until.operations.back().result = candidate;
    const Ruling ruling = judge(until, limits_of_trial).ruling;
    if (ruling == Ruling::unknown) return {};
    if (ruling == Ruling::linearizable) possible.push_back(candidate);
  }
  return possible;
}

// Why a register did not hold the value: nobody wrote it, or somebody replaced it.
Phrase Explainer::why_not(std::int64_t wanted) const {
  const HistoryOperation& asked = misfit();
  std::vector<std::int32_t> writers;
  std::int32_t failed = -1;
  std::int32_t later = -1;
  for (const std::int32_t i : members_) {
    const HistoryOperation& one = operation(i);
    if (i == misfit_ || !writes(one, wanted)) continue;
    if (one.outcome == Outcome::failed) {
      failed = i;
    } else if (one.invoked > asked.completed) {
      if (later < 0) later = i;
    } else {
      writers.push_back(i);
    }
  }
  const bool was_first = wanted == history_.initial_of(part_.key);
  const std::string what = value(wanted);
  if (writers.empty() && !was_first) {
    if (failed >= 0)
      return phrase("The value {} was written by an operation that failed: {}.",
                    {what, named(failed)});
    if (later >= 0) {
      return phrase("The value {} was not written until after this operation completed: {}.",
                    {what, named(later)});
    }
    if (is_appended_to() && static_cast<std::size_t>(wanted) < history_.texts.size())
      return why_no_such_text(history_.texts[static_cast<std::size_t>(wanted)]);
    return phrase("No operation wrote {}.", {what});
  }
  // The write of another value that began when all writes of this one were over.
  std::int64_t over = INT64_MIN;
  for (const std::int32_t i : writers)
    over = happened(operation(i)) ? std::max(over, operation(i).completed) : INT64_MAX;
  std::int32_t replaced_by = -1;
  std::int32_t seen_by = -1;
  for (const std::int32_t i : members_) {
    const HistoryOperation& one = operation(i);
    if (over == INT64_MAX || !precedes(one, asked) || (one.invoked <= over && !writers.empty()))
      continue;
    if (one.verb == Verb::write && one.argument != wanted) replaced_by = i;
    if (one.verb == Verb::read && one.result != wanted && one.result != unsaid && !one.is_error() &&
        !std::ranges::contains(part_.misfits, i))
      seen_by = i;
  }
  if (replaced_by < 0 && seen_by < 0) return {};
  const bool overwritten = replaced_by >= 0;
  const HistoryOperation& newer = operation(overwritten ? replaced_by : seen_by);
  const std::vector<Phrase> late{client(asked.client), location(asked)};
  const Phrase own =
      asked.verb == Verb::read ? phrase("{}'s read ({})", late) : phrase("{}'s cas ({})", late);
  const Phrase evidence =
      overwritten ? phrase("{} overwrote it with {} ({}) before {} began.",
                           {client(newer.client), value(newer.argument), location(newer), own})
                  : phrase("{} read the newer value {} ({}) before {} began.",
                           {client(newer.client), value(newer.result), location(newer), own});
  if (writers.empty()) return phrase("The initial value {} is stale: {}", {what, evidence});
  const HistoryOperation& writer = operation(writers.back());
  return phrase("The value {}, written by {} ({}), is stale: {}",
                {what, client(writer.client), location(writer), evidence});
}

// Names the last write that had completed when an operation found no key. Empty if something may
// have deleted the key.
Phrase Explainer::why_not_missing() const {
  std::int32_t writer = -1;
  for (const std::int32_t i : members_) {
    const HistoryOperation& one = operation(i);
    if (one.outcome != Outcome::failed && writes(one, misfit().result)) return {};
    if (precedes(one, misfit()) && one.verb == Verb::write) writer = i;
  }
  if (writer < 0) return {};
  return phrase("The key existed, because this write had already completed: {}.", {named(writer)});
}

// What a text held that is appended to, by the order of all that was over before.
Phrase Explainer::why_no_such_text(const std::string& wanted) const {
  std::size_t over = 0;
  for (std::size_t i = 0; i < part_.order.size(); ++i) {
    if (precedes(operation(part_.order[i]), misfit())) over = i + 1;
  }
  std::string held = history_.texts[static_cast<std::size_t>(history_.initial_of(part_.key))];
  std::int32_t missing = -1;
  for (std::size_t i = 0; i < over; ++i) {
    const HistoryOperation& one = operation(part_.order[i]);
    if (one.verb == Verb::read || (one.verb == Verb::cas && one.result == 0)) continue;
    const std::string& text = history_.texts[static_cast<std::size_t>(one.argument)];
    if (one.verb != Verb::append) held.clear();
    held += text;
    const bool is_missing = precedes(one, misfit()) && !wanted.contains(text);
    missing = is_missing ? part_.order[i] : one.verb == Verb::append ? missing : -1;
  }
  if (missing >= 0)
    return phrase("The value lacks the text of a write that had already completed: {}.",
                  {named(missing)});
  constexpr std::size_t shown_max = 60;
  std::size_t from = held.size() > shown_max ? held.size() - shown_max : 0;
  while (from < held.size() && (static_cast<unsigned char>(held[from]) & 0xc0) == 0x80) ++from;
  const std::string shown = (from > 0 ? "\"… " : "\"") + held.substr(from) + "\"";
  return phrase("In the linearization of the other operations, the value at this point is {}.",
                {shown});
}

Phrase Explainer::why_no_lock() const {
  const HistoryOperation& asked = misfit();
  if (history_.ownerless)
    return asked.verb == Verb::release ? phrase("The lock was not held.") : Phrase();
  if (asked.verb == Verb::release)
    return phrase("The lock was not held by {}.", {client(asked.client)});
  for (auto at = members_.rbegin(); at != members_.rend(); ++at) {
    const HistoryOperation& taken = operation(*at);
    if (taken.verb != Verb::acquire || *at == misfit_ || !precedes(taken, asked)) continue;
    const bool given_back = std::any_of(members_.begin(), members_.end(), [&](std::int32_t i) {
      const HistoryOperation& one = operation(i);
      return one.verb == Verb::release && one.client == taken.client &&
             one.outcome != Outcome::failed && one.invoked > taken.invoked &&
             one.invoked <= asked.completed;
    });
    if (!given_back) {
      return phrase("The lock was still held by {}, which had acquired it and not released it: {}.",
                    {client(taken.client), named(*at)});
    }
  }
  return {};
}

Phrase Explainer::why_no_element() const {
  const HistoryOperation& asked = misfit();
  const Verb needed = asked.result != 0 ? Verb::add : Verb::remove;
  std::int32_t failed = -1;
  for (const std::int32_t i : members_) {
    const HistoryOperation& one = operation(i);
    if (one.verb != needed || one.invoked > asked.completed) continue;
    if (one.outcome != Outcome::failed) return why_undone(needed);
    failed = i;
  }
  const std::string element = value(asked.argument);
  if (failed >= 0) {
    return asked.result != 0
               ? phrase("The attempt to add {} had failed: {}.", {element, named(failed)})
               : phrase("The attempt to remove {} had failed: {}.", {element, named(failed)});
  }
  return asked.result != 0
             ? phrase("No operation had added {}.", {element})
             : phrase("Element {} had been added, and no operation had removed it.", {element});
}

// Names the remove that undid every add which a `contains` could have seen, or the add that undid
// every remove. Empty unless the real-time order proves that this operation took effect last.
Phrase Explainer::why_undone(Verb needed) const {
  const HistoryOperation& asked = misfit();
  std::int64_t last_completed = INT64_MIN;
  for (const std::int32_t i : members_) {
    const HistoryOperation& one = operation(i);
    if (one.verb != needed || one.outcome == Outcome::failed || one.invoked > asked.completed)
      continue;
    if (!happened(one)) return {};  // an indeterminate operation can take effect at any later time
    last_completed = std::max(last_completed, one.completed);
  }
  const Verb opposite = needed == Verb::add ? Verb::remove : Verb::add;
  const auto undoing = std::find_if(members_.begin(), members_.end(), [&](std::int32_t i) {
    const HistoryOperation& one = operation(i);
    return one.verb == opposite && one.invoked > last_completed && precedes(one, asked);
  });
  if (undoing == members_.end()) return {};
  const std::string element = value(asked.argument);
  if (needed == Verb::add) {
    return phrase(
        "Element {} was removed before this operation was invoked, and had not been added "
        "since: {}.",
        {element, named(*undoing)});
  }
  return phrase(
      "Element {} was added before this operation was invoked, and had not been removed "
      "since: {}.",
      {element, named(*undoing)});
}

Phrase Explainer::why_not_dequeued() const {
  const HistoryOperation& asked = misfit();
  std::int32_t put = -1;
  std::int32_t taken = -1;
  std::int32_t before = -1;
  for (const std::int32_t i : members_) {
    const HistoryOperation& one = operation(i);
    if (one.verb == Verb::enqueue && one.argument == asked.result && one.invoked <= asked.completed)
      put = i;
    if (one.verb == Verb::dequeue && i != misfit_ && happened(one) && one.result == asked.result &&
        one.completed <= asked.completed)
      taken = i;
  }
  if (asked.result == nothing) {
    for (const std::int32_t i : members_) {
      const HistoryOperation& one = operation(i);
      if (one.verb != Verb::enqueue || !precedes(one, asked)) continue;
      const bool gone = std::any_of(members_.begin(), members_.end(), [&](std::int32_t other) {
        const HistoryOperation& two = operation(other);
        return two.verb == Verb::dequeue && two.outcome != Outcome::failed &&
               (!happened(two) || two.result == one.argument);
      });
      if (!gone) {
        return phrase("The queue was not empty, because {} was enqueued and never dequeued: {}.",
                      {value(one.argument), named(i)});
      }
    }
    return {};
  }
  const std::string what = value(asked.result);
  if (put < 0) return phrase("No operation had enqueued {}.", {what});
  if (operation(put).outcome == Outcome::failed)
    return phrase("Element {} was enqueued by an operation that failed: {}.", {what, named(put)});
  if (taken >= 0) return phrase("Element {} had already been dequeued: {}.", {what, named(taken)});
  for (const std::int32_t i : members_) {
    const HistoryOperation& one = operation(i);
    if (one.verb != Verb::enqueue || !precedes(one, operation(put))) continue;
    const bool gone = std::any_of(members_.begin(), members_.end(), [&](std::int32_t other) {
      const HistoryOperation& two = operation(other);
      return two.verb == Verb::dequeue && two.outcome != Outcome::failed &&
             two.invoked <= asked.completed && (!happened(two) || two.result == one.argument);
    });
    if (!gone) before = i;
  }
  if (before < 0) return {};
  return phrase(
      "This violates FIFO order, because {} was enqueued earlier and was still queued: {}.",
      {value(operation(before).argument), named(before)});
}

// Of a transaction on several registers.
Phrase Explainer::why_not_at_once() const {
  const auto steps_of = [&](const HistoryOperation& one) -> const std::vector<RegisterStep>& {
    return history_.transactions[static_cast<std::size_t>(one.argument)];
  };
  for (const RegisterStep& read : steps_of(misfit())) {
    if (read.writes || read.value == unsaid || read.value == history_.initial_of(read.key))
      continue;
    const bool written = std::any_of(members_.begin(), members_.end(), [&](std::int32_t i) {
      const std::vector<RegisterStep>& steps = steps_of(operation(i));
      return operation(i).outcome != Outcome::failed &&
             std::any_of(steps.begin(), steps.end(), [&](const RegisterStep& step) {
               return step.writes && step.key == read.key && step.value == read.value;
             });
    });
    if (!written) {
      return phrase("No operation wrote {} to {}.",
                    {value(read.value), history_.keys[static_cast<std::size_t>(read.key)]});
    }
  }
  return phrase(
      "Given the history so far, the registers could not have held all these values at once.");
}

std::vector<Phrase> Explainer::explain() const {
  std::vector<Phrase> sentences;
  const HistoryOperation& asked = misfit();
  const auto add = [&](Phrase sentence) {
    if (!sentence.empty()) sentences.push_back(std::move(sentence));
  };
  if (history_.object == ObjectKind::lock) add(why_no_lock());
  if (history_.object == ObjectKind::set) add(why_no_element());
  if (history_.object == ObjectKind::queue) add(why_not_dequeued());
  if (history_.object == ObjectKind::registers) add(why_not_at_once());
  if (!is_register(history_.object)) return sentences;
  const bool refused = asked.verb == Verb::cas && asked.result == 0;
  if (asked.verb == Verb::read) add(asked.is_error() ? why_not_missing() : why_not(asked.result));
  if (asked.observation == Observation::failed_precondition)
    add(phrase("This error asserts that the value was not {}.", {value(asked.expected)}));
  if (asked.verb == Verb::cas && !refused) add(why_not(asked.expected));
  add(possible_values_sentence(history_, part_, misfit_));
  return sentences;
}

// Several registers: each key's value as the first answer has it.
std::string first_values_that_fit(const History& history, const JudgeLimits& limits) {
  if (history.initial != nothing || !history.initial_by_key.empty()) return {};
  std::vector<const HistoryOperation*> answers;
  for (const HistoryOperation& one : history.operations) {
    if (one.outcome == Outcome::ok) answers.push_back(&one);
  }
  std::stable_sort(answers.begin(), answers.end(),
                   [](const auto* a, const auto* b) { return a->completed < b->completed; });
  History other = history;
  other.initial_by_key.assign(history.keys.size(), unsaid);
  for (const HistoryOperation* answer : answers) {
    for (const RegisterStep& step :
         history.transactions[static_cast<std::size_t>(answer->argument)]) {
      std::int64_t& value = other.initial_by_key[static_cast<std::size_t>(step.key)];
      if (value == unsaid) value = step.writes ? nothing : step.value;
    }
  }
  std::string text;
  for (std::size_t key = 0; key < history.keys.size(); ++key) {
    std::int64_t& value = other.initial_by_key[key];
    if (value == unsaid) value = nothing;
    if (value != nothing)
      text += (text.empty() ? "" : ", ") + history.keys[key] + " " + value_name(history, value);
  }
  if (text.empty() || judge(other, limits).ruling != Ruling::linearizable) return {};
  return "{" + text + "}";
}

}  // namespace

Phrase named_by_line(const History& history, std::int32_t i) {
  const HistoryOperation& operation = history.operations[static_cast<std::size_t>(i)];
  const std::string client = client_name(history, operation.client);
  const std::string text = describe(history, operation);
  if (!history.of_run) return operation_on_line(operation.line, client, text);
  return phrase("operation {} (by {}): {}", {operation.line, client, supplied(text)});
}

Phrase possible_values_sentence(const History& history, const PartRuling& part,
                                std::int32_t operation) {
  std::vector<std::string> names;
  for (const std::int64_t value : Explainer(history, part, operation).possible_values())
    names.push_back(value_name(history, value));
  if (names.empty()) return {};
  return names.size() == 1
             ? phrase("In a linearizable history, the value at that point could only be {}.",
                      {names.front()})
             : phrase(
                   "In a linearizable history, the value at that point would be one of {}, "
                   "depending on the order of concurrent operations.",
                   {listed(names)});
}

std::vector<Phrase> explain(const History& history, const PartRuling& part, std::int32_t misfit) {
  return Explainer(history, part, misfit).explain();
}

std::string first_value_that_fits(const History& history, const Judgement& judgement,
                                  const JudgeLimits& limits) {
  if (history.object == ObjectKind::registers) return first_values_that_fit(history, limits);
  if (!is_register(history.object) || history.of_run) return {};
  if (history.initial != nothing || !history.initial_by_key.empty()) return {};
  if (history.object == ObjectKind::key_value && !history.named) return {};
  History other = history;
  const bool by_key = history.object == ObjectKind::key_value;
  if (by_key) other.initial_by_key.assign(history.keys.size(), nothing);
  std::string text;
  for (const PartRuling& part : judgement.parts) {
    if (part.ruling == Ruling::linearizable) continue;
    if (part.misfits.empty()) return {};
    const HistoryOperation& first =
        history.operations[static_cast<std::size_t>(part.misfits.front())];
    const std::int64_t value = first.verb == Verb::read ? first.result : first.expected;
    if (value == nothing || value == unsaid) return {};
    const bool was_written = std::any_of(
        history.operations.begin(), history.operations.end(), [&](const HistoryOperation& one) {
          const bool writes = one.verb == Verb::write || one.verb == Verb::cas;
          return writes && one.argument == value && (!by_key || one.key == part.key);
        });
    if (was_written) return {};
    if (by_key) {
      other.initial_by_key[static_cast<std::size_t>(part.key)] = value;
      text += (text.empty() ? "" : ", ") + history.keys[static_cast<std::size_t>(part.key)] + " " +
              value_name(history, value);
    } else {
      other.initial = value;
      text = value_name(history, value);
    }
  }
  if (judge(other, limits).ruling != Ruling::linearizable) return {};
  return by_key ? "{" + text + "}" : text;
}

}  // namespace netsplit::check
