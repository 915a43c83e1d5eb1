#include "ui/screens/design/design_loop.h"

#include <algorithm>
#include <utility>

#include "core/programs/recording/recording.h"
#include "core/run/faulty_property.h"
#include "core/scenario/script_file.h"
#include "core/verify/findings/saved_finding.h"
#include "core/verify/variations/run_differences.h"
#include "ui/text/strings.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

using ReplayOutcome = ReplayedFinding::Outcome;

constexpr double typing_pause_s = 0.35;
constexpr std::int64_t replay_ms_max = 10'000;
constexpr std::uint64_t adopted_steps_max = 20'000;

// The user's own scenario, also while a finding is shown beside it.
Scenario own_design(const Workspace& workspace) {
  return request_for(workspace, JobKind::verify).scenario;
}

// The scenario that the code declares, with the parameters and positions that the user has chosen.
Scenario declared_design(const Scenario& own) {
  Result<Scenario> declared = scenario_of_script(*own.setup.code.text, {});
  if (!declared) return own;
  declared.value().setup.parameters = own.setup.parameters;
  if (declared.value().setup.nodes == own.setup.nodes) declared.value().positions = own.positions;
  return std::move(declared).value();
}

bool has_script_error(const Session& run) {
  const std::vector<PropertyState>& properties = run.properties();
  return handler_error(properties) != nullptr ||
         std::any_of(properties.begin(), properties.end(),
                     [](const PropertyState& state) { return is_faulty(state.witness); });
}

// An error in the code explains the other violations, and an expected violation is no news.
std::optional<std::size_t> first_counterexample(const JobResult& result) {
  const auto rank = [&](std::size_t index) {
    const JobFinding& finding = result.findings[index];
    return std::pair(finding.name.english() != "no_fault", finding.expected);
  };
  std::optional<std::size_t> first;
  for (std::size_t i = 0; i < result.findings.size(); ++i) {
    if (!result.findings[i].scenario.empty() && !result.findings[i].is_varied() &&
        (!first || rank(i) < rank(*first)))
      first = i;
  }
  return first;
}

// Whether the search could now only look for errors in the code.
bool are_all_violated(const Workspace& workspace, const JobResult& result) {
  const Scenario& design = workspace.checker.task(JobKind::verify).request.scenario;
  const std::vector<PropertyState>& properties = workspace.session().properties();
  return std::all_of(properties.begin(), properties.end(), [&](const PropertyState& state) {
    const auto violates = [&](const JobFinding& finding) {
      return finding.name.english() == state.name && !finding.scenario.empty();
    };
    return state.name == "no_fault" || !is_verified_by_default(design, state) ||
           std::any_of(result.findings.begin(), result.findings.end(), violates);
  });
}

bool is_passing(const JobResult& result) {
  return result.standing == PropertyStatus::holds && result.outcome != VerifyOutcome::not_tested &&
         result.outcome != VerifyOutcome::only_as_written;
}

ReplayedFinding replayed_from(const Result<JobNews>& news, const Scenario& design) {
  ReplayedFinding replayed{
      ReplayOutcome::no_longer_applies, design.setup, design, {}, error_of(news)};
  if (!news || !news.value().result) return replayed;
  const JobFinding& finding = news.value().result->findings.front();
  Result<Scenario> run = parse_scenario(finding.scenario, "replay");
  replayed.reason = run ? finding.why : run.error_phrase();
  if (!run || finding.standing == PropertyStatus::open) return replayed;
  replayed.outcome = finding.standing == PropertyStatus::violated ? ReplayOutcome::still_fails
                                                                  : ReplayOutcome::now_passes;
  replayed.run = std::move(run).value();
  replayed.property = finding.name.english();
  return replayed;
}

}  // namespace

bool departs_from_code(const Workspace& workspace) {
  const Scenario own = own_design(workspace);
  return own != declared_design(own);
}

