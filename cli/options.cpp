#include "cli/options.h"

#include <utility>

#include "cli/help.h"
#include "cli/version.h"

namespace netsplit::cli {
namespace {

const char* const scenario_help =
    "A built-in scenario's id, a JSON or JavaScript file (- for standard input), or a share link";
const char* const set_help = "Set a protocol parameter; may be repeated";
const char* const seed_help = "Seed of the random number generator [default: the scenario's]";
const char* const steps_help = "Stop the run after N steps [default: 20000000]";
const char* const threads_help = "Number of threads [default: the number of CPUs]";
const char* const memory_help =
    "Memory limit on Linux, such as 512MiB or 4GiB [default: the machine's memory]";
const char* const search_memory_help =
    "Stop when the search uses this much memory, such as 512MiB [default: 2GiB]";
const char* const challenge_help =
    "A built-in challenge's id, or a scenario file or share link with a challenge";
const char* const independent_shard_help =
    "Run one of N independent searches. Search I uses the seed plus I-1 [default: the task's index "
    "in a Kubernetes Indexed Job or Slurm array, otherwise 1/1]";
const char* const json_help = "Print the report as JSON";
const char* const undecided_help = "Exit with 0 instead of 3 if the result is undecided";
const char* const strict_help = "Exit with 1 if the protocol's JavaScript causes a warning";
const char* const regression_help =
    "Write the --out file as a regression test. The test refers to the protocol's JavaScript file "
    "and fails until the bug is fixed";
const char* const bad_input_help = "The input is invalid, or a file cannot be read or written";

std::string ignore_model_help(const char* effect) {
  return std::string(
             "A scenario can claim that certain properties hold under certain faults (its fault "
             "model). This option ignores both: ") +
         effect;
}

// Adds a subcommand. Every value gets a placeholder, such as DURATION, that names its type.
class Subcommand {
 public:
  Subcommand(CLI::App& app, const char* name, const char* summary)
      : app_(app.add_subcommand(name, summary)) {}

  template <class Value>
  CLI::Option* option(const char* name, const char* placeholder, Value& value, const char* help) {
    return app_->add_option(name, value, help)->type_name(placeholder);
  }
  CLI::Option* repeated(const char* name, const char* placeholder, std::vector<std::string>& values,
                        const char* help) {
    return option(name, placeholder, values, help)->expected(1)->take_all();
  }
  CLI::Option* flag(const char* name, bool& value, const std::string& help) {
    return app_->add_flag(name, value, help);
  }
  void scenario(std::string& value) {
    option("scenario", "SCENARIO", value, scenario_help)->required();
  }
  void help(HelpPage page) { set_help_page(*app_, std::move(page)); }
  std::vector<CLI::Option*> options() { return app_->get_options(); }

