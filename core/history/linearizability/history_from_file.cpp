#include "core/history/linearizability/history_from_file.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/base/spelling.h"
#include "core/history/linearizability/object_names.h"
#include "core/history/workload.h"

namespace netsplit::check {
namespace {

// How a history holds values; see History.
enum class Values : std::uint8_t { numbers, named, texts };

// The name of an error as Maelstrom records it: [:key-does-not-exist "text"].
std::string_view error_name(std::string_view error) {
  error.remove_prefix(std::min(error.find_first_not_of("[(:\" \t"), error.size()));
  return error.substr(0, error.find_first_of("])\", \t\r\n\x1b"));
}

class Interpreter {
 public:
  Interpreter(const RecordedHistory& recorded, const FileMeaning& meaning, Values values)
      : recorded_(recorded), meaning_(meaning), values_(values) {}

  Result<History> interpret();
  // After an error: a value was met that is no whole number.
  bool met_other_values() const { return met_other_values_; }

 private:
  struct Asked {
    Datum value;
    std::int64_t key = 0;
  };
  Status choose_object();
  // Whether values are [key value] where there is no :key.
  bool unpacks_keys() const {
    const bool several =
        history_.object == ObjectKind::lock || history_.object == ObjectKind::queue;
    return (history_.object == ObjectKind::key_value && !one_text_) || (keyed_ && several);
  }
  Status add(const RecordedOperation& operation);
  Status add_transaction(const RecordedOperation& operation, const Datum& asked);
  Status add_drained(const RecordedOperation& operation, HistoryOperation made);
  void observe_error(const RecordedOperation& operation, HistoryOperation& made);
  Status set_initial();
  Result<Verb> verb_of(const RecordedOperation& operation) const;
  Result<Asked> asked(const RecordedOperation& operation);
  Result<Datum> answered(const RecordedOperation& operation) const;
  Result<std::int64_t> answer_to_read(const RecordedOperation& operation);
  // As History holds it.
  Result<std::int64_t> value(const Datum& datum, std::int64_t line);
  std::int64_t no_value() { return values_ == Values::texts ? text_number("") : nothing; }
  std::int64_t text_number(std::string text);
  std::int64_t key_number(const Datum& key);

