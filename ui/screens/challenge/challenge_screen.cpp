#include "ui/screens/challenge/challenge_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "core/library/library.h"
#include "ui/panels/top_bar.h"
#include "ui/screens/challenge/challenge_commands.h"
#include "ui/screens/challenge/challenge_messages.h"
#include "ui/screens/challenge/challenge_text.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/text/strings.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// The editor and the pane share the stage. The pane has no room beside a phone's editor.
struct ChallengePlaces : LessonPlaces {
  Rect code, pane;
  Rect parameters;  // below the text, so that they stay in view while it scrolls
};

namespace {

ChallengePlaces challenge_places(Scene& scene, const Rect& window, const ChallengePage& page,
                                 bool has_editor, float parameters_height) {
  const bool has_little_text = has_editor && !page.result && !page.diagram;
  float text_height = (has_little_text ? 0 : window.h * 0.37f) + parameters_height;
  // Besides the header and the buttons, a phone needs a stage of 392 px to stack the network and
  // the data views.
  const float beside_full_stage = window.h - px(48 + 392 + 60);
  if (beside_full_stage > window.h * 0.33f) text_height = std::min(text_height, beside_full_stage);
  ChallengePlaces at{lesson_places(scene, window, text_height, false), {}, {}, {}};
  if (has_editor && at.text.x > 0) {
    const float side = std::min(at.text.w, std::round(std::max(px(368), window.w * 0.22f)));
    at.stage.w = at.text.x = at.buttons.x = window.w - side;
    at.text.w = at.buttons.w = side;
  }
  parameters_height = std::round(std::min(parameters_height, at.text.h * 0.55f));
  at.text.h -= parameters_height;
  at.parameters = {at.text.x, at.text.bottom(), at.text.w, parameters_height};
  if (!has_editor) {
    at.pane = at.stage;
    return at;
  }
  at.code = at.stage;
  if (at.stage.w >= px(860)) {
    at.code.w = std::round(at.stage.w * 0.52f);
    at.pane = Rect::between({at.code.right(), at.stage.y}, at.stage.max());
  } else if (at.stage.h >= px(640)) {
    at.code.h = std::round(at.stage.h * 0.48f);
    at.pane = Rect::between({at.stage.x, at.code.bottom()}, at.stage.max());
  }
  return at;
}

std::string challenge_keys(const Workspace& workspace, const ChallengePage& page) {
  if (!has_plain_keys(workspace)) return {};
  if (ImGui::IsKeyPressed(ImGuiKey_RightArrow)) return "challenge:step";
  if (ImGui::IsKeyPressed(ImGuiKey_LeftArrow)) return "challenge:back";
  if (ImGui::IsKeyPressed(ImGuiKey_Home, false)) return "challenge:seek=0";
  if (ImGui::IsKeyPressed(ImGuiKey_Escape, false)) return "challenge:tool";
  if (ImGui::IsKeyPressed(ImGuiKey_Space, false) && workspace.controls.focus.empty())
    return "challenge:toggle_play";
  for (std::size_t i = 0; i < std::min<std::size_t>(page.tools.size(), 9); ++i) {
    const auto key = static_cast<ImGuiKey>(ImGuiKey_1 + static_cast<int>(i));
    if (ImGui::IsKeyPressed(key, false) && page.tools[i].enabled) return page.tools[i].command;
  }
  return {};
}

// Without a chosen tool the stage offers every possible move, and rings none.
Offers challenge_offers(const Scene& scene, const ChallengePlay& play) {
  std::vector<Input> moves = possible_moves(scene, play);
  std::erase_if(moves, [&](const Input& move) { return play.tool && move.action != *play.tool; });
  Offers offers = listed_offers(scene, std::move(moves));
  offers.are_ringed = offers.is_immediate = play.tool.has_value();
  return offers;
}

// The argument of the command `challenge` that takes the place of another command.
std::optional<std::string> challenge_action_for(const ChallengePlay& play, std::string_view name,
                                                std::string_view argument) {
  constexpr std::pair<std::string_view, std::string_view> actions[] = {
      {"toggle_play", "toggle_play"},
      {"play", "play"},
      {"pause", "pause"},
      {"step_back", "back"},
      {"step", "step"},
      {"home", "seek=0"},
      {"share", "share"},
      {"undo", "undo"}};
  if (name == "challenge" && argument != "export") return std::string(argument);
  if (name == "seek") return "seek=" + std::string(argument) + "us";
  if (name == "parameter" && !play.breaks()) return "set=" + std::string(argument);
  for (const auto& [command, action] : actions) {
    if (command == name) return std::string(action);
  }
  return std::nullopt;
}

void draw_transport(Workspace& workspace, const ChallengePlay& play, const Rect& rect) {
  begin_region("challenge time line", rect, palette().ground);
  Controls& controls = workspace.controls;
  Rect place{rect.x + px(8), rect.y, rect.h, rect.h};
  const auto add = [&](const std::string& verb, Icon icon, std::string_view tooltip) {
    if (button(controls, "transport." + verb, place, {.icon = icon, .tip = tooltip, .plain = true}))
      workspace.command("challenge", verb);
    place.x += place.w;
  };
  add("toggle_play", play.keeps_playing ? Icon::pause : Icon::play,
      play.keeps_playing ? t("Pause") : t("Play"));
  if (!play.breaks() || play.is_of_solution) {  // otherwise these are the main buttons
    add("back", Icon::step_back, t("Back"));
    add("step", Icon::step, t("Step"));
  }
  const Time until_us = workspace.session().setup().until_us;
  const Rect track = Rect::between({place.x + px(8), rect.y}, rect.max());
  if (const auto time_us = draw_time_track(workspace, controls, track, 0, until_us)) {
    const Time grain_us = until_us >= seconds(1) ? milliseconds(1) : 1;
    const Time rounded_us = std::clamp<Time>(*time_us, 0, until_us) / grain_us * grain_us;
    workspace.command("challenge", "seek=" + format_duration(rounded_us));
  }
  end_region();
}

// The pane's title, or the last event, and the tabs that choose the pane.
void draw_pane_bar(Workspace& workspace, const ChallengePlay& play, const ChallengePage& page,
                   const Rect& rect) {
  begin_region("challenge caption", rect, palette().ground);
  const bool is_narrow = rect.w < px(700);
  const float height = px(44);
  const auto look_of = [&](const ChallengeButton& tab) {
    return ButtonLook{.icon = tab.icon,
                      .label = tab.label,
                      .tip = is_narrow ? std::string_view(tab.label) : "",
                      .plain = true,
                      .on = tab.on};
  };
  const auto width_of = [&](const ChallengeButton& tab) {
    if (!tab.is_tab) return 0.f;
    if (!is_narrow) return button_width(look_of(tab));
    return std::round(std::max(height, draw::text_width(Type::small, tab.label) + px(12)));
  };
  float x = rect.right() - px(6);
  for (const ChallengeButton& tab : page.options) x -= width_of(tab);
  const float caption_width = x - rect.x - px(18);
  for (const ChallengeButton& tab : page.options) {
    if (!tab.is_tab) continue;
    const Rect place{x, rect.bottom() - height, width_of(tab), height};
    if ((is_narrow ? stacked_button : button)(workspace.controls, tab.name, place, look_of(tab)))
      workspace.command(tab.command);
    x += place.w;
  }
  const bool is_title = play.pane != ChallengePlay::Pane::network;
  std::string text = is_title ? page.pane_title : page.last_event;
  if (!is_title && play.shown == ChallengePlay::Shown::counterexample)
    text = t("Counterexample: {}", {text});
  const Zoom zoom(is_narrow ? 1 : large_type);
  const Type type = is_title ? Type::strong : Type::body;
  // The second line takes the rest of the text, and is shortened if necessary.
  const std::vector<std::string_view> lines = draw::lines(type, text, caption_width);
  const std::size_t count = std::min<std::size_t>(lines.size(), 2);
  const float line_height = std::min(face(type).line, height / 2);
  float y = rect.bottom() - (height + line_height * static_cast<float>(count)) / 2;
  for (std::size_t i = 0; i < count; ++i, y += line_height) {
    const std::string_view rest =
        std::string_view(text).substr(static_cast<std::size_t>(lines[i].data() - text.data()));
    draw::text_in(ImGui::GetWindowDrawList(), {rect.x + px(12), y, caption_width + 1, line_height},
                  type, mix(palette().muted, palette().text, is_title ? 1 : 0.6f),
                  i == 0 ? lines[i] : rest);
  }
  end_region();
}

// `position` is the number of steps up to the cursor. Without it no row can be selected, and the
// diagram opens at its end.
void draw_diagram_pane(Workspace& workspace, SequenceRows& rows, const ChallengePage& page,
                       std::optional<std::size_t> position, const Rect& rect) {
  begin_region("challenge diagram", rect, palette().ground);
  const std::size_t steps = page.diagram->steps.size();
  const SequenceRows::Focus focus{std::max<std::size_t>(position.value_or(steps), 1) - 1,
                                  position.value_or(0) > 0};
  Column caption(rect.x + px(12), rect.y + px(6), rect.w - px(24));
  if (!page.diagram->property.empty() && rect.h >= px(320))
    caption.paragraph(Type::caption, palette().muted, translated(page.diagram->faults));
  const auto row = rows.frame(workspace.controls, "challenge.diagram", page.diagram, focus,
                              Rect::between({rect.x, caption.y() - px(6)}, rect.max()));
  if (steps == 0 && page.diagram->property.empty()) {
    Column note(rect.x + px(12), rect.y + px(64), rect.w - px(24));
    note.paragraph(Type::body, palette().muted, t("Nothing has been sent yet. Step forward."));
  }
  end_region();
  if (position && row && *row < steps)
    workspace.command("challenge", "row=" + std::to_string(*row + 1));
}

void draw_rules_pane(Workspace& workspace, const ChallengePage& page, const Rect& rect) {
  begin_region("challenge rules", rect, palette().ground, Region::scrolls);
  const bool compact = rect.w < px(700);
  const float margin = px(compact ? 12 : 32);
  Column column(rect.x + margin, rect.y - ImGui::GetScrollY() + px(compact ? 6 : 24),
                std::min(rect.w - 2 * margin, px(page.lines_are_code ? 1000 : 720)));
  draw_challenge_rules(workspace, page, column, compact);
  end_scrolling_region(column.y());
}

}  // namespace

