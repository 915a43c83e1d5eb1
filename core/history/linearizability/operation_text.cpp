#include "core/history/linearizability/operation_text.h"

#include "core/base/names.h"
#include "core/history/linearizability/object_names.h"

namespace netsplit::check {
namespace {

// The text's beginning and, since appending makes the difference there, more of its end.
std::string shortened(const std::string& text, std::size_t bytes_max) {
  if (text.size() <= bytes_max) return text;
  const auto inside = [&](std::size_t at) {
    return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xc0) == 0x80;
  };
  std::size_t head = bytes_max / 3;
  std::size_t tail = text.size() - (bytes_max - head);
  while (head > 0 && inside(head)) --head;
  while (inside(tail)) ++tail;
  return text.substr(0, head) + "…" + text.substr(tail);
}

std::string value_text(const History& history, std::int64_t value, std::size_t bytes_max) {
  if (value == nothing || value == unsaid) return "nil";
  if (!history.named && history.object != ObjectKind::key_value) return std::to_string(value);
  // Of an operation without a value there need not be any text.
  const auto place = static_cast<std::size_t>(value);
  if (place >= history.texts.size()) return "nil";
  const std::string text = shortened(history.texts[place], bytes_max);
  if (history.of_run) return text.empty() ? "nil" : text;
  return history.named ? text : "\"" + text + "\"";
}

// "read x 1, write y 2"
std::string describe_transaction(const History& history, const HistoryOperation& operation) {
  std::string text;
  for (const RegisterStep& step :
       history.transactions[static_cast<std::size_t>(operation.argument)]) {
    text += (text.empty() ? "" : ", ") + std::string(step.writes ? "write " : "read ") +
            history.keys[static_cast<std::size_t>(step.key)];
    if (step.writes || operation.outcome == Outcome::ok)
      text += " " + value_text(history, step.value, SIZE_MAX);
  }
  return text;
}

}  // namespace

std::string describe(const History& history, const HistoryOperation& operation,
                     std::size_t text_bytes_max) {
  const bool known = operation.outcome == Outcome::ok;
  if (operation.verb == Verb::transact) return describe_transaction(history, operation);
  const std::string argument = value_text(history, operation.argument, text_bytes_max);
  if (operation.observation == Observation::read_of_missing_key)
    return "read: failed with key-does-not-exist";
  if (operation.is_error()) {
    return "cas " + value_text(history, operation.expected, text_bytes_max) + " to " + argument +
           ": failed with " +
           (operation.verb == Verb::cas ? "precondition-failed" : "key-does-not-exist");
  }
  std::string text(enumerator_name_of(operation.verb));
  switch (operation.verb) {
    case Verb::read:
      text += known ? " " + value_text(history, operation.result, text_bytes_max) : "";
      break;
    case Verb::cas:
      text += " " + value_text(history, operation.expected, text_bytes_max) + " to " + argument;
      if (known && operation.result == 0) text += ": refused";
      break;
    case Verb::acquire:
    case Verb::release:
      break;
    case Verb::contains:
      text += " " + argument +
              (!known                  ? ""
               : operation.result != 0 ? " (answered yes)"
                                       : " (answered no)");
      break;
    case Verb::dequeue:
      text += !known ? ""
              : operation.result == nothing
                  ? ": empty"
                  : " " + value_text(history, operation.result, text_bytes_max);
      break;
    default:
      text += " " + argument;
  }
  return text;
}

std::string value_name(const History& history, std::int64_t value) {
  return value_text(history, value, SIZE_MAX);
}

std::string client_name(const History& history, std::int32_t client) {
  const auto index = static_cast<std::size_t>(client);
  return index < history.clients.size() ? history.clients[index]
                                        : "process " + std::to_string(client);
}

}  // namespace netsplit::check
