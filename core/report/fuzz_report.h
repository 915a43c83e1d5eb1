// The fuzzer's report, for people and as JSON.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/report/check_report.h"
#include "core/verify/drivers/fuzz_search.h"

namespace netsplit {

// "message Vote, timer retry", or "none".
Phrase handlers_phrase(const std::vector<fuzz::Handler>& handlers);

Phrase fuzz_headline(const FuzzOutcome& outcome);
std::vector<CoverageLine> fuzz_coverage(const FuzzOutcome& outcome, std::int64_t elapsed_ms);

// One JSON document, described in docs/output-formats.md.
std::string fuzz_json(const FuzzOutcome& outcome);

}  // namespace netsplit
