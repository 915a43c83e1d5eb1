// The panel of checks: what to ask, and how far it is. What came out stands in check_results.cpp.
#include <algorithm>

#include "core/report/sweep_file.h"
#include "ui/panels/checks.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

struct Words {
  std::string_view name, help, start;
};

Words words_of(JobKind kind) {
  switch (kind) {
    case JobKind::explore:
      return {t("Explore"),
              t("The model checker tries every order of messages and timers within the limits "
                "below, and shows a counterexample for each violation."),
              t("Run the model checker")};
    case JobKind::sweep:
      return {t("Sweep"),
              t("Simulates one run per seed, injecting random faults and then healing them. You "
                "can open the runs that fail."),
              t("Sweep the seeds")};
    case JobKind::fuzz:
      return {t("Fuzz"),
              t("The fuzzer injects faults at critical moments, such as right after a node votes. "
                "It stops at the first violation and shrinks that run."),
              t("Find a bug")};
    case JobKind::verify:
      return {t("Verify"),
              t("Searches for a violation of each property under the fault model, with random runs "
                "and with model checking."),
              t("Verify")};
    case JobKind::shrink:
      return {t("Shrink"),
              t("Minimizes this run: removes the faults, requests, nodes and time that the "
                "violation does not need."),
              t("Shrink this run")};
    case JobKind::judge:
    case JobKind::challenge:  // these two have their own screens
    case JobKind::replay:
      break;
  }
  return {t("Judge"),
          t("Checks whether this run's history is linearizable: does one order of the clients' "
            "operations explain every response?"),
          t("Check linearizability")};
}

float control_height(const Workspace& workspace) {
  return px(workspace.places.form == Form::narrow ? 44 : 32);
}

void tabs(Workspace& workspace, Column& column) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Rect row = column.take(control_height(workspace));
  draw::card(list, row, p.line, p.raised, px(7));
  constexpr std::array order{JobKind::explore, JobKind::sweep, JobKind::fuzz, JobKind::shrink,
                             JobKind::judge};
  const float w = row.w / static_cast<float>(order.size());
  for (std::size_t i = 0; i < order.size(); ++i) {
    const JobKind kind = order[i];
    const bool on = workspace.checker.shown == kind;
    const Rect r{row.x + w * static_cast<float>(i), row.y, w, row.h};
    if (button(workspace.controls,
               "check.tab." + std::string(job_names[static_cast<std::size_t>(kind)]), r,
               {.label = words_of(kind).name, .plain = true, .on = on}))
      workspace.checker.shown = kind;
    if (on) draw::fill(list, {r.x + px(10), r.bottom() - px(3), r.w - px(20), px(2)}, p.sky, px(1));
    if (workspace.checker.task(kind).job.is_running())
      Surface(list).disc({r.right() - px(9), r.y + px(9)}, px(3), p.sky);
  }
  column.skip(10);
}

// A name, and a value between minus and plus; -1 or 1 when one of the two is pressed.
int stepper(Workspace& workspace, Column& column, const char* name, std::string_view label,
            std::string_view about, std::string_view value, bool less, bool more) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float h =
      workspace.places.form == Form::narrow ? px(44) : control_height(workspace) - px(4);
  const Rect r = column.take(h + px(4));
  const Rect left{r.x, r.y, r.w * 0.5f, r.h};
  const Touch touch = touch_area(workspace.controls, std::string("check.about.") + name, left);
  draw::text_in(list, {left.x, left.y, left.w - px(6), left.h}, Type::caption,
                touch.hovered ? p.text : p.muted, label);
  if (touch.hovered) tip(about);
  const Rect box{r.x + r.w * 0.5f, r.y + px(2), r.w * 0.5f, h};
  draw::card(list, box, p.line, p.raised, px(7));
  int by = 0;
  if (button(workspace.controls, std::string("check.less.") + name, {box.x, box.y, h, h},
             {.icon = Icon::minus, .plain = true, .enabled = less}))
    by = -1;
  if (button(workspace.controls, std::string("check.more.") + name, {box.right() - h, box.y, h, h},
             {.icon = Icon::plus, .plain = true, .enabled = more}))
    by = 1;
  draw::text_in(list, {box.x + h, box.y, box.w - 2 * h, h}, Type::mono, p.text, value,
                draw::Align::center);
  return by;
}

