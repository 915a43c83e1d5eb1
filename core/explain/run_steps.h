// Groups the events of a trace into the steps that a reader follows: a handler's call, a fault, or
// a message that does not arrive.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/row_text.h"
#include "core/explain/explanation.h"
#include "core/run/narration.h"
#include "core/run/session.h"

namespace netsplit::explain {

inline constexpr std::size_t no_step = SIZE_MAX;
// A run with at most so many steps is listed completely.
inline constexpr std::size_t short_run_steps_max = 24;

struct RunStep {
  using Kind = ExplainedStep::Kind;
  Kind kind{};
  EventIndex event = no_event;
  NodeId node;                  // whose state the step can change, or nobody
  std::size_t cause = no_step;  // the step that sent the message or set the timer
  std::vector<EventIndex> sent;
  bool is_duplicate = false;
  bool is_altered = false;
  bool is_delayed = false;  // by a fault
  bool is_fault = false;    // the step is a fault, or one has struck its message
  bool is_late = false;     // overtaken, or held up for long or while a timer fired
  bool is_cause = false;    // it can have influenced the outcome
  bool is_evidence = false;
  bool advances_handler = false;  // it starts, resumes or ends an async handler of a script
  bool is_ignored = false;        // the handler is known to have changed no field and sent nothing
  std::vector<EventIndex> operations;  // the invocations and completions that it made
  std::vector<FieldChange> changes;
  std::vector<std::int64_t> awaited_lines;  // of a script's node that a fault strikes
  std::vector<HandlerNote> notes;           // of a script's handler

  bool is_message() const { return kind <= Kind::in_flight; }
  bool is_injected() const { return kind >= Kind::fault && kind <= Kind::network; }
};

// The steps of the trace's events before `end`, in order.
std::vector<RunStep> steps_of(const Trace& trace, EventIndex end, const Setup& setup);

// The schedule entry that made a change to the links' settings, or null.
const Input* link_entry_of(const Setup& setup, const Event& event);

// Marks the steps that show the violation, and those of the nodes that can have influenced them.
// In a short run, or without a witness that names nodes, every step counts as a cause.
void mark_causes(std::vector<RunStep>& steps, const Trace& trace, const PropertyState* violated);

}  // namespace netsplit::explain
