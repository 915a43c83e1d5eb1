#include "core/run/faults/fault_rules.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "core/run/faults/latency_bound.h"

namespace netsplit::check {
namespace {

std::size_t index_of(FaultKind kind) { return static_cast<std::size_t>(kind); }

bool exceeds(const std::optional<std::int64_t>& limit, std::int64_t value) {
  return limit && value > *limit;
}

Time longest_latency_us(const LinkSpec& link) {
  return link.latency.base_us + link.latency.spread_us;
}

FaultKind kind_of_cut(const Input& input) {
  if (input.action == Action::isolate) return FaultKind::isolate;
  if (input.action != Action::partition) return FaultKind::cut;
  return input.one_way ? FaultKind::one_way : FaultKind::partition;
}

bool heals(const Input& heal, const Input& cut) {
  if (heal.groups.size() < 2) return true;
  return cut.action == Action::cut && std::is_permutation(heal.groups.begin(), heal.groups.end(),
                                                          cut.groups.begin(), cut.groups.end());
}

// The lowest latency that the message of a `delay` entry can have without that entry. A schedule
// shows neither the latency that a message drew, nor the link of a message that it names by number.
Time lowest_latency_us(const Setup& run, const Input& delay) {
  const MessageChoice& message = delay.message;
  const auto may_use = [&](NodeId from, NodeId to) {
    return (message.from == nobody || message.from == from) &&
           (message.to == nobody || message.to == to);
  };
  const bool names_link = message.from != nobody && message.to != nobody;
  Time lowest_us = run.network.link.latency.base_us;
  for (const LinkException& one : run.links) {
    if (!may_use(one.from, one.to) && !(one.both_ways && may_use(one.to, one.from))) continue;
    const Time base_us = one.link.latency.base_us;
    lowest_us = names_link ? base_us : std::min(lowest_us, base_us);
  }
  for (const Input& entry : run.script) {
    if (entry.action == Action::link) lowest_us = std::min(lowest_us, entry.link.latency.base_us);
  }
  return lowest_us;
}

}  // namespace

Time longest_delay_us(const FaultBounds& reorder, Time latency_us) {
  if (!reorder.max_duration_us) return never_us;
  return std::max<Time>(*reorder.max_duration_us - latency_us, 0);
}

FaultSet kinds_allowed_by(const FaultModel& model) {
  FaultSet kinds = 0;
  for (std::uint32_t kind = 0; kind < fault_kinds; ++kind) {
    if (model.allows(static_cast<FaultKind>(kind))) kinds |= FaultSet{1} << kind;
  }
  return kinds;
}

FaultModel default_fault_model() {
  FaultModel model;
  model.others = true;
  return model;
}

std::optional<FaultKind> counted_kind(Action action) {
  switch (action) {
    case Action::crash:
    case Action::wipe:
      return FaultKind::crash;
    case Action::pause:
      return FaultKind::pause;
    case Action::clock_step:
      return FaultKind::clock_step;
    case Action::drop:
      return FaultKind::loss;
    case Action::duplicate:
      return FaultKind::duplicate;
    case Action::delay:
      return FaultKind::reorder;
    default:
      return std::nullopt;
  }
}

std::uint32_t count_in_schedule(const std::vector<Input>& schedule, FaultKind kind) {
  std::size_t count = 0;
  for (const Input& entry : schedule) {
    if (counted_kind(entry.action) == kind)
      count += entry.groups.empty() ? 1 : entry.groups.front().size();
  }
  return static_cast<std::uint32_t>(count);
}

// Follows one run's schedule. The scenario's own faults count towards the limits on numbers, but
// only an injected fault can take a run outside the model.
class FaultRules::Walk {
 public:
  Walk(const FaultRules& rules, const Setup& run, const Counters& counters)
      : rules_(rules), run_(run), counters_(counters) {}

  std::optional<FaultKind> exceeded() {
    compare_links(run_.network.link, rules_.own_links_.front());
    for (std::size_t i = 0; i < run_.links.size(); ++i)
      compare_links(run_.links[i].link, rules_.own_links_[i + 1]);
    for (const Input& input : run_.script) {
      if (input.action == Action::request || input.at_us > run_.until_us) continue;
      injected_ = !rules_.is_own(input);
      follow(input);
      if (exceeded_) return exceeded_;
    }
    for (const auto& entry : outages_) end(entry.second, run_.until_us);
    for (const auto& entry : buffering_) end(entry.second, run_.until_us);
    for (const Outage& cut : cuts_) end(cut, run_.until_us);
    return exceeded_;
  }

  FaultSet injected_kinds() const { return injected_kinds_; }

 private:
  struct Outage {
    FaultKind kind;
    const Input* input;
    bool injected;
  };
  struct Tally {
    std::int64_t count = 0;
    std::int64_t at_once = 0;
    bool any_injected = false;
  };

