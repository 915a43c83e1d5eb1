// `netsplit grade`: replays submissions against the lecturer's own copy of a challenge.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <map>
#include <optional>

#include "cli/commands/commands.h"
#include "cli/commands/submissions.h"
#include "cli/output/junit.h"
#include "cli/output/line_wrap.h"
#include "cli/output/output_file.h"
#include "cli/output/spreadsheet.h"
#include "cli/output/status_line.h"
#include "cli/shared/common.h"
#include "cli/shared/search_limits.h"
#include "core/base/names.h"
#include "core/base/platform/platform.h"
#include "core/library/challenge/answer.h"
#include "core/scenario/meters.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script_protocols.h"
#include "core/verify/grading/challenge_grade.h"

namespace netsplit::cli {
namespace {

struct GradeOptions {
  std::string challenge;
  std::vector<std::string> submissions;
  std::string csv;
  std::string junit;
  std::optional<Duration> time;
};

// A submission's script can hold memory that no search counts, so this measures the process.
class MemoryGrowth {
 public:
  bool is_too_large(std::int64_t now_ms) {
    constexpr std::int64_t growth_max = std::int64_t{1} << 30;
    constexpr std::int64_t interval_ms = 20;
    if (!is_too_large_ && now_ms >= next_look_ms_) {
      next_look_ms_ = now_ms + interval_ms;
      is_too_large_ = platform::resident_memory() - memory_before_ > growth_max;
    }
    return is_too_large_;
  }

 private:
  std::int64_t next_look_ms_ = 0;
  std::int64_t memory_before_ = platform::resident_memory();
  bool is_too_large_ = false;
};

struct Graded {
  Submission submission;
  challenge::Outcome outcome = challenge::Outcome::rejected;
  std::string score;
  std::string reason;
  double seconds = 0;
};

Result<Scenario> attempt_in(const Submission& submission, const Scenario& reference) {
  if (!submission.error.empty()) return Error{submission.error};
  const std::string& text = submission.text;
  const std::size_t first = text.find_first_not_of(" \t\n");
  if (first == text.npos) return Error{"the submission is empty"};
  if (text[first] == '{') return parse_scenario(text, "scenario");
  if (is_javascript(text) && reference.setup.code.text != nullptr) {
    Scenario attempt = reference;
    attempt.setup.code.text = std::make_shared<const std::string>(text);
    return attempt;
  }
  return linked_attempt(text, reference);
}

// Many students submit the same solution, and the searches give the same result each time.
class CachingGrader {
 public:
  CachingGrader(const Scenario& reference, Duration time_max)
      : reference_(reference), time_max_(time_max) {}

  Graded grade(const Submission& submission, const challenge::OnGradeProgress& on_progress) {
    const Stopwatch stopwatch;
    Graded graded{submission, challenge::Outcome::rejected, {}, {}, 0};
    Result<Scenario> attempt = attempt_in(submission, reference_);
    if (!attempt) {
      graded.reason = "The submission cannot be read: " + attempt.error();
      return graded;
    }
    // An interview problem is solved only in its last round.
    const std::size_t rounds = reference_.challenge->interview.rounds.size();
    if (const SharedChallenge answered = attempt.value().challenge; answered && rounds > 0)
      attempt = challenge::with_answer(attempt.value(), {rounds, answered->interview.answer.steps});
    const challenge::Grade& grade = grade_of(attempt.value(), on_progress);
    graded.outcome = grade.outcome;
    graded.reason = joined(std::vector{grade.reason, grade.witness, grade.coverage}, " ").english();

    if (grade.outcome == challenge::Outcome::solved) {
      graded.score = grade.unit == MeterUnit::count ? std::to_string(grade.score)
                                                    : format_reading(grade.unit, grade.score);
    }
    graded.seconds = stopwatch.elapsed_seconds();
    return graded;
  }

 private:
  struct Known {
    Setup setup;
    SharedChallenge answered;
    challenge::Grade grade;
  };

