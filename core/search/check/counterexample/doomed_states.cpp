#include "core/search/check/counterexample/doomed_states.h"

#include <set>
#include <vector>

namespace netsplit::check {
namespace {

WorldModel without_faults(const CheckedProtocol& protocol, const Setup& setup) {
  CheckOptions options;
  options.repeats = 1;
  options.timers_repeat = true;
  return WorldModel::make(protocol, setup, options).value();
}

// Takes what follows a state; not by steps that need never be taken.
template <class Reach>
struct Successors {
  const WorldModel& model;
  const WorldModel::State& from;
  WorldModel::Memory& memory;
  const Reach& reach;

  void operator()(const WorldModel::Successor& made, std::uint64_t /*print*/) const {
    reach(model.successor(from, made, memory));
  }
  void perhaps(const WorldModel::Successor& /*made*/, std::uint64_t /*print*/) const {}
  template <class Print>
  void known(const Print& /*print*/) const {}
};

}  // namespace

DoomedStates::DoomedStates(const CheckedProtocol& protocol, const Setup& setup,
                           const WorldModel& model, std::size_t property)
    : model_(model), property_(property), future_(without_faults(protocol, setup)) {}

bool DoomedStates::has(const WorldModel::State& state) {
  const auto known = known_.find(state.fingerprint());
  if (known != known_.end()) return known->second;
  return known_[state.fingerprint()] = explore(state);
}

bool DoomedStates::explore(const WorldModel::State& state) {
  using State = WorldModel::State;
  std::vector<State> waiting;
  std::set<std::uint64_t> seen;
  const auto reach = [&](const State& next) {
    if (seen.insert(next.fingerprint()).second) waiting.push_back(next);
  };
  reach(future_.adopted(model_, state));
  while (!waiting.empty()) {
    const State next = waiting.back();
    waiting.pop_back();
    future_.absorb(memory_);
    const Verdict& verdict = future_.judge(property_, next, memory_);
    if (verdict.decided && verdict.holds) return false;
    was_unsure_ = was_unsure_ || !verdict.decided || seen.size() > states_max;
    const Successors<decltype(reach)> successors{future_, next, memory_, reach};
    was_unsure_ = was_unsure_ || !future_.next(next, successors, memory_);
    if (was_unsure_) return false;
  }
  // A handler that reads a clock may do something else once time has passed.
  future_.absorb(memory_);
  was_unsure_ = future_.has_read_clock();
  return !was_unsure_;
}

}  // namespace netsplit::check
