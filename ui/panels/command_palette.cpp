// The command palette: every command, parameter and node by a few letters of its name, and every
// experiment by what it is about.
#include <algorithm>
#include <array>
#include <cmath>
#include <functional>

#include "core/library/fuzzy_match.h"
#include "core/library/library.h"
#include "core/library/search.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

struct Item {
  std::string title;
  std::string_view kind;  // of a text that stays
  std::string key;
  std::string command;
};

void add_commands(const Scene& scene, std::vector<Item>& items) {
  for (const Command& command : commands()) {
    if (command.title == nullptr || !command.in_palette) continue;
    const bool stops = command.name == "toggle_play" && scene.is_playing();
    items.push_back({stops ? std::string(t("Pause")) : title_of(command), t("command"),
                     key_text(command), call_of(command)});
  }
  for (const LanguageInfo& each : languages) {
    items.push_back({std::string(t("Language")) + ": " + std::string(each.name), t("command"), "",
                     "language:" + std::string(each.code)});
  }
}

void add_run(const Scene& scene, std::vector<Item>& items) {
  const auto& infos = scene.session().protocol().parameters;
  for (std::size_t i = 0; i < infos.size(); ++i) {
    const std::int64_t value = scene.session().parameter(static_cast<std::int64_t>(i));
    const std::string name(infos[i].name);
    const std::string label = translated_name(name);
    items.push_back({label + ": " + translated_name(format_parameter(infos[i], value)),
                     t("parameter"), "", "edit_parameter:" + name});
    for (std::size_t c = 0; c < infos[i].choices.size(); ++c) {
      const auto choice = static_cast<std::int64_t>(c);
      if (choice == value) continue;
      items.push_back({label + " \xE2\x86\x92 " + translated_name(infos[i].choices[c]),
                       t("parameter"), "", "parameter:" + name + "=" + infos[i].choices[c]});
    }
  }
  for (std::size_t i = 0; i < scene.scenario.stagings.size(); ++i) {
    const Staging& staging = scene.scenario.stagings[i];
    items.push_back({std::string(translated(scene.scenario, staging.title)), t("Key moments"), "",
                     "stage:" + std::to_string(i)});
  }
  if (!scene.moment.detailed()) return;
  for (std::int32_t i = 0; i < scene.session().node_count(); ++i) {
    const NodeId id{i};
    const std::string name = scene.session().node_name(id);
    const Condition condition = scene.session().node_condition(id);
    const auto add = [&](std::string_view verb, std::string_view command) {
      items.push_back(
          {name + ": " + std::string(verb), t("node"), "", std::string(command) + ":" + name});
    };
    add(t("Inspect"), "select");
    add(condition == Condition::paused ? t("Resume") : t("Pause"),
        condition == Condition::paused ? "resume_node" : "pause_node");
    add(condition == Condition::down ? t("Restart") : t("Crash"),
        condition == Condition::down ? "restart_node" : "crash_node");
    add(t("Isolate from all others"), "isolate");
  }
  for (const LinkShown& link : scene.moment.links) {
    const std::string a = scene.session().node_name(link.a);
    const std::string b = scene.session().node_name(link.b);
    const bool cut = link.cut_ab || link.cut_ba;
    items.push_back({a + " \xE2\x80\x93 " + b + ": " +
                         std::string(cut ? t("Heal this link") : t("Cut this link")),
                     t("link"), "", (cut ? "heal:" : "cut:") + a + "," + b});
  }
  const MessageId chosen = scene.selected_message;
  if (chosen == 0) return;
  for (const auto& [verb, command] : {std::pair{t("Drop"), "drop"},
                                      {t("Duplicate"), "duplicate"},
                                      {t("Deliver now"), "deliver"}}) {
    items.push_back(
        {std::string(verb), t("message"), "", std::string(command) + ":" + std::to_string(chosen)});
  }
}

// An experiment's kind is its protocol: that is what people look for.
Item item_of(const Scenario& scenario) {
  const ProtocolEntry* protocol = find_protocol(scenario.setup.protocol);
  return {std::string(translated(scenario, scenario.title)),
          protocol != nullptr ? translated(protocol->info->title) : t("experiment"), "",
          "open:" + scenario.id};
}

// As good as a word of a command's title that begins with what was typed.
int rank_of(const SearchHit& hit) { return hit.rank >= 20 ? 4 : hit.rank >= 12 ? 3 : 1; }

// Those that fit, the best first.
std::vector<Item> found(const Scene& scene, PaletteState& state) {
  const std::string_view query = state.query;
  std::vector<Item> items;
  add_commands(scene, items);
  add_run(scene, items);
  std::vector<std::pair<int, std::size_t>> ranked;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const int rank = match_rank(query, items[i].title, items[i].kind);
    if (rank > 0 && is_available(scene, items[i].command)) ranked.emplace_back(-rank, i);
  }
  const auto add = [&](const Scenario& scenario, int rank) {
    ranked.emplace_back(-rank, items.size());
    items.push_back(item_of(scenario));
  };
  for (const SearchHit& hit : state.search.find(query)) add(*hit.scenario, rank_of(hit));
  if (query.empty()) {
    for (const Scenario& scenario : netsplit::catalogue()) add(scenario, 1);
  }
  std::sort(ranked.begin(), ranked.end());
  std::vector<Item> best;
  for (const auto& [rank, i] : ranked) best.push_back(std::move(items[i]));
  return best;
}

