// Advice for code that was written for Node.js or TypeScript, or pasted from a document.
#pragma once

#include <string_view>

#include "core/script/interpreter/source_text.h"

namespace netsplit::script {

// Returns a better explanation of why the script does not load, or else `fault`.
Fault with_likely_cause(const SourceText& source, Fault fault);

// What to write instead of a global name that only other hosts define; empty for any other name.
std::string_view replacement_for_global(std::string_view name);

// Whether JavaScript itself throws errors of this name.
bool is_built_in_error_name(std::string_view name);

}  // namespace netsplit::script
