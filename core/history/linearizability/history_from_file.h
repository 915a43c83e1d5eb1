// A recorded file as the history of an object that clients share. Operations are `read` (`get`),
// `write` (`put`), `append`, `cas`, `acquire` (`lock`), `release` (`unlock`), `add`, `remove`,
// `contains`, `enqueue`, `dequeue` and `drain`; transactions of reads and writes are on several
// registers at once.
#pragma once

#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/history/history_reader.h"
#include "core/history/linearizability/linearizability.h"

namespace netsplit::check {

struct FileMeaning {
  std::optional<ObjectKind> object;  // guessed from the operations unless given
  // What a register holds at first, as it would stand in the file; empty: nothing. For registers
  // with keys also a map from keys to values.
  std::string initial;
  // A `cas` that failed found another value. Otherwise it did not happen, and says nothing.
  bool failed_cas_looked = false;
  bool starts_empty = false;  // a read of nil observes that there is no value
};

// Places are line numbers of the file. Errors: start with `where:line:` and say what was found and
// what was expected.
Result<History> history_of_file(const RecordedHistory& recorded, const FileMeaning& meaning = {});

}  // namespace netsplit::check
