#include "core/history/pairing.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace netsplit::check {
namespace {

bool has_numbered_process(const RecordedHistory& history, const RecordedOperation& operation) {
  return history.clients[static_cast<std::size_t>(operation.client)].starts_with("process ");
}

// Whether the response names another key than `[key nil]` did, or another value than was written.
bool contradicts_invocation(const RecordedHistory& history, const RecordedOperation& operation) {
  const std::string_view asked = history.text_of(operation.asked);
  const std::string_view answered = history.text_of(operation.answered);
  if (operation.outcome != Outcome::ok || answered.empty() || asked == answered) return false;
  const std::string& function = history.function_of(operation);
  const bool reads = function == "read" || function == "get";
  if (asked.empty()) return function == "write" || function == "put" || function == "enqueue";
  constexpr std::array<std::string_view, 8> updates{"write", "put",    "cas",     "append",
                                                    "add",   "remove", "enqueue", "broadcast"};
  if (!reads && std::find(updates.begin(), updates.end(), function) == updates.end()) return false;
  if (reads && answered.starts_with(asked.substr(0, asked.rfind('n')))) return false;
  const Result<Datum> request = history.value(operation.asked, operation.line);
  const Result<Datum> response = history.value(operation.answered, operation.answer_line);
  if (!request || !response || request.value().kind != response.value().kind) return false;
  if (!reads) return written(request.value()) != written(response.value());
  return request.value().is_list_of(2) && response.value().is_list_of(2) &&
         request.value().items[1].kind == Datum::Kind::nil &&
         request.value().items[0].kind != Datum::Kind::nil &&
         written(request.value().items[0]) != written(response.value().items[0]);
}

}  // namespace

void check_pairing(RecordedHistory& history) {
  HistoryWarnings& warnings = history.warnings;
  std::map<std::int32_t, const RecordedOperation*> unanswered;  // the first of each function
  std::map<std::int32_t, std::pair<std::int64_t, std::int64_t>> lines;  // first and last, by client
  for (const RecordedOperation& one : history.operations) {
    if (one.answer_line == 0) unanswered.try_emplace(one.function, &one);
    auto& [first, last] = lines.try_emplace(one.client, one.line, one.line).first->second;
    first = std::min(first, one.line);
    last = std::max(last, one.line);
  }
  for (const RecordedOperation& one : history.operations) {
    if (one.begins_unseen) {
      warnings.add(
          phrase("The response on line {} has no invocation. Its operation may have started at any "
                 "earlier time, which can hide a violation.",
                 {one.line}));
      // In a truncated log, such a response is the first of several lines of its process.
      const auto [first, last] = lines[one.client];
      const auto other = unanswered.find(one.function);
      if (other == unanswered.end() || other->second->line > one.line) continue;
      if (first < one.line || last == one.line ||
          has_numbered_process(history, one) != has_numbered_process(history, *other->second)) {
        warnings.add_damage(
            phrase("Lines {} and {} look like one operation whose process is mistyped.",
                   {other->second->line, one.line}));
      }
    } else if (one.answer_line == 0) {
      warnings.add(phrase(
          "The invocation on line {} has no response, so its operation counts as indeterminate.",
          {one.line}));
    } else if (contradicts_invocation(history, one)) {
      warnings.add(
          phrase("The response on line {} contradicts the key or value of its invocation on line "
                 "{}.",
                 {one.answer_line, one.line}));
    }
  }
}

}  // namespace netsplit::check
