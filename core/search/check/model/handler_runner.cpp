#include "core/search/check/model/handler_runner.h"

#include <algorithm>

#include "core/base/inspect.h"
#include "core/search/check/check.h"
#include "core/search/check/reached_data.h"
#include "core/sim/payload.h"

namespace netsplit::check {

std::string comes_to(const Outcomes::One& way) {
  ByteWriter writer;
  writer.integer(way.node.key);
  for (const Envelope& letter : way.sends) writer.integer(letter.key);
  for (const HistoryEffect& effect : way.history) write_effect(writer, effect);
  return std::move(writer.bytes);
}

Judge::Judge(const CheckedProtocol& protocol, const Topology& topology, const void* params)
    : protocol_(protocol) {
  moment_.topology = &topology;
  moment_.params = params;
}

void Judge::look_at(std::span<const HashedNodeState* const> nodes,
                    std::span<const Envelope* const> letters, const Records& history,
                    const Facts& facts) {
  moment_.nodes.clear();
  moment_.node_hashes.clear();
  moment_.conditions.clear();
  for (const HashedNodeState* node : nodes) {
    moment_.nodes.push_back(node->content->state.get());
    moment_.node_hashes.push_back(node->state_hash);
    moment_.conditions.push_back(node->condition);
  }
  moment_.messages.clear();
  for (const Envelope* letter : letters)
    moment_.messages.push_back({letter->from, letter->to, letter->content.get()});
  moment_.history = &history;
  moment_.facts = &facts;
}

Verdict Judge::judge(std::size_t property, Asked& asked) {
  moment_.asked_for_more = moment_.asked_for_messages = false;
  Verdict verdict = protocol_.judge(property, moment_);
  if (protocol_.reached != nullptr) protocol_.reached->add(property, moment_);
  asked = {moment_.asked_for_more, moment_.asked_for_messages};
  return verdict;
}

// Parts.

HashedNodeState HandlerRunner::part_of(NodeId node, NodeState local) const {
  HashedNodeState part;
  part.key = local.hash(types_, node);
  part.state_hash = hash_of(*types_.node.schema, local.state.get());
  part.node = node;
  part.condition = local.condition;
  part.failed = local.failed;
  part.lines = local.lines;
  part.timers = static_cast<std::uint32_t>(local.timers.size());
  for (std::uint32_t i = 0; i < part.timers; ++i) {
    if (!may_fire(local.timers, i)) continue;
    const bool held_back = repeats_ != repeats_unbounded &&
                           local.times_ran_out(types_, local.timers[i].timer.get()) >= repeats_;
    (held_back ? part.spent : part.due).push_back(i);
  }
  part.content_bytes = local.bytes_held(types_);
  part.content = std::make_shared<const NodeState>(std::move(local));
  return part;
}

HashedNodeState HandlerRunner::counted_anew(const HashedNodeState& node) const {
  NodeState local = *node.content;
  local.ran_out.clear();
  return part_of(node.node, std::move(local));
}

Envelope HandlerRunner::letter_of(NodeId from, NodeId to, Content message) const {
  const Schema& schema = *types_.message.schema;
  Hasher hasher;
  encode(hasher, from);
  encode(hasher, to);
  encode(hasher, schema, message.get());
  Envelope letter;
  letter.from = from;
  letter.to = to;
  letter.key = hasher.digest();
  letter.content_bytes = schema.size + bytes_elsewhere(schema, message.get());
  letter.content = std::move(message);
  return letter;
}

HashedNodeState HandlerRunner::absent(NodeId node) const {
  const auto state = make_value(types_.node);
  hold_alternative(*types_.node.schema, state.get(),
                   static_cast<std::uint64_t>(topology_->role(node)));
  NodeState local;
  local.state = state;
  local.condition = Condition::absent;
  return part_of(node, std::move(local));
}

Content HandlerRunner::request_of(const Input& input) const {
  const auto request = make_value(types_.request);
  const Status made = make_named(*types_.request.schema, request.get(), input.name, input.arguments,
                                 topology_->names());
  return made.ok() ? request : nullptr;
}

// What an event makes of a node.

// A node while its handlers run.
struct HandlerRunner::Run {
  NodeId id;
  NodeState local;
  std::shared_ptr<void> state;
  Choices& choices;
  ErasedEffects asked;
};

void HandlerRunner::call(Run& run, const Happening& happening) const {
  const HandlerTarget node{run.id, run.state.get(), run.local.operations, *topology_,
                           params_.get()};
  protocol_.call(node, happening, run.choices, run.asked);
}

void HandlerRunner::go_down(Run& run, Condition condition) const {
  types_.forget_memory(types_, run.state.get());
  run.local.timers.clear();
  run.local.condition = condition;
  run.local.failed = Failed::no;
}

void HandlerRunner::come_up(Run& run, Happening::Kind kind) const {
  run.local.condition = Condition::up;
  run.local.failed = Failed::no;
  call(run, {kind, no_event, nobody, nullptr});
}

void HandlerRunner::run_out(Run& run, std::uint32_t place, bool counted) const {
  const Content timer = run.local.timers[place].timer;
  run.local.timers.erase(run.local.timers.begin() + static_cast<std::ptrdiff_t>(place));
  if (counted && repeats_ != repeats_unbounded &&
      run.local.times_ran_out(types_, timer.get()) < repeats_)
    run.local.count_running_out(types_, timer);
  call(run, {Happening::Kind::timer, no_event, nobody, timer.get()});
}

void HandlerRunner::take_line(Run& run, const ScriptedRequest& line) const {
  if (has_effect(line, run.local.condition)) {
    using Kind = Happening::Kind;
    if (line.action == Action::join) come_up(run, line.back ? Kind::restart : Kind::start);
    if (line.action == Action::leave) go_down(run, Condition::absent);
    if (line.action == Action::request && line.request != nullptr)
      call(run, {Happening::Kind::request, no_event, nobody, line.request.get()});
  }
  ++run.local.lines;
}

void HandlerRunner::happen(Run& run, const Coming& coming) const {
  switch (coming.cause) {
    case Cause::start:
      return come_up(run, Happening::Kind::start);
    case Cause::restart:
      return come_up(run, Happening::Kind::restart);
    case Cause::crash:
      return go_down(run, Condition::down);
    case Cause::message:
      return call(run, {Happening::Kind::message, no_event, coming.letter->from,
                        coming.letter->content.get()});
    case Cause::timer:
    case Cause::again:
      return run_out(run, coming.place, coming.cause == Cause::timer);
    case Cause::line:
      return take_line(run, *coming.line);
  }
}

// Timers set at the same moment: the one that surely runs out first stands first.
void HandlerRunner::set_timers(Run& run) const {
  auto& timers = run.local.timers;
  std::vector<PendingTimer> fresh;
  for (const ErasedEffects::Timer& asked : run.asked.timers) {
    const auto same = [&](const PendingTimer& pending) {
      return types_.same_timer(pending.timer.get(), asked.timer.get());
    };
    std::erase_if(timers, same);
    std::erase_if(fresh, same);
    if (asked.is_set) fresh.push_back({asked.timer, asked.low_us, asked.high_us});
  }
  std::stable_sort(fresh.begin(), fresh.end(), [](const PendingTimer& a, const PendingTimer& b) {
    return std::pair(a.high_us, a.low_us) < std::pair(b.high_us, b.low_us);
  });
  timers.insert(timers.end(), fresh.begin(), fresh.end());
  order_timers(types_.timer, timers);
}

Outcomes::One HandlerRunner::outcome(const HashedNodeState& node, const Coming& coming,
                                     Choices& choices, Outcomes& all) const {
  Run run{
      node.node, *node.content, copy_value(types_.node, node.content->state.get()), choices, {}};
  happen(run, coming);
  const std::optional<Time> downtime_us = run.asked.downtime_us;
  if (downtime_us) {
    go_down(run, Condition::down);
    run.local.failed = *downtime_us == never_us ? Failed::stays_down : Failed::restarts;
    run.asked.timers.clear();
  }
  set_timers(run);
  all.read_a_clock = all.read_a_clock || run.asked.read_a_clock;
  all.sends_after_work = all.sends_after_work || run.asked.sends_after_work;
  run.local.state = std::move(run.state);
  Outcomes::One made;
  made.node = part_of(node.node, std::move(run.local));
  made.history = std::move(run.asked.history);
  for (const ErasedEffects::Timer& timer : run.asked.timers) {
    if (timer.is_set) made.timers_set.push_back(hash_of(*types_.timer.schema, timer.timer.get()));
  }
  const bool goes = node.condition != made.node.condition &&
                    (coming.cause == Cause::crash || made.node.condition == Condition::absent);
  if (goes || downtime_us)
    made.history.push_back({HistoryEffect::Kind::crash, 0, {}, Outcome::unknown, 0});
  for (ErasedEffects::Send& sent : run.asked.sends)
    made.sends.push_back(letter_of(node.node, sent.to, std::move(sent.message)));
  return made;
}

// Is the node as it was, but for the order in which its timers were set?
bool HandlerRunner::is_unchanged(const HashedNodeState& node, const Outcomes::One& way) const {
  const NodeState& before = *node.content;
  const NodeState& after = *way.node.content;
  const auto runs_still = [&](const PendingTimer& one) {
    return std::any_of(after.timers.begin(), after.timers.end(), [&](const PendingTimer& other) {
      return one.low_us == other.low_us && one.high_us == other.high_us &&
             types_.same_timer(one.timer.get(), other.timer.get());
    });
  };
  return way.history.empty() && before.timers.size() == after.timers.size() &&
         before.operations == after.operations &&
         same_value(types_.node, before.state.get(), after.state.get()) &&
         std::all_of(before.timers.begin(), before.timers.end(), runs_still);
}

Outcomes HandlerRunner::outcomes(const HashedNodeState& node, const Coming& coming,
                                 const SearchControl* control) const {
  Outcomes made;
  made.cut_short = !enumerate_outcomes(
      made.list, [&](Choices& choices) { return outcome(node, coming, choices, made); }, comes_to,
      control);
  if (coming.cause == Cause::again) {
    const std::size_t changing = std::erase_if(
        made.list, [&](const Outcomes::One& way) { return !is_unchanged(node, way); });
    made.changes_node = changing > 0 || made.cut_short;
  }
  return made;
}

// Under other names.

HashedNodeState HandlerRunner::renamed(const HashedNodeState& node,
                                       const Permutation& renaming) const {
  NodeState local = *node.content;
  local.rename(types_, renaming);
  return part_of(renaming(node.node), std::move(local));
}

Envelope HandlerRunner::renamed(const Envelope& letter, const Permutation& renaming) const {
  return letter_of(renaming(letter.from), renaming(letter.to),
                   check::renamed(types_.message, letter.content.get(), renaming));
}

Operation HandlerRunner::renamed(Operation operation, const Permutation& renaming) const {
  if (protocol_.argument_is_node) {
    const NodeId id{static_cast<std::int32_t>(operation.argument)};
    operation.argument = renaming(id).value;
  }
  return operation;
}

std::uint32_t HandlerRunner::renamed_timer(const HashedNodeState& node, std::uint32_t place,
                                           const HashedNodeState& other,
                                           const Permutation& renaming) const {
  const auto timer =
      check::renamed(types_.timer, node.content->timers[place].timer.get(), renaming);
  const auto& timers = other.content->timers;
  std::uint32_t at = 0;
  while (!types_.same_timer(timers[at].timer.get(), timer.get())) ++at;
  return at;
}

bool HandlerRunner::same_request(const ScriptedRequest& own, const ScriptedRequest& other,
                                 const Permutation& renaming) const {
  if (own.request == nullptr || other.request == nullptr) return own.request == other.request;
  const auto request = check::renamed(types_.request, own.request.get(), renaming);
  return same_value(types_.request, request.get(), other.request.get());
}

// As bytes, and in words.

void HandlerRunner::write(const HashedNodeState& node, ByteWriter& writer) const {
  node.content->write(types_, writer);
}

void HandlerRunner::write(const Envelope& letter, ByteWriter& writer) const {
  encode(writer, *types_.message.schema, letter.content.get());
}

bool HandlerRunner::read(HashedNodeState& node, ByteReader& reader) const {
  NodeState local;
  if (!local.read(types_, reader)) return false;
  const std::size_t role = types_.node.schema->holder->size(local.state.get());
  if (static_cast<std::int32_t>(role) != topology_->role(node.node)) return false;
  node = part_of(node.node, std::move(local));
  return true;
}

bool HandlerRunner::read(Envelope& letter, ByteReader& reader) const {
  const auto message = read_value(types_.message, reader);
  if (message == nullptr) return false;
  letter = letter_of(letter.from, letter.to, message);
  return true;
}

InWords HandlerRunner::words_of(const ValueType& type, const void* value) const {
  const Schema& schema = *type.schema;
  return {schema.alternatives[schema.holder->size(value)]->name,
          inspect("value", schema, value, topology_->names())};
}

InWords HandlerRunner::in_words(const HashedNodeState& node) const {
  return words_of(types_.node, node.content->state.get());
}

InWords HandlerRunner::in_words(const Envelope& letter) const {
  return words_of(types_.message, letter.content.get());
}

InWords HandlerRunner::in_words_of_timer(const HashedNodeState& node, std::uint32_t place) const {
  return words_of(types_.timer, node.content->timers[place].timer.get());
}

}  // namespace netsplit::check
