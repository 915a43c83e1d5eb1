#include "core/report/job.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/names.h"
#include "core/linearizability/history_from_run.h"
#include "core/linearizability/linearizability.h"
#include "core/linearizability/object_names.h"
#include "core/linearizability/operation_text.h"
#include "core/report/check_text.h"
#include "core/report/found_scenario.h"
#include "core/report/history_job.h"
#include "core/report/shrink_report.h"
#include "core/report/sweep_report.h"
#include "core/run/property_text.h"
#include "core/scenario/registry.h"
#include "core/sweep/shrink.h"

namespace netsplit {
namespace {

constexpr std::int64_t tell_every_ms = 100;
constexpr std::size_t listed_max = 20;

// "in 0.3 s", and what cut it short.
Phrase taken_text(std::int64_t ms, bool out_of_time) {
  return elapsed_phrase(ms) + (out_of_time ? "; " + phrase("time limit reached") : Phrase());
}

// "one way, clock step"
Phrase listed_words(const std::vector<std::string>& names) {
  std::vector<Phrase> parts;
  parts.reserve(names.size());
  for (const std::string& name : names) parts.push_back(supplied(words(name)));
  return parts.empty() ? phrase("none") : joined(parts, ", ");
}

// What the work looks at the clock with, and talks to its surroundings through.
class Teller {
 public:
  Teller(const JobRequest& request, const JobHelp& help)
      : help_(help), time_ms_max_(request.time_ms_max), begun_ms_(help.now_ms()) {}

  std::int64_t elapsed_ms() const { return help_.now_ms() - begun_ms_; }
  bool out_of_time() const { return out_of_time_; }
  // Nobody wants the result any more.
  bool cancelled() const { return cancelled_; }

  // False: the work is to stop.
  bool go_on(JobProgress progress) {
    progress.elapsed_ms = elapsed_ms();
    if (time_ms_max_ > 0 && progress.elapsed_ms >= time_ms_max_) out_of_time_ = true;
    if (!out_of_time_ && progress.elapsed_ms >= next_ms_) {
      last_ = progress;
      tell();
    }
    return !out_of_time_ && !cancelled_;
  }
  // Told at once, and again with all that follows: news that nobody has taken yet are replaced.
  void found(JobResult so_far) {
    so_far_ = std::move(so_far);
    last_.elapsed_ms = elapsed_ms();
    tell();
  }

 private:
  void tell() {
    next_ms_ = last_.elapsed_ms + tell_every_ms;
    cancelled_ = cancelled_ || !help_.tell(write_news({last_, so_far_, {}, true}));
  }

