// `netsplit sweep` and `netsplit merge`: many seeds of one scenario, on one machine or several.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/interrupt.h"
#include "cli/output_file.h"
#include "cli/script_warnings.h"
#include "cli/sweep_output.h"
#include "core/base/escape.h"
#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/report/found_scenario.h"
#include "core/report/sweep_file.h"
#include "core/report/sweep_report.h"
#include "core/scenario/registry.h"
#include "core/threads/threads.h"

namespace netsplit::cli {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint64_t usual_count = 10'000;

Result<check::SeedRange> seeds_of(const SweepWords& words) {
  check::SeedRange seeds{1, usual_count};
  if (!words.seeds.empty() && !words.count.empty())
    return Error{"--seeds and --count cannot be used together"};
  if (!words.count.empty()) {
    const auto count = number_in_range("--count", words.count, 1, UINT64_MAX);
    if (!count) return Error{count.error()};
    seeds.last = count.value();
  }
  if (words.seeds.empty()) return seeds;
  const Error wrong{"--seeds " + words.seeds +
                    ": expected FIRST..LAST with FIRST <= LAST, such as 1..100000"};
  const std::size_t dots = words.seeds.find("..");
  if (dots == std::string::npos) return wrong;
  const auto first = number_in_range("--seeds", words.seeds.substr(0, dots), 0, UINT64_MAX);
  const auto last = number_in_range("--seeds", words.seeds.substr(dots + 2), 0, UINT64_MAX);
  if (!first || !last || first.value() > last.value()) return wrong;
  return check::SeedRange{first.value(), last.value()};
}

std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? std::string() : value;
}

// Errors: says what a batch engine left open.
Result<Shard> shard_of_environment() {
  const auto number = [](const char* name, std::uint64_t low) {
    return number_in_range(name, environment(name), low, UINT32_MAX);
  };
  if (!environment("JOB_COMPLETION_INDEX").empty()) {  // a Kubernetes Indexed Job counts from 0
    if (environment("JOB_COMPLETIONS").empty()) {
      return Error{
          "JOB_COMPLETION_INDEX is set but JOB_COMPLETIONS is not; set both, or use --shard i/n"};
    }
    const auto count = number("JOB_COMPLETIONS", 1);
    if (!count) return Error{count.error()};
    const auto index = number_in_range("JOB_COMPLETION_INDEX", environment("JOB_COMPLETION_INDEX"),
                                       0, count.value() - 1);
    if (!index) return Error{index.error()};
    return Shard{static_cast<std::uint32_t>(index.value() + 1),
                 static_cast<std::uint32_t>(count.value())};
  }
  if (environment("SLURM_ARRAY_TASK_ID").empty()) return Shard{};
  const auto id = number("SLURM_ARRAY_TASK_ID", 0);
  const auto count = number("SLURM_ARRAY_TASK_COUNT", 1);
  const auto least = number("SLURM_ARRAY_TASK_MIN", 0);
  const bool stepped = !environment("SLURM_ARRAY_TASK_STEP").empty();
  const auto step = stepped ? number("SLURM_ARRAY_TASK_STEP", 1) : Result<std::uint64_t>(1);
  for (const auto* one : {&id, &count, &least, &step}) {
    if (!*one) return Error{one->error()};
  }
  const std::uint64_t index = (id.value() - least.value()) / step.value();
  if (id.value() < least.value() || index >= count.value()) {
    return Error{"SLURM_ARRAY_TASK_ID " + std::to_string(id.value()) + " is outside the array of " +
                 counted(count.value(), "task", "tasks") + " that starts at " +
                 std::to_string(least.value()) + "; use an array without gaps, or --shard i/n"};
  }
  return Shard{static_cast<std::uint32_t>(index + 1), static_cast<std::uint32_t>(count.value())};
}

Result<Shard> shard_of(const std::string& words) {
  if (words.empty()) return shard_of_environment();
  const Error wrong{"--shard " + words + ": expected i/n with i from 1 to n, such as 2/8"};
  const std::size_t slash = words.find('/');
  if (slash == std::string::npos) return wrong;
  const auto count = number_in_range("--shard", words.substr(slash + 1), 1, 1'000'000);
  if (!count) return wrong;
  const auto index = number_in_range("--shard", words.substr(0, slash), 1, count.value());
  if (!index) return wrong;
  return Shard{static_cast<std::uint32_t>(index.value()),
               static_cast<std::uint32_t>(count.value())};
}

// Whether the file to resume was written without the claims or the model that the scenario states.
bool predates_model(const SweepWords& words, const Scenario& scenario) {
  if (scenario.claims.empty() && !scenario.fault_model) return false;
  const Result<SweepFile> file = open_sweep_file(words.out);
  return file && file.value().header.fault_model.empty() && file.value().header.unclaimed.empty();
}

