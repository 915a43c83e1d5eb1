// `netsplit judge`: is what clients saw possible, and if not, what does not fit?
#include <cstdio>
#include <filesystem>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/history_folder.h"
#include "cli/line_wrap.h"
#include "cli/memory.h"
#include "core/base/names.h"
#include "core/library/library.h"
#include "core/linearizability/history_from_run.h"
#include "core/linearizability/object_names.h"
#include "core/picture/system_fonts.h"
#include "core/recording/recording.h"
#include "core/report/judged_history.h"
#include "core/report/run_report.h"
#include "core/scenario/registry.h"
#include "ui/history/picture.h"
#include "ui/run_picture.h"

namespace netsplit::cli {
namespace {

constexpr std::size_t history_bytes_max = std::size_t{256} << 20;

Result<JudgeQuestion> question_of(const JudgeWords& words) {
  JudgeQuestion question;
  question.model = words.model;
  question.initial = words.initial;
  question.consistency = words.consistency;
  question.trust_failed_cas = words.trust_failed_cas;
  question.starts_empty = words.starts_empty;
  question.limits.bytes_max = std::int64_t{2} << 30;
  if (const Status known = check_model(words.model); !known) return known.failure();
  if (!words.states.empty()) {
    const Result<std::uint64_t> states =
        number_in_range("--states", words.states, 1, 1'000'000'000'000);
    if (!states) return states.failure();
    question.limits.configurations_max = states.value();
  }
  if (!words.memory.empty()) {
    const Result<std::int64_t> bytes = bytes_of_text(words.memory);
    if (!bytes) return bytes.failure();
    question.limits.bytes_max = bytes.value();
    keep_to_memory(bytes.value(), true, std::int64_t{150} << 20);
  }
  return question;
}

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
  std::optional<ObjectKind> model;
  for (std::size_t i = 0; i < enumerator_names<ObjectKind>().size(); ++i) {
    const auto object = static_cast<ObjectKind>(i);
    if (check::name_of_object(object) == question.model) model = object;
  }
  if (question.model == "mutex") model = ObjectKind::lock;
  const Result<HeadlessRun> run = run_headless(scenario);
  if (!run) return run.failure();
  const Session& session = *run.value().session;
  std::vector<std::string> names;
  for (std::int32_t i = 0; i < session.node_count(); ++i)
    names.push_back(session.node_name(NodeId{i}));
  const std::string source = scenario.id.empty() ? scenario.setup.protocol : scenario.id;
  if (!model) model = session.protocol().history;
  Result<check::History> history = check::history_of_run(session.history(), names, model);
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

Result<JudgedHistory> judge_saved(std::string text, const std::string& path,
                                  JudgeQuestion question) {
  if (question.initial.empty() && is_history_of_maelstrom(path)) question.starts_empty = true;
  return judge_file(std::move(text), path, question);
}

Result<JudgedHistory> judged_of(const std::string& what, const JudgeQuestion& question) {
  std::error_code fault;
  if (find_scenario(what) == nullptr && (what == "-" || is_file(what))) {
    if (std::filesystem::is_directory(what, fault)) {
      Result<HistoryFile> file = history_in_folder(what, history_bytes_max);
      if (!file) return file.failure();
      return judge_saved(std::move(file.value().text), file.value().name, question);
    }
    Result<std::string> text = read_file(what, history_bytes_max);
    if (!text) return text.failure();
    const std::string where = what == "-" ? "standard input" : what;
    if (text.value().size() > history_bytes_max)
      return Error{where + ": the history exceeds the limit of 256 MiB"};
    if (!looks_like_scenario(text.value()))
      return judge_saved(std::move(text).value(), where, question);
    const Result<Scenario> scenario = parse_scenario(text.value(), where);
    if (!scenario) return scenario.failure();
    return judge_run(scenario.value(), question);
  }
  const Result<Source> source = open_source(what);
  if (!source && looks_like_path(what)) return Error{what + ": there is no such file or folder"};
  if (!source) return source.failure();
  return judge_run(source.value().scenario, question);
}

Result<std::string> picture_of(const JudgedHistory& judged) {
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
  return picture::to_svg(ui::history_picture(*judged.history, judged.judgement, options));
}

}  // namespace

int judge(const JudgeWords& words) {
  const Result<JudgeQuestion> question = question_of(words);
  if (!question) return refuse(question.error());
  const Result<JudgedHistory> found = judged_of(words.what, question.value());
  if (!found) return refuse(found.error());
  const JudgedHistory& judged = found.value();
  const int exit_status =
      judged.ruling == check::Ruling::linearizable ? as_expected : not_as_expected;
  if (!words.picture.empty()) {
    const Result<std::string> picture = picture_of(judged);
    if (!picture) return refuse(picture.error());
    if (words.picture == "-") {
      print(picture.value());
      return exit_status;
    }
    const Status written = write_whole_file("--picture", words.picture, picture.value());
    if (!written) return refuse(written.error());
  }
  if (words.json) {
    print(judged_json(judged));
  } else {
    print_report(judged_text(judged, words.order));
  }
  return exit_status;
}

}  // namespace netsplit::cli
