#include "core/script/interpreter.h"

#include <algorithm>
#include <utility>

#include "core/run/faulty_property.h"
#include "core/run/setup.h"
#include "core/script/interpreter/async_handlers.h"
#include "core/script/interpreter/calls.h"
#include "core/script/interpreter/interpreter_machine.h"
#include "core/script/interpreter/narrator.h"
#include "core/script/interpreter/predicates.h"

namespace netsplit::script {
namespace {

const Owned* handler_in(const std::vector<Owned>& handlers, std::size_t kind) {
  return kind < handlers.size() && handlers[kind].exists() ? &handlers[kind] : nullptr;
}

const Owned* handler_of(const Role& role, const Happening& happening) {
  const auto kind = [&] { return static_cast<const Event*>(happening.content)->kind; };
  switch (happening.kind) {
    case Happening::Kind::restart:
      if (role.restart.exists()) return &role.restart;
      [[fallthrough]];
    case Happening::Kind::start:
      return role.start.exists() ? &role.start : nullptr;
    case Happening::Kind::message:
      return handler_in(role.messages, kind());
    case Happening::Kind::timer:
      return handler_in(role.timers, kind());
    case Happening::Kind::request:
      return handler_in(role.requests, kind());
  }
  return nullptr;
}

// A look's answer in words: a text, or {why, nodes}.
struct Answer {
  std::string why;
  std::vector<NodeId> nodes;
  std::vector<EventIndex> events;
};

NodeId node_of(Machine& machine, JSValueConst value) {
  const PackedValues::Number* number = PackedValues::number_of(value);
  if (number != nullptr && number->kind == PackedKind::node)
    return NodeId{static_cast<std::int32_t>(number->number)};
  if (!JS_IsObject(value) || number != nullptr) return nobody;
  return node_of(machine, machine.field(value, "node").get());
}

Answer answer_of(Machine& machine, JSValueConst value) {
  if (!JS_IsObject(value)) return {JS_IsBool(value) ? "" : machine.text(value), {}, {}};
  Answer answer{machine.text(machine.field(value, "why").get()), {}, {}};
  if (const Owned name = machine.field(value, "contradiction"); JS_IsString(name.get())) {
    for (const EstablishedFact& fact : machine.view->contradiction(machine.text(name.get()))) {
      if (fact.by != nobody) answer.nodes.push_back(fact.by);
      if (fact.event != no_event) answer.events.push_back(fact.event);
    }
  }
  const Owned nodes = machine.field(value, "nodes");
  if (quickjs_kind(nodes.get()) != QUICKJS_ARRAY) return answer;
  for (std::uint32_t i = 0; i < quickjs_length(nodes.get()); ++i) {
    const NodeId id = node_of(machine, quickjs_element(nodes.get(), i));
    if (id != nobody) answer.nodes.push_back(id);
  }
  return answer;
}

// The witnesses of parts/properties.js carry their values, so that the window can translate them.
std::optional<Phrase> translatable_witness(Machine& machine, JSValueConst witness,
                                           const std::string& why) {
  const Owned list = JS_IsObject(witness) ? machine.field(witness, "values") : Owned();
  if (JS_IsArray(machine.context(), list.get()) != 1) return std::nullopt;
  const auto value = [&](std::uint32_t index) {
    return Phrase(machine.text(quickjs_element(list.get(), index)));
  };
  for (const Phrase& candidate :
       {phrase("The value {} appears twice in {}.", {value(0), value(1)}),
        phrase("The value {} is in {}, but never appears in {}.", {value(0), value(1), value(2)}),
        phrase("The payment for {} was charged twice.", {value(0)}),
        phrase("The payment for {} was never charged.", {value(0)}),
        phrase("The payment for {} was refunded twice.", {value(0)}),
        phrase("The payment for {} was never refunded.", {value(0)}),
        phrase("The email for {} was sent twice.", {value(0)}),
        phrase("The email for {} was never sent.", {value(0)}),
        phrase("The action {} was performed twice for {}.", {value(0), value(1)}),
        phrase("The action {} was never performed for {}.", {value(0), value(1)}),
        phrase("{} is {}, but {} is {}.", {value(0), value(1), value(2), value(3)}),
        phrase("{} is {}, but would be {} if each request ran once.",
               {value(0), value(1), value(2)}),
        phrase("{} has {}, which it would not have if each request ran once.",
               {value(0), value(1)}),
        phrase("{} lacks {}, which it would have if each request ran once.", {value(0), value(1)}),
        phrase("{} takes effect after {}, but would come first if each request ran once.",
               {value(0), value(1)}),
        phrase("{} was {} for an acknowledged request, but a duplicate has replaced it.",
               {value(0), value(1)}),
        phrase("{} never gets a response, although no call has failed.", {value(0)}),
        phrase("{} gets the status {}, although no call has failed.", {value(0), value(1)}),
        phrase("{} is refused with the status {}, although it has taken effect.",
               {value(0), value(1)}),
        phrase("{} is negative: {}.", {value(0), value(1)})}) {
    if (candidate.english() == why) return candidate;
  }
  return std::nullopt;
}

// While it lives the script has these surroundings, and `use` is what may ask them.
class Call {
 public:
  Call(Machine& machine, Surroundings& around, Surroundings* Machine::*use) : machine_(machine) {
    machine.around = &around;
    machine.*use = &around;
  }
  ~Call() {
    machine_.around = machine_.handler = machine_.view = nullptr;
    machine_.running_role = nullptr;
  }
  Call(const Call&) = delete;