void ChallengeScreen::draw_pane(Workspace& workspace, const ChallengePage& page, const Rect& rect) {
  const Rect bar{rect.x, rect.y, rect.w, px(rect.w < px(700) ? 46 : 50)};
  draw_pane_bar(workspace, play_, page, bar);
  Rect body = Rect::between({rect.x, bar.bottom()}, rect.max());
  Rect time_line;
  if (play_.pane == ChallengePlay::Pane::rules) {
    draw_rules_pane(workspace, page, body);
  } else if (play_.pane == ChallengePlay::Pane::messages && page.diagram) {
    // After a change to the fix, the open run is no longer the counterexample.
    const std::optional<std::size_t> position = counterexample_position(workspace, play_);
    if (position || !play_.counterexample) {
      body.h -= px(44);
      time_line = {body.x, body.bottom(), body.w, px(44)};
    }
    draw_diagram_pane(workspace, diagram_, page, position, body);
  } else {
    const LessonStage::Drawn drawn =
        stage_.draw(workspace, workspace.controls, body, challenge_offers(workspace, play_));
    time_line = drawn.time_line;
    // A drag can choose several moves, and each move changes which others are possible.
    for (const Input& move : drawn.chosen) {
      workspace.after_drawing([this, &workspace, move] {
        if (workspace.screen.get() != this) return;
        const std::vector<Input> moves = possible_moves(workspace, play_);
        const auto found = std::find(moves.begin(), moves.end(), move);
        if (found != moves.end())
          workspace.command("challenge", "move=" + std::to_string(found - moves.begin()));
      });
    }
  }
  if (time_line.h > 0) draw_transport(workspace, play_, time_line);
}

