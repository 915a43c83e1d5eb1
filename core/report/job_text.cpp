// Requests and news of jobs as JSON, and as commands for a shell.
#include <algorithm>
#include <array>
#include <cctype>
#include <cstring>
#include <utility>

#include "core/base/escape.h"
#include "core/library/library.h"
#include "core/library/share_link.h"
#include "core/report/job.h"
#include "core/report/sweep_file.h"
#include "core/report/timed_check_report.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/listed_run.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

constexpr std::size_t job_text_bytes_max = 1 << 20;
constexpr std::size_t items_max = 100'000;

template <class Number>
void take(const JsonCursor& root, const char* key, Number& value) {
  if (const auto at = root.find(key)) value = static_cast<Number>(at->natural());
}

void take(const JsonCursor& root, const char* key, std::string& value) {
  if (const auto at = root.find(key)) value = at->text(job_text_bytes_max, true);
}

Phrase read_phrase(const JsonCursor& at) {
  Result<Phrase> decoded = decode_phrase(at.text(job_text_bytes_max, true));
  if (decoded) return std::move(decoded).value();
  at.fail(decoded.error());
  return {};
}

void take(const JsonCursor& root, const char* key, Phrase& value) {
  if (const auto at = root.find(key)) value = read_phrase(*at);
}

void take(const JsonCursor& root, const char* key, std::vector<Phrase>& values) {
  if (const auto list = root.find(key)) {
    for (const JsonCursor& one : list->items(items_max)) values.push_back(read_phrase(one));
  }
}

Json phrases_json(const std::vector<Phrase>& phrases) {
  Json list = Json::array();
  for (const Phrase& one : phrases) list.push_back(encode_phrase(one));
  return list;
}

Json progress_json(const JobProgress& progress) {
  return {{"elapsed_ms", progress.elapsed_ms}, {"done", progress.done},
          {"total", progress.total},           {"steps", progress.steps},
          {"frontier", progress.frontier},     {"depth", progress.depth},
          {"failing", progress.failing},       {"left", progress.left},
          {"states", progress.states}};
}

JobProgress read_progress(const JsonCursor& at) {
  JobProgress progress;
  take(at, "elapsed_ms", progress.elapsed_ms);
  take(at, "done", progress.done);
  take(at, "total", progress.total);
  take(at, "steps", progress.steps);
  take(at, "frontier", progress.frontier);
  take(at, "depth", progress.depth);
  take(at, "failing", progress.failing);
  take(at, "left", progress.left);
  take(at, "states", progress.states);
  return progress;
}

Json finding_json(const JobFinding& finding) {
  Json json = Json::object();
  json["name"] = encode_phrase(finding.name);
  json["kind"] = encode_phrase(finding.kind);
  json["standing"] = enumerator_name_of(finding.standing);
  json["expected"] = finding.expected;
  json["verdict"] = encode_phrase(finding.verdict);
  json["sentence"] = encode_phrase(finding.sentence);
  json["why"] = encode_phrase(finding.why);
  json["remark"] = encode_phrase(finding.remark);
  json["steps"] = phrases_json(finding.steps);
  json["changes"] = phrases_json(finding.changes);
  if (finding.loop_start >= 0) json["loop_start"] = finding.loop_start;
  if (finding.at_us >= 0) json["at_us"] = finding.at_us;
  json["scenario"] = finding.scenario;
  json["link"] = finding.link;
  return json;
}

JobFinding read_finding(const JsonCursor& at) {
  JobFinding finding;
  take(at, "name", finding.name);
  take(at, "kind", finding.kind);
  if (const auto one = at.require("standing")) finding.standing = one->choice<PropertyStatus>();
  if (const auto one = at.require("expected")) finding.expected = one->flag();
  take(at, "verdict", finding.verdict);
  take(at, "sentence", finding.sentence);
  take(at, "why", finding.why);
  take(at, "remark", finding.remark);
  take(at, "steps", finding.steps);
  take(at, "changes", finding.changes);
  take(at, "loop_start", finding.loop_start);
  take(at, "at_us", finding.at_us);
  take(at, "scenario", finding.scenario);
  take(at, "link", finding.link);
  return finding;
}

Json result_json(const JobResult& result) {
  Json json = Json::object();
  json["kind"] = enumerator_name_of(result.kind);
  json["standing"] = enumerator_name_of(result.standing);
  json["headline"] = encode_phrase(result.headline);
  if (result.offers_small_setup) json["offers_small_setup"] = true;
  json["elapsed_ms"] = result.elapsed_ms;
  json["coverage"] = Json::array();
  for (const CoverageLine& line : result.coverage)
    json["coverage"].push_back(phrases_json({line.label, line.text}));
  json["findings"] = Json::array();
  for (const JobFinding& finding : result.findings)
    json["findings"].push_back(finding_json(finding));
  return json;
}

