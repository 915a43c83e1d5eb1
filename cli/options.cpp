#include "cli/options.h"

#include "cli/version.h"

namespace netsplit::cli {
namespace {

const char* const scenario_help = "A scenario's id, a file (- is standard input), or a link";
const char* const steps_help = "Stop the run after so many steps; usually 20000000";
const char* const undecided_help = "Exit with 0 instead of 3 when the result is undecided";
const char* const strict_help = "Exit with 1 if the protocol's JavaScript gets a warning";
const char* const ignore_model_help = "Ignore the scenario's claims and its fault model";
const char* const regression_help =
    "Make the file of --out a regression test: it refers to the JavaScript file and fails until "
    "that is fixed";

void describe_search(CLI::App& app, Arguments& arguments) {
  SweepWords& words = arguments.sweep;
  auto* sweep = app.add_subcommand("sweep", "Run a scenario under random faults, seed after seed");
  sweep->add_option("scenario", words.what, scenario_help)->required();
  sweep->add_option("--seeds", words.seeds, "The seeds, as first..last, such as 1..100000");
  sweep->add_option("--count", words.count, "So many seeds from 1 on; usually 10000");
  sweep
      ->add_option("--property", words.property,
                   "Judge this one; usually all that are not expected to be violated; may be "
                   "repeated")
      ->expected(1)
      ->take_all();
  sweep->add_option("--set", words.set, "A parameter, as key=value; may be repeated")
      ->expected(1)
      ->take_all();
  sweep->add_option("--faults", words.faults,
                    "The kinds to draw from, with commas: partition, one_way, isolate, cut, pause, "
                    "crash, clock_step, clock_drift, loss, duplicate, reorder; usually all; or "
                    "none");
  sweep->add_flag("--vary-script", words.vary_script,
                  "Move and repeat the faults of the scenario's own script too");
  sweep->add_option("--shard", words.shard,
                    "Do one part of several, as i/n from 1/n to n/n; usually what a Kubernetes "
                    "Indexed Job or a Slurm array says");
  sweep->add_option("--threads", words.threads, "Usually as many as the machine has");
  sweep->add_option("--out", words.out,
                    "Write what is found to this file as JSON lines (- is standard output)");
  sweep->add_flag("--resume", words.resume, "Go on where the file of --out ends");
  sweep->add_flag("--ignore-model", words.ignore_model, ignore_model_help);
  sweep->add_flag("--strict", words.strict, strict_help);
  sweep->add_flag("--allow-undecided", words.allow_undecided, undecided_help);
  sweep->add_flag("--json", words.json, "Print the report as one JSON document");

  auto* merge = app.add_subcommand("merge", "Put the files of a sweep's shards together");
  merge->add_option("files", arguments.merge.files, "Files that netsplit sweep --out wrote")
      ->required();
  merge->add_option("--out", arguments.merge.out,
                    "Write to this file, and print a report; usually to standard output");
  merge->add_flag("--allow-undecided", arguments.merge.allow_undecided, undecided_help);

  auto* shrink =
      app.add_subcommand("shrink", "Find the smallest run that still violates a property");
  shrink->add_option("scenario", arguments.shrink.what, scenario_help)->required();
  shrink->add_option("--property", arguments.shrink.property, "Usually the first that is violated");
  shrink->add_option("--set", arguments.shrink.set, "A parameter, as key=value; may be repeated")
      ->expected(1)
      ->take_all();
  shrink->add_option("--out", arguments.shrink.out,
                     "Write the result to this scenario file (- is standard output)");
  CLI::Option* regression =
      shrink->add_flag("--regression", arguments.shrink.regression, regression_help);
  shrink
      ->add_option(
          "--code", arguments.shrink.code,
          "With --regression and a link: the JavaScript file that holds the link's protocol")
      ->needs(regression);
  shrink->add_flag("--json", arguments.shrink.json, "Print the report as one JSON document");
}

// For commands that run something.
void describe_memory(CLI::App& app, Arguments& arguments) {
  for (const char* name : {"run", "compare", "sweep", "merge", "shrink", "draw", "link"}) {
    app.get_subcommand(name)->add_option(
        "--memory", arguments.memory,
        "Use no more than this, such as 512MiB; usually what the machine has");
  }
}

}  // namespace

void describe(CLI::App& app, Arguments& arguments) {
  app.require_subcommand(1);
  app.set_version_flag("--version", version());
  app.footer(
      "Exit status: 0 when every verdict is as expected, 1 when not, 2 for bad input, 3 when a "
      "limit stopped a run before it was decided.");

  auto* list = app.add_subcommand("list", "List the scenarios of the library by chapter");
  list->add_option("words", arguments.list_words,
                   "Only what is about this: a topic, a protocol, an author; the best first");
  list->add_flag("--ids", arguments.ids_only, "Ids only, one a line");
  list->add_flag("--coverage", arguments.coverage,
                 "By claim, with verdicts and prices, as Markdown (docs/coverage.md)");

  auto* show =
      app.add_subcommand("show", "Show a scenario: protocol, parameters, script, properties");
  show->add_option("scenario", arguments.shown, scenario_help)->required();
  show->add_flag("--json", arguments.shown_as_json, "As a scenario file, to save and edit");

  RunOptions& options = arguments.run;
  auto* run = app.add_subcommand("run", "Run a scenario to its end, and judge it and its lesson");
  auto* what =
      run->add_option("scenario", options.what,
                      std::string(scenario_help) + "; of several, or of a folder's files, a table");
  auto* all = run->add_flag("--all", options.all, "Run the whole library, and print a table");
  run->add_option("--seed", options.seed, "Another seed");
  run->add_option("--until", options.until, "Another end, such as 30s");
  run->add_option("--steps", options.steps, steps_help);
  run->add_option("--set", options.set, "A parameter, as key=value; may be repeated")
      ->expected(1)
      ->take_all();
  run->add_option(
         "--script", options.scripts,
         "A file whose script replaces the scenario's (- is standard input); of several, a "
         "run each")
      ->expected(1)
      ->take_all();
  run->add_option("--trace", options.trace,
                  "Write every event to this file as JSON lines (- is standard output)");
  run->add_option("--junit", options.junit, "Write the verdicts to this file, for CI servers");
  run->add_flag("--json", options.json, "Print the judgement as one JSON document");
  run->add_flag("--strict", options.strict, strict_help);
  run->add_flag("--quiet", options.quiet, "Leave out the story");
  for (CLI::Option* option : run->get_options()) {
    const std::string name = option->get_name();
    if (option != all && name != "--help" && name != "--json" && name != "--junit" &&
        name != "--strict")
      all->excludes(option);
  }
  what->required(false);

  CompareWords& compared = arguments.compare;
  auto* compare =
      app.add_subcommand("compare", "Run variants under one seed and script, side by side");
  compare
      ->add_option("scenario", compared.what,
                   "Scenarios as for run; one alone is compared with what it names as its remedy")
      ->required();
  compare
      ->add_option("--set", compared.set,
                   "Compare with the first scenario under key=value (several with commas); may be "
                   "repeated")
      ->expected(1)
      ->take_all();
  compare->add_option("--seed", compared.seed, "Another seed");
  compare->add_flag("--json", compared.json, "Print the table as one JSON document");

  CheckWords& words = arguments.check;
  auto* check = app.add_subcommand("check", "Explore every run of a scenario, and judge them all");
  check->add_option("scenario", words.what, scenario_help)->required();
  check->add_option("--set", words.set, "A parameter, as key=value; may be repeated")
      ->expected(1)
      ->take_all();
  check->add_option("--drops", words.drops,
                    "How many messages may be lost; usually as many as the script drops");
  check->add_option("--duplicates", words.duplicates,
                    "How many messages may be doubled; usually as many as the script doubles");
  check->add_option("--crashes", words.crashes,
                    "How many crashes there may be; usually as many as in the script");
  check->add_option("--repeats", words.repeats,
                    "How often the same timer of a node may run out, or \"unbounded\"; usually 2");
  check->add_option("--states", words.states, "Stop after so many states");
  check->add_option("--memory", words.memory, "Stop when so much is used; usually 2GiB");
  check->add_option("--depth", words.depth, "Stop after so many levels");
  check->add_option("--time", words.time, "Stop after so long, such as 30s");
  check->add_flag("--symmetry", words.symmetry,
                  "Of states that differ only by the names of interchangeable nodes, explore one");
  check->add_option("--threads", words.threads, "Usually as many as the machine has");
  check->add_option("--save", words.save,
                    "Keep in this file what was explored, to go on another time");
  check->add_option("--save-every", words.save_every, "How often; usually 1min, and at the end");
  check->add_flag("--resume", words.resume, "Go on with the file of --save, when it is there");
  check->add_option("--out", words.out,
                    "Write what was found to this file, as a scenario (- is standard output)");
  check->add_flag("--regression", words.regression, regression_help);
  check->add_flag("--ignore-model", words.ignore_model, ignore_model_help);
  check->add_flag("--strict", words.strict, strict_help);
  check->add_flag("--allow-undecided", words.allow_undecided, undecided_help);
  check->add_flag("--json", words.json, "Print the report as one JSON document");

  JudgeWords& judged = arguments.judge;
  auto* judge = app.add_subcommand(
      "judge", "Judge a recorded history: is it possible, and what does not fit?");
  judge
      ->add_option(
          "scenario", judged.what,
          "A history (- is standard input), the folder that a test left, or a scenario whose "
          "clients' history is judged")
      ->required();
  judge->add_option("--model", judged.model,
                    "What the history is about, such as register, queue or list-append; usually "
                    "auto: by the operations");
  judge->add_option("--initial", judged.initial,
                    "What registers hold at first, as the history would write it; usually nil");
  judge->add_option("--consistency", judged.consistency,
                    "The level that decides, such as serializable; of transactions usually "
                    "strict-serializable");
  judge->add_flag("--trust-failed-cas", judged.trust_failed_cas,
                  "A cas that failed found another value; usually it says nothing");
  judge->add_flag("--order", judged.order,
                  "Also print the order that was found, and how much was tried");
  judge->add_option("--states", judged.states, "Stop after so many configurations");
  judge->add_option("--memory", judged.memory, "Stop when so much is used; usually 2GiB");
  judge->add_option("--picture", judged.picture,
                    "Draw the history to this file, as SVG (- is standard output)");
  judge->add_flag("--json", judged.json, "Print the judgement as one JSON document");

  describe_search(app, arguments);

  DrawWords& drawn = arguments.draw;
  auto* draw = app.add_subcommand("draw", "Draw the network and the space-time diagram of a run");
  draw->add_option("scenario", drawn.scenario, scenario_help)->required();
  draw->add_option("-o,--out", drawn.out, "The file: .svg or .png (- is standard output, as SVG)")
      ->required();
  draw->add_option("--at", drawn.at,
                   "The moment, such as 7.4s; usually the end, or where the link looked");
  draw->add_option("--what", drawn.what, "network, space-time or both; usually both");
  draw->add_option("--theme", drawn.theme, "light or dark; usually light");
  draw->add_option("--size", drawn.size, "WIDTHxHEIGHT in pixels, such as 1600x1000");
  draw->add_option("--steps", drawn.steps, steps_help);
  draw->add_option(
      "--frames", drawn.frames,
      "So many pictures from the beginning to that moment, for a film: out.png is then "
      "out-0001.png and so on");
  draw->add_option("--set", drawn.set, "A parameter, as key=value; may be repeated")
      ->expected(1)
      ->take_all();

  auto* link = app.add_subcommand("link", "Print a scenario as a link, with the hash of its trace");
  link->add_option("scenario", arguments.link.what, scenario_help)->required();
  link->add_option("--page", arguments.link.page, "The page's address, to put before the link");
  link->add_flag("--no-run", arguments.link.no_run, "Do not run it; the link has no hash then");

  auto* unlink = app.add_subcommand("unlink", "Print the scenario that a link carries as a file");
  unlink->add_option("link", arguments.link_text, "A link, or a page's address that ends in one")
      ->required();

  auto* fresh = app.add_subcommand("new", "Write a protocol in JavaScript to begin with");
  fresh->add_option("file", arguments.new_file, "The file that is made, such as mine.js")
      ->required();
  fresh->add_option("--from", arguments.new_from,
                    "Begin with lease_lock, two_phase_commit, raft or gossip");

  auto* completion = app.add_subcommand("completion", "Print a completion script for a shell");
  completion->add_option("shell", arguments.shell, "bash, zsh or fish")->required();
  describe_memory(app, arguments);
}

}  // namespace netsplit::cli
