#include "ui/panels/first_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/library/course.h"
#include "core/library/library.h"
#include "core/library/topics.h"
#include "ui/panels/challenges.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/inputs.h"

namespace netsplit::ui {
namespace {

using Page = StartPage;

// The first lesson of the course that was not read yet; null when all were.
const CourseStep* next_lesson(const Workspace& workspace) {
  for (const CourseStep& step : course()) {
    if (!workspace.saved.has_read(step.scenario)) return &step;
  }
  return nullptr;
}

std::size_t lessons_done(const Workspace& workspace) {
  const auto steps = course();
  return static_cast<std::size_t>(std::count_if(
      steps.begin(), steps.end(),
      [&](const CourseStep& step) { return workspace.saved.has_read(step.scenario); }));
}

void open(Workspace& workspace, std::string_view id) {
  workspace.overlay = Overlay::none;
  workspace.command(workspace.start_page == Page::library ? "open" : "learn", id);
}

struct Entry {
  std::string_view name;
  Icon icon = Icon::none;
  std::string_view title, about;
  bool loud = false;
};

// A title with a sentence below it, as wide as the column.
bool entry(Workspace& workspace, Column& column, const Entry& what) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float indent = px(what.icon == Icon::none ? 14 : 48);
  const float width = column.width() - indent - px(12);
  const Type type = what.loud || what.icon != Icon::none ? Type::title : Type::strong;
  const float title_h = draw::paragraph(nullptr, 0, 0, width, type, 0, what.title);
  const float about_h =
      what.about.empty() ? 0 : draw::paragraph(nullptr, 0, 0, width, Type::body, 0, what.about);
  const float pad = px(what.icon == Icon::none ? 7 : 13);
  const float least = px(workspace.touch ? 44 : 32);
  const Rect r = column.take(std::max(least, title_h + about_h + 2 * pad));
  const Touch touch = touch_area(workspace.controls, what.name, r);
  workspace.controls.describe(what.name, what.title, what.about);
  const ImU32 border = touch.hovered ? p.strong_line : p.line;
  if (what.icon != Icon::none || touch.hovered)
    draw::card(list, r, what.loud ? p.sky : border, touch.hovered ? p.hover : p.raised, px(9));
  if (what.icon != Icon::none)
    draw_icon(list, what.icon, {r.x + px(25), r.y + r.h / 2}, px(17),
              what.loud ? p.sky : mix(p.muted, p.text, 0.5f));
  const float y = r.y + (r.h - title_h - about_h) / 2;
  draw::paragraph(list, r.x + indent, y, width, type, p.text, what.title);
  if (!what.about.empty())
    draw::paragraph(list, r.x + indent, y + title_h, width, Type::body, mix(p.muted, p.text, 0.5f),
                    what.about);
  return touch.pressed;
}

void listed_paragraph(Workspace& workspace, Column& column, ImU32 ink, std::string_view text) {
  column.paragraph(Type::body, ink, text);
  workspace.controls.add_text(OutlineRole::text, text);
}

void unit_heading(Workspace& workspace, Column& column, std::string_view title) {
  const Rect row = column.take(px(34));
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::text_in(list, {row.x, row.y, row.w, px(28)}, Type::title, palette().text, title);
  draw::line(list, {row.x, row.y + px(30)}, {row.right(), row.y + px(30)}, palette().line, px(1));
  workspace.controls.add_text(OutlineRole::heading, title);
}

// Returns true if the lesson was pressed.
bool course_lesson(Workspace& workspace, Column& column, const CourseStep& step, bool is_next) {
  const Scenario* scenario = find_scenario(step.scenario);
  if (scenario == nullptr) return false;
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const auto index = static_cast<std::size_t>(&step - course().data());
  const std::string name = "start.lesson." + std::to_string(index);
  const std::string number = std::to_string(index + 1);
  const std::string_view title = translated(*scenario, scenario->title);
  const std::string_view learned = translated(step.learned);
  const float top = column.y();
  Column inner(column.x() + px(30), top, column.width() - px(30));
  const bool pressed = entry(workspace, inner, {name, Icon::none, title, learned});
  const bool done = workspace.saved.has_read(step.scenario);
  const std::string label = number + ". " + std::string(title);
  workspace.controls.describe(name, done ? t("{} (done)", {label}) : label, learned);
  const ImVec2 at{column.x() + px(13), top + (inner.y() - top) / 2};
  list->AddCircleFilled(at, px(11), done ? p.green : is_next ? p.fill : p.raised);
  if (done) {
    draw_icon(list, Icon::check, at, px(12), theme() == Theme::dark ? p.on_fill : p.panel);
  } else {
    draw::text_in(list, {at.x - px(11), at.y - px(11), px(22), px(22)}, Type::caption_strong,
                  is_next ? p.on_fill : p.muted, number, draw::Align::center);
  }
  column.advance(inner.y() - top);
  return pressed;
}

void course_page(Workspace& workspace, Column& column) {
  const CourseStep* next = next_lesson(workspace);
  if (next == nullptr) {
    listed_paragraph(workspace, column, palette().text, t("You have read the whole course."));
    column.skip(8);
    if (entry(workspace, column,
              {"start.search", Icon::branch, t("Find a bug on your own"),
               t("Verify a design: search its runs for a violation under faults."), true})) {
      open(workspace, course().back().scenario);
      workspace.command("verify", "");
      return;
    }
    column.skip(12);
  }
  for (const CourseUnit& unit : course_units()) {
    unit_heading(workspace, column, translated(unit.title));
    for (const CourseStep& step : unit.lessons) {
      if (course_lesson(workspace, column, step, &step == next))
        return open(workspace, step.scenario);
    }
    column.skip(14);
  }
  unit_heading(workspace, column, translated(after_course().name));
  for (const Scenario* further : scenarios_of(after_course())) {
    const Icon icon = workspace.saved.has_read(further->id) ? Icon::check : Icon::none;
    if (entry(workspace, column,
              {"start.further." + further->id, icon, translated(*further, further->title),
               translated(*further, further->summary)}))
      return open(workspace, further->id);
  }
}

void chapter_experiment(Workspace& workspace, Column& column, const Scenario& scenario) {
  const Rect top = column.take(0);
  Column inner(top.x + px(34), top.y, top.w - px(34));
  const bool pressed =
      entry(workspace, inner,
            {"scenario." + scenario.id, Icon::none, translated(scenario, scenario.title), {}});
  if (!scenario.summary.empty()) tip(translated(scenario, scenario.summary));
  const Rect row = column.take(inner.y() - top.y);
  const bool is_open = scenario.id == workspace.scenario.id;
  if (is_open || workspace.saved.has_read(scenario.id)) {
    draw_icon(ImGui::GetWindowDrawList(), is_open ? Icon::dot : Icon::check,
              {row.x + px(26), row.center().y}, px(10), is_open ? palette().sky : palette().green);
  }
  if (pressed) open(workspace, scenario.id);
}

// Requires: the experiments of a chapter are adjacent.
void chapter_list(Workspace& workspace, StartState& state, Column& column,
                  std::span<const Scenario> scenarios) {
  const Scenario* previous = nullptr;
  for (const Scenario& scenario : scenarios) {
    const bool is_unfolded = state.unfolded.contains(scenario.chapter);
    if (previous == nullptr || previous->chapter != scenario.chapter) {
      const ButtonLook look{.icon = is_unfolded ? Icon::chevron_down : Icon::chevron_right,
                            .label = translated(scenario, scenario.chapter),
                            .plain = true,
                            .on = is_unfolded,
                            .left = true};
      const Rect row =
          column.take(button_height(look, column.width(), px(workspace.touch ? 44 : 30)));
      if (button(workspace.controls, "chapter." + scenario.chapter, row, look) &&
          state.unfolded.erase(scenario.chapter) == 0)
        state.unfolded.insert(scenario.chapter);
    }
    if (is_unfolded) chapter_experiment(workspace, column, scenario);
    previous = &scenario;
  }
}

// The search field, and below it the matches, or else the chapters or the topics.
void experiments_page(Workspace& workspace, StartState& state, Column& column) {
  if (std::exchange(state.takes_keys, false)) ImGui::SetKeyboardFocusHere();
  const bool entered =
      search_field(workspace.controls, "start.query", column.take(px(workspace.touch ? 44 : 38)),
                   t("A topic, a protocol, an author"), state.query);
  column.skip(10);
  const std::string query = state.query;
  if (query.empty() && workspace.start_page == Page::library) {
    chapter_list(workspace, state, column, playgrounds());
    chapter_list(workspace, state, column, catalogue());
    column.skip(8);
    return new_protocol_buttons(workspace, column);
  }
  if (query.empty()) {
    // As many side by side as have room.
    const float gap = px(8);
    const float width = column.width();
    const auto across = static_cast<std::size_t>(std::clamp(std::floor(width / px(200)), 1.f, 3.f));
    const float w = (width - gap * static_cast<float>(across - 1)) / static_cast<float>(across);
    const float h = px(workspace.touch ? 44 : 32);
    for (std::size_t i = 0; i < topics().size(); i += across) {
      const Rect line = column.take(h);
      for (std::size_t k = 0; k < across && i + k < topics().size(); ++k) {
        const std::string_view topic_name = translated(topics()[i + k].name);
        const Rect r{line.x + static_cast<float>(k) * (w + gap), line.y, w, h};
        if (button(workspace.controls, "start.topic." + std::to_string(i + k), r,
                   {.label = topic_name, .left = true}))
          state.query[topic_name.copy(state.query, sizeof state.query - 1)] = 0;
      }
      column.skip(6);
    }
    return;
  }
  const std::vector<SearchHit>& hits = state.search.find(query);
  if (entered && !hits.empty()) return open(workspace, hits.front().scenario->id);
  if (hits.empty()) listed_paragraph(workspace, column, palette().muted, t("No matches."));
  constexpr std::size_t shown_max = 30;
  for (std::size_t i = 0; i < std::min(hits.size(), shown_max); ++i) {
    const Scenario& scenario = *hits[i].scenario;
    const ProtocolEntry* protocol = find_protocol(scenario.setup.protocol);
    const std::string about =
        std::string(protocol != nullptr ? translated(protocol->info->title) : "JavaScript") +
        " \xC2\xB7 " + std::string(translated(scenario, scenario.summary));
    if (entry(workspace, column,
              {"start.found." + scenario.id, Icon::none, translated(scenario, scenario.title),
               about}))
      return open(workspace, scenario.id);
  }
}

// A network without nodes has no run yet: its first one is chosen here, the others in the editor.
void empty_network_page(Workspace& workspace, const ProtocolInfo& protocol, Column& column) {
  const auto play = [&](const std::string& what) {
    workspace.overlay = Overlay::none;
    workspace.command("free_play", what);
  };
  listed_paragraph(
      workspace, column, palette().text,
      t("{}: the network is empty. Add its first node.", {translated(protocol.title)}));
  for (const RoleInfo& role : protocol.roles) {
    column.skip(8);
    if (entry(workspace, column,
              {"start.role." + role.name, Icon::plus, translated_name(role.name), {}}))
      return play(protocol.name + "," + role.name);
  }
}

void free_play_page(Workspace& workspace, StartState& state, Column& column) {
  if (state.protocol != nullptr) return empty_network_page(workspace, *state.protocol, column);
  if (workspace.host.edit_code) {
    if (entry(workspace, column,
              {"start.code", Icon::code, t("Write your first protocol"),
               t("Ten minutes of JavaScript: build a counter, find its bug with the model checker, "
                 "and fix it.")}))
      return workspace.command("code", "lesson");
    column.skip(14);
  }
  listed_paragraph(workspace, column, mix(palette().muted, palette().text, 0.6f),
                   t("Which protocol should the nodes run?"));
  column.skip(8);
  for (const ProtocolEntry& protocol : protocols()) {
    const ProtocolInfo& info = *protocol.info;
    const float side = px(workspace.touch ? 44 : 34);
    Column beside(column.x(), column.y(), column.width() - side);
    const bool plays = entry(workspace, beside,
                             {"start.protocol." + info.name, Icon::none, translated(info.title),
                              translated(info.sentence)});
    const Rect row = column.take(beside.y() - column.y());
    if (plays) {
      workspace.overlay = Overlay::none;
      return workspace.command("free_play", info.name);
    }
    const std::string about(t("Build a network node by node"));
    const std::string name = "start.build." + info.name;
    const bool builds = button(workspace.controls, name,
                               {row.right() - side, row.center().y - side / 2, side, side},
                               {.icon = Icon::plus, .tip = about, .plain = true});
    workspace.controls.describe(name, std::string(translated(info.title)) + ": " + about);
    if (!builds) continue;
    state.protocol = &info;
    ImGui::SetScrollY(0);
  }
}

}  // namespace