void ChallengeScreen::draw_parameters(Workspace& workspace, const ChallengePage& page,
                                      const ChallengePlaces& at) {
  if (page.parameters.empty()) return;
  const Rect& rect = at.parameters;
  begin_region("challenge parameters", rect, palette().panel, Region::scrolls);
  draw::line(ImGui::GetWindowDrawList(), {rect.x, rect.y + 1}, {rect.right(), rect.y + 1},
             palette().line, px(1));
  const float margin = px(at.compact ? 16 : 32);
  const float top = rect.y - ImGui::GetScrollY();
  Column column(rect.x + margin, top + px(at.compact ? 8 : 14), rect.w - 2 * margin);
  draw_challenge_parameters(workspace, page, column, at.compact);
  parameters_height_ = std::ceil(column.y() - top);
  end_scrolling_region(column.y() - px(4));
}

void ChallengeScreen::draw_text(Workspace& workspace, const ChallengePage& page,
                                const ChallengePlaces& at) {
  const Rect& rect = at.text;
  begin_region("challenge text", rect, palette().panel, Region::scrolls);
  const float margin = px(at.compact ? 16 : 32);
  const float top = rect.y - ImGui::GetScrollY();
  Column column(rect.x + margin, top + px(at.compact ? 10 : 24), rect.w - 2 * margin);
  const bool lists_steps = at.pane.h == 0 && play_.counterexample;
  draw_challenge_text(workspace, page, column, at.compact, lists_steps);
  // A new result is at the top, and a new hint is at the bottom.
  const std::string subject = std::to_string(workspace.attempts.replacements()) + page.goal +
                              (page.result ? page.result->heading + page.result->text : "");
  if (std::exchange(scrolled_for_, subject) != subject) ImGui::SetScrollY(0);
  if (std::exchange(hints_shown_, page.hints.size()) < page.hints.size())
    ImGui::SetScrollY(std::max(0.f, column.y() - top - rect.h));
  end_scrolling_region(column.y());
}

