// Requests and news of jobs as JSON, and as commands for a shell.
#include <array>
#include <utility>

#include "core/base/escape.h"
#include "core/jobs/fields_json.h"
#include "core/jobs/job.h"
#include "core/library/library.h"
#include "core/library/share_link.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/listed_run.h"
#include "core/scenario/registry.h"
#include "core/verify/drivers/search_options.h"

namespace netsplit {
namespace {

template <class Value>
Result<Value> parse_fields(std::string_view text, const char* what) {
  const Result<Json> json = parse_json(text, what);
  if (!json) return json.failure();
  return jobs::value_of_json<Value>(json.value(), what);
}

// The options that differ from the scenario's defaults.
std::string check_words(const Scenario& scenario, CheckRequest request) {
  if (request.small) return " --small";
  const CheckRequest defaults = default_check_request(scenario, request.timed);
  for (const CheckBound& bound : check_bounds()) {
    if (request.*bound.value == defaults.*bound.value) (request.*bound.value).reset();
  }
  return command_arguments(search_options(request));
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
        const std::int64_t value = setting_value(scenario.setup, info);
        if (value == setting_value(known->setup, info)) continue;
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
  return compact_json(jobs::fields_json(request));
}

Result<JobRequest> parse_job(std::string_view text) {
  Result<JobRequest> request = parse_fields<JobRequest>(text, "job");
  if (!request) return request;
  if (request.value().scenario.setup.protocol.empty()) return Error{"job: expected a scenario"};
  if (request.value().sweep.seeds.first > request.value().sweep.seeds.last)
    return Error{"job: expected a first seed that is no larger than the last"};
  if (Status listed = list_generated_inputs(request.value().scenario); !listed)
    return listed.failure();
  return request;
}

std::string write_news(const JobNews& news) { return compact_json(jobs::fields_json(news)); }

Result<JobNews> parse_news(std::string_view text) { return parse_fields<JobNews>(text, "news"); }

std::string job_command(JobRequest request) {
  constexpr std::array verbs{"check", "sweep", "shrink", "judge", "fuzz", "verify"};
  if (request.kind == JobKind::challenge || request.kind == JobKind::replay) return {};
  const bool settable = request.kind != JobKind::judge;
  const bool seeded = request.kind == JobKind::shrink || request.kind == JobKind::judge;
  const std::string what = words_of_scenario(request.scenario, settable, seeded);
  if (what.empty()) return {};
  std::string text =
      std::string("netsplit ") + verbs[static_cast<std::size_t>(request.kind)] + what;
  if (request.kind == JobKind::explore) text += check_words(request.scenario, request.check);
  if (request.kind == JobKind::sweep) text += command_arguments(search_options(request.sweep));
  if (request.kind == JobKind::verify) text += command_arguments(search_options(request.verify));
  if (request.kind == JobKind::shrink && !request.property.empty())
    text += " --property " + shell_quoted(request.property);
  return text;
}

}  // namespace netsplit