  const RecordedHistory& recorded_;
  const FileMeaning& meaning_;
  Values values_;
  bool met_other_values_ = false;
  bool keyed_ = false;           // values are [key value]
  bool one_text_ = false;        // a store without keys: a text that is appended to
  bool nil_is_nothing_ = false;  // who reads nil found nothing there
  History history_;
  std::map<std::string, std::int64_t> texts_;
  std::map<std::string, std::int64_t> keys_;
};

std::int64_t Interpreter::text_number(std::string text) {
  const auto [at, fresh] =
      texts_.try_emplace(std::move(text), static_cast<std::int64_t>(history_.texts.size()));
  if (fresh) history_.texts.push_back(at->first);
  return at->second;
}

std::int64_t Interpreter::key_number(const Datum& key) {
  const auto [at, fresh] =
      keys_.try_emplace(written(key), static_cast<std::int64_t>(history_.keys.size()));
  if (fresh) history_.keys.push_back(at->first);
  return at->second;
}

Result<std::int64_t> Interpreter::value(const Datum& datum, std::int64_t line) {
  const bool is_nil = datum.kind == Datum::Kind::nil;
  if (values_ == Values::texts) {
    return text_number(is_nil                            ? std::string()
                       : datum.kind == Datum::Kind::text ? datum.text
                                                         : written(datum));
  }
  // A store that has nothing under a key may say so with an empty text.
  const bool empty = datum.kind == Datum::Kind::text && datum.text.empty();
  if (is_nil || (empty && history_.object == ObjectKind::key_value)) return nothing;
  if (values_ == Values::named) return text_number(written(datum));
  if (datum.kind == Datum::Kind::integer && datum.integer > unsaid) return datum.integer;
  met_other_values_ = true;
  return recorded_.fault(line, "expected a whole number or nil, found " + shown(datum));
}

Result<Verb> Interpreter::verb_of(const RecordedOperation& operation) const {
  const std::string& function = recorded_.function_of(operation);
  std::vector<std::string> known;
  for (const auto& [name, verb] : verbs()) {
    if (name == function) return verb;
    known.push_back(name);
  }
  return recorded_.fault(operation.line, "there is no function \":" + function + "\"; " +
                                             expected_names(function, known).english());
}

Status Interpreter::choose_object() {
  bool has_keys = keyed_;
  bool appends = false;
  bool removes = false;
  if (meaning_.object == ObjectKind::registers) {
    history_.object = ObjectKind::registers;
    return Done{};
  }
  for (const RecordedOperation& operation : recorded_.operations) {
    HistoryOperation made;
    const Result<Verb> verb = verb_of(operation);
    if (!verb) {
      // Transactions have functions of many names, or none.
      const Result<Datum> value = recorded_.value(operation.asked, operation.line);
      const std::string foreign = value.ok() ? foreign_to_transactions(value.value()) : "";
      if (!foreign.empty()) {
        return recorded_.fault(operation.line, "unknown micro-operation \"" + foreign +
                                                   "\" in a transaction; expected r, w or append");
      }
      if (!value.ok() || !is_transaction(unwrapped_transaction(value.value())) || meaning_.object)
        return verb.failure();
      history_.object = ObjectKind::registers;
      return Done{};
    }
    made.verb = verb.value();
    appends = appends || made.verb == Verb::append;
    removes = removes || made.verb == Verb::remove;
    has_keys = has_keys || !operation.key.empty();
    history_.operations.push_back(made);
  }
  history_.object = meaning_.object ? *meaning_.object : guessed_object(history_, false);
  const bool of_register = is_register(history_.object);
  if (!meaning_.object && of_register && has_keys) history_.object = ObjectKind::key_value;
  one_text_ = !meaning_.object && appends && !has_keys;
  // Where values are deleted, clients must be able to say that there is none.
  nil_is_nothing_ = nil_is_nothing_ || (of_register && removes);
  if (history_.object == ObjectKind::key_value) values_ = appends ? Values::texts : Values::named;
  history_.operations.clear();
  // An element of one of several sets is the pair of both.
  if (history_.object == ObjectKind::set && has_keys) values_ = Values::named;
  return Done{};
}

Result<Interpreter::Asked> Interpreter::asked(const RecordedOperation& operation) {
  Result<Datum> read = recorded_.value(operation.asked, operation.line);
  if (!read) return read.failure();
  Asked made{std::move(read).value(), 0};
  if (!operation.key.empty()) {
    const Result<Datum> key = recorded_.value(operation.key, operation.line);
    if (!key) return key.failure();
    made.key = key_number(key.value());
    return made;
  }
  if (!unpacks_keys()) return made;
  // [key value]; of a cas also [key old new].
  std::vector<Datum>& items = made.value.items;
  const bool is_list = made.value.kind == Datum::Kind::list;
  if (!is_list || items.size() < 2 || items.size() > 3) {
    return recorded_.fault(operation.line,
                           "this operation has no :key, which the key-value model requires");
  }
  made.key = key_number(items[0]);
  if (items.size() == 3) {
    items.erase(items.begin());
  } else {
    Datum inner = std::move(items[1]);
    made.value = std::move(inner);
  }
  return made;
}

// The answer without its key.
Result<Datum> Interpreter::answered(const RecordedOperation& operation) const {
  Result<Datum> read = recorded_.value(operation.answered, operation.answer_line);
  if (!read || !operation.key.empty() || !unpacks_keys()) return read;
  if (!read.value().is_list_of(2)) return read;
  Datum inner = std::move(read.value().items[1]);
  return inner;
}

Result<std::int64_t> Interpreter::answer_to_read(const RecordedOperation& operation) {
  const std::string_view text = recorded_.text_of(operation.answered);
  if (values_ == Values::numbers && !text.empty() && text.size() < 18) {
    std::int64_t number = 0;
    const char* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, number).ptr == end) return number;
  }
  const Result<Datum> answer = answered(operation);
  if (!answer) return answer.failure();
  if (answer.value().kind == Datum::Kind::nil && !nil_is_nothing_) return unsaid;
  return value(answer.value(), operation.answer_line);
}

// The elements that are drained are taken one by one, in any order: who drains takes turns with
// others.
Status Interpreter::add_drained(const RecordedOperation& operation, HistoryOperation made) {
  made.verb = Verb::dequeue;
  if (operation.outcome != Outcome::ok) {
    history_.operations.push_back(made);
    return Done{};
  }
  const Result<Datum> answer = answered(operation);
  if (!answer) return answer.failure();
  for (const Datum& element : answer.value().items) {
    const Result<std::int64_t> taken = value(element, operation.answer_line);
    if (!taken) return taken.failure();
    made.result = taken.value();
    history_.operations.push_back(made);
  }
  made.result = nothing;  // a drain ends when it finds the queue empty
  history_.operations.push_back(made);
  return Done{};
}

