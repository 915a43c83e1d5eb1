// What must hold, how it stands at the cursor, and why: the witness, the first bad event, and what
// would break or save it.
#include <algorithm>
#include <numeric>
#include <vector>

#include "core/base/names.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

std::string_view kind_word(PropertyKind kind) {
  switch (kind) {
    case PropertyKind::always:
      return t("safety");
    case PropertyKind::finally:
      return t("liveness");
    case PropertyKind::sometimes:
      return t("reachability");
    case PropertyKind::budget:
      return t("budget");
  }
  return {};
}

// How a property is told: as it stands at the cursor, or as it is known to come out.
struct Told {
  const PropertyState* state;  // whose witness and moment are shown
  bool broken = false, will_break = false;
  std::string_view word = {};
  Icon icon = Icon::check;
  ImU32 ink = 0;
};

Told how_told(const Scene& scene, const PropertyState& now, const PropertyState& ahead) {
  const Palette& p = palette();
  Told told{&now};
  const bool seen = now.kind == PropertyKind::sometimes;
  told.broken = now.standing == PropertyStatus::violated;
  told.will_break = !told.broken && now.kind == PropertyKind::always &&
                    ahead.standing == PropertyStatus::violated;
  if (told.will_break) told.state = &ahead;
  told.word = seen ? t("reached") : t("holds");
  told.ink = p.green;
  if (!seen && code_of(scene) != nullptr) {  // one run is no verdict about a design
    told.word = t("holds in this run");
    told.ink = p.muted;
  }
  if (told.broken || told.will_break) {
    told.word = told.broken ? t("violated") : t("violated later");
    told.icon = Icon::cross;
    told.ink = p.vermilion;
  } else if (now.standing == PropertyStatus::open) {
    told.word = seen ? t("not reached yet") : t("undecided");
    told.icon = Icon::question;
    told.ink = p.orange;
  }
  return told;
}

void head_line(Column& column, const Told& told, PropertyKind kind) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Rect head = column.take(px(20));
  draw_icon(list, told.icon, {head.x + px(6), head.y + head.h / 2}, px(12), told.ink);
  draw::text_in(list, {head.x + px(19), head.y, head.w, head.h}, Type::strong, told.ink, told.word);
  const float word_w = draw::text_width(Type::strong, told.word);
  draw::text_in(list, {head.x + px(19) + word_w + px(8), head.y, head.w - px(27) - word_w, head.h},
                Type::caption, palette().muted, kind_word(kind));
  column.skip(2);
}

bool link_line(RunDocument& document, Column& column, std::string_view name,
               std::string_view label) {
  column.skip(3);
  const bool touch = document.places.form == Form::narrow;
  const Rect foot = column.take(px(touch ? 44 : 18));
  return text_link(document.controls, name, foot.x, foot.y + px(touch ? 26 : 13), Type::caption,
                   label);
}

// The nodes that the witness names; pressed, one is selected.
void witness_nodes(RunDocument& document, Column& column, const PropertyState& state) {
  if (state.witness.nodes.empty()) return;
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  column.skip(5);
  const float h = px(document.places.form == Form::narrow ? 44 : 22);
  Flow chips(column, h, px(4));
  constexpr std::size_t named_most = 6;
  for (std::size_t i = 0; i < std::min(state.witness.nodes.size(), named_most); ++i) {
    const NodeId id = state.witness.nodes[i];
    if (id.value < 0 || id.value >= document.session().node_count()) continue;
    const std::string name = document.session().node_name(id);
    const Rect chip = chips.take(draw::text_width(Type::caption, name) + px(18));
    const Touch touch =
        touch_area(document.controls, "witness." + std::string(state.name) + "." + name, chip);
    const bool on = document.selected_node == id;
    draw::card(list, chip,
               on              ? p.sky
               : touch.hovered ? p.strong_line
                               : p.line,
               touch.hovered ? p.hover : p.raised, h / 2);
    draw::text_in(list, chip, Type::caption,
                  on || touch.hovered ? p.text : mix(p.muted, p.text, 0.7f), name,
                  draw::Align::center);
    if (touch.pressed) document.selected_node = on ? nobody : id;
  }
}

// How much led to the first bad event, once it is the one that is looked at.
void causal_past(const Scene& scene, Column& column, const PropertyState& state) {
  const Trace& trace = scene.timeline->trace();
  const EventIndex event = bad_event_of(state, trace);
  if (event == no_event || scene.selected_event != event || scene.cone.chosen() != event) return;
  column.skip(3);
  column.paragraph(Type::caption, palette().sky,
                   t("{} events causally precede the violation. They are shaded in the diagram.",
                     {scene.cone.past_count()}));
}

