// Tests a run against a fault model by following its schedule. The searches draw their faults from
// FaultRules::allowance(), but this file reads the model itself, so that it catches their mistakes.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>
#include <utility>

#include "core/run/faults/fault_rules.h"

namespace netsplit::check {

// A schedule entry, or the part of one that concerns a single node.
struct WalkedEntry {
  const Input* input = nullptr;
  NodeId node = nobody;
  // The index of the scenario's entry that this one repeats. An injected entry has none.
  std::optional<std::size_t> own = std::nullopt;
};

namespace {

using Rule = ModelBreach::Rule;

bool exceeds(const std::optional<std::int64_t>& limit, std::int64_t value) {
  return limit && value > *limit;
}

Time longest_latency_us(const LinkSpec& link) {
  return link.latency.base_us + link.latency.spread_us;
}

bool is_no_worse(const LinkSpec& link, const LinkSpec& other) {
  return link.loss_ppm <= other.loss_ppm && link.duplicate_ppm <= other.duplicate_ppm &&
         longest_latency_us(link) <= longest_latency_us(other);
}

FaultKind kind_of_cut(const Input& input) {
  if (input.action == Action::isolate) return FaultKind::isolate;
  if (input.action != Action::partition) return FaultKind::cut;
  return input.one_way ? FaultKind::one_way : FaultKind::partition;
}

// The limits on cuts count single links, so they cannot allow a cut between groups.
bool cuts_several_links(const Input& input) {
  return input.action == Action::cut && input.groups[0].size() * input.groups[1].size() > 1;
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

// For the same reason, a message is known to be on a FIFO link only if all links are.
bool are_all_links_fifo(const Setup& run) {
  const auto keeps_order = [](const Input& entry) {
    return entry.action != Action::link || entry.link.fifo;
  };
  return run.network.link.fifo &&
         std::all_of(run.links.begin(), run.links.end(),
                     [](const LinkException& one) { return one.link.fifo; }) &&
         std::all_of(run.script.begin(), run.script.end(), keeps_order);
}

std::vector<WalkedEntry> entries_by_node(const std::vector<Input>& schedule, Time until_us) {
  std::vector<WalkedEntry> entries;
  for (const Input& input : schedule) {
    if (input.action == Action::request || input.at_us > until_us) continue;
    const ActionSubject subject = subject_of(input.action);
    if (subject == ActionSubject::links || input.groups.empty()) {
      entries.push_back({&input});
      continue;
    }
    for (const NodeId node : input.groups.front()) entries.push_back({&input, node});
  }
  return entries;
}

// Compares all but the time, and what only places an entry among simultaneous events. The timed
// check takes the randomness out of the links' settings.
bool does_the_same(const WalkedEntry& entry, const WalkedEntry& own) {
  const Input& a = *entry.input;
  const Input& b = *own.input;
  if (a.action != b.action || entry.node != own.node) return false;
  if (entry.node == nobody && a.groups != b.groups) return false;
  return std::tie(a.one_way, a.in_order, a.message, a.duration_us, a.ppm) ==
             std::tie(b.one_way, b.in_order, b.message, b.duration_us, b.ppm) &&
         is_no_worse(a.link, b.link);
}

bool ends_outage(const WalkedEntry& later, const WalkedEntry& begin) {
  const Action action = later.input->action;
  if (begin.node == nobody) return action == Action::heal && heals(*later.input, *begin.input);
  if (later.node != begin.node) return false;
  if (begin.input->action == Action::buffer_writes) return action == Action::flush_writes;
  if (action == Action::leave) return true;
  if (takes_node_down(begin.input->action)) return action == Action::restart;
  return action == Action::resume || takes_node_down(action);
}

}  // namespace

// The scenario's own faults count towards the limits on numbers, but they take a run outside the
// model only if they last longer than scheduled, or if a search ends a permanent crash.
class FaultRules::Walk {
 public:
  Walk(const FaultRules& rules, const Setup& run, const Counters& counters)
      : rules_(rules),
        run_(run),
        counters_(counters),
        own_(entries_by_node(rules.own_faults_, never_us)),
        entries_(entries_by_node(run.script, run.until_us)) {
    find_own_entries();
    compare_links(run.network.link, rules.own_links_.front());
    for (std::size_t i = 0; i < run.links.size(); ++i)
      compare_links(run.links[i].link, rules.own_links_[i + 1]);
    for (const WalkedEntry& entry : entries_) follow(entry);
    for (const Outage& outage : outages_) check_length(outage, run.until_us);
  }

