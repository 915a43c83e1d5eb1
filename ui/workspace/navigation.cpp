// Moving between screens. Every change of screen passes through leave_screen() and enter_screen().
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "core/base/assert.h"
#include "core/programs/recording/recording.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

void Workspace::flush_address() {
  if (is_playing()) changed();  // playing does not update the address
  tell_link();
}

void Workspace::leave_screen() {
  if (!open()) return;
  note_finished_lesson();
  LeftRun left{screen->kind(), work(), compared};
  if (left.screen == ScreenKind::lesson) left.work.scenario = scenario;  // without the tasks
  const auto remember_address = [&] {
    if (!is_page(screen->kind()) && !last_link.empty())
      addresses_of_run_.insert_or_assign(last_link, left);
  };
  remember_address();
  flush_address();
  remember_address();
  const bool has_no_link = last_link == "#/" + std::string(enumerator_name_of(left.screen));
  if (has_no_link && !is_page(left.screen)) unaddressed_run = {document, left.work};
  screen->leave(*this);
  arrival.reset();
  stage = {};
  is_held = false;
  overlay = Overlay::none;
}

void Workspace::enter_screen(const Destination& where) {
  // A frame in another page shows a playground without its controls.
  const bool is_framed_playground = std::holds_alternative<to::Playground>(where) &&
                                    shows_network_alone() && !(embeds_lesson && has_exercise());
  if (make_screen) {
    replaced_screens_.push_back(std::move(screen));
    screen = is_framed_playground ? make_screen(to::Lab{}) : make_screen(where);
    NETSPLIT_ASSERT(is_framed_playground ||
                    static_cast<std::size_t>(screen->kind()) == where.index());
  }
  if (!is_page(screen->kind())) run_screen = screen->kind();
  if (const auto* history = std::get_if<to::History>(&where)) last_history_ = *history;
  last_link.clear();
  awaits_figure = false;
  if (host.other_run) host.other_run();
  screen->enter(*this);
  touched_s = link_due_s = now_s;
}

void Workspace::go_to(const Destination& where) {
  leave_screen();
  enter_screen(where);
}

Destination Workspace::destination_of(ScreenKind kind, const Scenario& shown) const {
  if (kind == ScreenKind::playground && shown.playground) return to::Playground{};
  if (kind == ScreenKind::lesson && !shown.lesson.empty()) return to::Lesson{0};
  const bool has_code = shown.setup.code.text != nullptr && !netsplit::is_recording(shown.setup);
  if (kind == ScreenKind::design && has_code) return to::Design{};
  return to::Lab{};
}

Status Workspace::show_run_on(ScreenKind kind) {
  NETSPLIT_ASSERT(!is_page(kind));
  if (kind == screen->kind()) return Done{};
  if (kind == ScreenKind::lesson) return return_to_lesson();
  if (kind == ScreenKind::challenge) return return_to_challenge();
  const Destination where = destination_of(kind, edited());
  if (std::holds_alternative<to::Design>(where) && host.edit_code) return write_code(*this, {});
  if (where.index() != static_cast<std::size_t>(screen->kind())) go_to(where);
  return Done{};
}

const Workspace::LeftRun* Workspace::find_left_run(std::string_view address) const {
  const auto found = addresses_of_run_.find(address);
  if (found == addresses_of_run_.end()) return nullptr;
  const LeftRun& left = found->second;
  if (left.screen == screen->kind()) return nullptr;
  if (left.screen == ScreenKind::challenge) return left_challenge ? &left : nullptr;
  if (left.work.opened != opened) return nullptr;
  return left.screen != ScreenKind::lesson || left.work.scenario == scenario ? &left : nullptr;
}