// One change that breaks or saves it, as a link that makes it a branch. True when it was followed.
bool finding_line(RunDocument& document, Column& column, const PropertyState& state,
                  std::size_t index) {
  const WhatIf& what_if = document.what_if;
  const WhatIf::Finding& finding = what_if.findings()[index];
  const WhatIf::Change& change = what_if.change(finding.change);
  const bool is_verified = change.kind == WhatIf::Change::Kind::parameter && !finding.why.empty();
  const std::string label = !what_if.saves()
                                ? t("{}: violated at {}", {change.words, clock_text(finding.at_us)})
                            : is_verified ? change.words + ": " + translated(finding.why)
                                          : t("{}: holds in this run", {change.words});
  const std::string name = "try." + std::string(state.name) + "." + std::to_string(index);
  const float h = draw::paragraph(nullptr, 0, 0, column.width() - px(16), Type::caption, 0, label);
  column.skip(4);
  Rect row = column.take(std::max(h, px(document.places.form == Form::narrow ? 44 : 0)));
  const Touch touch = touch_area(document.controls, name, row.grown(px(1)));
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const ImU32 ink = touch.hovered ? p.text : p.sky;
  draw_icon(list, Icon::branch, {row.x + px(6), row.y + h / 2}, px(11), ink);
  draw::paragraph(list, row.x + px(16), row.y, row.w - px(16), Type::caption, ink, label);
  if (touch.hovered)
    tip(finding.why.empty() ? std::string(t("Run this change as a new branch"))
                            : translated(finding.why));
  if (!touch.pressed) return false;
  const Time at_us = what_if.saves() ? what_if.unchanged().first_us : finding.at_us;
  document.after_drawing([&document, change, at_us] { document.try_change(change, at_us); });
  return true;
}

void answer_so_far(Column& column, const WhatIf& what_if, std::size_t shown) {
  const Palette& p = palette();
  const std::string count = std::to_string(what_if.count());
  if (what_if.findings().size() > shown) {
    column.skip(3);
    column.paragraph(Type::small, p.muted,
                     t("… and {} more", {std::to_string(what_if.findings().size() - shown)}));
  }
  column.skip(3);
  if (const std::vector<std::string>& refuted = what_if.refuted(); !refuted.empty()) {
    const std::vector<Phrase> changes(refuted.begin(), refuted.end());
    column.paragraph(
        Type::caption, p.muted,
        t("Not a fix, because Verify finds another violation: {}.", {joined(changes, ", ")}));
    column.skip(3);
  }
  if (!what_if.running() && what_if.to_verify() != nullptr) {
    column.paragraph(Type::small, p.orange, t("Verifying under other faults…"));
  } else if (what_if.running()) {
    column.paragraph(Type::small, p.orange,
                     t("tried {} of {} changes …", {what_if.tried(), count}));
  } else if (what_if.findings().empty()) {
    column.paragraph(
        Type::small, p.muted,
        t(what_if.saves() ? "None of {} changes to the parameters, schedule and seed fixes it."
                          : "None of {} changes to the parameters, schedule and seed breaks it.",
          {count}));
  } else {
    column.paragraph(Type::small, p.muted,
                     t("Tried {} single changes to the parameters, schedule and seed.", {count}));
  }
  if (!what_if.running() && what_if.undecided() > 0)
    column.paragraph(Type::small, p.muted,
                     t("{} runs were too long to reach a verdict.", {what_if.undecided()}));
}

// True when something was opened, and the rest of the panel speaks of another run.
bool what_if_lines(RunDocument& document, Column& column, std::size_t index, const Told& told) {
  const PropertyState& state = *told.state;
  const WhatIf& what_if = document.what_if;
  if (!what_if.is_about(index)) {
    const bool bad = told.broken || told.will_break;
    if (link_line(document, column, "what_if." + std::string(state.name),
                  bad ? t("What would fix it?") : t("What would break it?"))) {
      document.ask_what_if(index);
    }
    return false;
  }
  column.skip(6);
  if (what_if.saves() && !told.broken && !told.will_break) {
    column.paragraph(Type::caption, palette().vermilion,
                     t("The unchanged run already violates it, at {}.",
                       {clock_text(what_if.unchanged().first_us)}));
  }
  // A changed parameter teaches more than a dropped input, and that more than another seed.
  constexpr std::size_t shown_most = 6;
  const std::size_t shown = std::min(what_if.findings().size(), shown_most);
  for (std::size_t i = 0; i < shown; ++i) {
    if (finding_line(document, column, state, i)) return true;
  }
  answer_so_far(column, what_if, shown);
  return false;
}

