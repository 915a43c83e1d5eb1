// Reads what a script declares beside its roles: parameters, properties, meters, the scenario.
#include "core/script/interpreter/interpreter_declaration.h"

#include <algorithm>
#include <array>

#include "core/base/names.h"
#include "core/run/script_bundle.h"
#include "core/script/interpreter/quickjs_snapshot.h"

namespace netsplit::script {
namespace {

constexpr std::array<std::string_view, 15> known_exports = {
    "title",      "sentence",    "sentences", "parameters", "always",
    "eventually", "finally",     "budget",    "sometimes",  "meters",
    "history",    "stopwatches", "scenario",  "linked",     "operations"};

Fault at_name(const Machine& machine, std::string_view name, std::string text) {
  const SourceToken* found = machine.source().tokens().find(name);
  return machine.source().fault_at(found != nullptr ? found->begin : 0, std::move(text));
}

class Reader {
 public:
  Reader(Machine& machine, JSValueConst exports) : machine_(machine), exports_(exports) {}

  std::optional<Fault> read() {
    if (auto fault = find_misspelt()) return fault;
    sentences_ = machine_.field(exports_, "sentences");
    machine_.declaration.title = text_of("title", untitled_script);
    machine_.declaration.sentence = text_of("sentence", "");
    if (auto fault = read_parameters()) return fault;
    for (const auto& [name, kind] : {std::pair{"always", PropertyKind::always},
                                     {"finally", PropertyKind::finally},
                                     {"eventually", PropertyKind::finally},
                                     {"sometimes", PropertyKind::sometimes}}) {
      if (auto fault = read_properties(machine_.field(exports_, name), kind)) return fault;
    }
    if (auto fault = read_properties(machine_.part_properties, PropertyKind::finally)) return fault;
    if (auto fault = read_budgets()) return fault;
    if (auto fault = read_meters("meters", false)) return fault;
    if (auto fault = read_meters("stopwatches", true)) return fault;
    if (auto fault = read_history()) return fault;
    if (auto fault = read_links()) return fault;
    if (auto fault = read_operations()) return fault;
    // Only a function: scripts written before there were views may export other things so named.
    Owned views = machine_.field(exports_, "views");
    if (JS_IsFunction(machine_.context(), views.get()) != 0) machine_.views = std::move(views);
    return read_scenario();
  }

 private:
  std::string text_of(const char* name, const char* usual) {
    const Owned value = machine_.field(exports_, name);
    return value.exists() ? machine_.text(value.get()) : usual;
  }

  // The sentence that the script says of it, or else its name in words.
  std::string sentence_of(const std::string& name) {
    if (JS_IsObject(sentences_.get())) {
      const Owned said = machine_.field(sentences_.get(), name.c_str());
      if (said.exists()) return machine_.text(said.get());
    }
    return capitalized(words(name) + ".");
  }

  std::optional<Fault> find_misspelt() {
    const std::vector<std::string> known(known_exports.begin(), known_exports.end());
    for (const auto& [name, value] : entries_of(machine_, exports_)) {
      if (name.starts_with("role$") || JS_IsFunction(machine_.context(), value.get()) != 0 ||
          std::count(known.begin(), known.end(), name) != 0)
        continue;
      const std::string meant = nearest_name(name, known);
      if (!meant.empty())
        return at_name(machine_, name, "unknown export " + name + ": did you mean " + meant + "?");
      for (const auto& [inner, given] : entries_of(machine_, value.get())) {
        if (JS_IsFunction(machine_.context(), given.get()) == 0) continue;
        return at_name(machine_, name,
                       "unknown export " + name +
                           ": properties belong in always, eventually, sometimes or budget");
      }
    }
    const auto& tokens = machine_.source().tokens();
    for (TokenIndex i = 0; i + 3 < tokens.size(); ++i) {
      const std::string name(tokens[i + 1].text);
      if (tokens[i].text != "const" || tokens[i + 3].text != "{") continue;
      if (name != "always" && name != "eventually" && name != "sometimes") continue;
      if (machine_.field(exports_, name.c_str()).exists()) continue;
      return machine_.source().fault_at(tokens[i].begin,
                                        name + " is not exported: write export before it");
    }
    return std::nullopt;
  }