void count_option(Workspace& workspace, Column& column, const char* name, std::string_view label,
                  std::string_view about, CheckRequest::Bound& bound) {
  constexpr std::int64_t high = 20;
  const std::int64_t value = bound.value_or(0);
  const int by = stepper(workspace, column, name, label, about, std::to_string(value), value > 0,
                         value < high);
  if (by != 0) bound = value + by;
}

void repeats_option(Workspace& workspace, Column& column) {
  constexpr std::int64_t high = 9;
  CheckRequest::Bound& bound = workspace.checker.untimed_check.repeats;
  const std::int64_t value = bound.value_or(0);
  const bool unbounded = value > high;
  const int by = stepper(workspace, column, "repeats", t("timer firings"),
                         t("Maximum number of times that each timer of a node may fire"),
                         unbounded ? "\xE2\x88\x9E" : std::to_string(value), value > 0, !unbounded);
  if (by > 0) bound = value >= high ? check::repeats_unbounded : value + 1;
  if (by < 0) bound = unbounded ? high : value - 1;
}

void symmetry_option(Workspace& workspace, Column& column) {
  bool& on = workspace.checker.untimed_check.symmetry;
  const int by = stepper(workspace, column, "symmetry", t("symmetry"),
                         t("Symmetry reduction: states that differ only by swapping "
                           "interchangeable nodes are explored once. The verdicts stay the same"),
                         on ? t("on") : t("off"), on, !on);
  if (by != 0) on = by > 0;
}