std::string course_button_label(const Workspace& workspace) {
  const std::size_t done = lessons_done(workspace);
  return translated(done == 0 ? phrase("Start the course")
                              : phrase("Course: {} of {} done", {done, course().size()}));
}

void enter_course(Workspace& workspace) {
  const CourseStep* next = next_lesson(workspace);
  if (lessons_done(workspace) == 0 && next != nullptr) return open(workspace, next->scenario);
  workspace.command("start", "course");
}

void start_overlay(Workspace& workspace, StartState& state, float width, float height) {
  const Page page = workspace.start_page;
  float wanted = state.height > 0 ? state.height : px(430);
  if (page == Page::library) wanted = px(800);  // so that unfolding a chapter does not move it
  const Dialog dialog = begin_dialog(workspace, "start", {px(680), wanted}, {width, height});
  if (dialog.appears) {
    state = {};
    state.unfolded = {workspace.scenario.chapter};
    state.takes_keys = !workspace.touch;  // a phone's keyboard would cover the topics
  }
  const Rect& head = dialog.title;
  const ButtonLook back{.icon = Icon::step_back, .label = t("Back"), .plain = true};
  if (page != Page::library &&
      button(workspace.controls, "start.back",
             {head.x - px(10), head.y, button_width(back), head.h}, back) &&
      std::exchange(state.protocol, nullptr) == nullptr)
    workspace.start_page = Page::ways;
  const std::string_view titles[] = {
      "", t("Course"), t("All experiments"), t("Free play"), t("Challenges"), t("Library")};
  draw::text_in(ImGui::GetWindowDrawList(), head, Type::title, palette().text,
                titles[static_cast<std::size_t>(page)], draw::Align::center);
  workspace.controls.add_text(OutlineRole::title, titles[static_cast<std::size_t>(page)]);
  Column column(head.x, head.bottom() + px(12), head.w);
  switch (page) {
    case Page::ways:  // the first screen itself is in home.cpp
      break;
    case Page::course:
      course_page(workspace, column);
      break;
    case Page::challenges:
      challenge_map(workspace, column);
      break;
    case Page::topics:
    case Page::library:
      experiments_page(workspace, state, column);
      break;
    case Page::free_play:
      free_play_page(workspace, state, column);
      break;
  }
  if (workspace.start_page != page) ImGui::SetScrollY(0);
  state.height = end_dialog(dialog, column.y());
}

}  // namespace netsplit::ui
