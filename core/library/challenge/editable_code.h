// The regions of a challenge's script that the player may edit. A region lies inside a class,
// between the lines "// BEGIN your code" and "// END your code".
//
// A region may contain only methods and fields with literal values. None of the player's code can
// then run before the interpreter freezes the script's objects, so that code cannot alter the
// challenge's properties, its other roles or JavaScript's built-in objects.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "core/base/phrase.h"

namespace netsplit::challenge {

std::size_t count_editable_regions(std::string_view source);

// Requires: there is one text for each region.
std::string with_regions(std::string_view source, std::span<const std::string> texts);

// The script without the arguments `{ why: … }` of its properties. Solutions that were saved before
// a challenge gained these sentences are edits of this text.
std::string without_witness_options(std::string_view source);

// Why `source` is not an allowed edit of `original`, starting with its line; empty if it is.
// White space may differ outside the regions.
Phrase forbidden_edit(std::string_view original, std::string_view source);

// `original` with the regions of `source`. Only this text may be graded, because white space can
// change a script's meaning, as after `return`. Requires: the edit is allowed.
std::string with_regions_of(std::string_view original, std::string_view source);

}  // namespace netsplit::challenge
