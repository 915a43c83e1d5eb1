#include "core/history/etcd_operations.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/history/history_reader.h"

namespace netsplit::check {
namespace {

const Datum none;

const Datum& in(const Datum& map, std::string_view key) {
  const Datum* found = map.find(key);
  return found == nullptr ? none : *found;
}
const Datum& in(const Datum& map, std::string_view outer, std::string_view inner) {
  return in(in(map, outer), inner);
}

// {"Value":"7"} or, of a long text, {"Hash":12}.
std::string stored_value(const Datum& holder) {
  const Datum& value = in(holder, "Value");
  const Datum* text = value.find("Value");
  if (text == nullptr) text = value.find("Hash");
  return text == nullptr ? "\"\"" : written(*text);
}

class EtcdTranslator {
 public:
  explicit EtcdTranslator(RecordedHistory& history) : history_(history) {
    history_.functions = {"read", "write", "cas"};
  }

  Status read(EdnReader& reader);
  void translate();
  std::string take_text() { return std::move(text_); }

 private:
  enum Function : std::int32_t { read_key, write_key, cas_key };
  void learn_revisions(const Datum& operation);
  void translate(const Datum& operation);
  void translate_effects(const Datum& operation, const Datum& effects, const Datum& results,
                         Outcome outcome, const std::string& expected);
  void reads(const Datum& operation, const Datum& range, const Datum& response);
  void add(const Datum& operation, Function function, const std::string& key,
           const std::string& asked, const std::string& answered, Outcome outcome);
  Span keep(const std::string& value) {
    const Span span{static_cast<std::uint32_t>(text_.size()),
                    static_cast<std::uint32_t>(value.size())};
    text_ += value;
    return value == "nil" ? Span{} : span;
  }