 private:
  Machine& machine_;
};

class QuickjsInterpreter final : public Interpreter {
 public:
  explicit QuickjsInterpreter(std::unique_ptr<Machine> machine) : machine_(std::move(machine)) {}

  const Declaration& declaration() const override { return machine_->declaration; }
  std::optional<Fault> handle(Surroundings&& around, Node& node,
                              const Happening& happening) override;
  Verdict judge(Surroundings&& around, std::size_t property) override;
  Measure read_meter(Surroundings&& around, std::size_t meter) override;
  Measure stopwatch_runs(Surroundings&& around, std::size_t meter, NodeId node) override;
  ViewsJson views(Surroundings&& around) override;
  std::string caption(Surroundings&& around, const Node& node) override;
  std::optional<std::string> describe(Surroundings&& around, const OperationRecord& record,
                                      bool its_answer) override;
  Narration narrate(Surroundings&& around, const NarrationQuery& query) override {
    const Call call(*machine_, around, &Machine::around);
    return narrate_query(*machine_, query);
  }

 private:
  std::unique_ptr<Machine> machine_;
  PackedValues::HiddenFields hidden_;  // a member only to reuse its memory
};

std::string with_line(const Fault& fault) {
  if (fault.line == 0) return fault.text;
  const std::string place =
      " (line " + std::to_string(fault.line) + ", column " + std::to_string(fault.column);
  if (fault.in_file.empty()) return fault.text + place + ")";
  return fault.in_file + ": " + fault.text + place + " of the bundle)";
}

Verdict faulty_at(const Fault& fault) {
  Verdict verdict = faulty(with_line(fault), fault.line, fault.column);
  verdict.error.is_refusal = fault.is_refusal;
  return verdict;
}

// `measure` is a number, or {value, why}. Nothing with an exception when it is neither.
std::optional<Verdict> within_budget(Machine& machine, JSValueConst measure, JSValueConst limit) {
  const bool has_words = quickjs_kind(measure) == QUICKJS_OBJECT;
  const Owned value = has_words ? machine.field(measure, "value") : Owned();
  const Owned why = has_words ? machine.field(measure, "why") : Owned();
  if (value.failed() || why.failed()) return std::nullopt;
  const auto found = number_of(machine, has_words ? value.get() : measure, "the measured value");
  if (!found) return std::nullopt;
  JSValueConst world = machine.world_object.get();
  const Owned said =
      JS_IsNumber(limit) ? machine.own(limit) : machine.call(limit, JS_UNDEFINED, 1, &world);
  if (said.failed()) return std::nullopt;
  const auto most = number_of(machine, said.get(), "the limit");
  if (!most) return std::nullopt;
  if (why.exists()) return measured(*found, *most, machine.text(why.get()));
  return measured(*found, *most,
                  "The measured value is " + std::to_string(*found) + "; the limit is " +
                      std::to_string(*most) + ".");
}

// Sets `read_untracked`. A rank behaves like a number only in comparisons, so a property that uses
// one otherwise is evaluated again with numbers.
Owned call_property(Machine& machine, JSValueConst property) {
  JSValueConst world = machine.world_object.get();
  machine.read_untracked = false;
  machine.may_rank_times = true;
  Owned value = machine.call(property, JS_UNDEFINED, 1, &world);
  machine.may_rank_times = false;
  const QuickjsRanks ranks = quickjs_take_ranks(machine.context());
  if (ranks == QUICKJS_NO_RANKS || (ranks == QUICKJS_RANKS_UNREAD && !value.failed())) return value;
  if (value.failed()) machine.fault(property);  // clears the exception
  machine.read_untracked = true;
  return machine.call(property, JS_UNDEFINED, 1, &world);
}

}  // namespace

Interpreter::OrFault Interpreter::read(std::string_view source) {
  if (design_code(source).size() > code_bytes_max)
    return Fault{1, 1, "a script must be at most 1 MiB long"};
  if (const std::size_t zero = source.find('\0'); zero != std::string_view::npos)
    return SourceText(std::string(source.substr(0, zero)))
        .fault_at(zero, "this is not a text file: it contains a NUL byte");
  auto machine = std::make_unique<Machine>(source);
  if (auto fault = machine->load()) return *std::move(fault);
  return std::unique_ptr<Interpreter>(new QuickjsInterpreter(std::move(machine)));
}

std::optional<Fault> QuickjsInterpreter::handle(Surroundings&& around, Node& node,
                                                const Happening& happening) {
  Machine& machine = *machine_;
  const Role& role = machine.roles.at(node.kind);
  const Owned* handler = handler_of(role, happening);
  const Call call(machine, around, &Machine::handler);
  machine.running_role = &role;
  machine.mistakes.note_event(role, happening);
  AsyncHandlers* const async = machine.async_handlers.get();
  if (handler == nullptr && (async == nullptr || !AsyncHandlers::may_end_wait(happening))) {
    machine.mistakes.note_unhandled(role, happening);
    return std::nullopt;
  }
  JSValueConst function = handler != nullptr ? handler->get() : JS_UNDEFINED;
  const Accesses::Scope observed(machine.accesses, around);
  machine.names().tidy();
  machine.asked = 0;
  CollectionCache* cache = nullptr;
  if (node.content.bytes.size() >= CollectionCache::state_bytes_min && !machine.has_node_semantics)
    cache = &machine.collections_of(around.self(), false);
  std::string state = cache != nullptr ? std::move(cache->spare_state.bytes) : std::string();
  state.clear();
  if (const std::size_t size = node.content.bytes.size(); state.capacity() < size + 8)
    state.reserve(size + size / 8 + 8);
  const CollectionCache::Watch watch(cache);
  const bool done = [&] {
    const Owned self = machine.object_of(role, node.content.bytes, role.prototype.get(), cache);
    if (self.failed()) return false;
    JS_PreventExtensions(machine.context(), self.get());
    machine.accesses.set_self(self.get());
    JSValueConst given[4] = {machine.context_object.get(), JS_UNDEFINED, JS_UNDEFINED,
                             JS_UNDEFINED};
    int count = 1;
    Owned from;
    Owned content;
    if (happening.kind == Happening::Kind::message) {
      from = machine.own(machine.node(happening.from));
      given[count++] = from.get();
    }
    if (happening.content != nullptr) {
      const auto& bytes = static_cast<const Event*>(happening.content)->content.bytes;
      content = machine.own(machine.values().read_message(bytes));
      if (content.failed()) return false;
      given[count++] = content.get();
    }
    HandlerCalls calls(machine, self.get(), content.get());
    if (async != nullptr && !async->resume(self.get(), calls)) return false;
    Owned ended;
    if (calls.ends_a_call()) {
      ended = calls.end_call();
      if (ended.failed()) return false;
      if (!ended.exists()) {  // a late or duplicated response
        state = node.content.bytes;
        return true;
      }
      // The call follows the fields of a response, and replaces the fields of a timeout.
      if (happening.kind == Happening::Kind::message) ++count;
      given[count - 1] = ended.get();
    }
    if (async != nullptr ? !async->run(function, {given, static_cast<std::size_t>(count)})
                         : machine.call(function, self.get(), count, given).failed())
      return false;
    hidden_.clear();
    calls.add_tables_to(hidden_);
    if (async != nullptr && !async->suspend(self.get(), hidden_)) {
      function = JS_UNDEFINED;  // the await is to blame
      return false;
    }
    const Place place{nullptr, role.name, -1};
    PackedValues::StateNotes notes;
    {
      const CollectionCache::Use use(machine.values(), cache);
      const PackedValues::KeepScope scope(machine.values(), role.kept());
      if (!role.is_own) return machine.values().write_group(self.get(), place, state, hidden_);
      if (!machine.values().write_state(self.get(), true, place, state, notes, hidden_))
        return false;
    }
    machine.mistakes.note_saved_state(role, notes);
    machine.mistakes.note_deleted_fields(role, self.get());
    return true;
  }();
  machine.handler = nullptr;
  machine.accesses.set_self(JS_UNDEFINED);
  if (async != nullptr) async->finish();
  if (!done) {
    Fault fault = machine.fault(function);
    if (fault.line == 0 && async != nullptr && !fault.is_refusal) fault.line = async->blamed_line();
    return fault;
  }
  Packed old_state = around.store(node, {std::move(state)});
  if (cache != nullptr) cache->spare_state = std::move(old_state);
  return std::nullopt;
}

Verdict QuickjsInterpreter::judge(Surroundings&& around, std::size_t property) {
  Machine& machine = *machine_;
  const Call call(machine, around, &Machine::view);
  const Accesses::Scope observed(machine.accesses, around);
  const Owned& function = machine.properties.at(property);
  machine.judged = {static_cast<std::int64_t>(property)};
  const Owned value = call_property(machine, function.get());
  const Machine::Judged judged = std::exchange(machine.judged, {});
  const PropertyKind kind = machine.declaration.properties[property].kind;
  if (value.failed()) return faulty_at(machine.fault(function.get()));
  // A property that takes the world may apply its helper in another state.
  if (judged.helpers_created > 0 && judged.helpers_applied == 0) {
    const std::string mistake =
        " creates a helper but never applies it: make the helper the property, as in "
        "{ once: atMostOnce(…) }";
    // A returned helper would count as a witness, and so give a wrong verdict.
    if (JS_IsFunction(machine.context(), value.get()) != 0) return faulty("it" + mistake);
    if (machine.text(machine.field(function.get(), "length").get()) == "0")
      machine.mistakes.note(machine.declaration.properties[property].name + mistake);
  }
  if (kind == PropertyKind::budget) {
    const auto verdict = within_budget(machine, value.get(), machine.limits[property].get());
    return verdict ? *verdict : faulty_at(machine.fault(function.get()));
  }
  const bool said = JS_ToBool(machine.context(), value.get()) == 1;
  const bool is_sometimes = kind == PropertyKind::sometimes;
  const bool is_predicate =
      std::count(machine.predicates.begin(), machine.predicates.end(), property) != 0;
  const bool found = is_predicate && !is_sometimes ? !said : said;
  // A finding is replayed with the real values. Finding nothing without them proves nothing, and
  // asking for the time is what tells a check that it cannot judge a property.
  if (!found && machine.read_untracked) around.now_us();
  if (is_predicate && JS_IsString(value.get()))
    return faulty(
        "holds returns a string: return true when the property holds, and false when not");
  if (is_predicate && JS_IsArray(machine.context(), value.get()) == 1)
    return faulty("holds returns an array, which is true even when empty: use some() or every()");
  if (!found) {
    // An invariant may return a field that is null until something goes wrong.
    const bool is_suspect =
        kind == PropertyKind::finally || JS_IsBool(value.get()) || JS_IsNumber(value.get());
    const auto evaluate_again = [&] {
      if (call_property(machine, function.get()).failed()) machine.fault();  // clears the exception
    };
    if (!is_predicate && !is_sometimes && is_suspect &&
        !may_describe_violation(machine, function.get(), value.get(), evaluate_again))
      machine.mistakes.note_false_from(property);
    return is_sometimes ? not_seen() : holds();
  }
  if (is_predicate && !is_sometimes)
    return violated("The predicate " + machine.declaration.properties[property].name +
                    " is false.");
  if (is_predicate) return seen({});
  Answer answer = answer_of(machine, value.get());
  if (kind == PropertyKind::sometimes) return seen(std::move(answer.why), std::move(answer.nodes));
  if (answer.why.empty())
    return faulty(
        "the property returns true: return a string that describes the violation, or nothing if it "
        "holds; write a predicate as { holds: (world) => … }");
  if (machine.async_handlers) {
    if (const std::optional<Phrase> why = translatable_witness(machine, value.get(), answer.why)) {
      const auto text_in = [&](const char* name) {
        const Owned text = machine.field(value.get(), name);
        return JS_IsString(text.get()) ? machine.text(text.get()) : std::string();
      };
      Verdict verdict = violated(*why, std::move(answer.nodes), std::move(answer.events));
      verdict.advice = {text_in("_fix"), text_in("_accept")};
      return verdict;
    }
  }
  return violated(std::move(answer.why), std::move(answer.nodes), std::move(answer.events));
}

Measure QuickjsInterpreter::read_meter(Surroundings&& around, std::size_t meter) {
  Machine& machine = *machine_;
  const Call call(machine, around, &Machine::view);
  JSValueConst world = machine.world_object.get();
  const Owned value = machine.call(machine.meters.at(meter).get(), JS_UNDEFINED, 1, &world);
  const auto number =
      value.failed() ? std::nullopt : number_of(machine, value.get(), "the measured value");
  if (!number) return {0, with_line(machine.fault(machine.meters[meter].get()))};
  return {*number, {}};
}

Measure QuickjsInterpreter::stopwatch_runs(Surroundings&& around, std::size_t meter, NodeId node) {
  Machine& machine = *machine_;
  const Call call(machine, around, &Machine::view);
  const Owned seen = machine.own(seen_node(machine, around, node));
  JSValueConst given[] = {machine.world_object.get(), seen.get()};
  const Owned value = machine.call(machine.meters.at(meter).get(), JS_UNDEFINED, 2, given);
  if (value.failed()) return {0, with_line(machine.fault(machine.meters[meter].get()))};
  return {JS_ToBool(machine.context(), value.get()), {}};
}

ViewsJson QuickjsInterpreter::views(Surroundings&& around) {
  Machine& machine = *machine_;
  if (!machine.views.exists()) return {};
  const Call call(machine, around, &Machine::view);
  JSValueConst world = machine.world_object.get();
  Owned value = machine.call(machine.views.get(), JS_UNDEFINED, 1, &world);
  if (!value.failed()) {
    value =
        machine.own(JS_JSONStringify(machine.context(), value.get(), JS_UNDEFINED, JS_UNDEFINED));
  }
  if (value.failed()) return {{}, with_line(machine.fault(machine.views.get()))};
  return {value.exists() ? machine.text(value.get()) : "null", {}};
}

std::string QuickjsInterpreter::caption(Surroundings&& around, const Node& node) {
  Machine& machine = *machine_;
  const Role& role = machine.roles.at(node.kind);
  if (!role.caption.exists()) return {};
  const Call call(machine, around, &Machine::around);
  const Owned self = machine.object_of(role, node.content.bytes, role.prototype.get());
  const Owned value = self.failed() ? machine.own(JS_EXCEPTION)
                                    : machine.call(role.caption.get(), self.get(), 0, nullptr);
  if (value.failed()) return with_line(machine.fault(role.caption.get()));
  return value.exists() ? machine.text(value.get()) : std::string();
}

std::optional<std::string> QuickjsInterpreter::describe(Surroundings&& around,
                                                        const OperationRecord& record,
                                                        bool its_answer) {
  Machine& machine = *machine_;
  const Owned& function = its_answer ? machine.describe_answer : machine.describe;
  if (!function.exists()) return std::nullopt;
  const Call call(machine, around, &Machine::around);
  const Owned operation = machine.own(seen_operation(machine, record));
  if (operation.failed()) return with_line(machine.fault());
  JSValueConst given = operation.get();
  const Owned value = machine.call(function.get(), JS_UNDEFINED, 1, &given);
  if (value.failed()) return with_line(machine.fault(function.get()));
  return value.exists() ? machine.text(value.get()) : std::string();
}

}  // namespace netsplit::script
