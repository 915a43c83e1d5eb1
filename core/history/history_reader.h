// What a test recorded: who asked for what, what was answered, and what was broken meanwhile.
// Values stay the text that they were written as until something judges them.
//
// Read are Jepsen's history.edn, history.txt, jepsen.log and the lines of its console, Maelstrom's
// the same, maps with the same keys in JSON, CSV with a header, and the operation logs of etcd's
// robustness tests. What stands above the first operation, and what a log says between them, is
// passed over. docs/judging.md shows them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/history/edn.h"
#include "core/history/history_warnings.h"
#include "core/run/operation.h"

namespace netsplit::check {

// A part of the history's text; of size 0 when there is none.
struct Span {
  std::uint32_t from = 0;
  std::uint32_t size = 0;
  bool empty() const { return size == 0; }
};

struct RecordedOperation {
  std::int32_t client = 0;    // a place in `clients`
  std::int32_t function = 0;  // a place in `functions`
  Outcome outcome = Outcome::unknown;
  bool final = false;  // marked as one that looks at the end of the test
  // The file has only its answer: what was asked is taken from it.
  bool begins_unseen = false;
  Span key;
  Span asked;  // the value of the invocation
  Span answered;
  Span error;
  std::int64_t invoked = 0;  // places in the file, or times where it says them for both
  std::int64_t completed = 0;
  std::int64_t line = 0;  // of the invocation
  std::int64_t answer_line = 0;
};

// Something that the test did to the system: a partition, a kill.
struct RecordedFault {
  std::string what;
  Span value;
  std::int64_t at = 0;
  std::int64_t line = 0;
};

struct RecordedHistory {
  std::string text;
  std::string where;  // the file's name, for messages
  std::vector<std::string> clients;
  std::vector<std::string> functions;
  std::vector<RecordedOperation> operations;  // by `invoked`
  std::vector<RecordedFault> faults;
  // The source says of a read what was not there (nil), and that a compare-and-set that failed
  // found another value: the logs that Porcupine is tested with. Jepsen's own files say neither.
  bool says_absent = false;
  HistoryWarnings warnings;

  std::string_view text_of(Span span) const {
    return std::string_view(text).substr(span.from, span.size);
  }
  // nil where there is none.
  Result<Datum> value(Span span, std::int64_t line) const;
  const std::string& function_of(const RecordedOperation& operation) const {
    return functions[static_cast<std::size_t>(operation.function)];
  }
  Error fault(std::int64_t line, std::string what) const {
    return fault_at(where, line, std::move(what));
  }
};

// Whether any of it begins as an operation of a form that is read.
bool has_operation(std::string_view text);

// Requires: plain text (text_of_file). Errors: start with `where:line:` and say what was found and
// what was expected.
Result<RecordedHistory> read_recorded(std::string text, std::string where);

}  // namespace netsplit::check
