#include "ui/playground/story_status.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "ui/panels/panels.h"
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
  if (scene.timeline->cursor_us() > trial.to_us + shown_us ||
      (cause && cause->from_us > trial.to_us))
    return std::nullopt;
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

StoryStatus recovered_status(const Scene& scene, const Incident& cause) {
  if (cause.kind == LiveStatus::violated) {
    const std::string quiet = clock_text(scene.timeline->cursor_us() - cause.to_us, 0);
    return {LiveStatus::recovered, viz::Status::plain, t("No violation for {}", {quiet}),
            t("At {}: {}", {clock_text(cause.from_us, 1), translated(cause.sentence)})};
  }
  const std::string name = scene.session().node_name(cause.node);
  return {LiveStatus::recovered, viz::Status::good, std::string(t("Recovered")),
          cause.kind == LiveStatus::blocked ? t("{} is no longer blocked.", {name})
                                            : t("The requests of {} succeed again.", {name})};
}

// A fault leaves the status open until a request that began after it has succeeded.
StoryStatus working_status(Scene& scene) {
  const Time now_us = scene.timeline->cursor_us();
  std::optional<Time> fault_us;
  for (const FaultSpan& span : scene.views.faults()) {
    const bool lasts = span.from_us <= now_us && now_us < span.to_us;
    if (lasts && span.kind != FaultSpan::Kind::link_change) fault_us = span.from_us;
  }
  std::string fault;
  for (const FeedEntry& entry : scene.feed.latest(*scene.timeline, 8)) {
    if (entry.kind != FeedEntry::Kind::fault) continue;
    fault = feed_text(scene, entry);
    if (now_us - entry.at_us < fault_shown_s * playback_second_us(scene.scenario))
      fault_us = entry.at_us;
  }
  if (!fault_us) {
    // One quiet run says little about a user's own design.
    const viz::Status tone = code_of(scene) == nullptr ? viz::Status::good : viz::Status::plain;
    return {LiveStatus::working, tone, std::string(t("Working")),
            std::string(scene.places.form == Form::narrow ? "" : t("No guarantee is violated."))};
  }
  const std::vector<OperationRecord> later = scene.session().history_since(*fault_us);
  const auto has_succeeded = [](const OperationRecord& one) { return one.outcome == Outcome::ok; };
  const bool is_served = std::any_of(later.begin(), later.end(), has_succeeded);
  return {LiveStatus::working, viz::Status::plain,
          std::string(is_served ? t("Still serving requests") : t("A fault has struck")), fault};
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
