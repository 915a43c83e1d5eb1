#include "core/verify/drivers/search_options.h"

#include <charconv>
#include <optional>
#include <utility>

#include "core/base/escape.h"
#include "core/base/names.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/drivers/fuzz_search.h"
#include "core/verify/drivers/sweep_plan.h"
#include "core/verify/verify.h"

namespace netsplit {
namespace {

SearchOption flag_row(const char* name, bool& value, std::string help) {
  const auto set = [&value](const std::string&) -> Status {
    value = true;
    return Done{};
  };
  return {SearchOption::Kind::flag, name, "",
          std::move(help),          set,  std::vector<std::string>(value ? 1 : 0)};
}

// `parse` returns a Result. `shown` is the current value, or empty if a command can omit it.
template <class Value, class Parse>
SearchOption value_row(std::string name, const char* placeholder, Value& value, Parse parse,
                       const std::string& shown, const char* help) {
  const auto store = [&value, parse](const std::string& text) -> Status {
    const auto parsed = parse(text);
    if (!parsed) return parsed.failure();
    value = parsed.value();
    return Done{};
  };
  return {SearchOption::Kind::value,
          std::move(name),
          placeholder,
          help,
          store,
          std::vector<std::string>(shown.empty() ? 0 : 1, shown)};
}

// A command omits the option if it has the value `omitted`.
SearchOption number_row(const char* name, std::uint64_t& value, std::uint64_t low,
                        std::optional<std::uint64_t> omitted, const char* help) {
  const auto parse = [=](const std::string& text) {
    return number_in_range(name, text, low, UINT64_MAX);
  };
  return value_row(name, "N", value, parse, value == omitted ? "" : std::to_string(value), help);
}

SearchOption properties_row(std::vector<std::string>& names, const char* help) {
  const auto add = [&names](const std::string& name) -> Status {
    names.push_back(snake_case(name));
    return Done{};
  };
  return {SearchOption::Kind::list, "--property", "NAME", help, add, names};
}

SearchOption ignore_model_row(bool& value, const std::string& effect) {
  return flag_row("--ignore-model", value,
                  "A scenario can claim that certain properties hold under certain faults (its "
                  "fault model). This option ignores both: " +
                      effect);
}

Result<std::int64_t> parse_bound(const CheckBound& bound, const std::string& text) {
  constexpr std::uint64_t repeats_max = 1'000'000;
  const std::string option = std::string("--") + bound.option;
  if (bound.is_duration) {
    const Result<Time> read = parse_duration(text);
    if (!read) return Error{option + ": " + read.error()};
    if (read.value() <= 0) return Error{option + ": expected a positive duration"};
    return read.value();
  }
  const bool is_repeats = bound.value == &CheckRequest::repeats;
  if (is_repeats && text == "unbounded") return std::int64_t{check::repeats_unbounded};
  const Result<std::uint64_t> number =
      number_in_range(option, text, static_cast<std::uint64_t>(bound.low),
                      is_repeats ? repeats_max : static_cast<std::uint64_t>(bound.high));
  if (!number) return number.failure();
  return static_cast<std::int64_t>(number.value());
}

SearchOption bound_row(const CheckBound& bound, CheckRequest::Bound& value) {
  std::string shown;
  if (value) shown = bound.is_duration ? format_duration(*value) : std::to_string(*value);
  if (bound.value == &CheckRequest::repeats && value == bound.high) shown = "unbounded";
  const char* number = bound.value == &CheckRequest::drift_ppm ? "PPM" : "N";
  const auto parse = [&bound](const std::string& text) { return parse_bound(bound, text); };
  return value_row(std::string("--") + bound.option, bound.is_duration ? "DURATION" : number, value,
                   parse, shown, bound.help);
}

Result<check::SeedRange> parse_seed_range(const std::string& text) {
  const Error wrong{"--seeds " + text +
                    ": expected FIRST..LAST with FIRST <= LAST, such as 1..100000"};
  const std::size_t dots = text.find("..");
  if (dots == std::string::npos) return wrong;
  const auto first = number_in_range("--seeds", text.substr(0, dots), 0, UINT64_MAX);
  const auto last = number_in_range("--seeds", text.substr(dots + 2), 0, UINT64_MAX);
  if (!first || !last || first.value() > last.value()) return wrong;
  return check::SeedRange{first.value(), last.value()};
}

Result<check::FaultSet> parse_faults_option(const std::string& text) {
  Result<check::FaultSet> faults = parse_faults(text);
  if (!faults) return Error{"--faults: " + faults.error()};
  return faults;
}

std::string faults_argument(check::FaultSet faults) {
  if (faults == check::all_faults) return {};
  std::string names;
  for (const std::string& name : fault_names(faults)) names += (names.empty() ? "" : ",") + name;
  return names.empty() ? "none" : names;
}

}  // namespace

std::vector<SearchOption> search_options(CheckRequest& request) {
  std::vector<SearchOption> rows{
      flag_row("--small", request.small,
               "Check the protocol's small setup instead: a scenario with few nodes and "
               "requests that can be explored exhaustively. Your parameters still apply"),
      flag_row("--timed", request.timed,
               "Explore only the runs that the scenario's latencies and timers allow, with clocks "
               "that advance. The schedule happens as written, and the fault options count "
               "additional faults")};
  for (const CheckBound& bound : check_bounds())
    rows.push_back(bound_row(bound, request.*bound.value));
  rows.push_back(flag_row("--symmetry", request.symmetry,
                          "Use symmetry reduction. States that differ only by a permutation of "
                          "interchangeable nodes are explored once"));
  rows.push_back(ignore_model_row(
      request.ignores_model,
      "violations of unclaimed properties count, and the fault model neither raises the "
      "defaults of --drops, --duplicates and --crashes nor restricts which nodes may crash"));
  return rows;
}

std::vector<SearchOption> search_options(FuzzRequest& request) {
  return {properties_row(
              request.properties,
              "Search only for a violation of this property; may be repeated [default: every "
              "claimed property, except those that the scenario's own run violates as "
              "expected]"),
          ignore_model_row(
              request.ignores_model,
              "the fuzzer injects any number of faults of any kind except disk faults, and also "
              "searches for violations of unclaimed properties"),
          number_row("--seed", request.seed, 0, std::nullopt, "Seed of the search [default: 1]"),
          number_row("--runs", request.runs_max, 1, UINT64_MAX, "Stop searching after N runs")};
}

std::vector<SearchOption> search_options(SweepRequest& request) {
  const std::string seeds =
      std::to_string(request.seeds.first) + ".." + std::to_string(request.seeds.last);
  return {
      properties_row(request.properties,
                     "Fail only on this property; may be repeated [default: every claimed property "
                     "that is expected to hold]"),
      value_row("--faults", "KIND,...", request.faults, parse_faults_option,
                faults_argument(request.faults),
                "The kinds of fault to inject. Use all, none, or a list of partition, one_way, "
                "isolate, cut, pause, crash, clock_step, clock_drift, loss, duplicate, reorder, "
                "lost_disk and unsynced_writes. all includes the last two only if the scenario's "
                "fault model lists them [default: all]"),
      flag_row("--vary-script", request.vary_script,
               "Also move and repeat the faults in the scenario's own schedule"),
      ignore_model_row(request.ignores_model,
                       "a violation counts even if the faults exceed the fault model or "
                       "the property is not claimed"),
      value_row("--seeds", "FIRST..LAST", request.seeds, parse_seed_range, seeds,
                "Run this range of seeds, such as 1..100000, instead of --count")};
}

std::vector<SearchOption> search_options(VerifyRequest& request) {
  return {number_row("--runs", request.runs_max, 1, UINT64_MAX,
                     "Do a fixed amount of work instead: N random runs, and the other searches "
                     "in proportion. The report is then the same on every machine"),
          number_row("--seed", request.seed, 0, VerifyRequest().seed,
                     "Seed of the random runs [default: 1]"),
          properties_row(
              request.properties,
              "Verify only this property; may be repeated [default: every claimed property]"),
          flag_row("--robust", request.is_robust,
                   "Count a failure with another workload, such as a second call, as a violation"),
          flag_row("--finish", request.must_finish,
                   "Take as long as is needed to try every single fault, unless --time or --runs "
                   "is given")};
}

std::string command_arguments(const std::vector<SearchOption>& options) {
  std::string text;
  for (const SearchOption& option : options) {
    for (const std::string& value : option.values) {
      text += " " + option.name;
      if (option.kind != SearchOption::Kind::flag) text += " " + shell_quoted(value);
    }
  }
  return text;
}

Result<std::uint64_t> number_in_range(const std::string& option, const std::string& text,
                                      std::uint64_t low, std::uint64_t high) {
  std::uint64_t value = 0;
  const char* end = text.data() + text.size();
  const auto [stop, fault] = std::from_chars(text.data(), end, value);
  if (fault == std::errc() && stop == end && value >= low && value <= high) return value;
  return Error{option + " " + text + ": expected a whole number from " + std::to_string(low) +
               " to " + std::to_string(high)};
}

}  // namespace netsplit
