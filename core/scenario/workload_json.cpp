#include "core/scenario/workload_json.h"

#include <array>
#include <charconv>
#include <string>
#include <string_view>
#include <utility>

#include "core/run/random_requests.h"
#include "core/scenario/lessons/lesson_json.h"

namespace netsplit {
namespace {

constexpr std::size_t workload_entries_max = 100;
constexpr std::size_t random_values_max = 1'000;
constexpr std::int64_t random_integer_max = 1'000'000'000;

struct RateUnit {
  std::string_view suffix;
  Time period_us;
};
constexpr std::array<RateUnit, 3> rate_units{
    {{"/s", seconds(1)}, {"/min", seconds(60)}, {"/h", hours(1)}}};

RandomRequests read_random_requests(const JsonCursor& at, SetupNames& names) {
  at.only_keys({"request", "node", "rate", "from", "until", "arguments"});
  RandomRequests entry;
  entry.until_us = names.setup.until_us;
  const auto request = at.require("request");
  const auto nodes = at.require("node");
  const auto rate = at.require("rate");
  if (!request || !nodes || !rate) return entry;
  entry.request = request->text(80);
  entry.nodes = read_node_list(*nodes, names);
  const Rate mean = read_rate(*rate);
  entry.count = mean.count;
  entry.period_us = mean.period_us;
  if (const auto until = at.find("until")) entry.until_us = until->duration(1, until_max_us);
  if (const auto from = at.find("from")) entry.from_us = from->duration(0, entry.until_us);
  if (at.failed()) return entry;
  const RequestInfo* info = find_request(at, *request, entry.nodes, names);
  const auto arguments = at.find("arguments");
  if (info == nullptr || !arguments) return entry;
  arguments->only_keys(info->arguments);
  for (const auto& [name, value] : arguments->members())
    entry.arguments.push_back(read_random_argument(name, value));
  return entry;
}

}  // namespace

Result<Rate> parse_rate(std::string_view text) {
  std::int64_t count = 0;
  const char* after = std::from_chars(text.data(), text.data() + text.size(), count).ptr;
  const std::string_view suffix = text.substr(static_cast<std::size_t>(after - text.data()));
  for (const RateUnit& unit : rate_units) {
    if (suffix == unit.suffix && count >= 1 && count <= unit.period_us / request_interval_min_us)
      return Rate{count, unit.period_us};
  }
  return Error{
      R"(expected a rate such as "15/s", "2/min" or "10/h", with a whole number and at most )"
      R"("10000/s"; found )" +
      in_quotes(text)};
}

Rate read_rate(const JsonCursor& at) {
  const Result<Rate> rate =
      parse_rate(at.json().is_string() ? at.text(40) : compact_json(at.json()));
  if (rate) return rate.value();
  at.fail(rate.error_phrase());
  return {1, seconds(1)};
}

std::string rate_text(Rate rate) {
  std::string text = std::to_string(rate.count);
  for (const RateUnit& unit : rate_units) {
    if (unit.period_us == rate.period_us) text += unit.suffix;
  }
  return text;
}

RandomArgument read_random_argument(const std::string& name, const JsonCursor& at) {
  RandomArgument argument;
  argument.name = name;
  if (!at.json().is_object()) {
    argument.values.push_back(read_plain(at));
    return argument;
  }
  at.only_keys({"one_of", "between", "count_from"});
  if (at.json().size() != 1) at.fail(R"(expected one of "one_of", "between" and "count_from")");
  if (const auto values = at.find("one_of")) {
    argument.values = values->list(random_values_max, read_plain);
    if (argument.values.empty()) values->fail("expected at least one value");
  } else if (const auto range = at.find("between")) {
    argument.kind = RandomArgument::Kind::range;
    const std::vector<JsonCursor> ends = range->items(2);
    if (ends.size() != 2) range->fail("expected two integers, such as [1, 3]");
    if (at.failed()) return argument;
    argument.low = ends[0].integer(-random_integer_max, random_integer_max);
    argument.high = ends[1].integer(argument.low, random_integer_max);
  } else if (const auto first = at.find("count_from")) {
    argument.kind = RandomArgument::Kind::counter;
    argument.low = first->integer(-random_integer_max, random_integer_max);
  }
  return argument;
}

Json random_argument_json(const RandomArgument& argument) {
  Json json = Json::object();
  if (argument.kind == RandomArgument::Kind::counter) json["count_from"] = argument.low;
  if (argument.kind == RandomArgument::Kind::range)
    json["between"] = Json::array({argument.low, argument.high});
  if (argument.values.size() == 1) return plain_json(argument.values.front());
  for (const std::string& value : argument.values) json["one_of"].push_back(plain_json(value));
  return json;
}

std::vector<RandomRequests> read_workload(const JsonCursor& at, SetupNames& names) {
  if (names.setup.manual) at.fail("a scenario in manual mode has no time, so it has no rates");
  std::vector<RandomRequests> workload;
  std::int64_t mean_count = 0;
  for (const JsonCursor& item : at.items(workload_entries_max)) {
    const RandomRequests& entry = workload.emplace_back(read_random_requests(item, names));
    if (at.failed()) return {};
    mean_count += mean_request_count(entry);
    if (mean_count <= random_requests_max) continue;
    item.fail("the workload has about " + std::to_string(mean_count) +
              " requests; expected at most " + std::to_string(random_requests_max) +
              R"(. Lower "rate" or "until")");
    return {};
  }
  return workload;
}

Json workload_json(const std::vector<RandomRequests>& workload, const SetupNames& names) {
  Json json = Json::array();
  for (const RandomRequests& entry : workload) {
    Json item = Json::object();
    item["request"] = entry.request;
    item["node"] = node_list_json(entry.nodes, names);
    item["rate"] = rate_text({entry.count, entry.period_us});
    if (entry.from_us != 0) item["from"] = format_duration(entry.from_us);
    if (entry.until_us != names.setup.until_us) item["until"] = format_duration(entry.until_us);
    for (const RandomArgument& argument : entry.arguments)
      item["arguments"][argument.name] = random_argument_json(argument);
    json.push_back(std::move(item));
  }
  return json;
}

}  // namespace netsplit
