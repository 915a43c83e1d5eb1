// `netsplit sweep` and `netsplit merge`: many seeds of one scenario, on one machine or several.
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <memory>
#include <optional>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/interrupt.h"
#include "cli/output_file.h"
#include "cli/script_warnings.h"
#include "cli/set_aside.h"
#include "core/base/escape.h"
#include "core/base/hash.h"
#include "core/report/found_scenario.h"
#include "core/report/sweep_file.h"
#include "core/report/sweep_report.h"
#include "core/run/code_identity.h"
#include "core/scenario/registry.h"
#include "core/threads/threads.h"

namespace netsplit::cli {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint64_t usual_count = 10'000;

Result<check::SeedRange> seeds_of(const SweepWords& words) {
  check::SeedRange seeds{1, usual_count};
  if (!words.seeds.empty() && !words.count.empty())
    return Error{"--seeds and --count: expected one of the two"};
  if (!words.count.empty()) {
    const auto count = number_in_range("--count", words.count, 1, UINT64_MAX);
    if (!count) return Error{count.error()};
    seeds.last = count.value();
  }
  if (words.seeds.empty()) return seeds;
  const Error wrong{"--seeds " + words.seeds +
                    ": expected first..last, such as 1..100000, the first no larger"};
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
          "JOB_COMPLETION_INDEX is set but JOB_COMPLETIONS is not; expected both, or --shard i/n"};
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
    return Error{"SLURM_ARRAY_TASK_ID " + std::to_string(id.value()) + ": is not in an array of " +
                 std::to_string(count.value()) + " from " + std::to_string(least.value()) +
                 " on; expected a list without gaps, or --shard i/n"};
  }
  return Shard{static_cast<std::uint32_t>(index + 1), static_cast<std::uint32_t>(count.value())};
}

Result<Shard> shard_of(const std::string& words) {
  if (words.empty()) return shard_of_environment();
  const Error wrong{"--shard " + words + ": expected i/n, from 1/n to n/n"};
  const std::size_t slash = words.find('/');
  if (slash == std::string::npos) return wrong;
  const auto count = number_in_range("--shard", words.substr(slash + 1), 1, 1'000'000);
  if (!count) return wrong;
  const auto index = number_in_range("--shard", words.substr(0, slash), 1, count.value());
  if (!index) return wrong;
  return Shard{static_cast<std::uint32_t>(index.value()),
               static_cast<std::uint32_t>(count.value())};
}

// A file of any length.
Result<std::string> read_long_file(const std::string& path) {
  const auto failure = [&] { return Error{path + ": cannot be read: " + std::strerror(errno)}; };
  std::error_code fault;
  if (std::filesystem::is_directory(path, fault))
    return Error{path + ": this is a folder; expected a file"};
  const auto close = [](std::FILE* file) { std::fclose(file); };
  const std::unique_ptr<std::FILE, decltype(close)> file(std::fopen(path.c_str(), "rb"), close);
  if (!file) return failure();
  std::string text;
  std::vector<char> part(256 << 10);
  for (std::size_t count; (count = std::fread(part.data(), 1, part.size(), file.get())) > 0;)
    text.append(part.data(), count);
  if (std::ferror(file.get()) != 0) return failure();
  return text;
}

Result<SweepFile> open_sweep_file(const std::string& path) {
  const Result<std::string> text = read_long_file(path);
  if (!text) return Error{text.error()};
  return parse_sweep_file(text.value(), path);
}

// Whether the file to resume was written without the claims or the model that the scenario states.
bool predates_model(const SweepWords& words, const Scenario& scenario) {
  if (scenario.claims.empty() && !scenario.fault_model) return false;
  const Result<SweepFile> file = open_sweep_file(words.out);
  return file && file.value().header.fault_model.empty() && file.value().header.unclaimed.empty();
}

// Whether the protocol comes to something else than when the file was made. One that does not say
// how it behaved then is held against what its first and its last block come to today.
bool is_outdated(const SweepFile& before, const SweepHeader& header, const check::Sweep& sweep) {
  const SweepHeader& then = before.header;
  if (then.properties != header.properties || then.sometimes != header.sometimes) return true;
  if (then.behaviour) return then.behaviour != header.behaviour;
  if (before.blocks.empty()) return false;
  const auto differs = [&](const check::SweptBlock& block) {
    return sweep.run_block(header.seeds, block.index) != block;
  };
  return differs(before.blocks.front()) || differs(before.blocks.back());
}