// A player who presses Step repeatedly must not hit the button that replaces it.
void ChallengeScreen::draw_buttons(Workspace& workspace, const ChallengePage& page,
                                   const ChallengePlaces& at) {
  if (!is_solved(workspace, play_)) unsolved_s_ = workspace.now_s;
  const bool is_just_solved = is_solved(workspace, play_) && workspace.now_s - unsolved_s_ < 1.5;
  if (is_just_solved) workspace.touched_s = workspace.now_s;  // keeps the window's clock running
  begin_region("challenge buttons", at.buttons, palette().panel);
  const Rect row = at.button_row();
  const Zoom zoom(large_type);
  draw_main_buttons(workspace, page.main_buttons, row, row.w * 0.24f, is_just_solved);
  end_region();
}

void ChallengeScreen::draw(Workspace& workspace, const Rect& window) {
  const ChallengePage page = challenge_page(workspace, play_);
  const ChallengePlaces at =
      challenge_places(workspace, window, page, shows_code(workspace) && !workspace.covers_editor(),
                       page.parameters.empty() ? 0 : std::max(parameters_height_, px(58)));
  workspace.places.canvas = at.pane.h > 0 ? at.pane : at.stage;
  workspace.places.code = at.code;
  workspace.controls.default_focus =
      asks_for_reason(workspace, play_) ? page.targets.front().name : page.main_buttons.back().name;
  if (const std::string key = challenge_keys(workspace, page); !key.empty()) workspace.command(key);
  // On a phone, the editor would hide the run and most of the goal.
  if (std::exchange(is_first_frame_, false) && !at.compact && workspace.host.edit_code &&
      !workspace.embedded && has_editable_code(workspace, play_))
    workspace.command("code");
  draw_text(workspace, page, at);
  draw_parameters(workspace, page, at);
  draw_buttons(workspace, page, at);
  if (at.pane.h > 0) draw_pane(workspace, page, at.pane);
  top_bar(workspace, at.header,
          {.section = CatalogueSection::challenges,
           .title = std::string(translated(play_.reference, play_.reference.title)),
           .detail = page.position,
           .offers_lab = true});
}

ChallengeScreen::ChallengeScreen(to::Challenge opened)
    : Screen(ScreenKind::challenge), opened_(std::move(opened)) {}

void ChallengeScreen::enter(Workspace& workspace) { begin_attempt(workspace, play_, opened_); }

void ChallengeScreen::leave(Workspace& workspace) {
  play_.job.cancel();
  workspace.stop();
  const bool shows_attempt = play_.shown == ChallengePlay::Shown::attempt;
  workspace.left_challenge =
      to::Challenge{.attempt = shared_attempt(play_),
                    .cursor_us = shows_attempt ? workspace.timeline->cursor_us() : 0,
                    .progress = to::Challenge::Progress{play_.hints_shown, play_.has_penalty}};
}

void ChallengeScreen::advance(Workspace& workspace, double dt_s) {
  if (workspace.pending_seek) return Screen::advance(workspace, dt_s);
  std::erase_if(workspace.effects, [&](const Effect& effect) {
    return workspace.now_s - effect.born_s > flash_life_s;
  });
  const std::uint64_t from_step = workspace.timeline->cursor_step();
  if (!workspace.is_held) advance_hop(workspace, play_, dt_s);
  workspace.note_effects(from_step);
  follow_challenge(workspace, play_);
  workspace.report_motion(play_.hop.has_value());
  workspace.stage.draws_all_links = play_.tool == Action::cut;
  workspace.stage.hidden_after_us = workspace.timeline->cursor_us();
  workspace.read_run();
}

std::optional<Status> ChallengeScreen::command(Workspace& workspace, std::string_view name,
                                               std::string_view argument) {
  const std::optional<std::string> action = challenge_action_for(play_, name, argument);
  if (!action) return std::nullopt;
  // The offers beside a message hold playback, so any other action closes them.
  if (std::exchange(workspace.is_held, false)) workspace.selected_message = 0;
  return act_in_challenge(workspace, play_, *action);
}