  const challenge::Grade& grade_of(const Scenario& attempt,
                                   const challenge::OnGradeProgress& on_progress) {
    for (const Known& known : known_) {
      if (known.answered == attempt.challenge && known.setup == attempt.setup) return known.grade;
    }
    SearchControl control = search_control(1, time_max_);
    MemoryGrowth growth;
    control.is_cancelled = [&] { return growth.is_too_large(control.elapsed_ms()); };
    challenge::Grade grade = challenge::grade_submission(reference_, attempt, control, on_progress);
    if (grade.outcome == challenge::Outcome::undecided) {
      grade.reason = control.is_cancelled() ? "Grading needed more than 1 GiB of memory."
                                            : "Grading reached the time limit; --time raises it.";
    }
    known_.push_back({attempt.setup, attempt.challenge, std::move(grade)});
    script::forget_idle_scripts();
    return known_.back().grade;
  }

  const Scenario& reference_;
  Duration time_max_;
  std::vector<Known> known_;
};

std::size_t count_with(const std::vector<Graded>& all, challenge::Outcome outcome) {
  return static_cast<std::size_t>(std::count_if(
      all.begin(), all.end(), [&](const Graded& one) { return one.outcome == outcome; }));
}

std::string on_one_line(std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c == '\n' || c == '\t'; }, ' ');
  return text;
}

std::string grades_text(const Scenario& reference, const std::vector<Graded>& all) {
  const auto solved = count_with(all, challenge::Outcome::solved);
  std::string text = "Result: ";
  if (all.size() == 1) {
    text += solved == 1 ? "the submission solved" : "the submission did not solve";
  } else {
    text += std::to_string(solved) + " of " + std::to_string(all.size()) + " submissions solved";
  }
  text += " the challenge\n\n";
  std::size_t columns = 0;
  for (const Graded& one : all) columns = std::max(columns, columns_of(one.submission.name));
  for (const Graded& one : all) {
    const char* mark = one.outcome == challenge::Outcome::solved      ? "✓ "
                       : one.outcome == challenge::Outcome::undecided ? "? "
                                                                      : "✗ ";
    text += mark + pad_right(on_one_line(one.submission.name), std::min<std::size_t>(columns, 32)) +
            "  " + pad_right(std::string(enumerator_name_of(one.outcome)), 10) +
            on_one_line(one.reason) + "\n";
  }
  const std::optional<ChallengeSolution>& solution = reference.challenge->solution;
  if (!solution) return text;
  const challenge::Replay par =
      challenge::replay(reference, challenge::with_solution(reference, *solution));
  if (!par.rejection.empty()) return text;
  return text + "\nPar, the score of the best known solution, is " +
         challenge::score_text(reference.challenge->kind, par.unit, par.score).english() + ".\n";
}

// The columns of the submitted tables follow the grade. A heading that is taken gets a number.
std::string grades_csv(const std::vector<Graded>& all) {
  const SpreadsheetRow own{"name", "solved", "score", "outcome", "reason", "source"};
  std::vector<SpreadsheetRow> rows{own};
  std::map<std::string, std::size_t> columns;
  for (const Graded& one : all) {
    SpreadsheetRow row{
        one.submission.name, one.outcome == challenge::Outcome::solved ? "yes" : "no",
        one.score,           std::string(enumerator_name_of(one.outcome)),
        one.reason,          one.submission.source};
    std::map<std::string, int> uses;
    for (const std::string& heading : own) uses[heading] = 1;
    for (const Submission::Cell& cell : one.submission.cells) {
      const int use = ++uses[cell.heading];
      const std::string heading = cell.heading + (use > 1 ? " " + std::to_string(use) : "");
      const auto [column, is_new] = columns.emplace(heading, rows.front().size());
      if (is_new) rows.front().push_back(heading);
      row.resize(rows.front().size());
      row[column->second] = cell.text;
    }
    rows.push_back(std::move(row));
  }
  for (SpreadsheetRow& row : rows) row.resize(rows.front().size());
  return write_csv(rows);
}

