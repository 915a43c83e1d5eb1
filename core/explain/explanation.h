// The steps that explain a run or one of its violations: the calls of a script that awaits them,
// and otherwise messages. Reports, the sequence diagram and its exports all show this explanation.
// See docs/counterexamples.md.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/phrase.h"
#include "core/run/session.h"

namespace netsplit {

// For a design that was built from a candidate's steps: the step that each line belongs to.
using StepNumbers = std::map<std::int64_t, std::size_t>;

struct ExplainedCall {
  EventIndex send = no_event;
  std::size_t step_number = 0;  // see StepNumbers; 0 if it has none
  bool is_commit = false;
  bool is_uncommitted_write = false;
};

// A call inside a transaction that is shown as one step.
struct ExplainedStatement {
  Phrase place;
  Phrase call;  // with its result
};

struct ExplainedStep {
  enum class Kind : std::uint8_t {
    message,    // is received
    lost,       // a message
    in_flight,  // a message that others have long waited for, and that has not arrived
    timer,
    request,
    operation,  // a recorded client invokes an operation
    fault,      // of a node
    recovery,   // a node resumes, restarts or joins
    network,
    silent,  // a start, or a recorded send with an unknown cause; it only orders other steps
  };
  Kind kind{};
  EventIndex event = no_event;
  std::uint64_t run_step = 0;  // the simulator's step
  Time at_us = 0;
  std::size_t node = 0;  // an index into Explanation::nodes; the receiver of a message
  Phrase sentence;
  std::vector<Phrase> changes;      // of the node's fields and operations
  bool is_evidence = false;         // the violation is about this step
  bool stops_node = false;          // a pause, a crash or a departure
  bool heals = false;               // of a change to the network
  Phrase skipped;                   // the steps that were left out before this one, if several were
  bool is_fault = false;            // Explanation::faults counts it
  int line = 0;                     // in the user's main file; 0 if there is none
  Phrase place;                     // "line 14" or "shop.js:14", also for an imported file
  std::vector<std::string> output;  // the lines that console.log printed
  Phrase plain;                     // a sentence without code; empty unless the steps are calls
  Phrase note;                      // for the node's card, if the trace does not show the step
  std::string expired;              // the key, lock or column whose time has run out
  std::vector<ExplainedCall> calls;    // the step's call, and its statements
  std::optional<std::size_t> handler;  // of `node`; an index into Explanation::handlers

  // The rest describes a message, or a call with its result.
  std::size_t sender = 0;
  Phrase message;  // with its fields
  Phrase fate;     // "duplicate", "lost: the link is cut"; empty for an ordinary delivery
  // The number of listed steps up to its sending. Set only if the message is late, or if its sender
  // took a listed step while it was in flight; otherwise it can be drawn as arriving at once.
  std::optional<std::size_t> sent_after;
  bool is_late = false;
  bool is_response = false;
  bool is_code = false;  // `message` is JavaScript
  std::optional<std::size_t> sender_handler;
  std::vector<Phrase> sender_changes;  // when the result arrives
  std::vector<ExplainedStatement> statements;
  std::optional<std::size_t> first_half;  // the step in which this delayed call was sent

  bool is_message() const { return kind <= Kind::in_flight; }
};

// One execution of a service's handler, or one round of a background loop.
struct ExplainedHandler {
  std::size_t node = 0;
  std::string name;  // "Order", or "Order #2" if the node runs it several times
  std::size_t first_step = 0;
  std::size_t last_step = 0;
  std::size_t color = 0;  // counts from 0; the rounds of a loop share it
};

struct SourceLine {
  std::string file;  // empty for the main file
  int number = 0;
  std::string text;
  bool is_unreached = false;  // it has a call that a run with a liveness violation never makes
};

struct Explanation {
  std::vector<std::string> nodes;  // those that the steps involve; clients first and stores last
  std::vector<ExplainedStep> steps;
  std::string property;      // the violated one; empty if there is none
  bool misses_goal = false;  // that property is one of reachability
  Phrase requirement;        // that property in plain words, if the caller has them
  Phrase why;
  Advice advice;
  Phrase headline;                   // what went wrong, or that nothing did
  Phrase faults;                     // "It takes one fault: the response to line 14 is lost."
  std::vector<Phrase> brief_faults;  // the first faults, each as a short clause
  std::vector<int> fault_lines;      // that the faults strike or follow, and the violating call's
  std::vector<ExplainedHandler> handlers;
  std::vector<SourceLine> code;    // the methods that make the listed calls
  Phrase ending;                   // how a run ends that violates a liveness property or a budget
  Phrase left_out;                 // empty if every step is listed
  std::optional<Time> decided_us;  // of a safety violation, or of reaching a goal
  std::size_t run_steps = 0;       // before any was left out
};

struct ExplainOptions {
  enum class Detail : std::uint8_t {
    calls,          // a run without awaited calls gets `main_messages`
    main_messages,  // the messages that matter most
    every_message,
  };
  Detail detail = Detail::calls;
  std::string file = {};  // the name of the script's main file, if it is known
  std::optional<StepNumbers> step_numbers = {};  // the text then names steps instead of lines
};

// Returns the run as it was before the given time, or at any earlier point.
using SessionBefore = std::function<std::unique_ptr<Session>(Time)>;

// Explains the violation, or without one the run up to `last_step`. `run` has recorded `trace`.
// Cost: linear in the trace, plus a few replays from `session_before`.
Explanation explain_run(const Session& run, const Trace& trace, const PropertyState* violated,
                        std::uint64_t last_step, const SessionBefore& session_before,
                        const ExplainOptions& options = {});

// Simulates the run from `initial`. If it does not violate the property, the whole run is
// explained.
Explanation explain_run(const Session& initial, std::string_view property,
                        const ExplainOptions& options = {});

// The lines below a step: the statements of a transaction, the changes, and the console's output.
std::vector<Phrase> step_details(const Explanation& explanation, const ExplainedStep& step);
// For each step, its time and sentence, and its details as one phrase.
std::vector<Phrase> timed_sentences(const Explanation& explanation);
std::vector<Phrase> joined_changes(const Explanation& explanation);

// "1.500 s", or "1.500001 s": a counterexample can depend on a single microsecond.
std::string exact_time(Time at_us);

}  // namespace netsplit