void ChallengeScreen::write_mirror(JsonBuilder& out, Workspace& workspace) {
  const ChallengePage page = challenge_page(workspace, play_);
  const ChallengeResult result = page.result.value_or(ChallengeResult{});
  out.key("challenge").open('{').key("goal").text(page.goal);
  out.key("shown").text(enumerator_name_of(play_.shown));
  out.key("solved").flag(is_solved(workspace, play_));
  out.key("searching").flag(play_.job.is_running());
  out.key("playing").flag(play_.keeps_playing);
  out.key("is_shared").flag(workspace.attempts.is_shared());
  out.key("result").text(result.heading).key("why").text(result.text).key("notes").open('[');
  for (const std::string& note : {page.earlier_success, result.details, page.prompt}) {
    if (!note.empty()) out.text(note);
  }
  for (const auto* notes : {&page.moves, &page.requirements, &page.hints, &page.pane_lines}) {
    for (const std::string& note : *notes) out.text(note);
  }
  out.close(']').key("buttons").open('[');
  const auto add = [&](const std::vector<ChallengeButton>& buttons, const std::string& prefix) {
    for (const ChallengeButton& one : buttons) {
      if (!one.enabled) continue;
      out.open('{').key("name").text(one.name).key("label").text(prefix + one.label);
      out.key("command").text(one.command).key("on").flag(one.on).close('}');
    }
  };
  add(page.main_buttons, "");
  add(page.tools, "");
  add(page.targets, "");
  for (const ChallengeParameter& parameter : page.parameters)
    add(parameter.values, parameter.label + ": ");
  add(page.options, "");
  out.close(']').close('}');
  // The editor takes the attempt's text whenever the number of replacements changes.
  const Attempts& attempts = workspace.attempts;
  out.key("attempt").open('{').key("replacements").number(attempts.replacements());
  out.key("unfinished_code").text(play_.is_of_solution ? "" : attempts.shown().unfinished_code());
  out.close('}');
}

std::string ChallengeScreen::short_address(const Workspace& workspace) const {
  const Scenario* listed = find_scenario(play_.reference.id);
  const ShareLink shown = link(workspace);
  const bool is_at_start = shown.cursor_us == 0 && shown.view.empty();
  return listed != nullptr && is_at_start && *listed == shown.scenario ? "#" + listed->id : "";
}

ShareLink ChallengeScreen::link(const Workspace& workspace) const {
  ShareLink link;
  link.cursor_step = 0;  // a link without a cursor would be verified as a solution
  if (play_.shown == ChallengePlay::Shown::attempt) link = Screen::link(workspace);
  link.scenario = shared_attempt(play_);
  LinkView& view = link.view = {};
  if (play_.is_of_solution) view["solution"] = "";
  if (!play_.breaks() && (play_.searched || play_.job.is_running())) view["tested"] = "";
  if (!view.empty() || play_.pane != ChallengePlay::Pane::network)
    view["pane"] = enumerator_name_of(play_.pane);
  if (!view.empty()) view["at"] = std::to_string(workspace.timeline->cursor_us());
  const std::optional<std::size_t> row = counterexample_position(workspace, play_);
  if (row && workspace.selected_event != no_event) view["row"] = std::to_string(*row);
  return link;
}

// A fix that the sender has tested is tested again.
bool ChallengeScreen::restore(Workspace& workspace, LinkView& view) {
  const auto act = [&](const std::string& action) {
    (void)act_in_challenge(workspace, play_, action);
  };
  if (workspace.pending_seek) return false;
  if (take_text(view, "solution")) act("solution");
  if (take_text(view, "tested") && !play_.breaks()) act("test");
  if (play_.job.is_running() || workspace.pending_seek) return false;
  if (const auto pane = take_text(view, "pane")) act("show=" + *pane);
  if (const auto time_us = take_text(view, "at")) act("seek=" + *time_us + "us");
  if (const auto row = take_text(view, "row")) act("row=" + *row);
  return true;
}

Status ChallengeScreen::change_code(Workspace& workspace, const std::string& source,
                                    CodeChange change) {
  if (change == CodeChange::typed) return change_attempt_code(workspace, play_, source);
  return Screen::change_code(workspace, source, change);
}

void ChallengeScreen::show_editor(Workspace& workspace, bool is_shown) {
  workspace.stage.has_code_editor = is_shown;
}

}  // namespace netsplit::ui