  // Liveness is judged only after the faults, or any outage would violate it.
  void require_ends() {
    if (worse_links_) require(*worse_links_, Rule::end, false);
    for (const Outage& outage : outages_) {
      if (outage.kind == FaultKind::unsynced_writes) continue;  // it harms only through a crash
      const bool stays_as_scheduled = outage.begin.own && scheduled_end_us(outage) == never_us;
      const bool is_permanent = bounds(outage.kind).permanent && may_inject(outage);
      require(outage.kind, Rule::end, stays_as_scheduled || is_permanent);
    }
  }

  const std::optional<ModelBreach>& breach() const { return breach_; }
  FaultSet injected_kinds() const { return injected_kinds_; }

  // Raises the limits on the length and the overlap of a kind of outage to what the run needs.
  void widen(FaultKind kind, FaultBounds& limits) const {
    const Tally& tally = tallies_[static_cast<std::size_t>(kind)];
    if (limits.max_at_once) limits.max_at_once = std::max(*limits.max_at_once, tally.most_at_once);
    if (limits.max_duration_us)
      limits.max_duration_us = std::max(*limits.max_duration_us, tally.longest_us);
  }

 private:
  struct Outage {
    FaultKind kind;
    WalkedEntry begin;
  };
  struct Tally {
    std::int64_t count = 0;
    std::int64_t at_once = 0;
    std::int64_t most_at_once = 0;
    Time longest_us = 0;
    bool any_injected = false;
  };

  const FaultBounds& bounds(FaultKind kind) const { return rules_.model_.bounds(kind); }
  Tally& tally_of(FaultKind kind) { return tallies_[static_cast<std::size_t>(kind)]; }
  void require(FaultKind kind, Rule rule, bool is_kept) {
    if (!is_kept && !breach_) breach_ = {kind, rule};
  }

  // Each entry of the scenario accounts for at most one entry of the run.
  void find_own_entries() {
    std::vector<bool> is_taken(own_.size());
    const auto match = [&](auto fits) {
      for (WalkedEntry& entry : entries_) {
        for (std::size_t i = 0; i < own_.size() && !entry.own; ++i) {
          if (is_taken[i] || !fits(entry, own_[i])) continue;
          is_taken[i] = true;
          entry.own = i;
        }
      }
    };
    // The times of a run in manual mode say nothing.
    match([&](const WalkedEntry& entry, const WalkedEntry& own) {
      return (run_.manual || entry.input->at_us == own.input->at_us) && does_the_same(entry, own);
    });
    // A model checker writes an entry that waits for a message as one for the message's number.
    match([&](const WalkedEntry& entry, const WalkedEntry& own) {
      const Input& input = *entry.input;
      const bool is_due = input.message.id != 0 && input.at_us >= own.input->at_us;
      return is_message_move(input.action) && input.action == own.input->action &&
             input.duration_us == own.input->duration_us && (run_.manual || is_due);
    });
  }

  void happens(FaultKind kind, const WalkedEntry& entry, Time duration_us = 0,
               std::int64_t ppm = 0) {
    Tally& tally = tally_of(kind);
    const FaultBounds& limits = bounds(kind);
    ++tally.count;
    if (!entry.own) {
      tally.any_injected = true;
      injected_kinds_ |= set_of(kind);
      require(kind, Rule::kind, rules_.model_.allows(kind));
      require(kind, Rule::node, entry.node == nobody || rules_.may_strike(kind, entry.node));
      require(kind, Rule::duration, !exceeds(limits.max_duration_us, duration_us));
      require(kind, Rule::rate, !exceeds(limits.max_ppm, ppm));
    }
    if (!tally.any_injected) return;
    require(kind, Rule::count, !exceeds(limits.max_count, tally.count));
    require(kind, Rule::at_once, !exceeds(limits.max_at_once, tally.at_once));
  }

  // Outages.

  bool has_outage(FaultKind kind, NodeId node) const {
    return std::any_of(outages_.begin(), outages_.end(), [&](const Outage& outage) {
      return outage.kind == kind && outage.begin.node == node;
    });
  }

  void begin_outage(FaultKind kind, const WalkedEntry& entry) {
    Tally& tally = tally_of(kind);
    tally.most_at_once = std::max(tally.most_at_once, ++tally.at_once);
    happens(kind, entry);
    outages_.push_back({kind, entry});
  }