// Another screen may have changed the run meanwhile. The address then gets its own branch back.
void Workspace::return_to(LeftRun left, std::size_t lesson_page) {
  leave_screen();
  compared = std::move(left.compared);
  if (left.screen == ScreenKind::lesson) return enter_screen(to::Lesson{lesson_page});
  const Scenario now = edited();
  Scenario unchanged = left.work.scenario;
  if (is_live()) unchanged.setup.until_us = now.setup.until_us;  // it grows while playing
  if (!(unchanged == now)) {
    sequence = {};
    bring_back(left.work);
  }
  enter_screen(destination_of(left.screen, left.work.scenario));
  open_code_editor();
}

void Workspace::open_code_editor() const {
  if (screen->kind() == ScreenKind::design && host.edit_code && !is_project(*this))
    host.edit_code("");
}

Status Workspace::return_to_lesson() {
  if (scenario.lesson.empty() && scenario.playground) return show_run_on(ScreenKind::playground);
  if (scenario.lesson.empty()) return Error{phrase("This experiment has no lesson.")};
  go_to(to::Lesson{});
  return Done{};
}

Status Workspace::return_to_challenge() {
  if (!left_challenge) return Error{phrase("No challenge is open.")};
  if (defers_opening([this] { return return_to_challenge(); })) return Done{};
  const std::uint64_t same_document = document;  // a desktop keeps following its file
  const to::Challenge attempt = *left_challenge;
  Status started = start_challenge(attempt);
  document = same_document;
  return started;
}

// The address has the form "#/KIND/REST".
Status Workspace::open_screen_address(ScreenKind kind, std::string_view rest) {
  if (kind == ScreenKind::catalogue) {
    const Result<CatalogueSection> listed = catalogue_section_named(rest);
    if (!listed) return listed.failure();
    go_to(to::Catalogue{listed.value()});
  } else if (kind == ScreenKind::history && last_history_) {
    go_to(*last_history_);
  } else if (is_page(kind)) {
    go_to(to::Home{});
    if (kind == ScreenKind::history)
      say_toast(phrase("An address cannot hold a recorded history. Open its file again."));
  } else if (!rest.empty()) {
    return open_link("#" + std::string(rest), kind);
  } else if (!run_screen && saved.work.starts_with('{')) {  // the run was too long for a link
    if (Status reopened = open_file(std::string(saved.work), ""); !reopened) return reopened;
    return show_run_on(kind);
  } else if (unaddressed_run && unaddressed_run->document != document) {
    const UndoState left = unaddressed_run->work;  // start() may replace it
    Status reopened = start(left.scenario, destination_of(kind, left.scenario));
    if (!reopened) return reopened;
    seek_time(left.cursor_us);
    open_code_editor();
  } else {
    return show_run_on(kind);
  }
  return Done{};
}

bool Workspace::replaces_run(std::string_view address) const {
  const Result<ParsedAddress> parsed = parse_address(address);
  if (!parsed || find_left_run(address) != nullptr) return false;
  const std::optional<ScreenKind> kind = parsed.value().screen;
  const bool is_left_run = unaddressed_run && unaddressed_run->document != document;
  return !kind || (!is_page(*kind) && (!parsed.value().rest.empty() || is_left_run));
}

Status Workspace::open_address(std::string_view address) {
  const std::string text(address);
  const Result<ParsedAddress> parsed = parse_address(text);
  if (!parsed) return parsed.failure();
  const auto& [kind, rest, is_experiment] = parsed.value();
  if (const LeftRun* left = find_left_run(text)) {
    if (left->screen == ScreenKind::challenge) return return_to_challenge();
    return_to(*left, is_experiment ? page_in_address(rest) : lesson.page);
    return Done{};
  }
  if (is_experiment) return open_listed(rest, !shows_network_alone() || embeds_lesson);
  Status done = kind ? open_screen_address(*kind, rest) : open_link(text);
  // The address must keep a link's trace hash, so it is not written again until the run changes.
  if (done && !kind) {
    last_link = text;
    link_due_s = 1e18;
  }
  return done;
}

}  // namespace netsplit::ui
