#include "ui/app.h"

#include <algorithm>
#include <cmath>
#include <variant>

#include "core/base/assert.h"
#include "core/library/library.h"
#include "core/scenario/script_file.h"
#include "ui/accessibility.h"
#include "ui/panels/panels.h"
#include "ui/screen_picture.h"
#include "ui/screens/catalogue/catalogue_screen.h"
#include "ui/screens/challenge/challenge_screen.h"
#include "ui/screens/design/design_screen.h"
#include "ui/screens/history/history_screen.h"
#include "ui/screens/home/home_screen.h"
#include "ui/screens/interview/interview_screen.h"
#include "ui/screens/lab/lab_screen.h"
#include "ui/screens/lesson/lesson_screen.h"
#include "ui/screens/playground/playground_screen.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// What a screen finds again when the user returns to it.
struct ScreenMemory {
  CatalogueMemory catalogue;
  LessonBookmark lesson;
  LabState lab;
  DesignState design;
};

namespace {

constexpr std::string_view first_scenario = "lock-gc-pause";
// How long after the last touch frames go on: tooltips appear late, ImGui settles.
constexpr double settle_s = 0.7;

struct ScreenMaker {
  using Made = std::unique_ptr<Screen>;
  ScreenMemory& memory;

  Made operator()(to::Home) const { return std::make_unique<HomeScreen>(); }
  Made operator()(to::Catalogue where) const {
    return std::make_unique<CatalogueScreen>(where.section, memory.catalogue);
  }
  Made operator()(to::Playground) const { return std::make_unique<PlaygroundScreen>(); }
  Made operator()(to::Lesson where) const {
    return std::make_unique<LessonScreen>(where, memory.lesson);
  }
  Made operator()(const to::Challenge& where) const {
    if (challenge::reference_of(where.attempt).challenge->kind == ChallengeKind::interview)
      return std::make_unique<InterviewScreen>(where);
    return std::make_unique<ChallengeScreen>(where);
  }
  Made operator()(to::Design) const {
    return std::make_unique<DesignScreen>(memory.lab, memory.design);
  }
  Made operator()(to::Lab) const { return std::make_unique<LabScreen>(memory.lab); }
  Made operator()(const to::History& file) const { return std::make_unique<HistoryScreen>(file); }
};

// Shows an error in a toast and keeps frames coming. Returns `done`.
Status report_opening(Workspace& workspace, Status done) {
  if (!done) workspace.say_toast(done.error_phrase(), Tone::bad);
  workspace.touched_s = workspace.now_s;
  return done;
}

picture::Picture draw_shared_run(Workspace& window,
                                 const std::function<picture::Picture(Workspace&)>& draw) {
  picture::Picture drawn;
  window.screen->with_shared_run(window, [&](Workspace& shared) { drawn = draw(shared); });
  return drawn;
}

// How the reader wanted the window at the last visit. False: there was none that can be believed.
bool take_kept(Workspace& workspace) {
  const auto kept = read_saved_session(workspace.host.kept);
  if (!kept) return false;
  workspace.saved = kept.value();
  const auto theme = std::find(theme_names.begin(), theme_names.end(), workspace.saved.theme);
  if (theme != theme_names.end())
    workspace.choose_theme(static_cast<ThemeChoice>(theme - theme_names.begin()));
  return true;
}

}  // namespace

