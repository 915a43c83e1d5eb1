#include "ui/screens/home/home_demo.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "core/base/assert.h"
#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

// A bar for each write of the last 30 seconds, at the time when it ended.
void draw_recent_writes(const Scene& scene, Surface surface, const Rect& rect) {
  constexpr Time shown_us = seconds(30);
  const Time now_us = scene.timeline->cursor_us();
  draw::line(surface, {rect.x, rect.bottom()}, {rect.right(), rect.bottom()}, palette().line,
             px(1));
  for (const OperationRecord& write : scene.session().history_since(now_us - 2 * shown_us)) {
    if (write.completed_us > now_us || write.completed_us < now_us - shown_us) continue;
    const float age =
        static_cast<float>(now_us - write.completed_us) / static_cast<float>(shown_us);
    const Rect bar{rect.right() - px(8) - age * (rect.w - px(12)), rect.y, px(5), rect.h - px(1)};
    if (write.outcome == Outcome::ok)
      draw::fill(surface, bar, palette().green, px(1.5f));
    else
      draw_icon(surface, Icon::cross, bar.center(), px(11), palette().vermilion);
  }
}

}  // namespace

HomeDemo::HomeDemo(const Workspace& window) {
  const Scenario* raft = find_scenario("play-raft");
  NETSPLIT_ASSERT(raft != nullptr);
  run_.reduced_motion = window.reduced_motion;
  Result<Timeline> timeline = open_timeline(*raft);
  NETSPLIT_ASSERT(timeline.ok());
  run_.load(*raft, std::move(timeline).value());
  run_.set_speed(static_cast<double>(raft->speed_ppm) / 1e6);
  run_.jump_to_time(raft->playground->start_us);
  begin_playground(run_);
  network_.alone = true;
}

void HomeDemo::advance(const Workspace& window, double dt_s) {
  if (window.reduced_motion && !run_.reduced_motion) run_.play(false);
  run_.reduced_motion = window.reduced_motion;
  run_.touch = window.touch;
  run_.places.form = window.places.form;
  run_.now_s += dt_s;
  run_.advance_run(dt_s);
  run_.moment.labels.clear();  // the names of messages would bury the idea
}

void HomeDemo::finish_frame(Workspace& window) {
  if (!std::exchange(opens_lab_, false)) return;
  const std::optional<std::uint64_t> step = std::exchange(step_for_lab_, {});
  if (window.defers_opening(
          [&window, run = run_.edited()] { return window.start(run, to::Lab{}); }))
    return;
  const Status started = window.start(run_.edited(), to::Lab{});
  if (!started) return window.say_toast(started.error_phrase(), Tone::bad);
  window.seek_time(run_.timeline->cursor_us());
  window.live = run_.live;
  if (run_.is_playing()) window.resume_playback();
  if (step) window.seek_step(*step);
  window.changed();
}

void HomeDemo::buttons(Workspace& window, const Rect& row) {
  const std::string_view lab = t("Open in the lab");
  const ButtonLook open{.label = lab, .plain = true};
  const ButtonLook play{.icon = run_.is_playing() ? Icon::pause : Icon::play,
                        .tip = run_.is_playing() ? t("Pause") : t("Play"),
                        .plain = true};
  const float others = row.h + button_width(open) + px(12);
  const float width = std::min(px(200), row.w - others);
  const Rect first{std::round(row.center().x - (width + others) / 2), row.y, width, row.h};
  if (suggestion_button(run_, window.controls, 0, first, true)) take_suggestion(run_, 0);
  const Rect second{first.right() + px(8), row.y, row.h, row.h};
  if (button(window.controls, "home.play", second, play)) run_.play(!run_.is_playing());
  if (button(window.controls, "home.open",
             {second.right() + px(4), row.y, button_width(open), row.h}, open))
    opens_lab_ = true;
}

void HomeDemo::draw_network(Workspace& window, const Rect& rect) {
  const float row = px(window.touch ? 44 : 36);
  buttons(window, {rect.x, rect.bottom() - row - px(8), rect.w, row});
  const Rect stage{rect.x, rect.y, rect.w, rect.h - row - px(8)};
  network_.arrange(run_, stage, run_.network, false);
  network_.draw(run_, ImGui::GetWindowDrawList(), run_.network);
  const Offers offers = fault_offers(run_, common_faults());
  for (const Input& input : picker_.frame(run_, window.controls, network_, stage, offers)) {
    run_.apply(input);
    run_.selected_node = nobody;
    run_.play(true);
  }
}

void HomeDemo::draw_data(Workspace& window, const Rect& rect) {
  const Surface surface = ImGui::GetWindowDrawList();
  surface.clip(rect);
  const float used = views_.draw(run_, surface, {rect.x + 1, rect.y + 1, rect.w - 2, px(190)});
  Column column(rect.x + px(4), rect.y + used + px(16), rect.w - px(8));
  column.heading(t("Writes in the last 30 seconds"));
  draw_recent_writes(run_, surface, column.take(px(22)));
  column.skip(16);
  const auto lines = static_cast<std::size_t>(
      std::max(1.f, (rect.bottom() - column.y() - px(30)) / px(window.touch ? 46 : 36)));
  if (const auto step = feed_panel(run_, window.controls, column, lines)) {
    opens_lab_ = true;
    step_for_lab_ = step;
  }
  surface.unclip();
}

void HomeDemo::draw_latest_event(const Rect& rect) {
  latest_feed_line(run_, {rect.x, rect.y, rect.w, rect.h - px(8)});
}

void HomeDemo::write_state(JsonBuilder& out) {
  out.key("home").open('{').key("playing").flag(run_.is_playing());
  out.key("time_us").number(run_.timeline->cursor_us()).key("nodes").open('[');
  for (NodeId node{0}; node.value < run_.session().node_count(); ++node.value) {
    out.open('{').key("name").text(run_.session().node_name(node));
    out.key("condition").text(enumerator_name_of(run_.session().node_condition(node)));
    out.key("leader").flag(run_.views.is_leader(node)).close('}');
  }
  out.close(']').key("feed").open('[');
  for (const FeedLine& line : feed_lines(run_, 8)) out.text(line.text);
  out.close(']').close('}');
}

}  // namespace netsplit::ui