JobResult read_result(const JsonCursor& at) {
  JobResult result;
  if (const auto one = at.require("kind")) result.kind = one->choice<JobKind>();
  if (const auto one = at.require("standing")) result.standing = one->choice<PropertyStatus>();
  take(at, "headline", result.headline);
  if (const auto offers = at.find("offers_small_setup")) result.offers_small_setup = offers->flag();
  take(at, "elapsed_ms", result.elapsed_ms);
  if (const auto list = at.find("coverage")) {
    for (const JsonCursor& line : list->items(items_max)) {
      const std::vector<JsonCursor> both = line.items(2);
      if (both.size() != 2) line.fail("expected a label and a text");
      if (at.failed()) return result;
      result.coverage.push_back({read_phrase(both[0]), read_phrase(both[1])});
    }
  }
  if (const auto list = at.find("findings")) {
    for (const JsonCursor& one : list->items(items_max))
      result.findings.push_back(read_finding(one));
  }
  return result;
}

// " lock-gc-pause --set fencing=on", or a link. `seeded`: what is done depends on the seed.
std::string words_of_scenario(const Scenario& scenario, bool settable, bool seeded) {
  const Scenario* known = scenario.id.empty() ? nullptr : find_scenario(scenario.id);
  if (known != nullptr) {
    Scenario same = scenario;
    if (settable) same.setup.parameters = known->setup.parameters;
    if (!seeded) same.setup.seed = known->setup.seed;
    if (same == *known) {
      std::string text = " " + scenario.id;
      if (!settable) return text;
      for (const ParameterInfo& info : protocol_of(scenario.setup).value().info->parameters) {
        const auto value_in = [&](const Setup& setup) {
          for (const auto& [name, value] : setup.parameters) {
            if (name == info.name) return value;
          }
          return info.usual;
        };
        const std::int64_t value = value_in(scenario.setup);
        if (value == value_in(known->setup)) continue;
        text +=
            " --set " + shell_quoted(std::string(info.name) + "=" + format_parameter(info, value));
      }
      return text;
    }
  }
  ShareLink link;
  link.scenario = scenario;
  const Result<std::string> text = encode_share_link(link);
  return text ? " " + shell_quoted(text.value()) : "";
}

}  // namespace

std::string write_job(const JobRequest& request) {
  Json json = Json::object();
  json["kind"] = enumerator_name_of(request.kind);
  json["scenario"] = write_scenario(request.scenario);
  json["time_ms"] = request.time_ms_max;
  json["bytes"] = request.bytes_max;
  json["drops"] = request.faults.drops;
  json["duplicates"] = request.faults.duplicates;
  json["crashes"] = request.faults.crashes;
  json["repeats"] = request.repeats;
  json["symmetry"] = request.symmetry;
  json["small"] = request.small;
  json["timed"] = request.timed;
  json["pauses"] = request.pauses;
  json["clock_steps"] = request.clock_steps;
  json["first_seed"] = request.seeds.first;
  json["last_seed"] = request.seeds.last;
  json["kinds"] = request.kinds;
  json["property"] = request.property;
  return compact_json(json);
}