  const JobHelp& help_;
  JobProgress last_;
  std::optional<JobResult> so_far_;
  std::int64_t time_ms_max_;
  std::int64_t begun_ms_;
  std::int64_t next_ms_ = 0;
  bool out_of_time_ = false;
  bool cancelled_ = false;
};

void show(JobFinding& finding, const Scenario& scenario, const std::string& link) {
  finding.scenario = write_scenario(scenario);
  finding.link = link;
}

// --- Explore ---

// "Violated in 11 steps: storage took token 33 after 34"
Phrase found_headline(const Scenario& scenario, const check::CheckedProperty& property) {
  if (!property.way) return phrase("\"{}\" is unreachable", {supplied(words(property.name))});
  Phrase text = is_excused_by_timing(scenario, property) ? phrase("Violated with extra delays")
                                                         : phrase("Violated");
  if (property.way->kind != check::WayKind::own_run)
    text += plural(property.way->steps.size(), " in {} step", " in {} steps");
  std::string why = property.witness.why.empty() ? words(property.name) : property.witness.why;
  while (why.ends_with('.')) why.pop_back();
  return text + ": " + supplied(why);
}

Phrase explored_headline(const Scenario& scenario, const check::CheckReport& report,
                         PropertyStatus& standing) {
  const check::CheckedProperty* worst = nullptr;
  std::size_t unexpected = 0;
  for (const check::CheckedProperty& one : report.properties) {
    if (!one.not_judged.empty() || one.standing != PropertyStatus::violated) continue;
    if (worst == nullptr || (is_as_expected(scenario, *worst) && !is_as_expected(scenario, one)))
      worst = &one;
    if (!is_as_expected(scenario, one)) ++unexpected;
  }
  if (worst != nullptr) {
    standing = PropertyStatus::violated;
    if (unexpected > 1) return phrase("{} properties can be violated", {unexpected});
    return found_headline(scenario, *worst);
  }
  const bool judged = std::any_of(report.properties.begin(), report.properties.end(),
                                  [](const auto& one) { return why_not_checked(one).empty(); });
  const bool complete = judged && report.exploration.stop == check::Stop::complete &&
                        verdict_on(scenario, report) == RunVerdict::as_expected;
  standing = complete ? PropertyStatus::holds : PropertyStatus::open;
  if (complete) {
    if (std::any_of(report.properties.begin(), report.properties.end(),
                    [](const auto& one) { return !one.unproven.empty(); }))
      return phrase("No safety violation within the bounds; liveness was not checked");
    return report.exploration.held_back > 0 ? phrase("No run within the bounds violates a property")
                                            : phrase("No run violates a property");
  }
  if (!report.whole.empty())
    return phrase("Undecided; explored without a violation: {}", {report.whole.front()});
  if (!report.near.empty()) return phrase("Undecided: no violation in variations of this run");
  return judged ? phrase("Undecided: no violation so far")
                : phrase("The model checker cannot check any of these properties");
}

JobFinding finding_of(const Scenario& scenario, const check::CheckedProperty& property,
                      Phrase verdict) {
  JobFinding finding;
  finding.name = supplied(property.name);
  finding.kind = kind_phrase(property.kind);
  finding.sentence = supplied(property.sentence);
  finding.standing = why_not_checked(property).empty() ? property.standing : PropertyStatus::open;
  finding.expected = is_as_expected(scenario, property);
  finding.verdict = std::move(verdict);
  finding.why = supplied(property.witness.why);
  if (property.way) {
    finding.steps = property.way->steps;
    finding.changes = property.way->changes;
    finding.remark = joined(std::array{property.way->afterwards, property.way->timing}, " ");
    const Scenario found = scenario_of(scenario, property);
    const Result<std::string> link = link_to(found);
    show(finding, found, link ? link.value() : "");
  }
  return finding;
}

// What is known while the search goes on.
class FoundSoFar {
 public:
  FoundSoFar(const Scenario& scenario, Teller& teller) : scenario_(scenario), teller_(teller) {}

  void add(const check::CheckedProperty& property) {
    if (property.standing != PropertyStatus::violated) return;
    check::CheckReport report;
    JobFinding finding =
        finding_of(scenario_, property, check_verdict(scenario_, property, report));
    std::vector<JobFinding>& all = so_far_.findings;
    std::erase_if(all, [&](const JobFinding& one) { return one.name == finding.name; });
    const bool worst = all.empty() || (all.front().expected && !finding.expected);
    if (worst) so_far_.headline = found_headline(scenario_, property);
    all.insert(worst ? all.begin() : all.end(), std::move(finding));
    so_far_.standing = PropertyStatus::violated;
    so_far_.elapsed_ms = teller_.elapsed_ms();
    teller_.found(so_far_);
  }

 private:
  const Scenario& scenario_;
  Teller& teller_;
  JobResult so_far_;
};

Result<JobResult> explore(const JobRequest& request, const JobHelp& help, Teller& teller) {
  check::CheckOptions options = check_options_of(request.scenario);
  set_faults(options, request.scenario, request.faults);
  options.repeats = request.repeats;
  options.symmetry = request.symmetry;
  options.limits.bytes_max = request.bytes_max;
  FoundSoFar found(request.scenario, teller);
  options.on_found = [&](const check::CheckedProperty& property) { found.add(property); };
  const Result<check::CheckReport> made = explore_setup(
      request.scenario.setup, options, help.execute, [&](const check::Progress& progress) {
        JobProgress at;
        at.done = progress.distinct;
        at.steps = progress.generated;
        at.frontier = progress.frontier;
        at.depth = progress.depth;
        return teller.go_on(at);
      });
  if (!made) return Error{made.error()};
  const check::CheckReport& report = made.value();
  std::string stop(enumerator_name_of(report.exploration.stop));
  if (report.exploration.stop == check::Stop::cancelled) stop = "time";
  JobResult result;
  result.headline = explored_headline(request.scenario, report, result.standing);
  result.coverage = check_coverage(request.scenario, options, report, stop, teller.elapsed_ms());
  for (const check::CheckedProperty& property : report.properties) {
    result.findings.push_back(
        finding_of(request.scenario, property, check_verdict(request.scenario, property, report)));
  }
  return result;
}

// --- Sweep ---

// What one run can violate: also what the scenario expects to be violated, since how often it is
// says more than that it was expected.
struct SweptNames {
  std::vector<std::string> judged;
  std::vector<std::string> expected;

