// A counterexample as a regression test that follows later changes to its protocol's file.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace netsplit::cli {

// The path of the JavaScript file that `what` is or names, relative to the folder of `out`.
// Errors: there is no such file, or no `out`.
Result<std::string> code_file_for(const std::string& what, const std::string& out);

// The text of `found`. With a `code_file` it names that file instead of holding the code, and
// expects `property` to hold, so that it fails until the protocol is fixed.
std::string counterexample_text(Scenario found, const std::string& property,
                                const std::string& code_file);

}  // namespace netsplit::cli