Status Interpreter::add_transaction(const RecordedOperation& operation, const Datum& asked) {
  HistoryOperation made;
  made.client = operation.client;
  made.verb = Verb::transact;
  made.outcome = operation.outcome;
  made.invoked = operation.invoked;
  made.completed = operation.completed;
  made.line = operation.line;
  Datum transaction = unwrapped_transaction(asked);
  if (operation.outcome == Outcome::ok) {
    const Result<Datum> answer = recorded_.value(operation.answered, operation.answer_line);
    if (!answer) return answer.failure();
    Datum answered = unwrapped_transaction(answer.value());
    if (is_transaction(answered)) transaction = std::move(answered);
  }
  if (!is_transaction(transaction)) {
    return recorded_.fault(
        operation.line,
        "expected a transaction [[:r :x nil] [:w :y 1]], found " + shown(transaction));
  }
  made.argument = static_cast<std::int64_t>(history_.transactions.size());
  std::vector<RegisterStep> steps;
  for (const Datum& part : transaction.items) {
    const std::string function = lower_case(part.items[0].text);
    if (function == "append")
      return recorded_.fault(operation.line,
                             "a multi-register does not support the operation \"append\"");
    RegisterStep step;
    step.writes = function.starts_with('w');
    step.key = key_number(part.items[1]);
    const Datum written_or_read = value_in(part);
    const bool says_nothing = written_or_read.kind == Datum::Kind::nil && !step.writes &&
                              !nil_is_nothing_ && !meaning_.starts_empty;
    const Result<std::int64_t> number = value(written_or_read, operation.line);
    if (!number) return number.failure();
    step.value = says_nothing || (!step.writes && operation.outcome != Outcome::ok)
                     ? unsaid
                     : number.value();
    steps.push_back(step);
  }
  history_.transactions.push_back(std::move(steps));
  history_.operations.push_back(made);
  return Done{};
}

// Two of Maelstrom's errors assert something about the state.
void Interpreter::observe_error(const RecordedOperation& operation, HistoryOperation& made) {
  const bool is_cas = made.verb == Verb::cas;
  if (operation.outcome != Outcome::failed || (!is_cas && made.verb != Verb::read)) return;
  const std::string error = lower_case(error_name(recorded_.text_of(operation.error)));
  if (error == "key-does-not-exist") {
    made.observation = is_cas ? Observation::cas_of_missing_key : Observation::read_of_missing_key;
    made.verb = Verb::read;
    made.result = no_value();
    made.outcome = Outcome::ok;
  } else if (error == "precondition-failed" && is_cas && made.expected != no_value()) {
    // A store may also give this error for a missing key, so a cas from nil observes nothing.
    made.observation = Observation::failed_precondition;
    made.result = 0;
    made.outcome = Outcome::ok;
  }
}

