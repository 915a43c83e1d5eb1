// Compares what a verification has exercised with what the design contains.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/search/fuzz/fuzzer.h"

namespace netsplit {

// A call in the user's code.
struct TriedCall {
  std::string file;  // empty unless the call is in an imported file
  std::int32_t line = 0;
  std::int32_t column = 0;
  std::string code;     // "payments.charge"
  std::string request;  // empty if the call never ran
  // Whether a simulated run had the outcome. An outcome that the model rules out has no entry.
  std::map<fuzz::CallOutcome, bool> outcomes = {};
};

struct Exercised {
  const Scenario& scenario;
  const Session& initial;
  const check::FaultRules& rules;
  const fuzz::ScriptCoverage& coverage;
  Time longest_fault_us = 0;     // that the model allows and the searches can simulate
  Time affordable_fault_us = 0;  // the same without the model
};

struct LongTimer {
  NodeId node;  // nobody for a stored deadline
  Time length_us = 0;
  Phrase name;
};

// "the 5min expiry in cache" for a part, and "the 5min timer in shop" for a service.
Phrase timer_phrase(const Session& run, NodeId node, Time length_us);
// The deadlines that the code seems to compute from a clock, instead of setting a timer.
std::vector<LongTimer> stored_deadlines(const Setup& setup);
// The stored deadlines and the timers of any run that have at least this length, shortest first.
std::vector<LongTimer> long_timers(const Exercised& exercised, Time length_min_us);

// "line 5", or "shop.js:5" in an imported file. Requires: the setup has a script, or `offset` is 0.
Phrase line_phrase(const Setup& setup, std::int64_t offset);

// In the order of the source.
std::vector<TriedCall> tried_calls(const Exercised& exercised);
// Why the runs may not be those of the code as it is written; otherwise empty.
Phrase difference_from_node(const Exercised& exercised);
// Why the property with this index had nothing to check, and what to change; otherwise empty.
Phrase why_vacuous(const Exercised& exercised, std::size_t property);

// Whether every message of every run takes exactly the latency of its link.
bool has_exact_latencies(const Setup& setup, const check::FaultRules& rules);

}  // namespace netsplit
