#include "ui/workspace/workspace.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <utility>

#include "core/base/error_text.h"
#include "core/library/library.h"
#include "core/library/search.h"
#include "core/library/share_link_check.h"
#include "core/scenario/script_file.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/challenge_commands.h"
#include "ui/workspace/challenge_drafts.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {

void Workspace::show_run(const Scenario& what, Timeline run) {
  if (guide.open) close_guide(*this);
  leave_challenge(*this);
  scenario = what;
  side_runs.clear();
  side_runs[0] = {what, -1, 0, 1};
  scenario_owner = 0;
  forget_checks(*this);
  timeline.emplace(std::move(run));
  live = {};
  ++opened;
  ++generation;
  close_unavailable();
}

// The previous run may have left a tool chosen or a panel open that does not apply to this run.
void Workspace::close_unavailable() {
  if (!is_available(*this, "select_tool", tool_names[static_cast<std::size_t>(tool)]))
    tool = Tool::select;
  if (!is_available(*this, "edit", section_names[static_cast<std::size_t>(section)])) {
    editing = false;
    section = Section::lesson;
  }
  if (!is_available(*this, "checks")) {
    check_open = false;
    if (sheet == Sheet::check) sheet = Sheet::time;
  }
  if (!is_available(*this, "compare")) (void)compare_with("off");
}

void Workspace::leave_address() {
  last_link.clear();
  if (host.other_run) host.other_run();
}

bool Workspace::defers_opening(std::function<Status()> again) {
  return host.defers_opening && host.defers_opening([this, again = std::move(again)] {
    if (const Status done = again(); !done) say_toast(done.error_phrase(), Tone::bad);
  });
}

Status Workspace::start(const Scenario& what) {
  return what.challenge ? start_challenge(*this, what) : start(what, open_timeline(what));
}

Status Workspace::start(const Scenario& what, Result<Timeline> started) {
  if (!started) return started.failure();
  note_finished_lesson();
  tell_link();
  toast = {};
  if (open()) undo_stack.push(work());
  show_run(what, std::move(started).value());
  document = opened;
  challenge = {};
  leave_address();
  coding = false;
  set_speed(static_cast<double>(what.speed_ppm) / 1e6);
  selected_node = nobody;
  views.set_plotted({});
  compared.clear();
  compared_shown = {};
  pane = 0;
  chart = LowerChart::automatic;
  sequence = {};
  forget_run();
  return Done{};
}

Status Workspace::replace_run(const Scenario& what, bool lost) {
  Result<Timeline> started = open_timeline(what);
  if (!started) return started.failure();
  if (what.speed_ppm != scenario.speed_ppm) set_speed(static_cast<double>(what.speed_ppm) / 1e6);
  undo_stack.push_typed(work(), lost);
  show_run(what, std::move(started).value());
  // Variants stay beside it, as far as the protocol still has them.
  const std::vector<std::string> variants = std::exchange(compared, {});
  compared_shown = {};
  pane = 0;
  forget_run();
  for (const std::string& variant : variants) (void)compare_with(variant);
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
  playing = false;
  timeline->name_branch(timeline->branch(), std::move(name));
  side_runs[timeline->branch()] = std::move(made);
  take_scenario();
  return Done{};
}

// What was read off the run before, or chosen in it.
void Workspace::forget_run() {
  playing = false;
  leave_run();
  share_is_ready_ = false;
  carry_us = 0;
  marked.clear();
  comparison.clear();
  what_if.clear();
  withheld.clear();
  seek_time(0);
}

Status Workspace::open_scenario(std::string_view id) {
  const bool waits = awaits_script(id);
  host.after_scripts(waits ? "open" : nullptr, id);
  if (waits) return Done{};
  const Scenario* found = find_scenario(id);
  if (found == nullptr) {
    std::vector<std::string> known;
    for (const Scenario& each : netsplit::catalogue()) known.push_back(each.id);
    for (const Scenario& each : playgrounds()) known.push_back(each.id);
    return Error{unknown_name(phrase("scenario"), id, known)};
  }
  if (defers_opening([this, found] { return open_scenario(found->id); })) return Done{};
  if (found->challenge && open_draft(*this, found->id)) return Done{};
  const Status started = start(*found);
  if (!started) return started;
  begin_playground(*this);
  changed();
  return Done{};
}

