#include "core/search/check/model/world_model.h"

#include "core/sim/link_table.h"

namespace netsplit::check {

Status fits_checker(const CheckedProtocol& protocol, std::int32_t node_count) {
  constexpr std::int64_t properties_max = 64;  // sets of properties are bit masks
  constexpr std::int64_t liveness_properties_max = 32;
  const auto too_many = [](std::int64_t count, const char* things, std::int64_t most) {
    return std::to_string(count) + " " + things + "; the model checker supports at most " +
           std::to_string(most);
  };
  if (node_count > checked_nodes_max)
    return Error{"nodes: " + too_many(node_count, "nodes", checked_nodes_max)};
  const std::vector<PropertyEntry>& all = protocol.properties;
  if (std::ssize(all) > properties_max)
    return Error{"the protocol has " + too_many(std::ssize(all), "properties", properties_max)};
  const std::int64_t liveness = std::count_if(all.begin(), all.end(), [](const PropertyEntry& one) {
    return one.kind == PropertyKind::finally;
  });
  if (liveness <= liveness_properties_max) return Done{};
  return Error{"the protocol has " +
               too_many(liveness, "liveness properties", liveness_properties_max)};
}

std::shared_ptr<const Topology> topology_of(const ProtocolInfo& info, const Setup& setup) {
  return std::make_shared<const Topology>(Topology::make(setup.nodes, info.role_names()).value());
}

Result<WorldModel> WorldModel::make(const CheckedProtocol& protocol, const Setup& setup,
                                    const CheckOptions& options) {
  const std::shared_ptr<const Topology> topology = topology_of(*protocol.info, setup);
  const std::int32_t count = topology->node_count();
  if (const Status fits = fits_checker(protocol, count); !fits) return fits.failure();
  WorldModel model(topology, std::make_shared<const HandlerRunner>(
                                 protocol, topology, protocol.params(setup), options.repeats));
  model.faults_ = options.faults;
  for (const NodeId node : options.never_crash) model.never_crash_ |= 1U << node.value;
  for (const NodeId node : options.never_restart) model.never_restart_ |= 1U << node.value;
  model.faults_in_total_ = options.faults_in_total;
  model.down_at_once_ = options.down_at_once;
  model.expiries_ = options.expiries;
  model.timers_repeat_ = options.timers_repeat;
  model.timers_fire_when_idle_ = options.timers_fire_when_idle;
  model.expected_violations_ = options.expected_violations;
  const auto nodes = static_cast<std::size_t>(count);
  model.lines_.resize(nodes);
  for (const NodeGroup& group : setup.nodes) {
    model.joins_later_.insert(model.joins_later_.end(), static_cast<std::size_t>(group.count),
                              group.joins_later);
  }
  const LinkTable links = links_of(setup, count);
  for (std::int32_t from = 0; from < count; ++from) {
    for (std::int32_t to = 0; to < count; ++to)
      model.in_order_.push_back(from != to && links.link(NodeId{from}, NodeId{to}).fifo);
  }
  model.stays_down_ = left_down(setup.script);
  model.links_ = LinkStages(setup, count);
  for (const Input& input : setup.script) {
    const bool explored = input.action == Action::request || input.action == Action::join ||
                          input.action == Action::leave;
    if (!explored) continue;
    for (const NodeId id : input.groups[0]) {
      ScriptedRequest line{input.action, input, nullptr, false};
      line.input.groups = {{id}};
      line.input.after_step = -1;
      line.input.choices.clear();
      if (input.action == Action::request) line.request = model.handlers_->request_of(input);
      std::vector<ScriptedRequest>& before = model.lines_[index(id)];
      line.back = !model.joins_later_[index(id)] ||
                  std::any_of(before.begin(), before.end(), [](const ScriptedRequest& one) {
                    return one.action == Action::join;
                  });
      before.push_back(std::move(line));
    }
  }
  if (options.symmetry) {
    const Status found = model.find_renamings();
    if (!found) return found.failure();
  }
  const auto& properties = model.properties();
  NETSPLIT_ASSERT(properties.size() <= 64);
  for (std::size_t i = 0; i < properties.size(); ++i) {
    if (!model.needs_trace() && properties[i].kind != PropertyKind::budget &&
        !is_skipped(options, properties[i].name))
      model.judged_.push_back(i);
  }
  return model;
}

// What an event makes of a node, from memory or computed now.
auto WorldModel::local_steps(const Event& event, Memory& memory) const -> const LocalSteps& {
  const std::uint64_t key = event.key();
  if (const auto* known = lookup(&Memory::steps, key, memory)) return *known;
  Outcomes outcomes = compute(event, memory);
  if (!renamings_.empty()) see_symmetry(event, outcomes, memory);
  LocalSteps steps{event,
                   {},
                   outcomes.read_a_clock,
                   outcomes.cut_short,
                   outcomes.changes_node,
                   outcomes.sends_after_work};
  const WorldTypes& types = *handlers_->protocol().types;
  if (event.cause == Cause::message) {
    const Envelope& letter = get(&Memory::letters, event.detail, memory);
    steps.label = types.message.schema->holder->size(letter.content.get());
  } else if (event.of_timer()) {
    const auto& timers = get(&Memory::nodes, event.local, memory).content->timers;
    steps.label = types.timer.schema->holder->size(
        timers[static_cast<std::size_t>(event.detail)].timer.get());
  }
  for (auto& one : outcomes.list) {
    LocalStep step;
    step.reads_clock = outcomes.read_a_clock;
    step.timers_set = std::move(one.timers_set);
    step.choice = outcomes.list.size() > 1 ? key : 0;
    step.choices = std::move(one.choices);
    step.local = keep_node(std::move(one.node), memory);
    for (Envelope& letter : one.sends) {
      step.sends.push_back(keep_letter(std::move(letter), memory));
      step.sends_sum += step.sends.back();
      step.sends_loose =
          step.sends_loose && !get(&Memory::letters, step.sends.back(), memory).in_order;
      step.footprint |= Footprint::of_letter(step.sends.back());
    }
    step.history = std::move(one.history);
    if (!step.history.empty()) step.footprint |= Footprint::history_bit;
    step.history_key = mix64(key + steps.ways.size());
    steps.ways.push_back(std::move(step));
  }
  return memory.steps.add(key, std::move(steps));
}

Outcomes WorldModel::compute(const Event& event, const Memory& memory) const {
  const HashedNodeState& node = get(&Memory::nodes, event.local, memory);
  HandlerRunner::Coming coming;
  coming.cause = event.cause;
  if (event.cause == Cause::message) coming.letter = &get(&Memory::letters, event.detail, memory);
  if (event.of_timer()) coming.place = static_cast<std::uint32_t>(event.detail);
  if (event.cause == Cause::line) coming.line = &line(event.node, node.lines);
  return handlers_->outcomes(node, coming, memory.control);
}

std::uint64_t WorldModel::keep_node(HashedNodeState node, Memory& memory) const {
  const std::uint64_t key = node.key;
  if (lookup(&Memory::nodes, key, memory) == nullptr) memory.nodes.add(key, std::move(node));
  return key;
}

auto WorldModel::adopted(const WorldModel& other, const State& state) const -> State {
  State own = state;
  for (std::size_t i = 0; i < lines_.size(); ++i)
    own.nodes[i] = keep_node(handlers_->counted_anew(other.node(state.nodes[i])), memory_);
  const Network network = other.network(state);
  for (const std::uint64_t letter : network.letters) keep_letter(other.letter(letter), memory_);
  own.network = keep_network(network.letters, network.loose, memory_);
  const ClientHistory& past = other.past(state);
  own.history = keep_past({past.entries, past.facts, {}}, memory_);
  own.last = 0;
  return own;
}

std::uint64_t WorldModel::keep_letter(Envelope letter, Memory& memory) const {
  const std::uint64_t key = letter.key;
  if (lookup(&Memory::letters, key, memory) != nullptr) return key;
  letter.in_order = in_order_[index(letter.from) * lines_.size() + index(letter.to)];
  memory.letters.add(key, std::move(letter));
  return key;
}

// Of those that may overtake each other the order says nothing: a sum, to which one more is added
// and from which one less is taken without looking at the others.
std::uint64_t WorldModel::key_of_network(std::span<const std::uint64_t> letters,
                                         std::size_t loose) {
  std::uint64_t key = 0x6e6574776f726bu;
  for (std::size_t i = 0; i < loose; ++i) key += letters[i];
  if (loose == letters.size()) return key;
  std::uint64_t tail = letters.size() - loose;
  for (std::size_t i = loose; i < letters.size(); ++i)
    tail = (tail ^ letters[i]) * 0x9e3779b97f4a7c15u + (tail >> 29);
  return key + mix64(tail);
}

std::uint64_t WorldModel::keep_network(std::span<const std::uint64_t> letters, std::size_t loose,
                                       Memory& memory) const {
  const std::uint64_t key = key_of_network(letters, loose);
  if (!memory_.networks.has(key) && !memory.networks.has(key))
    memory.networks.add(key, letters, loose);
  return key;
}

// Where all may overtake each other the set itself is not needed yet.
std::uint64_t WorldModel::network_after(std::uint64_t key, const Network& network,
                                        std::int32_t removed, const LocalStep& step,
                                        std::size_t stage, Memory& memory) const {
  const bool loses = links_.any_cut(stage) && !step.sends.empty();
  if (loses || !step.sends_loose || network.loose != network.letters.size())
    return keep_network_after(network, removed, step, stage, memory);
  const std::uint64_t gone = removed < 0 ? 0 : network.letters[static_cast<std::size_t>(removed)];
  return key - gone + step.sends_sum;
}

std::uint64_t WorldModel::keep_network_after(const Network& network, std::int32_t removed,
                                             const LocalStep& step, std::size_t stage,
                                             Memory& memory) const {
  std::vector<std::uint64_t>& letters = memory.scratch;
  letters.assign(network.letters.begin(), network.letters.end());
  std::size_t loose = network.loose;
  if (removed >= 0) {
    letters.erase(letters.begin() + removed);
    if (static_cast<std::size_t>(removed) < loose) --loose;
  }
  for (const std::uint64_t letter : step.sends) {
    const Envelope& sent = get(&Memory::letters, letter, memory);
    if (!links_.holds() && links_.is_cut(stage, sent.from, sent.to)) continue;
    if (!sent.in_order) {
      const auto end = letters.begin() + static_cast<std::ptrdiff_t>(loose);
      letters.insert(std::upper_bound(letters.begin(), end, letter), letter);
      ++loose;
      continue;
    }
    std::size_t at = loose;
    for (; at < letters.size(); ++at) {
      const Envelope& other = get(&Memory::letters, letters[at], memory);
      if (std::pair(other.from, other.to) > std::pair(sent.from, sent.to)) break;
    }
    letters.insert(letters.begin() + static_cast<std::ptrdiff_t>(at), letter);
  }
  return keep_network(letters, loose, memory);
}

std::uint64_t WorldModel::keep_network_uncut(const Network& network, std::size_t stage,
                                             Memory& memory) const {
  std::vector<std::uint64_t>& letters = memory.scratch;
  letters.clear();
  std::size_t loose = 0;
  for (std::size_t i = 0; i < network.letters.size(); ++i) {
    const Envelope& sent = get(&Memory::letters, network.letters[i], memory);
    if (!links_.holds() && links_.is_cut(stage, sent.from, sent.to)) continue;
    letters.push_back(network.letters[i]);
    loose += i < network.loose ? 1 : 0;
  }
  return keep_network(letters, loose, memory);
}

auto WorldModel::plain_successor(const State& state, const Successor& made, Memory& memory) const
    -> State {
  State next = state;
  if (made.node >= 0) next.nodes[static_cast<std::size_t>(made.node)] = made.step->local;
  next.network = made.network;
  next.history = made.history;
  next.faults = made.faults;
  next.last = made.last;
  if (!memory_.networks.has(made.network) && !memory.networks.has(made.network))
    keep_network_after(network_under(state.network, memory), made.removed, *made.step,
                       state.count(Counted::link_lines), memory);
  return next;
}

std::uint64_t WorldModel::keep_past(ClientHistory past, Memory& memory) const {
  const std::uint64_t key = past.hash();
  if (lookup(&Memory::pasts, key, memory) != nullptr) return key;
  past.build_records();
  memory.pasts.add(key, std::move(past));
  return key;
}

std::uint64_t WorldModel::history_after(std::uint64_t history, NodeId client, const LocalStep& step,
                                        Memory& memory) const {
  const std::uint64_t question = mix64(history + step.history_key);
  if (const std::uint64_t* known = lookup(&Memory::pasts_after, question, memory)) return *known;
  const ClientHistory& before = get(&Memory::pasts, history, memory);
  return memory.pasts_after.add(question, keep_past(before.after(client, step.history), memory));
}

void WorldModel::absorb(Memory& memory) const {
  memory_.nodes.absorb(memory.nodes);
  memory_.letters.absorb(memory.letters);
  memory_.networks.absorb(memory.networks);
  memory_.pasts.absorb(memory.pasts);
  memory_.steps.absorb(memory.steps, [&](LocalSteps& again) {
    memory_.steps_made_twice.push_back(std::move(again));
  });
  memory_.renamed.absorb(memory.renamed);
  memory_.pasts_after.absorb(memory.pasts_after);
  memory_.verdicts.absorb(memory.verdicts);
  memory_.probed.absorb(memory.probed);
  memory_.asked_for_more |= memory.asked_for_more;
  memory_.handled.add(std::exchange(memory.handled, {}));
  memory_.undecided |= memory.undecided;
  memory_.uneven |= memory.uneven;
  memory_.asked_for_messages |= memory.asked_for_messages;
  if (memory_.asymmetry.empty()) memory_.asymmetry = memory.asymmetry;
  memory.looks = false;  // what it points to has moved
}

std::int64_t WorldModel::bytes_held() const {
  return memory_.nodes.bytes_held() + memory_.letters.bytes_held() + memory_.networks.bytes_held() +
         memory_.pasts.bytes_held() + memory_.steps.bytes_held() + memory_.renamed.bytes_held();
}

bool WorldModel::has_read_clock() const {
  bool any = false;
  memory_.steps.for_each(
      [&](std::uint64_t, const LocalSteps& steps) { any = any || steps.read_a_clock; });
  return any;
}

std::uint64_t WorldModel::part_pairs_q20() const {
  return pairs_q20(memory_.nodes.size()) + pairs_q20(memory_.letters.size()) +
         pairs_q20(memory_.networks.size()) + pairs_q20(memory_.pasts.size()) +
         pairs_q20(memory_.steps.size());
}

Judge& WorldModel::judge_at(const State& state, bool with_messages, Memory& memory) const {
  if (memory.judge == nullptr) memory.judge = handlers_->judge();
  const bool sees_enough = memory.sees_messages || !with_messages;
  if (memory.looks && sees_enough && memory.judged_state == state) return *memory.judge;
  memory.looks = true;
  memory.sees_messages = with_messages;
  memory.judged_state = state;
  std::array<const HashedNodeState*, static_cast<std::size_t>(checked_nodes_max)> nodes{};
  for (std::size_t i = 0; i < lines_.size(); ++i)
    nodes[i] = &get(&Memory::nodes, state.nodes[i], memory);
  std::vector<const Envelope*> letters;
  if (with_messages) {
    for (const std::uint64_t letter : network_under(state.network, memory).letters)
      letters.push_back(&get(&Memory::letters, letter, memory));
  }
  const ClientHistory& past = get(&Memory::pasts, state.history, memory);
  memory.judge->look_at({nodes.data(), lines_.size()}, letters, past.records, past.facts);
  return *memory.judge;
}

const Verdict& WorldModel::judge(std::size_t property, const State& state, Memory& memory) const {
  const bool of_history = properties()[property].of_history;
  const std::uint64_t key = mix64(state.history + property);
  if (of_history) {
    if (const Verdict* known = lookup(&Memory::verdicts, key, memory)) return *known;
  }
  const std::uint64_t bit = std::uint64_t{1} << property;
  const bool with_messages = ((memory_.asked_for_messages | memory.asked_for_messages) & bit) != 0;
  Judge::Asked asked;
  Verdict& verdict = memory.verdict;
  verdict = judge_at(state, with_messages, memory).judge(property, asked);
  if (asked.messages && !with_messages) {
    memory.asked_for_messages |= bit;
    verdict = judge_at(state, true, memory).judge(property, asked);
  }
  if (!of_history && lookup(&Memory::probed, key, memory) == nullptr) {
    memory.probed.add(key, true);
    asked.more = asked.more || memory.judge->reads_operation_details(property, verdict);
  }
  if (asked.more) memory.asked_for_more |= bit;
  if (!verdict.decided) memory.undecided |= bit;
  return of_history ? memory.verdicts.add(key, verdict) : verdict;
}

std::vector<Invariant<WorldModel>> WorldModel::invariants() const {
  std::vector<Invariant<WorldModel>> made;
  const auto& properties = this->properties();
  for (const std::size_t i : judged_) {
    const auto& expected = expected_violations_;
    const bool stops =
        std::find(expected.begin(), expected.end(), properties[i].name) == expected.end();
    made.push_back({properties[i].name, properties[i].kind,
                    [i](const WorldModel& m, const State& state, Memory& memory) {
                      return m.holds(i, state, memory);
                    },
                    stops});
  }
  return made;
}

}  // namespace netsplit::check
