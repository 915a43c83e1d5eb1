// A Traffic or Chaos switch as a line of a schedule: {"at": "3s", "chaos": "4/min"}.
#pragma once

#include "core/scenario/setup_json.h"

namespace netsplit {

// `rate` is the value of the line's action. Requires: `input` has that action.
void read_switch(const JsonCursor& line, const JsonCursor& rate, const SetupNames& names,
                 Input& input);
// "2/s" or "off".
Json switch_rate_json(const Input& input);
// Adds "requests" or "fault_model" to the line, if the switch has a spec.
void write_switch_spec(Json& line, const Input& input, const SetupNames& names);

}  // namespace netsplit
