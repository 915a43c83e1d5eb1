// "What just happened": the latest faults and their consequences, each a link to its moment.
#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "core/base/names.h"
#include "ui/analysis/shown_violation.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

std::string feed_time_text(const Scene& scene, Time at_us) {
  return clock_text(at_us, scene.scenario.speed_ppm < 1'000'000 && at_us < minutes(1) ? 2 : 0);
}

// A sentence that begins with a node's name keeps the spelling of that name.
std::string feed_text(const Scene& scene, const FeedEntry& entry) {
  std::string text = translated(entry.sentence);
  if (!text.ends_with('.')) text += '.';
  const std::string first_word = text.substr(0, text.find_first_of(" ':"));
  return scene.session().find_node(first_word) == nobody ? capitalized(text) : text;
}

}  // namespace

std::vector<FeedLine> feed_lines(Scene& scene, std::size_t count) {
  std::vector<FeedEntry> entries = scene.feed.latest(*scene.timeline, count, scene.moment.detail());
  // Nobody has seen the start-up that a playground skips.
  const Time start_us = scene.scenario.playground ? scene.scenario.playground->start_us : 0;
  if (scene.timeline->cursor_us() >= start_us) {
    std::erase_if(entries, [&](const FeedEntry& entry) {
      return entry.kind == FeedEntry::Kind::state && entry.at_us < start_us;
    });
  }
  for (const auto& [index, state] : scene.violations()) {
    if (state.kind != PropertyKind::always || !is_watched(scene.scenario, state)) continue;
    entries.push_back(
        {FeedEntry::Kind::violation, state.first_step, state.first_us,
         state.witness.why.empty() ? supplied(state.sentence) : state.witness.why_phrase()});
  }
  // A property reports only its first violation; the views' marks report the later ones.
  const Trace& trace = scene.timeline->trace();
  for (const viz::Mark& mark : scene.views.shown().marks) {
    if (mark.status != viz::Status::bad || !scene.is_live() || mark.event < trace.first()) continue;
    const Event& event = trace[mark.event];
    const auto is_listed = [&](const FeedEntry& entry) {
      return entry.kind == FeedEntry::Kind::violation && entry.step == event.step;
    };
    if (std::none_of(entries.begin(), entries.end(), is_listed))
      entries.push_back({FeedEntry::Kind::violation, event.step, event.at_us, mark.sentence});
  }
  std::stable_sort(entries.begin(), entries.end(),
                   [](const FeedEntry& a, const FeedEntry& b) { return a.step < b.step; });
  std::vector<FeedLine> lines;
  for (auto entry = entries.rbegin(); entry != entries.rend() && lines.size() < count; ++entry)
    lines.push_back(
        {entry->kind, entry->step, feed_time_text(scene, entry->at_us), feed_text(scene, *entry)});
  return lines;
}

std::optional<std::uint64_t> feed_panel(Scene& scene, Controls& controls, Column& column,
                                        std::size_t count) {
  const std::vector<FeedLine> lines = feed_lines(scene, count);
  if (lines.empty()) return std::nullopt;
  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  const std::array icons{Icon::warning, Icon::restart, Icon::chevron_right,
                         Icon::cross,   Icon::check,   Icon::cross};
  const std::array inks{p.orange, p.sky, p.muted, p.vermilion, p.green, p.vermilion};
  column.heading(t("What just happened"));
  const float indent = draw::text_width(Type::mono_small, lines.front().time) + px(26);
  std::optional<std::uint64_t> chosen;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const FeedLine& line = lines[i];
    const float width = column.width() - indent;
    const float height = draw::paragraph(nullptr, 0, 0, width, Type::body, 0, line.text);
    const Rect row = column.take(std::max(height + px(4), px(controls.touch ? 44 : 0)));
    const Touch touch = touch_area(controls, "feed." + std::to_string(i), row);
    if (touch.hovered)
      draw::fill(surface, {row.x - px(4), row.y, row.w + px(8), row.h}, p.hover, px(5));
    const Rect first_line{row.x, row.center().y - height / 2, indent, face(Type::body).line};
    const auto kind = static_cast<std::size_t>(line.kind);
    draw::text_in(surface, first_line, Type::mono_small, p.muted, line.time);
    draw_icon(surface, icons[kind], {first_line.right() - px(12), first_line.center().y}, px(11),
              inks[kind]);
    draw::paragraph(surface, row.x + indent, first_line.y, width, Type::body,
                    line.kind == FeedEntry::Kind::violation ? p.vermilion : p.text, line.text);
    if (touch.pressed) chosen = line.step;
  }
  column.skip(12);
  return chosen;
}

}  // namespace netsplit::ui
