#include "ui/workspace/background_checks.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/sharing.h"
#include "ui/workspace/what_if_verification.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// So far a run that is opened is simulated at once, so that its marks show.
constexpr std::uint64_t opened_steps_max = 20'000;
// Its steps stand a tenth of a second apart: two of them a second can be followed.
constexpr std::int64_t manual_speed_ppm = 200'000;

const JobFinding* finding_at(const Workspace& workspace, std::size_t index) {
  const CheckerTask& task = workspace.checker.task(workspace.checker.shown);
  if (!task.result || index >= task.result->findings.size()) return nullptr;
  return &task.result->findings[index];
}

void tell_end(Workspace& workspace, JobKind kind, const CheckerTask& task) {
  if (workspace.shows_panel(Panel::checks) && workspace.checker.shown == kind) return;
  if (!task.result) return workspace.say_toast(task.error, Tone::bad);
  if (!task.of_found && !is_of_this_run(workspace, kind))
    return workspace.say_toast(phrase("A check has finished, but its result is out of date."));
  const PropertyStatus standing = task.result->standing;
  workspace.say_toast(task.result->headline + ".", standing == PropertyStatus::violated ? Tone::bad
                                                   : standing == PropertyStatus::holds
                                                       ? Tone::good
                                                       : Tone::plain);
}

void follow(Workspace& workspace, JobKind kind) {
  CheckerTask& task = workspace.checker.task(kind);
  std::optional<Result<JobNews>> taken = task.job.take_news();
  if (!taken) return;
  Result<JobNews>& news = *taken;
  if (task.job.is_running()) {
    task.progress = news.value().progress;
    if (news.value().result) task.result = std::move(news.value().result);
    const auto depth = static_cast<std::size_t>(task.progress.depth);
    if (kind == JobKind::explore && depth < 100'000) {
      task.waiting.resize(std::max(task.waiting.size(), depth + 1));
      task.waiting[depth] = std::max(task.waiting[depth], task.progress.frontier);
    }
    return;
  }
  task.error = error_of(news);
  if (news) task.result = std::move(news.value().result);
  if (task.error.empty() && !task.result) task.error = phrase("The check ended without a result.");
  tell_end(workspace, kind, task);
}

void begin(Workspace& workspace, JobRequest request) {
  const JobKind kind = request.kind;
  if (!workspace.code_error.empty()) {
    if (!workspace.shows_panel(Panel::checks))
      workspace.say_toast(phrase("The code has an error"), Tone::bad);
    return;
  }
  CheckerTask& task = workspace.checker.task(kind);
  task = {};
  task.asked_on = workspace.timeline->branch();
  task.job = workspace.start_job(request);
  task.request = std::move(request);
  workspace.checker.shown = kind;
}

bool has_current_answer(const Workspace& workspace, JobKind kind) {
  const CheckerTask& task = workspace.checker.task(kind);
  return (task.job.is_running() || task.result) && is_of_this_run(workspace, kind);
}

// Whether the open panel lacks a verdict about the current code and setup.
bool needs_verifying(const Workspace& workspace) {
  if (has_current_answer(workspace, workspace.checker.shown)) return false;
  const bool was_cancelled = workspace.checker.task(JobKind::verify).cancelled &&
                             is_of_this_run(workspace, JobKind::verify);
  return !was_cancelled && !has_current_answer(workspace, JobKind::verify);
}

}  // namespace

Phrase error_of(const Result<JobNews>& news) {
  if (!news) return news.error_phrase();
  return news.value().error_phrase.empty() ? news.value().error : news.value().error_phrase;
}

void forget_checks(Workspace& workspace) {
  workspace.checker.tasks = {};
  Checker& checker = workspace.checker;
  const CheckRequest earlier =
      std::exchange(checker.untimed_check, default_check_request(workspace.scenario, false));
  if (earlier.repeats) checker.untimed_check.repeats = earlier.repeats;
  checker.untimed_check.symmetry = earlier.symmetry;
  checker.timed_check = default_check_request(workspace.scenario, true);
}

void follow_checks(Workspace& workspace) {
  for (std::size_t i = 0; i < job_kinds; ++i) follow(workspace, static_cast<JobKind>(i));
  verify_what_if(workspace);
}

bool is_checking(const Workspace& workspace) {
  const auto& tasks = workspace.checker.tasks;
  return std::any_of(tasks.begin(), tasks.end(),
                     [](const auto& task) { return task.job.is_running(); });
}

void toggle_checks(Workspace& workspace) {
  const bool is_covered = workspace.stage.has_scenario_editor;
  workspace.show_panel(Panel::checks, is_covered || !workspace.shows_panel(Panel::checks));
}

