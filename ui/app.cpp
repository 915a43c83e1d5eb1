#include "ui/app.h"

#include <algorithm>
#include <cmath>

#include "core/base/assert.h"
#include "core/base/plain_text.h"
#include "core/library/library.h"
#include "core/scenario/script_file.h"
#include "ui/accessibility.h"
#include "ui/challenge/challenge_view.h"
#include "ui/lesson/lesson_view.h"
#include "ui/panels/lab_columns.h"
#include "ui/panels/panels.h"
#include "ui/run_picture.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/window_layout.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

constexpr std::string_view first_scenario = "lock-gc-pause";
// How long after the last touch frames go on: tooltips appear late, ImGui settles.
constexpr double settle_s = 0.7;

// A border that can be dragged, and double-clicked shut.
void splitter(Workspace& workspace, const char* name, const Rect& grip, bool upright, float& share,
              float usual, float sign) {
  begin_region(name, grip, IM_COL32(0, 0, 0, 0), Region::floats);
  ImGui::SetCursorScreenPos(grip.min());
  ImGui::InvisibleButton("##grip", {std::max(1.f, grip.w), std::max(1.f, grip.h)});
  workspace.controls.add(name, grip);
  const bool active = ImGui::IsItemActive();
  if (ImGui::IsItemHovered() || active) {
    ImGui::SetMouseCursor(upright ? ImGuiMouseCursor_ResizeEW : ImGuiMouseCursor_ResizeNS);
    const Rect line = upright ? Rect{grip.x + grip.w / 2 - px(1), grip.y, px(2), grip.h}
                              : Rect{grip.x, grip.y + grip.h / 2 - px(1), grip.w, px(2)};
    draw::fill(ImGui::GetWindowDrawList(), line, palette().sky);
  }
  if (ImGui::IsItemHovered() && ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left)) {
    share = share > 0.1f ? 0.f : 1.f;
  } else if (active && ImGui::IsMouseDragging(ImGuiMouseButton_Left, px(2))) {
    const ImVec2 by = ImGui::GetIO().MouseDelta;
    share = std::clamp(share + sign * (upright ? by.x : by.y) / usual, 0.f, 1.7f);
    if (share < 0.25f && sign * (upright ? by.x : by.y) < 0) share = 0;
  }
  end_region();
}

bool legend_is_beside(const Places& at) { return at.legend.h > 0 && at.legend.y == at.canvas.y; }

// The network, or several side by side.
void network(Workspace& workspace, Panels& panels, const Rect& rect) {
  const Rect own = panels.compare.own_pane(workspace, rect);
  panels.canvas.head = panels.compare.heading_room(workspace);
  const bool floats = workspace.compared.empty() && workspace.places.form != Form::narrow;
  panels.canvas.corner = floats ? panels.compare.button_place() : Rect{};
  if (own.w > px(40)) panels.canvas.frame(workspace, own);
  panels.compare.frame(workspace, rect);
}

void network_overlays(Workspace& workspace, Panels& panels, const Rect& rect) {
  panels.canvas.overlay(workspace, rect);
  const float views = workspace.places.views.w;
  panels.compare.overlay(workspace, {rect.x, rect.y, rect.w - views, rect.h},
                         panels.canvas.view_bar(workspace, rect));
}