// The bar, the rate, and what was found so far, in one line that changes.
class ProgressBar {
 public:
  ProgressBar(bool wanted, std::uint64_t of) : wanted_(wanted), of_(of) {}
  void show(const SweepTotals& totals, std::uint64_t fresh_runs) {
    const Clock::time_point now = Clock::now();
    if (!wanted_ || now - shown_ < std::chrono::milliseconds(100)) return;
    shown_ = now;
    constexpr std::uint64_t width = 30;
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now - begun_).count();
    const std::uint64_t rate = ms <= 0 ? 0 : fresh_runs * 1000 / static_cast<std::uint64_t>(ms);
    const auto done = static_cast<std::size_t>(width * (totals.runs / 100 + 1) / (of_ / 100 + 1));
    const std::string bar = std::string(std::min<std::size_t>(done, width), '#');
    const std::string line = "[" + pad_right(bar, width) + "] " + with_commas(totals.runs) +
                             " of " + with_commas(of_) + " seeds, " + with_commas(rate) + "/s, " +
                             with_commas(totals.failing) + " failing";
    std::fprintf(stderr, "\r%s", pad_right(line, columns_).c_str());
    columns_ = std::max(columns_, columns_of(line));
    std::fflush(stderr);
  }
  void clear() {
    if (columns_ > 0) std::fprintf(stderr, "\r%s\r", std::string(columns_, ' ').c_str());
    columns_ = 0;
  }

 private:
  bool wanted_;
  std::uint64_t of_;
  Clock::time_point begun_ = Clock::now();
  Clock::time_point shown_ = begun_;
  std::size_t columns_ = 0;
};

// The command that runs this one seed again.
std::string command_of(const SweepWords& words, std::uint64_t seed) {
  std::string text = "netsplit sweep " + shell_quoted(words.what);
  for (const std::string& one : words.set) text += " --set " + shell_quoted(one);
  for (const std::string& one : words.property) text += " --property " + shell_quoted(one);
  if (!words.faults.empty()) text += " --faults " + shell_quoted(words.faults);
  if (words.vary_script) text += " --vary-script";
  if (words.ignore_model) text += " --ignore-model";
  return text + " --seeds " + std::to_string(seed) + ".." + std::to_string(seed);
}

std::uint64_t runs_of_shard(const SweepHeader& header) {
  const std::uint64_t blocks = header.seeds.blocks();
  const Shard& shard = header.shard;
  if (blocks < shard.index) return 0;
  const std::uint64_t own = (blocks - shard.index) / shard.count + 1;
  const std::uint64_t last = (own - 1) * shard.count + shard.index - 1;
  return (own - 1) * check::seeds_per_block + header.seeds.runs_of(last);
}

class SweepRun {
 public:
  SweepRun(const SweepWords& words, const Scenario& scenario, check::Sweep sweep,
           SweepHeader header)
      : words_(words), scenario_(scenario), sweep_(std::move(sweep)), header_(std::move(header)) {}

  Status run(int threads, SweepOutput& output, const std::vector<check::SweptBlock>& done);
  int report(const std::vector<std::string>& warnings) const;
  bool has_begun() const { return totals_.runs > 0; }
  bool is_whole() const { return totals_.runs == runs_of_shard(header_); }

 private:
  static constexpr std::size_t unjudged_seeds_max = 3;
  static constexpr std::chrono::seconds announce_after{2};

  void add(const check::SweptBlock& block);
  void announce_failures(ProgressBar& bar);
  std::string report_text(bool fails_strict) const;
  std::string unjudged_seeds_text() const;
  bool tells() const { return !words_.json && words_.out != "-"; }

  const SweepWords& words_;
  const Scenario& scenario_;
  check::Sweep sweep_;
  SweepHeader header_;
  SweepTotals totals_{0};
  std::vector<FoundSeed> first_failing_;
  std::size_t announced_ = 0;
  std::vector<std::uint64_t> violating_blocks_;  // the first, of what is not judged
  Clock::duration taken_{};
  std::uint64_t fresh_runs_ = 0;
};

void SweepRun::add(const check::SweptBlock& block) {
  totals_.add(block);
  if (violating_blocks_.size() < unjudged_seeds_max) {
    SweepTotals own(header_.properties.size());
    own.add(block);
    if (!unjudged_violated(header_, own).empty()) violating_blocks_.push_back(block.index);
  }
  for (const check::FailingSeed& failing : block.failing) {
    if (first_failing_.size() >= shown_seeds_max) return;
    first_failing_.push_back(
        found_seed(scenario_, sweep_, failing, command_of(words_, failing.seed)));
  }
}