  // Is all that the seed violates expected?
  bool expects(const check::Sweep& sweep, const check::FailingSeed& failing) const {
    return std::all_of(failing.violations.begin(), failing.violations.end(), [&](const auto& one) {
      const auto name = sweep.properties()[static_cast<std::size_t>(one.property)].name;
      return std::find(expected.begin(), expected.end(), name) != expected.end();
    });
  }
};

Result<SweptNames> swept_names(const Scenario& scenario) {
  Result<std::vector<std::string>> judged = judged_properties(scenario);
  if (!judged) return Error{judged.error()};
  SweptNames names{std::move(judged).value(), {}};
  const auto session = make_session(scenario.setup);
  for (const PropertyState& state : session.value()->properties()) {
    const bool known =
        std::find(names.judged.begin(), names.judged.end(), state.name) != names.judged.end();
    const bool is_ignored = !is_claimed(scenario, state.name) &&
                            expected_of(scenario, state.name) != PropertyStatus::violated;
    if (known || is_ignored || state.kind == PropertyKind::sometimes) continue;
    names.expected.emplace_back(state.name);
  }
  names.judged.insert(names.judged.end(), names.expected.begin(), names.expected.end());
  return names;
}

JobFinding finding_of_seed(const check::Sweep& sweep, const FoundSeed& found, bool expected) {
  JobFinding finding;
  finding.name = "Seed " + std::to_string(found.failing.seed);
  finding.standing = PropertyStatus::violated;
  finding.expected = expected;
  std::vector<std::string> violated;
  violated.reserve(found.failing.violations.size());
  for (const check::Violation& one : found.failing.violations)
    violated.emplace_back(sweep.properties()[static_cast<std::size_t>(one.property)].name);
  const check::Violation& first = found.failing.violations.front();
  finding.verdict =
      phrase("{} violated at {}", {listed_words(violated), format_time_for_people(first.at_us)});
  finding.sentence = phrase("Faults: {}", {listed_words(found.faults)});
  finding.why = supplied(found.why);
  show(finding, found.scenario, found.link);
  return finding;
}

// 2845 of 10000 seeds violate "no stale write", as expected: the one that most do.
Phrase expected_headline(const SweptNames& names, const SweepHeader& header,
                         const SweepTotals& totals) {
  std::size_t most = 0;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const auto& expected = names.expected;
    const bool counts =
        std::find(expected.begin(), expected.end(), header.properties[i]) != expected.end();
    if (counts && (most == 0 || totals.violated[i] > totals.violated[most - 1])) most = i + 1;
  }
  return plural(
      totals.violated[most - 1], "{} of {} violates \"{}\", as expected",
      "{} of {} violate \"{}\", as expected",
      {plural(totals.runs, "{} seed", "{} seeds"), supplied(words(header.properties[most - 1]))});
}

void describe_sweep(JobResult& result, const JobRequest& request, const SweptNames& swept,
                    std::uint64_t unexpected, const SweepHeader& header, const SweepTotals& totals,
                    const Teller& teller) {
  const std::uint64_t wanted = request.seeds.last - request.seeds.first + 1;
  result.standing = totals.failing > 0 ? PropertyStatus::violated : PropertyStatus::open;
  const Phrase seeds = plural(totals.runs, "{} seed", "{} seeds");
  const Phrase undecided = why_undecided(header, totals);
  if (totals.failing == 0 && !undecided.empty())
    result.headline = phrase("Undecided: {}", {undecided});
  else if (totals.failing == 0)
    result.headline = phrase("No violation in {}", {seeds});
  else if (unexpected == 0)
    result.headline = expected_headline(swept, header, totals);
  else
    result.headline = plural(unexpected, "{} of {} fails", "{} of {} fail", {seeds});
  result.coverage.push_back(
      {phrase("Seeds"), phrase("{} of {}", {count_phrase(totals.runs), count_phrase(wanted)}) +
                            ", " + plural(totals.steps, "{} step", "{} steps") + ", " +
                            taken_text(teller.elapsed_ms(), teller.out_of_time())});
  result.coverage.push_back({phrase("Faults"), listed_words(header.faults)});
  if (!header.fault_model.empty()) {
    result.coverage.push_back({phrase("Fault model"), header.fault_model});
    result.coverage.push_back(
        {phrase("Outside the model"), plural(totals.outside, "{} seed", "{} seeds")});
  }
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    const auto is_in = [&](const std::vector<std::string>& names) {
      return std::find(names.begin(), names.end(), name) != names.end();
    };
    Phrase text = property_total_text(header, totals, i);
    if (is_in(swept.expected)) text += phrase(", as expected");
    if (is_in(header.unclaimed) && !is_in(header.sometimes)) text += phrase(", not claimed");
    result.coverage.push_back({supplied(words(name)), text});
  }
  result.coverage.push_back(
      {phrase("Limitation"),
       phrase("A sweep can find a violation, but cannot prove that there is none.")});
}

