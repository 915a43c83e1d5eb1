#include "core/search/sweep/fault_injection.h"

#include <algorithm>
#include <bit>
#include <set>

#include "core/run/faults/fault_entries.h"
#include "core/run/random_requests.h"
#include "core/search/sweep/varied_script.h"

namespace netsplit::check {
namespace {

constexpr std::uint32_t kinds_at_once_max = 5;
constexpr std::uint32_t faults_of_a_kind_max = 4;
constexpr std::int32_t listed_nodes_max = 64;

class Storm {
 public:
  Storm(const Setup& setup, const FaultPlan& plan, std::uint64_t seed, const FaultRules* rules)
      : plan_(plan), rules_(rules), usual_(setup), setup_(setup), rng_(seed, 5, 0) {
    set_seed(setup_, seed);
    setup_.workload.clear();  // the result lists its requests
    // What lay behind the end shall not happen now that the end is later.
    std::erase_if(setup_.script, [&](const Input& one) { return one.at_us > usual_.until_us; });
    setup_.until_us = plan.storm_us + plan.calm_us;
  }

  FaultSet draw_kinds() {
    FaultSet left = plan_.kinds;
    const auto offered = static_cast<std::uint32_t>(std::popcount(left));
    if (offered == 0) return 0;
    FaultSet chosen = 0;
    for (std::uint32_t n = 1 + below(std::min(offered, kinds_at_once_max)); n > 0; --n) {
      FaultSet bits = left;
      for (std::uint32_t skip = below(static_cast<std::uint32_t>(std::popcount(left))); skip > 0;
           --skip) {
        bits &= bits - 1;
      }
      chosen |= bits & (~bits + 1);
      left &= ~chosen;
    }
    return chosen;
  }

  void add(FaultKind kind) {
    allowed_ = rules_ != nullptr ? rules_->allowance(kind) : FaultAllowance{};
    if (kind == FaultKind::loss || kind == FaultKind::duplicate || kind == FaultKind::reorder) {
      return spoil_links(kind);
    }
    const std::uint32_t count =
        std::min(1 + below(faults_of_a_kind_max), allowed_.count.value_or(faults_of_a_kind_max));
    const Time scale_us = log_uniform(plan_.shortest_us, plan_.longest_us);
    for (std::uint32_t i = 0; i < count; ++i) {
      const Time from_us = rng_.between(plan_.first_onset_us, plan_.onsets_end_us - 1);
      const Time lasts_us = rng_.between(scale_us / 2, scale_us + scale_us / 2);
      const Time to_us =
          from_us + std::min(std::max(lasts_us, plan_.shortest_us), allowed_.longest_us);
      add(kind, from_us, to_us);
    }
  }

  Setup finish() {
    calm_down();
    sort_by_time(setup_.script);
    return std::move(setup_);
  }

 private:
  std::uint32_t below(std::uint32_t n) { return rng_.below(n); }
  bool one_in(std::uint32_t n) { return below(n) == 0; }
  NodeId any_node() {
    return NodeId{static_cast<std::int32_t>(below(static_cast<std::uint32_t>(plan_.node_count)))};
  }

  Time log_uniform(Time low_us, Time high_us) { return check::log_uniform(rng_, low_us, high_us); }

  // `count` different nodes, in order.
  std::vector<NodeId> some_nodes(std::int32_t count) {
    std::vector<NodeId> chosen;
    std::int32_t left = count;
    for (std::int32_t i = 0; i < plan_.node_count && left > 0; ++i) {
      if (static_cast<std::int32_t>(below(static_cast<std::uint32_t>(plan_.node_count - i))) <
          left) {
        chosen.push_back(NodeId{i});
        --left;
      }
    }
    return chosen;
  }
  NodeId victim() {
    NodeId node = any_node();
    while (allowed_.spared.contains(node)) node = any_node();
    return node;
  }
  // Mostly one, else a few or all.
  std::vector<NodeId> victims() {
    const bool is_limited = allowed_.count || allowed_.at_once || !allowed_.spared.empty();
    if (is_limited || !one_in(4)) return {victim()};
    return some_nodes(
        1 + static_cast<std::int32_t>(below(static_cast<std::uint32_t>(plan_.node_count))));
  }
  // Some, but not all.
  std::vector<NodeId> one_side() {
    return some_nodes(
        1 + static_cast<std::int32_t>(below(static_cast<std::uint32_t>(plan_.node_count - 1))));
  }

