#include "core/history/workloads/log_operations.h"

#include <utility>

#include "core/base/spelling.h"

namespace netsplit::check {
namespace {

bool is_call(const Datum& part, const char* name, std::size_t size) {
  return part.items.size() == size && part.items[0].is_name() &&
         lower_case(part.items[0].text) == name;
}

LogRecord record_of(const Datum& key, const Datum& message) {
  if (!message.is_list_of(2)) return {written(key), written(message), std::nullopt};
  LogRecord record{written(key), written(message.items[1]), std::nullopt};
  if (message.items[0].kind == Datum::Kind::integer) record.offset = message.items[0].integer;
  return record;
}

void add_polls(LogOperation& operation, const std::vector<Datum>& keys_and_messages) {
  for (std::size_t i = 0; i + 1 < keys_and_messages.size(); i += 2) {
    for (const Datum& message : keys_and_messages[i + 1].items) {
      LogRecord record = record_of(keys_and_messages[i], message);
      if (record.offset)
        operation.polls.push_back(std::move(record));
      else
        operation.is_malformed = true;
    }
  }
}

}  // namespace

Result<std::vector<LogOperation>> log_operations(const RecordedHistory& history) {
  std::vector<LogOperation> operations;
  for (const RecordedOperation& recorded : history.operations) {
    // The completion of a failed or indeterminate operation may repeat the request, add offsets
    // and polled messages to it, or hold only an error.
    Result<Datum> value = history.value(recorded.answered, recorded.answer_line);
    if (recorded.outcome != Outcome::ok && (!value || value.value().kind != Datum::Kind::list))
      value = history.value(recorded.asked, recorded.line);
    if (!value) return value.failure();
    const std::string& function = history.function_of(recorded);
    LogOperation& operation = operations.emplace_back();
    operation.recorded = &recorded;
    for (const Datum& part : value.value().items) {
      if (function == "assign" || function == "subscribe") {
        operation.keys.push_back(written(part));
      } else if (is_call(part, "send", 3)) {
        operation.sends.push_back(record_of(part.items[1], part.items[2]));
      } else if (is_call(part, "poll", 2)) {
        add_polls(operation, part.items[1].items);
      } else if (function == "send" || function == "poll" || function == "txn") {
        operation.is_malformed = true;
      }
    }
  }
  return operations;
}

}  // namespace netsplit::check
