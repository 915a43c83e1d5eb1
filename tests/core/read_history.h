// Reads the text of a history file as the history of an object.
#pragma once

#include <string>
#include <string_view>

#include "core/history/linearizability/history_from_file.h"
#include "core/report/judged_history.h"

namespace netsplit::check {

inline Result<History> read_history(std::string_view text, std::string_view where,
                                    const FileMeaning& meaning = {}) {
  const Result<std::string> decoded = text_of_file(std::string(text), std::string(where));
  if (!decoded) return decoded.failure();
  const Result<RecordedHistory> recorded = read_recorded(decoded.value(), std::string(where));
  if (!recorded) return recorded.failure();
  return history_of_file(recorded.value(), meaning);
}

}  // namespace netsplit::check
