#include "core/script/surroundings.h"

#include <mutex>
#include <set>
#include <type_traits>
#include <utility>

#include "core/base/call_fields.h"
#include "core/script/warnings.h"

namespace netsplit::script {
namespace {

template <class T>
std::vector<T> kept_of(const AppendLog<T, 64>& log) {
  std::vector<T> all;
  all.reserve(static_cast<std::size_t>(log.size() - log.first()));
  for (std::int64_t i = log.first(); i < log.size(); ++i) all.push_back(log[i]);
  return all;
}

template <auto method, class... Arguments>
std::uint32_t result_of(ScriptContext& context, Arguments... arguments) {
  if constexpr (std::is_void_v<decltype((context.*method)(arguments...))>) {
    (context.*method)(std::move(arguments)...);
    return 0;
  } else {
    return (context.*method)(std::move(arguments)...);
  }
}

}  // namespace

template <auto method, class... Arguments>
std::uint32_t EngineSurroundings::perform(Arguments... arguments) {
  if (!in_routine()) return result_of<method>(*context_, std::move(arguments)...);
  const std::size_t index = routine_->steps.size();
  Routine::Step& step = routine_->steps.emplace_back();
  step.perform = [... kept = std::move(arguments)](ScriptContext& context) {
    return result_of<method>(context, kept...);
  };
  const std::vector<std::uint32_t>& performed = routine_->performed;
  step.result = index < performed.size() ? performed[index] : step.perform(*context_);
  return step.result;
}

std::string EngineSurroundings::name(NodeId id) {
  return topology_ != nullptr ? topology_->name(id) : name_of(id, names_);
}

const Parameters& EngineSurroundings::params() {
  return view_ != nullptr ? *static_cast<const Parameters*>(view_->params()) : context_->params();
}

void EngineSurroundings::warn(const Fault& warning) {
  if (params().warnings != nullptr) params().warnings->add(warning);
}

void EngineSurroundings::refute_warning(const std::string& text) {
  if (params().warnings != nullptr) params().warnings->refute(text);
}

void EngineSurroundings::observe(const Observation& observation) {
  if (observation.kind == Observation::Kind::call_number_read && routine_ != nullptr)
    routine_->reads_call_number = true;
  if (observation.kind == Observation::Kind::saving_may_matter && params().warnings != nullptr)
    params().warnings->saving_may_matter = true;
  if (observation.kind == Observation::Kind::failure_unhandled && context_ != nullptr &&
      params().restart_after_us)
    perform<&ScriptContext::crash>(*params().restart_after_us);
  if (in_routine()) routine_->observations.push_back(observation);
  notify_probe(context_ != nullptr ? context_->self() : nobody, observation);
}

std::optional<std::string> EngineSurroundings::reference_outcome(const std::string& key) {
  ReferenceRuns* runs = params().references;
  if (runs == nullptr || missing_run_ == nullptr) return std::nullopt;
  const std::lock_guard lock(runs->guard);
  const auto known = runs->outcomes.find(key);
  if (known != runs->outcomes.end()) return known->second;
  *missing_run_ = key;
  return std::nullopt;
}

Time EngineSurroundings::wall_clock() {
  observe({Observation::Kind::wall_clock_read});
  return no_routine().wall_clock();
}

void EngineSurroundings::print(const std::string& line) {
  constexpr std::size_t output_bytes_max = 4'000;
  if (routine_ == nullptr) return;
  routine_->repeats = false;
  observe({.kind = Observation::Kind::line_printed, .text = line});
  std::string& output = routine_->output;
  if (output.size() > output_bytes_max) return;
  output += line + "\n";
  if (output.size() > output_bytes_max) output += "(further output of this handler is left out)\n";
}

void EngineSurroundings::send(NodeId to, Event message) {
  if (in_routine()) {
    routine_->held_bytes += message.content.bytes.size();
    routine_->steps.push_back({nullptr, to, message});
    if (routine_->steps.size() <= routine_->performed.size()) return;
  }
  context_->send(to, std::move(message));
}

void EngineSurroundings::set_timer(Event timer, Time low_us, Time high_us) {
  constexpr void (ScriptContext::*set_in_window)(Event, Time, Time) = &ScriptContext::set_timer;
  if (in_routine()) routine_->held_bytes += timer.content.bytes.capacity();
  // The timeout of an awaited call names its request, and a sleep does not.
  const std::string& fields = timer.content.bytes;
  const bool is_timeout = fields.contains(call_fields::wait) && fields.contains("request");
  observe({is_timeout ? Observation::Kind::timeout_set : Observation::Kind::timer_set, nobody,
           timer.kind, high_us});
  perform<set_in_window>(std::move(timer), low_us, high_us);
}

void EngineSurroundings::cancel_timer(Event timer) {
  if (in_routine()) routine_->held_bytes += timer.content.bytes.capacity();
  perform<&ScriptContext::cancel_timer>(std::move(timer));
}

std::uint32_t EngineSurroundings::choose(std::uint32_t n) {
  return perform<&ScriptContext::choose>(n);
}
bool EngineSurroundings::chance(std::int64_t ppm) {
  return perform<&ScriptContext::chance>(ppm) != 0;
}
void EngineSurroundings::work(Time duration_us) { perform<&ScriptContext::work>(duration_us); }
void EngineSurroundings::sync() { perform<&ScriptContext::sync>(); }
void EngineSurroundings::establish(const Fact& fact) { perform<&ScriptContext::establish>(fact); }
void EngineSurroundings::took_effect(NodeId client, std::int64_t key) {
  perform<&ScriptContext::took_effect>(client, key);
}
std::uint32_t EngineSurroundings::invoke(const Operation& operation) {
  return perform<&ScriptContext::invoke>(operation);
}

void EngineSurroundings::complete(std::uint32_t number, Outcome outcome, std::int64_t result) {
  if (outcome == Outcome::ok) observe({Observation::Kind::operation_succeeded});
  perform<&ScriptContext::complete>(number, outcome, result);
}

const Node& EngineSurroundings::state(NodeId id) {
  const Node& node = *static_cast<const Node*>(view_->state(id));
  if (read_ != nullptr && id != read_->own) read_->roles |= Reading::role_of(node);
  return node;
}

Condition EngineSurroundings::condition(NodeId id) {
  if (is_model_state()) read_->conditions_of |= std::uint64_t{1} << id.value;
  return view(Reading::conditions).condition(id);
}

std::vector<OperationRecord> EngineSurroundings::history() {
  return kept_of(view(Reading::history).history());
}

std::vector<EstablishedFact> EngineSurroundings::facts(const std::string& name) {
  return kept_of(view(Reading::facts_named(name)).facts().of(name));
}

std::vector<EstablishedFact> EngineSurroundings::contradiction(const std::string& name) {
  const Facts::Contradiction* found = view(Reading::contradictions).facts().contradiction(name);
  if (found == nullptr) return {};
  return {found->first, found->second};
}

std::vector<MessageInFlight> EngineSurroundings::messages() {
  std::vector<MessageInFlight> all;
  view(Reading::fleeting).each_message([&](NodeId from, NodeId to, const void* content) {
    all.push_back({from, to, *static_cast<const Event*>(content)});
  });
  return all;
}

std::string_view lasting_text(std::string_view text) {
  static std::mutex mutex;
  static std::set<std::string, std::less<>> texts;
  const std::lock_guard lock(mutex);
  const auto found = texts.find(text);
  return found != texts.end() ? *found : *texts.emplace(text).first;
}

}  // namespace netsplit::script