  // --- Parameters -------------------------------------------------------------------------------

  std::optional<Fault> read_parameters() {
    const Owned all = machine_.field(exports_, "parameters");
    for (const auto& [name, given] : entries_of(machine_, all.get())) {
      Declaration::Parameter parameter;
      parameter.name = snake_case(name);
      parameter.sentence = sentence_of(name);
      const bool is_object = quickjs_kind(given.get()) == QUICKJS_OBJECT;
      const Owned usual = is_object ? machine_.field(given.get(), "usual") : Owned();
      const Owned of = is_object ? machine_.field(given.get(), "of") : Owned();
      const bool is_read = of.exists()
                               ? read_choice(of.get(), usual.get(), parameter)
                               : read_usual(is_object ? usual.get() : given.get(), parameter);
      if (!is_read || (is_object && !read_range(given.get(), parameter))) {
        JS_FreeValue(machine_.context(), JS_GetException(machine_.context()));
        return at_name(
            machine_, name,
            "the parameter " + name +
                " must be a duration \"5s\", a percentage \"10%\", a boolean, an integer, a choice "
                "[\"a\", \"b\"], or {usual: 3, from: 1, to: 9}, or {usual: "
                "\"b\", of: [\"a\", \"b\"]}");
      }
      machine_.declaration.parameters.push_back(std::move(parameter));
      machine_.parameter_names.push_back(name);
    }
    return std::nullopt;
  }

  bool read_usual(JSValueConst usual, Declaration::Parameter& parameter) {
    if (JS_IsBool(usual)) {
      parameter.unit = Unit::flag;
      parameter.high = 1;
      parameter.usual = JS_VALUE_GET_BOOL(usual);
      return true;
    }
    if (JS_IsNumber(usual)) {
      const auto number = number_of(machine_, usual, "the number");
      if (!number) return false;
      parameter.unit = Unit::count;
      parameter.usual = *number;
      parameter.low = std::min<std::int64_t>(0, *number * 10);
      parameter.high = std::max<std::int64_t>(100, *number * 10);
      return *number > -1'000'000'000'000 && *number < 1'000'000'000'000;
    }
    if (JS_IsString(usual)) {
      const std::string text = machine_.text(usual);
      const auto ppm = ppm_of(text);
      const Result<Time> time = parse_duration(text);
      if (!ppm && (!time || time.value() < 0 || time.value() > time_max_us)) return false;
      parameter.unit = ppm ? Unit::ppm : Unit::time;
      parameter.usual = ppm ? *ppm : time.value();
      parameter.high = ppm ? 1'000'000 : std::max(hours(1), parameter.usual);
      return true;
    }
    if (quickjs_kind(usual) != QUICKJS_ARRAY) return false;
    parameter.unit = Unit::choice;
    const std::uint32_t count = quickjs_length(usual);
    for (std::uint32_t i = 0; i < std::min(count, 64U); ++i)
      parameter.choices.push_back(machine_.text(quickjs_element(usual, i)));
    parameter.high = std::ssize(parameter.choices) - 1;
    return count > 0 && count <= 64;
  }

  bool read_choice(JSValueConst of, JSValueConst usual, Declaration::Parameter& parameter) {
    if (quickjs_kind(of) != QUICKJS_ARRAY || !read_usual(of, parameter)) return false;
    const auto& all = parameter.choices;
    parameter.usual = std::find(all.begin(), all.end(), machine_.text(usual)) - all.begin();
    return parameter.usual <= parameter.high;
  }

  bool read_range(JSValueConst given, Declaration::Parameter& parameter) {
    const Owned sentence = machine_.field(given, "sentence");
    if (sentence.exists()) parameter.sentence = machine_.text(sentence.get());
    for (const auto& [name, to] : {std::pair{"from", &parameter.low}, {"to", &parameter.high}}) {
      const Owned bound = machine_.field(given, name);
      if (!bound.exists()) continue;
      Declaration::Parameter read;
      if (!read_usual(bound.get(), read) || read.unit != parameter.unit) return false;
      *to = read.usual;
    }
    return parameter.low <= parameter.usual && parameter.usual <= parameter.high;
  }

  // --- Properties and meters --------------------------------------------------------------------

