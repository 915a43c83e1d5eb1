#include "core/search/sweep/varied_script.h"

#include <algorithm>

#include "core/base/rng.h"
#include "core/run/faults/fault_entries.h"

namespace netsplit::check {
namespace {

constexpr int repeats_max = 2;  // of one fault
constexpr Time nowhere = -1;

bool share_a_node(const std::vector<NodeId>& a, const std::vector<NodeId>& b) {
  return std::any_of(a.begin(), a.end(),
                     [&](NodeId node) { return std::find(b.begin(), b.end(), node) != b.end(); });
}

bool on_same_nodes(const Input& a, const Input& b) {
  return !a.groups.empty() && !b.groups.empty() && share_a_node(a.groups[0], b.groups[0]);
}

// Without two groups it is about all links; a partition and an isolated node are about many.
bool on_same_links(const Input& a, const Input& b) {
  if (a.groups.size() != 2 || b.groups.size() != 2 || b.action == Action::partition) return true;
  return (share_a_node(a.groups[0], b.groups[0]) && share_a_node(a.groups[1], b.groups[1])) ||
         (share_a_node(a.groups[0], b.groups[1]) && share_a_node(a.groups[1], b.groups[0]));
}

// Whether `end` takes back, or sets anew, what `begin` has done.
bool ends(const Input& end, const Input& begin) {
  const auto is = [&](Action first, Action then) {
    return begin.action == first && end.action == then && on_same_nodes(end, begin);
  };
  if (cuts_links(begin.action)) return end.action == Action::heal && on_same_links(end, begin);
  if (begin.action == Action::link) return end.action == Action::link && on_same_links(end, begin);
  return is(Action::pause, Action::resume) || is(Action::crash, Action::restart) ||
         is(Action::wipe, Action::restart) || is(Action::buffer_writes, Action::flush_writes) ||
         is(Action::join, Action::leave) || is(Action::leave, Action::join) ||
         is(Action::clock_drift, Action::clock_drift) || is(Action::clock_ntp, Action::clock_ntp);
}

struct Fault {
  const Input* input;
  std::vector<std::size_t> ended;  // which faults before it this one ends
};

std::vector<Fault> script_faults(const Setup& setup) {
  std::vector<Fault> faults;
  std::vector<bool> lasts;
  for (const Input& input : setup.script) {
    if (input.action == Action::request || input.at_us > setup.until_us) continue;
    Fault fault{&input, {}};
    for (std::size_t i = 0; i < faults.size(); ++i) {
      if (!lasts[i] || !ends(input, *faults[i].input)) continue;
      lasts[i] = false;
      fault.ended.push_back(i);
    }
    faults.push_back(std::move(fault));
    lasts.push_back(true);
  }
  return faults;
}

class Mover {
 public:
  Mover(const FaultPlan& plan, std::uint64_t seed)
      : plan_(plan), little_us_(std::max<Time>(plan.shortest_us / 16, 1)), rng_(seed, 6, 0) {}

  bool one_in(std::uint32_t n) { return rng_.below(n) == 0; }
  Time anywhere() { return rng_.between(0, plan_.storm_us - 1); }

  Time moved(Time at_us) {
    if (one_in(8)) return anywhere();
    if (one_in(4)) return within(at_us);
    const Time by_us = log_uniform(rng_, little_us_, std::max(plan_.storm_us / 8, little_us_));
    return within(one_in(2) ? at_us - by_us : at_us + by_us);
  }
  // Mostly between half of it and twice as long.
  Time stretched(Time lasts_us) {
    if (one_in(8)) return log_uniform(rng_, plan_.shortest_us, plan_.longest_us);
    return std::max<Time>(rng_.between(lasts_us / 2, 2 * lasts_us), 1);
  }

 private:
  Time within(Time at_us) const { return std::clamp<Time>(at_us, 0, plan_.storm_us - 1); }

  const FaultPlan& plan_;
  Time little_us_;
  Rng rng_;
};

}  // namespace

std::vector<Input> varied_script(const Setup& setup, const FaultPlan& plan, std::uint64_t seed) {
  std::vector<Input> script;
  for (const Input& input : setup.script) {
    if (input.action == Action::request) script.push_back(input);
  }
  const std::vector<Fault> faults = script_faults(setup);
  Mover mover(plan, seed);
  for (int round = 0; round <= repeats_max; ++round) {
    // When each fault comes in this round.
    std::vector<Time> at_us;
    for (const Fault& fault : faults) {
      Time begun_us = nowhere;  // the last that it ends, here …
      Time usually_us = 0;      // … and in the scenario
      for (const std::size_t i : fault.ended) {
        begun_us = std::max(begun_us, at_us[i]);
        usually_us = std::max(usually_us, faults[i].input->at_us);
      }
      Time comes_us = nowhere;
      if (begun_us != nowhere) {
        const Time lasts_us = mover.stretched(fault.input->at_us - usually_us);
        comes_us = std::min(begun_us + lasts_us, plan.storm_us);
      } else if (fault.ended.empty() && round == 0) {
        comes_us = mover.moved(fault.input->at_us);
      } else if (fault.ended.empty() && mover.one_in(3)) {
        comes_us = mover.anywhere();
      }
      at_us.push_back(comes_us);
      if (comes_us == nowhere) continue;
      Input input = *fault.input;
      input.at_us = comes_us;
      input.after_step = -1;
      input.by_hand = false;
      script.push_back(std::move(input));
    }
  }
  return script;
}

}  // namespace netsplit::check
