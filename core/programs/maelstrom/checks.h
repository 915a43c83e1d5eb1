// The checks from which results_of() makes a verdict. Each adds its anomalies and warnings to the
// results, or the reason why it cannot decide.
#pragma once

#include <set>
#include <string>

#include "core/programs/maelstrom/results.h"

namespace netsplit::maelstrom {

Anomaly& add_anomaly(Results& results, Anomaly::Check check, std::string name,
                     std::string sentence);

// progress_checks.cpp

// Returns the names of the anomalies that only complete final reads could prove.
std::set<std::string> check_final_reads(Results& results, const Journal& journal);
void check_every_request_succeeds(Results& results, const Journal& journal);
void warn_of_standstill(Results& results, const Journal& journal);
void check_availability(Results& results, const Journal& journal, const TestOptions& options);

// history_check.cpp: checks the history as `netsplit judge` does.
void check_history(Results& results, const Journal& journal, const TestOptions& options);

// offset_checks.cpp: the offsets of the kafka workload that a history does not record.
void check_offsets(Results& results, const Journal& journal);

}  // namespace netsplit::maelstrom