App::App(Host host)
    : memory_(std::make_unique<ScreenMemory>()),
      workspace_(std::make_unique<Workspace>()),
      overlays_(std::make_unique<OverlayState>()) {
  workspace_->host = std::move(host);
  workspace_->make_screen = [this](const Destination& where) {
    return std::visit(ScreenMaker{*memory_}, where);
  };
  workspace_->draw_picture = [this] { return draw_shared_run(*workspace_, saved_picture); };
  workspace_->draw_figure = [this](float width) {
    return draw_shared_run(*workspace_,
                           [&](Workspace& shared) { return figure_picture(shared, width); });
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
  const Status opened = workspace_->open_scenario(first_scenario);
  NETSPLIT_ASSERT(opened.ok());
  workspace_->hints.shown = first_visit;
  workspace_->run_screen.reset();  // the user has not chosen this run
  workspace_->link_due_s = 1e18;
  workspace_->keep_address();
  workspace_->touched_s = 0;
}

App::~App() = default;

bool App::restore() {
  Workspace& workspace = *workspace_;
  const std::string work = workspace.saved.work;
  if (work.empty()) {
    const Result<SavedSession> kept = read_saved_session(workspace.host.kept);
    if (!kept && !workspace.host.kept.empty()) workspace.say_toast(kept.error_phrase());
    return false;
  }
  const Status done =
      work.front() == '{' ? workspace.open_file(work, "") : workspace.open_address(work);
  if (!done)
    workspace.say_toast(
        phrase("Your last session could not be restored: {}", {done.error_phrase()}), Tone::bad);
  if (done && !workspace.toast.stays) workspace.say_toast(phrase("Restored your last session."));
  if (done) {  // the host learns the address
    workspace.last_link.clear();
    workspace.changed();
  }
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

Status App::open_address(std::string_view address) {
  Status done = report_opening(*workspace_, workspace_->open_address(address));
  if (!done) workspace_->toast.stays = true;
  return done;
}

Status App::open_scenario(std::string_view id) {
  return report_opening(*workspace_, workspace_->open_scenario(id));
}

Status App::open_lesson(std::string_view address) {
  return report_opening(*workspace_, workspace_->open_lesson(address));
}

Status App::open_link(std::string_view link) {
  Status done = report_opening(*workspace_, workspace_->open_link(link));
  if (!done) workspace_->toast.stays = true;
  return done;
}

Status App::open_file(std::string_view text, std::string_view name) {
  workspace_->toast = {};  // what was said of another file
  return report_opening(*workspace_, open_any_file(*workspace_, text, name));
}

Status App::change_code(const std::string& source, CodeChange change) {
  return workspace_->screen->change_code(*workspace_, source, change);
}

const std::string* App::code() const { return code_of(*workspace_); }

Rect App::code_place() const { return workspace_->places.code; }

void App::tell(const Phrase& sentence) { workspace_->say_toast(sentence); }

void App::frame(double dt_seconds) {
  Workspace& workspace = *workspace_;
  const ImGuiIO& io = ImGui::GetIO();
  workspace.controls.touch = workspace.touch;
  keyboard(workspace);
  workspace.controls.begin_frame();
  if (io.MouseDelta.x != 0 || io.MouseDelta.y != 0 || io.MouseWheel != 0 ||
      ImGui::IsAnyMouseDown() || ImGui::IsMouseReleased(0) || ImGui::IsMouseReleased(1) ||
      ImGui::IsKeyPressed(ImGuiKey_Enter) || ImGui::IsKeyPressed(ImGuiKey_KeypadEnter) ||
      !io.InputQueueCharacters.empty()) {
    workspace.touched_s = workspace.now_s;
  }
  if (workspace.embeds_lesson && workspace.screen->kind() == ScreenKind::lab &&
      (!workspace.scenario.lesson.empty() || workspace.has_exercise()))
    (void)workspace.show_run_on(ScreenKind::lesson);
  // A host that slept hands over a long time; effects must not be over before they are seen.
  workspace.advance(std::clamp(dt_seconds, 0.0, 0.25));
  workspace.legend.follow(workspace);
  const float width = io.DisplaySize.x;
  const float height = io.DisplaySize.y;
  if (width < px(200) || height < px(200)) return;
  draw_window(workspace, {width, height}, [&] { overlays(workspace, *overlays_, width, height); });
  workspace.controls.end_frame();
}

bool App::seeking() const {
  if (is_page(workspace_->screen->kind())) return false;
  return workspace_->pending_seek.has_value() || workspace_->screen->is_seeking(*workspace_) ||
         (workspace_->sequence.is_open && !workspace_->sequence.explanation) ||
         workspace_->views.catching_up() || (workspace_->arrival && !checking());
}

bool App::animating() const {
  const Workspace& workspace = *workspace_;
  if (workspace.is_playing() || seeking() || !workspace.effects.empty()) return true;
  if (workspace.screen->is_moving(workspace) || workspace.filming != Filming::off) return true;
  if (workspace.comparison.running() || workspace.what_if.running()) return true;
  if (workspace.what_if.to_verify() != nullptr && !workspace.what_if.job.is_running()) return true;
  if (workspace.now_s - workspace.touched_s < settle_s || workspace.link_due_s < 1e17) return true;
  return !workspace.toast.message.empty() &&
         workspace.now_s - workspace.toast.born_s <= toast_life_s;
}

bool App::checking() const { return is_checking(*workspace_) || workspace_->screen->is_working(); }

void App::keep() { workspace_->keep(); }

void App::leave() { workspace_->flush_address(); }

std::string App::mirror() const {
  JsonBuilder out;
  write_ui_state(out.open('{'), *workspace_);
  write_live_state(out, *workspace_);
  write_sequence_state(out, *workspace_);
  workspace_->screen->write_mirror(out, *workspace_);
  return out.close('}').dump();
}

std::string App::picture() {
  const Theme before = theme();
  apply_theme(Theme::light);
  std::string svg = picture::to_svg(saved_picture(*workspace_));
  apply_theme(before);
  return svg;
}

std::string App::snapshot() {
  return picture::to_svg(window_picture(*workspace_, ImGui::GetIO().DisplaySize));
}

void App::command(std::string_view name, std::string_view argument) {
  workspace_->command(name, argument);
}

bool App::tab(bool back) { return ui::tab(*workspace_, back); }

void App::press(std::string_view control) {
  workspace_->controls.press(control);
  workspace_->touched_s = workspace_->now_s;
}

float App::zoom(float width_css, float height_css) const {
  // People sit further away from a very large screen.
  constexpr float large = 1.3f;
  const float usual = width_css >= 2200 && height_css >= 1200 ? large : 1;
  return workspace_->text_size == TextSize::large ? std::max(usual * large, 1.4f) : usual;
}

bool App::light() const { return theme() == Theme::light; }

}  // namespace netsplit::ui
