#include "core/script/interpreter/mistakes.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "core/script/interpreter/interpreter_declaration.h"
#include "core/script/interpreter/source_patterns.h"

namespace netsplit::script {
namespace {

constexpr std::size_t seen_keys_max = 10'000;
// Shorter names are too often one letter apart by chance.
constexpr std::size_t misspelt_length_min = 4;

bool returns_iterator(Machine& machine, JSValueConst function) {
  const Owned maker = machine.field(function, "constructor");
  return maker.exists() &&
         machine.text(machine.field(maker.get(), "name").get()).ends_with("GeneratorFunction");
}

}  // namespace

void Mistakes::add_natives(JSValueConst native) {
  machine_.add_function(
      native, "missingField", 2,
      [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
        Machine& machine = Machine::of(context);
        return machine.text_value(machine.mistakes.missing_field(given[0], machine.text(given[1])));
      });
  machine_.add_function(
      native, "warn", 3, [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
        Machine& machine = Machine::of(context);
        machine.mistakes.warn_at_word(machine.text(given[0]), machine.text(given[1]),
                                      machine.text(given[2]));
        return JS_UNDEFINED;
      });
  machine_.add_function(native, "schemaWarning", 3,
                        [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                          Machine& machine = Machine::of(context);
                          return machine.text_value(machine.mistakes.schema_warning(
                              machine.text(given[0]) == "table", machine.text(given[1]),
                              JS_ToBool(context, given[2]) == 1));
                        });
}

void Mistakes::warn_at_word(std::string_view stack, const std::string& word, std::string text) {
  if (machine_.around == nullptr) return;
  Fault warning = machine_.located(stack, word, std::move(text));
  // The stack of a part's handler contains no line of the script.
  const SourceToken* token = warning.line == 0 ? machine_.source().tokens().find(word) : nullptr;
  if (token != nullptr) warning = machine_.source().fault_at(token->begin, warning.text);
  machine_.around->warn(warning);
}

std::string Mistakes::schema_warning(bool is_table, const std::string& name, bool exists) {
  if (!is_new((is_table ? "table " : "column ") + std::string(exists ? "+" : "?") + name))
    return {};
  std::string text = is_table
                         ? "nothing inserted into the table " + name +
                               ", and the option tables does not list it: is the name misspelt?"
                         : "no row ever had the column " + name +
                               ", and the option columns does not list it: is the name misspelt?";
  if (exists) {
    machine_.around->refute_warning(text);
    return {};
  }
  // The runs so far may not have reached the statement that writes the name.
  const SourceText& source = machine_.source();
  if (is_table ? may_insert_into(source, name) : may_write_column(source, name)) return {};
  return text;
}

bool Mistakes::is_new(std::string key) {
  const bool is_heard = machine_.handler != nullptr || machine_.view != nullptr;
  return is_heard && seen_.size() < seen_keys_max && seen_.insert(std::move(key)).second;
}

Fault Mistakes::at_function(JSValueConst function, std::string text) const {
  Fault warning{0, 0, std::move(text)};
  if (JS_IsFunction(machine_.context(), function) == 0) return warning;
  JS_ToInt32(machine_.context(), &warning.line, machine_.field(function, "lineNumber").get());
  JS_ToInt32(machine_.context(), &warning.column, machine_.field(function, "columnNumber").get());
  return warning;
}

void Mistakes::warn_at(JSValueConst function, std::string text) {
  machine_.around->warn(at_function(function, std::move(text)));
}

void Mistakes::find_in_declaration() {
  std::vector<Fault>& warnings = machine_.declaration.warnings;
  const auto look_at = [&](const Owned& handler) {
    if (!handler.exists() || !returns_iterator(machine_, handler.get())) return;
    warnings.push_back(at_function(
        handler.get(), machine_.text(machine_.field(handler.get(), "name").get()) +
                           " is a generator, so its body never runs: remove the *, and wait with "
                           "ctx.after() instead of yield"));
  };
  for (const Role& role : machine_.roles) {
    look_at(role.start);
    look_at(role.restart);
    for (const auto* handlers : {&role.messages, &role.timers, &role.requests})
      std::for_each(handlers->begin(), handlers->end(), look_at);
  }
  for (const Owned& property : machine_.properties) {
    if (!returns_iterator(machine_, property.get())) continue;
    warnings.push_back(at_function(
        property.get(), "this property is a generator, so its body never runs: remove the *"));
  }
  if (const SourceToken* queue = queue_without_delete(machine_.source())) {
    warnings.push_back(machine_.source().fault_at(
        queue->begin,
        "nothing deletes the queue's messages, so it delivers them again and again: end the "
        "handler with await queue.delete(receipt)"));
  }
  for (const std::size_t offset : comparisons_with_seen_nodes(machine_.source())) {
    warnings.push_back(machine_.source().fault_at(
        offset,
        "this compares a field with a node's whole state, so the two never match: compare with "
        "its .node, as in world.first(Client).node"));
  }
}

void Mistakes::note_unhandled(const Role& role, const Happening& happening) {
  const bool is_message = happening.kind == Happening::Kind::message;
  if (!is_message && happening.kind != Happening::Kind::timer) return;
  const std::size_t kind = static_cast<const Event*>(happening.content)->kind;
  const Declaration& all = machine_.declaration;
  if (kind >= (is_message ? all.messages.size() : all.timers.size())) return;
  const std::string& name = is_message ? all.messages[kind] : all.timers[kind].name;
  if (!is_new("unhandled " + role.name + " " + name)) return;
  machine_.around->warn(machine_.source().fault_at_member(
      role.name, {},
      role.name + " has no method for the " + (is_message ? "message " : "timer ") + name +
          ", and ignores it: " +
          (is_message
               ? "check the receiver in ctx.send(), or add " + name + "(ctx, from, message) {}"
               : std::string("a timer calls a method of the node that set it"))));
}

bool Mistakes::may_change(JSValueConst object) {
  if (quickjs_kind(object) != QUICKJS_OBJECT) return true;
  if (!changed_fields_) changed_fields_ = changed_fields(machine_.source());
  const std::vector<std::string> names = names_in(machine_, object, JS_GPN_ENUM_ONLY);
  return names.empty() || std::any_of(names.begin(), names.end(), [&](const std::string& name) {
           return changed_fields_->contains(name);
         });
}

void Mistakes::note_alias(JSValueConst handler, const std::string& first,
                          const std::string& second) {
  std::string text = first + " and " + second +
                     " are one object, but become two copies when this handler ends: store it "
                     "once and keep its index or key, or copy it with { ...value }";
  const Fault warning = at_function(handler, std::move(text));
  if (is_new(std::to_string(warning.line) + warning.text)) machine_.around->warn(warning);
}

void Mistakes::note_false_from(std::size_t property) {
  const std::string& name = machine_.declaration.properties[property].name;
  if (!is_new("false " + name)) return;
  const JSValueConst function = machine_.properties[property].get();
  if (!machine_.is_own_function(function)) return;
  if (may_return_text(SourceText(machine_.text(function)), machine_.source())) return;
  warn_at(function,
          "the property " + name +
              " returns false or nothing, which means that it found no violation. If it is a "
              "predicate that is true when it holds, write it as { holds: (world) => … }");
}

void Mistakes::note_hidden_field(const std::string& message, const std::string& field) {
  if (!is_new("hidden " + message + " " + field)) return;
  const SourceTokens& tokens = machine_.source().tokens();
  const auto call = std::find_if(tokens.begin(), tokens.end(), [](const SourceToken& token) {
    return token.kind == SourceToken::Kind::word && token.text == "messages";
  });
  machine_.around->warn(machine_.source().fault_at(
      call != tokens.end() ? call->begin : 0,
      "world.messages() sets \"from\", \"to\" and \"message\" itself, which hides the field \"" +
          field + "\" of " + message + ": rename that field"));
}

void Mistakes::note_print_outside_handler(std::string_view stack) {
  if (!is_new("print")) return;
  machine_.around->warn(machine_.located(stack, "log",
                                         "console.log prints only in handlers: put a property's "
                                         "findings in the string that it returns"));
}

std::string Mistakes::missing_field(JSValueConst object, const std::string& name) {
  if (PackedValues::number_of(object) != nullptr) {
    if (name == "node" || !is_new("node " + name)) return {};
    return "a node has only a name and an id, so its " + name +
           " is undefined: a message handler takes (ctx, from, message), and a property reads "
           "a node's fields with world.node(node)";
  }
  if (!is_new("field " + name)) return {};
  const std::vector<std::string> fields = names_in(machine_, object, JS_GPN_ENUM_ONLY);
  const std::string meant = nearest_name(name, fields);
  if (!written_fields_) written_fields_ = written_fields(machine_.source());
  // A field that other messages carry may be optional in this one.
  const bool looks_misspelt = !meant.empty() && name.size() >= misspelt_length_min;
  if (written_fields_->contains(name) && !looks_misspelt) return {};
  const std::string text = "this reads the field " + name + ", which was not sent and is undefined";
  if (!meant.empty()) return text + ": did you mean " + meant + "?";
  return text + (fields.empty() ? ": pass it to ctx.send() or ctx.after()"
                                : ": the fields are " + listed(fields));
}

}  // namespace netsplit::script
