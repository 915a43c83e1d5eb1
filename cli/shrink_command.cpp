// `netsplit shrink`: the smallest run that still violates a property.
#include "cli/commands.h"
#include "cli/common.h"
#include "cli/line_wrap.h"
#include "cli/output_file.h"
#include "cli/regression_file.h"
#include "cli/status_line.h"
#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/recording/recording.h"
#include "core/report/run_report.h"
#include "core/report/shrink_report.h"
#include "core/scenario/registry.h"
#include "core/search/found_scenario.h"
#include "core/sweep/shrink.h"

namespace netsplit::cli {
namespace {

check::OnShrink progress_on(StatusLine& line) {
  return [&line](std::int64_t runs, const Setup& smallest) {
    if (!line.is_due()) return true;
    line.show("Shrinking: " + counted(static_cast<std::uint64_t>(runs), "run", "runs") +
              " tried, " + counted(smallest.script.size(), "schedule entry", "schedule entries") +
              " left");
    return true;
  };
}

}  // namespace

int shrink(const ShrinkWords& words) {
  Result<Source> source = open_source_to_search(words.what, words.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  if (is_recording(scenario.setup)) return refuse(recording_is_fixed().message);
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
  StatusLine progress;
  const Result<check::Shrunk> shrunk =
      check::shrink(scenario.setup, property, make_session, {}, progress_on(progress));
  progress.clear();
  if (!shrunk) return refuse(shrunk.error());
  const Result<FoundScenario> found =
      found_scenario(scenario, shrunk.value().setup, shrunk_title(scenario, property),
                     shrunk.value().setup.until_us < scenario.setup.until_us);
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
  if (words.json) {
    print(shrink_json(scenario, property, shrunk.value(), found.value()));
    return as_expected;
  }
  print_report(shrink_text(scenario, property, shrunk.value(), found.value()));
  if (!words.out.empty()) print("File   " + words.out + "\n");
  return as_expected;
}

}  // namespace netsplit::cli
