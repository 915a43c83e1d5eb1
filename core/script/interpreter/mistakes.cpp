#include "core/script/interpreter/mistakes.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "core/run/clock_constants.h"
#include "core/run/setup.h"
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

const char* extras_warning(QuickjsExtras extra) {
  switch (extra) {
    case QUICKJS_SUBCLASS:
      return " loses its subclass when it is saved: use a plain Array, Map or Set, and functions";
    case QUICKJS_NO_PROTOTYPE:
      return " has no prototype, but gets Object.prototype when it is saved: use a Map";
    case QUICKJS_FROZEN:
      return " is frozen or sealed, but can be changed after it is saved: store it unfrozen, or "
             "make it a top-level constant";
    default:
      return " has an extra or non-enumerable property, which is not saved: use a separate field";
  }
}

}  // namespace

void Mistakes::add_natives(JSValueConst native) {
  quickjs_watch_comparisons(machine_.context(),
                            [](JSContext* context, JSValueConst a, JSValueConst b) {
                              Machine::of(context).mistakes.note_equal_contents(a, b);
                            });
  machine_.add_function(native, "note", 1,
                        [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                          Machine& machine = Machine::of(context);
                          machine.mistakes.note(machine.text(given[0]));
                          return JS_UNDEFINED;
                        });
  machine_.add_function(native, "difference", 1,
                        [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                          Machine& machine = Machine::of(context);
                          machine.mistakes.note_difference(machine.text(given[0]));
                          return JS_UNDEFINED;
                        });
  machine_.add_function(native, "failureCreated", 0,
                        [](JSContext* context, JSValueConst, int, JSValueConst*, int) {
                          Mistakes& self = Machine::of(context).mistakes;
                          self.failure_line_ = quickjs_calling_line(context, &self.failure_column_);
                          return JS_UNDEFINED;
                        });
  machine_.add_function(native, "unhandledFailure", 2,
                        [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                          Machine& machine = Machine::of(context);
                          machine.mistakes.note_unhandled_failure(
                              machine.text(given[0]), JS_ToBool(context, given[1]) == 1);
                          return JS_UNDEFINED;
                        });
  machine_.add_function(native, "simplification", 1,
                        [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                          Machine& machine = Machine::of(context);
                          machine.mistakes.observe({.kind = Observation::Kind::simplification_used,
                                                    .text = machine.text(given[0])});
                          return JS_UNDEFINED;
                        });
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
  Fault warning = machine_.located(stack, word, std::move(text));
  // The stack of a part's handler contains no line of the script.
  const SourceToken* token = warning.line == 0 ? machine_.source().tokens().find(word) : nullptr;
  if (token != nullptr) warning = machine_.source().fault_at(token->begin, warning.text);
  if (!machine_.is_loaded()) return warn_once(warning);
  if (machine_.around != nullptr) machine_.around->warn(warning);
}

