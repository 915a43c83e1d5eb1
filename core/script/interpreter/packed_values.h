// Values of a script, built from packed ones and packed again (core/base/packed.h).
#pragma once

#include <quickjs.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "core/base/packed.h"
#include "core/script/interpreter/constants.h"
#include "core/script/interpreter/interpreter_names.h"
#include "core/script/interpreter/object_layouts.h"
#include "core/script/interpreter/owned.h"

namespace netsplit::script {

// Throws in the script: what a fault says, and the word that is to blame, when one is. The answer
// is JS_EXCEPTION.
JSValue throw_text(JSContext* context, const std::string& text, std::string_view word = {});

// Where a value stands, for whoever reads a refusal: "Lock.queue[2].token".
struct Place {
  const Place* around = nullptr;
  std::string_view name;
  std::int64_t index = -1;  // in a list; of a map's or set's entry -1
};

// Orders the packed entries of a map or set by their keys.
bool key_before(std::string_view a, std::string_view b);

// Orders the fields of an object.
inline bool is_saved_before(const FieldName* a, const FieldName* b) {
  return a->place != b->place ? a->place < b->place : a->packed < b->packed;
}

class CollectionCache;

class PackedValues {
 public:
  static constexpr std::size_t bytes_max = std::size_t{1} << 20;

  // What lock() and log() make: their classes are written in the prelude. A message is
  // a plain object that reports reads of fields that it lacks, and so are the two kinds of row.
  enum Prototype : std::uint8_t { plain, lock, log, disk, message, row, declared_row, prototypes };

  explicit PackedValues(JSContext* context, FieldNames& names);
  ~PackedValues();
  PackedValues(const PackedValues&) = delete;

  // Takes the object.
  void set_prototype(Prototype which, JSValue object);
  const void* prototype(Prototype which) const { return JS_VALUE_GET_PTR(made_by_[which]); }
  // Whether the value is a plain object, a message or a row.
  bool is_record(JSValueConst value) const;
  // Once for a runtime: the class of tokens, epochs, log indexes and nodes.
  static void add_class(JSRuntime* runtime);
  // Takes the object.
  void set_number_prototype(PackedKind kind, JSValue object);

  JSValueConst number_prototype(PackedKind kind) const {
    return number_prototypes_[static_cast<std::size_t>(kind)];
  }

  // Appends every prototype, borrowed.
  void add_prototypes_to(std::vector<JSValue>& list) const {
    list.insert(list.end(), made_by_.begin(), made_by_.end());
    list.insert(list.end(), number_prototypes_.begin(), number_prototypes_.end());
  }

  // A value of its own. Frees nothing that is given; on a fault the answer is JS_EXCEPTION.
  JSValue read(std::string_view bytes, bool is_disk = false);
  // What is read while this is set can never change.
  bool fixed = false;
  int field_flags() const { return fixed ? JS_PROP_ENUMERABLE : JS_PROP_C_W_E; }
  // An object with a group's fields, to which more may be added; plain without a prototype.
  JSValue read_group(std::string_view bytes, JSValueConst prototype = JS_UNDEFINED);

  JSValue read_message(std::string_view bytes) { return read_group(bytes, made_by_[message]); }

  // An object with these fields, by their packed names. Takes the values.
  JSValue record(std::initializer_list<std::pair<std::string_view, JSValue>> fields,
                 Prototype prototype = plain, int flags = JS_PROP_ENUMERABLE);

  // False with an exception when the value cannot be packed.
  bool write(JSValueConst value, const Place& place, std::string& bytes);
  // The hidden fields are written as if the object had them. Their values are borrowed.
  using HiddenFields = std::vector<std::pair<JSAtom, JSValueConst>>;
  bool write_group(JSValueConst object, const Place& place, std::string& bytes,
                   const HiddenFields& hidden = {});

  // A value that will not be the same when it is read again.
  struct Loss {
    enum Kind : std::uint8_t { extras, identity, changed_constant, negative_zero };
    Kind kind{};
    QuickjsExtras extra = QUICKJS_NO_EXTRAS;
    std::string path;
    std::string name;  // the last name in the path; empty for an element of an array
    friend bool operator==(const Loss&, const Loss&) = default;
  };
  struct StateNotes {
    bool has_shared_object = false;
    std::vector<Loss> losses;  // the first few
  };
  // Writes the state of one of the script's own roles, or one of its fields. Unlike a message, a
  // state keeps the identity of constants.
  bool write_state(JSValueConst value, bool is_whole, const Place& place, std::string& bytes,
                   StateNotes& notes, const HiddenFields& hidden = {});

  Constants& constants() { return constants_; }

  // What writing preserves that it normally does not. `everything` includes the order of Maps and
  // Sets, and the shared objects of a state. packed_node_values.cpp implements this.
  enum class Kept : std::uint8_t { nothing, order_of_keys, everything };
  class KeepScope {
   public:
    KeepScope(PackedValues& values, Kept most)
        : values_(values), outer_(std::exchange(values.kept_, std::min(values.kept_, most))) {}
    ~KeepScope() { values_.kept_ = outer_; }
    KeepScope(const KeepScope&) = delete;
    KeepScope& operator=(const KeepScope&) = delete;