  RecordedHistory& history_;
  std::vector<Datum> operations_;
  std::map<std::pair<std::string, std::int64_t>, std::string> values_;  // by key and revision
  std::map<std::int64_t, std::int32_t> clients_;
  std::string text_;
};

Status EtcdTranslator::read(EdnReader& reader) {
  while (reader.more()) {
    if (reader.peek() == '[' || reader.peek() == ']') {
      reader.take_one();
      continue;
    }
    Result<Datum> operation = reader.datum();
    if (!operation) return operation.failure();
    const Datum& one = operation.value();
    const Datum* client = one.find("ClientId");
    if (client == nullptr) client = one.find("ClientID");
    const bool timed = in(one, "Call").kind == Datum::Kind::integer &&
                       in(one, "Return").kind == Datum::Kind::integer;
    if (client == nullptr || client->kind != Datum::Kind::integer || !timed)
      return reader.fault(one.line, "expected an operation with ClientId, Call and Return");
    const auto next = static_cast<std::int32_t>(clients_.size());
    if (clients_.try_emplace(client->integer, next).second)
      history_.clients.push_back("client " + std::to_string(client->integer));
    learn_revisions(one);
    operations_.push_back(std::move(operation).value());
  }
  return Done{};
}

void EtcdTranslator::learn_revisions(const Datum& operation) {
  const Datum& output = in(operation, "Output");
  const auto learn_read = [&](const Datum& pairs) {
    for (const Datum& pair : pairs.items)
      values_[{written(in(pair, "Key")), in(pair, "ModRevision").integer}] = stored_value(pair);
  };
  learn_read(in(output, "Range", "KVs"));
  for (const Datum& result : in(output, "Txn", "Results").items) learn_read(in(result, "KVs"));
  const bool failed = in(output, "Txn", "Failure").integer != 0;
  const std::int64_t revision = in(output, "Revision").integer;
  if (revision <= 0) return;
  const Datum& transaction = in(in(operation, "Input"), "Txn");
  for (const Datum& effect :
       in(transaction, failed ? "OperationsOnFailure" : "OperationsOnSuccess").items) {
    const Datum& put = in(effect, "Put");
    if (in(effect, "Type").text == "put-operation")
      values_[{written(in(put, "Key")), revision}] = stored_value(put);
  }
}

void EtcdTranslator::add(const Datum& operation, Function function, const std::string& key,
                         const std::string& asked, const std::string& answered, Outcome outcome) {
  const Datum* client = operation.find("ClientId");
  if (client == nullptr) client = operation.find("ClientID");
  RecordedOperation made;
  made.client = clients_[client->integer];
  made.function = function;
  made.outcome = outcome;
  made.key = keep(key);
  made.asked = keep(asked);
  made.answered = keep(answered);
  made.invoked = in(operation, "Call").integer;
  made.completed = std::max(in(operation, "Return").integer, made.invoked);
  made.line = made.answer_line = operation.line;
  history_.operations.push_back(made);
}

void EtcdTranslator::reads(const Datum& operation, const Datum& range, const Datum& response) {
  for (const Datum& pair : in(response, "KVs").items)
    add(operation, read_key, written(in(pair, "Key")), "nil", stored_value(pair), Outcome::ok);
  const bool one_key = in(range, "End").text.empty();
  if (one_key && in(response, "KVs").items.empty())
    add(operation, read_key, written(in(range, "Start")), "nil", "nil", Outcome::ok);
}

// `expected`: what the only key must have held, or empty.
void EtcdTranslator::translate_effects(const Datum& operation, const Datum& effects,
                                       const Datum& results, Outcome outcome,
                                       const std::string& expected) {
  for (std::size_t i = 0; i < effects.items.size(); ++i) {
    const Datum& effect = effects.items[i];
    const std::string& type = in(effect, "Type").text;
    const Datum& result = i < results.items.size() ? results.items[i] : none;
    if (type == "range-operation") {
      if (outcome == Outcome::ok) reads(operation, in(effect, "Range"), result);
      continue;
    }
    const bool is_put = type == "put-operation";
    const Datum& target = in(effect, is_put ? "Put" : "Delete");
    const std::string key = written(in(target, "Key"));
    const std::string value = is_put ? stored_value(target) : "nil";
    if (!is_put && outcome == Outcome::ok && in(result, "Deleted").integer == 0) {
      add(operation, read_key, key, "nil", "nil", Outcome::ok);
    } else if (!expected.empty() && effects.items.size() == 1) {
      const std::string pair = "[" + expected + " " + value + "]";
      add(operation, cas_key, key, pair, pair, outcome);
    } else {
      add(operation, write_key, key, value, value, outcome);
    }
    if (is_put && in(target, "LeaseID").integer != 0)
      add(operation, write_key, key, "nil", "nil", Outcome::unknown);
  }
}

void EtcdTranslator::translate(const Datum& operation) {
  const Datum& input = in(operation, "Input");
  const Datum& output = in(operation, "Output");
  const bool persisted = in(output, "Persisted").integer != 0;
  const bool known = in(output, "Error").text.empty() && !persisted;
  if (!in(output, "ClientError").text.empty()) return;
  const Datum& range = in(input, "Range");
  if (range.kind == Datum::Kind::map) {
    if (known && in(range, "Revision").integer == 0) reads(operation, range, in(output, "Range"));
    return;
  }
  const Datum& transaction = in(input, "Txn");
  if (transaction.kind != Datum::Kind::map) return;
  const Datum& done = in(transaction, "OperationsOnSuccess");
  const Datum& otherwise = in(transaction, "OperationsOnFailure");
  const Datum& results = in(output, "Txn", "Results");
  if (!known) {
    translate_effects(operation, done, none, Outcome::unknown, {});
    translate_effects(operation, otherwise, none, Outcome::unknown, {});
    return;
  }
  if (in(output, "Txn", "Failure").integer != 0) {
    translate_effects(operation, otherwise, results, Outcome::ok, {});
    return;
  }
  std::string expected;
  const Datum& conditions = in(transaction, "Conditions");
  if (conditions.items.size() == 1 && done.items.size() == 1) {
    const Datum& condition = conditions.items.front();
    const std::string key = written(in(condition, "Key"));
    const Datum& effect = done.items.front();
    const bool same = written(in(in(effect, "Put"), "Key")) == key;
    const std::int64_t revision = in(condition, "ExpectedRevision").integer;
    if (same && revision != 0) {
      const auto held = values_.find({key, revision});
      if (held != values_.end()) expected = held->second;
    } else if (same && in(condition, "ExpectedVersion").integer == 0) {
      expected = "nil";
    }
  }
  translate_effects(operation, done, results, Outcome::ok, expected);
}

void EtcdTranslator::translate() {
  for (const Datum& operation : operations_) {
    const Datum& input = in(operation, "Input");
    const Datum& range = in(input, "Range");
    const bool is_checked = range.kind == Datum::Kind::map
                                ? in(range, "Revision").integer == 0
                                : in(input, "Txn").kind == Datum::Kind::map;
    if (!is_checked) {
      history_.warnings.add(phrase(
          "Line {} was not checked, because it is neither a transaction nor a read of the latest "
          "revision.",
          {operation.line}));
    }
    translate(operation);
  }
}

}  // namespace

Status read_etcd_operations(RecordedHistory& history, std::size_t at, std::int64_t line) {
  EdnReader reader(std::string_view(history.text).substr(at), history.where, line);
  EtcdTranslator translator(history);
  const Status read = translator.read(reader);
  if (!read) return read;
  translator.translate();
  history.text = translator.take_text();
  history.says_absent = true;
  std::stable_sort(
      history.operations.begin(), history.operations.end(),
      [](const RecordedOperation& a, const RecordedOperation& b) { return a.invoked < b.invoked; });
  return Done{};
}

}  // namespace netsplit::check