// The header of the same sweep when the protocol had the properties of `then` alone, and files did
// not say how it behaved.
SweepHeader before_others(SweepHeader header, const SweepHeader& then) {
  const auto is_new = [&](const std::string& name) {
    return std::find(then.properties.begin(), then.properties.end(), name) == then.properties.end();
  };
  header.properties = then.properties;
  std::erase_if(header.sometimes, is_new);
  std::erase_if(header.judged, is_new);
  header.behaviour.reset();
  return header;
}

// The beginning of a header, and nothing else: whoever wrote it was killed at once.
bool is_torn_header(const std::string& text) {
  const std::string_view beginning = R"({"netsplit_sweep":)";
  return text.find('\n') == std::string::npos && !text.ends_with('}') &&
         (text.starts_with(beginning) || beginning.starts_with(text));
}

// Where a sweep writes. Whole blocks are written at once and flushed, so that whoever is killed has
// lost the last of them at most. Nobody else writes the file meanwhile.
class SweepOutput {
 public:
  // `done` becomes the blocks that the file already holds. With a file of before the protocol had
  // all its properties the sweep goes on by those that it had, in `header` and `sweep` too.
  Status open(const SweepWords& words, SweepHeader& header, check::Sweep& sweep,
              std::vector<check::SweptBlock>& done);
  Status write(const std::string& text) {
    if (path_ == "-") print(text);
    if (lock_.file() == nullptr) return Done{};
    const bool good = std::fwrite(text.data(), 1, text.size(), lock_.file()) == text.size() &&
                      std::fflush(lock_.file()) == 0;
    return good ? Status(Done{}) : failure();
  }
  // Empties the file and writes the header.
  Status start(const SweepHeader& header) {
    const Status emptied = cut(0);
    return emptied ? write(header_text(header)) : emptied;
  }
  bool restarted() const { return restarted_; }
  Status finish() {
    return lock_.file() == nullptr || keep_on_disk(lock_.file()) ? Status(Done{}) : failure();
  }

 private:
  // With the file that there is. False when it has nothing that one could go on with: results of a
  // protocol that was corrected since are kept under another name, and the sweep begins anew.
  Result<bool> go_on(SweepHeader& header, check::Sweep& sweep,
                     std::vector<check::SweptBlock>& done);
  // Keeps the file under another name. Returns false, as go_on does then.
  Result<bool> begin_anew();
  Status failure() const {
    return Error{"--out " + path_ + ": cannot be written: " + std::strerror(errno)};
  }
  // Takes the file as it is from `bytes` on.
  Status cut(std::uint64_t bytes);
  std::string path_;
  FileLock lock_;
  bool restarted_ = false;
};

Status SweepOutput::cut(std::uint64_t bytes) {
  std::error_code fault;
  std::filesystem::resize_file(path_, bytes, fault);
  if (fault) return Error{"--out " + path_ + ": cannot be cut: " + fault.message()};
  return std::fseek(lock_.file(), 0, SEEK_END) == 0 ? Status(Done{}) : failure();
}

Result<bool> SweepOutput::begin_anew() {
  const Result<std::string> name = set_aside("--out", path_);
  if (!name) return Error{name.error()};
  note("--out " + path_ + ": the protocol behaves otherwise than when this was made; " +
       "it is kept as " + name.value() + ", and the sweep begins anew");
  Result<FileLock> anew = FileLock::take("--out " + path_, path_, FileLock::Second::refused);
  if (!anew) return Error{anew.error()};
  lock_ = std::move(anew).value();
  restarted_ = true;
  return false;
}

Result<bool> SweepOutput::go_on(SweepHeader& header, check::Sweep& sweep,
                                std::vector<check::SweptBlock>& done) {
  const Result<std::string> text = read_long_file(path_);
  if (!text) return Error{text.error()};
  // Killed before even the header was whole: there is nothing to lose.
  if (is_torn_header(text.value())) return false;
  Result<SweepFile> before = parse_sweep_file(text.value(), path_);
  if (!before) return Error{before.error()};
  const SweepHeader& then = before.value().header;
  const bool is_other_run = then.scenario == header.scenario && then.run_hash != header.run_hash;
  if (is_other_run && was_corrected(sweep.setup_of(1).code)) return begin_anew();
  if (is_other_run)
    return Error{path_ + ": is of this scenario with other parameters, or as another version of " +
                 "Netsplit has it; expected the same, or a new file"};
  SweepHeader own = header;
  std::optional<check::Sweep> older;
  if (!then.behaviour) older = sweep.told_by(then.properties, then.judged);
  if (older) own = before_others(header, then);
  const bool same_judged = then.judged == own.judged || then.properties != own.properties;
  if (!of_same_runs(then, header) || !same_judged)
    return Error{path_ + ": is of another sweep or shard; expected the same options"};
  if (is_outdated(before.value(), own, older ? *older : sweep)) return begin_anew();
  done = std::move(before.value().blocks);
  const Status cut_off = cut(before.value().sound_bytes);
  if (!cut_off) return Error{cut_off.error()};
  // Who moved the file about may have left out its last line's end.
  const Status ended = before.value().ends_in_line ? Status(Done{}) : write("\n");
  if (!ended) return Error{ended.error()};
  header = own;
  if (older) sweep = *older;
  return true;
}

