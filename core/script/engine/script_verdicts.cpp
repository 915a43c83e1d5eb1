#include "core/script/engine/script_verdicts.h"

#include <algorithm>

#include "core/base/hash.h"

namespace netsplit::script {
namespace {

constexpr std::size_t hashes_kept = 1 << 16;
constexpr std::size_t findings_kept = 1 << 15;
constexpr std::size_t finding_bytes_max = 1'000;
constexpr int pause_combinations_max = 256;  // with more, a property is not checked

// Of the script's own, and no budget, which always has something to say.
bool may_be_skipped(const Script& script, std::size_t property) {
  const auto& all = script.declaration().properties;
  return property < all.size() && all[property].kind != PropertyKind::budget;
}

Verdict nothing_found(const Script& script, std::size_t property) {
  return script.declaration().properties[property].kind == PropertyKind::sometimes ? not_seen()
                                                                                   : holds();
}

bool is_repeatable(const Script& script, std::size_t property, const Verdict& verdict,
                   const Reading& read) {
  return verdict.decided && verdict.holds == nothing_found(script, property).holds &&
         !read.has(Reading::fleeting);
}

struct LastAsked {
  Reading read;
  bool repeatable = false;
  std::uint64_t states_changed = 0;
};

bool has_changed(const ScriptWorld& world, const LastAsked& last) {
  const WorldBase::Changes& changes = world.changes();
  for (const Fact& fact : changes.facts) {
    if (last.read.has(Reading::facts_named(fact.name))) return true;
    if (last.read.has(Reading::contradictions) && world.facts().contradiction(fact.name) != nullptr)
      return true;
  }
  if (last.read.has(Reading::history) && !changes.operations.empty()) return true;
  return last.states_changed != world.states_changed() &&
         std::any_of(changes.nodes.begin(), changes.nodes.end(),
                     [&](NodeId id) { return last.read.has(world.node(id).state); });
}

template <class... Numbers>
void add_numbers_to(Hasher& hasher, Numbers... numbers) {
  (hasher.integer(static_cast<std::uint64_t>(numbers)), ...);
}

void add_facts_to(Hasher& hasher, const Reading& read, const Facts& facts) {
  const auto add = [&](const Fact& fact) {
    add_numbers_to(hasher, fact.key, fact.value, fact.node.value);
  };
  std::string_view name;
  bool is_read = false;
  facts.for_each([&](const EstablishedFact& fact) {
    if (fact.name.data() != name.data()) {
      name = fact.name;
      is_read = read.has(Reading::facts_named(name));
      const auto* two = read.has(Reading::contradictions) ? facts.contradiction(name) : nullptr;
      if (is_read || two != nullptr) hasher.text(name);
      if (two != nullptr) {
        add(two->first);
        add(two->second);
      }
    }
    if (is_read) add(fact);
  });
}

std::uint64_t hash_of_read(std::size_t property, const Reading& read, const Moment& moment) {
  Hasher hasher;
  add_numbers_to(hasher, property, read.roles, read.parts);
  for (std::size_t i = 0; i < moment.nodes.size(); ++i) {
    const Node& node = *static_cast<const Node*>(moment.nodes[i]);
    if (read.has(node)) hasher.integer(moment.node_hashes[i]);
    if (read.has(Reading::conditions)) add_numbers_to(hasher, moment.conditions[i]);
  }
  if (read.has(Reading::history)) {
    add_numbers_to(hasher, moment.history->size());
    for (std::int64_t i = moment.history->first(); i < moment.history->size(); ++i) {
      const OperationRecord& one = (*moment.history)[i];
      hasher.text(one.operation.name);
      add_numbers_to(hasher, one.client.value, one.number, one.operation.key,
                     one.operation.argument, one.operation.expected, one.invoked_us,
                     one.completed_us, one.outcome, one.result, one.effects);
    }
  }
  if (read.has(Reading::facts) || read.has(Reading::contradictions))
    add_facts_to(hasher, read, *moment.facts);
  return hasher.digest();
}

// The model checkers do not pause a node at every point, so they cannot decide a property that
// pauses alone would violate or reach. This tries every combination of pauses that the property can
// tell apart: a pause matters only to an evaluation that has read the node's condition.
bool is_decided_by_pause(const Script& script, std::size_t property, const Moment& moment,
                         Reading& read) {
  const PropertyKind kind = script.declaration().properties[property].kind;
  if (kind == PropertyKind::finally) return false;  // every pause ends
  Moment paused = moment;
  int combinations = 0;
  const auto pause_more = [&](const auto& self, std::uint64_t fixed_nodes) -> bool {
    const std::uint64_t candidates = read.conditions_of & ~fixed_nodes;
    for (std::size_t node = 0; node < paused.conditions.size(); ++node) {
      if ((candidates >> node & 1) == 0 || paused.conditions[node] != Condition::up) continue;
      if (++combinations > pause_combinations_max) return true;
      fixed_nodes |= std::uint64_t{1} << node;
      paused.conditions[node] = Condition::paused;
      read.conditions_of = 0;
      const RunView view(paused);
      const Verdict verdict = script.evaluate(property, view, &read);
      if (verdict.holds != nothing_found(script, property).holds || paused.asked_for_more ||
          self(self, fixed_nodes))
        return true;
      paused.conditions[node] = Condition::up;
    }
    return false;
  };
  const bool is_decided = pause_more(pause_more, 0);
  moment.asked_for_messages = paused.asked_for_messages;
  return is_decided;
}

}  // namespace

Verdict judge_after_step(const ScriptWorld& world, std::size_t property, const RunView& view,
                         Looks& looks) {
  const Script& script = *world.params().script;
  if (!may_be_skipped(script, property)) return script.judge(property, view);
  if (looks.notes == nullptr) looks.notes = std::make_shared<LastAsked>();
  auto& last = *static_cast<LastAsked*>(looks.notes.get());
  const bool stands = looks.only_changes && last.repeatable && !has_changed(world, last);
  last.states_changed = world.states_changed();
  if (stands) return nothing_found(script, property);
  last.read = {};
  Verdict verdict = world.routines().judge(script, property, view, last.read);
  last.repeatable = is_repeatable(script, property, verdict, last.read);
  return verdict;
}

CheckedVerdicts::CheckedVerdicts(const Script& script)
    : script_(script),
      read_(script.declaration().properties.size()),
      found_nothing_(hashes_kept),
      found_(findings_kept) {}

Verdict CheckedVerdicts::judge(std::size_t property, const Moment& moment) {
  // A handler's error stays on record, so no order of the steps can hide it from no_fault.
  if (property == read_.size()) moment.reads = {0, false, false};
  if (!may_be_skipped(script_, property)) return script_.judge(property, RunView(moment));
  Verdict verdict = judge_own(property, moment);
  const Reading read{nobody, read_[property].roles.load(), read_[property].parts.load()};
  moment.reads = {0, read.has(Reading::history), read.parts != 0};
  for (std::size_t i = 0; i < moment.nodes.size(); ++i) {
    if (read.has(*static_cast<const Node*>(moment.nodes[i])))
      moment.reads.nodes |= std::uint64_t{1} << i;
  }
  return verdict;
}

Verdict CheckedVerdicts::judge_own(std::size_t property, const Moment& moment) {
  const RunView view(moment);
  EverRead& ever = read_[property];
  const Reading hashed{nobody, ever.roles.load(), ever.parts.load()};
  const std::uint64_t hash = hash_of_read(property, hashed, moment);
  std::atomic<std::uint64_t>& place = found_nothing_[hash % hashes_kept];
  if (place.load(std::memory_order_relaxed) == hash) return nothing_found(script_, property);
  auto& finding = found_[hash % findings_kept];
  if (const std::lock_guard lock(guard_); finding.first == hash) return finding.second;
  Reading read;
  read.of_model_state = true;
  Verdict verdict = script_.evaluate(property, view, &read);
  if (read.has(Reading::conditions) && verdict.holds == nothing_found(script_, property).holds &&
      is_decided_by_pause(script_, property, moment, read)) {
    moment.asked_for_more = true;
    return verdict;
  }
  if ((read.roles & ~hashed.roles) != 0 || (read.parts & ~hashed.parts) != 0) {
    ever.roles |= read.roles;
    ever.parts |= read.parts;
  } else if (is_repeatable(script_, property, verdict, read)) {
    place.store(hash, std::memory_order_relaxed);
  } else if (!read.has(Reading::fleeting) &&
             verdict.why.size() + verdict.nodes.size() <= finding_bytes_max) {
    const std::lock_guard lock(guard_);
    finding = {hash, verdict};
  }
  return verdict;
}

}  // namespace netsplit::script
