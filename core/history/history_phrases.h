// Phrases that the reports of all history checkers share.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "core/base/phrase.h"

namespace netsplit::check {

// "process 2" can be translated; any other name is verbatim.
Phrase client_phrase(std::string_view name);

// "line 7, process 2: read 3"
Phrase operation_on_line(std::int64_t line, std::string_view client, std::string_view operation);

// A copy that names operations and clients in place of their lines and process numbers.
using NameOfNumber = std::function<std::string(std::int64_t)>;
Phrase with_names(const Phrase& whole, const NameOfNumber& operation_on_line,
                  const NameOfNumber& client_of_process);

// A copy in which `filter` has been applied to every text except the format strings. Use it to
// clean what came from a file.
Phrase with_filtered_texts(const Phrase& whole, std::string (*filter)(std::string_view));

}  // namespace netsplit::check