  void end_outages(const WalkedEntry& entry) {
    std::erase_if(outages_, [&](const Outage& outage) {
      if (!ends_outage(entry, outage.begin)) return false;
      --tally_of(outage.kind).at_once;
      check_length(outage, entry.input->at_us);
      if (entry.input->action == Action::restart && bounds(outage.kind).permanent)
        require(outage.kind, Rule::permanence, outage.begin.own && entry.own);
      return true;
    });
  }

  // When the scenario ends an outage of its own; never_us if it does not.
  Time scheduled_end_us(const Outage& outage) const {
    for (std::size_t i = *outage.begin.own + 1; i < own_.size(); ++i) {
      const Time at_us = own_[i].input->at_us;
      if (at_us <= rules_.own_end_us_ && ends_outage(own_[i], outage.begin)) return at_us;
    }
    return never_us;
  }

  bool may_inject(const Outage& outage) const {
    return rules_.model_.allows(outage.kind) &&
           (outage.begin.node == nobody || rules_.may_strike(outage.kind, outage.begin.node));
  }

  void check_length(const Outage& outage, Time end_us) {
    if (run_.manual) return;
    Tally& tally = tally_of(outage.kind);
    const Time length_us = end_us - outage.begin.input->at_us;
    tally.longest_us = std::max(tally.longest_us, length_us);
    if (outage.begin.own && end_us <= scheduled_end_us(outage)) return;
    require(outage.kind, Rule::duration,
            may_inject(outage) && !exceeds(bounds(outage.kind).max_duration_us, length_us));
  }

  // A scheduled outage that has lost its end may overlap the next one.
  void note_overdue_outages(Time now_us) {
    for (const Outage& outage : outages_) {
      if (!run_.manual && outage.begin.own && scheduled_end_us(outage) < now_us)
        tally_of(outage.kind).any_injected = true;
    }
  }

  // Links and messages.

  // Under a raised rate, a limit on the count applies to all messages that the run lost or copied.
  void compare_links(const LinkSpec& link, const LinkSpec& own) {
    const auto compare_rate = [&](FaultKind kind, std::int64_t LinkSpec::*rate,
                                  std::uint64_t count) {
      if (link.*rate <= own.*rate) return;
      injected_kinds_ |= set_of(kind);
      worse_links_ = kind;
      require(kind, Rule::kind, rules_.model_.allows(kind));
      require(kind, Rule::rate, !exceeds(bounds(kind).max_ppm, link.*rate));
      require(kind, Rule::count,
              !exceeds(bounds(kind).max_count, static_cast<std::int64_t>(count)));
    };
    compare_rate(FaultKind::loss, &LinkSpec::loss_ppm, counters_.lost);
    compare_rate(FaultKind::duplicate, &LinkSpec::duplicate_ppm, counters_.duplicated);
    if (longest_latency_us(link) <= longest_latency_us(own)) return;
    worse_links_ = FaultKind::reorder;
    happens(FaultKind::reorder, {}, longest_latency_us(link));
  }

  void change_links(const WalkedEntry& entry) {
    const Input& input = *entry.input;
    const std::vector<LinkSpec>& own = rules_.own_links_;
    if (input.groups.size() < 2) worse_links_.reset();
    const bool restores = std::find(own.begin(), own.end(), input.link) != own.end();
    if (!entry.own && !restores) compare_links(input.link, own.front());
  }

  void cut_links(const WalkedEntry& entry) {
    const Input& input = *entry.input;
    if (!entry.own && cuts_several_links(input)) {
      const FaultBounds& limits = bounds(FaultKind::cut);
      require(FaultKind::cut, Rule::count, !limits.max_count);
      require(FaultKind::cut, Rule::at_once, !limits.max_at_once);
    }
    begin_outage(kind_of_cut(input), entry);
  }

  void strike_message(FaultKind kind, const WalkedEntry& entry) {
    const Input& input = *entry.input;
    if (kind != FaultKind::loss && !entry.own && !run_.manual)
      require(kind, Rule::order, input.in_order || !are_all_links_fifo(run_));
    if (kind == FaultKind::reorder) {
      if (!entry.own && rules_.is_normal_latency(run_, input)) return;
      Time delay_us = input.duration_us;
      if (input.message.id != 0 && !entry.own) delay_us = delays_us_[input.message.id] += delay_us;
      return happens(kind, entry, lowest_latency_us(run_, input) + delay_us);
    }
    // In manual mode, the schedule drops the messages that a cut link would lose.
    const bool is_cut = std::any_of(outages_.begin(), outages_.end(),
                                    [](const Outage& outage) { return cuts_links(outage.kind); });
    if (kind == FaultKind::loss && run_.manual && is_cut) return;
    // A link that has a loss or duplication rate could have done the same by itself.
    if (!rules_.happens_by_chance(kind)) happens(kind, entry);
  }

