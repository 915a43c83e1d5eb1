// Finds code that is valid JavaScript but almost certainly not what its author meant, and warns of
// it. Nothing here changes what a script does. docs/protocols.md lists the warnings.
#pragma once

#include <quickjs.h>

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "core/script/declaration.h"
#include "core/script/interpreter/packed_values.h"
#include "core/script/script_types.h"
#include "core/search/threads/probe.h"

namespace netsplit::script {

class Machine;
struct Role;

inline constexpr const char* changed_constant_words =
    " holds a top-level constant, so changing it would change the constant in Node.js, but here "
    "it changes a copy: store structuredClone(constant)";

class Mistakes {
 public:
  explicit Mistakes(Machine& machine) : machine_(machine) {}

  // Gives the prelude the functions that its watchers and its console call.
  void add_natives(JSValueConst native);
  // Adds the mistakes that show without a run to the declaration.
  void find_in_declaration();

  // Warns at the script's innermost running line, or else at the running role's class. The code of
  // a part alone gets no warning.
  void note(const std::string& text);
  // The same, for code whose result differs from that in Node.js, which voids every verdict.
  void note_difference(const std::string& text);
  // Reports a Failure that nothing handles, unless it belongs to a built-in part.
  void note_unhandled_failure(const std::string& text, bool has_failed_call);
  // Warns when a queue gets its first request, if the script cannot delete a message.
  void note_event(const Role& role, const Happening& happening);
  void note_unhandled(const Role& role, const Happening& happening);
  void note_saved_state(const Role& role, const PackedValues::StateNotes& notes);
  void note_deleted_fields(const Role& role, JSValueConst self);
  void note_false_from(std::size_t property);
  void note_hidden_field(const std::string& message, const std::string& field);
  void note_print_outside_handler(std::string_view stack);
  // Reports to the running handler or property, if there is one.
  void observe(const Observation& observation);

 private:
  // True only the first time, and only in a call whose warnings reach the engine.
  bool is_new(std::string key);
  // Reports each warning once, also while the script is loading.
  void warn_once(const Fault& warning);
  void warn_of_difference(const Fault& warning);
  Fault at_line(int line, int column, const std::string& text) const;
  void find_ignored_members(const Role& role);
  void note_lost_identity();
  void note_loss(const Role& role, const PackedValues::Loss& loss);
  void note_equal_contents(JSValueConst a, JSValueConst b);
  void warn_at(JSValueConst function, std::string text);
  void warn_at_word(std::string_view stack, const std::string& word, std::string text);
  // Records that a database's table or column exists, or else that the script reads it. Returns the
  // warning for such a read, which stays until some run finds that the name exists.
  std::string schema_warning(bool is_table, const std::string& name, bool exists);
  Fault at_function(JSValueConst function, std::string text) const;
  // The warning for reading a field that a message or a node lacks; empty when none is due.
  std::string missing_field(JSValueConst object, const std::string& name);

  Machine& machine_;
  std::set<std::string, std::less<>> seen_;
  std::optional<std::set<std::string, std::less<>>> written_fields_;
  std::set<std::string, std::less<>> noted_losses_;
  bool has_constant_in_initial_state_ = false;  // an array, a Map or a Set
  // Every later handler reports this again, because no search may have been listening.
  std::optional<Observation> difference_;
  // Where the running handler's own code has last created a Failure; the line is 0 if it has not.
  int failure_line_ = 0;
  int failure_column_ = 0;
};

}  // namespace netsplit::script