DesignLoop::RunKey DesignLoop::key_of_run(const Workspace& workspace) {
  const Timeline& timeline = *workspace.timeline;
  return {workspace.opened, timeline.branch(), timeline.head().setup().script.size()};
}

const ReplayedFinding* DesignLoop::current_replay() const {
  return state_.replayed && state_.replayed->design == design_ ? &*state_.replayed : nullptr;
}

const DesignVerdict* DesignLoop::current_verdict(const Workspace& workspace) const {
  const bool is_current =
      state_.verdict && state_.verdict->design.setup == design_ && workspace.code_error.empty();
  return is_current ? &*state_.verdict : nullptr;
}

bool DesignLoop::is_variation_replayed() const {
  const ReplayedFinding* replayed = current_replay();
  if (replayed == nullptr || !replayed->fails() || !state_.verdict) return false;
  const std::vector<JobFinding>& findings = state_.verdict->result.findings;
  const Scenario& design = state_.verdict->design;
  const Setup& run = replayed->run.setup;
  return std::any_of(findings.begin(), findings.end(),
                     [&](const JobFinding& one) {
                       return one.is_varied() && one.name.english() == replayed->property;
                     }) &&
         (run.defaults != design.setup.defaults || has_other_requests(run, design.setup) ||
          !is_inside_model(design, replayed->property, run));
}

bool DesignLoop::contradicts_verdict() const {
  const ReplayedFinding* replayed = current_replay();
  return replayed != nullptr && replayed->fails() && !is_variation_replayed();
}

bool DesignLoop::advance(Workspace& workspace) {
  // A share link is still being compared with its run, which must not be replaced meanwhile.
  if (workspace.pending_seek && workspace.pending_seek->of_link()) return false;
  if (std::exchange(wants_result_, false)) return_to_code(workspace);
  design_ = own_design(workspace).setup;
  const bool shows_own_run = workspace.found_from() < 0;
  throws_by_itself_ = shows_own_run && has_script_error(workspace.timeline->head());
  take_verdict(workspace);
  // An outdated pass must not hide that the edited code fails even without faults.
  if (state_.page == ResultPage::verdict && current_verdict(workspace) == nullptr &&
      shows_own_run && explained_violation(workspace) != nullptr)
    state_.page = ResultPage::steps;
  const bool has_replayed = follow_replay(workspace);
  if (wants_finding_ && current_replay() != nullptr) open_replayed(workspace);
  if (workspace.is_figure) try_proposed_fix(workspace);
  // The previous steps stay on the screen until those of the edited code are known.
  workspace.sequence.is_frozen = wants_finding_ && workspace.sequence.explanation;
  if (!workspace.sequence.is_frozen) shows_faulty_version_ = throws_by_itself_;
  if (!state_.shows_run && !workspace.sequence.is_open) open_sequence(workspace);
  return has_replayed;
}

void DesignLoop::show_result() {
  state_.shows_run = false;
  wants_result_ = true;
}

void DesignLoop::show_run(Workspace& workspace) {
  state_.shows_run = true;
  wants_result_ = wants_finding_ = workspace.sequence.is_frozen = false;
}

void DesignLoop::set_finding(DesignFinding finding) {
  state_.replayed = {
      ReplayOutcome::as_found, finding.design.setup, finding.run, finding.property, {}};
  state_.finding = std::move(finding);
  state_.page = ResultPage::steps;
  job_.cancel();
}

// A violating run that this class did not open comes from a link, the lab or the user's own faults.
void DesignLoop::adopt_open_run(Workspace& workspace, const Scenario& design) {
  if (opened_run_ == key_of_run(workspace)) return;
  if (!workspace.is_live()) workspace.simulate_ahead(adopted_steps_max);
  const PropertyState* violated = explained_violation(workspace);
  const Scenario run = workspace.edited();
  const bool is_known = state_.replayed && state_.replayed->run.setup == run.setup;
  if (violated != nullptr && run.setup != design.setup && !is_known)
    set_finding({design, run, std::string(violated->name)});
}