  void put(Input input) { setup_.script.push_back(std::move(input)); }
  void put_end(Input input) {
    if (input.at_us < plan_.storm_us) put(std::move(input));
  }

  void add(FaultKind kind, Time from_us, Time to_us) {
    if (cuts_links(kind)) {
      if (plan_.node_count >= 2) add_cut(kind, from_us, to_us);
      return;
    }
    if (std::ssize(allowed_.spared) == plan_.node_count) return;
    const bool strikes_several =
        kind == FaultKind::pause || kind == FaultKind::crash || kind == FaultKind::unsynced_writes;
    NodeFault fault{kind, strikes_several ? victims() : std::vector{victim()}, from_us, to_us};
    fault.permanent = plan_.permanent_crashes;
    if (kind == FaultKind::unsynced_writes) {
      fault.to_us = std::min(to_us, plan_.storm_us - 1);
      fault.amount = log_uniform(1, plan_.shortest_us);
    } else if (kind == FaultKind::clock_step) {
      fault.amount = std::min(log_uniform(plan_.shortest_us, plan_.jump_us), allowed_.longest_us);
      if (one_in(2)) fault.amount = -fault.amount;
    } else if (kind == FaultKind::clock_drift) {
      fault.amount = within_rate(log_uniform(1'000, 200'000));
      if (one_in(2)) fault.amount = -fault.amount;
    }
    for (Input& entry : entries_of(fault, usual_.nodes)) put_end(std::move(entry));
  }

  std::int64_t within_rate(std::int64_t ppm) const {
    return std::min(ppm, allowed_.max_ppm.value_or(ppm));
  }

  void add_cut(FaultKind kind, Time from_us, Time to_us) {
    Input cut;
    cut.at_us = from_us;
    if (kind == FaultKind::cut) {
      cut.action = Action::cut;
      cut.one_way = one_in(2);
      std::vector<NodeId> ends;
      if (plan_.linked.empty()) {
        ends = some_nodes(2);
      } else {
        const auto& pair = plan_.linked[below(static_cast<std::uint32_t>(plan_.linked.size()))];
        ends = {pair.first, pair.second};
      }
      if (one_in(2)) std::swap(ends[0], ends[1]);
      cut.groups = {{ends[0]}, {ends[1]}};
      put(cut);
      return put_end(heal_entry(cut, to_us));
    }
    if (kind == FaultKind::isolate) {
      cut.action = Action::isolate;
      cut.one_way = one_in(2);
      cut.groups = {{any_node()}};
    } else {
      cut.action = Action::partition;
      cut.one_way = kind == FaultKind::one_way;
      cut.groups = {one_side()};
      const std::vector<NodeId> side = cut.groups[0];
      if (!cut.one_way && side.size() >= 2 && one_in(4)) {
        const auto middle =
            static_cast<std::ptrdiff_t>(1 + below(static_cast<std::uint32_t>(side.size() - 1)));
        cut.groups = {{side.begin(), side.begin() + middle}, {side.begin() + middle, side.end()}};
      }
    }
    // Of cuts that overlap, the first that ends heals all: pair by pair would be one entry for each
    // link there is.
    put(cut);
    put_end(heal_entry(cut, to_us));
  }