 private:
  CLI::App* app_;
};

void describe_list(CLI::App& app, Arguments& arguments) {
  Subcommand command(app, "list", "List or search the built-in scenarios");
  command.option("words", "WORD", arguments.list_words,
                 "Search for a topic, a protocol or an author; the best match is listed first");
  command.flag("--ids", arguments.ids_only, "Print only the ids, one per line");
  command.flag("--challenges", arguments.challenges, "List the challenges instead")
      ->excludes("words");
  command.flag("--playgrounds", arguments.playgrounds, "List the playgrounds instead")
      ->excludes("words")
      ->excludes("--challenges");
  command.flag("--coverage", arguments.coverage,
               "Run every scenario and print its verdicts and costs as Markdown, grouped by claim "
               "(docs/coverage.md)");
  command.help({"",
                {{"List every scenario by chapter", {"netsplit list"}},
                 {"Search for a topic", {"netsplit list split brain"}}},
                {{as_expected, "The list was printed"},
                 {bad_input, "No scenario matches the search, or the input is invalid"}}});
}

void describe_show(CLI::App& app, Arguments& arguments) {
  Subcommand command(app, "show", "Show a scenario's parameters, nodes, schedule and properties");
  command.scenario(arguments.shown);
  command.flag("--json", arguments.shown_as_json,
               "Print a scenario file that you can edit and run");
  command.help(
      {"",
       {{"See which parameters and properties a scenario has", {"netsplit show lock-gc-pause"}},
        {"Save a copy to edit", {"netsplit show lock-gc-pause --json > lock.json"}}},
       {{as_expected, "The scenario was printed"}, {bad_input, bad_input_help}}});
}

void describe_run(CLI::App& app, Arguments& arguments) {
  RunOptions& options = arguments.run;
  Subcommand command(app, "run", "Simulate one run of a scenario and check its properties");
  command.option("scenario", "SCENARIO", options.what,
                 "A built-in scenario's id, a JSON or JavaScript file (- for standard input), a "
                 "share link, or a folder of scenario files");
  CLI::Option* all = command.flag(
      "--all", options.all,
      "Run every built-in scenario. Combines only with --json, --junit, --strict and --memory");
  command.option("--seed", "N", options.seed, seed_help);
  command.option("--until", "DURATION", options.until,
                 "End the run at this simulated time, such as 30s [default: the scenario's]");
  command.option("--steps", "N", options.steps, steps_help);
  command.repeated("--set", "KEY=VALUE", options.set, set_help);
  command.repeated("--script", "FILE", options.scripts,
                   "Replace the scenario's schedule with the one in FILE (- for standard input). "
                   "Several files give one run each");
  command.option("--trace", "FILE", options.trace,
                 "Write every event to FILE as JSON lines (- for standard output)");
  command.flag("--quiet", options.quiet, "Omit the events from the report");
  for (CLI::Option* option : command.options()) {
    if (option != all && option->get_name() != "--help") all->excludes(option);
  }
  command.option("--junit", "FILE", options.junit, "Write the verdicts to FILE as JUnit XML");
  command.flag("--json", options.json, json_help);
  command.flag("--strict", options.strict, strict_help);
  command.option("--memory", "SIZE", arguments.memory, memory_help);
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

void describe_compare(CLI::App& app, Arguments& arguments) {
  CompareWords& words = arguments.compare;
  Subcommand command(app, "compare", "Compare the verdicts and costs of scenarios side by side");
  command.option("scenario", "SCENARIO", words.what, scenario_help)->required();
  command.repeated("--set", "KEY=VALUE", words.set,
                   "Add a column for the first scenario with this parameter changed. Separate "
                   "several parameters with commas; may be repeated");
  command.option("--seed", "N", words.seed,
                 "Seed of the random number generator [default: the first scenario's]");
  command.flag("--json", words.json, "Print the table as JSON");
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help(
      {"All runs use the same seed. A single scenario without --set is compared with the "
       "scenario that its \"compare\" key names.",
       {{"Compare a broken design with its fix", {"netsplit compare lock-gc-pause"}},
        {"Compare two changes with the original",
         {"netsplit compare lock-gc-pause --set lease=10s --set fencing=token"}}},
       {{as_expected, "The table was printed, whatever the verdicts are"},
        {bad_input, bad_input_help}}});
}

void describe_verify(CLI::App& app, Arguments& arguments) {
  VerifyWords& words = arguments.verify;
  Subcommand command(app, "verify", "Find out whether a protocol's properties hold under faults");
  command.scenario(words.what);
  command.option("--time", "DURATION", words.time,
                 "Stop after this time [default: 10s, or no limit with --runs]");
  command.option("--runs", "N", words.runs,
                 "Do a fixed amount of work instead: N random runs, and model checking in "
                 "proportion. The report is then the same on every machine");
  command.option("--seed", "N", words.seed, "Seed of the random runs [default: 1]");
  command.repeated("--property", "NAME", words.property,
                   "Verify only this property; may be repeated [default: every claimed property]");
  command.repeated("--set", "KEY=VALUE", words.set, set_help);
  command.option("--shard", "I/N", words.shard, independent_shard_help);
  command.option("--threads", "N", words.threads, threads_help);
  command.option("--out", "FILE", words.out,
                 "Write the first counterexample to FILE as a scenario (- for standard output)");
  command.flag("--regression", words.regression, regression_help);
  command.option("--junit", "FILE", words.junit, "Write the verdicts to FILE as JUnit XML");
  command.option("--markdown", "FILE", words.markdown,
                 "Write the report to FILE as Markdown, with sequence diagrams");
  command.flag("--json", words.json, json_help);
  command.flag("--strict", words.strict, strict_help);
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help(
      {"The command shares its time among the fuzzer, sweeps and both model checkers, under the "
       "scenario's fault model or the default model. Each property is violated, holds in every run "
       "with up to some number of faults, has no violation in some number of random runs, or is "
       "not tested. Every counterexample has been shrunk and replayed.",
       {{"Turn fencing off, and save the counterexample",
         {"netsplit verify lock-fenced --set fencing=off --out bug.json"}},
        {"Get the same verdict on every machine", {"netsplit verify lock-fenced --runs 2000"}}},
       {{as_expected, "No unexpected violation was found"},
        {not_as_expected, "A property is violated, or --strict found a warning"},
        {bad_input, bad_input_help},
        {undecided, "No violation was found, but a property was not tested"}}});
}

void describe_check(CLI::App& app, Arguments& arguments) {
  CheckWords& words = arguments.check;
  Subcommand command(app, "check", "Model-check a scenario: explore every order of its events");
  command.scenario(words.what);
  command.repeated("--set", "KEY=VALUE", words.set, set_help);
  command.option("--drops", "N", words.bounds["drops"],
                 "Maximum number of lost messages [default: from the scenario]");
  command.option("--duplicates", "N", words.bounds["duplicates"],
                 "Maximum number of duplicated messages [default: from the scenario]");
  command.option("--crashes", "N", words.bounds["crashes"],
                 "Maximum number of crashes [default: from the scenario]");
  command.option("--repeats", "N", words.bounds["repeats"],
                 "Maximum number of firings of each timer, or \"unbounded\" [default: 2]");
  command.flag("--small", words.small,
               "Check the protocol's small setup instead: a scenario with few nodes and "
               "requests that can be explored exhaustively. Your parameters still apply");
  command.flag("--timed", words.timed,
               "Explore only the runs that the scenario's latencies and timers allow, with clocks "
               "that advance. The schedule happens as written, and the fault options count "
               "additional faults");
  command.option("--pauses", "N", words.bounds["pauses"],
                 "With --timed: maximum number of pauses [default: from the fault model]");
  command.option("--max-pause", "DURATION", words.bounds["max-pause"],
                 "With --timed: maximum length of a pause [default: from the fault model, or no "
                 "limit]");
  command.option("--delays", "N", words.bounds["delays"],
                 "With --timed: maximum number of messages that exceed their link's latency "
                 "[default: from the fault model]");
  command.option("--max-latency", "DURATION", words.bounds["max-latency"],
                 "With --timed: maximum latency of a delayed message [default: from the fault "
                 "model, or no limit]");
  command.option("--clock-steps", "N", words.bounds["clock-steps"],
                 "With --timed: maximum number of wall clock steps [default: from the fault "
                 "model]");
  command.option("--clock-step", "DURATION", words.bounds["clock-step"],
                 "With --timed: size of a clock step, forward or back [default: from the fault "
                 "model, or the length of the run]");
  command.option("--drift", "PPM", words.bounds["drift"],
                 "With --timed: each clock can run this much fast or slow [default: from the "
                 "fault model]");
  command.option("--grid", "DURATION", words.bounds["grid"],
                 "With --timed: also run handlers that read a clock at each multiple of DURATION "
                 "[default: none]");
  command.option("--states", "N", words.bounds["states"],
                 "Stop once the search has found more than N states. The limit is tested only "
                 "after each batch of up to 4,096 states is expanded, so the final count can be "
                 "far above N [default: no limit]");
  command.option("--memory", "SIZE", words.memory, search_memory_help);
  command.option("--depth", "N", words.bounds["depth"],
                 "Stop after N levels of the breadth-first search [default: no limit]");
  command.option("--time", "DURATION", words.time,
                 "Stop after this much wall-clock time, such as 30s [default: no limit]");
  command.flag("--symmetry", words.symmetry,
               "Use symmetry reduction. States that differ only by a permutation of "
               "interchangeable nodes are explored once");
  command.option("--threads", "N", words.threads, threads_help);
  command.option("--save", "FILE", words.save, "Write a checkpoint to FILE, for --resume");
  command.option("--save-every", "DURATION", words.save_every,
                 "Time between checkpoints. One is also written when the search stops "
                 "[default: 1min]");
  command.flag("--resume", words.resume, "Resume from the --save checkpoint, if it exists");
  command.option("--out", "FILE", words.out,
                 "Write the counterexample to FILE as a scenario (- for standard output)");
  command.flag("--regression", words.regression, regression_help);
  command.flag(
      "--ignore-model", words.ignore_model,
      ignore_model_help(
          "violations of unclaimed properties count, and the fault model neither raises the "
          "defaults of --drops, --duplicates and --crashes nor restricts which nodes may crash"));
  command.flag("--strict", words.strict, strict_help);
  command.flag("--allow-undecided", words.allow_undecided, undecided_help);
  command.flag("--json", words.json, json_help);
  command.help(
      {"The model checker searches the state space for violations of safety and liveness "
       "properties, within bounds on faults and timers. By default it allows as many drops, "
       "duplicates and crashes as the scenario's schedule contains, or more if the scenario's "
       "network settings or fault model call for them.",
       {{"Find a counterexample and replay it",
         {"netsplit check lock-gc-pause --states 100000 --out found.json",
          "netsplit run found.json"}},
        {"Allow one crash, and search for at most 2 seconds",
         {"netsplit check 2pc-commit --crashes 1 --time 2s"}},
        {"Check whether fencing tolerates a pause of any length",
         {"netsplit check lock-fenced --timed --pauses 1"}}},
       {{as_expected, "No unexpected violation was found within the bounds"},
        {not_as_expected, "An unexpected violation was found, or --strict found a warning"},
        {bad_input, bad_input_help},
        {undecided, "A limit, such as --time or --memory, left the result undecided"}}});
}

void describe_judge(CLI::App& app, Arguments& arguments) {
  JudgeWords& words = arguments.judge;
  Subcommand command(app, "judge", "Check a recorded history for linearizability or isolation");
  command
      .option("scenario", "HISTORY", words.what,
              "A history file (- for standard input), the output folder of a Jepsen, Maelstrom or "
              "etcd test, or a scenario, which is run to record a history")
      ->required();
  command.option("--model", "MODEL", words.model,
                 "The data type or workload. The data types are register, cas-register, key-value, "
                 "multi-register, lock, mutex, set and queue. The workloads are list-append, "
                 "rw-register, set-full, broadcast, counter, bank, unique-ids, log, echo and "
                 "total-queue. auto infers the model from the operations [default: auto]");
  command.option("--initial", "VALUE", words.initial,
                 "Initial value of the registers, in the history's notation. For list-append, a "
                 "map of lists such as {:x [1 2]} [default: nil]");
  command.option("--consistency", "LEVEL", words.consistency,
                 "The level to require. Sets and counters accept linearizable; transactions "
                 "accept an isolation level, such as serializable [default: strict-serializable "
                 "for transactions]");
  command.flag(
      "--trust-failed-cas", words.trust_failed_cas,
      "Assume that a failed compare-and-set read a different value. By default such a failure "
      "implies nothing about the value");
  command.flag("--starts-empty", words.starts_empty,
               "Assume that the store was empty at first, so that a read of nil observes a missing "
               "key and a value that nobody wrote is an anomaly. This is the default for the "
               "output of Maelstrom and of netsplit test");
  command.flag("--order", words.order,
               "Also print the linearization that was found and the size of the search");
  command.option("--states", "N", words.states, "Stop after N search states [default: 50000000]");
  command.option("--memory", "SIZE", words.memory, search_memory_help);
  command.option("--picture", "FILE", words.picture,
                 "Draw the history to FILE as SVG (- for standard output)");
  command.flag("--json", words.json, json_help);
  command.help(
      {"A history lists the operations that clients invoked and the results that they received. "
       "The report names the operations that violate the consistency model.",
       {{"Check a history that Jepsen recorded", {"netsplit judge history.edn"}},
        {"Check and draw the history of a simulated run",
         {"netsplit judge quorum-not-linearizable --picture history.svg"}}},
       {{as_expected, "The history satisfies the consistency model"},
        {not_as_expected,
         "The history violates the consistency model, or a limit left the result undecided"},
        {bad_input, bad_input_help}}});
}

void describe_sweep(CLI::App& app, Arguments& arguments) {
  SweepWords& words = arguments.sweep;
  Subcommand command(app, "sweep", "Run a scenario with many seeds, injecting random faults");
  command.scenario(words.what);
  command.option("--seeds", "FIRST..LAST", words.seeds,
                 "Run this range of seeds, such as 1..100000, instead of --count");
  command.option("--count", "N", words.count, "Run the seeds 1 to N [default: 10000]");
  command.repeated("--property", "NAME", words.property,
                   "Fail only on this property; may be repeated [default: every claimed property "
                   "that is expected to hold]");
  command.repeated("--set", "KEY=VALUE", words.set, set_help);
  command.option("--faults", "KIND,...", words.faults,
                 "The kinds of fault to inject. Use all, none, or a list of partition, one_way, "
                 "isolate, cut, pause, crash, clock_step, clock_drift, loss, duplicate, reorder, "
                 "lost_disk and unsynced_writes. all includes the last two only if the scenario's "
                 "fault model lists them [default: all]");
  command.flag("--vary-script", words.vary_script,
               "Also move and repeat the faults in the scenario's own schedule");
  command.option("--shard", "I/N", words.shard,
                 "Run only shard I of N, counting from 1 [default: the task's index in a "
                 "Kubernetes Indexed Job or Slurm array, otherwise 1/1]");
  command.option("--threads", "N", words.threads, threads_help);
  command.option("--out", "FILE", words.out,
                 "Write the results to FILE as JSON lines (- for standard output)");
  command.flag("--resume", words.resume, "Resume the sweep that the --out file records");
  command.flag("--ignore-model", words.ignore_model,
               ignore_model_help("a violation counts even if the faults exceed the fault model or "
                                 "the property is not claimed"));
  command.flag("--strict", words.strict, strict_help);
  command.flag("--allow-undecided", words.allow_undecided, undecided_help);
  command.flag("--json", words.json, json_help);
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help(
      {"The seed determines which faults are injected and when, so a failing seed can be replayed. "
       "Before each run ends, the sweep heals cut links, restarts crashed nodes and resumes paused "
       "nodes, including those in the scenario's own schedule. Liveness properties are therefore "
       "checked after the system has had time to recover.",
       {{"Try 1,000 seeds", {"netsplit sweep lock-fenced --count 1000"}},
        {"Inject only pauses and message loss, and save the results",
         {"netsplit sweep lock-fenced --faults pause,loss --out results.jsonl"}}},
       {{as_expected, "No seed failed"},
        {not_as_expected, "A seed failed, or --strict found a warning"},
        {bad_input, bad_input_help},
        {undecided,
         "No seed failed, but the result is undecided, for example because a run reached the "
         "step limit or no seed was inside the fault model"}}});
}

void describe_merge(CLI::App& app, Arguments& arguments) {
  MergeWords& words = arguments.merge;
  Subcommand command(app, "merge", "Merge the result files of a sharded sweep");
  command.option("files", "FILE", words.files, "A file written by netsplit sweep --out")
      ->required();
  command.option("--out", "FILE", words.out,
                 "Write the merged results to FILE and print a report. Without this option the "
                 "merged results go to standard output");
  command.flag("--allow-undecided", words.allow_undecided, undecided_help);
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help({"",
                {{"Run a sweep as two shards and merge them",
                  {"netsplit sweep lock-fenced --count 2000 --shard 1/2 --out shard1.jsonl",
                   "netsplit sweep lock-fenced --count 2000 --shard 2/2 --out shard2.jsonl",
                   "netsplit merge shard1.jsonl shard2.jsonl --out all.jsonl"}}},
                {{as_expected, "No seed failed"},
                 {not_as_expected, "A seed failed"},
                 {bad_input, "The files do not belong together, or cannot be read or written"},
                 {undecided, "No seed failed, but the result is undecided, as for sweep"}}});
}

void describe_fuzz(CLI::App& app, Arguments& arguments) {
  FuzzWords& words = arguments.fuzz;
  Subcommand command(app, "fuzz", "Search for a violation with coverage-guided fault injection");
  command.scenario(words.what);
  command.option("--time", "DURATION", words.time,
                 "Stop searching after this time [default: 60s, or no limit with --runs]");
  command.option("--runs", "N", words.runs, "Stop searching after N runs");
  command.option("--seed", "N", words.seed, "Seed of the search [default: 1]");
  command.repeated("--property", "NAME", words.property,
                   "Search only for a violation of this property; may be repeated [default: every "
                   "claimed property, except those that the scenario's own run violates as "
                   "expected]");
  command.repeated("--set", "KEY=VALUE", words.set, set_help);
  command.flag(
      "--ignore-model", words.ignore_model,
      ignore_model_help(
          "the fuzzer injects any number of faults of any kind except disk faults, and also "
          "searches for violations of unclaimed properties"));
  command.option("--shard", "I/N", words.shard, independent_shard_help);
  command.option("--threads", "N", words.threads, threads_help);
  command.option("--out", "FILE", words.out,
                 "Write the counterexample to FILE as a scenario (- for standard output)");
  command.flag("--json", words.json, json_help);
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help(
      {"The fuzzer injects faults in reaction to what the nodes do, and continues from snapshots "
       "of rarely reached states. It stops at the first violation, shrinks the run and prints it. "
       "The same seed and number of runs give the same result on any number of threads.",
       {{"Search a protocol for 1,000 runs", {"netsplit fuzz lock-fenced --runs 1000"}},
        {"Turn fencing off, and save the counterexample",
         {"netsplit fuzz lock-fenced --set fencing=off --out bug.json"}}},
       {{as_expected, "No violation was found"},
        {not_as_expected, "A violation was found"},
        {bad_input, bad_input_help},
        {undecided,
         "No violation was found, but a run took too many steps, or no run finished in time"}}});
}

void describe_shrink(CLI::App& app, Arguments& arguments) {
  ShrinkWords& words = arguments.shrink;
  Subcommand command(app, "shrink", "Reduce a failing run to a small one that still fails");
  command.scenario(words.what);
  command.option("--property", "NAME", words.property,
                 "The property that must stay violated [default: the first violated property]");
  command.repeated("--set", "KEY=VALUE", words.set, set_help);
  command.option("--out", "FILE", words.out,
                 "Write the shrunk scenario to FILE (- for standard output)");
  CLI::Option* regression = command.flag("--regression", words.regression, regression_help);
  command
      .option("--code", "FILE", words.code,
              "The JavaScript file that the test refers to, when --regression is used with a "
              "share link")
      ->needs(regression);
  command.flag("--json", words.json, json_help);
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help(
      {"",
       {{"Shrink a run and replay the result",
         {"netsplit shrink lock-gc-pause --property no_stale_write --out small.json",
          "netsplit run small.json"}}},
       {{as_expected, "The run was shrunk"},
        {bad_input,
         "The run does not violate the property, the input is invalid, or a file cannot be read "
         "or written"}}});
}

void describe_draw(CLI::App& app, Arguments& arguments) {
  DrawWords& words = arguments.draw;
  Subcommand command(app, "draw", "Draw a run's network, space-time diagram or sequence diagram");
  command.scenario(words.scenario);
  command
      .option("-o,--out", "FILE", words.out,
              "Write to FILE, which ends in .svg or .png (- for SVG on standard output). A "
              "sequence diagram can also be Mermaid (.mmd) or Markdown (.md)")
      ->required();
  command.option("--at", "DURATION", words.at,
                 "The simulated time to draw, such as 7.4s [default: the end of the run, or the "
                 "time that a share link shows]");
  command.option("--what", "VIEW", words.what,
                 "Draw network, space-time, both or sequence [default: both]");
  command.option("--property", "NAME", words.property,
                 "Explain the violation of this property in the sequence diagram");
  command.option("--page", "URL", words.page,
                 "Prefix the share link in Markdown with the address of the browser lab");
  command.option("--theme", "THEME", words.theme, "Use light or dark colours [default: light]");
  command.option("--size", "WIDTHxHEIGHT", words.size,
                 "Size in pixels [default: 1200x800 for both views, 1200x600 for network, "
                 "1200x420 for space-time; doubled for PNG]");
  command.option("--steps", "N", words.steps, steps_help);
  command.option("--frames", "N", words.frames,
                 "Draw N frames of an animation, from the start of the run to --at. For out.png "
                 "the files are out-0001.png, out-0002.png and so on");
  command.repeated("--set", "KEY=VALUE", words.set, set_help);
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help({"",
                {{"Draw a whole run", {"netsplit draw lock-gc-pause -o run.svg"}},
                 {"Draw only the network, 7.4 seconds into the run",
                  {"netsplit draw lock-gc-pause --at 7.4s --what network -o network.png"}},
                 {"Explain a violation in Markdown, for an issue",
                  {"netsplit draw lock-gc-pause --what sequence -o bug.md"}}},
                {{as_expected, "The picture was written, whatever the verdicts are"},
                 {bad_input,
                  "The input is invalid, a file cannot be read or written, or the run reached the "
                  "step limit before the time to draw"}}});
}

void describe_link(CLI::App& app, Arguments& arguments) {
  LinkOptions& options = arguments.link;
  Subcommand command(app, "link", "Encode a scenario as a share link");
  command.scenario(options.what);
  command.option("--page", "URL", options.page,
                 "Prefix the link with the address at which the browser lab is served");
  command.flag("--no-run", options.no_run, "Do not run the scenario, and omit the trace hash");
  command.option("--memory", "SIZE", arguments.memory, memory_help);
  command.help(
      {"The link includes the run's trace hash, so that a replay can verify that it "
       "reproduces the same run.",
       {{"Make a link that opens in a locally served lab",
         {"netsplit link lock-gc-pause --page http://127.0.0.1:8080/"}}},
       {{as_expected, "The link was printed"},
        {bad_input, "The input is invalid, or the scenario is too long for a link"}}});
}

void describe_unlink(CLI::App& app, Arguments& arguments) {
  Subcommand command(app, "unlink", "Decode a share link and print its scenario as JSON");
  command
      .option("link", "LINK", arguments.link_text,
              "A share link (#v1...), or a URL that ends in one. Quote it in the shell")
      ->required();
  command.help({"",
                {{"Save a link's scenario as a file",
                  {"netsplit unlink \"$(netsplit link lock-gc-pause)\" > lock.json"}}},
                {{as_expected, "The scenario was printed"},
                 {bad_input, "The link is invalid or incomplete"}}});
}

void describe_grade(CLI::App& app, Arguments& arguments) {
  GradeOptions& options = arguments.grade;
  Subcommand command(app, "grade", "Grade submitted solutions to a challenge");
  command.option("challenge", "CHALLENGE", options.challenge, challenge_help)->required();
  command
      .option("submissions", "SUBMISSION", options.submissions,
              "A share link, a scenario or JavaScript file, a text file with a link, a folder of "
              "such files, or a CSV or TSV file with a column of links")
      ->required();
  command.option("--csv", "FILE", options.csv,
                 "Write the grades to FILE as CSV, or to standard output if FILE is -");
  command.option("--junit", "FILE", options.junit,
                 "Write the grades to FILE as JUnit XML, or to standard output if FILE is -");
  command.option("--time", "DURATION", options.time,
                 "Stop grading a submission after this time, and report it as undecided "
                 "[default: 60s]");
  command.help(
      {"Each submission is replayed against your copy of the challenge, and only the allowed moves "
       "and changes are accepted. The searches use fixed seeds and counts.",
       {{"Grade an attempt that makes no move",
         {"netsplit grade break-lock \"$(netsplit link break-lock)\" --csv grades.csv"}}},
       {{as_expected, "Every submission solves the challenge"},
        {not_as_expected, "A submission fails, breaks the rules or is damaged"},
        {bad_input, bad_input_help},
        {undecided,
         "No submission fails, but one reached the time limit or the 1 GiB memory limit"}}});
}

void describe_solve(CLI::App& app, Arguments& arguments) {
  SolveOptions& options = arguments.solve;
  Subcommand command(app, "solve", "Search for the best solution to a challenge");
  command.option("challenge", "CHALLENGE", options.challenge, challenge_help)->required();
  command.option("--out", "FILE", options.out,
                 "Write the challenge to FILE, with the best solution stored as its par. The file "
                 "is a challenge, not a submission");
  command.help(
      {"For a break-it challenge, the command plays random moves; if none succeed, the model "
       "checker tries to show that the goal is impossible. For a fix-it challenge, the command "
       "grades the file's own solution and the combinations of the allowed parameter values.",
       {{"Find par, the best known score, for a built-in challenge",
         {"netsplit solve break-lock"}}},
       {{as_expected, "The challenge has a solution, or is shown to be impossible"},
        {not_as_expected, "No solution was found, or the challenge is solved from the start"},
        {bad_input, bad_input_help}}});
}

void describe_new(CLI::App& app, Arguments& arguments) {
  Subcommand command(app, "new", "Create a JavaScript protocol from a template");
  command.option("file", "FILE", arguments.new_file, "The file to create, such as mine.js")
      ->required();
  command.option("--from", "PROTOCOL", arguments.new_from,
                 "Start from a design (checkout, recharge, webhooks, stock, mailing, offsets, "
                 "early_job) or a protocol (lease_lock, two_phase_commit, raft, gossip) [default: "
                 "a small client and server with a bug to find]");
  command.help(
      {"The command also writes netsplit.d.ts, the type declarations for editors, next to FILE.",
       {{"Create a protocol and run it", {"netsplit new mine.js", "netsplit run mine.js"}},
        {"Test a design with a cache and a payment provider",
         {"netsplit new checkout.js --from checkout", "netsplit verify checkout.js"}},
        {"Start from the Raft implementation", {"netsplit new my-raft.js --from raft"}}},
       {{as_expected, "The file was created"},
        {bad_input, "FILE already exists or cannot be written, or the input is invalid"}}});
}

void describe_completion(CLI::App& app, Arguments& arguments) {
  Subcommand command(app, "completion", "Print a shell completion script");
  command.option("shell", "SHELL", arguments.shell, "bash, zsh or fish")->required();
  command.help(
      {"",
       {{"Enable completion in the current bash", {"eval \"$(netsplit completion bash)\""}}},
       {{as_expected, "The script was printed"}, {bad_input, "The shell is not supported"}}});
}

}  // namespace

void describe(CLI::App& app, Arguments& arguments) {
  app.require_subcommand(1);
  app.set_version_flag("--version", version())->description("Print the version");
  set_help_page(
      app,
      {"A scenario consists of a protocol, its nodes, a network, and a schedule of requests "
       "and faults. Run \"netsplit help COMMAND\" or \"netsplit COMMAND --help\" for a "
       "command's options, examples and exact exit statuses.",
       {{"Create a protocol, and find out whether it is correct",
         {"netsplit new first.js", "netsplit verify first.js --time 2s"}},
        {"Simulate one run of a built-in scenario", {"netsplit run lock-gc-pause"}}},
       {{as_expected, "The command succeeded, and every verdict is as expected"},
        {not_as_expected, "A verdict is not as expected"},
        {bad_input, bad_input_help},
        {undecided, "The result is undecided (judge exits with 1 instead, and test with 2)"}}});
  for (const auto add :
       {describe_verify, describe_list, describe_show, describe_run, describe_compare,
        describe_check, describe_judge, describe_sweep, describe_merge, describe_fuzz,
        describe_shrink, describe_draw, describe_link, describe_unlink, describe_grade,
        describe_solve, describe_new, describe_completion})
    add(app, arguments);
  describe_test(app, arguments.test);
#if !defined(__EMSCRIPTEN__)  // in the npm package, `serve` serves the page
  describe_serve(app, arguments.serve);
#endif
}

}  // namespace netsplit::cli
