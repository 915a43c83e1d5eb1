#include "core/script/engine/script.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>
#include <vector>

#include "core/base/call_fields.h"
#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/base/node_semantics.h"
#include "core/history/linearizability/history_property.h"
#include "core/run/changed_defaults.h"
#include "core/run/script_bundle.h"
#include "core/script/engine/reference_runs.h"
#include "core/script/engine/script_session.h"
#include "core/script/engine/script_world.h"
#include "core/search/fuzz/node_comparison.h"

namespace netsplit::script {
namespace {

constexpr std::string_view fault_fact = "fault";

template <class List, class Describe>
std::vector<Kind> kinds_of(const List& list, Describe describe) {
  std::vector<Kind> kinds;
  kinds.reserve(list.size());
  for (const auto& one : list) kinds.push_back(describe(one));
  if (kinds.empty()) kinds.push_back({"Never"});  // as compiled protocols have it
  return kinds;
}

std::unique_ptr<bool[]> leases_of(const Declaration& declaration) {
  const auto& timers = declaration.timers;
  std::unique_ptr<bool[]> leases(new bool[timers.size() + 1]());
  for (std::size_t i = 0; i < timers.size(); ++i) leases[i] = timers[i].lease;
  return leases;
}

// The result points into the declaration.
ProtocolInfo info_of(const Declaration& declaration) {
  ProtocolInfo info;
  info.name = script_protocol;
  info.title = declaration.title;
  info.sentence = declaration.sentence;
  for (const auto& role : declaration.roles)
    info.roles.push_back({snake_case(role.name), role.shape});
  const auto is_built_in = [&](const std::string& name) {
    const std::vector<std::string>& all = declaration.built_in_events;
    return std::find(all.begin(), all.end(), name) != all.end();
  };
  for (const std::string& message : declaration.messages)
    info.messages.push_back({message, is_built_in(message)});
  for (const auto& timer : declaration.timers)
    info.timers.push_back({snake_case(timer.name), timer.lease, {}, is_built_in(timer.name)});
  for (const auto& request : declaration.requests) {
    RequestInfo made{snake_case(request.name), {}, {}};
    if (const auto arguments = packed_tree(request.arguments.bytes))
      made.arguments = arguments->names;
    for (const std::uint16_t role : request.roles) made.roles.push_back(info.roles[role].name);
    info.requests.push_back(std::move(made));
  }
  for (const auto& one : declaration.parameters) {
    info.parameters.push_back(
        {one.name, one.sentence, one.unit, one.low, one.high, one.usual, one.choices});
  }
  for (const auto& meter : declaration.meters)
    info.meters.push_back({meter.name, meter.unit, meter.sentence});
  info.history = declaration.history;
  info.tells_effects = declaration.tells_effects;
  info.scenario = declaration.scenario;
  info.design = &declaration.design;
  return info;
}

PackedTree* disk_in(PackedTree& state) {
  const auto name = std::find(state.names.begin(), state.names.end(), "disk");
  return name == state.names.end()
             ? nullptr
             : &state.parts[static_cast<std::size_t>(name - state.names.begin())];
}

// The counters of ctx.call() and ctx.uniqueId() (see prelude.js) must survive every kind of crash.
// Otherwise an id would repeat, and a later call could accept the response to an earlier call.
void keep_counters(const PackedTree& before, Node& node) {
  for (const std::string_view counter : {call_fields::ids, call_fields::numbers}) {
    const auto name = std::find(before.names.begin(), before.names.end(), counter);
    if (name == before.names.end()) continue;
    auto after = packed_tree(node.content.bytes);
    NETSPLIT_ASSERT(after.has_value());
    const auto place = static_cast<std::size_t>(
        std::find(after->names.begin(), after->names.end(), *name) - after->names.begin());
    if (place == after->names.size()) {
      after->names.push_back(*name);
      after->parts.emplace_back();
    }
    after->parts[place] = before.parts[static_cast<std::size_t>(name - before.names.begin())];
    node.content = packed_of(*std::move(after));
  }
}

void keep_through_disk_fault(const void* before, void* after) {
  const auto tree = packed_tree(static_cast<const Node*>(before)->content.bytes);
  NETSPLIT_ASSERT(tree.has_value());
  keep_counters(*tree, *static_cast<Node*>(after));
}

// All but `disk` is again what the role begins with.
void forget_memory(const WorldTypes& types, void* state) {
  Node& node = *static_cast<Node*>(state);
  auto before = packed_tree(node.content.bytes);
  hold_alternative(*types.node.schema, state, node.kind);
  auto after = packed_tree(node.content.bytes);
  NETSPLIT_ASSERT(before && after);
  PackedTree* kept = disk_in(*before);
  PackedTree* place = disk_in(*after);
  if (kept != nullptr && place != nullptr) {
    *place = std::move(*kept);
    node.content = packed_of(*std::move(after));
  }
  keep_counters(*before, node);
}

void sort_fields(PackedTree& tree) {
  for (PackedTree& part : tree.parts) sort_fields(part);
  std::map<std::string, PackedTree> fields;
  for (std::size_t i = 0; i < tree.names.size(); ++i)
    fields.emplace(std::move(tree.names[i]), std::move(tree.parts[i]));
  for (std::size_t i = 0; auto& [name, value] : fields) {
    tree.names[i] = name;
    tree.parts[i++] = std::move(value);
  }
}

// With the semantics of Node.js, a timer's fields keep their order, but only their names and values
// decide which timer is replaced or cancelled.
std::string sorted_timer_fields(const void* timer) {
  const std::string& bytes = static_cast<const Event*>(timer)->content.bytes;
  std::optional<PackedTree> tree = packed_tree(bytes);
  if (!tree) return bytes;
  sort_fields(*tree);
  return packed_of(*std::move(tree)).bytes;
}

bool same_timer_in_any_order(const void* a, const void* b) {
  const auto& [first_kind, first] = *static_cast<const Event*>(a);
  const auto& [second_kind, second] = *static_cast<const Event*>(b);
  // The sum is the same in every order, and spares most timers the sorting.
  const auto sum = [](const std::string& bytes) {
    return std::accumulate(bytes.begin(), bytes.end(), 0);
  };
  if (first_kind != second_kind || sum(first.bytes) != sum(second.bytes)) return false;
  return first == second || sorted_timer_fields(a) == sorted_timer_fields(b);
}

ReadInterpreter read_interpreter = nullptr;

std::mutex known_guard;
std::vector<std::shared_ptr<const Script>> known_scripts;  // the one asked for last comes last

// Of this thread, in the same order. Few at a time: each holds a heap of its own.
constexpr std::size_t interpreters_max = 4;
thread_local std::vector<std::pair<const Script*, std::unique_ptr<Interpreter>>> interpreters;

void keep_interpreter(const Script* script, std::unique_ptr<Interpreter> interpreter) {
  if (interpreters.size() == interpreters_max) interpreters.erase(interpreters.begin());
  interpreters.emplace_back(script, std::move(interpreter));
}

// False: there is none such.
template <class List, class Is>
bool move_to_back(List& list, Is is) {
  for (std::size_t at = list.size(); at > 0; --at) {
    if (!is(list[at - 1])) continue;
    for (; at < list.size(); ++at) list[at - 1].swap(list[at]);
    return true;
  }
  return false;
}

}  // namespace

Script::Script(std::string source, Declaration declaration)
    : source_(std::move(source)),
      declaration_(std::move(declaration)),
      nodes_(kinds_of(declaration_.roles,
                      [](const auto& role) {
                        return Kind{role.name, &role.state};
                      })),
      messages_(kinds_of(declaration_.messages, [](const auto& name) { return Kind{name}; })),
      timers_(kinds_of(declaration_.timers, [](const auto& timer) { return Kind{timer.name}; })),
      requests_(kinds_of(declaration_.requests,
                         [](const auto& one) {
                           return Kind{one.name, &one.arguments};
                         })),
      leases_(leases_of(declaration_)),
      types_{nodes_.type(),
             messages_.type(),
             timers_.type(),
             requests_.type(),
             ScriptWorld::node_slot(nodes_.type()),
             ScriptWorld::message_slot(messages_.type()),
             ScriptWorld::timer_slot(timers_.type()),
             {leases_.get(), declaration_.timers.size() + 1},
             &ScriptWorld::same_event,
             &forget_memory,
             &keep_through_disk_fault},
      info_(info_of(declaration_)),
      rules_{&info_,
             std::count_if(declaration_.meters.begin(), declaration_.meters.end(),
                           [](const auto& meter) { return meter.stopwatch; }),
             steps_max, false},
      checked_(checked_protocol()),
      may_need_references_(has_project(source_) || source_.contains("asIfOnce")) {
  for (const Fault& warning : declaration_.warnings) warnings_.add(warning);
  if (!has_node_semantics(SourceWithDefaults(source_).defaults)) return;
  types_.same_timer = &same_timer_in_any_order;
  types_.timer_identity = &sorted_timer_fields;
}

std::vector<std::string> Script::warnings(const Setup& setup) const {
  if (warnings_.saving_may_matter || declaration_.design.has_shared_initial_state) {
    std::call_once(compared_with_node_, [&] {
      for (const auto& [offset, text] : fuzz::compare_with_node(setup, checked_.session)) {
        const BundlePlace place = place_in_bundle(source_, offset);
        warnings_.add({place.bundle_line, place.column, text,
                       place.file.empty() ? "" : place.file + ":" + std::to_string(place.line)});
      }
    });
  }
  std::vector<std::string> sentences;
  for (const Fault& warning : warnings_.all()) sentences.push_back(in_words(warning));
  return sentences;
}

std::variant<std::shared_ptr<const Script>, Fault> Script::of(const std::string& source) {
  const std::lock_guard lock(known_guard);
  if (move_to_back(known_scripts, [&](const auto& one) { return one->source_ == source; }))
    return known_scripts.back();
  Interpreter::OrFault read = read_interpreter(source);
  if (const Fault* fault = std::get_if<Fault>(&read)) return *fault;
  const std::shared_ptr<const Script> made(new Script(source, std::get<0>(read)->declaration()));
  known_scripts.push_back(made);
  keep_interpreter(made.get(), std::get<0>(std::move(read)));
  return made;
}

void Script::read_with(ReadInterpreter read) {
  read_interpreter = read;
  interpreters.clear();
}

void Script::forget_idle() {
  constexpr std::ptrdiff_t recent = 16;
  for (std::ptrdiff_t at = std::ssize(known_scripts) - recent; at-- > 0;) {
    const auto script = known_scripts.begin() + at;
    if (script->use_count() > 1) continue;
    std::erase_if(interpreters, [&](const auto& one) { return one.first == script->get(); });
    known_scripts.erase(script);
  }
}

Result<std::shared_ptr<const Script>> Script::of(const Setup& setup) {
  NETSPLIT_ASSERT(setup.code.text != nullptr);
  auto read = of(source_with_defaults(setup));
  if (const Fault* fault = std::get_if<Fault>(&read)) return Error{"code: " + in_words(*fault)};
  return std::get<0>(std::move(read));
}

Interpreter& Script::interpreter() const {
  if (!move_to_back(interpreters, [&](const auto& one) { return one.first == this; })) {
    Interpreter::OrFault read = read_interpreter(source_);
    NETSPLIT_ASSERT(read.index() == 0);  // it could be read before
    keep_interpreter(this, std::get<0>(std::move(read)));
  }
  return *interpreters.back().second;
}

Result<Parameters> Script::parameters(const Setup& setup) const {
  Parameters parameters{shared_from_this(), {}, {}, &warnings_, references_for(setup)};
  parameters.restart_after_us = setup.restart_after_us;
  for (const ParameterInfo& one : info_.parameters) parameters.values.push_back(one.usual);
  for (const auto& [name, value] : setup.parameters) {
    const Result<std::size_t> found = find_parameter(info_.parameters, name, value);
    if (!found) return found.failure();
    parameters.values[found.value()] = value;
  }
  return parameters;
}

ReferenceRuns* Script::references_for(const Setup& setup) const {
  if (!may_need_references_ || setup.defaults.starts_with(reference_default)) return nullptr;
  const std::lock_guard lock(references_guard_);
  for (ReferenceRuns& runs : references_) {
    if (runs.setup.nodes == setup.nodes && runs.setup.parameters == setup.parameters &&
        runs.setup.restart_after_us == setup.restart_after_us)
      return &runs;
  }
  Setup& plain = references_.emplace_back().setup;
  plain.protocol = setup.protocol;
  plain.code = setup.code;
  plain.parameters = setup.parameters;
  plain.nodes = setup.nodes;
  plain.start_date_ms = setup.start_date_ms;
  plain.restart_after_us = setup.restart_after_us;
  return &references_.back();
}

Fact Script::fact_of(const Fault& fault) const {
  const std::string text = in_words(fault);
  Hasher hasher;
  hasher.text(text);
  const auto value = static_cast<std::int64_t>(hasher.digest() >> 1);
  const std::lock_guard lock(faults_guard_);
  faults_.emplace(value, fault);
  return {fault_fact, fault.line, value, nobody};
}

Verdict Script::judge_faults(const RunView& view) const {
  const Facts::List& faults = view.facts().of(fault_fact);
  if (faults.empty()) return holds();
  const EstablishedFact& first = faults[0];
  const std::lock_guard lock(faults_guard_);
  const auto known = faults_.find(first.value);
  const bool is_refusal = known != faults_.end() && known->second.is_refusal;
  const std::string who = first.by == nobody || is_refusal ? "" : view.name(first.by) + ", ";
  // What went on from a checkpoint knows the line alone.
  const std::string what = known != faults_.end()
                               ? in_words(known->second)
                               : "line " + std::to_string(first.key) + " failed.";
  Verdict verdict =
      violated(who + what, first.by == nobody ? std::vector<NodeId>() : std::vector{first.by},
               first.event == no_event ? std::vector<EventIndex>() : std::vector{first.event});
  verdict.error = {ScriptError::Kind::in_handler, static_cast<std::int32_t>(first.key),
                   known != faults_.end() ? known->second.column : 0, is_refusal};
  return verdict;
}

// The interpreter cannot be entered twice, so a reference run is made between two evaluations.
Verdict Script::evaluate(std::size_t property, const RunView& view, Reading* read,
                         Routine* routine) const {
  ReferenceRuns* references = static_cast<const Parameters*>(view.params())->references;
  for (;;) {
    std::string missing_run;
    Verdict verdict =
        interpreter().judge(EngineSurroundings(view, read, routine, &missing_run), property);
    if (missing_run.empty() || !add_reference_run(*references, missing_run, property))
      return verdict;
  }
}

Verdict Script::judge(std::size_t property, const RunView& view) const {
  if (property < declaration_.properties.size()) return evaluate(property, view);
  if (property == declaration_.properties.size()) return judge_faults(view);
  return check::judge_clients(*declaration_.history, view);
}

std::string in_words(const Fault& fault) {
  if (fault.line == 0) return fault.text;
  const std::string place = "line " + std::to_string(fault.line) +
                            (fault.column > 0 ? ", column " + std::to_string(fault.column) : "");
  if (fault.in_file.empty()) return place + ": " + fault.text;
  return fault.in_file + ": " + fault.text + " (" + place + " of the bundle)";
}

}  // namespace netsplit::script
