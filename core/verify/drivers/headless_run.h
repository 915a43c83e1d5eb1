// Runs a scenario to its end without a window, and compares its properties with what it expects.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/run/session.h"
#include "core/scenario/scenario.h"

namespace netsplit {

struct JudgedProperty {
  PropertyState state;
  std::optional<PropertyStatus> expected;  // what the scenario's `expect` says, if anything
  bool as_expected = true;
  // The scenario expects a violation and has no id, like those that sweep, check and shrink write.
  // A library experiment, which has an id, demonstrates its violation instead.
  bool is_recorded_violation = false;
};

// Errors: `expect` names a property that the protocol does not have; as check_lesson.
// A property that `expect` does not name is as expected unless it is claimed, violated, and
// an *always* or a *finally* of a user's own protocol.
Result<std::vector<JudgedProperty>> judge(const Scenario& scenario, const Session& session);

// The outcome of a run or a search, from which headlines, exit statuses and JSON follow. One
// unexpected violation decides it, even if a limit left other properties undecided.
enum class RunVerdict : std::uint8_t { as_expected, not_as_expected, undecided };
RunVerdict verdict_on(const std::vector<JudgedProperty>& properties);

// The name of a C++ protocol, or the title of a JavaScript one.
std::string protocol_label(const Setup& setup);

struct HeadlessRun {
  std::unique_ptr<Session> session;  // at its end
  Trace trace;                       // the last `events_max` events at least
  std::vector<JudgedProperty> properties;
  // Of the scenario's lesson (core/scenario/lessons/lesson_reader.h), where somebody has asked for
  // them.
  std::optional<std::vector<std::string>> lesson_flaws;
};

// Called after each step that made events; `from` is the first of them.
using OnEvents = std::function<void(const Session&, const Trace&, EventIndex from)>;

// Errors: as make_session and judge; nothing has run then.
Result<HeadlessRun> run_headless(const Scenario& scenario, const OnEvents& on_events = {},
                                 std::int64_t events_max = 1 << 19);

}  // namespace netsplit