Status SweepOutput::open(const SweepWords& words, SweepHeader& header, check::Sweep& sweep,
                         std::vector<check::SweptBlock>& done) {
  path_ = words.out;
  if (words.out.empty()) {
    return words.resume ? Status(Error{"--resume: expected the file to go on with, as --out FILE"})
                        : Done{};
  }
  if (words.out == "-") {
    if (words.resume) return Error{"--resume: standard output cannot be gone on with"};
    return write(header_text(header));
  }
  std::error_code fault;
  const bool is_device = std::filesystem::exists(words.out, fault) &&
                         !std::filesystem::is_regular_file(words.out, fault) &&
                         !std::filesystem::is_directory(words.out, fault);
  if (is_device) {
    lock_ = FileLock::of(std::fopen(words.out.c_str(), "wb"));
    return lock_.file() == nullptr ? failure() : write(header_text(header));
  }
  const auto second = words.resume ? FileLock::Second::waits : FileLock::Second::refused;
  Result<FileLock> lock = FileLock::take("--out " + words.out, words.out, second);
  if (!lock) return Error{lock.error()};
  lock_ = std::move(lock).value();
  const bool begun = std::filesystem::file_size(words.out, fault) > 0;
  if (begun && !words.resume) {
    return Error{"--out " + words.out +
                 ": is there already; expected a new file, or --resume to go on with it"};
  }
  if (begun) {
    const Result<bool> goes_on = go_on(header, sweep, done);
    if (!goes_on) return Error{goes_on.error()};
    if (goes_on.value()) return Done{};
  }
  return start(header);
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
    const std::string line = "[" + pad_right(bar, width) + "] " + std::to_string(totals.runs) +
                             " of " + std::to_string(of_) + " seeds, " + std::to_string(rate) +
                             "/s, " + std::to_string(totals.failing) + " failing";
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

  void add(const check::SweptBlock& block);
  std::string unjudged_seeds_text() const;
  bool tells() const { return !words_.json && words_.out != "-"; }

  const SweepWords& words_;
  const Scenario& scenario_;
  check::Sweep sweep_;
  SweepHeader header_;
  SweepTotals totals_{0};
  std::vector<FoundSeed> first_failing_;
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
    if (tells()) print(found_seed_text(header_, first_failing_.back()) + "\n");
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
      return Error{words_.out + ": block " + std::to_string(block.index) + " follows; expected " +
                   std::to_string(next)};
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
      if (!block.failing.empty() && first_failing_.size() < shown_seeds_max) bar.clear();
      add(block);
      fresh_runs_ += block.runs;
    }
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

int SweepRun::report(const std::vector<std::string>& warnings) const {
  if (words_.out != "-") {
    if (words_.json) {
      print(json_with_warnings(sweep_json(header_, totals_, first_failing_), warnings,
                               words_.strict));
    } else {
      const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(taken_).count();
      std::string text = unjudged_seeds_text() + totals_text(header_, totals_);
      if (fresh_runs_ > 0 && ms > 0) {
        text += "Took " + format_time_for_people(milliseconds(ms)) + ": " +
                std::to_string(fresh_runs_ * 1000 / static_cast<std::uint64_t>(ms)) +
                " seeds a second\n";
      }
      print(text);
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
                              ? std::string(": the seeds so far are told")
                              : "; --resume goes on with " + words.out));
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
    note(silent->where + ": does not say how the protocol behaved when it was made; if it was " +
         "corrected between these files, their results do not belong together");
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
    print(header_for_people(merged.header) + failing_seeds_text(merged) +
          totals_text(merged.header, totals));
  }
  return exit_status_of(verdict_on(merged.header, totals), words.allow_undecided);
}

}  // namespace netsplit::cli
