// Describes steps as messages, timers and faults.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/explain/design_source.h"
#include "core/explain/run_steps.h"

namespace netsplit::explain {

// The steps of a run, with all that their descriptions refer to.
struct InspectedRun {
  const Session& session;
  const Trace& trace;
  DesignSource source;
  std::vector<RunStep> steps;
  std::size_t first_inspected = 0;

  const Event& event_of(std::size_t step) const { return trace[steps[step].event]; }
};

// In the results of these functions, `node` and `sender` are still node ids, and not columns.
ExplainedStep describe_step(const InspectedRun& run, std::size_t index);
// Fills in the steps, and says what was left out. Requires: `selected` is ascending.
void describe_messages(const InspectedRun& run, std::span<const std::size_t> selected,
                       Explanation& explanation);

// The step's field changes and operations.
std::vector<Phrase> changes_of(const InspectedRun& run, std::size_t index);
// The lines that the step's handler printed.
std::vector<std::string> output_of(const InspectedRun& run, std::size_t index);
// The message with its fields. Requires: the step is a message.
Phrase message_of(const InspectedRun& run, std::size_t index);

}  // namespace netsplit::explain
