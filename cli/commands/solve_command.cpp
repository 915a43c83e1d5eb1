// `netsplit solve` tests a challenge for its author.
#include <algorithm>

#include "cli/commands/commands.h"
#include "cli/output/line_wrap.h"
#include "cli/output/output_file.h"
#include "cli/shared/common.h"
#include "core/base/names.h"
#include "core/library/challenge/answer.h"
#include "core/library/challenge/interview_mistakes.h"
#include "core/library/challenge/solver.h"
#include "core/report/run_report.h"
#include "core/scenario/meters.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/grading/interview_grade.h"

namespace netsplit::cli {
namespace {

struct SolveOptions {
  std::string challenge;
  std::string out;
  std::size_t samples = 10;
};

constexpr std::size_t combinations_max = 256;

struct Solved {
  std::string verdict;
  std::string details;
  bool is_sound = false;
  std::optional<ChallengeSolution> solution;
};

Solved solve_break_it(Scenario reference) {
  const std::optional<ChallengeSolution> own = reference.challenge->solution;
  const challenge::MoveSearch search = challenge::search_moves(reference);
  Solved solved;
  std::optional<challenge::Replay> best;
  for (const std::optional<ChallengeSolution>& candidate : {own, search.solution}) {
    if (!candidate) continue;
    challenge::Replay played =
        challenge::replay(reference, challenge::with_solution(reference, *candidate));
    if (!played.rejection.empty() || !played.finding) {
      solved.details +=
          "The file's own solution does not work. " + played.rejection.english() + "\n";
    } else if (!best || played.score < best->score) {
      best = std::move(played);
      solved.solution = candidate;
    }
  }
  if (!best) {
    Challenge unsolved = *reference.challenge;
    unsolved.solution.reset();
    reference.challenge = share_challenge(std::move(unsolved));
    const challenge::Grade proof = challenge::grade(reference, reference.setup, true);
    solved.is_sound = proof.outcome == challenge::Outcome::solved;
    solved.verdict = solved.is_sound ? "the challenge is impossible, and the model checker shows it"
                                     : "the search found no solution";
    solved.details += "The answer \"impossible\" is graded as follows. " +
                      joined(std::vector{proof.reason, proof.witness}, " ").english() + "\n";
    return solved;
  }
  solved.is_sound = best->score > 0;
  const std::string moves = counted(static_cast<std::uint64_t>(best->score), "move", "moves");
  solved.verdict = solved.is_sound ? "the best solution found has " + moves
                                   : "the run reaches the goal without any move";
  for (const challenge::PlayedMove& move : best->moves)
    solved.details +=
        pad_left(format_duration(move.input.at_us), 10) + "  " + move.text.english() + "\n";
  solved.details +=
      pad_left(format_duration(best->finding_us), 10) +
      "  Goal reached: " + best->finding->witness.why +
      "\n\nEach injected fault is one move; resuming, restarting and healing do not count.\n" +
      std::to_string(search.successes) + " of " +
      with_commas(static_cast<std::uint64_t>(search.attempts)) +
      " random attempts reached the goal.\n";
  return solved;
}

// The file's own solution, and then every combination of the allowed parameter values.
std::vector<ChallengeSolution> candidate_fixes(const Challenge& challenge) {
  std::vector<ChallengeSolution> all(challenge.parameters.empty() ? 0 : 1);
  for (const AllowedParameter& parameter : challenge.parameters) {
    std::vector<ChallengeSolution> extended;
    for (const ChallengeSolution& partial : all) {
      for (const std::int64_t value : parameter.values) {
        if (extended.size() == combinations_max) break;
        extended.emplace_back(partial).parameters.emplace_back(parameter.name, value);
      }
    }
    all = std::move(extended);
  }
  if (challenge.solution) all.insert(all.begin(), *challenge.solution);
  return all;
}

std::string fix_label(const ChallengeSolution& fix, const ProtocolInfo& protocol) {
  std::string text = fix.code.empty() ? "" : "new code";
  for (const auto& [name, value] : fix.parameters) {
    const std::size_t index = find_parameter(protocol.parameters, name, value).value();
    text += (text.empty() ? "" : ", ") + name + "=" +
            format_parameter(protocol.parameters[index], value);
  }
  return text;
}

std::string allowed_parameters_text(const Challenge& challenge, const ProtocolInfo& protocol) {
  std::string text;
  for (const AllowedParameter& allowed : challenge.parameters) {
    for (const ParameterInfo& info : protocol.parameters) {
      if (info.name == allowed.name)
        text += "  " + allowed.name + "\n" + description_line(info.name, info.sentence);
    }
  }
  return text.empty() ? text : "A solution may change these parameters:\n" + text + "\n";
}

std::string attempt_lines(const std::string& label, const challenge::Grade& grade) {
  return (grade.outcome == challenge::Outcome::solved ? "✓ " : "✗ ") + label + ": " +
         grade.reason.english() + "\n" +
         (grade.witness.empty() ? "" : "    " + grade.witness.english() + "\n");
}

Solved solve_fix_it(const Scenario& reference) {
  const ProtocolInfo& protocol = *protocol_of(reference.setup).value().info;
  const challenge::Grade unchanged = challenge::grade(reference, reference.setup, false);
  Solved solved;
  const CostLimit& cost = *reference.challenge->cost;
  const challenge::Replay played = challenge::replay(reference, reference.setup);
  solved.details = allowed_parameters_text(*reference.challenge, protocol) +
                   "A solution's cost is the value of the " +
                   (played.cost_is_parameter ? "parameter" : "metric") + " \"" + cost.measure +
                   "\"" + (cost.per_request ? ", divided by the number of requests" : "") +
                   ". A lower cost is better, and the cost must not exceed " +
                   format_reading(played.unit, cost.max) + ".\n\nCandidates tried:\n" +
                   attempt_lines("the original protocol", unchanged);
  std::optional<challenge::Grade> best;
  const std::vector<ChallengeSolution> fixes = candidate_fixes(*reference.challenge);
  for (const ChallengeSolution& fix : fixes) {
    const challenge::Grade grade =
        challenge::grade(reference, challenge::with_solution(reference, fix), false);
    const bool is_own = reference.challenge->solution && &fix == &fixes.front();
    const bool works = grade.outcome == challenge::Outcome::solved;
    solved.details += attempt_lines(
        fix_label(fix, protocol) + (is_own ? " (the challenge's own solution)" : ""), grade);
    if (!works || (best && best->score <= grade.score)) continue;
    best = grade;
    solved.solution = fix;
  }
  if (fixes.size() >= combinations_max)
    solved.details +=
        "Only the first " + std::to_string(combinations_max) + " combinations were tried.\n";
  if (best)
    solved.details += "\nHow the best solution was tested: " + best->coverage.english() + "\n";
  const bool is_trivial = unchanged.outcome == challenge::Outcome::solved;
  solved.is_sound = best && !is_trivial;
  solved.verdict =
      is_trivial ? "the challenge is solved without any change"
      : best     ? "the best solution found has a cost of " +
                   challenge::score_text(ChallengeKind::fix_it, best->unit, best->score).english()
             : "no solution was found";
  return solved;
}

// "request: lock:short, read; sweep: charge"
std::string answer_text(const AnswerSteps& steps) {
  std::string text;
  for (const auto& [lane, entries] : steps) {
    text += (text.empty() ? "" : "; ") + lane + ":";
    for (const std::string& entry : entries)
      text += (&entry == entries.data() ? " " : ", ") + entry;
  }
  return text.empty() ? "no steps" : text;
}

Solved solve_interview(const Scenario& reference, std::size_t samples) {
  const Interview& problem = reference.challenge->interview;
  Solved solved{"each solution passes, and each empty or tempting answer breaks", {}, true, {}};
  for (std::size_t number = 1; number <= problem.rounds.size(); ++number) {
    const InterviewRound& round = problem.rounds[number - 1];
    const auto add = [&](const char* label, const AnswerSteps& steps,
                         std::optional<challenge::Outcome> expected) {
      const challenge::Grade grade = challenge::grade(reference, Answer{number, steps});
      script::forget_idle_scripts();
      const bool passes = grade.outcome == challenge::Outcome::solved;
      const bool has_error =
          grade.property == "no_fault" || grade.outcome == challenge::Outcome::rejected;
      const bool is_wrong = has_error || grade.outcome != expected.value_or(grade.outcome);
      solved.details += std::string(passes ? "  ✓ " : "  ✗ ") + pad_right(label, 10) +
                        answer_text(steps) + (is_wrong ? "  (unexpected)" : "") + "\n      " +
                        grade.reason.english() + (passes ? "" : " " + grade.witness.english()) +
                        "\n";
      solved.is_sound = solved.is_sound && !is_wrong;
    };
    solved.details += "Round " + std::to_string(number) + "\n";
    add("empty", {}, challenge::Outcome::failed);
    for (const AnswerSteps& steps : round.tempting)
      add("tempting", steps, challenge::Outcome::failed);
    if (!round.solution.empty()) add("solution", round.solution, challenge::Outcome::solved);
    for (const Answer& answer : challenge::sampled_answers(problem, number, samples))
      add("sampled", answer.steps, std::nullopt);
  }
  if (!solved.is_sound) solved.verdict = "an answer has an unexpected outcome";
  const std::vector<std::string> mistakes = challenge::step_mistakes(problem);
  if (mistakes.empty()) return solved;
  std::string listed_mistakes;
  for (const std::string& mistake : mistakes) listed_mistakes += "✗ " + mistake + "\n";
  solved.verdict = "some steps cannot work as they are written";
  solved.details = listed_mistakes + "\n" + solved.details;
  solved.is_sound = false;
  return solved;
}

int solve_command(const SolveOptions& options) {
  Result<Scenario> reference = open_challenge(options.challenge);
  if (!reference) return refuse(reference.error());
  Scenario& scenario = reference.value();
  OutputFile file;
  if (const Status opened = file.open_file("--out", options.out); !opened)
    return refuse(opened.error());
  const ChallengeKind kind = scenario.challenge->kind;
  Solved solved = kind == ChallengeKind::break_it ? solve_break_it(scenario)
                  : kind == ChallengeKind::fix_it ? solve_fix_it(scenario)
                                                  : solve_interview(scenario, options.samples);
  print_report("Result: " + solved.verdict + "\nGoal: " + scenario.challenge->goal + "\n\n" +
               solved.details);
  if (!options.out.empty()) {
    Challenge with_best = *scenario.challenge;
    if (solved.solution || solved.is_sound) with_best.solution = std::move(solved.solution);
    scenario.challenge = share_challenge(std::move(with_best));
    const Status written = file.save_or_print(write_scenario(scenario));
    if (!written) return refuse(written.error());
  }
  return solved.is_sound ? as_expected : not_as_expected;
}

}  // namespace

Result<Scenario> open_challenge(const std::string& what) {
  const Result<Source> source = open_source_unverified(what);
  if (!source) return source.failure();
  const Scenario& opened = source.value().scenario;
  const Scenario reference = opened.challenge ? challenge::as_it_was_set(opened) : opened;
  if (const Status valid = challenge::validate(reference); !valid) {
    return Error{
        what.substr(0, 80) + ": " + valid.error() +
        (opened.challenge ? "" : "; \"netsplit list --challenges\" lists the built-in ones")};
  }
  if (challenge::reference_of(reference).setup != reference.setup ||
      challenge::reference_of(reference).challenge != reference.challenge) {
    note("the window would play the built-in challenge " + reference.id +
         " instead of this one; give yours another id");
  }
  return reference;
}

void add_solve_command(Commands& commands) {
  Command& command = commands.add("solve", "Search for the best solution to a challenge");
  SolveOptions& options = command.runs(solve_command);
  command.text("challenge", "CHALLENGE", options.challenge, challenge_help);
  command.required();
  command.text("--out", "FILE", options.out,
               "Write the challenge to FILE, with the best solution stored as its par. The file "
               "is a challenge, not a submission");
  command.number("--samples", 0, 1000, options.samples,
                 "Also grade N random answers in each round of an interview problem [default: 10]");
  command.help(
      {"For a break-it challenge, the command plays random moves; if none succeed, the model "
       "checker tries to show that the goal is impossible. For a fix-it challenge, the command "
       "grades the file's own solution and the combinations of the allowed parameter values. For "
       "an interview problem, it grades the empty, tempting, right and random answers of each "
       "round.",
       {{"Find par, the best known score, for a built-in challenge",
         {"netsplit solve break-lock"}}},
       {{as_expected, "The challenge has a solution, or is shown to be impossible"},
        {not_as_expected,
         "No solution was found, the challenge is solved from the start, or a step of an interview "
         "problem cannot work"},
        {bad_input, bad_input_help}}});
}

}  // namespace netsplit::cli