void narrow_frame(Workspace& workspace, Panels& panels) {
  const Places& at = workspace.places;
  if (workspace.sequence.is_open) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    return panels.sequence.frame(workspace, Rect::between({0, at.top.bottom()}, size));
  }
  network(workspace, panels, at.canvas);
  network_overlays(workspace, panels, at.canvas);
  network_stops(workspace);
  play_row(workspace, at.play);

  const Rect& tabs = at.tabs;
  begin_region("tabs", tabs, palette().panel);
  constexpr std::array<std::string_view, 5> names{"tab.time", "tab.lesson", "tab.inspect",
                                                  "tab.check", "tab.data"};
  const std::string_view first_label = shows_code(workspace)           ? t("Code")
                                       : workspace.scenario.playground ? t("Try")
                                                                       : t("Lesson");
  const std::array<std::string_view, 5> labels{t("Time"), first_label, t("Inspect"), t("Verify"),
                                               t("Data")};
  std::vector<Sheet> sheets{Sheet::time, Sheet::lesson, Sheet::inspect};
  if (is_available(workspace, "checks")) sheets.push_back(Sheet::check);
  if (!workspace.views.empty())
    sheets.insert(sheets.begin() + 2, Sheet::data);
  else if (workspace.sheet == Sheet::data)
    workspace.sheet = Sheet::lesson;
  const float w = (tabs.w - px(24)) / static_cast<float>(sheets.size());
  Rect r{tabs.x + px(12) - w, tabs.y, w, px(44)};
  for (const Sheet one : sheets) {
    const auto i = static_cast<std::size_t>(one);
    const bool on = !workspace.legend.open && workspace.sheet == one;
    r.x += w;
    if (button(workspace.controls, names[i], r, {.label = labels[i], .plain = true, .on = on})) {
      workspace.sheet = one;
      workspace.legend.open = false;
    }
    if (on)
      draw::fill(ImGui::GetWindowDrawList(),
                 {r.x + px(12), r.bottom() - px(2), r.w - px(24), px(2)}, palette().sky);
  }
  end_region();

  const Rect& sheet = at.time;
  if (workspace.legend.open) {
    legend_below(workspace, sheet);
  } else if (workspace.sheet == Sheet::time) {
    panels.space_time.frame(workspace, sheet);
  } else {
    phone_sheet(workspace, panels, sheet);
  }
}

void embedded_frame(Workspace& workspace, Panels& panels) {
  const Places& at = workspace.places;
  panels.canvas.head = 0;
  panels.canvas.corner = {};
  panels.canvas.frame(workspace, at.canvas);
  network_stops(workspace);
  told_line(workspace, at.time);
  short_play_row(workspace, at.play);
}

// Carries out a command of the lesson view or the challenge view.
void staged_command(Workspace& workspace, const std::string& command) {
  if (command == "lab" && workspace.embedded) {
    if (workspace.host.open_in_full) workspace.host.open_in_full();
  } else if (!command.empty()) {
    workspace.command(command, {});
  }
}

void network_and_chart(Workspace& workspace, Panels& panels, const Places& at) {
  const bool beside = legend_is_beside(at);
  Rect rest = at.canvas;
  if (beside) {
    rest.x += at.legend.w;
    rest.w -= at.legend.w;
  }
  rest.w -= at.views.w;
  network(workspace, panels, rest);
  if (at.views.w > 0) views_region(workspace, workspace.controls, panels);
  if (workspace.legend.open && !beside)
    legend_below(workspace, at.legend);
  else if (at.time.h > px(40))
    panels.space_time.frame(workspace, at.time);
  if (beside) legend_beside(workspace, at.legend);
  network_overlays(workspace, panels, at.canvas);
  network_stops(workspace);
}

void wide_frame(Workspace& workspace, Panels& panels) {
  const Places at = workspace.places;
  if (at.left.w > px(40)) left_column(workspace, panels, at.left);
  const bool shows_sequence = workspace.sequence.is_open;
  if (shows_sequence)
    panels.sequence.frame(workspace, Rect::between(at.canvas.min(), at.time.max()));
  else
    network_and_chart(workspace, panels, at);
  if (at.right.w > px(40) && !workspace.editing) right_column(workspace, panels, at.right);
  const float grip = px(7);
  if (has_left_column(workspace)) {
    splitter(workspace, "split left",
             {at.left.right() - grip / 2, at.top.bottom(), grip, at.left.h}, true,
             workspace.left_share, usual_left(workspace, at.top.w), 1);
  }
  if (!shows_sequence) {
    splitter(workspace, "split time", {at.canvas.x, at.time.y - grip / 2, at.canvas.w, grip}, false,
             workspace.time_share, usual_time(at.time.bottom()), -1);
  }
  if (at.form == Form::wide) {
    splitter(workspace, "split right", {at.right.x - grip / 2, at.top.bottom(), grip, at.right.h},
             true, workspace.right_share, usual_right(workspace, at.top.w), -1);
  }
}

