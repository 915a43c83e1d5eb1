// A scenario's "workload" as JSON. docs/formats.md describes the keys.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/run/generator_switch.h"
#include "core/scenario/setup_json.h"

namespace netsplit {

// Rates and random arguments, which a Traffic switch also has: "15/s", {"count_from": 1}.
Result<Rate> parse_rate(std::string_view text);
Rate read_rate(const JsonCursor& at);
std::string rate_text(Rate rate);
RandomArgument read_random_argument(const std::string& name, const JsonCursor& at);
Json random_argument_json(const RandomArgument& argument);

std::vector<RandomRequests> read_workload(const JsonCursor& at, SetupNames& names);
Json workload_json(const std::vector<RandomRequests>& workload, const SetupNames& names);

}  // namespace netsplit
