// How a live run is doing at one moment, and whether it meets a playground's goal. The result is a
// function of the run up to that moment, so a seek or a share link shows the same status.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "core/run/session.h"
#include "core/run/standing_faults.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// The one view of a script whose `views` function has failed. Its marks and bars are then unknown.
inline constexpr std::string_view error_view_title = "Error in the views";

// A violation, a period in which a node is blocked, or a period in which a client is not served.
struct Incident {
  LiveStatus kind{};
  Time from_us = 0;
  Time to_us = never_us;  // while it lasts; a violation ends when it begins
  NodeId node;
  Phrase sentence;
  std::optional<std::size_t> property;  // set if this is the first violation of that property
  Phrase label = {};                    // a few words, if the protocol has marked the incident
};

struct LiveReport {
  LiveStatus status = LiveStatus::working;  // never `prevented`
  std::vector<Incident> incidents;          // the recent ones, by their beginning
  std::optional<Incident> cause;            // of the status; empty while it is `working`
  bool is_total_outage = false;             // no client is served
  StandingFaults faults;

  const Incident* latest(LiveStatus kind) const;
};

// A run at the time `now_us`, which may lie between the session's last step and its next one. The
// trace may reach beyond that moment.
struct RunMoment {
  const Scenario& scenario;
  const Session& session;
  const Trace& trace;
  const viz::Views& views;
  Time now_us;
};

// One second of playback at the scenario's own speed, in simulated time.
inline Time playback_second_us(const Scenario& scenario) { return scenario.speed_ppm; }

// The views that a playground's stage shows of this session.
viz::Views stage_views(const Scenario& scenario, const Session& session, const Trace& trace);

// Violations are those of the claimed properties, and the views' bad marks. A node is blocked
// during a bad bar. A client is not served once a request times out or takes three times as long as
// usual, or two requests in a row fail.
LiveReport assess(const RunMoment& run);

// What a goal may ask for that the run alone does not show.
struct GoalEvidence {
  bool is_prevented = false;            // a trial of the remedy has held; see remedy_trial.h
  std::optional<EventOrder> pair = {};  // of the two selected events
};

// A falsely ordered pair is also concurrent.
bool is_ordered_as(std::optional<EventOrder> found, EventOrder wanted);

// The status `working` requires that some trouble has ended or was prevented, and that no fault
// lasts.
bool meets_goal(const Goal& goal, const RunMoment& run, const LiveReport& report,
                const GoalEvidence& evidence = {});

}  // namespace netsplit