  // On every link, from the beginning until the calm.
  void spoil_links(FaultKind kind) {
    const auto spoil = [&](auto change) {
      change(setup_.network.link);
      for (LinkException& one : setup_.links) change(one.link);
    };
    if (allowed_.count) return;  // a rate cannot keep to a number
    links_spoilt_ = true;
    if (kind == FaultKind::reorder) {
      // Some messages are very late. A link that keeps their order still does. The delay is bounded
      // and the calm longer by it: what the storm's last message begins has a whole calm, too.
      const Time spread_us =
          std::min(log_uniform(plan_.shortest_us, plan_.longest_us), latency_max_us);
      setup_.until_us = std::min(setup_.until_us + spread_us, search_end_max_us);
      return spoil([&](LinkSpec& link) {
        link.latency.model = LatencyModel::uniform;
        const Time allowed_us = std::min(spread_us, allowed_.longest_us - link.latency.base_us);
        link.latency.spread_us = std::max(link.latency.spread_us, allowed_us);
      });
    }
    const std::int64_t ppm = within_rate(log_uniform(10'000, 400'000));
    spoil([&](LinkSpec& link) {
      std::int64_t& own = kind == FaultKind::loss ? link.loss_ppm : link.duplicate_ppm;
      own = std::max(own, ppm);
    });
  }

  void calm_down() {
    bool cut = false;
    std::set<NodeId> paused, down, drifting;
    for (const Input& input : setup_.script) {
      const auto note = [&](std::set<NodeId>& nodes) {
        nodes.insert(input.groups[0].begin(), input.groups[0].end());
      };
      cut = cut || cuts_links(input.action);
      if (input.action == Action::pause) note(paused);
      if (input.action == Action::clock_drift) note(drifting);
      if (takes_node_down(input.action) && !plan_.permanent_crashes) note(down);
    }
    if (cut) {
      Input heal;
      heal.action = Action::heal;
      heal.at_us = plan_.storm_us;
      put(std::move(heal));
    }
    if (links_spoilt_) {
      for (Input& entry : entries_restoring_links(usual_, plan_.storm_us)) put(std::move(entry));
    }
    put_for(Action::resume, paused);
    put_for(Action::restart, down);
    put_usual_drift(drifting);
  }

  void put_for(Action action, const std::set<NodeId>& nodes) {
    if (!nodes.empty()) put(on_nodes(action, plan_.storm_us, {nodes.begin(), nodes.end()}));
  }
  void put_usual_drift(const std::set<NodeId>& nodes) {
    for (const NodeId node : nodes) {
      Input usual = on_nodes(Action::clock_drift, plan_.storm_us, {node});
      usual.ppm = own_drift_ppm(usual_.nodes, node);
      put(std::move(usual));
    }
  }