std::string grades_junit(const Scenario& reference, const std::vector<Graded>& all) {
  std::vector<TestCase> cases;
  for (const Graded& one : all) {
    const TestCase::Outcome outcome =
        one.outcome == challenge::Outcome::solved      ? TestCase::Outcome::passed
        : one.outcome == challenge::Outcome::undecided ? TestCase::Outcome::error
                                                       : TestCase::Outcome::failed;
    cases.push_back({reference.id.empty() ? "challenge" : reference.id, one.submission.name,
                     one.seconds, outcome, on_one_line(one.reason), one.submission.source});
  }
  return junit_xml(cases);
}

Result<std::vector<Submission>> all_submissions(const std::vector<std::string>& arguments,
                                                const Scenario& reference) {
  std::vector<Submission> all;
  std::size_t links = 0;
  for (const std::string& argument : arguments) {
    Result<std::vector<Submission>> found = submissions_in(argument, reference);
    if (!found) return found;
    for (Submission& one : found.value()) {
      if (one.name.empty()) one.name = "share link " + std::to_string(++links);
      all.push_back(std::move(one));
    }
  }
  return all;
}

int grade_command(const GradeOptions& options) {
  const Result<Scenario> reference = open_challenge(options.challenge);
  if (!reference) return refuse(reference.error());
  const Result<std::vector<Submission>> submissions =
      all_submissions(options.submissions, reference.value());
  if (!submissions) return refuse(submissions.error());
  if (reference.value().challenge->kind == ChallengeKind::break_it &&
      challenge::replay(reference.value(), reference.value().setup).finding)
    return refuse("the challenge's own run reaches the goal, so every submission would pass");
  OutputFile csv, junit;
  for (const Status& status :
       {csv.open("--csv", options.csv), junit.open("--junit", options.junit)}) {
    if (!status) return refuse(status.error());
  }
  if (options.csv == "-" && options.junit == "-")
    return refuse("only one of --csv - and --junit - can use standard output");
  announce_code_from_link();  // a submitted file deserves no more trust than a link
  CachingGrader grader(reference.value(), options.time.value_or(std::chrono::seconds(60)));
  std::vector<Graded> all;
  StatusLine progress;
  for (const Submission& submission : submissions.value()) {
    const auto show_progress = [&](std::uint64_t percent) {
      if (!progress.is_due()) return;
      progress.show("Grading submission " + std::to_string(all.size() + 1) + " of " +
                    std::to_string(submissions.value().size()) + ": " + std::to_string(percent) +
                    " %");
    };
    show_progress(0);
    all.push_back(grader.grade(submission, show_progress));
    if (!progress.is_enabled() && submissions.value().size() > 1)
      std::fprintf(stderr, "Graded %zu of %zu\n", all.size(), submissions.value().size());
  }
  progress.clear();
  if (options.csv != "-" && options.junit != "-") print_report(grades_text(reference.value(), all));
  for (const Status& written : {csv.save_or_print(grades_csv(all)),
                                junit.save_or_print(grades_junit(reference.value(), all))}) {
    if (!written) return refuse(written.error());
  }
  const std::size_t solved = count_with(all, challenge::Outcome::solved);
  if (solved == all.size()) return as_expected;
  return solved + count_with(all, challenge::Outcome::undecided) == all.size() ? undecided
                                                                               : not_as_expected;
}

}  // namespace

void add_grade_command(Commands& commands) {
  Command& command = commands.add("grade", "Grade submitted solutions to a challenge");
  GradeOptions& options = command.runs(grade_command);
  command.text("challenge", "CHALLENGE", options.challenge, challenge_help);
  command.required();
  command.list("submissions", "SUBMISSION", options.submissions,
               "A share link, a scenario or JavaScript file, a text file with a link, a folder of "
               "such files, or a table (CSV, or text with tabs) with a column of links");
  command.required();
  command.text("--csv", "FILE", options.csv,
               "Write the grades to FILE as CSV, or to standard output if FILE is -");
  command.text("--junit", "FILE", options.junit,
               "Write the grades to FILE as JUnit XML, or to standard output if FILE is -");
  command.duration("--time", options.time,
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

}  // namespace netsplit::cli