void Mistakes::observe(const Observation& observation) {
  Surroundings* listener = machine_.handler != nullptr ? machine_.handler : machine_.view;
  if (listener != nullptr) listener->observe(observation);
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

void Mistakes::warn_once(const Fault& warning) {
  std::vector<Fault>& declared = machine_.declaration.warnings;
  if (machine_.is_loaded()) {
    if (is_new(std::to_string(warning.line) + warning.text)) machine_.around->warn(warning);
  } else if (declared.size() < seen_keys_max &&
             std::count(declared.begin(), declared.end(), warning) == 0) {
    declared.push_back(warning);
  }
}

void Mistakes::note(const std::string& text) {
  int column = 0;
  const int line = quickjs_calling_line(machine_.context(), &column);
  const Role* role = machine_.running_role;
  if (line == 0 && role != nullptr && !role->is_own) return;
  if (machine_.is_loaded() && !is_new("note " + std::to_string(line) + text)) return;
  warn_once(at_line(line, column, text));
}

Fault Mistakes::at_line(int line, int column, const std::string& text) const {
  const SourceText& source = machine_.source();
  if (line > 0) return source.fault_at(source.word_at(source.offset_of(line, column), {}), text);
  const Role* role = machine_.running_role;
  return role != nullptr ? source.fault_at_member(role->name, {}, text) : Fault{0, 0, text};
}

void Mistakes::note_difference(const std::string& text) {
  int column = 0;
  const int line = quickjs_calling_line(machine_.context(), &column);
  const Role* role = machine_.running_role;
  if (line > 0 || role == nullptr || role->is_own) warn_of_difference(at_line(line, column, text));
}

void Mistakes::note_unhandled_failure(const std::string& text, bool has_failed_call) {
  const Role* role = machine_.running_role;
  if (role == nullptr || !role->is_own) return;
  warn_once(at_line(failure_line_, failure_column_, text));
  const std::size_t offset =
      failure_line_ > 0 ? machine_.source().offset_of(failure_line_, failure_column_) : 0;
  observe({.kind = Observation::Kind::failure_unhandled,
           .number = has_failed_call ? 1 : 0,
           .value = static_cast<std::int64_t>(offset)});
}

void Mistakes::warn_of_difference(const Fault& warning) {
  warn_once(warning);
  const std::size_t offset = machine_.source().offset_of(warning.line, warning.column);
  const Observation difference{.kind = Observation::Kind::differs_from_node,
                               .value = static_cast<std::int64_t>(offset),
                               .text = warning.text};
  observe(difference);
  if (machine_.view == nullptr) difference_ = difference;  // a caption is no part of the run
}

Fault Mistakes::at_function(JSValueConst function, std::string text) const {
  Fault warning{0, 0, std::move(text)};
  if (JS_IsFunction(machine_.context(), function) == 0) return warning;
  JS_ToInt32(machine_.context(), &warning.line, machine_.field(function, "lineNumber").get());
  JS_ToInt32(machine_.context(), &warning.column, machine_.field(function, "columnNumber").get());
  warning.in_file = machine_.source().place_in_file(warning.line);
  return warning;
}

void Mistakes::warn_at(JSValueConst function, std::string text) {
  machine_.around->warn(at_function(function, std::move(text)));
}

// A script may use one of these names for a purpose of its own, and then mentions it a second time.
void Mistakes::find_ignored_members(const Role& role) {
  const JSValueConst service = role.constructor.get();
  if (!role.is_own || machine_.field(service, "connect").exists()) return;
  const SourceTokens& tokens = machine_.source().tokens();
  const auto is_read = [&](std::string_view name) {
    for (TokenIndex i = 0; i < tokens.size(); ++i) {
      const bool is_member = tokens.is(i - 1, {"."}) || tokens.is(i + 1, {",", "}"});
      if (is_member && tokens[i].text == name) return true;
    }
    return false;
  };
  for (const char* name :
       {"options", "choices", "check", "timeouts", "companions", "receive", "views", "card",
        "signatures", "subjects", "publicState", "reductions"}) {
    if (!machine_.field(service, name).exists() || is_read(name)) continue;
    machine_.declaration.warnings.push_back(machine_.source().fault_at_member(
        role.name, name,
        "static " + std::string(name) + " has no effect, because " + role.name +
            " is no part: remove it, or let the class extend Part"));
  }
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
    find_ignored_members(role);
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
  for (const std::size_t offset : comparisons_with_seen_nodes(machine_.source())) {
    warnings.push_back(machine_.source().fault_at(
        offset,
        "this compares a field with a node's whole state, so the two never match: compare with "
        "its .node, as in world.first(Client).node"));
  }
  const bool states_date = machine_.declaration.scenario.contains("\"start_date\":");
  if (machine_.start_date_ms != usual_start_date_ms || states_date) return;
  for (const std::size_t offset : comparisons_with_small_dates(machine_.source().tokens())) {
    warnings.push_back(machine_.source().fault_at(
        offset, "this compares Date.now() with a small constant, but the clock starts at " +
                    std::to_string(usual_start_date_ms) +
                    " (1 January 2026): add that number, or give the scenario startDate: 0"));
  }
}

void Mistakes::note_event(const Role& role, const Happening& happening) {
  failure_line_ = 0;
  if (difference_) observe(*difference_);
  if (role.is_own || happening.kind != Happening::Kind::message || !is_new("sent " + role.name))
    return;
  const Owned options = machine_.field(role.constructor.get(), "options");
  if (!options.exists() || !machine_.field(options.get(), "maxReceives").exists()) return;
  const SourceTokens& tokens = machine_.source().tokens();
  if (tokens.find("delete") != nullptr || tokens.find("maxReceives") != nullptr) return;
  const SourceToken* queue = tokens.find("Queue");
  warn_once(machine_.source().fault_at(
      queue != nullptr ? queue->begin : 0,
      "nothing deletes the queue's messages, so it delivers them again and again: end the "
      "handler with await queue.delete(receipt)"));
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

void Mistakes::note_saved_state(const Role& role, const PackedValues::StateNotes& notes) {
  for (const PackedValues::Loss& loss : notes.losses) note_loss(role, loss);
  if (notes.has_shared_object) note_lost_identity();
}

void Mistakes::note_lost_identity() {
  if (!machine_.is_loaded()) machine_.declaration.design.has_shared_initial_state = true;
  machine_.accesses.note_saving_may_matter();
}

void Mistakes::note_loss(const Role& role, const PackedValues::Loss& loss) {
  using Loss = PackedValues::Loss;
  if (loss.kind == Loss::identity) {
    if (!machine_.is_loaded()) has_constant_in_initial_state_ = true;
    observe({Observation::Kind::constant_saved});
    return note_lost_identity();
  }
  if (loss.kind == Loss::changed_constant) note_lost_identity();
  const std::string key = std::to_string(loss.kind) + std::to_string(loss.extra) + loss.path;
  if (noted_losses_.size() >= seen_keys_max || !noted_losses_.insert(key).second) return;
  const SourceText& source = machine_.source();
  if (loss.kind == Loss::negative_zero) {
    const std::optional<std::size_t> use = use_of_zero_sign(source, loss.name);
    if (!use) return;
    return warn_of_difference(source.fault_at(
        *use, "this can tell -0 from 0, but " + loss.path +
                  " is -0 and becomes 0 when it is saved: keep the sign in another field"));
  }
  const std::string_view inside = std::string_view(loss.path).substr(role.name.size() + 1);
  const std::string text =
      loss.kind == Loss::extras ? extras_warning(loss.extra) : changed_constant_words;
  warn_of_difference(source.fault_at_member(role.name, inside.substr(0, inside.find_first_of(".[")),
                                            loss.path + text));
}

void Mistakes::note_deleted_fields(const Role& role, JSValueConst self) {
  for (const Role::Field& field : role.fields) {
    if (!JS_IsUndefined(quickjs_own(self, field.name))) continue;
    const std::string name = machine_.names().of(field.name).text;
    warn_of_difference(machine_.source().fault_at_member(
        role.name, name,
        role.name + "." + name + " is deleted, but gets its initial value again when the " +
            "handler ends or awaits: set it to null"));
  }
}

void Mistakes::note_equal_contents(JSValueConst a, JSValueConst b) {
  const Constants& constants = machine_.values().constants();
  const bool is_a_constant = constants.number_of(a).has_value();
  if (is_a_constant != constants.number_of(b).has_value()) {
    if (quickjs_kind(a) != QUICKJS_OBJECT) {
      observe({Observation::Kind::constant_compared});
      if (has_constant_in_initial_state_) observe({Observation::Kind::constant_saved});
    }
    note(
        "this compares a constant with a copy, and the two are never identical. Messages, timers "
        "and saved arrays, Maps and Sets hold copies: use equal(a, b), or use strings as "
        "constants");
  }
}

void Mistakes::note_false_from(std::size_t property) {
  const std::string& name = machine_.declaration.properties[property].name;
  if (!is_new("false " + name)) return;
  const JSValueConst function = machine_.properties[property].get();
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
