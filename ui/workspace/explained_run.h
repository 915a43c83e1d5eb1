// The explanation that the sequence diagram shows, and the commands that open, step through and
// export it.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/explain/explanation.h"

namespace netsplit {
struct Scenario;
class Timeline;
}  // namespace netsplit

namespace netsplit::ui {

struct Scene;
struct Workspace;

// The violation that the run is about, as far as the run has been simulated. May be null.
const PropertyState* explained_violation(const Scene& scene);
// Whether the scenario is a run that a search has found.
bool is_counterexample(const Scenario& scenario);

// Explains the violation that the run is about, or else the run up to the cursor.
Explanation explanation_of(const Scene& scene);
Explanation explanation_of(const Scene& scene, const PropertyState* violated,
                           ExplainOptions options);

// Explains the trace, which is the timeline's own or an altered copy, up to `last_step`.
Explanation explain_timeline(const Timeline& timeline, const Trace& trace,
                             const PropertyState* violated, std::uint64_t last_step,
                             const ExplainOptions& options = {});
// Opens the sequence diagram if the run is a counterexample or a failing recording.
void open_on_violation(Workspace& workspace);
void open_sequence(Workspace& workspace);
// Keeps an open diagram in step with the run. Call this once in each frame.
void follow_sequence(Workspace& workspace);
std::size_t sequence_row_count(const Explanation& explanation);
// Moves the cursor to the step. The row after the last step is the violation.
void select_sequence_row(Workspace& workspace, std::size_t row);

namespace actions {
Status show_sequence(Workspace& workspace, std::string_view argument);
Status show_every_message(Workspace& workspace, std::string_view argument);
Status go_to_sequence_step(Workspace& workspace, std::string_view argument);
Status copy_for_issue(Workspace& workspace, std::string_view argument);
}  // namespace actions

}  // namespace netsplit::ui