Result<JobResult> sweep(const JobRequest& request, const JobHelp& help, Teller& teller) {
  const Result<SweptNames> names = swept_names(request.scenario);
  if (!names) return Error{names.error()};
  const auto made = check::Sweep::make(request.scenario.setup, names.value().judged, request.kinds,
                                       make_session, false, request.scenario.fault_model);
  if (!made) return Error{made.error()};
  const check::Sweep& sweep = made.value();
  const SweepHeader header = sweep_header(request.scenario, sweep, request.seeds, {});
  SweepTotals totals(header.properties.size());
  JobResult result;
  const std::uint64_t count = request.seeds.blocks();
  JobProgress at;
  at.total = request.seeds.last - request.seeds.first + 1;
  std::vector<JobFinding> known;  // seeds that violate only what is expected
  std::uint64_t unexpected = 0;   // the others
  std::uint64_t at_once = 2;
  std::uint64_t next = 0;
  while (next < count && teller.go_on(at)) {
    std::vector<check::SweptBlock> blocks(std::min(at_once, count - next));
    const std::int64_t from_ms = teller.elapsed_ms();
    help.execute(static_cast<std::int32_t>(blocks.size()), [&](std::int32_t i) {
      blocks[static_cast<std::size_t>(i)] =
          sweep.run_block(request.seeds, next + static_cast<std::uint64_t>(i));
    });
    next += blocks.size();
    // Enough at a time to be worth sharing, few enough to be told of.
    if (teller.elapsed_ms() - from_ms < tell_every_ms / 2 && at_once < 256) at_once *= 2;
    for (const check::SweptBlock& block : blocks) {
      totals.add(block);
      for (const check::FailingSeed& failing : block.failing) {
        const bool expected = names.value().expects(sweep, failing);
        unexpected += expected ? 0 : 1;
        std::vector<JobFinding>& shown = expected ? known : result.findings;
        if (shown.size() >= shown_seeds_max) continue;
        shown.push_back(
            finding_of_seed(sweep, found_seed(request.scenario, sweep, failing, ""), expected));
      }
    }
    at.done = totals.runs;
    at.steps = totals.steps;
    at.failing = totals.failing;
  }
  if (result.findings.empty()) result.findings = std::move(known);
  describe_sweep(result, request, names.value(), unexpected, header, totals, teller);
  return result;
}

// --- Shrink ---