void DesignLoop::return_to_code(Workspace& workspace) {
  const Scenario own = own_design(workspace);
  const Scenario declared = declared_design(own);
  adopt_open_run(workspace, declared);
  const bool is_finding = state_.finding && state_.finding->run.setup == workspace.edited().setup;
  workspace.stop();
  workspace.leave_found();
  if (own != declared) {
    const Phrase code_error = workspace.code_error;
    if (workspace.replace_run(declared, true) && !is_finding && !workspace.is_figure)
      workspace.say_toast(
          phrase("The scenario in the code has replaced this run. Undo brings it back."));
    workspace.code_error = code_error;
  }
  workspace.seek_time(0);
  workspace.sequence = {};
  wants_finding_ = state_.finding.has_value();
}

void DesignLoop::verify(Workspace& workspace, std::optional<std::int64_t> time_ms_max) {
  if (wants_result_) advance(workspace);
  const std::int64_t time_ms = time_ms_max.value_or(workspace.checker.verify_ms_max);
  const DesignVerdict* last = current_verdict(workspace);
  if (time_ms_max && last != nullptr && last->result.outcome == VerifyOutcome::unfinished)
    start_verification(workspace, time_ms, endless_finishing_ms);
  else
    start_verification(workspace, time_ms, time_ms == usual_verify_ms ? usual_finishing_ms : 0);
  if (!workspace.checker.task(JobKind::verify).job.is_running()) return;
  state_.verdict.reset();
  state_.page = ResultPage::steps;
  has_opened_finding_ = false;
}

void DesignLoop::take_verdict(Workspace& workspace) {
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  if (!task.result) return;
  const bool is_final = !task.job.is_running() && !task.cancelled;
  const auto version = [](const JobResult& result) {
    return std::pair(result.elapsed_ms, result.findings.size());
  };
  if (state_.verdict && state_.verdict->is_final == is_final &&
      state_.verdict->design.setup == task.request.scenario.setup &&
      version(state_.verdict->result) == version(*task.result))
    return;
  state_.verdict = {*task.result, task.request.scenario, is_final};
  const std::optional<std::size_t> first = first_counterexample(*task.result);
  if (first && throws_by_itself_ && !state_.shows_run)
    return cancel_check(workspace, JobKind::verify);
  // An error in an attempted fix must not displace the bug that the fix is for.
  const bool is_side_error = first && !has_opened_finding_ && state_.finding &&
                             state_.finding->property != "no_fault" &&
                             task.result->findings[*first].name.english() == "no_fault";
  if (!first || is_side_error) {
    // A search can miss what a replay shows, and the failing run then stays in view.
    if (!contradicts_verdict()) state_.page = ResultPage::verdict;
    return;
  }
  if (state_.shows_run) return show_page(ResultPage::verdict);
  // A later counterexample does not replace the one that the user is reading.
  if (!std::exchange(has_opened_finding_, true)) (void)open_counterexample(*first);
  if (are_all_violated(workspace, *task.result)) cancel_check(workspace, JobKind::verify);
}

Status DesignLoop::open_counterexample(std::size_t index) {
  if (!state_.verdict || index >= state_.verdict->result.findings.size() ||
      state_.verdict->result.findings[index].scenario.empty())
    return Error{phrase("There is no such result to show.")};
  const JobFinding& finding = state_.verdict->result.findings[index];
  Result<Scenario> run = parse_scenario(finding.scenario, finding.name.english());
  if (!run) return run.failure();
  set_finding({state_.verdict->design, std::move(run).value(), finding.name.english()});
  wants_finding_ = true;
  return Done{};
}

void DesignLoop::adopt_finding(std::string_view link, const std::string& property) {
  const Result<ShareLink> decoded = decode_share_link(link);
  if (!decoded) return;
  const Scenario& run = decoded.value().scenario;
  if (run.setup.code.text == nullptr || is_recording(run.setup)) return;
  const Result<std::unique_ptr<Session>> made = make_session(run.setup);
  if (!made) return;
  Session& session = *made.value();
  while (session.step(nullptr)) {
    if (session.steps() > adopted_steps_max) return;
  }
  for (const PropertyState& state : session.properties()) {
    if (state.name != property || state.standing != PropertyStatus::violated) continue;
    set_finding({declared_design(run), run, property});
    wants_finding_ = true;
  }
}