  const FaultPlan& plan_;
  const FaultRules* rules_;
  FaultAllowance allowed_;  // of the kind that is being added
  const Setup& usual_;
  Setup setup_;
  Rng rng_;
  bool links_spoilt_ = false;
};

std::vector<std::pair<NodeId, NodeId>> linked_pairs(const Session& session) {
  std::vector<std::pair<NodeId, NodeId>> pairs;
  const std::int32_t count = session.node_count();
  for (std::int32_t a = 0; a < count && count <= listed_nodes_max; ++a) {
    for (std::int32_t b = a + 1; b < count; ++b) {
      if (session.linked(NodeId{a}, NodeId{b})) pairs.emplace_back(NodeId{a}, NodeId{b});
    }
  }
  return pairs;
}

}  // namespace

Time slowest_link_us(const Setup& setup) {
  const auto latency = [](const LinkSpec& link) {
    return link.latency.base_us + link.latency.spread_us;
  };
  Time slowest_us = latency(setup.network.link);
  for (const LinkException& one : setup.links) slowest_us = std::max(slowest_us, latency(one.link));
  return slowest_us;
}

Time log_uniform(Rng& rng, Time low_us, Time high_us) {
  const auto doublings =
      static_cast<std::uint32_t>(std::bit_width(static_cast<std::uint64_t>(high_us / low_us)));
  const Time from_us = low_us << rng.below(doublings);
  return rng.between(from_us, std::min(2 * from_us, high_us));
}

FaultPlan plan_faults(Session& session, FaultSet kinds) {
  FaultPlan plan;
  plan.kinds = kinds;
  plan.node_count = session.node_count();
  const Setup setup = session.setup();
  while (session.step(nullptr)) {
  }
  // Once nothing happens any more, faults change nothing; but they themselves can make it go on.
  const Time busy_us = session.now_us() + session.now_us() / 2;
  const Time slow_us = slowest_link_us(setup);
  plan.storm_us =
      session.ending() == Ending::quiet ? std::min(busy_us, setup.until_us) : setup.until_us;
  plan.storm_us = std::max<Time>(plan.storm_us, 64);
  plan.shortest_us = std::clamp<Time>(2 * slow_us, 1, plan.storm_us / 4);
  plan.shortest_us = std::max(plan.shortest_us, plan.storm_us / 256);
  plan.longest_us = plan.storm_us - plan.storm_us / 4;

  // What a protocol waits for is among its parameters: leases, retries, timeouts.
  Time waits_us = 0;
  for (std::size_t i = 0; i < session.protocol().parameters.size(); ++i) {
    if (session.protocol().parameters[i].unit != Unit::time) continue;
    waits_us += std::min(session.parameter(static_cast<std::int64_t>(i)), time_max_us / 10'000);
  }
  waits_us = std::min(waits_us, time_max_us / 10'000);
  plan.calm_us =
      std::min(plan.storm_us + 4 * waits_us + 64 * slow_us, search_end_max_us - plan.storm_us);
  plan.jump_us = std::max(plan.longest_us, std::min(2 * waits_us, hours(24)));
  plan.onsets_end_us = plan.storm_us;
  plan.linked = linked_pairs(session);
  return plan;
}

FaultPlan plan_faults(const Session& session, const Activity& activity, Time storm_us) {
  constexpr std::int64_t wait_steps_max = 10'000;
  // A clock comparison sets no timer, so a step of the clock must be able to exceed every timer.
  constexpr Time jump_factor = 1'000;
  const Time slow_us = slowest_link_us(session.setup());
  const Time wait_us = std::min(activity.longest_wait_us, activity.affordable_us(wait_steps_max));
  const Time busy_us = std::max<Time>(activity.end_us - activity.begin_us, 64);
  FaultPlan plan;
  plan.node_count = session.node_count();
  plan.linked = linked_pairs(session);
  plan.storm_us = std::max(storm_us, activity.begin_us + 64);
  const Time length_us = plan.storm_us - activity.begin_us;
  plan.first_onset_us = std::max<Time>(activity.begin_us - busy_us / 4, 0);
  plan.onsets_end_us = std::min(plan.storm_us, activity.begin_us + 3 * busy_us + 8 * wait_us);
  plan.shortest_us = std::max(std::clamp<Time>(2 * slow_us, 1, length_us / 4), busy_us / 256);
  plan.longest_us = std::max(length_us - length_us / 4, plan.shortest_us);
  plan.jump_us = std::max(plan.longest_us,
                          std::min(jump_factor * std::max(busy_us, wait_us), fault_length_max_us));
  // The long fault phases reach the distant timers, and so does await_recovery.
  const Time near_wait_us = std::min(wait_us, activity.near_wait_us);
  const Time calm_us = std::min(busy_us + 4 * near_wait_us + 64 * slow_us,
                                std::max<Time>(search_end_max_us - plan.storm_us, 0));
  plan.calm_us = std::max(calm_us, session.setup().until_us - plan.storm_us);
  return plan;
}

Setup with_faults(const Setup& setup, const FaultPlan& plan, std::uint64_t seed, FaultSet* drawn,
                  const FaultRules* rules) {
  Setup varied;
  if (plan.vary_script) {
    varied = setup;
    set_seed(varied, seed);
    varied.workload.clear();
    varied.script = varied_script(varied, plan, seed);
  }
  Storm storm(plan.vary_script ? varied : setup, plan, seed, rules);
  const FaultSet kinds = storm.draw_kinds();
  for (std::uint32_t kind = 0; kind < fault_kinds; ++kind) {
    if ((kinds >> kind & 1) != 0) storm.add(static_cast<FaultKind>(kind));
  }
  if (drawn != nullptr) *drawn = kinds;
  return storm.finish();
}

}  // namespace netsplit::check
