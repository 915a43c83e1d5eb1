// The outcome of a run, a check or a sweep. Headlines, exit statuses and JSON follow from it.
#pragma once

#include <cstdint>
#include <vector>

#include "core/search/headless_run.h"

namespace netsplit {

// One violation that was not expected decides it, however much else a limit left open.
enum class RunVerdict : std::uint8_t { as_expected, not_as_expected, undecided };
RunVerdict verdict_on(const std::vector<JudgedProperty>& properties);

}  // namespace netsplit
