#include "ui/playground/story_status.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "ui/panels/panels.h"
#include "ui/panels/playground_picture.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// In seconds of playback.
constexpr Time verdict_shown_s = 6;
constexpr Time fault_shown_s = 4;

std::string price_text(const TrialCase& trial) {
  if (trial.failed_requests > 0) {
    return translated(plural(static_cast<std::uint64_t>(trial.failed_requests),
                             "The price: {} request did not succeed.",
                             "The price: {} requests did not succeed."));
  }
  const bool is_slower =
      trial.latency_without_us > 0 && trial.latency_with_us > trial.latency_without_us / 10 * 11;
  if (!is_slower) return {};
  return t("The price: a request takes {} instead of {}.",
           {clock_text(trial.latency_with_us, 2), clock_text(trial.latency_without_us, 2)});
}

// The verdict gives way to later trouble, and to the status of a run that plays on.
std::optional<StoryStatus> trial_status(const Scene& scene, const Story& story) {
  const Outcomes* outcomes = story.outcomes(scene);
  const bool is_pending = outcomes == nullptr || outcomes->trial.verdict == TrialVerdict::pending;
  if (is_pending && story.is_replaying()) {
    return StoryStatus{story.report().status, viz::Status::plain, std::string(t("Replaying")),
                       t("Your faults strike again, this time with {}.", {remedy_name(scene)})};
  }
  if (is_pending) return std::nullopt;
  const TrialCase& trial = outcomes->trial;
  const bool is_switched_on = scene.scenario.playground->remedy->changes.empty();
  const Time second_us = playback_second_us(scene.scenario);
  const Time shown_us = is_switched_on ? verdict_shown_s * second_us : second_us;
  const std::optional<Incident>& cause = story.report().cause;
  const Time since_us = scene.timeline->cursor_us() - trial.to_us;
  if (since_us > shown_us || (since_us > second_us / 2 && cause && cause->from_us > trial.to_us))
    return std::nullopt;
  if (trial.verdict == TrialVerdict::untested) {
    return StoryStatus{story.report().status, viz::Status::plain, std::string(t("Not tested")),
                       translated(trial.sentence)};
  }
  if (trial.verdict == TrialVerdict::failed) {
    return StoryStatus{trial.harm.kind, viz::Status::bad,
                       t("Not stopped by {}", {remedy_name(scene)}), translated(trial.sentence)};
  }
  return StoryStatus{LiveStatus::prevented, viz::Status::good,
                     t("Stopped by {}", {remedy_name(scene)}),
                     trial.sentence.empty() ? std::string(t("The same faults did no harm."))
                                            : translated(trial.sentence),
                     price_text(trial)};
}

// The faults up to the cursor.
struct FaultHistory {
  std::optional<Time> lasting_since_us;  // of the latest fault that is still in effect
  Time disturbed_until_us = -1;
  std::string sentence;  // about the latest fault
};

FaultHistory fault_history(Scene& scene) {
  const Time now_us = scene.timeline->cursor_us();
  FaultHistory faults;
  for (const FaultSpan& span : scene.views.faults()) {
    if (span.from_us > now_us || span.kind == FaultSpan::Kind::link_change) continue;
    if (span.to_us > now_us) faults.lasting_since_us = span.from_us;
    faults.disturbed_until_us = std::max(faults.disturbed_until_us, std::min(span.to_us, now_us));
    faults.sentence = t("Fault: {}.", {fault_span_label(scene.session(), span)});
  }
  Time latest_us = 0;
  for (const FeedEntry& entry : scene.feed.latest(*scene.timeline, 24)) {
    if (entry.kind != FeedEntry::Kind::fault) continue;
    faults.sentence = feed_text(scene, entry);
    latest_us = entry.at_us;
    faults.disturbed_until_us = std::max(faults.disturbed_until_us, latest_us);
    if (now_us - latest_us < fault_shown_s * playback_second_us(scene.scenario))
      faults.lasting_since_us = latest_us;
  }
  const auto has_wrong_clock = [](const NodeShown& node) { return node.has_wrong_clock(); };
  if (!faults.lasting_since_us &&
      std::any_of(scene.moment.nodes.begin(), scene.moment.nodes.end(), has_wrong_clock))
    faults.lasting_since_us = latest_us;
  return faults;
}

