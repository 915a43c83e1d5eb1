// What std::variant is to a compiled protocol: the kinds of nodes, messages, timers or requests
// that a script declares, as data.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/packed.h"
#include "core/base/schema.h"
#include "core/base/value_type.h"

namespace netsplit::script {

struct Kind {
  std::string_view name;
  const Packed* made = nullptr;  // what it begins with, if not with nothing
};

// Of `Value`, which is a Node or an Event (script_types.h). Names and values must outlive it.
template <class Value>
class Kinds {
 public:
  explicit Kinds(const std::vector<Kind>& kinds) {
    schemas_.reserve(kinds.size());
    for (const Kind& kind : kinds) {
      Schema schema;
      schema.kind = Schema::Kind::packed;
      schema.size = sizeof(Packed);
      schema.name = kind.name;
      schema.made = kind.made;
      schemas_.push_back(schema);
      alternatives_.push_back(&schemas_.back());
    }
    variant_.kind = Schema::Kind::variant;
    variant_.size = sizeof(Value);
    variant_.alternatives = alternatives_;
    variant_.holder = &holder;
    type_ = netsplit::detail::make_value_type<Value>(&variant_);
  }
  Kinds(const Kinds&) = delete;
  Kinds& operator=(const Kinds&) = delete;

  const ValueType& type() const { return type_; }

 private:
  static std::size_t size(const void* held) { return static_cast<const Value*>(held)->index(); }
  static void* data(void* held) { return &static_cast<Value*>(held)->content; }
  static bool emplace(void* held, std::uint64_t index) {
    *static_cast<Value*>(held) = {static_cast<std::uint16_t>(index), {}};
    return true;
  }
  static constexpr Holder holder{&size,   &data,   nullptr, nullptr, &emplace,
                                 nullptr, nullptr, nullptr, nullptr};

  std::vector<Schema> schemas_;
  std::vector<const Schema*> alternatives_;
  Schema variant_;
  ValueType type_;
};

}  // namespace netsplit::script