  std::optional<Fault> read_properties(const Owned& all, PropertyKind kind) {
    for (auto& [name, function] : entries_of(machine_, all.get())) {
      if (quickjs_kind(function.get()) == QUICKJS_OBJECT) {
        function = machine_.field(function.get(), "holds");
        machine_.predicates.push_back(machine_.properties.size());
      }
      if (JS_IsFunction(machine_.context(), function.get()) == 0)
        return at_name(machine_, name,
                       name + " must be a function: " + name +
                           "(world) { … }, or a predicate: { holds: (world) => … }");
      if (quickjs_is_async_function(function.get()) != 0)
        return at_name(machine_, name, "a property reads one state and cannot wait: remove async");
      machine_.declaration.properties.push_back({snake_case(name), sentence_of(name), kind});
      machine_.properties.push_back(std::move(function));
      machine_.limits.emplace_back();
    }
    return std::nullopt;
  }

  // { limit: 3, measure(world) { … } }
  std::optional<Fault> read_budgets() {
    const Owned all = machine_.field(exports_, "budget");
    for (const auto& [name, given] : entries_of(machine_, all.get())) {
      Owned limit = JS_IsObject(given.get()) ? machine_.field(given.get(), "limit") : Owned();
      Owned measure = JS_IsObject(given.get()) ? machine_.field(given.get(), "measure") : Owned();
      if (JS_IsFunction(machine_.context(), limit.get()) == 0) {
        const auto most = JS_IsString(limit.get()) ? duration_of(machine_, limit.get())
                                                   : number_of(machine_, limit.get(), "the limit");
        limit = most ? machine_.own(JS_NewInt64(machine_.context(), *most)) : Owned();
      }
      if (!limit.exists() || JS_IsFunction(machine_.context(), measure.get()) == 0) {
        JS_FreeValue(machine_.context(), JS_GetException(machine_.context()));
        return at_name(machine_, name,
                       "the budget " + name + " needs a limit and a measure: " + name +
                           ": { limit: 3, measure(world) { … } }");
      }
      machine_.declaration.properties.push_back(
          {snake_case(name), sentence_of(name), PropertyKind::budget});
      machine_.properties.push_back(std::move(measure));
      machine_.limits.push_back(std::move(limit));
    }
    return std::nullopt;
  }

  // grants(world) { … }, or with a unit: sent: { unit: "bytes", measure(world) { … } }
  std::optional<Fault> read_meters(const char* kind, bool stopwatch) {
    const Owned all = machine_.field(exports_, kind);
    for (auto& [name, given] : entries_of(machine_, all.get())) {
      MeterUnit unit = stopwatch ? MeterUnit::time_us : MeterUnit::count;
      if (quickjs_kind(given.get()) == QUICKJS_OBJECT) {
        const std::string word = machine_.text(machine_.field(given.get(), "unit").get());
        const auto units = enumerator_names<MeterUnit>();
        const auto found = std::find(units.begin(), units.end(), word == "time" ? "time_us" : word);
        if (found == units.end())
          return at_name(machine_, name, "a meter's unit must be count, time, bytes or ppm");
        unit = static_cast<MeterUnit>(found - units.begin());
        given = machine_.field(given.get(), "measure");
      }
      if (JS_IsFunction(machine_.context(), given.get()) == 0)
        return at_name(machine_, name, name + " must be a function: " + name + "(world) { … }");
      machine_.declaration.meters.push_back({snake_case(name), sentence_of(name), unit, stopwatch});
      machine_.meters.push_back(std::move(given));
    }
    return std::nullopt;
  }

  // --- The rest ---------------------------------------------------------------------------------

  std::optional<Fault> read_history() {
    const Owned given = machine_.field(exports_, "history");
    if (!given.exists()) return std::nullopt;
    static constexpr std::array<std::string_view, 6> kinds = {
        "register", "cas_register", "key_value", "lock", "set", "queue"};
    const auto found =
        std::find(kinds.begin(), kinds.end(), snake_case(machine_.text(given.get())));
    if (found == kinds.end()) {
      return at_name(machine_, "history",
                     "history must be \"register\", \"casRegister\", \"keyValue\", \"lock\", "
                     "\"set\" or \"queue\"");
    }
    machine_.declaration.history = static_cast<ObjectKind>(found - kinds.begin());
    return std::nullopt;
  }

