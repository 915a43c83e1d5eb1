#include "ui/workspace/workspace.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <utility>

#include "core/base/error_text.h"
#include "core/base/hash.h"
#include "core/library/challenge/rules.h"
#include "core/library/library.h"
#include "core/library/search.h"
#include "core/library/share_link_check.h"
#include "core/library/topics.h"
#include "core/run/script_bundle.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/script_file.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

// Whether the file records the trace hash of a counterexample, and the run now has another. A long
// run is not compared, because the window would freeze meanwhile.
bool differs_from_recorded_run(std::string_view text, const Setup& setup) {
  constexpr std::uint64_t steps_max = 20'000;
  const Result<Json> file = parse_json(text, "");
  if (!file || !file.value().contains("trace_hash")) return false;
  const Result<std::unique_ptr<Session>> made = make_session(setup);
  if (!made) return false;
  Session& run = *made.value();
  while (run.step(nullptr)) {
    if (run.steps() > steps_max) return false;
  }
  return file.value()["trace_hash"] != format_hash(run.trace_hash());
}

}  // namespace

void Workspace::show_run(const Scenario& what, Timeline run) {
  load(what, std::move(run));
  forget_checks(*this);
}

bool Workspace::defers_opening(std::function<Status()> again) {
  return host.defers_opening && host.defers_opening([this, again = std::move(again)] {
    if (const Status done = again(); !done) say_toast(done.error_phrase(), Tone::bad);
  });
}

Status Workspace::start(const Scenario& what, const Destination& where) {
  return what.challenge ? start_challenge({what}) : start(what, open_timeline(what), where);
}

Status Workspace::start_challenge(const to::Challenge& attempt) {
  Scenario staged = challenge::reference_of(attempt.attempt);
  if (Status valid = challenge::validate(staged); !valid) return valid;
  staged.challenge = {};
  staged.lesson.clear();
  staged.stagings.clear();
  staged.original.clear();
  return start(staged, open_timeline(staged), attempt);
}

Status Workspace::start(const Scenario& what, Result<Timeline> started, const Destination& where) {
  if (!started) return started.failure();
  leave_screen();
  toast = {};
  undo_stack = {};  // Back returns to an earlier run, and Undo never does
  show_run(what, std::move(started).value());
  document = opened;
  left_challenge.reset();
  if (const Scenario* board = library_board_of(what)) {
    attempts.begin(*this, *board);
    attempts.open(what);
  }
  addresses_of_run_.clear();
  set_speed(static_cast<double>(what.speed_ppm) / 1e6);
  seek_time(0);
  enter_screen(where);
  return Done{};
}

Status Workspace::replace_run(const Scenario& what, bool lost) {
  Result<Timeline> started = open_timeline(what);
  if (!started) return started.failure();
  if (what.speed_ppm != scenario.speed_ppm) set_speed(static_cast<double>(what.speed_ppm) / 1e6);
  undo_stack.push_typed(work(), lost);
  const RunState before = std::move(static_cast<RunState&>(*this));
  show_run(what, std::move(started).value());
  selected_node = before.selected_node;
  chart = before.chart;
  figure_text = before.figure_text;
  sequence = before.sequence;
  views.set_plotted(before.views.plotted());
  seek_time(0);
  // Variants stay beside the run, as far as the protocol still has them.
  for (const std::string& variant : before.compared) (void)compare_with(variant);
  return Done{};
}

Status Workspace::open_side_run(Scenario other, std::string name) {
  SideRun made{std::move(other), timeline->branch(), timeline->cursor_us(), speed};
  const NodeId selected = selected_node;
  selected_node = nobody;  // the other run may not have it
  const Status done = restart_with(made.scenario.setup);
  if (!done) {
    selected_node = selected;
    return done;
  }
  stop();
  owned_timeline().name_branch(timeline->branch(), std::move(name));
  side_runs[timeline->branch()] = std::move(made);
  take_scenario();
  return Done{};
}