void toggle_verify(Workspace& workspace) {
  if (workspace.shows_panel(Panel::checks) && !workspace.stage.has_scenario_editor &&
      needs_verifying(workspace))
    return start_check(workspace, JobKind::verify);
  toggle_checks(workspace);
  if (!workspace.shows_panel(Panel::checks)) return;
  if (workspace.checker.shown == JobKind::verify && !has_current_answer(workspace, JobKind::verify))
    start_check(workspace, JobKind::verify);
}

JobRequest request_for(const Workspace& workspace, JobKind kind) {
  const Checker& checker = workspace.checker;
  JobRequest request;
  request.kind = kind;
  const Timeline& timeline = *workspace.timeline;
  BranchId branch = timeline.branch();
  const bool all_runs = kind != JobKind::shrink && kind != JobKind::judge;
  while (all_runs && timeline.head(branch).setup().manual &&
         timeline.find_branch(branch)->parent >= 0)
    branch = timeline.find_branch(branch)->parent;
  // A counterexample expects its violation, so the scenario that it came from is searched instead.
  const bool leaves_counterexample =
      all_runs && timeline.find_branch(workspace.found_from()) != nullptr;
  if (leaves_counterexample) branch = workspace.found_from();
  const BranchId own = workspace.scenario_branch(branch);
  const bool is_shown_one = own == workspace.scenario_branch(timeline.branch());
  request.scenario = is_shown_one ? workspace.scenario : workspace.side_runs.at(own).scenario;
  request.scenario.setup = timeline.head(branch).setup();
  if (leaves_counterexample && timeline.head().setup().code == request.scenario.setup.code)
    request.scenario.setup.parameters = timeline.head().setup().parameters;
  request.time_ms_max = kind == JobKind::verify ? checker.verify_ms_max : checker.time_ms_max;
  request.bytes_max = workspace.host.jobs->bytes_max();
  request.check = checker.timed ? checker.timed_check : checker.untimed_check;
  request.check.stops_at_violation = false;  // violations are shown while the check goes on
  request.sweep.seeds = {1, checker.seeds};
  request.sweep.faults = checker.kinds;
  return request;
}

bool is_of_this_run(const Workspace& workspace, JobKind kind) {
  if (!workspace.code_error.empty()) return false;
  return workspace.checker.task(kind).request.scenario.setup ==
         request_for(workspace, kind).scenario.setup;
}

void start_check(Workspace& workspace, JobKind kind) {
  begin(workspace, request_for(workspace, kind));
}

void start_verification(Workspace& workspace, std::int64_t time_ms_max,
                        std::int64_t finishing_ms_max) {
  JobRequest request = request_for(workspace, JobKind::verify);
  request.verify.finishing_ms_max = finishing_ms_max;
  request.time_ms_max = time_ms_max;
  begin(workspace, std::move(request));
}

void start_small_check(Workspace& workspace) {
  JobRequest request = request_for(workspace, JobKind::explore);
  request.check = {};
  request.check.small = true;
  begin(workspace, std::move(request));
}

void cancel_check(Workspace& workspace, JobKind kind) {
  CheckerTask& task = workspace.checker.task(kind);
  if (!task.job.is_running()) return;
  task.job.cancel();
  task.cancelled = true;
}

Status open_found_run(Workspace& workspace, Scenario run, const std::string& property) {
  if (run.setup.manual) run.speed_ppm = manual_speed_ppm;
  Status opened =
      workspace.open_side_run(std::move(run), t("found: {}", {in_plain_words(property)}));
  if (!opened) return opened;
  workspace.simulate_ahead(opened_steps_max);
  workspace.refresh();
  return Done{};
}

void open_finding(Workspace& workspace, std::size_t index) {
  const JobFinding* finding = finding_at(workspace, index);
  if (finding == nullptr || finding->scenario.empty())
    return workspace.say_toast(phrase("There is no such result to show."), Tone::bad);
  Result<Scenario> found = parse_scenario(finding->scenario, finding->name.english());
  if (!found) return workspace.say_toast(found.error_phrase(), Tone::bad);
  const std::string property = finding->name.english();
  const Status opened = open_found_run(workspace, std::move(found).value(), property);
  if (!opened) return workspace.say_toast(opened.error_phrase(), Tone::bad);
  workspace.sequence.property = property;
  open_on_violation(workspace);
  if (!workspace.sequence.is_open)
    workspace.say_toast(phrase("Opened as a new branch. Step through it to see what happens."));
}

