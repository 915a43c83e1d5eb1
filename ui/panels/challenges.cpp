#include "ui/panels/challenges.h"

#include <algorithm>
#include <array>

#include "core/library/challenge/from_run.h"
#include "core/library/challenge/handout.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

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
std::string make_challenge(Workspace& workspace, ChallengeMakerState& state, MakerAction action) {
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
  state.players_url = workspace.url_of(text.value());
  workspace.copy_link(text.value());
  return {};
}

}  // namespace

void challenge_maker(Workspace& workspace, ChallengeMakerState& state, Column& column) {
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
      workspace.after_drawing(
          [&workspace, &state, action] { state.note = make_challenge(workspace, state, action); });
  }
  column.skip(6);
  if (state.players_url == workspace.host.copied) {
    state.players_url.reset();
    state.note = t("The link for players was copied. It contains no solution.");
  }
  if (!state.note.empty()) column.paragraph(Type::body, palette().text, state.note);
}

void challenge_return_panel(Workspace& workspace, Column& column) {
  if (!workspace.left_challenge) return;
  column.paragraph(Type::body, palette().text,
                   t("This run comes from a challenge. Changes in the lab do not count."));
  column.skip(6);
  const Rect row = column.take(px(workspace.touch ? 44 : 34));
  column.skip(14);
  if (button(workspace.controls, "challenge.return", row, {.label = t("Back to the challenge")}))
    workspace.command("challenge", {});
}

}  // namespace netsplit::ui