// Shows an error in a toast and keeps frames coming. Returns `done`.
Status report_opening(Workspace& workspace, Status done) {
  if (!done) workspace.say_toast(done.error_phrase(), Tone::bad);
  workspace.touched_s = workspace.now_s;
  return done;
}

// How the reader wanted the window at the last visit. False: there was none that can be believed.
bool take_kept(Workspace& workspace) {
  const auto kept = read_saved_session(workspace.host.kept);
  if (!kept) return false;
  workspace.saved = kept.value();
  const auto theme = std::find(theme_names.begin(), theme_names.end(), workspace.saved.theme);
  if (theme != theme_names.end())
    workspace.choose_theme(static_cast<ThemeChoice>(theme - theme_names.begin()));
  const auto pace =
      std::find(reading_pace_names.begin(), reading_pace_names.end(), workspace.saved.reading);
  if (pace != reading_pace_names.end())
    workspace.reading_pace = static_cast<ReadingPace>(pace - reading_pace_names.begin());
  return true;
}

}  // namespace

App::App(Host host)
    : workspace_(std::make_unique<Workspace>()),
      panels_(std::make_unique<Panels>()),
      lesson_view_(std::make_unique<LessonView>()),
      challenge_view_(std::make_unique<ChallengeView>()) {
  workspace_->host = std::move(host);
  workspace_->draw_run = [panels = panels_.get()](Scene& scene) {
    if (scene.sequence.is_open && scene.sequence.explanation)
      return sequence_picture(scene, *scene.sequence.explanation, 1200);
    return run_picture(scene, PicturePart::both, 1200, 800, panels->compare.scenes());
  };
  workspace_->touch = workspace_->host.touch;
  workspace_->reduced_motion = workspace_->host.reduced_motion;
  // Nothing blinks; ImGui's own ways of remembering things are not wanted.
  ImGuiIO& io = ImGui::GetIO();
  io.ConfigInputTextCursorBlink = false;
  io.IniFilename = nullptr;
  io.LogFilename = nullptr;
  set_language(language_of(workspace_->host.language));  // what is kept may be refused in words
  workspace_->choose_theme(ThemeChoice::system);
  const bool first_visit = !take_kept(*workspace_);
  const std::string& chosen = workspace_->saved.language;
  workspace_->speak(language_of(chosen.empty() ? workspace_->host.language : chosen));
  if (workspace_->open_scenario(first_scenario)) {
    workspace_->hints.shown = first_visit;
  } else if (!library().empty()) {
    (void)workspace_->open_scenario(library().front().id);
  }
  NETSPLIT_ASSERT(workspace_->open());
  workspace_->link_due_s = 1e18;
  workspace_->touched_s = 0;
}

App::~App() = default;

bool App::restore() {
  Workspace& workspace = *workspace_;
  if (workspace.host.kept.empty()) return false;
  if (const auto kept = read_saved_session(workspace.host.kept); !kept) {
    workspace.say_toast(kept.error_phrase());
    return false;
  }
  const std::string work = workspace.saved.work;
  if (work.empty()) return false;
  const bool of_lesson = work.front() == '#' && work.find('.') == std::string::npos;
  const Status done = work.front() == '{' ? workspace.open_file(work, "")
                      : of_lesson         ? workspace.open_lesson(work.substr(1))
                                          : workspace.open_link(work);
  if (!done)
    workspace.say_toast(
        phrase("Your last session could not be restored: {}", {done.error_phrase()}), Tone::bad);
  if (done && !workspace.toast.stays) workspace.say_toast(phrase("Restored your last session."));
  if (done) workspace.changed();  // the host learns its link
  return done.ok();
}

