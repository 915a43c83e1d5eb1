#include "core/run/random_requests.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/rng.h"
#include "core/run/latency.h"

namespace netsplit {
namespace {

constexpr std::uint32_t workload_stream = 10;

bool is_earlier(const Input& a, const Input& b) { return a.at_us < b.at_us; }

template <class Item>
const Item& any_of_items(const std::vector<Item>& items, Rng& rng) {
  return items[rng.below(static_cast<std::uint32_t>(items.size()))];
}

void draw_requests(const RandomRequests& entry, Rng rng, std::vector<Input>& requests) {
  const Latency interval{LatencyModel::exponential, 0, entry.period_us / entry.count};
  Time at_us = entry.from_us + draw_latency(interval, rng);
  for (std::int64_t drawn = 0; at_us < entry.until_us; ++drawn) {
    Input request = on_nodes(Action::request, at_us, {any_of_items(entry.nodes, rng)});
    request.name = entry.request;
    for (const RandomArgument& argument : entry.arguments)
      request.arguments.emplace_back(argument.name, draw_argument(argument, drawn, rng));
    requests.push_back(std::move(request));
    at_us += draw_latency(interval, rng);
  }
}

std::vector<Input> drawn_requests(const Setup& setup) {
  std::vector<Input> requests;
  for (std::uint32_t i = 0; i < setup.workload.size(); ++i)
    draw_requests(setup.workload[i], Rng(setup.seed, workload_stream, i), requests);
  std::stable_sort(requests.begin(), requests.end(), is_earlier);
  return requests;
}

// At equal times, the listed entries come first.
std::vector<Input> merged_by_time(const std::vector<Input>& listed,
                                  const std::vector<Input>& drawn) {
  std::vector<Input> schedule(listed.size() + drawn.size());
  std::merge(listed.begin(), listed.end(), drawn.begin(), drawn.end(), schedule.begin(),
             is_earlier);
  return schedule;
}

}  // namespace

std::string draw_argument(const RandomArgument& argument, std::int64_t requests_before, Rng& rng) {
  if (argument.kind == RandomArgument::Kind::one_of) return any_of_items(argument.values, rng);
  return std::to_string(argument.kind == RandomArgument::Kind::range
                            ? rng.between(argument.low, argument.high)
                            : argument.low + requests_before);
}

std::int64_t mean_request_count(const RandomRequests& entry) {
  return (entry.until_us - entry.from_us) / (entry.period_us / entry.count);
}

Status set_until(Setup& setup, Time until_us) {
  if (std::optional<std::vector<Input>> listed = listed_entries(setup)) {
    std::vector<RandomRequests> workload = setup.workload;
    std::int64_t count = 0;
    for (RandomRequests& entry : workload) {
      if (entry.until_us == setup.until_us) entry.until_us = std::max(until_us, entry.from_us);
      count += mean_request_count(entry);
    }
    if (count > random_requests_max) {
      return Error{"the workload would have about " + std::to_string(count) +
                   " requests; expected at most " + std::to_string(random_requests_max)};
    }
    setup.workload = std::move(workload);
    set_schedule(setup, std::move(*listed));
  }
  setup.until_us = until_us;
  return Done{};
}

void set_schedule(Setup& setup, std::vector<Input> listed) {
  std::stable_sort(listed.begin(), listed.end(), is_earlier);
  setup.script =
      setup.workload.empty() ? std::move(listed) : merged_by_time(listed, drawn_requests(setup));
}

std::optional<std::vector<Input>> listed_entries(const Setup& setup) {
  if (setup.workload.empty()) return std::nullopt;
  const std::vector<Input> drawn = drawn_requests(setup);
  std::vector<Input> listed;
  auto next = drawn.begin();
  for (const Input& entry : setup.script) {
    if (next != drawn.end() && entry == *next)
      ++next;
    else
      listed.push_back(entry);
  }
  if (next != drawn.end() || merged_by_time(listed, drawn) != setup.script) return std::nullopt;
  return listed;
}

void set_seed(Setup& setup, std::uint64_t seed) {
  std::optional<std::vector<Input>> listed = listed_entries(setup);
  setup.seed = seed;
  if (listed)
    set_schedule(setup, std::move(*listed));
  else
    setup.workload.clear();
}

}  // namespace netsplit
