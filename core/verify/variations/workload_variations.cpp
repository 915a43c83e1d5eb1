#include "core/verify/variations/workload_variations.h"

#include <algorithm>
#include <cstddef>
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
#include "core/verify/variations/background_activity.h"

namespace netsplit {
namespace {

using VariationKind = Variation::Kind;
using Consequence = Variation::Consequence;

constexpr std::size_t starts_per_round_max = 40;
constexpr std::size_t distances_max = 48;
constexpr std::int64_t distance_steps_max = 1'000;
constexpr Time usual_fault_us = seconds(60);  // stands in for a fault without a bound

std::vector<Input> requests_of(const Setup& setup) {
  std::vector<Input> requests = setup.script;
  std::erase_if(requests, [](const Input& entry) { return entry.action != Action::request; });
  return requests;
}

NodeId client_of(const Input& request) { return request.groups.front().front(); }

// An offset that decides the order of two steps which would otherwise be simultaneous.
Time margin_us(const Setup& setup) {
  return std::clamp<Time>(check::slowest_link_us(setup) / 10, 1, milliseconds(1));
}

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

// Appends values in an order in which every prefix is spread over the whole range, until `to` is
// full.
void append_spread(const std::set<Time>& values, std::size_t size_max, std::vector<Time>& to) {
  const std::vector<Time> sorted(values.begin(), values.end());
  for (std::size_t parts = 2; parts <= 2 * sorted.size(); parts *= 2) {
    for (std::size_t part = 1; part < parts && to.size() < size_max; part += 2) {
      const Time value = sorted[part * sorted.size() / parts];
      if (std::find(to.begin(), to.end(), value) == to.end()) to.push_back(value);
    }
  }
}

// The delays that put one of the `moved` steps right after one of the `fixed` steps.
std::set<Time> aligning_delays_us(const std::vector<Time>& fixed_us,
                                  const std::vector<Time>& moved_us, Time margin_us) {
  std::set<Time> delays_us;
  for (const Time fixed : fixed_us) {
    for (const Time moved : moved_us) {
      if (fixed >= moved) delays_us.insert(fixed - moved + margin_us);
    }
  }
  return delays_us;
}

// The run lasts as long after its last request as before.
template <class TimeOf>
Setup with_request_times(const Setup& own, TimeOf time_of) {
  Setup setup = own;
  Time delay_us = 0;
  for (Input& entry : setup.script) {
    if (entry.action != Action::request) continue;
    const Time at_us = time_of(entry);
    delay_us = std::max(delay_us, at_us - std::exchange(entry.at_us, at_us));
  }
  sort_by_time(setup.script);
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
      control_(control) {
  find_clients();
  if (clients_.empty()) return;
  const Time first_us = requests_of(own_).front().at_us;
  const Setup idle = without_requests_to(own_, clients_where([](const Client&) { return true; }));
  call_steps_us_ = steps_beyond_us(
      initial, own_, idle, std::max(own_.until_us, first_us + longest_fault_of(scenario)), control);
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

Variation WorkloadVariations::start_time(const std::set<NodeId>& moved, Time delay_max_us) const {
  Variation variation{VariationKind::start_time, phrase("another start time")};
  variation.background = without_requests_to(own_, moved);
  BackgroundActivity background =
      background_activity(initial_, *variation.background, activity_, control_);
  // Code that reads a clock may begin a new minute, hour or day without any timer.
  for (const Time period_us : {hours(24), hours(1), seconds(60)}) {
    if (!activity_.goes_idle && period_us > activity_.affordable_us(20'000)) continue;
    if (reads_clock(initial_, control_)) background.rounds_us.push_back({period_us});
    break;
  }
  const Time first_us = call_steps_us_.front();
  const Time fault_us = longest_fault_of(scenario_);
  std::vector<std::vector<Time>> delays_by_round;
  for (const std::vector<Time>& round_us : background.rounds_us) {
    // A long fault of the calls reaches a round from far before it.
    const Time lead_us = round_us.front() - first_us;
    std::vector<Time>& delays_us = delays_by_round.emplace_back(std::vector<Time>{
        lead_us - fault_us * 9 / 10, round_us.front() - call_steps_us_.back() - margin_us(own_),
        lead_us + margin_us(own_), lead_us - fault_us / 2, lead_us - fault_us / 10});
    append_spread(aligning_delays_us(round_us, call_steps_us_, margin_us(own_)),
                  starts_per_round_max, delays_us);
  }
  for (std::size_t i = 0; i < starts_per_round_max; ++i) {
    for (const std::vector<Time>& delays_us : delays_by_round) {
      if (i < delays_us.size() && delays_us[i] > 0 && delays_us[i] <= delay_max_us)
        add_case(variation, with_delayed_clients(own_, moved, delays_us[i]), own_);
    }
  }
  if (delay_max_us != never_us)
    add_case(variation, with_delayed_clients(own_, moved, delay_max_us), own_);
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
    all.is_irrelevant = !has_stated_time && all.cases.empty() && all.gap.empty() &&
                        is_passive(initial_, *all.background, control_);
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

Time WorkloadVariations::distance_without_overlap_us() const {
  return call_steps_us_.back() - call_steps_us_.front() + margin_us(own_);
}

// An overlap comes first. The next calls follow at once, after any fault, and after each expiry.
std::vector<Time> WorkloadVariations::distances_us(const Exercised& exercised) const {
  const Time margin = margin_us(own_);
  std::set<Time> timers_us;
  for (const auto& [timer, length_us] : exercised.coverage.longest_timers_us) {
    if (length_us < longest_fault_of(scenario_)) timers_us.insert(length_us + length_us / 10);
  }
  std::vector<Time> distances{margin, distance_without_overlap_us(),
                              longest_fault_of(scenario_) + margin};
  if (varied_ == Varied::requests) {
    const Time round_trip_us = 2 * check::slowest_link_us(own_);
    distances = {2 * round_trip_us + margin, 4 * round_trip_us + margin, margin};
  }
  append_spread(timers_us, distances.size() + 4, distances);
  append_spread(aligning_delays_us(call_steps_us_, call_steps_us_, margin), distances_max,
                distances);
  return distances;
}

bool WorkloadVariations::is_service(NodeId node) const {
  const DesignInfo* design = initial_.protocol().design;
  return design != nullptr && design->part_of(initial_.node_role(node)) == nullptr;
}

// It outlasts every fault, but a run can afford to wait for it.
bool WorkloadVariations::is_long_timer(Time length_us) const {
  return length_us >= longest_fault_of(scenario_) &&
         length_us <= activity_.affordable_us(distance_steps_max);
}

// The first call may start a long timer of a service, whose work then meets the second call.
std::vector<Time> WorkloadVariations::distances_to_timers_us(const Exercised& exercised) const {
  const Time fault_us = longest_fault_of(scenario_);
  std::vector<Time> distances;
  for (const auto& [timer, length_us] : exercised.coverage.longest_timers_us) {
    if (is_service(timer.first) && is_long_timer(length_us))
      distances.insert(distances.end(), {length_us, length_us - fault_us * 9 / 10});
  }
  return distances;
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
  request.at_us += delay_us;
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

// A second call may take another path than the first, as after a cache hit. So each kind of client
// also gets the distances that align the steps of its own second call.
Variation WorkloadVariations::aligned_second_call(const std::vector<Time>& distances_us) const {
  Variation variation = second_call(distances_us);
  const Time apart_us = distance_without_overlap_us();
  for (const Input& request : second_requests()) {
    if (!leaves_unstated(caller_of(request), "every")) continue;
    const Setup twice = with_second_call(request, apart_us);
    std::vector<Time> steps_us = steps_beyond_us(initial_, twice, own_, twice.until_us, control_);
    for (Time& step_us : steps_us) step_us -= apart_us;
    std::vector<Time> all_us = distances_us;
    append_spread(aligning_delays_us(call_steps_us_, steps_us, margin_us(own_)),
                  all_us.size() + distances_max, all_us);
    for (const Time distance_us : all_us)
      add_case(variation, with_second_call(request, distance_us), own_);
  }
  return variation;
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
  // The grader's requests form one sequence, and a design has one for each kind of client.
  std::map<std::int32_t, std::set<NodeId>> sequences;
  for (const Client& client : clients_) {
    const std::int32_t role = varied_ == Varied::requests ? 0 : initial_.node_role(client.node);
    if (client.may_respace) sequences[role].insert(client.node);
  }
  // The clients of a group differ only in their numbers, so one of them is moved first.
  std::map<std::int32_t, NodeId> last_of_role;
  for (const Client& client : clients_) last_of_role[initial_.node_role(client.node)] = client.node;
  for (const bool moves_last : {true, false}) {
    for (const Time distance_us : distances_us) {
      for (const auto& [role, nodes] : sequences)
        add_case(variation, with_distance(own_, nodes, distance_us), own_);
      for (const Client& client : clients_) {
        const bool is_last = varied_ != Varied::requests &&
                             last_of_role[initial_.node_role(client.node)] == client.node;
        if (client.may_move && clients_.size() > 1 && is_last == moves_last)
          add_case(variation, with_delayed_clients(own_, {client.node}, distance_us), own_);
      }
    }
  }
  return variation;
}

// A property may be meant only for the calls within one window, so this is an assumption.
Variation WorkloadVariations::call_after_expiry(const Exercised& exercised) const {
  std::set<Time> distances;
  for (const auto& [timer, length_us] : exercised.coverage.longest_timers_us) {
    if (!is_service(timer.first) && is_long_timer(length_us))
      distances.insert(length_us + length_us / 10);
  }
  const std::vector<Time> distances_us(distances.begin(), distances.end());
  Variation variation = second_call(distances_us);
  if (variation.cases.empty()) variation = spacing(distances_us);
  variation.kind = VariationKind::late_call;
  variation.what = phrase("a call after an expiry");
  variation.consequence = Consequence::assumption;
  variation.assumption = phrase("no call comes after an expiry");
  variation.effort = {.cases_with_faults = 1, .faults_per_case = 32, .random_runs = 0};
  return variation;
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
  variation.background = longer;
  variation.cases = {std::move(longer)};
  return variation;
}

std::vector<Variation> WorkloadVariations::others(const Exercised& exercised) const {
  std::vector<Variation> variations;
  if (!clients_.empty()) {
    const std::vector<Time> distances = distances_us(exercised);
    std::vector<Time> with_timers = distances_to_timers_us(exercised);
    with_timers.insert(with_timers.begin(), distances.front());
    with_timers.insert(with_timers.end(), distances.begin() + 1, distances.end());
    variations = {aligned_second_call(with_timers), spacing(distances)};
  }
  if (varied_ == Varied::unstated && declared_design(scenario_, initial_)) {
    if (!activity_.goes_idle) {
      variations.push_back({.kind = VariationKind::long_wait,
                            .what = phrase("a wait of hours or days"),
                            .consequence = Consequence::violation,
                            .effort = {.random_runs = 0},
                            .cases = {own_}});
      variations.push_back(faults_in_late_code());
    }
    if (!clients_.empty()) variations.push_back(call_after_expiry(exercised));
    const Time patience_us = std::max(longest_fault_of(scenario_), seconds(30));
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
  std::erase_if(variations, [](const Variation& one) { return one.cases.empty(); });
  return variations;
}

}  // namespace netsplit