Result<JobRequest> parse_job(std::string_view text) {
  const Result<Json> json = parse_json(text, "job");
  if (!json) return Error{json.error()};
  static const std::vector<std::string> keys = {
      "kind",     "scenario", "time_ms",    "bytes",     "drops",      "duplicates",
      "crashes",  "repeats",  "first_seed", "last_seed", "kinds",      "property",
      "symmetry", "small",    "timed",      "pauses",    "clock_steps"};
  Fault fault{"job", {}};
  const JsonCursor root(json.value(), "", fault);
  root.only_keys(keys);
  JobRequest request;
  if (const auto at = root.require("kind")) request.kind = at->choice<JobKind>();
  std::string scenario;
  if (const auto at = root.require("scenario")) scenario = at->text(job_text_bytes_max, true);
  take(root, "time_ms", request.time_ms_max);
  take(root, "bytes", request.bytes_max);
  const auto count = [&](const char* key, std::uint32_t& value) {
    if (const auto at = root.find(key))
      value = static_cast<std::uint32_t>(at->integer(0, check::faults_max));
  };
  count("drops", request.faults.drops);
  count("duplicates", request.faults.duplicates);
  count("crashes", request.faults.crashes);
  if (const auto at = root.find("repeats"))
    request.repeats = static_cast<std::uint32_t>(at->integer(0, check::repeats_unbounded));
  if (const auto at = root.find("symmetry")) request.symmetry = at->flag();
  if (const auto at = root.find("small")) request.small = at->flag();
  if (const auto at = root.find("timed")) request.timed = at->flag();
  count("pauses", request.pauses);
  count("clock_steps", request.clock_steps);
  take(root, "first_seed", request.seeds.first);
  take(root, "last_seed", request.seeds.last);
  if (request.seeds.first > request.seeds.last)
    root.fail("expected a first seed that is no larger than the last");
  if (const auto at = root.find("kinds"))
    request.kinds = static_cast<check::FaultSet>(at->integer(0, check::all_faults));
  take(root, "property", request.property);
  if (root.failed()) return Error{fault.message};
  Result<Scenario> read = parse_scenario(scenario, "job");
  if (!read) return Error{read.error()};
  request.scenario = std::move(read).value();
  if (Status listed = list_generated_inputs(request.scenario); !listed)
    return Error{listed.error()};
  return request;
}

std::string write_news(const JobNews& news) {
  Json json = Json::object();
  if (!news.error.empty()) json["error"] = news.error;
  if (!news.error_phrase.empty()) json["error_phrase"] = encode_phrase(news.error_phrase);
  if (news.error.empty() && news.result) json["result"] = result_json(*news.result);
  if (!news.over()) json["progress"] = progress_json(news.progress);
  // Names may hold any bytes; JSON may not.
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Result<JobNews> parse_news(std::string_view text) {
  const Result<Json> json = parse_json(text, "news");
  if (!json) return Error{json.error()};
  Fault fault{"news", {}};
  const JsonCursor root(json.value(), "", fault);
  JobNews news;
  if (const auto at = root.find("progress")) {
    news.progress = read_progress(*at);
    news.goes_on = true;
  }
  take(root, "error", news.error);
  take(root, "error_phrase", news.error_phrase);
  if (const auto at = root.find("result")) news.result = read_result(*at);
  if (root.failed()) return Error{fault.message};
  return news;
}

std::string job_command(const JobRequest& request) {
  constexpr std::array<const char*, 5> verbs{"check", "sweep", "shrink", "judge", "fuzz"};
  if (request.kind == JobKind::challenge) return {};
  const bool settable = request.kind != JobKind::judge;
  const bool seeded = request.kind == JobKind::shrink || request.kind == JobKind::judge;
  const std::string what = words_of_scenario(request.scenario, settable, seeded);
  if (what.empty()) return {};
  std::string text =
      std::string("netsplit ") + verbs[static_cast<std::size_t>(request.kind)] + what;
  if (request.kind == JobKind::explore && request.small) {
    text += " --small";
  } else if (request.kind == JobKind::explore) {
    const check::CheckOptions defaults = request.timed ? timed_check_options_of(request.scenario)
                                                       : check_options_of(request.scenario);
    const check::FaultBudget& usual = defaults.faults;
    if (request.timed) text += " --timed";
    const auto option = [&](const char* name, std::uint32_t value, std::uint32_t unless) {
      if (value != unless) text += std::string(" --") + name + " " + std::to_string(value);
    };
    option("drops", request.faults.drops, usual.drops);
    option("duplicates", request.faults.duplicates, usual.duplicates);
    option("crashes", request.faults.crashes, usual.crashes);
    if (request.timed) {
      option("pauses", request.pauses, defaults.timed->pauses);
      option("clock-steps", request.clock_steps, defaults.timed->clock_steps);
    } else if (request.repeats == check::repeats_unbounded) {
      text += " --repeats unbounded";
    } else {
      option("repeats", request.repeats, 2);
    }
    if (request.symmetry && !request.timed) text += " --symmetry";
  }
  if (request.kind == JobKind::sweep) {
    text += " --seeds " + std::to_string(request.seeds.first) + ".." +
            std::to_string(request.seeds.last);
    if (request.kinds != check::all_faults) {
      std::string names;
      for (const std::string& name : fault_names(request.kinds))
        names += (names.empty() ? "" : ",") + name;
      text += " --faults " + (names.empty() ? "none" : names);
    }
  }
  if (request.kind == JobKind::shrink && !request.property.empty())
    text += " --property " + shell_quoted(request.property);
  return text;
}

}  // namespace netsplit