void share_finding(Workspace& workspace, std::size_t index) {
  const JobFinding* finding = finding_at(workspace, index);
  if (finding == nullptr)
    return workspace.say_toast(phrase("There is no such result to show."), Tone::bad);
  if (finding->link.empty())
    return workspace.say_toast(
        phrase("This run is too long for a share link. Save it as a file instead."), Tone::bad);
  workspace.copy_link(finding->link);
}

void save_finding(Workspace& workspace, std::size_t index) {
  const JobFinding* finding = finding_at(workspace, index);
  if (finding == nullptr || finding->scenario.empty())
    return workspace.say_toast(phrase("There is no such result to show."), Tone::bad);
  const Scenario& searched = workspace.checker.task(workspace.checker.shown).request.scenario;
  std::string name = (searched.id.empty() ? file_stem_of(searched.title) : searched.id) + "-" +
                     finding->name.english() + ".json";
  for (char& c : name) {
    if (c == ' ' || c == '_') c = '-';
    if (c == '/' || c == '\\' || static_cast<unsigned char>(c) < 0x20) c = '-';
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  workspace.save_bytes(name, finding->scenario);
}

void shrink_finding(Workspace& workspace, std::size_t index) {
  const JobFinding* finding = finding_at(workspace, index);
  if (finding == nullptr || finding->scenario.empty())
    return workspace.say_toast(phrase("There is no such result to show."), Tone::bad);
  Result<Scenario> found = parse_scenario(finding->scenario, finding->name.english());
  if (!found) return workspace.say_toast(found.error_phrase(), Tone::bad);
  JobRequest request = request_for(workspace, JobKind::shrink);
  request.scenario = std::move(found).value();
  begin(workspace, std::move(request));
  workspace.checker.task(JobKind::shrink).of_found = true;
}

void show_finding(Workspace& workspace, std::size_t index) {
  const JobFinding* finding = finding_at(workspace, index);
  if (finding == nullptr || finding->at_us < 0)
    return workspace.say_toast(phrase("There is no such result to show."), Tone::bad);
  workspace.switch_branch(workspace.checker.task(workspace.checker.shown).asked_on);
  workspace.stop_at(finding->at_us);
}

void copy_check_command(Workspace& workspace, JobKind kind) {
  const std::string command = job_command(request_for(workspace, kind));
  if (command.empty())
    return workspace.say_toast(
        phrase("This run is too long for a share link. Save it as a file instead."), Tone::bad);
  copy_to_clipboard(
      workspace, command,
      phrase("Copied: {}", {command.substr(0, 60) + (command.size() > 60 ? "\xE2\x80\xA6" : "")}));
}

Result<JobKind> check_named(const Workspace& workspace, std::string_view name) {
  if (name.empty()) return workspace.checker.shown;
  const auto at = std::find(job_names.begin(), job_names.end(), name);
  if (at == job_names.end())
    return Error{phrase("There is no check \"{}\".", {name.substr(0, 60)})};
  return static_cast<JobKind>(at - job_names.begin());
}

void show_check(Workspace& workspace, JobKind kind) {
  workspace.checker.shown = kind;
  if (!workspace.shows_panel(Panel::checks)) toggle_checks(workspace);
}

Status set_check(Workspace& workspace, std::string_view argument) {
  Checker& checker = workspace.checker;
  const std::size_t equals = std::min(argument.find('='), argument.size());
  const std::string_view name = argument.substr(0, equals);
  const std::string_view text = argument.substr(std::min(equals + 1, argument.size()));
  const auto number = [&](std::int64_t low, std::int64_t high, auto& value) -> Status {
    const auto read = parse_integer(text, low, high);
    if (!read) return read.failure();
    value = static_cast<std::decay_t<decltype(value)>>(read.value());
    return Done{};
  };
  if (name == "timed") return number(0, 1, checker.timed);
  for (const CheckBound& bound : check_bounds()) {
    CheckRequest& request = bound.needs_timed                       ? checker.timed_check
                            : bound.value == &CheckRequest::repeats ? checker.untimed_check
                                                                    : checker.check();
    std::string option = bound.option;
    std::replace(option.begin(), option.end(), '-', '_');
    if (name == option && !bound.is_duration)
      return number(bound.low, bound.high, request.*bound.value);
  }
  if (name == "symmetry") return number(0, 1, checker.untimed_check.symmetry);
  if (name == "seeds") return number(1, INT64_MAX, checker.seeds);
  if (name == "kinds") return number(0, check::all_faults, checker.kinds);
  if (name == "seconds") {
    const Status read = number(0, 1'000'000, checker.time_ms_max);
    if (read) checker.verify_ms_max = checker.time_ms_max *= 1000;
    return read;
  }
  return Error{phrase("There is no \"{}\" to set.", {name.substr(0, 60)})};
}

}  // namespace netsplit::ui
