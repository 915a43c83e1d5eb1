// `netsplit run`: a scenario to its end, told and judged.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>

#include "cli/commands/commands.h"
#include "cli/commands/run_setup.h"
#include "cli/output/output_file.h"
#include "cli/output/regression_file.h"
#include "cli/output/run_text.h"
#include "cli/output/script_warnings.h"
#include "cli/output/status_line.h"
#include "cli/shared/common.h"
#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/base/platform/files.h"
#include "core/base/printable_text.h"
#include "core/library/challenge/handout.h"
#include "core/library/library.h"
#include "core/library/share_link_check.h"
#include "core/scenario/lessons/lesson_reader.h"
#include "core/scenario/registry.h"
#include "core/verify/drivers/headless_run.h"

namespace netsplit::cli {
namespace {

// The trace as JSON lines, written while the run goes on.
class TraceFile {
 public:
  Status open(const std::string& path) { return file_.open("--trace", path); }
  bool wanted() const { return file_.is_open(); }
  void write(const Session& session, const Trace& trace, EventIndex from) {
    for (EventIndex i = from; i < trace.size(); ++i) lines_ += event_json(session, trace, i) + "\n";
    if (lines_.size() > 64 << 10) pass_on();
  }
  // Errors: the first of writing.
  Status close() {
    pass_on();
    return status_ ? file_.finish() : status_;
  }

 private:
  void pass_on() {
    if (status_) status_ = file_.write(printable_text(lines_));
    lines_.clear();
  }

