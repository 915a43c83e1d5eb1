#include "ui/panels/challenges.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/challenge/from_run.h"
#include "core/library/challenge_map.h"
#include "core/library/library.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

std::string solved_text(const Scenario& listed, const SolvedChallenge& solved) {
  if (solved.par < 0) return std::string(t("Shown to be impossible"));
  const bool fixes = is_fix_it(listed.id);
  const auto score = [&](std::int64_t value) {
    return translated(challenge::score_text(fixes ? ChallengeKind::fix_it : ChallengeKind::break_it,
                                            solved.unit, value));
  };
  return fixes ? t("Cost {} · par {}", {score(solved.score), score(solved.par)})
               : t("{} · par {}", {score(solved.score), solved.par});
}

bool challenge_tile(Workspace& workspace, const Scenario& listed, const Rect& rect) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const SolvedChallenge* solved = workspace.saved.solution_of(listed.id);
  const std::string name = "start.challenge." + listed.id;
  const Touch touch = touch_area(workspace.controls, name, rect);
  draw::card(list, rect,
             solved != nullptr ? p.green
             : touch.hovered   ? p.strong_line
                               : p.line,
             touch.hovered ? p.hover : p.raised, px(9));
  const ImVec2 badge{rect.x + px(22), rect.center().y};
  list->AddCircleFilled(badge, px(12), solved != nullptr ? p.green : p.panel);
  if (solved != nullptr) {
    draw_icon(list, Icon::check, badge, px(12), theme() == Theme::dark ? p.on_fill : p.panel);
  } else {
    draw_icon(list, is_fix_it(listed.id) ? Icon::pencil : Icon::scissors, badge, px(14),
              is_fix_it(listed.id) ? p.sky : p.orange);
  }
  const Rect line{rect.x + px(44), rect.y + px(7), rect.w - px(50), px(20)};
  draw::text_in(list, line, Type::strong, p.text, translated(listed, listed.title));
  std::string about(is_fix_it(listed.id) ? t("Fix it") : t("Break it"));
  if (solved != nullptr) about += " · " + solved_text(listed, *solved);
  workspace.controls.describe(name, translated(listed, listed.title), about);
  draw::text_in(list, {line.x, line.bottom(), line.w, px(18)}, Type::body,
                solved != nullptr ? p.green : mix(p.muted, p.text, 0.3f), about);
  return touch.pressed;
}

// Returns the challenge that was pressed, or null.
const Scenario* challenge_tiles(Workspace& workspace, Column& column, const ChallengeGroup& group) {
  const std::vector<const Scenario*>& all = group.challenges;
  const auto solved = std::count_if(all.begin(), all.end(), [&](const Scenario* one) {
    return workspace.saved.solution_of(one->id) != nullptr;
  });
  const std::string count = t("{} of {} solved", {solved, all.size()});
  workspace.controls.add_text(OutlineRole::heading, translated(group.unit->title));
  workspace.controls.add_text(OutlineRole::text, count);
  const Rect head = column.take(px(32));
  const float count_width = draw::text_width(Type::body, count) + px(8);
  ImDrawList* list = ImGui::GetWindowDrawList();
  {
    const Zoom zoom(1.12f);
    draw::text_in(list, {head.x, head.y, head.w - count_width, head.h}, Type::strong,
                  palette().text, translated(group.unit->title));
  }
  draw::text_in(list, head, Type::body, palette().muted, count, draw::Align::right);
  const std::size_t across = column.width() > px(520) ? 2 : 1;
  const float pitch = (column.width() + px(8)) / static_cast<float>(across);
  const Scenario* pressed = nullptr;
  Rect line;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i % across == 0) line = column.take(px(58));
    const Rect tile{line.x + pitch * static_cast<float>(i % across), line.y, pitch - px(8), px(52)};
    if (challenge_tile(workspace, *all[i], tile)) pressed = all[i];
  }
  column.skip(12);
  return pressed;
}

ChallengeKind choose_kind(Workspace& workspace, const std::string& name, const Rect& rect,
                          ChallengeKind chosen) {
  const std::array<std::string, 2> kinds{std::string(t("Break it")), std::string(t("Fix it"))};
  return static_cast<ChallengeKind>(
      segments(workspace.controls, name, rect, kinds, static_cast<std::size_t>(chosen)));
}

void choose_property(Workspace& workspace, std::string& property, const Rect& rect) {
  std::vector<std::string> names(1);
  std::vector<std::string> labels{std::string(t("The property that this run violates"))};
  for (const PropertyState& state : workspace.session().properties()) {
    if (state.kind == PropertyKind::sometimes) continue;
    names.emplace_back(state.name);
    labels.push_back(translated_name(state.name));
  }
  const auto chosen =
      static_cast<std::size_t>(std::find(names.begin(), names.end(), property) - names.begin());
  property = names[dropdown(workspace.controls, "share.challenge.property", rect, labels,
                            chosen % names.size())];
}

enum class MakerAction : std::uint8_t { play, copy, save };