Result<JobResult> shrink(const JobRequest& request, Teller& teller) {
  std::string property = request.property;
  if (property.empty()) {
    Result<std::string> first = first_violated(request.scenario);
    if (!first) return Error{first.error()};
    property = std::move(first).value();
  }
  const Result<check::Shrunk> made =
      check::shrink(request.scenario.setup, property, make_session, {},
                    [&](std::int64_t runs, const Setup& smallest) {
                      JobProgress at;
                      at.done = static_cast<std::uint64_t>(runs);
                      at.left = smallest.script.size();
                      return teller.go_on(at);
                    });
  if (!made) return Error{made.error()};
  const check::Shrunk& shrunk = made.value();
  const auto found =
      found_scenario(request.scenario, shrunk.setup, shrunk_title(request.scenario, property));
  if (!found) return Error{found.error()};
  JobResult result;
  result.standing = PropertyStatus::violated;
  result.headline =
      plural(shrunk.setup.script.size(), "{} schedule entry is enough to violate \"{}\"",
             "{} schedule entries are enough to violate \"{}\"", {supplied(words(property))});
  result.coverage.push_back(
      {phrase("Tried"), plural(static_cast<std::uint64_t>(shrunk.runs), "{} run", "{} runs") +
                            ", " + taken_text(teller.elapsed_ms(), teller.out_of_time())});
  result.coverage.push_back(
      {phrase("Minimality"), shrunk.finished
                                 ? phrase("No single schedule entry can be removed. Several "
                                          "changes at once might still give a smaller run.")
                                 : phrase("Shrinking stopped early, so a smaller run may exist.")});
  for (CoverageLine& line : shrink_changes(request.scenario.setup, shrunk.setup))
    result.coverage.push_back(std::move(line));
  JobFinding finding;
  finding.name = supplied(property);
  finding.standing = PropertyStatus::violated;
  finding.verdict = phrase("violated");
  for (const PropertyState& state : found.value().properties) {
    if (state.name != property) continue;
    finding.kind = kind_phrase(state.kind);
    finding.sentence = supplied(state.sentence);
    finding.why = supplied(state.witness.why);
    finding.verdict = phrase("violated at {}", {format_time_for_people(state.first_us)});
  }
  show(finding, found.value().scenario, found.value().link);
  result.findings.push_back(std::move(finding));
  return result;
}

// --- Judge ---

Phrase named(const check::History& history, std::int32_t i) {
  const check::HistoryOperation& operation = history.operations[static_cast<std::size_t>(i)];
  return check::client_name(history, operation.client) + ": " +
         supplied(check::describe(history, operation));
}

Phrase about_part(const check::History& history, const check::PartRuling& part) {
  if (history.object == check::ObjectKind::set) return phrase("element {}", {part.key});
  const auto key = static_cast<std::size_t>(part.key);
  if (history.object == check::ObjectKind::key_value && key < history.keys.size())
    return phrase("key {}", {history.keys[key]});
  return phrase("the history");
}

JobFinding finding_of_part(const check::History& history, const check::PartRuling& part,
                           const std::vector<OperationRecord>& records) {
  JobFinding finding;
  finding.name = about_part(history, part);
  finding.standing = part.ruling == check::Ruling::linearizable       ? PropertyStatus::holds
                     : part.ruling == check::Ruling::not_linearizable ? PropertyStatus::violated
                                                                      : PropertyStatus::open;
  finding.expected = part.ruling == check::Ruling::linearizable;
  if (part.ruling == check::Ruling::linearizable) {
    finding.verdict = phrase("linearizable");
    finding.sentence = phrase("This order of the operations is a linearization:");
  } else if (part.ruling == check::Ruling::not_linearizable) {
    finding.verdict = phrase("not linearizable");
    const std::int32_t first = part.misfits.front();
    finding.why = phrase("This operation cannot be linearized: {}.", {named(history, first)});
    if (part.misfits.size() > 1)
      finding.why += plural(part.misfits.size() - 1, " Neither can {} other operation.",
                            " Neither can {} other operations.");
    finding.sentence = part.stopped_at < 0
                           ? phrase("The remaining operations have this linearization:")
                           : phrase("The earlier operations have this linearization:");
    const auto& record = records[static_cast<std::size_t>(
        history.operations[static_cast<std::size_t>(first)].line - 1)];
    finding.at_us = record.completed_us == never_us ? record.invoked_us : record.completed_us;
  } else {
    finding.verdict = phrase("unknown");
    finding.sentence = phrase(
        "The search reached a limit at this operation: {}. The earlier operations have this "
        "linearization:",
        {named(history, part.stopped_at)});
  }
  const std::size_t from = part.order.size() > listed_max ? part.order.size() - listed_max : 0;
  if (from > 0)
    finding.steps.push_back(plural(from, "… {} earlier operation", "… {} earlier operations"));
  for (std::size_t i = from; i < part.order.size(); ++i)
    finding.steps.push_back(named(history, part.order[i]));
  return finding;
}

