#include "cli/output/sweep_output.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "cli/output/output_file.h"
#include "core/base/platform/files.h"
#include "core/run/code_identity.h"

namespace netsplit::cli {
namespace {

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
    return !std::ranges::contains(then.properties, name);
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

}  // namespace

Result<SweepFile> open_sweep_file(const std::string& path) {
  const Result<std::string> text = platform::read_file(path);
  if (!text) return text.failure();
  return parse_sweep_file(text.value(), path);
}

Status SweepOutput::cut(std::uint64_t bytes) {
  std::error_code fault;
  std::filesystem::resize_file(path_, bytes, fault);
  if (fault) return Error{"--out " + path_ + ": cannot be truncated: " + fault.message()};
  return std::fseek(lock_.get(), 0, SEEK_END) == 0 ? Status(Done{}) : failure();
}

Result<bool> SweepOutput::begin_anew() {
  const Result<std::string> name = set_aside(where(), path_);
  if (!name) return name.failure();
  note("--out " + path_ + ": the protocol has changed since this file was written; " +
       "the file was renamed to " + name.value() + ", and the sweep starts over");
  Result<platform::File> anew = platform::open_locked(where(), path_);
  if (!anew) return anew.failure();
  lock_ = std::move(anew).value();
  restarted_ = true;
  return false;
}

Result<bool> SweepOutput::go_on(SweepHeader& header, check::Sweep& sweep,
                                std::vector<check::SweptBlock>& done) {
  const Result<std::string> text = platform::read_file(path_);
  if (!text) return text.failure();
  // Killed before even the header was whole: there is nothing to lose.
  if (is_torn_header(text.value())) return false;
  Result<SweepFile> before = parse_sweep_file(text.value(), path_);
  if (!before) return before.failure();
  const SweepHeader& then = before.value().header;
  const bool is_other_run = then.scenario == header.scenario && then.run_hash != header.run_hash;
  if (is_other_run && was_corrected(sweep.setup_of(1).code)) return begin_anew();
  if (is_other_run)
    return Error{path_ + " was written with different parameters or a different version of " +
                 "this scenario; use the same ones, or a new file"};
  SweepHeader own = header;
  std::optional<check::Sweep> older;
  if (!then.behaviour) older = sweep.told_by(then.properties, then.judged);
  if (older) own = before_others(header, then);
  const bool same_judged = then.judged == own.judged || then.properties != own.properties;
  if (!of_same_runs(then, header) || !same_judged)
    return Error{path_ +
                 " belongs to a different sweep or shard; resume with the original options"};
  if (is_outdated(before.value(), own, older ? *older : sweep)) return begin_anew();
  done = std::move(before.value().blocks);
  const Status cut_off = cut(before.value().sound_bytes);
  if (!cut_off) return cut_off.failure();
  // Who moved the file about may have left out its last line's end.
  const Status ended = before.value().ends_in_line ? Status(Done{}) : write("\n");
  if (!ended) return ended.failure();
  header = own;
  if (older) sweep = *older;
  return true;
}

Status SweepOutput::open(const std::string& path, bool resumes, SweepHeader& header,
                         check::Sweep& sweep, std::vector<check::SweptBlock>& done) {
  path_ = path;
  if (path.empty()) {
    return resumes ? Status(Error{"--resume needs --out FILE, the sweep file to resume"}) : Done{};
  }
  if (path == "-") {
    if (resumes) return Error{"--resume cannot be used with --out - (standard output)"};
    return write(header_text(header));
  }
  if (platform::is_device(path)) {
    lock_.reset(std::fopen(path.c_str(), "wb"));
    return lock_ == nullptr ? failure() : write(header_text(header));
  }
  Result<platform::File> lock = lock_resumable_file("--out", path, resumes);
  if (!lock) return lock.failure();
  lock_ = std::move(lock).value();
  std::error_code fault;
  const bool begun = std::filesystem::file_size(path, fault) > 0;
  if (begun && !resumes) {
    return Error{"--out " + path +
                 ": the file already exists; choose a new file, or add --resume to continue it"};
  }
  if (begun) {
    const Result<bool> goes_on = go_on(header, sweep, done);
    if (!goes_on) return goes_on.failure();
    if (goes_on.value()) return Done{};
  }
  return start(header);
}

}  // namespace netsplit::cli