bool row(Workspace& workspace, const Rect& r, const Item& item, bool chosen) {
  const Touch touch = touch_area(workspace.controls, "palette." + item.command, r);
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  if (chosen)
    draw::fill(list, r, p.hover, px(7));
  else if (touch.hovered)
    draw::fill(list, r, with_alpha(p.hover, 0.6f), px(7));
  if (chosen) draw::fill(list, {r.x, r.y + px(7), px(3), r.h - px(14)}, p.sky, px(1.5f));
  const float kind = draw::text_width(Type::caption, item.kind);
  const bool keys = !item.key.empty() && !workspace.touch;
  const float key = !keys ? 0 : draw::text_width(Type::mono_small, item.key) + px(14);
  draw::text_in(list, {r.x + px(14), r.y, r.w - kind - key - px(44), r.h}, Type::body, p.text,
                item.title);
  draw::text_in(list, {r.x, r.y, r.w - px(12), r.h}, Type::caption, p.muted, item.kind,
                draw::Align::right);
  if (key > 0) {
    const Rect badge{r.right() - kind - px(22) - key, r.y + (r.h - px(20)) / 2, key, px(20)};
    draw::card(list, badge, p.strong_line, p.ground, px(5));
    draw::text_in(list, badge, Type::mono_small, p.muted, item.key, draw::Align::center);
  }
  return touch.pressed;
}

// Who types at once is ahead of the field, which has the keyboard some frames later: what was typed
// by then is typed again. But the sign that opened it is not the first letter.
void keep_early(PaletteState& state) {
  constexpr int ready = 4;
  ImVector<ImWchar>& typed = ImGui::GetIO().InputQueueCharacters;
  if (state.frames > ready) return;
  if (state.frames == 1 && !typed.empty() && typed[0] == '/') typed.erase(typed.begin());
  state.early.insert(state.early.end(), typed.begin(), typed.end());
  typed.resize(0);
  if (state.frames < ready) return;
  for (const ImWchar letter : state.early) typed.push_back(letter);
  state.early.clear();
}

void query_field(Workspace& workspace, PaletteState& state, const Rect& r) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw_icon(list, Icon::search, {r.x + px(18), r.y + r.h / 2}, px(15), palette().muted);
  const Face f = face(Type::title);
  ImGui::SetCursorScreenPos({r.x + px(40), r.y + std::round((r.h - f.size) / 2)});
  ImGui::SetNextItemWidth(r.w - px(52));
  ImGui::PushFont(f.font, f.size);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {0, 0});
  if (state.frames <= 2) ImGui::SetKeyboardFocusHere();
  keep_early(state);
  const std::string hint(t("Command, experiment, parameter, node"));
  ImGui::PushID(state.opened_frame);  // a field that is still active would keep its old text
  if (ImGui::InputTextWithHint("##query", hint.c_str(), state.query, sizeof state.query))
    state.chosen = 0;
  ImGui::PopID();
  ImGui::PopStyleVar();
  ImGui::PopFont();
  workspace.controls.add("palette", r);
  draw::line(list, {r.x, r.bottom()}, {r.right(), r.bottom()}, palette().line, px(1));
}

}  // namespace

void palette_overlay(Workspace& workspace, PaletteState& state, float width, float height) {
  const float w = std::min(width - px(24), px(600));
  const float row_h = px(workspace.touch ? 44 : 34);
  const float head = px(48);
  const float room = std::max(row_h * 3, height * 0.8f - px(40) - head);
  const auto rows = static_cast<std::size_t>(std::clamp(room / row_h, 3.f, 11.f));
  const Rect card{std::round((width - w) / 2), std::round(height * 0.12f), w,
                  head + row_h * static_cast<float>(rows) + px(12)};
  begin_region("palette", card, IM_COL32(0, 0, 0, 0), Region::floats);
  if (ImGui::IsWindowAppearing() || state.frames == 0) {
    ImGui::SetWindowFocus();
    state = {};
    state.opened_frame = ImGui::GetFrameCount();
  }
  ++state.frames;
  draw::card(ImGui::GetWindowDrawList(), card, palette().strong_line, palette().panel, px(12));
  query_field(workspace, state, {card.x, card.y, w, head});

  const std::vector<Item> items = found(workspace, state);
  if (state.frames > 2 && !items.empty()) {
    const auto wanted = [](ImGuiKey key) { return ImGui::IsKeyPressed(key, true); };
    if (wanted(ImGuiKey_DownArrow)) state.chosen = (state.chosen + 1) % items.size();
    if (wanted(ImGuiKey_UpArrow)) state.chosen = (state.chosen + items.size() - 1) % items.size();
  }
  state.chosen = std::min(state.chosen, items.empty() ? 0 : items.size() - 1);
  const bool enter = ImGui::IsKeyPressed(ImGuiKey_Enter, false) ||
                     ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false);
  std::string command;
  const std::size_t first = state.chosen < rows ? 0 : state.chosen - rows + 1;
  float y = card.y + head + px(6);
  for (std::size_t i = first; i < std::min(items.size(), first + rows); ++i, y += row_h) {
    const bool pressed =
        row(workspace, {card.x + px(6), y, w - px(12), row_h}, items[i], i == state.chosen);
    if (pressed || (enter && state.frames > 2 && i == state.chosen)) command = items[i].command;
  }
  if (items.empty()) {
    draw::text_in(ImGui::GetWindowDrawList(), {card.x + px(20), y, w - px(40), row_h}, Type::body,
                  palette().muted, t("No matches."));
  }
  end_region();
  if (command.empty()) return;
  workspace.overlay = Overlay::none;
  workspace.command(command);
}

}  // namespace netsplit::ui
