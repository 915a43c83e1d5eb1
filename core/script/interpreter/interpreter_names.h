// Names of fields: as a script writes them ("nextToken"), as files, panels and lessons do
// ("next_token"), and in which order they stand in a state.
#pragma once

#include <quickjs.h>

#include <array>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>

#include "core/script/interpreter/source_text.h"

namespace netsplit::script {

struct FieldName {
  JSAtom atom = JS_ATOM_NULL;
  std::uint32_t place = 0;  // in the source; those that are not in it come after, by their text
  std::string text;         // as the script has it
  std::string packed;
  std::string bytes;      // the same with its length, as it is packed
  bool is_taken = false;  // another name is packed alike
};

class FieldNames {
 public:
  explicit FieldNames(JSContext* context) : context_(context) {}
  ~FieldNames();
  FieldNames(const FieldNames&) = delete;

  // A project's tables may have both user_id and userId. Call this before any name is added.
  void keep_spelling() { keeps_spelling_ = true; }
  void add_all(const SourceText& source);
  // What is packed as `packed` is `name` in the script ("work_us", "work").
  void add_alias(std::string_view packed, std::string_view name);

  const FieldName& of(JSAtom atom) {
    const FieldName*& recent = recent_[atom % recent_.size()];
    if (recent == nullptr || recent->atom != atom) recent = &look_up(atom);
    return *recent;
  }
  // The script's, borrowed.
  JSAtom atom(std::string_view packed);

  // Those that there are stay for good; of later ones, when there are many, all are forgotten.
  void keep() { kept_ = names_.size(); }
  void tidy();

 private:
  const FieldName& look_up(JSAtom atom);
  const FieldName& add(JSAtom atom, std::string_view text, std::uint32_t place);

  JSContext* context_;
  std::deque<FieldName> names_;  // those of the source first
  std::unordered_map<JSAtom, const FieldName*> by_atom_;
  std::array<const FieldName*, 512> recent_{};  // of those, by the atom's last bits
  std::unordered_map<std::string_view, const FieldName*> by_packed_;
  std::size_t kept_ = 0;
  bool keeps_spelling_ = false;
};

// "nextToken" becomes "next_token"; what begins with a capital letter stays.
std::string packed_name(std::string_view name);

}  // namespace netsplit::script
