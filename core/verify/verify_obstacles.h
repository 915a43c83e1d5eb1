// Finds out at the end of a verification why the result for a property could mislead.
#pragma once

#include "core/verify/verify.h"

namespace netsplit {

// Whether a run has violated "no_fault", which voids every pass.
bool has_handler_error(const VerifyReport& report);

// Gives an obstacle to each property that the searches have not really tested. If the runs may
// differ from those in Node.js, it also withdraws the variations and the counterexamples.
// `may_be_masked` says that a cause of a difference can have hidden another cause.
void add_obstacles(VerifyReport& report, const Exercised& exercised, bool may_be_masked);

// Copies the remarks that the report shows, and lists the expected code that no run has reached.
void add_remarks(VerifyReport& report, const fuzz::ScriptCoverage& coverage);

// Notes the clock readings, deadlines and timers that reach beyond the simulated time.
void add_time_caveats(VerifyReport& report, const Exercised& exercised);

}  // namespace netsplit