void DesignLoop::before_edit(Workspace& workspace) {
  if (!state_.shows_run || workspace.found_from() < 0) return;
  adopt_open_run(workspace, own_design(workspace));
  wants_finding_ = state_.finding.has_value();
}

void DesignLoop::forget_results(Workspace& workspace) {
  state_ = {state_.document, state_.shows_run, ResultPage::steps, false, false, {}, {}, {}};
  wants_finding_ = false;
  workspace.sequence.explanation.reset();
}

void DesignLoop::after_edit(Workspace& workspace) {
  edited_s_ = workspace.now_s;
  job_.cancel();
  fix_job_.cancel();
  fix_.reset();
  if (state_.page == ResultPage::comparison) state_.page = ResultPage::steps;
  if (state_.shows_run) return;
  wants_finding_ = state_.finding.has_value();
  workspace.seek_time(0);  // the steps of a run without a violation end at the cursor
}

bool DesignLoop::follow_replay(Workspace& workspace) {
  if (!is_replaying() || !wants_finding_) return false;
  const DesignFinding& finding = *state_.finding;
  if (finding.design.setup == design_) {  // the edit was undone
    set_finding(DesignFinding(finding));
    return false;
  }
  if (throws_by_itself_) return false;
  const std::optional<Result<JobNews>> news = job_.take_news();
  if (job_.is_running()) return false;
  if (news) {
    state_.replayed = replayed_from(*news, own_design(workspace));
    if (state_.replayed->fails()) state_.page = ResultPage::steps;
    return true;
  }
  if (workspace.now_s - edited_s_ < typing_pause_s) return false;
  JobRequest request = request_for(workspace, JobKind::replay);
  request.time_ms_max = replay_ms_max;
  request.finding = {finding.design, finding.run};
  request.property = finding.property;
  job_ = workspace.start_job(request);
  return false;
}

void DesignLoop::try_proposed_fix(Workspace& workspace) {
  if (const std::optional<Result<JobNews>> news = fix_job_.take_news();
      news && !fix_job_.is_running()) {
    const bool works = news->ok() && news->value().result && is_passing(*news->value().result);
    fix_->outcome = works ? FixTrial::Outcome::works : FixTrial::Outcome::fails;
  }
  if (fix_trial() != nullptr || current_replay() == nullptr || !current_replay()->fails()) return;
  const std::optional<ProposedFix> fix = proposed_fix(*design_.code.text);
  if (!fix) return;
  JobRequest request = request_for(workspace, JobKind::verify);
  const Result<Scenario> fixed = with_script(request.scenario, fix->source);
  fix_ = {design_, *fix, fixed ? FixTrial::Outcome::pending : FixTrial::Outcome::fails};
  fix_job_.cancel();
  if (!fixed) return;
  request.scenario = fixed.value();
  fix_job_ = workspace.start_job(request);
}

void DesignLoop::open_replayed(Workspace& workspace) {
  const ReplayedFinding& replayed = *state_.replayed;
  wants_finding_ = false;
  const bool shows_sequence = !state_.shows_run || workspace.sequence.is_open;
  workspace.leave_found();
  if (replayed.outcome != ReplayOutcome::no_longer_applies) {
    const Status opened = open_found_run(workspace, replayed.run, state_.finding->property);
    if (!opened) workspace.say_toast(opened.error_phrase(), Tone::bad);
  }
  opened_run_ = key_of_run(workspace);
  workspace.seek_time(0);
  workspace.sequence.property = replayed.property;
  workspace.sequence.needs_violation = false;
  if (shows_sequence) open_sequence(workspace);
}

}  // namespace netsplit::ui
