// A file that is a protocol: JavaScript, with the scenario that it brings with it.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// Whether a text is a script, and no JSON.
bool is_javascript(std::string_view text);

// The scenario that a script declares; where it has none, one node of each role for ten seconds.
// Errors: what is wrong in the script or in its scenario, and where.
Result<Scenario> scenario_of_script(std::string_view source, std::string_view where);

// The same run with this source for its protocol, and with what has changed in the source's own
// scenario. Where the two do not fit together it is that scenario alone, and `lost` is set.
// Errors: as above, or after "run: " what the run names and the source does not have.
Result<Scenario> with_script(const Scenario& scenario, std::string_view source,
                             bool* lost = nullptr);

// A scenario's file may name its script's, which lies beside it: "code": {"file": "lock.js"}. Gives
// the text with the script in place of the name; any other text as it is.
// Errors: as `read`, which is asked for the file.
using ReadBeside = std::function<Result<std::string>(const std::string& name)>;
Result<std::string> with_script_beside(std::string text, std::string_view where,
                                       const ReadBeside& read);

}  // namespace netsplit
