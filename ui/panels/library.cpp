// The experiments, by chapter.
#include <algorithm>
#include <span>
#include <utility>

#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/inputs.h"

namespace netsplit::ui {

namespace {

// A title beside its indent, in as many lines as it takes; how high its row is.
float title_height(std::string_view title, float width, float least) {
  return std::max(least, draw::paragraph(nullptr, 0, 0, width, Type::body, 0, title) + px(11));
}
void draw_title(const Rect& room, ImU32 ink, std::string_view title) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  if (draw::text_width(Type::body, title) <= room.w)
    return draw::text_in(list, room, Type::body, ink, title);
  const float height = draw::paragraph(nullptr, 0, 0, room.w, Type::body, 0, title);
  draw::paragraph(list, room.x, room.y + (room.h - height) / 2, room.w, Type::body, ink, title);
}

void scenario_row(Workspace& workspace, Column& column, const Scenario& scenario,
                  bool touch_sized) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float room = column.width() - px(44);
  const std::string_view title = translated(scenario, scenario.title);
  const Rect row = column.take(title_height(title, room, px(touch_sized ? 44 : 30)));
  const bool chosen = workspace.open() && workspace.scenario.id == scenario.id;
  const Touch hit = touch_area(workspace.controls, "scenario." + scenario.id, row);
  if (chosen) {
    draw::fill(list, row, p.raised, px(6));
    draw::fill(list, {row.x, row.y + px(5), px(2.5f), row.h - px(10)}, p.sky, px(1));
  } else if (hit.hovered) {
    draw::fill(list, row, with_alpha(p.hover, 0.6f), px(6));
  }
  draw_title({row.x + px(24), row.y, room, row.h}, chosen ? p.text : mix(p.muted, p.text, 0.75f),
             title);
  if (workspace.saved.has_read(scenario.id))
    draw_icon(list, Icon::check, {row.right() - px(11), row.y + row.h / 2}, px(10), p.green);
  if (hit.hovered && !scenario.summary.empty()) tip(translated(scenario, scenario.summary));
  if (!hit.pressed || chosen) return;
  const Status opened = workspace.open_scenario(scenario.id);
  if (!opened) workspace.say_toast(opened.error_phrase(), Tone::bad);
}

// True while something is looked for: what was found stands in place of the chapters.
bool found_ones(Workspace& workspace, LibraryState& state, Column& column, bool touch_sized) {
  search_field(workspace.controls, "library.query", column.take(px(touch_sized ? 44 : 32)),
               t("A topic, a protocol, an author"), state.query);
  column.skip(8);
  const std::string query = state.query;
  if (query.empty()) return false;
  const std::vector<SearchHit>& hits = state.search.find(query);
  if (hits.empty()) column.paragraph(Type::body, palette().muted, t("No matches."));
  for (const SearchHit& hit : hits) scenario_row(workspace, column, *hit.scenario, touch_sized);
  column.skip(14);
  return true;
}

void chapter_rows(Workspace& workspace, LibraryState& state, Column& column,
                  std::span<const Scenario> scenarios) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const bool touch_sized = workspace.places.form == Form::narrow;
  for (std::size_t first = 0; first < scenarios.size();) {
    const std::string& chapter = scenarios[first].chapter;
    const std::string_view title = translated(scenarios[first], chapter);
    std::size_t last = first;
    while (last < scenarios.size() && scenarios[last].chapter == chapter) ++last;
    const bool current = workspace.open() && workspace.scenario.chapter == chapter;
    const bool open = current != (state.toggled.count(chapter) != 0);

    const std::string count = std::to_string(last - first);
    const float count_w = draw::text_width(Type::caption, count);
    const float head_room = column.width() - px(40) - count_w;
    const Rect head = column.take(title_height(title, head_room, px(touch_sized ? 44 : 29)));
    const Touch touch = touch_area(workspace.controls, "chapter." + chapter, head);
    if (touch.hovered) draw::fill(list, head, with_alpha(p.hover, 0.6f), px(6));
    if (touch.pressed) {
      if (!state.toggled.erase(chapter)) state.toggled.insert(chapter);
    }
    draw_icon(list, open ? Icon::chevron_down : Icon::chevron_right,
              {head.x + px(10), head.y + head.h / 2}, px(10), p.muted);
    draw_title({head.x + px(24), head.y, head_room, head.h},
               current ? p.text : mix(p.muted, p.text, 0.75f), title);
    draw::text_in(list, {head.right() - px(10) - count_w, head.y, count_w + 1, head.h},
                  Type::caption, p.muted, count);

    for (std::size_t i = first; open && i < last; ++i)
      scenario_row(workspace, column, scenarios[i], touch_sized);
    first = last;
  }
}

}  // namespace

void library_panel(Workspace& workspace, LibraryState& state, Column& column) {
  const bool touch_sized = workspace.places.form == Form::narrow;
  const float side = px(workspace.touch ? 44 : 24);
  if (!touch_sized && workspace.open() &&
      button(workspace.controls, "library.close",
             {column.x() + column.width() - side, column.y() + px(10) - side / 2, side, side},
             {.icon = Icon::close, .tip = t("Close"), .plain = true}))
    workspace.library_open = false;
  column.heading(t("Library"));
  // When the list opens, the next letters go into its search field instead of being shortcuts.
  const int frame = ImGui::GetFrameCount();
  const bool appears = std::exchange(state.drawn_frame, frame) + 1 != frame;
  if (appears && !touch_sized && !workspace.touch) ImGui::SetKeyboardFocusHere();
  if (found_ones(workspace, state, column, touch_sized)) return;
  chapter_rows(workspace, state, column, playgrounds());
  chapter_rows(workspace, state, column, netsplit::catalogue());
  column.skip(8);
  new_protocol_buttons(workspace, column);
}

}  // namespace netsplit::ui