  const FaultBounds& bounds(FaultKind kind) const { return rules_.model_.bounds(kind); }
  void require(FaultKind kind, bool within) {
    if (!within && !exceeded_) exceeded_ = kind;
  }

  void happens(FaultKind kind, NodeId node, Time duration_us = 0, std::int64_t ppm = 0) {
    Tally& tally = tallies_[index_of(kind)];
    ++tally.count;
    tally.any_injected = tally.any_injected || injected_;
    if (!tally.any_injected) return;
    const FaultBounds& limits = bounds(kind);
    require(kind,
            !exceeds(limits.max_count, tally.count) && !exceeds(limits.max_at_once, tally.at_once));
    if (!injected_) return;
    injected_kinds_ |= set_of(kind);
    require(kind, rules_.model_.allows(kind) && !exceeds(limits.max_duration_us, duration_us) &&
                      !exceeds(limits.max_ppm, ppm));
    if (node != nobody) require(kind, rules_.may_strike(kind, node));
  }

  // A link that has a loss or duplication rate could have done the same by itself.
  void strikes_message(FaultKind kind) {
    if (!rules_.happens_by_chance(kind)) happens(kind, nobody);
  }

  Outage begin(FaultKind kind, const Input& input, NodeId node) {
    ++tallies_[index_of(kind)].at_once;
    happens(kind, node);
    return {kind, &input, injected_};
  }
  void end(const Outage& outage, Time at_us) {
    --tallies_[index_of(outage.kind)].at_once;
    if (!outage.injected) return;
    require(outage.kind,
            !exceeds(bounds(outage.kind).max_duration_us, at_us - outage.input->at_us));
  }
  void end_outage(NodeId node, FaultKind kind, Time at_us) {
    const auto found = outages_.find(node);
    if (found == outages_.end() || found->second.kind != kind) return;
    if (found->second.injected) require(kind, !bounds(kind).permanent);
    end(found->second, at_us);
    outages_.erase(found);
  }

  // Under a raised rate, a limit on the count applies to all messages that the run lost or copied.
  void compare_links(const LinkSpec& link, const LinkSpec& own) {
    const auto compare_rate = [&](FaultKind kind, std::int64_t LinkSpec::*rate,
                                  std::uint64_t count) {
      if (link.*rate <= own.*rate) return;
      injected_kinds_ |= set_of(kind);
      require(kind, rules_.model_.allows(kind) && !exceeds(bounds(kind).max_ppm, link.*rate) &&
                        !exceeds(bounds(kind).max_count, static_cast<std::int64_t>(count)));
    };
    compare_rate(FaultKind::loss, &LinkSpec::loss_ppm, counters_.lost);
    compare_rate(FaultKind::duplicate, &LinkSpec::duplicate_ppm, counters_.duplicated);
    if (longest_latency_us(link) > longest_latency_us(own))
      happens(FaultKind::reorder, nobody, longest_latency_us(link));
  }

  void follow(const Input& input) {
    switch (input.action) {
      case Action::cut:
        // The limits count single links, and a cut between groups has several.
        if (injected_ && input.groups[0].size() * input.groups[1].size() > 1) {
          const FaultBounds& limits = bounds(FaultKind::cut);
          require(FaultKind::cut, !limits.max_count && !limits.max_at_once);
        }
        [[fallthrough]];
      case Action::cut_random:
      case Action::partition:
      case Action::isolate:
        return cuts_.push_back(begin(kind_of_cut(input), input, nobody));
      case Action::heal:
        std::erase_if(cuts_, [&](const Outage& cut) {
          const bool healed = heals(input, *cut.input);
          if (healed) end(cut, input.at_us);
          return healed;
        });
        return;
      case Action::link: {
        const std::vector<LinkSpec>& own = rules_.own_links_;
        const bool restores = std::find(own.begin(), own.end(), input.link) != own.end();
        if (injected_ && !restores) compare_links(input.link, own.front());
        return;
      }
      case Action::drop:
        return strikes_message(FaultKind::loss);
      case Action::duplicate:
        return strikes_message(FaultKind::duplicate);
      case Action::delay:
        if (rules_.is_normal_latency(run_, input)) return;
        return happens(FaultKind::reorder, nobody,
                       lowest_latency_us(run_, input) + input.duration_us);
      default:
        if (input.groups.empty()) return;
        for (const NodeId node : input.groups.front()) follow(input, node);
    }
  }

