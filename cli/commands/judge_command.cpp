// `netsplit judge`: is what clients saw possible, and if not, what does not fit?

#include <optional>

#include "cli/commands/commands.h"
#include "cli/commands/history_folder.h"
#include "cli/output/line_wrap.h"
#include "cli/output/output_file.h"
#include "cli/output/picture_file.h"
#include "cli/shared/common.h"
#include "cli/shared/memory.h"
#include "cli/shared/protected_files.h"
#include "core/base/names.h"
#include "core/base/platform/files.h"
#include "core/library/library.h"
#include "core/programs/recording/recording.h"
#include "core/report/judged_history.h"
#include "core/report/picture/system_fonts.h"
#include "core/report/run_report.h"
#include "core/scenario/registry.h"
#include "ui/diagrams/history_chart/picture.h"
#include "ui/diagrams/run_picture.h"

namespace netsplit::cli {
namespace {

constexpr std::size_t history_bytes_max = std::size_t{256} << 20;

struct JudgeOptions {
  std::string what;
  JudgeQuestion question;
  std::optional<std::int64_t> memory;
  std::string picture;
  bool order = false;
  bool json = false;
};

// Scenarios are JSON objects; histories in JSON have other keys.
bool looks_like_scenario(const std::string& text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string::npos || text[first] != '{') return false;
  const std::size_t next = text.find_first_not_of(" \t\r\n", first + 1);
  return next != std::string::npos && (text[next] == '"' || text[next] == '}') &&
         !check::has_operation(text);
}

// Whether the argument is meant as a path, rather than as a scenario's id or a share link.
bool looks_like_path(std::string_view what) {
  if (what.find('#') != what.npos) return false;
  for (const char* extension : {".edn", ".txt", ".log", ".json", ".jsonl", ".csv", ".gz"}) {
    if (what.ends_with(extension)) return true;
  }
  return what.find_first_of("/\\") != what.npos;
}

Result<JudgedHistory> judge_run(const Scenario& scenario, const JudgeQuestion& question) {
  if (is_recording(scenario.setup))
    return Error{"a recording has only an excerpt of the history; use the history.edn next to it"};
  const Result<HeadlessRun> run = run_headless(scenario);
  if (!run) return run.failure();
  const Session& session = *run.value().session;
  const std::string source = scenario.id.empty() ? scenario.setup.protocol : scenario.id;
  Result<check::History> history = history_of_session(session, object_of_model(question.model));
  if (!history) return Error{source + ": " + history.error()};
  history.value().ownerless = question.model == "mutex";
  Result<JudgedHistory> judged = judge_object(std::move(history).value(), source, question.limits);
  if (judged && judged.value().ruling == check::Ruling::linearizable &&
      session.ending() == Ending::too_many_steps) {
    return Error{source +
                 ": the run reached its step limit, so its history is undecided; use netsplit run "
                 "--steps to raise the limit"};
  }
  return judged;
}

Result<JudgedHistory> judge_saved(std::string text, const std::string& path, JudgeQuestion question,
                                  const std::string& picture) {
  // The check can take long, so this does not wait until the picture is written.
  if (const Status claimed = claim_output("--picture", picture); !claimed) return claimed.failure();
  if (question.initial.empty() && is_history_of_maelstrom(path)) question.starts_empty = true;
  return judge_file(std::move(text), path, question);
}

Result<JudgedHistory> judged_of(const std::string& what, const JudgeQuestion& question,
                                const std::string& picture) {
  if (find_scenario(what) == nullptr && (what == "-" || platform::exists(what))) {
    if (platform::is_folder(what)) {
      Result<HistoryFile> file = history_in_folder(what, history_bytes_max);
      if (!file) return file.failure();
      return judge_saved(std::move(file.value().text), file.value().name, question, picture);
    }
    Result<std::string> text = read_input(what, history_bytes_max);
    if (!text) return text.failure();
    const std::string where = what == "-" ? "standard input" : what;
    if (text.value().size() > history_bytes_max)
      return Error{where + ": the history exceeds the limit of 256 MiB"};
    if (!looks_like_scenario(text.value()))
      return judge_saved(std::move(text).value(), where, question, picture);
    const Result<Scenario> scenario = parse_scenario(text.value(), where);
    if (!scenario) return scenario.failure();
    return judge_run(scenario.value(), question);
  }
  const Result<Source> source = open_source(what);
  if (!source && looks_like_path(what)) return Error{what + ": there is no such file or folder"};
  if (!source) return source.failure();
  return judge_run(source.value().scenario, question);
}

// A name without an extension, such as - or /dev/stdout, gets SVG.
Status check_picture_name(const std::string& path) {
  const std::string extension = extension_of(path);
  if (extension.empty() || extension == ".svg" || extension == ".png") return Done{};
  return Error{"--picture " + path + ": expected a name that ends in .svg or .png, or - for SVG"};
}

Status write_history_picture(const JudgedHistory& judged, const std::string& path) {
  if (!judged.history)
    return Error{"--picture supports only linearizability checks; this history's model is " +
                 judged.model};
  if (judged.judgement.parts.empty())
    return Error{
        "--picture: no operation is known to have taken effect, so there is nothing to draw"};
  ui::HistoryPictureOptions options;
  options.title = judged.source;
  options.faults = check::fault_bands(judged.faults);
  picture::use_system_fonts();
  const ui::PictureContext context(ui::Theme::light);
  const picture::Picture drawn = ui::history_picture(*judged.history, judged.judgement, options);
  constexpr float png_scale = 2;
  OutputFile file;
  Status written = file.open("--picture", path);
  if (written) written = save_picture(file, path, drawn, png_scale);
  if (written) note_missing_letters(path);
  return written;
}

int judge_command(const JudgeOptions& options) {
  JudgeQuestion question = options.question;
  if (const Status known = check_model(question.model); !known) return refuse(known.error());
  if (const Status named = check_picture_name(options.picture); !named)
    return refuse(named.error());
  question.limits.bytes_max = options.memory.value_or(std::int64_t{2} << 30);
  if (options.memory) keep_to_memory(*options.memory, true, std::int64_t{150} << 20);
  const Result<JudgedHistory> found = judged_of(options.what, question, options.picture);
  if (!found) return refuse(found.error());
  const JudgedHistory& judged = found.value();
  const int exit_status =
      judged.ruling == check::Ruling::linearizable ? as_expected : not_as_expected;
  if (!options.picture.empty()) {
    const Status written = write_history_picture(judged, options.picture);
    if (!written) return refuse(written.error());
    if (options.picture == "-") return exit_status;
  }
  if (options.json) {
    print(judged_json(judged));
  } else {
    print_report(judged_text(judged, options.order));
  }
  return exit_status;
}

}  // namespace

