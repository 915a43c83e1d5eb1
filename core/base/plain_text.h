// Text files as editors and shells save them, converted to the one form that the parsers read.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace netsplit {

// UTF-8 without a byte-order mark, with "\n" in place of "\r\n" and of a lone "\r". The bytes are
// UTF-16 if they begin with its byte-order mark, and otherwise UTF-8.
// Errors: the bytes are not text in that encoding. The message begins with `where`.
Result<std::string> plain_text(std::string bytes, std::string_view where);

}  // namespace netsplit