  void follow(const Input& input, NodeId node) {
    switch (input.action) {
      case Action::wipe:
      case Action::crash:
      case Action::pause: {
        if (input.action == Action::wipe) happens(FaultKind::lost_disk, node);
        const bool crash = takes_node_down(input.action);
        if (crash) end_outage(node, FaultKind::pause, input.at_us);
        if (outages_.contains(node)) return;  // the line has no effect
        outages_.emplace(node, begin(crash ? FaultKind::crash : FaultKind::pause, input, node));
        return;
      }
      case Action::restart:
        return end_outage(node, FaultKind::crash, input.at_us);
      case Action::resume:
        return end_outage(node, FaultKind::pause, input.at_us);
      case Action::buffer_writes:
        if (!buffering_.contains(node))
          buffering_.emplace(node, begin(FaultKind::unsynced_writes, input, node));
        return;
      case Action::flush_writes:
        if (const auto entry = buffering_.extract(node)) end(entry.mapped(), input.at_us);
        return;
      case Action::clock_step:
        return happens(FaultKind::clock_step, node, std::abs(input.duration_us));
      case Action::clock_drift:
        if (input.ppm != own_drift_ppm(run_.nodes, node))
          happens(FaultKind::clock_drift, node, 0, std::abs(input.ppm));
        return;
      default:
        return;
    }
  }

  const FaultRules& rules_;
  const Setup& run_;
  const Counters& counters_;
  bool injected_ = true;  // whether the line that is being followed is not the scenario's own
  std::array<Tally, fault_kinds> tallies_{};
  std::map<NodeId, Outage> outages_;
  std::map<NodeId, Outage> buffering_;
  std::vector<Outage> cuts_;
  std::optional<FaultKind> exceeded_;
  FaultSet injected_kinds_ = 0;
};

FaultRules::FaultRules(FaultModel model, const Setup& own)
    : model_(std::move(model)), own_links_{own.network.link} {
  for (std::uint32_t kind = 0; kind < fault_kinds; ++kind)
    nodes_[kind] = nodes_within(model_.bounds(static_cast<FaultKind>(kind)), own.nodes);
  for (const Input& input : own.script) {
    if (input.action != Action::request) own_faults_.push_back(input);
  }
  for (const LinkException& exception : own.links) own_links_.push_back(exception.link);
  std::vector<LinkSpec> links = own_links_;
  for (const Input& input : own_faults_) {
    if (input.action == Action::link) links.push_back(input.link);
  }
  for (const LinkSpec& link : links) {
    if (link.loss_ppm > 0) by_chance_ |= set_of(FaultKind::loss);
    if (link.duplicate_ppm > 0) by_chance_ |= set_of(FaultKind::duplicate);
  }
}

FaultAllowance FaultRules::allowance(FaultKind kind) const {
  const FaultBounds& bounds = model_.bounds(kind);
  FaultAllowance allowed;
  if (!model_.allows(kind)) {
    allowed.count = 0;
  } else if (bounds.max_count) {
    const std::int64_t left = *bounds.max_count - count_in_schedule(own_faults_, kind);
    allowed.count = static_cast<std::uint32_t>(std::max<std::int64_t>(left, 0));
  }
  if (bounds.max_at_once) allowed.at_once = static_cast<std::uint32_t>(*bounds.max_at_once);
  allowed.longest_us = bounds.max_duration_us.value_or(never_us);
  allowed.max_ppm = bounds.max_ppm;
  for (NodeId node{0}; node.value < std::ssize(nodes_[index_of(kind)]); ++node.value) {
    if (!may_strike(kind, node)) allowed.spared.insert(node);
  }
  return allowed;
}

bool FaultRules::may_strike(FaultKind kind, NodeId node) const {
  return nodes_[index_of(kind)][static_cast<std::size_t>(node.value)];
}

// A counterexample may repeat an entry of the scenario with its place among simultaneous events.
bool FaultRules::is_own(const Input& entry) const {
  return std::any_of(own_faults_.begin(), own_faults_.end(), [&](const Input& own) {
    if (own.action != entry.action || own.at_us != entry.at_us) return false;
    Input placed = own;
    placed.after_step = entry.after_step;
    placed.choices = entry.choices;
    return placed == entry;
  });
}

bool FaultRules::is_normal_latency(const Setup& run, const Input& entry) const {
  if (entry.action != Action::delay || entry.message.id == 0) return false;
  for (std::size_t i = 0; i < own_links_.size(); ++i) {
    const LinkSpec& link = i == 0 ? run.network.link : run.links[i - 1].link;
    if (latency_bound(link.latency) + entry.duration_us <= latency_bound(own_links_[i].latency))
      return true;
  }
  return false;
}

FaultSet FaultRules::injected_in(const Setup& run) const {
  const Counters none;
  Walk walk(*this, run, none);
  walk.exceeded();
  return walk.injected_kinds();
}

std::optional<FaultKind> FaultRules::exceeded_by(const Setup& run, const Counters& counters) const {
  return Walk(*this, run, counters).exceeded();
}

}  // namespace netsplit::check