void time_option(Workspace& workspace, Column& column) {
  constexpr std::array<std::int64_t, 5> notches_ms{10'000, 60'000, 600'000, 3'600'000, 0};
  Checker& checker = workspace.checker;
  std::int64_t& value =
      checker.shown == JobKind::verify ? checker.verify_ms_max : checker.time_ms_max;
  auto at = static_cast<std::size_t>(std::find(notches_ms.begin(), notches_ms.end(), value) -
                                     notches_ms.begin());
  at = std::min(at, notches_ms.size() - 1);
  constexpr std::array<std::string_view, 5> texts{"10 s", "1 min", "10 min", "1 h", {}};
  const std::string_view text = texts[at].empty() ? t("none") : texts[at];
  const int by = stepper(workspace, column, "time", t("time limit"),
                         t("After this time the check stops and reports what it covered"), text,
                         at > 0, at + 1 < notches_ms.size());
  if (by != 0) value = notches_ms[at + static_cast<std::size_t>(by)];
}

// As the editor's script calls what does the same.
std::string_view fault_word(check::FaultKind kind) {
  const std::array<std::string_view, check::default_fault_kinds> all{
      t("Partition"), t("One way"),    t("Isolate"),        t("Cut"),
      t("Pause"),     t("Crash"),      t("Step the clock"), t("Set clock drift"),
      t("Lost"),      t("Duplicated"), t("Reordered")};
  return all[static_cast<std::size_t>(kind)];
}

void sweep_options(Workspace& workspace, Column& column) {
  Checker& checker = workspace.checker;
  const int by = stepper(workspace, column, "seeds", t("seeds"),
                         t("Number of seeds to run, starting at seed 1"), grouped(checker.seeds),
                         checker.seeds > 100, checker.seeds < 100'000'000);
  if (by > 0) checker.seeds *= 10;
  if (by < 0) checker.seeds /= 10;
  time_option(workspace, column);
  column.skip(6);
  draw::text_in(ImGui::GetWindowDrawList(), column.take(px(18)), Type::caption, palette().muted,
                t("faults"));
  Flow chips(column, px(workspace.places.form == Form::narrow ? 44 : 26), px(4));
  for (std::uint32_t i = 0; i < check::default_fault_kinds; ++i) {
    const check::FaultSet bit = check::FaultSet{1} << i;
    const std::string name = fault_names(bit)[0];
    const std::string_view label = fault_word(static_cast<check::FaultKind>(i));
    const bool on = (checker.kinds & bit) != 0;
    const ButtonLook look{.label = label, .on = on, .type = Type::caption};
    const Rect chip = chips.take(button_width(look));
    if (button(workspace.controls, "check.fault." + name, chip, look)) checker.kinds ^= bit;
    if (on) draw::frame(ImGui::GetWindowDrawList(), chip, palette().sky, px(7), px(1));
  }
}

// Two buttons that choose between the untimed and the timed check, and what the choice means.
void timing_option(Workspace& workspace, Column& column) {
  bool& timed = workspace.checker.timed;
  const Rect row = column.take(control_height(workspace));
  const float w = (row.w - px(6)) / 2;
  for (const bool value : {false, true}) {
    const Rect r{value ? row.right() - w : row.x, row.y, w, row.h};
    const ButtonLook look{.label = value ? t("These timings") : t("Any timing"),
                          .on = timed == value};
    if (button(workspace.controls, value ? "check.timed" : "check.untimed", r, look)) timed = value;
    if (look.on) draw::frame(ImGui::GetWindowDrawList(), r, palette().sky, px(7), px(1));
  }
  column.skip(6);
  column.paragraph(Type::caption, palette().muted,
                   timed ? t("Messages and timers keep the scenario's timing, and clocks advance. "
                             "The faults below are added to the schedule.")
                         : t("Messages and timers can take any time, and clocks do not advance."));
  column.skip(6);
}

void explore_options(Workspace& workspace, Column& column) {
  Checker& checker = workspace.checker;
  timing_option(workspace, column);
  CheckRequest& request = checker.check();
  count_option(workspace, column, "drops", t("lost messages"),
               t("Maximum number of lost messages per run. Any message can be lost at any time"),
               request.drops);
  count_option(workspace, column, "duplicates", t("duplicates"),
               t("Maximum number of duplicated messages per run"), request.duplicates);
  count_option(workspace, column, "crashes", t("crashes"),
               t("Maximum number of crashes per run. Any node can crash at any time"),
               request.crashes);
  if (checker.timed) {
    count_option(
        workspace, column, "pauses", t("pauses"),
        t("Maximum number of pauses per run. A pause has any length that the fault model allows"),
        request.pauses);
    count_option(workspace, column, "clock_steps", t("clock steps"),
                 t("Maximum number of wall clock steps per run"), request.clock_steps);
  } else {
    repeats_option(workspace, column);
    symmetry_option(workspace, column);
  }
  time_option(workspace, column);
}

void options(Workspace& workspace, Column& column) {
  Checker& checker = workspace.checker;
  if (checker.shown == JobKind::judge || checker.shown == JobKind::shrink) return;
  column.begin_card();
  if (checker.shown == JobKind::explore) {
    explore_options(workspace, column);
  } else if (checker.shown == JobKind::fuzz) {
    time_option(workspace, column);
  } else {
    sweep_options(workspace, column);
  }
  column.end_card();
}

void start_row(Workspace& workspace, Column& column) {
  const JobKind kind = workspace.checker.shown;
  const Rect r = column.take(px(workspace.places.form == Form::narrow ? 44 : 34));
  const float side = r.h;
  const ButtonLook start{.icon = Icon::play, .label = words_of(kind).start, .loud = true};
  if (button(workspace.controls, "check.start", {r.x, r.y, r.w - side - px(6), r.h}, start))
    start_check(workspace, kind);
  if (button(workspace.controls, "check.command", {r.right() - side, r.y, side, r.h},
             {.label = ">_", .tip = t("Copy the equivalent command line"), .type = Type::mono}))
    copy_check_command(workspace, kind);
  column.skip(12);
}

std::string seconds_of(std::int64_t ms) {
  return with_decimal_sign(std::to_string(ms / 1000) + "." + std::to_string(ms / 100 % 10)) + " s";
}

// The frontier by depth, as bars: it swells, and dies away towards the end.
void frontier_bars(Workspace& workspace, Column& column,
                   const std::vector<std::uint64_t>& waiting) {
  const Rect r = column.take(px(40));
  const Touch touch = touch_area(workspace.controls, "check.waiting", r);
  if (touch.hovered)
    tip(t("The search frontier by depth: states that were found but not yet expanded"));
  std::uint64_t most = 1;
  for (const std::uint64_t one : waiting) most = std::max(most, one);
  const auto columns = static_cast<float>(std::max<std::size_t>(waiting.size(), 24));
  const float pitch = r.w / columns;
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::line(list, {r.x, r.bottom() - px(0.5f)}, {r.right(), r.bottom() - px(0.5f)}, palette().line,
             px(1));
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    const float h = r.h * static_cast<float>(waiting[i]) / static_cast<float>(most);
    draw::fill(
        list,
        {r.x + pitch * static_cast<float>(i), r.bottom() - h, std::max(pitch - px(1), px(0.5f)), h},
        i + 1 == waiting.size() ? palette().sky : mix(palette().raised, palette().sky, 0.5f));
  }
  column.skip(6);
}

