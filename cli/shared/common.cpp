#include "cli/shared/common.h"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <vector>

#include "cli/shared/loader.h"
#include "cli/shared/protected_files.h"
#include "core/base/escape.h"
#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/base/plain_text.h"
#include "core/base/platform/files.h"
#include "core/base/platform/platform.h"
#include "core/base/printable_text.h"
#include "core/library/library.h"
#include "core/library/share_link_check.h"
#include "core/report/check_report.h"
#include "core/report/compare.h"
#include "core/scenario/listed_run.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/verify/drivers/headless_run.h"
#include "core/verify/findings/regression.h"

namespace netsplit::cli {
namespace {

int print_fault = 0;  // the first, as errno says it

bool looks_like_link(std::string_view text) {
  const std::size_t fragment = text.rfind('#');
  if (fragment != std::string_view::npos)
    return fragment == 0 || text.find("://") < fragment || text.substr(fragment).starts_with("#v");
  return text.size() > 2 && text[0] == 'v' && text[1] >= '0' && text[1] <= '9' &&
         text.find('.') != std::string_view::npos && text.find_first_of("/\\") == text.npos &&
         !text.ends_with(".json");
}

}  // namespace

void note(std::string_view sentence) {
  std::fputs(("netsplit: " + printable_text(sentence) + "\n").c_str(), stderr);
}

int refuse(std::string_view sentence) {
  note(sentence);
  return bad_input;
}

Result<std::string> read_input(const std::string& path, std::size_t bytes_max) {
  protect_input(path);
  return path == "-" ? platform::read_stream(path, stdin, bytes_max)
                     : platform::read_file(path, bytes_max);
}

Result<std::string> read_text_input(const std::string& path, std::size_t bytes_max) {
  Result<std::string> bytes = read_input(path, bytes_max);
  if (!bytes) return bytes;
  if (bytes.value().size() > bytes_max)
    return Error{path + ": the file exceeds " + std::to_string(bytes_max >> 20) + " MiB"};
  return plain_text(std::move(bytes).value(), path);
}

namespace {

// A counterexample's file records its trace hash. A mismatch does not change the exit status.
void note_changed_run(const Json& file, const Scenario& scenario, const std::string& where) {
  if (!file.contains("trace_hash")) return;
  const Result<HeadlessRun> run = run_headless(scenario, {}, 1);
  if (!run || file["trace_hash"] == format_hash(run.value().session->trace_hash())) return;
  note(where + ": this run differs from the counterexample that was saved, because the file or " +
       "Netsplit has changed; run \"netsplit verify\" on the design again");
}

Result<Source> find_source(const std::string& what) {
  if (const Scenario* known = find_scenario(what)) return Source{*known, std::nullopt};
  if (what == "-" || platform::exists(what)) {
    const Result<std::string> read = read_design_file(what);
    if (!read) return read.failure();
    const std::string where = what == "-" ? "standard input" : what;
    const Result<std::string> text =
        with_script_beside(read.value(), where, [&](const std::string& name) {
          return read_design_file((std::filesystem::path(what).parent_path() / name).string());
        });
    if (!text) return text.failure();
    const Result<Json> json = parse_json(text.value(), where);
    if (json && json.value().contains("regression")) {
      const Result<RegressionTest> test = regression_of_json(json.value(), where);
      if (!test) return test.failure();
      return Source{test.value().saved, std::nullopt,
                    std::make_shared<RegressionTest>(test.value())};
    }
    Result<Scenario> scenario = parse_scenario(text.value(), where);
    if (!scenario) return scenario.failure();
    if (json) note_changed_run(json.value(), scenario.value(), where);
    return Source{std::move(scenario).value(), std::nullopt};
  }
  if (Result<ShareLink> link = decode_share_link(what); link || looks_like_link(what)) {
    if (!link) return link.failure();
    note_dropped_parts(link.value());
    return Source{link.value().scenario, link.value()};
  }
  std::vector<std::string> known;
  for (const auto list : {catalogue(), challenges(), interview_problems(), playgrounds()}) {
    for (const Scenario& scenario : list) known.push_back(scenario.id);
  }
  const std::string near = nearest_name(what, known);
  return Error{
      "there is no scenario and no file \"" + what.substr(0, 80) + "\"; " +
      (near.empty() ? "\"netsplit list\" shows the scenarios" : "did you mean \"" + near + "\"?")};
}

}  // namespace

std::string link_mismatch(const ShareLink& link) {
  constexpr std::uint64_t replayed_steps_max = 2'000'000;
  const std::optional<Comparison> compared = replay_link(link, replayed_steps_max);
  if (!compared || compared->outcome != Reproduction::differs) return {};
  return "the share link no longer reproduces its run. " + compared->sentence.english();
}

Result<Source> open_source(const std::string& what, const std::vector<std::string>& set) {
  Result<Source> source = open_source_unverified(what, set);
  const std::string mismatch =
      source && source.value().link ? link_mismatch(*source.value().link) : "";
  if (!mismatch.empty()) note(mismatch);
  return source;
}

Result<Source> open_source_to_search(const std::string& what, const std::vector<std::string>& set) {
  Result<Source> source = open_source(what, set);
  if (!source) return source;
  const Status listed = list_generated_inputs(source.value().scenario);
  return listed ? source : listed.failure();
}

Result<Source> open_source_unverified(const std::string& what,
                                      const std::vector<std::string>& set) {
  Result<Source> source = find_source(what);
  if (!source) return source;
  for (const std::string& assignments : set) {
    Setup& setup = source.value().scenario.setup;
    Result<Setup> changed = with_parameters(setup, assignments);
    if (!changed) return Error{"--set: " + changed.error()};
    setup = std::move(changed).value();
    if (RegressionTest* test = source.value().regression.get()) {
      test->saved.setup = setup;
      test->design.setup.parameters = setup.parameters;
    }
  }
  return source;
}

bool wants_colour() {
  const char* no_colour = std::getenv("NO_COLOR");
  if (no_colour != nullptr && *no_colour != '\0') return false;
  const char* terminal = std::getenv("TERM");
  if (terminal != nullptr && std::string_view(terminal) == "dumb") return false;
  return platform::is_terminal(stdout);
}

void print(std::string_view raw, bool coloured) {
  std::string text = printable_text(raw, coloured);
  std::erase(text, '\r');  // from the line ends of CSV
  const bool good =
      std::fwrite(text.data(), 1, text.size(), stdout) == text.size() && std::fflush(stdout) == 0;
  if (!good && print_fault == 0) print_fault = errno;
}

int printed(int status) {
  print("");
  if (print_fault == 0 && std::ferror(stdout) == 0) return status;
  return refuse(std::string("standard output cannot be written: ") +
                std::strerror(print_fault != 0 ? print_fault : EIO));
}

std::size_t columns_of(std::string_view text) {
  std::size_t columns = 0;
  for (const char c : text) columns += (static_cast<unsigned char>(c) & 0xc0) != 0x80 ? 1 : 0;
  return columns;
}

std::string pad_right(std::string text, std::size_t columns) {
  const std::size_t own = columns_of(text);
  if (own < columns) text.append(columns - own, ' ');
  return text;
}

std::string pad_left(std::string text, std::size_t columns) {
  const std::size_t own = columns_of(text);
  if (own < columns) text.insert(0, columns - own, ' ');
  return text;
}

std::string table_text(const std::vector<std::vector<std::string>>& rows) {
  std::vector<std::size_t> widths(rows.front().size());
  for (const std::vector<std::string>& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], columns_of(row[i]) + 2);
  }
  std::string table;
  for (const std::vector<std::string>& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) line += pad_right(row[i], widths[i]);
    table += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  return table;
}

std::string coverage_text(const std::vector<CoverageLine>& lines, std::size_t label_columns) {
  std::string text;
  for (const CoverageLine& line : lines)
    text += pad_right(line.label.english(), label_columns) + line.text.english() + "\n";
  return text;
}

std::string repeated_option(const char* name, const std::vector<std::string>& values) {
  std::string text;
  for (const std::string& value : values)
    text += std::string(" ") + name + " " + shell_quoted(value);
  return text;
}

void note_dropped_parts(const ShareLink& link) {
  if (link.dropped.empty()) return;
  note(
      "these parts of the experiment are incompatible with the link's changes and were left out: " +
      link.dropped);
}

}  // namespace netsplit::cli
