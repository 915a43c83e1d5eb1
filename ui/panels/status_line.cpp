// All properties as one line, which grows into a card while a property is violated.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "core/run/faulty_property.h"
#include "ui/analysis/shown_violation.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

struct RunStatus {
  Icon icon = Icon::check;
  ImU32 ink = 0;
  std::string headline;
  std::string reason;
  std::optional<std::size_t> property;  // whose evidence the card leads to
};

// One run without a violation is no verdict about a design, so a script's status is not green.
RunStatus status_without_violation(const Scene& scene, bool is_decided) {
  std::string headline(is_decided ? t("No violation in this run") : t("No violation so far"));
  if (code_of(scene) == nullptr) return {Icon::check, palette().green, std::move(headline), {}, {}};
  return {Icon::tilde,
          palette().muted,
          std::move(headline),
          std::string(t("This is only one run. Verify tries other timings and faults.")),
          {}};
}

RunStatus run_status(const Scene& scene) {
  const Palette& p = palette();
  if (!scene.code_error.empty()) {
    const bool throws = handler_error(scene.timeline->head().properties()) != nullptr;
    return {Icon::warning,
            p.orange,
            std::string(t("The code has an error")),
            std::string(throws ? t("The run still uses an earlier version, which has an error too.")
                               : t("The run still uses the last working version.")),
            {}};
  }
  const std::vector<PropertyState>& now = scene.session().properties();
  std::optional<std::size_t> latest;
  std::uint64_t violations = 0;
  for (const auto& [index, state] : scene.violations()) {
    if (!is_watched(scene.scenario, state)) continue;
    ++violations;
    if (!latest || state.first_step > now[*latest].first_step) latest = index;
  }
  std::optional<std::size_t> coming;
  for (const auto& [index, state] : scene.violations(VerdictReach::simulated)) {
    if (is_watched(scene.scenario, state)) coming = index;
  }
  bool is_undecided = false;
  for (std::size_t i = 0; i < now.size(); ++i) {
    if (!is_watched(scene.scenario, now[i])) continue;
    is_undecided |= now[i].standing == PropertyStatus::open;
  }
  if (latest) {
    const PropertyState& state = now[*latest];
    return {Icon::cross, p.vermilion,
            translated(plural(violations, "{} property violated", "{} properties violated")),
            violation_reason(state), latest};
  }
  if (coming) return {Icon::warning, p.orange, std::string(t("A violation follows")), {}, coming};
  if (now.empty()) return {Icon::question, p.muted, std::string(t("No properties")), {}, {}};
  return status_without_violation(scene, scene.over() && !is_undecided);
}

float status_reason_height(const RunStatus& status, float width) {
  if (status.reason.empty()) return 0;
  return draw::paragraph(nullptr, 0, 0, width - px(24), Type::body, 0, status.reason) + px(8);
}

float status_head_height(const Scene& scene) { return std::max(px(36), control_row_height(scene)); }

void violation_buttons(Workspace& workspace, std::size_t property, Rect row) {
  const std::string_view explain = t("Explain");
  const ButtonLook look{.label = explain, .tip = t("Sequence diagram")};
  const float width = button_width(look);
  if (button(workspace.controls, "status.explain", {row.right() - width, row.y, width, row.h},
             look))
    workspace.command("sequence", workspace.session().properties()[property].name);
  row.w -= width + px(6);
  if (!is_paused_at_violation(workspace)) {
    const Time at_us = workspace.timeline->head().properties()[property].first_us;
    const std::string label = t("Go to {}", {clock_text(at_us, 1)});
    if (button(workspace.controls, "status.evidence", row, {.label = label}))
      workspace.show_bad_event(property);
    return;
  }
  const float half = (row.w - px(6)) / 2;
  const std::string_view resume = t("Continue");
  const std::string_view back = t("Rewind");
  const std::string_view back_tip = t("Go back to just before the last fault.");
  if (button(workspace.controls, "status.continue", {row.x, row.y, half, row.h},
             {.label = resume, .loud = true}))
    workspace.play(true);
  if (button(workspace.controls, "status.rewind", {row.right() - half, row.y, half, row.h},
             {.label = back, .tip = back_tip}))
    rewind_before_fault(workspace);
}

}  // namespace

std::string violation_reason(const PropertyState& state) {
  return state.witness.why.empty() ? in_plain_words(translated(state.sentence))
                                   : translated(state.witness.why_phrase());
}

std::string status_headline(const Scene& scene) { return run_status(scene).headline; }

float status_height(const Scene& scene, float width) {
  const RunStatus status = run_status(scene);
  return status_head_height(scene) + status_reason_height(status, width) +
         (status.property ? control_row_height(scene) + px(10) : 0);
}

void status_line(Workspace& workspace, Column& column) {
  const Palette& p = palette();
  const RunStatus status = run_status(workspace);
  const Rect card = column.take(status_height(workspace, column.width()));
  const Surface surface = ImGui::GetWindowDrawList();
  draw::card(surface, card, with_alpha(status.ink, 0.7f), mix(p.panel, status.ink, 0.07f), px(9));
  workspace.controls.add("status", card);
  const Rect head{card.x, card.y, card.w, status_head_height(workspace)};
  const bool is_open =
      workspace.places.form != Form::narrow && workspace.shows_panel(Panel::details);
  const std::string_view label = is_open ? t("Close") : t("Details");
  const ButtonLook look{.label = label, .plain = true, .on = is_open, .type = Type::caption};
  const float inset = px(workspace.controls.touch || workspace.places.form == Form::narrow ? 0 : 4);
  const float width = button_width(look);
  const bool pressed =
      button(workspace.controls, "details",
             {head.right() - width - inset, head.y + inset, width, head.h - 2 * inset}, look);
  draw_icon(surface, status.icon, {head.x + px(18), head.center().y}, px(13), status.ink);
  draw::text_in(surface, {head.x + px(31), head.y, head.w - px(33) - width, head.h}, Type::strong,
                status.ink, status.headline);
  if (!status.reason.empty())
    draw::paragraph(surface, card.x + px(12), head.bottom(), card.w - px(24), Type::body, p.text,
                    status.reason);
  if (status.property) {
    const float height = control_row_height(workspace);
    violation_buttons(workspace, *status.property,
                      {card.x + px(10), card.bottom() - px(10) - height, card.w - px(20), height});
  }
  if (pressed) workspace.command("details", is_open ? "off" : "on");
}

}  // namespace netsplit::ui