// The violated properties come first.
std::vector<std::size_t> order_told(const Scene& scene) {
  const std::vector<PropertyState>& all = scene.session().properties();
  std::vector<std::size_t> order(all.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_partition(order.begin(), order.end(),
                        [&](std::size_t i) { return all[i].standing == PropertyStatus::violated; });
  return order;
}

// Where there are many, those with nothing to tell take a line each, so that all are in sight. The
// one that was pressed last is told in full below: false then.
bool folded_line(RunDocument& document, Column& column, std::size_t index, const Told& told) {
  constexpr std::size_t cards_most = 5;
  const std::string name = "unfold." + std::string(told.state->name);
  const auto id = static_cast<int>(ImGui::GetID(name.c_str()));
  ImGuiStorage& kept = *ImGui::GetStateStorage();
  const ImGuiID unfolded = ImGui::GetID("unfolded");
  if (document.session().properties().size() <= cards_most || told.broken || told.will_break ||
      document.what_if.is_about(index))
    return false;
  const bool open = kept.GetInt(unfolded) == id;
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Rect row = column.take(px(document.places.form == Form::narrow ? 44 : 28));
  const Touch touch = touch_area(document.controls, name, row);
  draw::card(list, row, p.line, touch.hovered ? p.hover : p.raised, px(7));
  draw_icon(list, told.icon, {row.x + px(18), row.y + row.h / 2}, px(12), told.ink);
  draw::text_in(list, {row.x + px(31), row.y, row.w - px(60), row.h}, Type::body, p.text,
                capitalized(translated_name(told.state->name)));
  draw_icon(list, open ? Icon::chevron_up : Icon::chevron_down,
            {row.right() - px(16), row.y + row.h / 2}, px(11), p.muted);
  if (touch.hovered && !open)
    tip(std::string(told.word) + ": " + in_plain_words(translated(told.state->sentence)));
  if (touch.pressed) kept.SetInt(unfolded, open ? 0 : id);
  column.skip(4);
  return !open;
}

// One property; true when it led to another moment or run.
bool property_card(RunDocument& document, Column& column, std::size_t index) {
  const Palette& p = palette();
  const PropertyState now = document.session().properties()[index];
  const auto& there = document.timeline->head().properties();
  const PropertyState ahead = index < there.size() ? there[index] : now;
  const Told how = how_told(document, now, ahead);
  const PropertyState& state = *how.state;
  const std::string name(state.name);
  if (folded_line(document, column, index, how)) return false;
  column.begin_card(how.broken ? with_alpha(p.vermilion, 0.55f) : 0);
  head_line(column, how, now.kind);
  column.paragraph(Type::body, p.text, in_plain_words(translated(now.sentence)));
  bool left = false;
  if (!state.witness.why.empty()) {
    column.skip(4);
    column.paragraph(Type::caption, p.muted, translated(state.witness.why_phrase()));
  }
  const bool bad = how.broken || how.will_break;
  if (bad) witness_nodes(document, column, state);
  const bool seen =
      state.kind == PropertyKind::sometimes && state.standing == PropertyStatus::holds;
  const bool at_end = bad && judged_at_end(state) && state.witness.events.empty();
  if (at_end) {
    column.skip(3);
    const bool at_rest = state.first_us < document.session().setup().until_us;
    column.paragraph(Type::caption, p.muted,
                     t(at_rest ? "Evaluated when the system became idle, at {}."
                               : "Evaluated at the end of the run, at {}.",
                       {clock_text(state.first_us)}));
  } else if ((bad || seen) && state.first_event != no_event) {
    const bool first = bad && state.kind == PropertyKind::always;
    const std::string label = std::string(first ? t("first violation") : t("go to the event")) +
                              ", " + t("at {}", {clock_text(state.first_us)});
    if (link_line(document, column, "bad." + name, label)) {
      bad ? document.show_bad_event(index) : document.seek_event(state.first_event);
      left = true;
    }
    if (!left && bad) causal_past(document, column, state);
  }
  if (!left && is_available(document, "what_if"))
    left = what_if_lines(document, column, index, how);
  column.end_card();
  return left;
}

}  // namespace

void properties_panel(RunDocument& document, Column& column) {
  column.heading(t("Properties"));
  for (const std::size_t i : order_told(document)) {
    if (property_card(document, column, i)) return;
  }
  column.skip(6);
}

}  // namespace netsplit::ui