// Returns what the dialog says about it.
std::string make_challenge(Workspace& workspace, const ChallengeMakerState& state,
                           MakerAction action) {
  const Result<Scenario> made =
      challenge::challenge_from_run(workspace.edited(), state.kind, state.goal, state.property);
  if (!made) return translated(made.error_phrase());
  if (action == MakerAction::play) {
    const auto play = [&workspace, made] { return workspace.start(made.value()); };
    const Status started = workspace.defers_opening(play) ? Done{} : play();
    if (started) workspace.overlay = Overlay::none;
    return started ? "" : translated(started.error_phrase());
  }
  if (action == MakerAction::save) {
    workspace.save_bytes("challenge.json", write_scenario(made.value()));
    return std::string(
        t("Keep this file for netsplit grade. It contains the solution, if one was found."));
  }
  ShareLink link;
  link.scenario = challenge::without_solution(made.value());
  const Result<std::string> text = encode_share_link(link);
  if (!text) return translated(text.error_phrase());
  if (!workspace.host.copy_text) return text.value();
  workspace.host.copy_text(text.value());
  return std::string(t("The link for players was copied. It contains no solution."));
}

}  // namespace

void challenge_map(Workspace& workspace, Column& column) {
  const float top = column.y();
  for (const auto& [kind, about] :
       {std::pair(t("Break it"), t("You are the network. Reach the goal in as few moves as you "
                                   "can; par is the best known score.")),
        std::pair(t("Fix it"), t("Change parameters or code. A fuzzer, which injects random "
                                 "faults, and a model checker test your fix."))}) {
    const std::string text = std::string(kind) + ": " + std::string(about);
    workspace.controls.add_text(OutlineRole::text, text);
    column.paragraph(Type::body, mix(palette().muted, palette().text, 0.5f), text);
    column.skip(4);
  }
  column.skip(6);
  const CourseUnit* current = unit_of_challenge(workspace.challenge.reference.id);
  for (const ChallengeGroup& group : challenge_groups()) {
    if (group.unit == current && current != course_units().data() && ImGui::IsWindowAppearing())
      ImGui::SetScrollY(column.y() - top);
    if (const Scenario* pressed = challenge_tiles(workspace, column, group)) {
      workspace.overlay = Overlay::none;
      return workspace.command("learn", pressed->id);
    }
  }
  const ButtonLook look{.icon = Icon::save,
                        .label = t("Export progress"),
                        .enabled = !workspace.saved.solved.empty()};
  const Rect row = column.take(px(44));
  if (button(workspace.controls, "start.export", {row.x, row.y, button_width(look), row.h}, look))
    workspace.command("challenge", "export");
}

void challenge_maker(Workspace& workspace, ChallengeMakerState& state, Column& column) {
  if (workspace.is_recording()) return;
  const float height = px(workspace.touch ? 44 : 34);
  column.heading(t("Make a challenge"));
  state.kind = choose_kind(workspace, "share.challenge.kind", column.take(height), state.kind);
  column.skip(6);
  column.paragraph(
      Type::body, mix(palette().muted, palette().text, 0.6f),
      state.kind == ChallengeKind::break_it
          ? t("The faults of this run become the player's moves, and the goal is to violate a "
              "property. A run without faults allows a drop, a pause and a crash.")
          : t("The player changes the parameters until the properties hold, with at most twice as "
              "many messages."));
  column.skip(6);
  if (state.kind == ChallengeKind::break_it) {
    choose_property(workspace, state.property, column.take(height));
    column.skip(6);
  }
  std::string entered;
  if (text_field(workspace.controls, state.fields, "share.challenge.goal", column.take(height),
                 state.goal, entered, Type::body, t("The goal, in your words (optional)")))
    state.goal = entered;
  column.skip(8);
  const Rect row = column.take(height);
  const float pitch = (row.w + px(6)) / 3;
  const std::string_view labels[] = {t("Play it"), t("Copy link"), t("Save file")};
  for (const MakerAction action : {MakerAction::play, MakerAction::copy, MakerAction::save}) {
    const auto i = static_cast<std::size_t>(action);
    if (button(workspace.controls, "share.challenge." + std::string(enumerator_name_of(action)),
               {row.x + pitch * static_cast<float>(i), row.y, pitch - px(6), row.h},
               {.label = labels[i]}))
      state.note = make_challenge(workspace, state, action);
  }
  column.skip(6);
  if (!state.note.empty()) column.paragraph(Type::body, palette().text, state.note);
}

void challenge_return_panel(Workspace& workspace, Column& column) {
  if (!workspace.challenge.reference.challenge) return;
  column.paragraph(Type::body, palette().text,
                   t("This run comes from a challenge. Changes in the lab do not count."));
  column.skip(6);
  const Rect row = column.take(px(workspace.touch ? 44 : 34));
  column.skip(14);
  if (button(workspace.controls, "challenge.return", row, {.label = t("Back to the challenge")}))
    workspace.command("challenge", {});
}

}  // namespace netsplit::ui