void add_judge_command(Commands& commands) {
  Command& command =
      commands.add("judge", "Check a recorded history for linearizability or isolation");
  JudgeOptions& options = command.runs(judge_command);
  command.text("scenario", "HISTORY", options.what,
               "A history file (- for standard input), the output folder of a Jepsen, Maelstrom or "
               "etcd test, or a scenario, which is run to record a history");
  command.required();
  command.text("--model", "MODEL", options.question.model,
               "The data type or workload. The data types are register, cas-register, key-value, "
               "multi-register, lock, mutex, set and queue. The workloads are list-append, "
               "rw-register, set-full, broadcast, counter, bank, unique-ids, log, echo and "
               "total-queue. auto infers the model from the operations [default: auto]");
  command.text("--initial", "VALUE", options.question.initial,
               "Initial value of the registers, in the history's notation. For list-append, a "
               "map of lists such as {:x [1 2]} [default: nil]");
  command.text("--consistency", "LEVEL", options.question.consistency,
               "The level to require. Sets and counters accept linearizable; transactions "
               "accept an isolation level, such as serializable [default: strict-serializable "
               "for transactions]");
  command.flag(
      "--trust-failed-cas", options.question.trust_failed_cas,
      "Assume that a failed compare-and-set read a different value. By default such a failure "
      "implies nothing about the value");
  command.flag("--starts-empty", options.question.starts_empty,
               "Assume that the store was empty at first, so that a read of nil observes a missing "
               "key and a value that nobody wrote is an anomaly. This is the default for the "
               "output of Maelstrom and of netsplit test");
  command.flag("--order", options.order,
               "Also print the linearization that was found and the size of the search");
  command.number("--states", 1, 1'000'000'000'000, options.question.limits.configurations_max,
                 "Stop after N search states [default: 50000000]");
  command.search_memory(options.memory);
  command.text(
      "--picture", "FILE", options.picture,
      "Draw the history to FILE, which ends in .svg or .png (- for SVG on standard output)");
  command.json(options.json);
  command.help(
      {"A history lists the operations that clients invoked and the results that they received. "
       "The report names the operations that violate the consistency model.",
       {{"Check a history that Jepsen recorded", {"netsplit judge history.edn"}},
        {"Check and draw the history of a simulated run",
         {"netsplit judge quorum-not-linearizable --picture history.svg"}}},
       {{as_expected, "The history satisfies the consistency model"},
        {not_as_expected,
         "The history violates the consistency model, or the verdict is unknown: a limit stopped "
         "the search, or the history is damaged or tests nothing"},
        {bad_input, bad_input_help}}});
}

}  // namespace netsplit::cli
