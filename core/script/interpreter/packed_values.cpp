#include "core/script/interpreter/packed_values.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <utility>

#include "core/base/call_fields.h"
#include "core/base/encode.h"
#include "core/script/interpreter/collection_cache.h"
#include "core/script/interpreter/hidden_numbers.h"
#include "core/script/interpreter/quickjs_inside.h"
#include "core/search/check/hidden_dates.h"

namespace netsplit::script {
namespace {

constexpr std::size_t losses_max = 16;
constexpr double whole_max = 9007199254740991;  // 2^53 - 1: up to here every whole number is exact

JSClassID number_class() {
  static const JSClassID made = [] {
    JSClassID id = 0;
    return JS_NewClassID(&id);
  }();
  return made;
}

void add_integer(std::string& bytes, std::uint64_t value) {
  while (value >= 0x80) {
    bytes.push_back(static_cast<char>(value | 0x80));
    value >>= 7;
  }
  bytes.push_back(static_cast<char>(value));
}
void add_kind(std::string& bytes, PackedKind kind) { bytes.push_back(static_cast<char>(kind)); }

std::string text_of(const Place& place, bool numbered = true) {
  std::string text = place.around != nullptr ? text_of(*place.around, numbered) : std::string();
  if (place.index >= 0) return text + "[" + (numbered ? std::to_string(place.index) : "…") + "]";
  if (!text.empty() && !place.name.empty()) text += ".";
  return text + std::string(place.name);
}

}  // namespace

bool key_before(std::string_view a, std::string_view b) {
  if (a[0] != b[0]) return a[0] < b[0];
  if (static_cast<PackedKind>(a[0]) < PackedKind::integer) return false;  // the kind is the key
  ByteReader first(a.substr(1));
  ByteReader second(b.substr(1));
  if (static_cast<PackedKind>(a[0]) == PackedKind::text) return first.text() < second.text();
  return unzigzag(first.integer()) < unzigzag(second.integer());
}

JSValue throw_text(JSContext* context, const std::string& text, std::string_view word) {
  const JSValue error = JS_NewError(context);
  if (JS_IsException(error)) return error;
  for (const auto& [name, value] : {std::pair{"message", std::string_view(text)}, {"word", word}}) {
    JS_DefinePropertyValueStr(context, error, name,
                              JS_NewStringLen(context, value.data(), value.size()),
                              JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE);
  }
  return JS_Throw(context, error);
}

PackedValues::PackedValues(JSContext* context, FieldNames& names)
    : context_(context),
      names_(names),
      owner_(JS_NewAtom(context, "owner")),
      entries_(JS_NewAtom(context, "entries")),
      dropped_(JS_NewAtom(context, "dropped")) {
  recent_numbers_.fill(JS_UNDEFINED);
  made_by_.fill(JS_UNDEFINED);
  number_prototypes_.fill(JS_UNDEFINED);
  JS_SetRuntimeOpaque(JS_GetRuntime(context_), this);
}

PackedValues::~PackedValues() {
  for (const JSValue& object : recent_numbers_) JS_FreeValue(context_, object);
  for (const JSValue& object : made_by_) JS_FreeValue(context_, object);
  for (const JSValue& object : number_prototypes_) JS_FreeValue(context_, object);
  for (const JSAtom atom : {owner_, entries_, dropped_}) JS_FreeAtom(context_, atom);
  JS_SetRuntimeOpaque(JS_GetRuntime(context_), nullptr);
}

void PackedValues::set_prototype(Prototype which, JSValue object) { made_by_[which] = object; }
void PackedValues::set_number_prototype(PackedKind kind, JSValue object) {
  number_prototypes_[static_cast<std::size_t>(kind)] = object;
}

bool PackedValues::is_record(JSValueConst value) const {
  if (!JS_IsObject(value) || quickjs_kind(value) == QUICKJS_FUNCTION) return false;
  const void* own = quickjs_prototype(value);
  return own == prototype(plain) || own == prototype(message) || own == prototype(row) ||
         own == prototype(declared_row) || own == nullptr;
}

// --- Tokens, epochs, log indexes, nodes --------------------------------------------------------

void PackedValues::add_class(JSRuntime* runtime) {
  JSClassDef definition{};
  definition.class_name = "Number";
  definition.finalizer = forget;
  JS_NewClass(runtime, number_class(), &definition);
}

void PackedValues::forget(JSRuntime* runtime, JSValue value) {
  const std::unique_ptr<Number> number(static_cast<Number*>(JS_GetOpaque(value, number_class())));
  auto* values = static_cast<PackedValues*>(JS_GetRuntimeOpaque(runtime));
  if (number != nullptr && values != nullptr) values->numbers_.erase(*number);
}

const PackedValues::Number* PackedValues::number_of(JSValueConst value) {
  return static_cast<const Number*>(JS_GetOpaque(value, number_class()));
}

JSValue PackedValues::number(PackedKind kind, std::int64_t number) {
  const Number key{kind, number};
  const std::size_t place = static_cast<std::size_t>(number) * 4 + static_cast<std::size_t>(kind);
  JSValue& recent = recent_numbers_[place % recent_numbers_.size()];
  if (const Number* there = number_of(recent); there == nullptr || *there != key)
    JS_FreeValue(context_, std::exchange(recent, find_or_make(key)));
  return JS_DupValue(context_, recent);
}

JSValue PackedValues::find_or_make(const Number& key) {
  const auto found = numbers_.find(key);
  if (found != numbers_.end()) return JS_DupValue(context_, JS_MKPTR(JS_TAG_OBJECT, found->second));
  const JSValue made = JS_NewObjectProtoClass(
      context_, number_prototypes_[static_cast<std::size_t>(key.kind)], number_class());
  if (JS_IsException(made)) return made;
  JS_SetOpaque(made, new Number(key));
  if (key.kind != PackedKind::integer &&
      JS_DefinePropertyValueStr(context_, made, key.kind == PackedKind::node ? "id" : "value",
                                JS_NewInt64(context_, key.number), 0) < 0) {
    JS_FreeValue(context_, made);
    return JS_EXCEPTION;
  }
  JS_PreventExtensions(context_, made);
  numbers_.emplace(key, JS_VALUE_GET_PTR(made));
  return made;
}

// --- From bytes ---------------------------------------------------------------------------------

JSValue PackedValues::read(std::string_view bytes, bool is_disk) {
  input_ = bytes;
  ByteReader from(bytes);
  return read_value(from, 0, is_disk);
}

JSValue PackedValues::read_group(std::string_view bytes, JSValueConst prototype) {
  if (JS_IsUndefined(prototype)) prototype = made_by_[plain];
  if (bytes.empty()) return JS_NewObjectProto(context_, prototype);
  input_ = bytes;
  ByteReader from(bytes);
  if (from.integer() != static_cast<std::uint64_t>(PackedKind::group))
    return throw_text(context_, "unreadable bytes instead of a group");
  return read_object(from, 0, prototype);
}

// In one go as far as there is a layout, and the rest field by field.
JSValue PackedValues::read_object(ByteReader& from, int depth, JSValueConst prototype) {
  std::uint64_t count = from.integer();
  JSValueConst constant = JS_UNDEFINED;
  if (ByteReader ahead = from; count > 0 && ahead.text() == constant_field &&
                               ahead.integer() == static_cast<std::uint64_t>(PackedKind::integer)) {
    constant = constants_.at(unzigzag(ahead.integer()));
    from = ahead;
    --count;
  }
  ObjectLayouts::Layout* layout = &layouts_.empty(prototype, field_flags());
  std::array<JSValue, ObjectLayouts::fields_max> values;
  std::size_t done = 0;
  for (; done < count; ++done) {
    ByteReader ahead = from;
    const std::string_view name = ahead.text();
    ObjectLayouts::Layout* longer = layouts_.with(*layout, name);
    if (longer == nullptr) break;
    layout = longer;
    from = ahead;
    values[done] = read_value(from, depth + 1, depth == 0 && name == "disk");
    if (!JS_IsException(values[done])) continue;
    while (done > 0) JS_FreeValue(context_, values[--done]);
    return JS_EXCEPTION;
  }
  const JSValue object = layouts_.make(*layout, values.data());
  if (JS_IsException(object)) return object;
  if (from.ok() && read_fields(from, depth, object, count - done) &&
      (!JS_IsObject(constant) || quickjs_set_identity(context_, object, constant) >= 0))
    return object;
  JS_FreeValue(context_, object);
  return JS_HasException(context_) ? JS_EXCEPTION : throw_text(context_, "unreadable bytes");
}

JSValue PackedValues::record(std::initializer_list<std::pair<std::string_view, JSValue>> fields,
                             Prototype prototype, int flags) {
  ObjectLayouts::Layout* layout = &layouts_.empty(made_by_[prototype], flags);
  std::array<JSValue, ObjectLayouts::fields_max> values;
  const auto* field = fields.begin();
  for (; field != fields.end(); ++field) {
    ObjectLayouts::Layout* longer = layouts_.with(*layout, field->first);
    if (longer == nullptr) break;
    values[layout->names.size()] = field->second;
    layout = longer;
  }
  const JSValue object = layouts_.make(*layout, values.data());
  for (; field != fields.end(); ++field)
    JS_DefinePropertyValue(context_, object, names_.atom(field->first), field->second, flags);
  return object;
}

bool PackedValues::read_fields(ByteReader& from, int depth, JSValueConst object,
                               std::uint64_t count) {
  for (std::uint64_t i = 0; i < count; ++i) {
    const std::string_view name = from.text();
    if (!from.ok()) return false;
    const JSValue value = read_value(from, depth + 1, depth == 0 && name == "disk");
    if (JS_IsException(value)) return false;
    const int flags = flags_of_field(name, field_flags());
    if (JS_DefinePropertyValue(context_, object, names_.atom(name), value, flags) < 0) return false;
  }
  return true;
}

JSValue PackedValues::read_list(ByteReader& from, int depth) {
  const std::uint64_t count = from.integer();
  if (cache_ != nullptr) {
    if (const auto list = cache_->read(*this, from, count, PackedKind::list, depth)) return *list;
  }
  const JSValue list = JS_NewArray(context_);
  for (std::uint64_t i = 0; i < count && !JS_IsException(list); ++i) {
    const JSValue value = read_value(from, depth + 1, false);
    if (JS_IsException(value) || quickjs_append(context_, list, value) < 0) {
      JS_FreeValue(context_, list);
      return JS_EXCEPTION;
    }
  }
  return list;
}

JSValue PackedValues::read_entries(ByteReader& from, std::uint64_t count, int depth, bool is_set) {
  if (cache_ != nullptr) {
    const PackedKind kind = is_set ? PackedKind::set : PackedKind::map;
    if (const auto map = cache_->read(*this, from, count, kind, depth)) return *map;
  }
  const JSValue map = quickjs_new_map(context_, is_set ? 1 : 0);
  for (std::uint64_t i = 0; i < count && !JS_IsException(map); ++i) {
    const JSValue key = read_value(from, depth + 1, false);
    const JSValue value =
        is_set || JS_IsException(key) ? JS_UNDEFINED : read_value(from, depth + 1, false);
    const bool failed = JS_IsException(key) || JS_IsException(value);
    if (failed) JS_FreeValue(context_, key);
    if (failed || quickjs_put(context_, map, key, value) < 0) {
      JS_FreeValue(context_, map);
      return JS_EXCEPTION;
    }
  }
  return map;
}

JSValue PackedValues::read_value(ByteReader& from, int depth, bool is_disk) {
  const JSValue value = read_unfixed(from, depth, is_disk);
  if (!fixed || !JS_IsObject(value) || JS_IsExtensible(context_, value) == 0) return value;
  if (quickjs_kind(value) == QUICKJS_ARRAY) {
    quickjs_fix(context_, value);
  } else {
    JS_PreventExtensions(context_, value);  // its fields are fixed already
  }
  return value;
}

JSValue PackedValues::read_unfixed(ByteReader& from, int depth, bool is_disk) {
  const std::uint64_t kind = from.integer();
  if (!from.ok() || depth > packed_depth_max) return throw_text(context_, "unreadable bytes");
  switch (static_cast<PackedKind>(kind)) {
    case PackedKind::nothing:
      return JS_NULL;
    case PackedKind::no:
      return JS_FALSE;
    case PackedKind::yes:
      return JS_TRUE;
    case PackedKind::integer: {
      const std::int64_t integer = unzigzag(from.integer());
      if (integer >= check::hidden_numbers_min) return number(PackedKind::integer, integer);
      return JS_NewInt64(context_, integer);
    }
    case PackedKind::text: {
      const std::string_view text = from.text();
      return JS_NewStringLen(context_, text.data(), text.size());
    }
    case PackedKind::node:
    case PackedKind::token:
    case PackedKind::epoch:
    case PackedKind::log_index: {
      const std::int64_t number = unzigzag(from.integer());
      // Nobody is nothing in a script.
      if (static_cast<PackedKind>(kind) == PackedKind::node && number < 0) return JS_NULL;
      return this->number(static_cast<PackedKind>(kind), number);
    }
    case PackedKind::list:
      return read_list(from, depth);
    case PackedKind::set:
    case PackedKind::map:
      return read_entries(from, from.integer(), depth,
                          static_cast<PackedKind>(kind) == PackedKind::set);
    case PackedKind::lock: {
      const JSValue owner = read_value(from, depth + 1, false);
      if (JS_IsException(owner)) return owner;
      return record({{"owner", owner}}, lock, field_flags());
    }
    case PackedKind::log: {
      const std::int64_t gone = unzigzag(from.integer());
      JSValue list = read_list(from, depth);
      // A log's entries are not frozen, but the cache freezes the arrays that properties see.
      if (!JS_IsException(list) && JS_IsExtensible(context_, list) == 0)
        list = quickjs_copy_array(context_, Owned(context_, list).get());
      if (JS_IsException(list)) return list;
      return record({{"entries", list}, {"dropped", number(PackedKind::log_index, gone)}}, log,
                    field_flags());
    }
    case PackedKind::group:
      if (kept_ == Kept::everything) {
        if (const std::optional<JSValue> kept = read_kept(from, depth)) return *kept;
      }
      return read_object(from, depth + 1, made_by_[is_disk ? disk : plain]);
  }
  return throw_text(context_, "unreadable bytes");
}

// --- To bytes -----------------------------------------------------------------------------------

bool PackedValues::refuse(const Place& place, const std::string& what) {
  std::string where = text_of(place);
  if (where.size() > 100) where = where.substr(0, 60) + "…";
  throw_text(context_, where + " is " + what);
  return false;
}

bool PackedValues::refuse_size(const Place& place) {
  return refuse(place, "too large: a node's state or a message is limited to 1 MiB");
}

bool PackedValues::write(JSValueConst value, const Place& place, std::string& bytes) {
  fields_.clear();
  return write_value(value, place, bytes, 0);
}

bool PackedValues::write_group(JSValueConst object, const Place& place, std::string& bytes,
                               const HiddenFields& hidden) {
  fields_.clear();
  for (const auto& [name, value] : hidden) fields_.push_back({&names_.of(name), value});
  return write_fields(object, place, bytes, 0);
}

bool PackedValues::write_state(JSValueConst value, bool is_whole, const Place& place,
                               std::string& bytes, StateNotes& notes, const HiddenFields& hidden) {
  notes_ = &notes;
  const bool written =
      is_whole ? write_group(value, place, bytes, hidden) : write(value, place, bytes);
  notes_ = nullptr;
  if (!shared_.empty()) shared_.clear();
  return written;
}

void PackedValues::note_loss(Loss::Kind kind, const Place& place, QuickjsExtras extra) {
  if (notes_ == nullptr || place.around == nullptr) return;
  // A verdict depends on the lost identities, so one of them always fits.
  if (notes_->losses.size() >= losses_max + (kind == Loss::identity ? 1 : 0)) return;
  Loss loss{kind, extra, text_of(place, false), std::string(place.name)};
  if (std::count(notes_->losses.begin(), notes_->losses.end(), loss) == 0)
    notes_->losses.push_back(std::move(loss));
}

void PackedValues::note_sharing_and_extras(JSValueConst value, const Place& place) {
  if (quickjs_is_shared(value) != 0 && !shared_.insert(JS_VALUE_GET_PTR(value)).second)
    notes_->has_shared_object = true;
  const QuickjsExtras extra = quickjs_extras(context_, value);
  if (extra != QUICKJS_NO_EXTRAS) note_loss(Loss::extras, place, extra);
}

bool PackedValues::write_value(JSValueConst value, const Place& place, std::string& bytes,
                               int depth) {
  if (bytes.size() > bytes_max) return refuse_size(place);
  switch (JS_VALUE_GET_NORM_TAG(value)) {
    case JS_TAG_NULL:
      add_kind(bytes, PackedKind::nothing);
      return true;
    case JS_TAG_BOOL:
      add_kind(bytes, JS_VALUE_GET_BOOL(value) != 0 ? PackedKind::yes : PackedKind::no);
      return true;
    case JS_TAG_INT:
      add_kind(bytes, PackedKind::integer);
      add_integer(bytes, zigzag(JS_VALUE_GET_INT(value)));
      return true;
    case JS_TAG_FLOAT64:
      return write_number(JS_VALUE_GET_FLOAT64(value), place, bytes);
    case JS_TAG_STRING:
    case JS_TAG_STRING_ROPE:
      return write_text(value, place, bytes);
    case JS_TAG_OBJECT:
      return write_object(value, place, bytes, depth);
    case JS_TAG_UNDEFINED:
      return refuse(place, "undefined: use null for a missing value (`?? null`)");
    case JS_TAG_BIG_INT:
    case JS_TAG_SHORT_BIG_INT:
      return refuse(place, "a BigInt: write it without the n");
    default:
      return refuse(place, "a symbol: use a string");
  }
}

bool PackedValues::write_number(double value, const Place& place, std::string& bytes) {
  if (std::isnan(value)) return refuse(place, "NaN: was an operand undefined?");
  if (std::isinf(value)) {
    return refuse(place, std::string(value < 0 ? "-" : "") +
                             "Infinity: numbers in state and messages must be integers (use null "
                             "or Number.MAX_SAFE_INTEGER for no limit, and do not divide by 0)");
  }
  if (value == 0 && std::signbit(value)) note_loss(Loss::negative_zero, place);
  if (std::fabs(value) > whole_max)
    return refuse(place, "too large: integers are exact only up to 2^53");
  if (value != std::trunc(value)) {
    const JSValue number = JS_NewFloat64(context_, value);
    const char* text = JS_ToCString(context_, number);
    const std::string found = text != nullptr ? text : "a fraction";
    JS_FreeCString(context_, text);
    return refuse(
        place,
        found +
            ": numbers in state and messages must be integers (use Math.floor, or smaller units)");
  }
  add_kind(bytes, PackedKind::integer);
  add_integer(bytes, zigzag(static_cast<std::int64_t>(value)));
  return true;
}

bool PackedValues::write_text(JSValueConst value, const Place& place, std::string& bytes) {
  std::size_t size = 0;
  const char* text = JS_ToCStringLen(context_, &size, value);
  if (text == nullptr) return false;
  const std::string_view view(text, size);
  if (bytes.size() + size > bytes_max) {
    JS_FreeCString(context_, text);
    return refuse_size(place);
  }
  // Half of a letter beyond 16 bits is no text elsewhere.
  bool half = false;
  for (std::size_t at = view.find('\xed'); at != std::string_view::npos;
       at = view.find('\xed', at + 1))
    half = half || (at + 1 < size && static_cast<unsigned char>(view[at + 1]) >= 0xa0);
  if (!half) {
    add_kind(bytes, PackedKind::text);
    add_integer(bytes, size);
    bytes.append(view);
  }
  JS_FreeCString(context_, text);
  return half ? refuse(
                    place,
                    "a string with an unpaired surrogate: it was cut in the middle of a character")
              : true;
}

bool PackedValues::write_object(JSValueConst value, const Place& place, std::string& bytes,
                                int depth) {
  if (depth >= packed_depth_max)
    return refuse(place, "nested too deeply (more than 64 levels), or contains itself");
  if (const Number* number = number_of(value)) {
    // The audit of a proof can match a stored date with a real one, but no other hidden number.
    if (*number == Number{PackedKind::integer, check::hidden_numbers_min})
      note_hidden_value_read(context_);
    add_kind(bytes, number->kind);
    add_integer(bytes, zigzag(number->number));
    return true;
  }
  const auto constant = notes_ != nullptr ? constants_.number_of(value) : std::nullopt;
  if (constant && quickjs_kind(value) != QUICKJS_OBJECT) note_loss(Loss::identity, place);
  if (notes_ != nullptr && !constant) note_sharing_and_extras(value, place);
  if (notes_ != nullptr && kept_ == Kept::everything && depth > 0) write_label(value, bytes);
  switch (quickjs_kind(value)) {
    case QUICKJS_ARRAY:
      add_kind(bytes, PackedKind::list);
      return write_elements(value, place, bytes, depth);
    case QUICKJS_SET:
      return write_entries(value, place, bytes, depth, true);
    case QUICKJS_MAP:
      return write_entries(value, place, bytes, depth, false);
    case QUICKJS_FUNCTION:
      return refuse(place, "a function: state and messages can contain only data");
    case QUICKJS_PROMISE:
      return refuse(place, "a promise: await it, and store or send its result");
    case QUICKJS_PROXY:
    case QUICKJS_OTHER:
      return refuse(place, "not serializable: use numbers, strings, arrays or plain objects");
    case QUICKJS_OBJECT:
      break;
  }
  const void* prototype = quickjs_prototype(value);
  const auto is_made_by = [&](Prototype which) {
    return JS_IsObject(made_by_[which]) && prototype == JS_VALUE_GET_PTR(made_by_[which]);
  };
  if (is_record(value) || is_made_by(disk)) {
    if (constant) return write_constant(value, *constant, place, bytes, depth);
    return write_fields(value, place, bytes, depth);
  }
  if (is_made_by(lock)) return write_lock(value, place, bytes, depth);
  if (is_made_by(log)) return write_log(value, place, bytes, depth);
  return refuse(place,
                "a class instance, which would lose its methods when stored: use a plain object");
}

bool PackedValues::write_constant(JSValueConst value, std::uint32_t number, const Place& place,
                                  std::string& bytes, int depth) {
  const std::size_t begin = bytes.size();
  if (!write_fields(value, place, bytes, depth, number)) return false;
  const JSValueConst original = quickjs_identity(value);
  if (JS_VALUE_GET_PTR(original) == JS_VALUE_GET_PTR(value)) return true;
  std::string unchanged;
  if (!write_fields(original, place, unchanged, depth, number)) return false;
  if (std::string_view(bytes).substr(begin) != unchanged) note_loss(Loss::changed_constant, place);
  return true;
}

bool PackedValues::write_fields(JSValueConst value, const Place& place, std::string& bytes,
                                int depth, std::optional<std::uint32_t> constant) {
  const std::size_t begin = depth == 0 ? 0 : fields_.size();  // with the hidden fields
  const auto visit = [](void* to, JSAtom name, JSValueConst field) {
    auto& self = *static_cast<PackedValues*>(to);
    if (name == JS_ATOM_NULL) return 1;
    self.fields_.push_back({&self.names_.of(name), field});
    return 0;
  };
  if (quickjs_each_field(context_, value, visit, this) != 0)
    return refuse(place, "an object with getters, setters or symbol keys: use plain fields");
  const auto before = [](const Field& a, const Field& b) {
    return is_saved_before(a.name, b.name);
  };
  const auto is_hidden = [](const Field& one) {
    return one.name->text.starts_with(call_fields::prefix);
  };
  auto first = fields_.begin() + static_cast<std::ptrdiff_t>(begin);
  if (kept_ != Kept::nothing)
    first = std::stable_partition(first, fields_.end(), std::not_fn(is_hidden));
  if (!std::is_sorted(first, fields_.end(), before)) std::sort(first, fields_.end(), before);
  const std::size_t end = fields_.size();
  add_kind(bytes, PackedKind::group);
  add_integer(bytes, end - begin + (constant ? 1 : 0));
  if (constant) {
    add_integer(bytes, constant_field.size());
    bytes.append(constant_field);
    add_kind(bytes, PackedKind::integer);
    add_integer(bytes, zigzag(*constant));
  }
  for (std::size_t i = begin; i < end; ++i) {
    const Field field = fields_[i];
    const Place inside{&place, field.name->text, -1};
    if (field.name->is_taken)
      return refuse(inside, "spelled in two ways: both are stored as \"" + field.name->packed +
                                "\"; choose one");
    bytes.append(field.name->bytes);
    const KeepScope scope(*this,
                          kept_ == Kept::nothing || is_hidden(field) ? Kept::nothing : kept_);
    if (!write_value(field.value, inside, bytes, depth + 1)) return false;
  }
  fields_.resize(begin);
  return true;
}

bool PackedValues::write_elements(JSValueConst value, const Place& place, std::string& bytes,
                                  int depth) {
  const std::uint32_t count = quickjs_length(value);
  add_integer(bytes, count);
  if (cache_ != nullptr) {
    if (const auto written = cache_->write(value, place, bytes, depth)) return *written;
  }
  for (std::uint32_t i = 0; i < count; ++i) {
    const Place inside{&place, {}, i};
    if (!write_value(quickjs_element(value, i), inside, bytes, depth + 1)) return false;
  }
  return true;
}

namespace {

// What the visitor of a set or a map writes to.
struct Writing {
  PackedValues* values;
  const Place* place;
  int depth;
  bool is_set;
  std::string* bytes;
  std::vector<std::size_t> begins;  // of the entries in them
};

// The entries are at the end of `bytes`.
bool is_sorted(std::string_view bytes, const std::vector<std::size_t>& begins) {
  return std::is_sorted(begins.begin(), begins.end(), [&](std::size_t a, std::size_t b) {
    return key_before(bytes.substr(a), bytes.substr(b));
  });
}

void sort_entries(std::string& bytes, const std::vector<std::size_t>& begins) {
  const std::string_view all = bytes;
  std::vector<std::string_view> entries;
  entries.reserve(begins.size());
  for (std::size_t i = begins.size(), end = all.size(); i-- > 0; end = begins[i])
    entries.push_back(all.substr(begins[i], end - begins[i]));
  std::sort(entries.begin(), entries.end(), key_before);
  std::string sorted;
  for (const std::string_view entry : entries) sorted += entry;
  bytes.replace(begins.front(), sorted.size(), sorted);
}

}  // namespace

bool PackedValues::write_entries(JSValueConst value, const Place& place, std::string& bytes,
                                 int depth, bool is_set) {
  const std::uint32_t count = quickjs_entries(value);
  const std::size_t begin = bytes.size();
  add_kind(bytes, is_set ? PackedKind::set : PackedKind::map);
  add_integer(bytes, count);
  if (cache_ != nullptr) {
    if (const auto written = cache_->write(value, place, bytes, depth)) return *written;
  }
  Writing writing{this, &place, depth, is_set, &bytes, {}};
  writing.begins.reserve(count);
  const auto visit = [](void* to, JSValueConst key, JSValueConst entry) {
    auto& in = *static_cast<Writing*>(to);
    in.begins.push_back(in.bytes->size());
    return in.values->write_entry(key, entry, *in.place, *in.bytes, in.depth, in.is_set) ? 0 : 1;
  };
  if (quickjs_each_entry(value, visit, &writing) != 0) return false;
  if (is_sorted(bytes, writing.begins)) return true;
  if (kept_ == Kept::everything) {
    bytes.replace(begin, writing.begins.front() - begin, ordered_header(is_set, count));
  } else {
    sort_entries(bytes, writing.begins);
  }
  return true;
}

bool PackedValues::write_entry(JSValueConst key, JSValueConst value, const Place& place,
                               std::string& bytes, int depth, bool is_set) {
  if (JS_IsObject(key) && number_of(key) == nullptr) {
    return refuse(place,
                  "a Set or Map whose keys are objects or lists, which lose their identity "
                  "when stored: use a number, a string, a node or a token");
  }
  if (!write_value(key, Place{&place, "key", -1}, bytes, depth + 1)) return false;
  if (!is_set && !write_value(value, Place{&place, "value", -1}, bytes, depth + 1)) return false;
  return bytes.size() <= bytes_max || refuse_size(place);
}

bool PackedValues::write_lock(JSValueConst value, const Place& place, std::string& bytes,
                              int depth) {
  add_kind(bytes, PackedKind::lock);
  return write_value(quickjs_own(value, owner_), Place{&place, "owner", -1}, bytes, depth + 1);
}

bool PackedValues::write_log(JSValueConst value, const Place& place, std::string& bytes,
                             int depth) {
  const JSValueConst entries = quickjs_own(value, entries_);
  const Number* gone = number_of(quickjs_own(value, dropped_));
  if (gone == nullptr || quickjs_kind(entries) != QUICKJS_ARRAY)
    return refuse(place,
                  "a log whose entries are not an array: change a log only through its methods");
  add_kind(bytes, PackedKind::log);
  add_integer(bytes, zigzag(gone->number));
  return write_elements(entries, place, bytes, depth);
}

}  // namespace netsplit::script