// The report leads with the verdict, so it comes at the end. A long sweep announces its first
// failing seeds on standard error in the meantime.
void SweepRun::announce_failures(ProgressBar& bar) {
  for (; announced_ < first_failing_.size(); ++announced_) {
    const FoundSeed& found = first_failing_[announced_];
    bar.clear();
    note("seed " + std::to_string(found.failing.seed) + " fails; to reproduce: " + found.command);
  }
}

// Blocks are done some at a time, by all threads, and written in order. How many at a time depends
// on how fast they are; the order does not.
Status SweepRun::run(int threads, SweepOutput& output, const std::vector<check::SweptBlock>& done) {
  totals_ = SweepTotals(header_.properties.size());
  if (tells()) print(header_for_people(header_));
  std::uint64_t next = header_.shard.index - 1;
  for (const check::SweptBlock& block : done) {
    if (block.index != next)
      return Error{words_.out + ": found block " + std::to_string(block.index) +
                   "; expected block " + std::to_string(next)};
    add(block);
    next += header_.shard.count;
  }
  const check::Executor execute = on_threads(threads);
  const Interruptible interruptible;
  ProgressBar bar(shows_progress() && words_.out != "-", runs_of_shard(header_));
  const Clock::time_point begun = Clock::now();
  std::uint64_t at_once = static_cast<std::uint64_t>(threads);
  while (next < header_.seeds.blocks()) {
    std::vector<std::uint64_t> indices;
    while (indices.size() < at_once && next < header_.seeds.blocks()) {
      indices.push_back(next);
      next += header_.shard.count;
    }
    std::vector<check::SweptBlock> blocks(indices.size());
    const Clock::time_point from = Clock::now();
    execute(static_cast<std::int32_t>(indices.size()), [&](std::int32_t i) {
      const auto at = static_cast<std::size_t>(i);
      if (!is_interrupted()) blocks[at] = sweep_.run_block(header_.seeds, indices[at]);
    });
    // Of an interrupted sweep, those that were done before the first that was not.
    while (!blocks.empty() && is_interrupted() &&
           std::any_of(blocks.begin(), blocks.end(), [](const auto& one) { return one.runs == 0; }))
      blocks.pop_back();
    if (Clock::now() - from < std::chrono::milliseconds(50) && at_once < 4096) at_once *= 2;
    std::string text;
    for (const check::SweptBlock& block : blocks) text += block_text(header_, block);
    const Status written = output.write(text);
    if (!written) return written;
    for (const check::SweptBlock& block : blocks) {
      add(block);
      fresh_runs_ += block.runs;
    }
    if (tells() && Clock::now() - begun >= announce_after) announce_failures(bar);
    bar.show(totals_, fresh_runs_);
    if (is_interrupted()) break;
  }
  bar.clear();
  const Status kept = output.finish();
  if (!kept) return kept;
  taken_ = Clock::now() - begun;
  return Done{};
}

// Where no seed fails: the first that violate what was not judged. Blocks only count these.
std::string SweepRun::unjudged_seeds_text() const {
  const auto judging = sweep_.told_by(header_.properties, unjudged_violated(header_, totals_));
  if (totals_.failing > 0 || !judging) return {};
  std::string text;
  std::size_t shown = 0;
  for (const std::uint64_t index : violating_blocks_) {
    for (const check::FailingSeed& one : judging->run_block(header_.seeds, index).failing) {
      const FoundSeed found = found_seed(scenario_, *judging, one, command_of(words_, one.seed));
      text += found_seed_text(header_, found) + "\n";
      if (++shown == unjudged_seeds_max) return text;
    }
  }
  return text;
}

std::string SweepRun::report_text(bool fails_strict) const {
  const std::unique_ptr<Session> session = make_session(scenario_.setup).value();
  const Result<std::vector<JudgedProperty>> described = judge(scenario_, *session);
  std::string preface = is_whole() ? "" : "the sweep stopped early; ";
  if (fails_strict) preface += "the script has warnings, which --strict treats as a failure; ";
  std::string text = totals_text(
      header_, totals_, described ? described.value() : std::vector<JudgedProperty>(), preface);
  text += "\n";
  for (const FoundSeed& found : first_failing_) text += found_seed_text(header_, found) + "\n";
  text += unjudged_seeds_text() + sweep_summary_text(header_, totals_);
  const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(taken_).count();
  if (fresh_runs_ == 0 || ms <= 0) return text;
  return text + "Took      " + format_time_for_people(milliseconds(ms)) + " (" +
         with_commas(fresh_runs_ * 1000 / static_cast<std::uint64_t>(ms)) + " seeds per second)\n";
}

int SweepRun::report(const std::vector<std::string>& warnings) const {
  if (words_.out != "-") {
    if (words_.json) {
      print(json_with_warnings(sweep_json(header_, totals_, first_failing_), warnings,
                               words_.strict));
    } else {
      print(report_text(words_.strict && !warnings.empty()));
    }
  }
  return exit_status_of(verdict_on(header_, totals_), words_.allow_undecided);
}