// Green needs more than the absence of trouble: the picture must have no warning either, and one
// quiet run says little about a user's own design.
StoryStatus calm_status(const Scene& scene, StoryStatus status) {
  const viz::DataView* view = pictured_view(scene);
  const bool has_warning = view != nullptr && view->note_status >= viz::Status::warning;
  if (has_warning && status.status == LiveStatus::working) status.sentence = view->note;
  if (has_warning || code_of(scene) != nullptr) status.tone = viz::Status::plain;
  return status;
}

StoryStatus recovered_status(Scene& scene, const Incident& cause) {
  if (cause.kind == LiveStatus::violated) {
    const std::string quiet = clock_text(scene.timeline->cursor_us() - cause.to_us, 0);
    return {LiveStatus::recovered, viz::Status::plain, t("No violation for {}", {quiet}),
            t("At {}: {}", {clock_text(cause.from_us, 1), translated(cause.sentence)})};
  }
  const std::string name = scene.session().node_name(cause.node);
  const bool has_newer_fault = fault_history(scene).lasting_since_us > cause.from_us;
  return calm_status(
      scene, {LiveStatus::recovered, has_newer_fault ? viz::Status::plain : viz::Status::good,
              std::string(t("Recovered")),
              cause.kind == LiveStatus::blocked ? t("{} is no longer blocked.", {name})
                                                : t("The requests of {} succeed again.", {name})});
}

// The status stays open while a fault lasts, or a request that it may have disturbed is pending.
StoryStatus working_status(Scene& scene) {
  constexpr Time pending_searched_s = 60;
  const FaultHistory faults = fault_history(scene);
  const std::vector<OperationRecord> recent = scene.session().history_since(
      scene.timeline->cursor_us() - pending_searched_s * playback_second_us(scene.scenario));
  const bool is_waiting =
      std::any_of(recent.begin(), recent.end(), [&](const OperationRecord& one) {
        return one.outcome == Outcome::pending && one.invoked_us <= faults.disturbed_until_us;
      });
  if (!faults.lasting_since_us && !is_waiting) {
    const bool is_brief = scene.places.form == Form::narrow;
    return calm_status(scene, {LiveStatus::working, viz::Status::good, std::string(t("Working")),
                               std::string(is_brief ? "" : t("No safety property is violated."))});
  }
  const bool is_served = std::any_of(recent.begin(), recent.end(), [&](const OperationRecord& one) {
    return one.outcome == Outcome::ok && faults.lasting_since_us &&
           one.invoked_us > *faults.lasting_since_us;
  });
  return {LiveStatus::working, viz::Status::plain,
          std::string(is_served ? t("Still serving requests") : t("A fault has struck")),
          faults.sentence};
}

}  // namespace

std::string remedy_name(const Scene& scene) {
  return std::string(translated(scene.scenario, scene.scenario.playground->remedy->name));
}

StoryStatus story_status(Scene& scene, const Story& story) {
  if (std::optional<StoryStatus> status = trial_status(scene, story)) return *status;
  const LiveReport& report = story.report();
  if (!report.cause) return working_status(scene);
  const Incident& cause = *report.cause;
  if (report.status == LiveStatus::recovered) return recovered_status(scene, cause);
  StoryStatus status{report.status, viz::Status::warning, {}, translated(cause.sentence)};
  if (report.status == LiveStatus::violated) {
    status.tone = viz::Status::bad;
    status.headline = report.count(LiveStatus::violated) > 1 ? t("Violated again") : t("Violated");
  } else if (report.status == LiveStatus::blocked) {
    status.headline = t("Blocked");
  } else if (report.is_total_outage) {
    status.headline = t("Unavailable");
  } else {
    status.headline = t("Unavailable for {}", {scene.session().node_name(cause.node)});
  }
  return status;
}

}  // namespace netsplit::ui