void progress_bar(Column& column, std::uint64_t done, std::uint64_t total) {
  const Rect r = column.take(px(6));
  const float part = total == 0 ? 0 : static_cast<float>(done) / static_cast<float>(total);
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::fill(list, r, palette().line, px(3));
  draw::fill(list, {r.x, r.y, r.w * std::min(part, 1.f), r.h}, palette().sky, px(3));
  column.skip(8);
}

void counts(Column& column, JobKind kind, const JobProgress& at) {
  const ImU32 ink = palette().text;
  const auto rate = [&] {
    const auto ms = static_cast<std::uint64_t>(std::max<std::int64_t>(at.elapsed_ms, 1));
    return t("{} per second", {grouped(at.done * 1000 / ms)});
  };
  if (kind == JobKind::explore) {
    column.row(t("states"), grouped(at.done), ink);
    column.row(t("rate"), rate(), ink);
    column.row(t("queued"), grouped(at.frontier), ink);
    column.row(t("depth"), grouped(at.depth), ink);
  } else if (kind == JobKind::sweep) {
    column.row(t("seeds"), t("{} of {}", {grouped(at.done), grouped(at.total)}), ink);
    column.row(t("rate"), rate(), ink);
    column.row(t("failing"), grouped(at.failing), at.failing > 0 ? palette().vermilion : ink);
  } else if (kind == JobKind::fuzz) {
    column.row(t("runs tried"), grouped(at.done), ink);
    column.row(t("abstract states"), grouped(at.states), ink);
    if (at.failing > 0) column.row(t("bug shrunk to"), grouped(at.left), palette().vermilion);
  } else if (kind == JobKind::shrink) {
    column.row(t("runs tried"), grouped(at.done), ink);
    column.row(t("inputs left"), grouped(at.left), ink);
  } else {
    column.row(t("steps run"), grouped(at.done), ink);
  }
  column.row(t("elapsed"), seconds_of(at.elapsed_ms), ink);
}

void running_card(Workspace& workspace, Column& column) {
  const JobKind kind = workspace.checker.shown;
  const CheckerTask& task = workspace.checker.task(kind);
  column.begin_card(with_alpha(palette().sky, 0.6f));
  if (kind == JobKind::explore) frontier_bars(workspace, column, task.waiting);
  if (kind == JobKind::sweep) progress_bar(column, task.progress.done, task.progress.total);
  counts(column, kind, task.progress);
  column.skip(8);
  const Rect r = column.take(control_height(workspace));
  const bool cancelled =
      button(workspace.controls, "check.cancel", r, {.icon = Icon::close, .label = t("Cancel")});
  column.end_card();
  if (cancelled) cancel_check(workspace, kind);
}

// What was known when it was cancelled.
void cancelled_card(Column& column, JobKind kind, const CheckerTask& task) {
  column.begin_card();
  counts(column, kind, task.progress);
  column.skip(4);
  column.paragraph(Type::caption, palette().muted,
                   t("Cancelled. The unchecked part may still contain violations."));
  column.end_card();
}

void way_back(Workspace& workspace, Column& column) {
  const BranchId from = workspace.found_from();
  if (from < 0 || workspace.timeline->find_branch(from) == nullptr) return;
  column.begin_card(with_alpha(palette().pink, 0.7f));
  column.paragraph(Type::body, palette().text, t("You are viewing a run that a check found."));
  column.skip(6);
  const Scenario& home = workspace.side_runs.at(workspace.scenario_branch(from)).scenario;
  const Rect r = column.take(control_height(workspace));
  const bool back = button(workspace.controls, "check.back", r,
                           {.icon = Icon::step_back, .label = t("Back to \"{}\"", {home.title})});
  column.end_card();
  if (back) workspace.after_drawing([&workspace] { workspace.leave_found(); });
}

void verify_progress(Workspace& workspace, Column& column, const CheckerTask& task) {
  const JobProgress& at = task.progress;
  const Rect row = column.take(px(workspace.places.form == Form::narrow ? 44 : 34));
  const bool cancelled =
      button(workspace.controls, "check.cancel", row, {.icon = Icon::close, .label = t("Cancel")});
  column.skip(8);
  progress_bar(column, static_cast<std::uint64_t>(at.elapsed_ms),
               static_cast<std::uint64_t>(task.request.time_ms_max));
  column.paragraph(Type::caption, palette().muted,
                   t("{} and {} so far", {plural(at.done, "{} run", "{} runs"),
                                          plural(at.states, "{} state", "{} states")}));
  column.skip(8);
  if (cancelled) cancel_check(workspace, JobKind::verify);
}