Status Workspace::open_scenario(std::string_view id) { return open_listed(id, false); }

Status Workspace::open_lesson(std::string_view address) { return open_listed(address, true); }

Status Workspace::open_listed(std::string_view address, bool as_lesson) {
  const std::string id(as_lesson ? address.substr(0, address.find('/')) : address);
  const bool waits = awaits_script(id);
  const char* later = as_lesson ? "learn" : "open";
  host.after_scripts(waits ? later : nullptr, address);
  if (waits) return Done{};
  const Scenario* found = find_scenario(id);
  if (found == nullptr) {
    std::vector<std::string> known;
    for (const Scenario& each : netsplit::catalogue()) known.push_back(each.id);
    for (const Scenario& each : playgrounds()) known.push_back(each.id);
    return Error{unknown_name(phrase("scenario"), id, known)};
  }
  const auto again = [this, copy = std::string(address), as_lesson] {
    return open_listed(copy, as_lesson);
  };
  if (defers_opening(again)) return Done{};
  if (continue_attempt(*found)) return Done{};
  if (as_lesson && !found->lesson.empty())
    return start(*found, to::Lesson{page_in_address(address)});
  // The other experiment's lesson ends with the fix that this one's steps once showed.
  if (const Scenario* main = find_scenario(folded_under(id));
      as_lesson && main != nullptr && page_in_address(address) > 0)
    return start(*main, to::Lesson{main->lesson.size() - 1});
  if (as_lesson && found->setup.code.text != nullptr && !found->playground &&
      find_listed(id) == nullptr) {
    // The design screen shows the scenario that the code declares.
    const Result<Scenario> declared = scenario_of_script(*found->setup.code.text, {});
    const Status started = start(declared ? declared.value() : *found, to::Design{});
    open_code_editor();
    return started;
  }
  const bool is_played = found->playground && (as_lesson || !found->playground->exercise);
  const Status started = is_played ? start(*found, to::Playground{}) : start(*found);
  if (!started) return started;
  begin_playground(*this);
  return Done{};
}

bool Workspace::continue_attempt(const Scenario& reference) {
  const std::optional<ShareLink> latest = attempt_to_continue(*this, reference);
  if (!latest) return false;
  const Status started = reference.challenge
                             ? start_challenge({latest->scenario, latest->cursor_us})
                             : start(latest->scenario, to::Playground{});
  if (started && toast.message.empty()) {
    say_toast(reference.challenge ? phrase("Restored your last attempt.")
                                  : phrase("Restored your last drawing."));
  }
  return started.ok();
}

Status Workspace::open_file(std::string_view text, std::string_view name) {
  if (screen->kind() == ScreenKind::challenge && is_javascript(text) &&
      text.find("// BEGIN your code") != text.npos)
    return screen->change_code(*this, std::string(text), CodeChange::typed);
  const Result<Scenario> parsed = parse_scenario(text, name);
  if (!parsed) return parsed.failure();
  const std::optional<Playground>& playground = parsed.value().playground;
  const bool needs_playground_screen =
      playground &&
      (!playground->goals.empty() || playground->storyline || is_drawing_board(parsed.value()));
  const bool is_design = (is_javascript(text) || has_project(parsed.value().setup.code)) &&
                         !playground && parsed.value().lesson.empty() && !shows_network_alone();
  const ScreenKind kind = needs_playground_screen ? ScreenKind::playground
                          : is_design             ? ScreenKind::design
                                                  : ScreenKind::lab;
  const Status started = start(parsed.value(), destination_of(kind, parsed.value()));
  if (!started || parsed.value().challenge) return started;
  open_code_editor();
  begin_playground(*this);
  open_on_violation(*this);
  if (differs_from_recorded_run(text, parsed.value().setup)) {
    say_toast(phrase("This run differs from the saved counterexample, because the file or Netsplit "
                     "has changed."),
              Tone::bad);
    toast.stays = true;
    toast.offers_verify = true;
  }
  return Done{};
}