Status Workspace::open_file(std::string_view text, std::string_view name) {
  if (challenge.open && is_javascript(text) && text.find("// BEGIN your code") != text.npos)
    return change_attempt_code(*this, std::string(text));
  const Result<Scenario> parsed = parse_scenario(text, name);
  if (!parsed) return parsed.failure();
  const Status started = start(parsed.value());
  if (!started) return started;
  begin_playground(*this);
  open_on_violation(*this);
  changed();
  return Done{};
}

Status Workspace::open_link(std::string_view text) {
  const Result<ShareLink> decoded = decode_share_link(text);
  if (!decoded) return decoded.failure();
  const ShareLink& link = decoded.value();
  if (link.scenario.challenge) {
    const bool has_cursor = link.cursor_us > 0 || link.cursor_step >= 0;
    return start_challenge(*this, link.scenario,
                           has_cursor ? std::optional(link.cursor_us) : std::nullopt);
  }
  // A link to a finished run, as the command line prints, shows that run with its end.
  const bool is_finished = link.hash && !link.unfinished && has_switch(link.scenario.setup);
  const Status started =
      is_finished ? start(link.scenario, Timeline::open(link.scenario.setup, make_session,
                                                        {.open_end = OpenEnd::never}))
                  : start(link.scenario);
  if (!started) return started;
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
  if (link.cursor_us == 0 && link.cursor_step < 0) open_on_violation(*this);
  refresh();
  return Done{};
}

void Workspace::advance(double dt_s) {
  now_s += dt_s;
  take_scenario();
  follow_checks(*this);
  std::erase_if(effects,
                [&](const Effect& effect) { return now_s - effect.born_s > flash_life_s; });
  if (guide.open) {
    follow_guide(dt_s);
  } else if (pending_seek) {
    continue_seek();
  } else if (challenge.open) {
    play_challenge(dt_s);
  } else {
    play_or_refresh(dt_s);
  }
  follow_sequence(*this);
  hand_out_link();
  note_finished_lesson();
  continue_questions();
  if (recording && !playing) {
    recording = false;
    host.record(false);
    say_toast(phrase("The video was saved to your downloads."), Tone::good);
  }
  if (now_s >= link_due_s && !pending_seek) tell_link();
}

void Workspace::play_or_refresh(double dt_s) {
  if (playing) {
    const std::uint64_t from_step = timeline->cursor_step();
    play_on(dt_s);
    follow_live(*this, from_step);
  }
  refresh();
}

void Workspace::play_challenge(double dt_s) {
  const std::uint64_t from = timeline->cursor_step();
  advance_hop(*this, dt_s);
  note_effects(from);
  follow_challenge(*this);
  playing = challenge.hop.has_value();
  withheld.hide_after(timeline->cursor_us());
  read_run();
}

void Workspace::tell_link() {
  if (std::exchange(link_due_s, 1e18) > 1e17 || !open()) return;
  if (host.link_changed) {
    const std::string address = lesson_address();
    const Result<std::string> text =
        address.empty() ? encode_share_link(link_of_run()) : Result<std::string>(address);
    // Of a run that no link holds the address says nothing: a reload then finds what was kept.
    if (const std::string link = text ? text.value() : std::string();
        link != last_link || link.empty()) {
      last_link = link;
      host.link_changed(last_link);
    }
  }
  keep();
}

void Workspace::speak(Language language) {
  set_language(language);
  if (!has_translations()) {
    if (host.fetch_translations) host.fetch_translations();
    return;
  }
  ++generation;  // what was read off the run is said anew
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
