// The sends and polls of a Kafka-style history, parsed once for the checks in log.cpp.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/history/history_reader.h"

namespace netsplit::check {

struct LogRecord {
  std::string key;
  std::string value;
  std::optional<std::int64_t> offset;  // unknown for a send whose reply did not give one
};

struct LogOperation {
  const RecordedOperation* recorded = nullptr;
  std::vector<LogRecord> sends;
  std::vector<LogRecord> polls;   // also those of an operation that then failed
  std::vector<std::string> keys;  // of an :assign or a :subscribe
  bool is_malformed = false;      // some part of it was skipped
};

// An operation is a list of [:send key value], [:send key [offset value]] and
// [:poll {key [[offset value] …]}]. Errors: a value that cannot be parsed, with its line.
Result<std::vector<LogOperation>> log_operations(const RecordedHistory& history);

}  // namespace netsplit::check
