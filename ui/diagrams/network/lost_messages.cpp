#include "ui/diagrams/network/lost_messages.h"

#include <algorithm>

#include "ui/analysis/lesson_detail.h"
#include "ui/workspace/live.h"
#include "ui/workspace/open_run.h"

namespace netsplit::ui {
namespace {

constexpr double mark_life = 3;  // in seconds of playing, or in steps by hand
constexpr EventIndex loss_events_searched = 4'000;
constexpr std::size_t loss_marks_max = 48;

float travelled_part(const Timeline& timeline, const Event& loss) {
  if (loss.loss == LossReason::receiver_down || loss.loss == LossReason::receiver_absent) return 1;
  if (loss.loss == LossReason::sender_down) return 0;
  const Trace& trace = timeline.trace();
  if (loss.loss != LossReason::dropped || loss.cause < trace.first()) return 0.5f;
  // The trace does not say when the message was due, so the link's base latency stands in.
  const Time flown_us = loss.at_us - trace[loss.cause].at_us;
  const Time latency_us = timeline.session().link_spec(loss.node, loss.peer).latency.base_us;
  if (flown_us <= 0 || latency_us <= 0) return 0.5f;
  return std::min(0.9f, static_cast<float>(flown_us) / static_cast<float>(latency_us));
}

// A mark must not suggest a fault that is over.
bool is_outdated(const OpenRun& run, const Event& loss) {
  const Session& session = run.session();
  if (is_hidden_message(run.moment.detail(), session.protocol().messages[loss.label].name))
    return true;
  if (loss.loss == LossReason::cut) return session.link(loss.node, loss.peer) != LinkState::cut;
  return loss.loss == LossReason::receiver_down &&
         session.node_condition(loss.peer) != Condition::down;
}

}  // namespace

std::vector<LostMessage> recent_losses(const OpenRun& run) {
  std::vector<LostMessage> losses;
  if (run.session().counters().lost == 0) return losses;
  const Timeline& timeline = *run.timeline;
  const Trace& trace = timeline.trace();
  const double us_per_second =
      std::max(static_cast<double>(run.scenario.speed_ppm), run.speed * 1e6);
  const bool by_hand = run.manual();
  const AppliedInput* move = run.has_storyline() ? latest_user_input(run) : nullptr;
  const Time now_us = timeline.cursor_us();
  const std::uint64_t step = timeline.cursor_step();
  const EventIndex end = trace.first_after_step(step);
  const EventIndex first = std::max(trace.first(), end - loss_events_searched);
  for (EventIndex i = end - 1; i >= first && losses.size() < loss_marks_max; --i) {
    const Event& event = trace[i];
    double age = by_hand ? static_cast<double>(step - event.step)
                         : static_cast<double>(now_us - event.at_us) / us_per_second;
    // A scene shows its cause until its end, or until the reader's next move.
    if (run.has_storyline() && (move == nullptr || move->input.at_us <= event.at_us)) age = 0;
    const bool of_earlier_step = event.step < run.stage.transition.first_step;
    if (age >= mark_life || of_earlier_step) break;
    if (event.kind != EventKind::lost || event.node == nobody || event.peer == nobody) continue;
    if (is_outdated(run, event)) continue;
    const auto same_direction = [&](const LostMessage& later) {
      return later.from == event.node && later.to == event.peer;
    };
    if (std::any_of(losses.begin(), losses.end(), same_direction)) continue;
    losses.push_back({event.node, event.peer, event.label, event.loss == LossReason::cut,
                      travelled_part(timeline, event), static_cast<float>(age / mark_life)});
  }
  return losses;
}

}  // namespace netsplit::ui