Result<JobResult> judge(const JobRequest& request, Teller& teller) {
  const auto made = make_session(request.scenario.setup);
  if (!made) return Error{made.error()};
  Session& session = *made.value();
  JobProgress at;
  while (teller.go_on(at) && at.done == session.steps()) {
    for (int i = 0; i < 4096 && session.step(nullptr); ++i) {
    }
    at.done = at.done == session.steps() ? at.done + 1 : session.steps();
  }
  std::vector<std::string> names;
  for (std::int32_t i = 0; i < session.node_count(); ++i)
    names.push_back(session.node_name(NodeId{i}));
  const std::vector<OperationRecord> records = session.history();
  const Result<check::History> history = check::history_of_run(records, names);
  if (!history) return Error{history.error()};
  check::JudgeLimits limits;
  limits.bytes_max = request.bytes_max / 2;
  const check::Judgement judgement = check::judge(history.value(), limits);
  JobResult result;
  const std::array headlines{phrase("The clients' history is linearizable"),
                             phrase("The clients' history is not linearizable"),
                             phrase("Unknown: the search reached a limit")};
  constexpr std::array<PropertyStatus, 3> standings{PropertyStatus::holds, PropertyStatus::violated,
                                                    PropertyStatus::open};
  const auto ruling = static_cast<std::size_t>(judgement.ruling);
  result.headline = headlines[ruling];
  result.standing = standings[ruling];
  const std::size_t count = history.value().operations.size();
  result.coverage.push_back(
      {phrase("Checked"),
       plural(count, "{} operation on a {}", "{} operations on a {}",
              {supplied(check::object_in_words(history.value()))}) +
           ", " + plural(judgement.configurations, "{} configuration", "{} configurations") + ", " +
           taken_text(teller.elapsed_ms(), teller.out_of_time())});
  result.coverage.push_back({phrase("Scope"), teller.out_of_time()
                                                  ? phrase("the first {} steps of this run",
                                                           {count_phrase(session.steps())})
                                                  : phrase("this run only, from start to end")});
  // What does not fit comes first.
  for (const bool good : {false, true}) {
    for (const check::PartRuling& part : judgement.parts) {
      if ((part.ruling == check::Ruling::linearizable) != good) continue;
      if (result.findings.size() < listed_max)
        result.findings.push_back(finding_of_part(history.value(), part, records));
    }
  }
  if (judgement.parts.size() > listed_max) {
    result.coverage.push_back({phrase("Shown"), phrase("{} of {} independent parts",
                                                       {listed_max, judgement.parts.size()})});
  }
  return result;
}

Result<JobResult> carry_out(const JobRequest& request, const JobHelp& help, Teller& teller) {
  switch (request.kind) {
    case JobKind::explore:
      return explore(request, help, teller);
    case JobKind::sweep:
      return sweep(request, help, teller);
    case JobKind::shrink:
      return shrink(request, teller);
    case JobKind::judge:
      return judge(request, teller);
  }
  return Error{"there is no such job"};
}

}  // namespace

std::string run_job(std::string_view text, const JobHelp& help) {
  if (is_history_job(text)) return run_history_job(text);
  JobNews news;
  const Result<JobRequest> request = parse_job(text);
  if (!request) {
    news.error = request.error();
    return write_news(news);
  }
  Teller teller(request.value(), help);
  Result<JobResult> result = carry_out(request.value(), help, teller);
  if (!result) {
    news.error = result.error();
  } else {
    news.result = std::move(result).value();
    news.result->kind = request.value().kind;
    news.result->elapsed_ms = teller.elapsed_ms();
  }
  return write_news(news);
}

}  // namespace netsplit
