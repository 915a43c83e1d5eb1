// `netsplit shrink`: the smallest run that still violates a property.
#include <chrono>
#include <cstdio>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/output_file.h"
#include "cli/regression_file.h"
#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/report/found_scenario.h"
#include "core/report/run_report.h"
#include "core/report/shrink_report.h"
#include "core/scenario/registry.h"
#include "core/sweep/shrink.h"

namespace netsplit::cli {
namespace {

using Clock = std::chrono::steady_clock;

check::OnShrink progress_line() {
  if (!shows_progress()) return {};
  auto shown = Clock::now();
  return [shown](std::int64_t runs, const Setup& smallest) mutable {
    if (Clock::now() - shown < std::chrono::milliseconds(100)) return true;
    shown = Clock::now();
    std::fprintf(stderr, "\rShrinking: %s tried, %s left  ",
                 counted(static_cast<std::uint64_t>(runs), "run", "runs").c_str(),
                 counted(smallest.script.size(), "input", "inputs").c_str());
    std::fflush(stderr);
    return true;
  };
}

}  // namespace

int shrink(const ShrinkWords& words) {
  Result<Source> source = open_source(words.what, words.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  std::string property = snake_case(words.property);
  if (property.empty()) {
    Result<std::string> first = first_violated(scenario);
    if (!first) return refuse(first.error());
    property = std::move(first).value();
  }
  const Result<std::string> code_file =
      words.regression ? code_file_for(words.code.empty() ? words.what : words.code, words.out)
                       : std::string();
  if (!code_file) return refuse(code_file.error());
  OutputFile file;
  if (!words.out.empty() && words.out != "-") {
    Result<OutputFile> place = OutputFile::open("--out", words.out);
    if (!place) return refuse(place.error());
    file = std::move(place).value();
  }
  const Result<check::Shrunk> shrunk =
      check::shrink(scenario.setup, property, make_session, {}, progress_line());
  if (shows_progress()) std::fprintf(stderr, "\r%60s\r", "");
  if (!shrunk) return refuse(shrunk.error());
  const Result<FoundScenario> found =
      found_scenario(scenario, shrunk.value().setup, shrunk_title(scenario, property));
  if (!found) return refuse(found.error());
  const std::string smallest =
      counterexample_text(found.value().scenario, property, code_file.value());
  if (words.out == "-") {
    print(smallest);
    return as_expected;
  }
  if (file.is_open()) {
    const Status written = file.write_or_print(smallest);
    if (!written) return refuse(written.error());
  }
  const std::string text = words.json
                               ? shrink_json(scenario, property, shrunk.value(), found.value())
                               : shrink_text(scenario, property, shrunk.value(), found.value());
  print(text);
  if (!words.json && !words.out.empty()) print("File   " + words.out + "\n");
  return as_expected;
}

}  // namespace netsplit::cli
