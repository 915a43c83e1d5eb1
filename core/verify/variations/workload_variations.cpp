#include "core/verify/variations/workload_variations.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "core/run/faults/fault_entries.h"
#include "core/scenario/registry.h"
#include "core/search/sweep/fault_injection.h"
#include "core/sim/activity/repetition.h"
#include "core/verify/findings/fault_address.h"
#include "core/verify/variations/assumption_variations.h"

namespace netsplit {
namespace {

using VariationKind = Variation::Kind;
using Consequence = Variation::Consequence;

constexpr std::size_t deadlines_per_call_max = 6;
constexpr std::size_t distances_max = 48;
constexpr std::int64_t unfired_timer_steps_max = 1'000;
constexpr std::int64_t stored_deadline_steps_max = 20'000;
constexpr Time usual_fault_us = seconds(60);  // stands in for a fault without a bound

std::vector<Input> requests_of(const Setup& setup) {
  std::vector<Input> requests = setup.script;
  std::erase_if(requests, [](const Input& entry) { return entry.action != Action::request; });
  return requests;
}

NodeId client_of(const Input& request) { return request.groups.front().front(); }

Time longest_fault_of(const Scenario& scenario) {
  if (!scenario.fault_model) return usual_fault_us;
  Time longest_us = 0;
  for (const check::FaultKind kind :
       {check::FaultKind::reorder, check::FaultKind::pause, check::FaultKind::crash}) {
    if (scenario.fault_model->allows(kind)) {
      longest_us = std::max(
          longest_us, scenario.fault_model->bounds(kind).max_duration_us.value_or(usual_fault_us));
    }
  }
  return std::min(longest_us, check::fault_length_max_us);
}

Time first_call_us(const Setup& setup, const std::set<NodeId>& clients) {
  const std::vector<Input> requests = requests_of(setup);
  return std::find_if(requests.begin(), requests.end(),
                      [&](const Input& request) { return clients.contains(client_of(request)); })
      ->at_us;
}

// The run lasts as long after its last request as before.
template <class TimeOf>
Setup with_request_times(const Setup& own, TimeOf time_of) {
  Setup setup = own;
  Time delay_us = 0;
  for (Input& entry : setup.script) {
    if (entry.action != Action::request) continue;
    const Time at_us = std::min(time_of(entry), check::search_end_max_us);
    delay_us = std::max(delay_us, at_us - std::exchange(entry.at_us, at_us));
  }
  check::sort_by_time(setup.script);
  setup.until_us += delay_us;
  return setup;
}

Setup with_delayed_clients(const Setup& own, const std::set<NodeId>& clients, Time delay_us) {
  return with_request_times(own, [&](const Input& request) {
    return request.at_us + (clients.contains(client_of(request)) ? delay_us : 0);
  });
}

// These clients make their calls in rounds that are `distance_us` apart.
Setup with_distance(const Setup& own, const std::set<NodeId>& clients, Time distance_us) {
  std::set<Time> rounds_us;
  for (const Input& request : requests_of(own)) {
    if (clients.contains(client_of(request))) rounds_us.insert(request.at_us);
  }
  return with_request_times(own, [&](const Input& request) {
    if (!clients.contains(client_of(request))) return request.at_us;
    const auto round = std::distance(rounds_us.begin(), rounds_us.find(request.at_us));
    return *rounds_us.begin() + round * distance_us;
  });
}

void add_case(Variation& variation, Setup setup, const Setup& own) {
  std::vector<Setup>& cases = variation.cases;
  if (setup.script != own.script && setup.until_us < start_time_max_us &&
      std::find(cases.begin(), cases.end(), setup) == cases.end())
    cases.push_back(std::move(setup));
}

std::optional<check::FaultModel> with_only_delays(const std::optional<check::FaultModel>& given) {
  const check::FaultModel model = given.value_or(check::default_fault_model());
  constexpr check::FaultKind delay = check::FaultKind::reorder;
  if (!model.allows(delay)) return given;
  check::FaultModel delays;
  delays.kinds[static_cast<std::size_t>(delay)] = model.bounds(delay);
  return delays;
}

bool reads_clock(const Session& initial, const SearchControl& control) {
  const std::unique_ptr<Session> run = initial.clone();
  return finish_run(*run, control) && check::has_read_clock(*run);
}

// Zero if every call in the script's own code states its timeout.
Time used_default_timeout_us(const Exercised& exercised) {
  Time timeout_us = 0;
  for (const auto& [site, call] : exercised.coverage.calls) {
    if (site.first != 0) timeout_us = std::max(timeout_us, call.default_timeout_us);
  }
  return timeout_us;
}

}  // namespace

WorkloadVariations::WorkloadVariations(const Scenario& scenario, Varied varied,
                                       const Session& initial, const check::Activity& activity,
                                       const SearchControl& control)
    : scenario_(scenario),
      own_(scenario.setup),
      varied_(varied),
      initial_(initial),
      activity_(activity),
      control_(control),
      scale_{std::clamp<Time>(check::slowest_link_us(own_) / 10, 1, milliseconds(1)),
             longest_fault_of(scenario)} {
  find_clients();
  if (clients_.empty()) return;
  // A system that goes idle takes no steps while it waits.
  const Time reach_us =
      reachable_us(activity.goes_idle ? check::Activity() : activity, stored_deadline_steps_max);
  for (const LongTimer& stored : stored_deadlines(own_)) {
    if (stored.length_us <= reach_us) stored_lengths_us_.push_back(stored.length_us);
  }
  const Time first_us = requests_of(own_).front().at_us;
  const Setup idle = with_delayed_clients(own_, clients_where([](const Client&) { return true; }),
                                          check::search_end_max_us);
  call_steps_us_ = steps_beyond_us(initial, own_, idle,
                                   {std::max(own_.until_us, first_us + scale_.fault_us)}, control);
  if (call_steps_us_.empty() || call_steps_us_.front() > first_us)
    call_steps_us_.insert(call_steps_us_.begin(), first_us);
}

void WorkloadVariations::find_clients() {
  if (!own_.workload.empty() || varied_ == Varied::nothing) return;
  std::set<NodeId> nodes;
  for (const Input& request : requests_of(own_)) nodes.insert(client_of(request));
  if (varied_ == Varied::requests) {
    for (const NodeId node : nodes) clients_.push_back({node, true, true});
    return;
  }
  const std::optional<Scenario> declared = declared_design(scenario_, initial_);
  const DesignInfo* design = initial_.protocol().design;
  if (!declared || !leaves_unstated(*design, "script") ||
      requests_of(declared->setup) != requests_of(own_))
    return;
  for (const NodeId node : nodes) {
    const DesignInfo::Part* part = design->part_of(initial_.node_role(node));
    if (part == nullptr) continue;
    clients_.push_back({node, leaves_unstated(*part, "at"), leaves_unstated(*part, "every"),
                        leaves_unstated(*part, "calls"), part->start_range_us});
  }
}

std::set<NodeId> WorkloadVariations::clients_where(bool (*test)(const Client&)) const {
  std::set<NodeId> nodes;
  for (const Client& client : clients_) {
    if (test(client)) nodes.insert(client.node);
  }
  return nodes;
}

// A call is taken to have the steps of all calls, from its own time on.
MovedCalls WorkloadVariations::moved_from(Time first_us, MovedCalls::Move move) const {
  std::vector<Time> steps_us = call_steps_us_;
  for (Time& step_us : steps_us) step_us += first_us - call_steps_us_.front();
  return {std::move(move), std::move(steps_us), scale_};
}

MovedCalls WorkloadVariations::moved_clients(const std::set<NodeId>& nodes) const {
  return moved_from(first_call_us(own_, nodes), [this, nodes](Time delay_us) {
    return with_delayed_clients(own_, nodes, delay_us);
  });
}

Variation WorkloadVariations::start_time(const std::set<NodeId>& moved, Time delay_max_us) const {
  Variation variation{VariationKind::start_time, phrase("another start time")};
  MovedCalls calls = moved_clients(moved);
  variation.backgrounds = {calls.background()};
  BackgroundActivity background =
      background_activity(initial_, calls.background(), activity_, control_);
  for (const Time length_us : stored_lengths_us_) {
    std::vector<Deadline>& all = background.deadlines;
    all.insert(all.begin(), deadline_at(length_us, own_))->is_stored = true;
  }
  // Code that reads a clock may begin a new minute, hour or day without any timer.
  for (const Time period_us : {hours(24), hours(1), seconds(60)}) {
    if (!activity_.goes_idle && period_us > activity_.affordable_us(20'000)) continue;
    if (reads_clock(initial_, control_)) background.deadlines.push_back({{period_us}});
    break;
  }
  calls.find_other_paths(initial_, background.deadlines, control_);
  for (const Time delay_us : calls.racing_delays_us(background.deadlines)) {
    if (delay_us <= delay_max_us) add_case(variation, calls.delayed_by(delay_us), own_);
  }
  if (delay_max_us != never_us) add_case(variation, calls.delayed_by(delay_max_us), own_);
  if (background.unreached_timer_us > 0 && background.unreached_timer_us <= delay_max_us) {
    variation.gap = phrase("a start near the {} timer, which takes too many steps to reach",
                           {format_duration(background.unreached_timer_us)});
  }
  return variation;
}

std::vector<Variation> WorkloadVariations::start_times() const {
  std::vector<Variation> variations;
  const std::set<NodeId> movable = clients_where([](const Client& one) { return one.may_move; });
  if (!movable.empty()) {
    Variation& all = variations.emplace_back(start_time(movable, never_us));
    const bool has_stated_time =
        movable.size() < clients_.size() || requests_of(own_).size() < own_.script.size();
    all.consequence = has_stated_time && varied_ == Varied::unstated ? Consequence::workload
                                                                     : Consequence::violation;
    if (varied_ == Varied::requests) all.effort = {0, 0, 0};
    all.statement = "Client.with({ at: \"100ms\" })";
    all.is_irrelevant = !has_stated_time && all.cases.empty() && all.gap.empty();
  }
  // Each client starts anywhere in its range, and so do the clients with one range together.
  std::map<Time, std::set<NodeId>> by_range;
  for (const Client& client : clients_) {
    if (client.start_range_us > 0) by_range[client.start_range_us].insert(client.node);
  }
  for (const auto& [range_us, nodes] : by_range) {
    std::set<std::set<NodeId>> groups{nodes};
    for (const NodeId node : nodes) groups.insert({node});
    for (const std::set<NodeId>& group : groups) {
      Variation& ranged = variations.emplace_back(start_time(group, range_us));
      ranged.consequence = Consequence::violation;
      ranged.what = group.size() > 1 ? phrase("other start times in the stated range")
                                     : phrase("other start times of {} in its range",
                                              {initial_.node_name(*group.begin())});
    }
  }
  return variations;
}

// An overlap comes first. The next calls follow at once, and after any fault.
std::vector<Time> WorkloadVariations::near_distances_us() const {
  const auto [margin_us, fault_us] = scale_;
  std::vector<Time> distances{margin_us, call_steps_us_.back() - call_steps_us_.front() + margin_us,
                              fault_us + margin_us};
  if (varied_ == Varied::requests) {
    const Time round_trip_us = 2 * check::slowest_link_us(own_);
    distances = {2 * round_trip_us + margin_us, 4 * round_trip_us + margin_us, margin_us};
  }
  append_spread(aligning_delays_us(call_steps_us_, call_steps_us_, margin_us), distances_max,
                distances);
  return distances;
}

// A property may be meant only for the calls before such an expiry, which no fault outlasts.
bool WorkloadVariations::is_long_expiry(NodeId node, Time length_us) const {
  const DesignInfo* design = initial_.protocol().design;
  return varied_ == Varied::unstated && length_us > 0 && length_us >= scale_.fault_us &&
         (node == nobody || design->part_of(initial_.node_role(node)) != nullptr);
}

// The deadlines are those that the other calls set or meet, those that only a fault lets fire,
// and those that the code stores.
void WorkloadVariations::add_late_call(VariationKind kind, MovedCalls calls,
                                       const Exercised& exercised) {
  std::vector<Deadline> deadlines =
      background_activity(initial_, calls.background(), activity_, control_).deadlines;
  std::erase_if(deadlines, [](const Deadline& one) { return one.is_scheduled; });
  deadlines.resize(std::min(deadlines.size(), deadlines_per_call_max));
  std::vector<Deadline> unfired;
  // Any step of the calls may have set or renewed the deadline.
  const auto add_unfired = [&](NodeId node, Time length_us) {
    Deadline& added = unfired.emplace_back(
        deadline_at(call_steps_us_.front() + length_us, own_, node, length_us));
    added.is_stored = node == nobody;
    added.steps_us.push_back(std::max(added.steps_us.back(), call_steps_us_.back() + length_us));
  };
  for (const auto& [timer, length_us] : exercised.coverage.longest_timers_us) {
    const auto is_same = [&, timer = timer](const Deadline& one) {
      return one.node == timer.first && fuzz::timer_size_class(one.length_us) == timer.second;
    };
    if (length_us <= activity_.affordable_us(unfired_timer_steps_max) &&
        std::none_of(deadlines.begin(), deadlines.end(), is_same))
      add_unfired(timer.first, length_us);
  }
  for (const Time length_us : stored_lengths_us_) add_unfired(nobody, length_us);
  std::stable_sort(unfired.begin(), unfired.end(),
                   [](const Deadline& a, const Deadline& b) { return a.length_us > b.length_us; });
  unfired.resize(std::min(unfired.size(), deadlines_per_call_max));
  deadlines.insert(deadlines.begin(), unfired.begin(), unfired.end());
  deadlines.push_back({call_steps_us_});  // a call may take another path after the other calls
  calls.find_other_paths(initial_, deadlines, control_);
  late_calls_.push_back({kind, std::move(calls), std::move(deadlines)});
}

// The clients of a group differ only in their numbers, so one of them stands for all.
void WorkloadVariations::find_late_calls(const Exercised& exercised) {
  for (const Input& request : second_requests()) {
    if (!leaves_unstated(caller_of(request), "every")) continue;
    const auto again = [this, request](Time delay_us) {
      return with_second_call(request, delay_us);
    };
    add_late_call(VariationKind::second_call, moved_from(request.at_us, again), exercised);
  }
  for (const std::set<NodeId>& nodes : sequences()) {
    MovedCalls later = moved_from(first_call_us(own_, nodes), [this, nodes](Time distance_us) {
      return with_distance(own_, nodes, distance_us);
    });
    if (later.background().script != own_.script)
      add_late_call(VariationKind::spacing, std::move(later), exercised);
  }
  for (const Client& client : clients_) {
    if (client.may_move && clients_.size() > 1 && is_last_of_role(client))
      add_late_call(VariationKind::spacing, moved_clients({client.node}), exercised);
  }
}

// Adds the cases in which the calls of this kind race with the deadlines that pass the test.
template <class Test>
void WorkloadVariations::add_races(Variation& variation, VariationKind kind, Test test) const {
  std::vector<std::pair<const MovedCalls*, std::vector<Time>>> delays_by_call;
  std::size_t longest = 0;
  for (const LateCall& late : late_calls_) {
    if (late.kind != kind) continue;
    std::vector<Deadline> deadlines;
    std::copy_if(late.deadlines.begin(), late.deadlines.end(), std::back_inserter(deadlines), test);
    variation.backgrounds.push_back(late.calls.background());
    std::vector<Time> delays_us = late.calls.delays_after_us(deadlines);
    for (const Time delay_us : late.calls.racing_delays_us(deadlines))
      delays_us.push_back(delay_us);
    longest = std::max(longest, delays_us.size());
    delays_by_call.emplace_back(&late.calls, std::move(delays_us));
  }
  for (std::size_t i = 0; i < longest; ++i) {
    for (const auto& [calls, delays_us] : delays_by_call) {
      if (i < delays_us.size()) add_case(variation, calls->delayed_by(delays_us[i]), own_);
    }
  }
}

// The first few races join the cases that get faults.
Variation WorkloadVariations::with_races(Variation variation) const {
  constexpr std::ptrdiff_t leading_near_cases = 3;
  constexpr std::ptrdiff_t leading_races = 6;
  std::vector<Setup>& cases = variation.cases;
  const std::ptrdiff_t near_cases = std::ssize(cases);
  add_races(variation, variation.kind,
            [this](const Deadline& one) { return !is_long_expiry(one.node, one.length_us); });
  std::rotate(cases.begin() + std::min(near_cases, leading_near_cases), cases.begin() + near_cases,
              cases.begin() + std::min(near_cases + leading_races, std::ssize(cases)));
  return variation;
}

// One request for each kind of client that may call again. It has the time of the first call.
std::vector<Input> WorkloadVariations::second_requests() const {
  // The clients of a group are alike, and number their calls together.
  std::map<std::int32_t, std::pair<Input, std::int64_t>> by_role;
  const std::set<NodeId> clients = clients_where([](const Client& one) { return one.may_repeat; });
  for (const Input& request : requests_of(own_)) {
    if (!clients.contains(client_of(request))) continue;
    ++by_role.try_emplace(initial_.node_role(client_of(request)), request, 0).first->second.second;
  }
  std::vector<Input> requests;
  for (const auto& [role, calls] : by_role)
    requests.emplace_back(calls.first).arguments.front().second = std::to_string(calls.second + 1);
  return requests;
}

const DesignInfo::Part& WorkloadVariations::caller_of(const Input& request) const {
  return *initial_.protocol().design->part_of(initial_.node_role(client_of(request)));
}

// A stated interval between the calls takes precedence over `distance_us`.
Setup WorkloadVariations::with_second_call(Input request, Time distance_us) const {
  const DesignInfo::Part& caller = caller_of(request);
  const Time delay_us = leaves_unstated(caller, "every") ? distance_us : caller.call_interval_us;
  request.at_us = std::min(request.at_us + delay_us, check::search_end_max_us);
  Setup setup = own_;
  setup.until_us += delay_us;
  check::insert_by_time(setup.script, std::move(request));
  return setup;
}

Variation WorkloadVariations::second_call(const std::vector<Time>& distances_us) const {
  Variation variation{VariationKind::second_call, phrase("a second call"),
                      "Client.with({ calls: 2 })", Consequence::workload};
  variation.statement = "Client.with({ calls: 1 })";
  const std::vector<Input> requests = second_requests();
  for (const Time distance_us : distances_us) {
    for (const Input& request : requests)
      add_case(variation, with_second_call(request, distance_us), own_);
  }
  return variation;
}

// The grader's requests form one sequence, and a design has one for each kind of client.
std::vector<std::set<NodeId>> WorkloadVariations::sequences() const {
  std::map<std::int32_t, std::set<NodeId>> by_role;
  for (const Client& client : clients_) {
    const std::int32_t role = varied_ == Varied::requests ? 0 : initial_.node_role(client.node);
    if (client.may_respace) by_role[role].insert(client.node);
  }
  std::vector<std::set<NodeId>> all;
  all.reserve(all.size() + by_role.size());
  for (auto& [role, nodes] : by_role) all.push_back(std::move(nodes));
  return all;
}

bool WorkloadVariations::is_last_of_role(const Client& client) const {
  const auto is_later_peer = [&](const Client& other) {
    return other.node > client.node &&
           initial_.node_role(other.node) == initial_.node_role(client.node);
  };
  return varied_ != Varied::requests &&
         std::none_of(clients_.begin(), clients_.end(), is_later_peer);
}

Variation WorkloadVariations::spacing(const std::vector<Time>& distances_us) const {
  Variation variation{VariationKind::spacing,
                      phrase("calls at other distances"),
                      {},
                      varied_ == Varied::requests ? Consequence::violation : Consequence::workload};
  variation.statement = "Client.with({ at: …, every: … })";
  if (varied_ == Varied::requests) {
    // The grader has few runs, and delays decide the order of requests that are close together.
    variation.effort = {.faults_per_case = 130, .random_runs = 0};
    variation.fault_model = with_only_delays(scenario_.fault_model);
  }
  for (const bool moves_last : {true, false}) {
    for (const Time distance_us : distances_us) {
      for (const std::set<NodeId>& nodes : sequences())
        add_case(variation, with_distance(own_, nodes, distance_us), own_);
      for (const Client& client : clients_) {
        if (client.may_move && clients_.size() > 1 && is_last_of_role(client) == moves_last)
          add_case(variation, with_delayed_clients(own_, {client.node}, distance_us), own_);
      }
    }
  }
  return variation;
}

// A failure after the expiry names an assumption. A failure only during the expiry is a race.
void WorkloadVariations::add_calls_at_expiry(const LongTimer& expiry,
                                             std::vector<Variation>& variations) const {
  Variation late{.kind = VariationKind::late_call,
                 .what = phrase("a call after {}", {expiry.name}),
                 .assumption = phrase("no call comes after {}", {expiry.name}),
                 .statement = "Client.with({ calls: …, at: …, every: … })",
                 .effort = {.cases_with_faults = 1, .faults_per_case = 32, .random_runs = 0},
                 .deadline_us = expiry.length_us};
  Variation race = late;
  race.what = phrase("a call that races with {}", {expiry.name});
  race.consequence = Consequence::workload;
  if (expiry.node == nobody) race.effort = {.cases_with_faults = 4, .random_runs = 0};
  for (const VariationKind kind : {VariationKind::second_call, VariationKind::spacing}) {
    add_races(race, kind, [&](const Deadline& one) {
      return one.node == expiry.node &&
             fuzz::timer_size_class(one.length_us) == fuzz::timer_size_class(expiry.length_us);
    });
  }
  if (race.cases.empty()) {  // no run can afford to wait for it
    race.gap =
        phrase("a call near {}, which is too far ahead; shorten that deadline", {expiry.name});
    if (expiry.node == nobody && !late_calls_.empty()) variations.push_back(std::move(race));
    return;
  }
  late.backgrounds = race.backgrounds;
  for (const LateCall& call : late_calls_)
    add_case(late, call.calls.delayed_by(expiry.length_us + expiry.length_us / 10), own_);
  variations.push_back(std::move(late));
  variations.push_back(std::move(race));
}

// The single faults of the scenario end before a deadline of days, and so miss the code behind it.
Variation WorkloadVariations::faults_in_late_code() const {
  Variation variation{.kind = VariationKind::long_wait,
                      .what = phrase("faults in the code that first runs after a long wait"),
                      .consequence = Consequence::violation,
                      .effort = {.random_runs = 0}};
  const std::set<Time> times_us = new_message_times_us(initial_, control_);
  const auto late = times_us.upper_bound(activity_.end_us);
  if (late == times_us.end()) return variation;
  Setup longer = own_;
  longer.until_us += *times_us.rbegin();
  if (longer.until_us > check::search_end_max_us) return variation;
  variation.first_fault_us = *late;
  variation.backgrounds = {longer};
  variation.cases = {std::move(longer)};
  return variation;
}

std::vector<Variation> WorkloadVariations::others(const Exercised& exercised) {
  std::vector<Variation> variations;
  if (!clients_.empty() && !std::exchange(has_moved_calls_, true)) {
    find_late_calls(exercised);
    const std::vector<Time> distances = near_distances_us();
    variations = {with_races(second_call(distances)), with_races(spacing(distances))};
  }
  if (varied_ == Varied::unstated && declared_design(scenario_, initial_)) {
    if (!activity_.goes_idle) {
      variations.push_back({.kind = VariationKind::long_wait,
                            .what = phrase("a wait of hours or days"),
                            .consequence = Consequence::violation,
                            .effort = {.random_runs = 0},
                            .cases = {own_},
                            .is_forecast = true});
      variations.push_back(faults_in_late_code());
    }
    for (const LongTimer& timer : long_timers(exercised, scale_.fault_us)) {
      if (is_long_expiry(timer.node, timer.length_us)) add_calls_at_expiry(timer, variations);
    }
    const Time patience_us = std::max(scale_.fault_us, seconds(30));
    if (const Time default_us = used_default_timeout_us(exercised); default_us > 0) {
      const std::string timeout = "\"" + format_duration(patience_us) + "\"";
      variations.push_back({.kind = VariationKind::timeout,
                            .what = phrase("a caller that waits longer"),
                            .setting = "{ timeout: " + timeout + " }",
                            .consequence = Consequence::workload,
                            .statement = "{ timeout: \"" + format_duration(default_us) + "\" }",
                            .cases = {with_default(own_, "timeout", timeout)}});
    }
  }
  std::erase_if(variations,
                [](const Variation& one) { return one.cases.empty() && one.gap.empty(); });
  return variations;
}

}  // namespace netsplit