void App::take_translations(std::string text) {
  const bool arrived = !text.empty();
  if (arrived) ui::take_translations(std::move(text));
  if (language() == Language::english) return;
  if (arrived)
    workspace_->speak(language());
  else
    workspace_->say_toast(
        phrase("The translations could not be loaded, so the text is in English."), Tone::bad);
  workspace_->touched_s = workspace_->now_s;
}

void App::start() {
  if (!workspace_->embedded) workspace_->command("start", {});
}

Status App::open_scenario(std::string_view id) {
  workspace_->overlay = Overlay::none;
  return report_opening(*workspace_, workspace_->open_scenario(id));
}

Status App::open_lesson(std::string_view address) {
  workspace_->overlay = Overlay::none;
  return report_opening(*workspace_, workspace_->open_lesson(address));
}

Status App::open_link(std::string_view link) {
  workspace_->overlay = Overlay::none;
  Status done = report_opening(*workspace_, workspace_->open_link(link));
  if (!done) workspace_->toast.stays = true;
  return done;
}

Status App::open_file(std::string_view text, std::string_view name) {
  workspace_->overlay = Overlay::none;
  workspace_->toast = {};  // what was said of another file
  const std::string converted =
      is_utf16(text) || text.starts_with("\xef\xbb\xbf") ? plain_text(text) : std::string();
  if (!converted.empty()) text = converted;
  return report_opening(*workspace_, panels_->history.open_file(*workspace_, text, name));
}

bool App::shows_history() { return panels_->history.follow(*workspace_); }

Status App::change_code(const std::string& source, CodeChange change) {
  return ui::change_code(*workspace_, source, change);
}

const std::string* App::code() const { return code_of(*workspace_); }

Rect App::code_place() const { return workspace_->places.code; }

void App::tell(const Phrase& sentence) { workspace_->say_toast(sentence); }

void App::frame(double dt_seconds) {
  Workspace& workspace = *workspace_;
  const ImGuiIO& io = ImGui::GetIO();
  workspace.controls.touch = workspace.touch;
  if (!panels_->history.keyboard(workspace)) keyboard(workspace);
  workspace.controls.begin_frame();
  if (io.MouseDelta.x != 0 || io.MouseDelta.y != 0 || io.MouseWheel != 0 ||
      ImGui::IsAnyMouseDown() || ImGui::IsMouseReleased(0) || ImGui::IsMouseReleased(1) ||
      ImGui::IsKeyPressed(ImGuiKey_Enter) || ImGui::IsKeyPressed(ImGuiKey_KeypadEnter) ||
      !io.InputQueueCharacters.empty()) {
    workspace.touched_s = workspace.now_s;
  }
  if (workspace.embeds_lesson && !workspace.guide.open &&
      (!workspace.scenario.lesson.empty() || workspace.has_exercise()))
    (void)workspace.return_to_lesson();
  // A host that slept hands over a long time; effects must not be over before they are seen.
  workspace.advance(std::clamp(dt_seconds, 0.0, 0.25));
  if (!workspace.staged()) note_withheld(workspace);
  workspace.legend.follow(workspace);
  panels_->compare.follow(workspace);
  const float width = io.DisplaySize.x;
  const float height = io.DisplaySize.y;
  if (width < px(200) || height < px(200)) return;
  workspace.places = arrange(workspace, width, height);
  const Form form = workspace.places.form;
  const bool shows_history = panels_->history.follow(workspace);
  if (!workspace.shows_home()) panels_->home.close();
  if (workspace.shows_home()) {
    panels_->home.frame(workspace, {0, 0, width, height}, std::clamp(dt_seconds, 0.0, 0.25));
  } else if (shows_history) {
    panels_->history.frame(workspace, {0, 0, width, height});
  } else if (workspace.guide.open) {
    staged_command(workspace,
                   lesson_view_->frame(workspace, workspace.controls, {0, 0, width, height}));
  } else if (workspace.challenge.open) {
    staged_command(workspace, challenge_view_->frame(workspace, {0, 0, width, height}));
  } else if (form == Form::embedded) {
    embedded_frame(workspace, *panels_);
  } else {
    top_bar(workspace, panels_->seed_field, workspace.places.top);
    if (form == Form::narrow)
      narrow_frame(workspace, *panels_);
    else
      wide_frame(workspace, *panels_);
  }
  if (!workspace.staged() && !workspace.shows_home())
    editor_drawer(workspace, panels_->editor, width, height);
  overlays(workspace, *panels_, width, height);
  workspace.refused.clear();
  for (const auto& [name, refusal] : panels_->editor.fields.refused)
    workspace.refused.emplace_back(name, refusal.sentence);
  // Over a sequence diagram, a toast stays clear of the names and the verdict.
  Rect toast_place = workspace.places.canvas;
  if (workspace.sequence.is_open) toast_place = {toast_place.x, px(120), toast_place.w, px(160)};
  if (toast_bubble(workspace, workspace.controls, toast_place)) workspace.toast = {};
  workspace.controls.end_frame();
}

