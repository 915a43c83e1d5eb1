// Which parts of a script's text identify it in sweep files and checkpoints.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/run/setup.h"

namespace netsplit {

// The code without its views, and with the released wording of the library's descriptions. Neither
// can change a run, so a sweep or a check resumes after they were edited.
Code identifying_code(const Code& code);

// The FNV-1a hash by which the tables of reworded lines and corrected scripts are keyed.
std::uint64_t code_hash(std::string_view text);

// Whether this is a script of the library whose behaviour was corrected after a release. Saved
// searches of its earlier text cannot be resumed.
bool was_corrected(const Code& code);

}  // namespace netsplit
