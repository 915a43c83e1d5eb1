#include "core/history/workload.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "core/base/spelling.h"

namespace netsplit::check {
namespace {

constexpr std::array<std::string_view, 11> names{
    "",     "list-append", "rw-register", "set-full", "broadcast",  "counter",
    "bank", "unique-ids",  "log",         "echo",     "total-queue"};

bool may_be_list(std::string_view text) {
  return text.starts_with('[') || text.starts_with('(') || text.starts_with('#');
}

// What a transaction was to do; some write that down only when it is done.
Span parts_of(const RecordedOperation& operation) {
  return operation.asked.empty() ? operation.answered : operation.asked;
}

bool is_done_by_transactions(const Datum& function) {
  constexpr std::array<std::string_view, 5> known{"r", "w", "append", "read", "write"};
  return function.is_name() && std::ranges::contains(known, lower_case(function.text));
}

bool uses(const RecordedHistory& history, std::string_view function) {
  return std::ranges::contains(history.functions, function);
}

// The first value that such an operation was answered, without its key.
Datum first_answer_to(const RecordedHistory& history, std::string_view function, bool keyed) {
  for (const RecordedOperation& operation : history.operations) {
    if (operation.outcome != Outcome::ok || operation.answered.empty() ||
        history.function_of(operation) != function)
      continue;
    const Result<Datum> answer = history.value(operation.answered, operation.answer_line);
    if (!answer) continue;
    const Datum& value = answer.value();
    const Datum& inner = keyed && value.is_list_of(2) ? value.items[1] : value;
    if (inner.kind != Datum::Kind::nil) return inner;
  }
  return {};
}

// Jepsen's own test of Kafka puts both into transactions: [[:send 5 1] [:poll]].
bool is_part_of_log(const std::vector<Datum>& parts) {
  if (parts.empty() || parts[0].items.empty()) return false;
  const Datum& function = parts[0].items[0];
  const std::string name = lower_case(function.text);
  return function.is_name() && (name == "send" || name == "poll");
}

// Transactions are told from the first one. Registers whose values are written more than once are
// an object: nobody can say which write a read saw.
Workload transaction_workload_of(const RecordedHistory& history) {
  std::set<std::pair<std::string, std::string>> written_values;
  Workload found = Workload::rw_register;
  for (const RecordedOperation& operation : history.operations) {
    Result<Datum> asked = history.value(parts_of(operation), operation.line);
    if (!asked) continue;
    const Datum transaction = unwrapped_transaction(std::move(asked).value());
    if (!is_transaction(transaction)) continue;
    for (const Datum& part : transaction.items) {
      const std::string function = lower_case(part.items[0].text);
      if (function == "append") return Workload::list_append;
      if (function != "w" && function != "write") continue;
      const bool fresh =
          written_values.emplace(written(part.items[1]), written(value_in(part))).second;
      if (!fresh) found = Workload::object;
    }
    if (found == Workload::object) return found;
  }
  return found;
}

}  // namespace

std::string name_of_workload(Workload workload) {
  return std::string(names[static_cast<std::size_t>(workload)]);
}

std::optional<Workload> workload_named(std::string_view name) {
  const auto at = std::find(names.begin() + 1, names.end(), name);
  if (at == names.end()) return std::nullopt;
  return static_cast<Workload>(at - names.begin());
}

bool is_transaction(const Datum& value) {
  if (value.kind != Datum::Kind::list || value.items.empty()) return false;
  return std::all_of(value.items.begin(), value.items.end(), [&](const Datum& part) {
    const bool short_read = part.is_list_of(2) && lower_case(part.items[0].text).starts_with('r');
    return (part.is_list_of(3) || short_read) && is_done_by_transactions(part.items[0]);
  });
}

Datum unwrapped_transaction(Datum value) {
  if (!value.is_list_of(2) || value.items[0].kind == Datum::Kind::list ||
      !is_transaction(value.items[1]))
    return value;
  Datum transaction = std::move(value.items[1]);
  for (Datum& part : transaction.items) {
    Datum key;
    key.kind = Datum::Kind::list;
    key.items = {value.items[0], part.items[1]};
    part.items[1] = std::move(key);
  }
  return transaction;
}

std::string foreign_to_transactions(const Datum& value) {
  if (value.kind != Datum::Kind::list) return {};
  std::string foreign;
  bool alike = false;
  for (const Datum& part : value.items) {
    const bool short_or_whole = part.is_list_of(2) || part.is_list_of(3);
    if (!short_or_whole || !part.items[0].is_name()) return {};
    const bool known = is_done_by_transactions(part.items[0]);
    alike = alike || known || part.items[0].kind == Datum::Kind::keyword;
    if (!known && foreign.empty()) foreign = part.items[0].text;
  }
  return alike ? foreign : "";
}

int direction_of_count(std::string_view function) {
  constexpr std::array<std::string_view, 4> up{"add", "inc", "incr", "increment"};
  constexpr std::array<std::string_view, 3> down{"dec", "decr", "decrement"};
  if (std::ranges::contains(up, function)) return 1;
  return std::ranges::contains(down, function) ? -1 : 0;
}

bool values_name_keys(const RecordedHistory& history) {
  bool asked_for_key = false;
  for (const RecordedOperation& operation : history.operations) {
    if (!operation.key.empty() || !may_be_list(history.text_of(operation.asked))) return false;
    const std::string& function = history.function_of(operation);
    const Result<Datum> asked = history.value(operation.asked, operation.line);
    if (!asked || asked.value().kind != Datum::Kind::list) return false;
    const Datum& value = asked.value();
    const bool three = function == "cas" && value.items.size() == 3;
    if (value.items.size() != 2 && !three) return false;
    if (operation.begins_unseen) continue;
    constexpr std::array<std::string_view, 8> askers{"read",    "get",  "dequeue", "drain",
                                                     "acquire", "lock", "release", "unlock"};
    if (std::ranges::contains(askers, function)) {
      if (value.items[1].kind != Datum::Kind::nil) return false;
      asked_for_key = true;
    }
    // [key [old new]]
    if (function == "cas" && value.items[1].is_list_of(2) &&
        value.items[0].kind != Datum::Kind::list)
      asked_for_key = true;
  }
  return asked_for_key;
}

Workload guessed_workload(const RecordedHistory& history) {
  for (const RecordedOperation& operation : history.operations) {
    const std::string& function = history.function_of(operation);
    if (function == "assign" || function == "subscribe") continue;  // a list of a log's keys
    if (!may_be_list(history.text_of(parts_of(operation)))) continue;
    const Result<Datum> asked = history.value(parts_of(operation), operation.line);
    if (!asked) break;
    const Datum& value = asked.value();
    if (value.kind == Datum::Kind::list && value.items.empty()) continue;
    if (is_transaction(unwrapped_transaction(value))) return transaction_workload_of(history);
    if (is_part_of_log(value.items)) return Workload::log;
    break;
  }
  const bool only_read = history.functions.size() == 1 && uses(history, "read");
  const bool of_accounts =
      only_read && first_answer_to(history, "read", false).kind == Datum::Kind::map;
  if (uses(history, "transfer") || of_accounts) return Workload::bank;
  if (uses(history, "generate")) return Workload::unique_ids;
  if (uses(history, "broadcast")) return Workload::broadcast;
  if (uses(history, "poll")) return Workload::log;
  if (uses(history, "echo")) return Workload::echo;
  const bool counts = std::all_of(
      history.functions.begin(), history.functions.end(),
      [](const std::string& name) { return name == "read" || direction_of_count(name) != 0; });
  if (counts && !only_read && !uses(history, "add")) return Workload::counter;
  if (uses(history, "add") && uses(history, "read") && !uses(history, "contains")) {
    const Datum answer = first_answer_to(history, "read", values_name_keys(history));
    return answer.kind == Datum::Kind::integer ? Workload::counter : Workload::set_full;
  }
  // jepsen.tests.causal-reverse: what is written one by one is read as a whole.
  if (history.functions.size() == 2 && uses(history, "write") && uses(history, "read")) {
    const bool keyed = values_name_keys(history);
    const auto is_whole = [&](std::string_view function) {
      const Datum::Kind kind = first_answer_to(history, function, keyed).kind;
      return kind == Datum::Kind::list || kind == Datum::Kind::set;
    };
    if (is_whole("read") && !is_whole("write")) return Workload::set_full;
  }
  return Workload::object;
}

}  // namespace netsplit::check
