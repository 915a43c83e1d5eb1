// The common parts of error messages about a user's input.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "core/base/phrase.h"

namespace netsplit {

// Whether the text contains C0, DEL or C1 characters, which would let a file or a link control a
// terminal. With `lines`, newlines and tabs are allowed.
bool has_control_characters(std::string_view text, bool lines);

// A user's text for use in a sentence: quoted, shortened, and without control characters.
Phrase quoted_phrase(std::string_view text);
inline std::string in_quotes(std::string_view text) { return quoted_phrase(text).english(); }

// `expected one of "a", "b"`, or `did you mean "a"?` if a candidate is similar to the name.
Phrase expected_names(std::string_view name, std::span<const std::string> candidates);

// `there is no node "alcie"; did you mean "alice"?`, where `kind` is phrase("node").
Phrase unknown_name(Phrase kind, std::string_view name, std::span<const std::string> candidates);

}  // namespace netsplit