bool App::seeking() const {
  return workspace_->pending_seek.has_value() ||
         (is_guide_moving(*workspace_) && !workspace_->guide.animated) ||
         (workspace_->sequence.is_open && !workspace_->sequence.explanation) ||
         workspace_->views.catching_up();
}

bool App::animating() const {
  const Workspace& workspace = *workspace_;
  if (workspace.playing || seeking() || !workspace.effects.empty()) return true;
  if (is_guide_moving(workspace) || workspace.challenge.hop) return true;
  if (workspace.comparison.running() || workspace.what_if.running()) return true;
  if (workspace.what_if.to_verify() != nullptr && !workspace.what_if.job.is_running()) return true;
  if (panels_->canvas.moving() || panels_->space_time.moving()) return true;
  if (panels_->compare.moving() || panels_->home.moving()) return true;
  if (workspace.now_s - workspace.touched_s < settle_s || workspace.link_due_s < 1e17) return true;
  if (!workspace.toast.message.empty() && workspace.now_s - workspace.toast.born_s <= toast_life_s)
    return true;
  return std::any_of(
      workspace.moment.nodes.begin(), workspace.moment.nodes.end(),
      [&](const NodeShown& node) { return workspace.now_s - node.changed_s < 0.35; });
}

bool App::checking() const {
  return is_checking(*workspace_) || workspace_->challenge.job.is_running() ||
         panels_->history.working();
}

void App::keep() { workspace_->keep(); }

void App::leave(bool for_another_run) {
  // Playing does not update the address, and a reload should return to the same moment.
  if (workspace_->is_live()) workspace_->changed();
  workspace_->tell_link();
  if (for_another_run) panels_->history.close();
}

std::string App::mirror() const {
  JsonBuilder out;
  write_ui_state(out.open('{'), *workspace_);
  write_live_state(out, *workspace_);
  write_sequence_state(out, *workspace_);
  panels_->home.write_state(out);
  panels_->history.write_state(out);
  return out.close('}').dump();
}

std::string App::picture() {
  const Theme before = theme();
  apply_theme(Theme::light);
  std::string svg = picture::to_svg(workspace_->draw_run(*workspace_));
  apply_theme(before);
  return svg;
}

Result<std::string> App::share_link() { return workspace_->share_link(); }

void App::command(std::string_view name, std::string_view argument) {
  // Whoever tells the window what to do wants to see it done.
  if (workspace_->overlay == Overlay::start && !works_in(in_first_screen, name))
    workspace_->overlay = Overlay::none;
  workspace_->command(name, argument);
}

bool App::tab(bool back) { return ui::tab(*workspace_, back); }

void App::press(std::string_view control) {
  workspace_->controls.press(control);
  workspace_->touched_s = workspace_->now_s;
}

float App::zoom(float width_css, float height_css) const {
  return zoom_for(workspace_->text_size, width_css, height_css);
}

bool App::light() const { return theme() == Theme::light; }

}  // namespace netsplit::ui