  void follow(const WalkedEntry& entry) {
    const Input& input = *entry.input;
    const NodeId node = entry.node;
    end_outages(entry);
    note_overdue_outages(input.at_us);
    switch (input.action) {
      case Action::cut:
      case Action::cut_random:
      case Action::partition:
      case Action::isolate:
        return cut_links(entry);
      case Action::link:
        return change_links(entry);
      case Action::drop:
        return strike_message(FaultKind::loss, entry);
      case Action::duplicate:
        return strike_message(FaultKind::duplicate, entry);
      case Action::delay:
        return strike_message(FaultKind::reorder, entry);
      case Action::wipe:
        happens(FaultKind::lost_disk, entry);
        [[fallthrough]];
      case Action::crash:
        if (!has_outage(FaultKind::crash, node)) begin_outage(FaultKind::crash, entry);
        return;
      case Action::pause:
        if (!has_outage(FaultKind::crash, node) && !has_outage(FaultKind::pause, node))
          begin_outage(FaultKind::pause, entry);
        return;
      case Action::buffer_writes:
        if (!has_outage(FaultKind::unsynced_writes, node))
          begin_outage(FaultKind::unsynced_writes, entry);
        return;
      case Action::clock_step:
        return happens(FaultKind::clock_step, entry, std::abs(input.duration_us));
      case Action::clock_drift:
        if (input.ppm != own_drift_ppm(run_.nodes, node))
          happens(FaultKind::clock_drift, entry, 0, std::abs(input.ppm));
        return;
      default:
        return;
    }
  }

  const FaultRules& rules_;
  const Setup& run_;
  const Counters& counters_;
  const std::vector<WalkedEntry> own_;
  std::vector<WalkedEntry> entries_;
  std::array<Tally, fault_kinds> tallies_{};
  std::vector<Outage> outages_;           // that have not ended
  std::optional<FaultKind> worse_links_;  // until an entry restores the links
  std::map<MessageId, Time> delays_us_;   // several delays of one message add up
  std::optional<ModelBreach> breach_;
  FaultSet injected_kinds_ = 0;
};

std::optional<ModelBreach> FaultRules::breach_in(const Setup& run, PropertyKind judged,
                                                 const Counters& counters) const {
  Walk walk(*this, run, counters);
  if (judged == PropertyKind::finally && !run.manual) walk.require_ends();
  return walk.breach();
}

std::optional<FaultKind> FaultRules::exceeded_by(const Setup& run, const Counters& counters) const {
  const std::optional<ModelBreach> breach = breach_in(run, PropertyKind::always, counters);
  return breach ? std::optional(breach->kind) : std::nullopt;
}

FaultSet FaultRules::injected_in(const Setup& run) const {
  const Counters none;
  return Walk(*this, run, none).injected_kinds();
}

FaultModel FaultRules::model_for_shrinking(const Setup& run) const {
  const Counters none;
  const Walk walk(*this, run, none);
  FaultModel widened;
  for (std::uint32_t i = 0; i < fault_kinds; ++i) {
    const auto kind = static_cast<FaultKind>(i);
    FaultBounds& limits = widened.kinds[i].emplace();
    const bool is_outage = cuts_links(kind) || kind == FaultKind::crash ||
                           kind == FaultKind::pause || kind == FaultKind::unsynced_writes;
    if (!is_outage) continue;
    // A bound of zero would forbid the kind, so the narrowest bounds are 1.
    const bool is_allowed = model_.allows(kind);
    limits.max_at_once = is_allowed ? model_.bounds(kind).max_at_once : 1;
    limits.max_duration_us = is_allowed ? model_.bounds(kind).max_duration_us : 1;
    walk.widen(kind, limits);
  }
  if (std::any_of(run.script.begin(), run.script.end(), cuts_several_links))
    widened.kinds[static_cast<std::size_t>(FaultKind::cut)]->max_at_once.reset();
  return widened;
}

}  // namespace netsplit::check