// Switches between Verify and the single searches.
void advanced_switch(Workspace& workspace, Column& column) {
  const bool is_advanced = workspace.checker.shown != JobKind::verify;
  const ButtonLook look{.icon = is_advanced ? Icon::step_back : Icon::chevron_down,
                        .label = is_advanced ? t("Back to Verify") : t("Advanced"),
                        .plain = true};
  const Rect row = column.take(control_height(workspace));
  if (button(workspace.controls, "check.advanced", {row.x, row.y, button_width(look), row.h}, look))
    workspace.checker.shown = is_advanced ? JobKind::verify : JobKind::explore;
  column.skip(6);
}

void verify_view(Workspace& workspace, Column& column) {
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  if (task.job.is_running()) {
    verify_progress(workspace, column, task);
  } else {
    start_row(workspace, column);
  }
  if (!task.job.is_running() && !task.result) {
    column.paragraph(Type::body, mix(palette().muted, palette().text, 0.6f),
                     t("Searches for a violation of each property under the fault model, with "
                       "random runs and with model checking."));
    column.skip(10);
  }
  checker_results(workspace, column);
  pending_property_rows(workspace, column);
  if (!task.job.is_running()) time_option(workspace, column);
  column.skip(6);
  advanced_switch(workspace, column);
}

// Takes the place of every result, because those are about the previous code.
void code_error_card(Workspace& workspace, Column& column) {
  const Palette& p = palette();
  column.begin_card(with_alpha(p.vermilion, 0.55f));
  column.paragraph(Type::strong, p.vermilion, t("The code has an error"));
  column.skip(4);
  column.paragraph(Type::body, p.text, t("Fix the error, then verify again."));
  if (!workspace.host.edit_code) return column.end_card();
  column.skip(8);
  const bool pressed =
      button(workspace.controls, "check.code", column.take(control_height(workspace)),
             {.icon = Icon::code, .label = t("Show the code")});
  column.end_card();
  if (pressed) workspace.command("code", "");
}

}  // namespace

void checks_link(Workspace& workspace, Column& column) {
  if (!is_available(workspace, "checks")) return;
  const bool narrow = workspace.places.form == Form::narrow;
  const Rect r = column.take(px(narrow ? 44 : 22));
  if (text_link(workspace.controls, "check.link", r.x + px(2), r.y + r.h / 2 + px(4), Type::caption,
                t("Verify under other faults and timings")))
    toggle_verify(workspace);
  column.skip(8);
}

void checker_panel(Workspace& workspace, Column& column) {
  column.heading(t("Verify"));
  if (workspace.places.form != Form::narrow) {
    const Rect r{column.x() + column.width() - px(24), column.y() - px(28), px(24), px(24)};
    if (button(workspace.controls, "check.close", r, {.icon = Icon::close, .plain = true}))
      toggle_checks(workspace);
  }
  if (!workspace.code_error.empty()) return code_error_card(workspace, column);
  way_back(workspace, column);
  if (workspace.checker.shown == JobKind::verify) return verify_view(workspace, column);
  advanced_switch(workspace, column);
  if (workspace.checker.shown == JobKind::verify) return;
  tabs(workspace, column);
  const JobKind kind = workspace.checker.shown;
  const CheckerTask& asked = workspace.checker.task(kind);
  // A phone has no room to show below what could be asked what came out.
  const bool answer_first = workspace.places.form == Form::narrow && !asked.job.is_running() &&
                            (asked.result.has_value() || !asked.error.empty());
  if (answer_first) checker_results(workspace, column);
  column.paragraph(Type::body, mix(palette().muted, palette().text, 0.6f), words_of(kind).help);
  column.skip(10);
  if (workspace.checker.task(kind).job.is_running()) {
    running_card(workspace, column);
    return checker_results(workspace, column);  // what was found so far
  }
  options(workspace, column);
  start_row(workspace, column);
  const CheckerTask& task = workspace.checker.task(kind);
  if (!task.job.is_running() && task.cancelled) cancelled_card(column, kind, task);
  if (!answer_first) checker_results(workspace, column);
}

}  // namespace netsplit::ui