  std::string lines_;
  OutputFile file_;
  Status status_ = Done{};
};

// A lesson is held against the run that it was written for: not against one that a reader has
// changed, here or in the window.
bool has_lesson_to_check(const Source& source, const RunOptions& options) {
  const Scenario& scenario = source.scenario;
  const std::vector<Input>& script = scenario.setup.script;
  return (!scenario.lesson.empty() || !scenario.stagings.empty()) && !source.link &&
         scenario.original.empty() && is_unchanged(options) && options.trace != "-" &&
         std::none_of(script.begin(), script.end(), [](const Input& one) { return one.by_hand; });
}

// How far a long run is, on a terminal's line that goes when the run is over.
void show_progress(StatusLine& line, const Session& session) {
  if (session.steps() % 4'096 != 0 || !line.is_due()) return;
  line.show("Simulated " + format_time_for_people(session.now_us()) + " of " +
            format_time_for_people(session.setup().until_us) + ", " +
            with_commas(static_cast<std::uint64_t>(session.events())) + " events");
}

// What the link says of its own run, against this one; nothing when it says nothing.
std::optional<Comparison> comparison(const Source& source, const RunOptions& options,
                                     const Session& session) {
  if (!source.link || !source.link->hash || !is_unchanged(options)) return std::nullopt;
  const ShareLink& link = *source.link;
  const auto steps = static_cast<std::uint64_t>(link.hash_steps);
  if (session.steps() <= steps) return compare_with_link(link, session);
  // The link is of a run that was still going on.
  return replay_link(link, steps);
}

// Leads with whatever fails the command, so that the line agrees with the exit status.
std::string result_line(const HeadlessRun& run, bool reproduced, bool fails_strict) {
  std::string text = "Result: ";
  if (!reproduced) text += "this run differs from the run recorded in the share link; ";
  if (fails_strict) text += "the script has warnings, which --strict treats as a failure; ";
  return text + run_result(run) + "\n";
}

int run_one(const RunOptions& options) {
  Result<Source> source = is_unchanged(options) ? open_source_unverified(options.what.front())
                                                : open_source(options.what.front(), options.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  const std::string script = options.scripts.empty() ? "" : options.scripts.front();
  const Status applied = change_setup(options, script, scenario.setup);
  if (!applied) return refuse(applied.error());

  // A setup that does not fit must not leave an empty trace behind.
  const auto fits = make_session(scenario.setup);
  if (!fits) return refuse(fits.error());
  TraceFile file;
  const Status opened = file.open(options.trace);
  if (!opened) return refuse(opened.error());
  StatusLine progress(options.trace != "-", std::chrono::seconds(1));
  OnEvents on_events;
  if (file.wanted() || progress.is_enabled()) {
    on_events = [&](const Session& session, const Trace& trace, EventIndex from) {
      if (file.wanted()) file.write(session, trace, from);
      show_progress(progress, session);
    };
  }
  Result<HeadlessRun> ran = run_source(source.value(), options.what.front(), options, on_events);
  progress.clear();
  if (!ran) return refuse(ran.error());
  const Status written = file.close();
  if (!written) return refuse(written.error());

  const bool was_cut_off = ran.value().session->ending() == Ending::too_many_steps;
  if (!was_cut_off && has_lesson_to_check(source.value(), options))
    ran.value().lesson_flaws = lesson_flaws(scenario).value();
  const std::optional<std::vector<std::string>>& flaws = ran.value().lesson_flaws;

  const Session& session = *ran.value().session;
  ShareLink link = source.value().link.value_or(ShareLink{});
  link.scenario = challenge::without_solution(scenario);
  add_run_hash(link, session);
  const Result<std::string> text = encode_share_link(link);
  const std::optional<Comparison> compared = comparison(source.value(), options, session);

  const std::vector<std::string> warnings = warning_lines(options.what.front(), scenario.setup);
  const bool reproduced = !compared || compared->outcome == Reproduction::reproduced ||
                          (was_cut_off && compared->outcome == Reproduction::so_far);
  if (options.json) {
    print(json_with_warnings(report_json(scenario, ran.value(), text ? text.value() : "", compared),
                             warnings, options.strict));
  } else if (options.trace != "-") {
    const TextStyle style{wants_colour()};
    print(report_heading(scenario, "seed " + std::to_string(scenario.setup.seed)));
    print(result_line(ran.value(), reproduced, options.strict && !warnings.empty()) + "\n");
    if (scenario.setup.manual) {
      print(
          "This run replays a fixed order of events (manual mode). Its times show only that "
          "order,\n"
          "not how long messages and timers really take.\n\n");
    }
    const std::string verdicts = verdicts_of(ran.value(), style);
    if (!verdicts.empty()) print(verdicts + "\n", style.colour);
    if (!options.quiet) print(events_text(ran.value(), style) + "\n", style.colour);
    print(cost_and_end(ran.value()));
    // Only the author of a file needs to be told that its lesson matches.
    const bool is_built_in = find_scenario(options.what.front()) != nullptr;
    if (flaws && !(flaws->empty() && is_built_in))
      print(lesson_report(*flaws, style), style.colour);
    print("Trace  " + format_hash(session.trace_hash()) + "\n");
    if (compared) print("Replay " + compared->sentence.english() + "\n");
    if (!reproduced)
      print("       To search this version again, pass the link to \"netsplit verify\".\n");
    print(text ? "Link   " + text.value() + "\n" : "Link   none: " + text.error() + "\n");
  }
  const int status =
      reproduced ? exit_status_of(verdict_on(ran.value().properties)) : not_as_expected;
  return with_warnings(status, warnings, options.strict);
}

int run_command(const RunOptions& given) {
  RunOptions options = given;
  // --script takes all the words after it, the scenarios too.
  while (options.scripts.size() > 1 &&
         (options.what.empty() || find_scenario(options.scripts.back()) != nullptr)) {
    options.what.insert(options.what.begin(), options.scripts.back());
    options.scripts.pop_back();
  }
  if (options.what.empty() && !options.all) {
    return refuse("\"netsplit run\" needs a scenario (its id, a file or a link), or --all");
  }
  const bool many = options.all || !options.junit.empty() || options.what.size() > 1 ||
                    options.scripts.size() > 1 || platform::is_folder(options.what.front());
  return many ? run_many(options) : run_one(options);
}

}  // namespace

void add_run_command(Commands& commands) {
  Command& command = commands.add("run", "Simulate one run of a scenario and check its properties");
  RunOptions& options = command.runs(run_command);
  command.list("scenario", "SCENARIO", options.what,
               "A built-in scenario's id, a JSON or JavaScript file (- for standard input), a "
               "share link, or a folder of scenario files");
  command.flag(
      "--all", options.all,
      "Run every built-in scenario. Combines only with --json, --junit, --strict and --memory");
  command.text("--seed", "N", options.seed,
               "Seed of the random number generator [default: the scenario's]");
  command.text("--until", "DURATION", options.until,
               "End the run at this simulated time, such as 30s [default: the scenario's]");
  command.steps(options.steps);
  command.set(options.set);
  command.list("--script", "FILE", options.scripts,
               "Replace the scenario's schedule with the one in FILE (- for standard input). "
               "Several files give one run each");
  command.text("--trace", "FILE", options.trace,
               "Write every event to FILE as JSON lines (- for standard output)");
  command.flag("--quiet", options.quiet, "Omit the events from the report");
  command.exclude("--all", {"scenario", "--seed", "--until", "--steps", "--set", "--script",
                            "--trace", "--quiet"});
  command.text("--junit", "FILE", options.junit, "Write the verdicts to FILE as JUnit XML");
  command.json(options.json);
  command.strict(options.strict);
  command.memory_limit();
  command.help(
      {"The same scenario and seed always produce the same run. A scenario can state that a "
       "property is expected to be violated, as the examples of broken designs do. Several "
       "scenarios produce a table with one row per run.",
       {{"Watch a paused client break a lock", {"netsplit run lock-gc-pause"}},
        {"Change a parameter and the seed, and save the events",
         {"netsplit run lock-fenced --set lease=3s --seed 7 --trace events.jsonl"}}},
       {{as_expected, "Every verdict is the one that the scenario expects"},
        {not_as_expected,
         "A verdict is unexpected, a share link's run was not reproduced, or --strict found a "
         "warning"},
        {bad_input, bad_input_help},
        {undecided, "A limit, such as --steps, left a property undecided"}}});
}

}  // namespace netsplit::cli