   private:
    PackedValues& values_;
    Kept outer_;
  };
  void keep_everything() { kept_ = Kept::everything; }
  // Call this before reading or writing another node's state. Its labels then begin at `first`.
  void forget_labels(std::int64_t first = 0);
  // These three describe what was read since then.
  bool has_read_shared_object() const { return !read_twice_.empty(); }
  bool was_read_twice(JSValueConst object) const {
    return read_twice_.contains(JS_VALUE_GET_PTR(object));
  }
  bool is_copy_of_constant(JSValueConst object) const;

  // A token, an epoch, a log index or a node: the same object for the same number, while it lives.
  JSValue number(PackedKind kind, std::int64_t number);
  struct Number {
    PackedKind kind{};
    std::int64_t number = 0;
    friend bool operator==(const Number&, const Number&) = default;
  };
  // Null when it is no such value.
  static const Number* number_of(JSValueConst value);

 private:
  friend class CachedCollection;
  friend class CollectionCache;

  struct Hash {
    std::size_t operator()(const Number& of) const {
      return static_cast<std::size_t>(static_cast<std::uint64_t>(of.number) * 16 +
                                      static_cast<std::uint64_t>(of.kind)) *
             std::size_t{2654435761};
    }
  };
  struct Field {
    const FieldName* name;
    JSValueConst value;
  };

  JSValue find_or_make(const Number& key);

  std::string_view rest_of(const ByteReader& from) const {
    return input_.substr(input_.size() - static_cast<std::size_t>(from.remaining()));
  }
  JSValue read_value(ByteReader& from, int depth, bool is_disk);
  JSValue read_unfixed(ByteReader& from, int depth, bool is_disk);
  JSValue read_list(ByteReader& from, int depth);
  JSValue read_entries(ByteReader& from, std::uint64_t count, int depth, bool is_set);
  // Returns nothing, and consumes nothing, unless the group is one of those in call_fields.h.
  std::optional<JSValue> read_kept(ByteReader& from, int depth);
  void write_label(JSValueConst object, std::string& bytes);
  static std::string ordered_header(bool is_set, std::uint32_t count);
  JSValue read_object(ByteReader& from, int depth, JSValueConst prototype);
  bool read_fields(ByteReader& from, int depth, JSValueConst object, std::uint64_t count);

  bool write_value(JSValueConst value, const Place& place, std::string& bytes, int depth);
  bool write_object(JSValueConst value, const Place& place, std::string& bytes, int depth);
  bool write_constant(JSValueConst value, std::uint32_t number, const Place& place,
                      std::string& bytes, int depth);
  bool write_fields(JSValueConst value, const Place& place, std::string& bytes, int depth,
                    std::optional<std::uint32_t> constant = std::nullopt);
  void note_sharing_and_extras(JSValueConst value, const Place& place);
  void note_loss(Loss::Kind kind, const Place& place, QuickjsExtras extra = QUICKJS_NO_EXTRAS);
  bool write_elements(JSValueConst value, const Place& place, std::string& bytes, int depth);
  bool write_entries(JSValueConst value, const Place& place, std::string& bytes, int depth,
                     bool is_set);
  bool write_entry(JSValueConst key, JSValueConst value, const Place& place, std::string& bytes,
                   int depth, bool is_set);
  bool write_lock(JSValueConst value, const Place& place, std::string& bytes, int depth);
  bool write_log(JSValueConst value, const Place& place, std::string& bytes, int depth);
  bool write_number(double value, const Place& place, std::string& bytes);
  bool write_text(JSValueConst value, const Place& place, std::string& bytes);
  bool refuse(const Place& place, const std::string& what);
  bool refuse_size(const Place& place);

  static void forget(JSRuntime* runtime, JSValue value);

  JSContext* context_;
  FieldNames& names_;
  ObjectLayouts layouts_{context_, names_};
  Constants constants_{context_};
  std::array<JSValue, prototypes> made_by_;
  std::array<JSValue, 16> number_prototypes_;
  std::unordered_map<Number, void*, Hash> numbers_;  // those that live
  std::array<JSValue, 256> recent_numbers_;  // kept alive, since the next state has them too
  std::vector<Field> fields_;                // of the objects that are being written
  StateNotes* notes_ = nullptr;              // while a state is written
  std::unordered_set<const void*> shared_;   // its objects with several references
  CollectionCache* cache_ = nullptr;
  Kept kept_ = Kept::nothing;
  std::map<std::int64_t, Owned> objects_by_label_;  // a constant has a negative label
  std::unordered_map<const void*, std::int64_t> written_labels_;
  std::int64_t next_label_ = 0;
  std::unordered_set<const void*> read_twice_;
  std::string_view input_;  // the bytes that are being read
  JSAtom owner_;
  JSAtom entries_;
  JSAtom dropped_;
};

}  // namespace netsplit::script
