// `netsplit sweep` and `netsplit merge`: many seeds of one scenario, on one machine or several.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <memory>
#include <optional>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/interrupt.h"
#include "cli/line_wrap.h"
#include "cli/output_file.h"
#include "cli/script_warnings.h"
#include "cli/shard.h"
#include "cli/status_line.h"
#include "cli/sweep_output.h"
#include "core/base/escape.h"
#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/report/sweep_driver.h"
#include "core/report/sweep_file.h"
#include "core/report/sweep_report.h"
#include "core/scenario/registry.h"
#include "core/search/found_scenario.h"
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
    if (!count) return count.failure();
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

// Whether the file to resume was written without the claims or the model that the scenario states.
bool predates_model(const SweepWords& words, const Scenario& scenario) {
  if (scenario.claims.empty() && !scenario.fault_model) return false;
  const Result<SweepFile> file = open_sweep_file(words.out);
  return file && file.value().header.fault_model.empty() && file.value().header.unclaimed.empty();
}

// The bar, the rate, and what was found so far, in one line that changes.
class ProgressBar {
 public:
  ProgressBar(bool wanted, std::uint64_t of) : line_(wanted), of_(of) {}
  void show(const SweepTotals& totals, std::uint64_t fresh_runs) {
    if (!line_.is_due()) return;
    constexpr std::uint64_t width = 30;
    const auto ms =
        std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - begun_).count();
    const std::uint64_t rate = ms <= 0 ? 0 : fresh_runs * 1000 / static_cast<std::uint64_t>(ms);
    const auto done = static_cast<std::size_t>(width * (totals.runs / 100 + 1) / (of_ / 100 + 1));
    const std::string bar = std::string(std::min<std::size_t>(done, width), '#');
    line_.show("[" + pad_right(bar, width) + "] " + with_commas(totals.runs) + " of " +
               with_commas(of_) + " seeds, " + with_commas(rate) + "/s, " +
               with_commas(totals.failing) + " failing");
  }
  void clear() { line_.clear(); }

 private:
  StatusLine line_;
  std::uint64_t of_;
  Clock::time_point begun_ = Clock::now();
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

// What the command prints while the driver runs, and afterwards.
class SweepConsole {
 public:
  SweepConsole(const SweepWords& words, SweepDriver& driver) : words_(words), driver_(driver) {}

  Status run(int threads, SweepOutput& output, const std::vector<check::SweptBlock>& done);
  int report(const std::vector<std::string>& warnings) const;

 private:
  static constexpr std::chrono::seconds announce_after{2};

  void announce_failures(ProgressBar& bar);
  std::string report_text(bool fails_strict) const;
  std::string unjudged_seed_text() const;
  bool tells() const { return !words_.json && words_.out != "-"; }
  const SweepHeader& header() const { return driver_.request().header; }
  const SweepTotals& totals() const { return driver_.totals(); }
  const std::vector<FoundSeed>& first_failing() const {
    return driver_.unexpected_failures().first;
  }
  std::uint64_t fresh_runs() const { return totals().runs - resumed_runs_; }

  const SweepWords& words_;
  SweepDriver& driver_;
  std::size_t announced_ = 0;
  std::uint64_t resumed_runs_ = 0;
  std::int64_t taken_ms_ = 0;
};

// The report leads with the verdict, so it comes at the end. A long sweep announces its first
// failing seeds on standard error in the meantime.
void SweepConsole::announce_failures(ProgressBar& bar) {
  for (; announced_ < first_failing().size(); ++announced_) {
    const FoundSeed& found = first_failing()[announced_];
    bar.clear();
    note("seed " + std::to_string(found.failing.seed) + " fails; to reproduce: " + found.command);
  }
}

Status SweepConsole::run(int threads, SweepOutput& output,
                         const std::vector<check::SweptBlock>& done) {
  if (tells()) print(header_for_people(header()));
  if (const Status resumed = driver_.resume(done); !resumed)
    return Error{words_.out + ": " + resumed.error()};
  resumed_runs_ = totals().runs;
  SweepControl control;
  control.execute = on_threads(threads);
  control.first_batch_size = static_cast<std::uint64_t>(threads);
  control.is_interrupted = is_interrupted;
  const Interruptible interruptible;
  ProgressBar bar(words_.out != "-", driver_.seeds_in_shard());
  const Clock::time_point begun = Clock::now();
  control.now_ms = [begun] {
    return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - begun).count();
  };
  control.save = [&](const std::vector<check::SweptBlock>& blocks) {
    std::string text;
    for (const check::SweptBlock& block : blocks) text += block_text(header(), block);
    return output.write(text);
  };
  control.on_progress = [&] {
    if (tells() && Clock::now() - begun >= announce_after) announce_failures(bar);
    bar.show(totals(), fresh_runs());
    return true;
  };
  const Status swept = driver_.run(control);
  if (!swept) return swept;
  bar.clear();
  const Status kept = output.finish();
  if (!kept) return kept;
  taken_ms_ = control.now_ms();
  return Done{};
}