Result<check::Sweep> sweep_of(const Scenario& scenario, const SweepWords& words,
                              check::FaultSet faults) {
  std::vector<std::string> judged = words.property;
  for (std::string& name : judged) name = snake_case(name);
  if (judged.empty()) {
    Result<std::vector<std::string>> usual = judged_properties(scenario);
    if (!usual) return Error{usual.error()};
    judged = std::move(usual).value();
  }
  return check::Sweep::make(scenario.setup, judged, faults, make_session, words.vary_script,
                            scenario.fault_model);
}

}  // namespace

int sweep(SweepWords words) {
  Result<Source> source = open_source(words.what, words.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  if (words.ignore_model) scenario = without_model(std::move(scenario));
  const Result<check::SeedRange> seeds = seeds_of(words);
  if (!seeds) return refuse(seeds.error());
  // The command that replays one seed must also work inside a task of a batch job.
  const bool replays =
      words.shard.empty() && !words.seeds.empty() && seeds.value().first == seeds.value().last;
  const Result<Shard> shard = replays ? Result<Shard>(Shard{}) : shard_of(words.shard);
  if (!shard) return refuse(shard.error());
  const auto faults = parse_faults(words.faults.empty() ? "all" : words.faults);
  if (!faults) return refuse("--faults: " + faults.error());
  int threads = machine_threads();
  if (!words.threads.empty()) {
    const auto number = number_in_range("--threads", words.threads, 1, 256);
    if (!number) return refuse(number.error());
    threads = static_cast<int>(number.value());
  }
  check::Sweep sweep;
  SweepHeader header;
  const auto plan = [&](const Scenario& swept) -> Status {
    Result<check::Sweep> made = sweep_of(swept, words, faults.value());
    if (!made) return Error{made.error()};
    sweep = std::move(made).value();
    header = sweep_header(swept, sweep, seeds.value(), shard.value());
    if (!words.out.empty()) header.behaviour = sweep.behaviour();
    return Done{};
  };
  const bool is_older = words.resume && predates_model(words, scenario);
  SweepOutput output;
  std::vector<check::SweptBlock> done;
  Status status = plan(is_older ? without_model(scenario) : scenario);
  if (status) status = output.open(words, header, sweep, done);
  if (status && is_older && output.restarted()) {
    status = plan(scenario);
    if (status) status = output.start(header);
  } else if (status && is_older) {
    note("--out " + words.out + ": this sweep began without the scenario's claims and fault " +
         "model, and continues without them");
    words.ignore_model = true;
    scenario = without_model(std::move(scenario));
  }
  if (!status) return refuse(status.error());
  SweepRun run(words, scenario, sweep, header);
  status = run.run(threads, output, done);
  const std::vector<std::string> warnings = warning_lines(words.what, scenario.setup);
  if (!status) {
    // What was found so far is not lost with the file.
    if (run.has_begun()) run.report(warnings);
    return refuse(status.error());
  }
  const int exit_status = run.report(warnings);
  if (!run.is_whole()) {
    note("interrupted" + (words.out.empty() || words.out == "-"
                              ? std::string(": the results cover only the seeds that finished")
                              : "; repeat the command with --resume to continue " + words.out));
    end_as_interrupted();
  }
  return with_warnings(exit_status, warnings, words.strict);
}

int merge(const MergeWords& words) {
  std::vector<SweepFile> files;
  for (const std::string& path : words.files) {
    Result<SweepFile> file = open_sweep_file(path);
    if (!file) return refuse(file.error());
    files.push_back(std::move(file).value());
  }
  const Result<SweepFile> made = merge_sweep_files(files);
  if (!made) return refuse(made.error());
  const SweepFile& merged = made.value();
  const auto silent = std::find_if(files.begin(), files.end(),
                                   [](const SweepFile& file) { return !file.header.behaviour; });
  if (files.size() > 1 && silent != files.end()) {
    note(silent->where + " does not record the protocol's version; if the protocol changed " +
         "between these sweeps, the merged results are not valid");
  }
  SweepTotals totals(merged.header.properties.size());
  std::string text = header_text(merged.header);
  for (const check::SweptBlock& block : merged.blocks) {
    totals.add(block);
    text += block_text(merged.header, block);
  }
  if (words.out.empty()) {
    print(text);
  } else {
    const Status written = write_whole_file("--out", words.out, text);
    if (!written) return refuse(written.error());
    print(header_for_people(merged.header) + totals_text(merged.header, totals) + "\n" +
          failing_seeds_text(merged) + sweep_summary_text(merged.header, totals));
  }
  return exit_status_of(verdict_on(merged.header, totals), words.allow_undecided);
}

}  // namespace netsplit::cli