Status Interpreter::add(const RecordedOperation& operation) {
  if (history_.object == ObjectKind::registers) {
    const Result<Datum> value = recorded_.value(operation.asked, operation.line);
    if (!value) return value.failure();
    return add_transaction(operation, value.value());
  }
  HistoryOperation made;
  const Result<Verb> verb = verb_of(operation);
  if (!verb) return verb.failure();
  made.verb = verb.value();
  made.client = operation.client;
  made.outcome = operation.outcome;
  made.invoked = operation.invoked;
  made.completed = operation.completed;
  made.line = operation.line;
  const Result<Asked> asked = this->asked(operation);
  if (!asked) return asked.failure();
  made.key = asked.value().key;
  const Datum nil;
  const bool deletes = made.verb == Verb::remove && is_register(history_.object);
  if (deletes) made.verb = Verb::write;
  const Datum& argument = deletes ? nil : asked.value().value;
  const bool known = operation.outcome == Outcome::ok;
  switch (made.verb) {
    case Verb::read:
    case Verb::dequeue: {
      if (recorded_.function_of(operation) == "drain") return add_drained(operation, made);
      if (!known) break;
      const Result<std::int64_t> result = answer_to_read(operation);
      if (!result) return result.failure();
      // Who takes nothing from a queue found it empty.
      const bool empty = made.verb == Verb::dequeue && result.value() == unsaid;
      made.result = empty ? nothing : result.value();
      if (made.result == unsaid && meaning_.starts_empty) {
        made.observation = Observation::nil_read;
        made.result = no_value();
      }
      break;
    }
    case Verb::cas: {
      if (!argument.is_list_of(2)) {
        return recorded_.fault(operation.line,
                               "a :cas needs the value [old new], found " + shown(argument));
      }
      const Result<std::int64_t> from = value(argument.items[0], operation.line);
      const Result<std::int64_t> to = value(argument.items[1], operation.line);
      if (!from) return from.failure();
      if (!to) return to.failure();
      made.expected = from.value();
      made.argument = to.value();
      break;
    }
    case Verb::acquire:
    case Verb::release:
    case Verb::transact:
      break;
    default: {
      const bool of_one_set = history_.object != ObjectKind::set || operation.key.empty();
      const Result<std::int64_t> number =
          of_one_set ? value(argument, operation.line)
                     : text_number("[" + history_.keys[static_cast<std::size_t>(made.key)] + " " +
                                   written(argument) + "]");
      if (!number) return number.failure();
      made.argument = number.value();
    }
  }
  if (made.verb == Verb::cas || made.verb == Verb::contains) {
    const Result<Datum> answer = answered(operation);
    if (!answer) return answer.failure();
    const Datum& said = answer.value();
    made.result = said.kind == Datum::Kind::boolean ? said.integer : 1;
    // Answers in words, such as :timed-out, are about something else.
    const bool looked = meaning_.failed_cas_looked || recorded_.says_absent;
    if (operation.outcome == Outcome::failed && looked && said.kind != Datum::Kind::keyword) {
      made.outcome = Outcome::ok;
      made.result = 0;
    }
  }
  if (is_register(history_.object)) observe_error(operation, made);
  history_.operations.push_back(made);
  return Done{};
}

Status Interpreter::set_initial() {
  if (values_ == Values::texts) history_.initial = text_number("");
  if (meaning_.initial.empty()) return Done{};
  EdnReader reader(meaning_.initial, "--initial");
  const Result<Datum> read = reader.datum();
  if (!read || reader.more())
    return Error{"--initial " + meaning_.initial + ": expected one value, such as 5 or \"a\""};
  const Datum& given = read.value();
  const bool by_key = given.kind == Datum::Kind::map && !history_.keys.empty();
  const bool has_first_value =
      is_register(history_.object) || history_.object == ObjectKind::registers;
  if (!has_first_value) {
    return Error{"--initial: a " + name_of_object(history_.object) +
                 " has no initial value; expected a history of registers"};
  }
  if (!by_key) {
    const Result<std::int64_t> first = value(given, 1);
    if (!first) return first.failure();
    history_.initial = first.value();
    return Done{};
  }
  history_.initial_by_key.assign(history_.keys.size(), history_.initial);
  for (std::size_t i = 0; i + 1 < given.items.size(); i += 2) {
    const auto key = keys_.find(written(given.items[i]));
    if (key == keys_.end())
      return Error{"--initial: the history has no key " + shown(given.items[i])};
    const Result<std::int64_t> first = value(given.items[i + 1], 1);
    if (!first) return first.failure();
    history_.initial_by_key[static_cast<std::size_t>(key->second)] = first.value();
  }
  return Done{};
}

Result<History> Interpreter::interpret() {
  keyed_ = values_name_keys(recorded_);
  nil_is_nothing_ = recorded_.says_absent;
  history_.clients = recorded_.clients;
  history_.starts_empty = meaning_.starts_empty;
  const Status chosen = choose_object();
  if (!chosen) return chosen.failure();
  history_.named = values_ == Values::named;
  history_.operations.reserve(recorded_.operations.size());
  for (const RecordedOperation& operation : recorded_.operations) {
    const Status added = add(operation);
    if (!added) return added.failure();
  }
  if (const HistoryOperation* foreign = first_foreign(history_))
    return recorded_.fault(foreign->line, foreign_sentence(history_, *foreign));
  const Status initial = set_initial();
  if (!initial) return initial.failure();
  return std::move(history_);
}

}  // namespace

Result<History> history_of_file(const RecordedHistory& recorded, const FileMeaning& meaning) {
  // Whole numbers are held as they are, which most histories have.
  Interpreter plain(recorded, meaning, Values::numbers);
  Result<History> history = plain.interpret();
  if (history.ok() || !plain.met_other_values()) return history;
  return Interpreter(recorded, meaning, Values::named).interpret();
}

}  // namespace netsplit::check