// If no seed fails: the first seed that violates an unjudged property. Only a sweep of a single
// seed prints the details.
std::string SweepConsole::unjudged_seed_text() const {
  if (totals().failing > 0) return {};
  const std::optional<FoundSeed> found = driver_.find_unjudged_violation();
  if (!found) return {};
  if (totals().runs > 1) return example_seed_text(header(), found->failing, found->command);
  return found_seed_text(header(), *found) + "\n";
}

std::string SweepConsole::report_text(bool fails_strict) const {
  const Scenario& scenario = driver_.request().scenario;
  const std::unique_ptr<Session> session = make_session(scenario.setup).value();
  const Result<std::vector<JudgedProperty>> described = judge(scenario, *session);
  std::string preface = driver_.is_complete() ? "" : "the sweep stopped early; ";
  if (fails_strict) preface += "the script has warnings, which --strict treats as a failure; ";
  std::string text = totals_text(
      header(), totals(), described ? described.value() : std::vector<JudgedProperty>(), preface);
  text += "\n";
  const std::vector<FoundSeed>& shown = first_failing();
  for (const FoundSeed& found : shown) text += found_seed_text(header(), found) + "\n";
  if (totals().failing > shown.size()) {
    text += counted(totals().failing - shown.size(), "other seed", "other seeds") +
            " also failed. To record every failing seed in a file, use --out.\n\n";
  }
  text += unjudged_seed_text() + sweep_summary_text(header(), totals());
  if (fresh_runs() == 0 || taken_ms_ <= 0) return text;
  return text + "Took      " + format_time_for_people(milliseconds(taken_ms_)) + " (" +
         with_commas(fresh_runs() * 1000 / static_cast<std::uint64_t>(taken_ms_)) +
         " seeds per second)\n";
}

int SweepConsole::report(const std::vector<std::string>& warnings) const {
  if (words_.out != "-") {
    if (words_.json) {
      print(json_with_warnings(sweep_json(header(), totals(), first_failing()), warnings,
                               words_.strict));
    } else {
      print_report(report_text(words_.strict && !warnings.empty()));
    }
  }
  return exit_status_of(verdict_on(header(), totals()), words_.allow_undecided);
}

Result<check::Sweep> sweep_of(const Scenario& scenario, const SweepWords& words,
                              check::FaultSet faults) {
  std::vector<std::string> judged = words.property;
  for (std::string& name : judged) name = snake_case(name);
  if (judged.empty()) {
    Result<std::vector<std::string>> usual = judged_properties(scenario);
    if (!usual) return usual.failure();
    judged = std::move(usual).value();
  }
  return check::Sweep::make(scenario.setup, judged, faults, make_session, words.vary_script,
                            scenario.fault_model);
}

}  // namespace

int sweep(SweepWords words) {
  Result<Source> source = open_source_to_search(words.what, words.set);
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
  if (const Status taken = take_number("threads", words.threads, 1, 256, threads); !taken)
    return refuse(taken.error());
  check::Sweep sweep;
  SweepHeader header;
  const auto plan = [&](const Scenario& swept) -> Status {
    Result<check::Sweep> made = sweep_of(swept, words, faults.value());
    if (!made) return made.failure();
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
  const auto command = [&](std::uint64_t seed) { return command_of(words, seed); };
  SweepDriver driver({scenario, std::move(sweep), std::move(header), {}, command});
  SweepConsole console(words, driver);
  status = console.run(threads, output, done);
  const std::vector<std::string> warnings = warning_lines(words.what, scenario.setup);
  if (!status) {
    // What was found so far is not lost with the file.
    if (driver.totals().runs > 0) console.report(warnings);
    return refuse(status.error());
  }
  const int exit_status = console.report(warnings);
  if (!driver.is_complete()) {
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
    print_report(header_for_people(merged.header) + totals_text(merged.header, totals) + "\n" +
                 failing_seeds_text(merged) + sweep_summary_text(merged.header, totals));
  }
  return exit_status_of(verdict_on(merged.header, totals), words.allow_undecided);
}

}  // namespace netsplit::cli