Status Workspace::open_link(std::string_view text, std::optional<ScreenKind> on) {
  const Result<ShareLink> decoded = decode_share_link(text);
  if (!decoded) return decoded.failure();
  ShareLink link = decoded.value();
  if (link.scenario.challenge) {
    Status started = start_challenge(
        {link.scenario, link.names_moment() ? std::optional(link.cursor_us) : std::nullopt});
    if (!started) return started;
    note_linked_run(link.scenario);
    begin_arrival(link);
    return Done{};
  }
  ScreenKind kind = on.value_or(screen_named_in(text).value_or(screen_of_link(link)));
  if (kind == ScreenKind::design && shows_network_alone()) kind = ScreenKind::lab;
  // A playground has no end, so it cannot be compared with the command line's run of it.
  const bool begins_playground = kind == ScreenKind::playground && !link.names_moment();
  if (begins_playground) link.hash.reset();
  // A link to a finished run, as the command line prints, shows that run with its end.
  const bool is_finished = link.hash && !link.unfinished && has_switch(link.scenario.setup);
  const Status started = start(
      link.scenario,
      is_finished ? Timeline::open(link.scenario.setup, make_session, {.open_end = OpenEnd::never})
                  : open_timeline(link.scenario),
      destination_of(kind, link.scenario));
  if (!started) return started;
  note_linked_run(link.scenario);
  if (screen->kind() != ScreenKind::lesson) seek_moment_of(link);
  if (begins_playground) begin_playground(*this);
  begin_arrival(link);
  open_code_editor();
  return Done{};
}

void Workspace::seek_moment_of(const ShareLink& link) {
  if (link.names_moment()) stop();
  for (const std::string& variant : link.compared) {
    if (const Status added = compare_with(variant); !added)
      say_toast(added.error_phrase(), Tone::bad);
  }
  PendingSeek goal;
  goal.to_us = std::clamp<Time>(link.cursor_us, 0, session().setup().until_us);
  goal.to_step = link.cursor_step;
  if (link.hash) goal.compared = link;
  if (!link.dropped.empty()) {
    say_toast(dropped_parts_text(link));
    toast.stays = true;
  }
  start_seek(std::move(goal));
  if (!link.names_moment()) open_on_violation(*this);
  refresh();
}

void Workspace::advance(double dt_s) {
  now_s += dt_s;
  replaced_screens_.clear();
  if (!is_page(screen->kind())) run_screen = screen->kind();
  take_scenario();
  follow_checks(*this);
  continue_arrival();
  // These dialogs are about the moment at which they were opened.
  screen->advance(*this, overlay == Overlay::share || overlay == Overlay::request ? 0 : dt_s);
  follow_sequence(*this);
  hand_out_link();
  note_finished_lesson();
  continue_questions();
  if (filming == Filming::until_paused && !is_playing()) stop_filming();
  follow_address();
}

// A library lesson that was read to its end is marked as done.
void Workspace::note_finished_lesson() {
  const bool finished =
      stage.subject == StageSubject::lesson_page && lesson.page > scenario.lesson.size();
  if (!finished || saved.has_read(scenario.id) || find_scenario(scenario.id) == nullptr) return;
  saved.done.push_back(scenario.id);
  host.protect_storage();
  changed();
}

void Workspace::speak(Language language) {
  set_language(language);
  if (!has_translations()) {
    if (host.fetch_translations) host.fetch_translations();
    return;
  }
  begin_generation();  // what was read off the run is said anew
  if (language == Language::english) return;
  search_also_in([](const Scenario* scenario, std::string_view text) {
    return scenario != nullptr ? translated(*scenario, text) : translated(text);
  });
}

void Workspace::choose_theme(ThemeChoice choice) {
  theme_choice = choice;
  const bool light =
      choice == ThemeChoice::light || (choice == ThemeChoice::system && host.prefers_light);
  apply_theme(light ? Theme::light : Theme::dark);
}

}  // namespace netsplit::ui