  std::optional<Fault> read_links() {
    const Owned all = machine_.field(exports_, "linked");
    if (!all.exists()) return std::nullopt;
    bool sound = quickjs_kind(all.get()) == QUICKJS_ARRAY;
    for (std::uint32_t i = 0; sound && i < quickjs_length(all.get()); ++i) {
      const JSValueConst pair = quickjs_element(all.get(), i);
      sound = quickjs_kind(pair) == QUICKJS_ARRAY && quickjs_length(pair) == 2;
      if (!sound) break;
      const Declaration::Link link{machine_.role_index(quickjs_element(pair, 0)),
                                   machine_.role_index(quickjs_element(pair, 1))};
      sound = link.one >= 0 && link.other >= 0;
      machine_.declaration.links.push_back(link);
    }
    if (sound) return std::nullopt;
    return at_name(machine_, "linked",
                   "linked must list pairs of roles that exchange messages: [[Client, Server]]");
  }

  std::optional<Fault> read_operations() {
    machine_.declaration.tells_effects = machine_.source().tokens().find("tookEffect") != nullptr;
    const Owned all = machine_.field(exports_, "operations");
    for (auto& [name, given] : entries_of(machine_, all.get())) {
      const bool is_function = JS_IsFunction(machine_.context(), given.get()) != 0;
      if (name == "describe" && is_function) {
        machine_.describe = std::move(given);
      } else if (name == "describeAnswer" && is_function) {
        machine_.describe_answer = std::move(given);
      } else if (name == "valueIsNode" && JS_IsBool(given.get())) {
        machine_.declaration.value_is_node = JS_VALUE_GET_BOOL(given.get()) != 0;
      } else {
        return at_name(machine_, name,
                       "operations may contain only describe(operation), describeAnswer(operation) "
                       "and valueIsNode: true");
      }
    }
    return std::nullopt;
  }

  std::optional<Fault> read_scenario() {
    const Owned given = machine_.field(exports_, "scenario");
    if (!given.exists() && machine_.source().has_text("netsplit/parts") &&
        machine_.source().has_import()) {
      return at_name(machine_, "netsplit/parts",
                     "a script with parts must list its nodes: export const scenario = design({ "
                     "shop: Shop, cache: Cache })");
    }
    if (!given.exists()) return std::nullopt;
    JSValueConst value = given.get();
    const Owned text =
        machine_.own(JS_Call(machine_.context(), machine_.scenario.get(), JS_UNDEFINED, 1, &value));
    if (text.failed()) return at_name(machine_, "scenario", machine_.fault().text);
    machine_.declaration.scenario = machine_.text(text.get());
    return std::nullopt;
  }

  Machine& machine_;
  JSValueConst exports_;
  Owned sentences_;
};

}  // namespace

std::vector<std::string> names_in(Machine& machine, JSValueConst object, int flags) {
  JSContext* context = machine.context();
  JSPropertyEnum* properties = nullptr;
  std::uint32_t count = 0;
  std::vector<std::string> names;
  if (JS_GetOwnPropertyNames(context, &properties, &count, object, flags | JS_GPN_STRING_MASK) < 0)
    JS_FreeValue(context, JS_GetException(context));
  for (std::uint32_t i = 0; i < count; ++i) {
    const Owned name = machine.own(JS_AtomToString(context, properties[i].atom));
    names.push_back(machine.text(name.get()));
    JS_FreeAtom(context, properties[i].atom);
  }
  js_free(context, properties);
  return names;
}

std::vector<std::pair<std::string, Owned>> entries_of(Machine& machine, JSValueConst object) {
  std::vector<std::pair<std::string, Owned>> entries;
  if (!JS_IsObject(object)) return entries;
  for (const std::string& name : names_in(machine, object, JS_GPN_ENUM_ONLY))
    entries.emplace_back(name, machine.field(object, name.c_str()));
  return entries;
}

std::optional<Fault> declare(Machine& machine, JSValueConst exports) {
  if (auto fault = declare_roles(machine, exports)) return fault;
  return Reader(machine, exports).read();
}

}  // namespace netsplit::script
