#include "core/search/fuzz/abstract_state.h"

#include <algorithm>
#include <string_view>

#include "core/base/encode.h"
#include "core/base/packed.h"
#include "core/sim/world_base.h"

namespace netsplit::fuzz {
namespace {

constexpr std::size_t ordered_fields_max = 24;
constexpr int depth_max = 5;

constexpr std::uint64_t combine(std::uint64_t hash, std::uint64_t value) {
  const std::uint64_t product = (hash ^ value) * 0x2545f4914f6cdd1du + 1;
  return product ^ (product >> 29);
}

std::uint64_t combine(std::uint64_t hash, std::string_view text) {
  for (const char c : text) hash = hash * 131 + static_cast<unsigned char>(c);
  return hash;
}

std::uint64_t sign_of_difference(std::int64_t a, std::int64_t b) {
  return a < b ? 1 : a == b ? 2 : 3;
}

// Scripts write enums as short words.
bool looks_like_enum(std::string_view text) {
  return text.size() <= 16 &&
         std::none_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

// A position in a node's state.
struct Place {
  std::uint64_t path = 0;
  int depth = 0;
  bool on_disk = false;
  bool in_list = false;  // inside the last element of a list or a log
  bool skipped = false;

  // Skips times, and the fields that a script hides.
  Place member(std::string_view name, std::uint64_t key) const {
    const bool is_time = name.ends_with("_us") || name.ends_with("Us");
    return {combine(path, key), depth + 1, on_disk || (depth == 0 && name == "disk"), in_list,
            skipped || is_time || name.starts_with('_') || depth >= depth_max};
  }
  Place element(bool is_last) const {
    return {path + 1, depth + 1, on_disk, true, skipped || !is_last || in_list};
  }
};

class Summarizer {
 public:
  Summarizer(NodeId self, NodeSummary& summary) : self_(self), summary_(summary) {}

  void add(const Schema& schema, const void* value, const Place& place) {
    using Kind = Schema::Kind;
    if (place.skipped) return;
    switch (schema.kind) {
      case Kind::flag:
        return add_discrete(static_cast<std::uint64_t>(integer_in(schema, value)), place);
      case Kind::choice:
        return add_enum(static_cast<std::uint64_t>(integer_in(schema, value)), place);
      case Kind::integer:
        return add_integer(schema.hint, integer_in(schema, value), place);
      case Kind::text:
        return add_text(*static_cast<const std::string*>(value), place);
      case Kind::hidden:
        return;
      case Kind::optional:
      case Kind::variant: {
        add_discrete(schema.holder->size(value), place);
        const auto held = held_by(schema, value);
        if (held.value != nullptr) add(*held.schema, held.value, place);
        return;
      }
      case Kind::set:
      case Kind::map:
        return add_size(count_in(schema, value), place);
      case Kind::array:
      case Kind::list:
        add_size(count_in(schema, value), place);
        return add_last_element(schema, value, place);
      case Kind::group:
        if (schema.hint == Hint::log) return add_log(schema, value, place);
        for (std::size_t i = 0; i < schema.members.size(); ++i) {
          const Member& member = schema.members[i];
          if (member.schema->kind == Kind::hidden) continue;
          add(*member.schema, detail::part(value, member.offset), place.member(member.name, i));
        }
        return;
      case Kind::packed: {
        ByteReader reader(static_cast<const Packed*>(value)->bytes);
        if (reader.remaining() > 0) add_packed(reader, place);
        return;
      }
    }
  }

 private:
  void add_discrete(std::uint64_t value, const Place& place) {
    if (place.skipped) return;
    if (place.on_disk) summary_.disk = combine(summary_.disk, value);
    if (!place.in_list) summary_.shape = combine(summary_.shape, value);
  }
  void add_enum(std::uint64_t value, const Place& place) {
    if (place.skipped) return;
    if (place.on_disk) summary_.disk = combine(summary_.disk, value);
    std::uint64_t& hash = place.in_list ? summary_.shape : summary_.mode;
    hash = combine(hash, value);
  }
  void add_text(std::string_view text, const Place& place) {
    if (looks_like_enum(text)) add_enum(combine(0, text), place);
  }
  void add_integer(Hint type, std::int64_t value, const Place& place) {
    if (place.skipped) return;
    if (type == Hint::node)
      return add_discrete(value < 0 ? 0 : value == self_.value ? 1 : 2, place);
    if (place.on_disk) summary_.disk = combine(summary_.disk, static_cast<std::uint64_t>(value));
    if (summary_.ordered.size() < ordered_fields_max)
      summary_.ordered.push_back({place.path, type, value});
  }
  void add_size(std::uint64_t size, const Place& place) {
    if (place.on_disk && !place.skipped) summary_.disk = combine(summary_.disk, size);
    add_discrete(std::min<std::uint64_t>(size, 2), place);
  }
  void add_last_element(const Schema& list, const void* value, const Place& place) {
    const std::size_t size = count_in(list, value);
    if (size == 0) return;
    add(*list.element, detail::part(first_in(list, value), (size - 1) * list.element->size),
        place.element(true));
  }
  void add_log(const Schema& log, const void* value, const Place& place) {
    const Member& entries = log.members[0];
    const Member& dropped = log.members[1];
    const void* list = detail::part(value, entries.offset);
    add_integer(Hint::log_index,
                integer_in(*dropped.schema, detail::part(value, dropped.offset)) +
                    static_cast<std::int64_t>(count_in(*entries.schema, list)),
                place);
    add_last_element(*entries.schema, list, place);
  }

  // Reads one value, in the format of core/base/packed.h.
  void add_packed(ByteReader& reader, const Place& place) {
    const auto kind = static_cast<PackedKind>(reader.integer());
    switch (kind) {
      case PackedKind::nothing:
      case PackedKind::no:
      case PackedKind::yes:
        return add_discrete(static_cast<std::uint64_t>(kind), place);
      case PackedKind::integer:
        return add_integer(Hint::none, unzigzag(reader.integer()), place);
      case PackedKind::node:
        return add_integer(Hint::node, unzigzag(reader.integer()), place);
      case PackedKind::token:
        return add_integer(Hint::token, unzigzag(reader.integer()), place);
      case PackedKind::epoch:
        return add_integer(Hint::epoch, unzigzag(reader.integer()), place);
      case PackedKind::log_index:
        return add_integer(Hint::log_index, unzigzag(reader.integer()), place);
      case PackedKind::text:
        return add_text(reader.text(), place);
      case PackedKind::lock:
        return add_packed(reader, place);
      case PackedKind::group:
        for (std::uint64_t left = reader.integer(); left > 0 && reader.ok(); --left) {
          const std::string_view name = reader.text();
          add_packed(reader, place.member(name, combine(0, name)));
        }
        return;
      default:
        return add_packed_collection(kind, reader, place);
    }
  }
  void add_packed_collection(PackedKind kind, ByteReader& reader, const Place& place) {
    const std::int64_t dropped = kind == PackedKind::log ? unzigzag(reader.integer()) : 0;
    const std::uint64_t size = reader.integer();
    if (kind == PackedKind::log) {
      add_integer(Hint::log_index, dropped + static_cast<std::int64_t>(size), place);
    } else {
      add_size(size, place);
    }
    const bool has_order = kind == PackedKind::list || kind == PackedKind::log;
    for (std::uint64_t left = kind == PackedKind::map ? 2 * size : size; left > 0 && reader.ok();
         --left)
      add_packed(reader, place.element(has_order && left == 1));
  }

  NodeId self_;
  NodeSummary& summary_;
};

// Compares the node's own fields of one type, such as its commit index and the end of its log.
std::uint64_t order_within(const std::vector<OrderedField>& fields) {
  std::uint64_t hash = 0;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (fields[i].type == Hint::none) continue;
    for (std::size_t j = 0; j < i; ++j) {
      if (fields[j].type == fields[i].type)
        hash = combine(hash, sign_of_difference(fields[i].value, fields[j].value));
    }
  }
  return hash;
}

}  // namespace

void summarize(const WorldBase& world, NodeId node, NodeSummary& summary) {
  summary.role = world.topology().role(node);
  const Condition condition = world.node(node).condition;
  summary.mode = combine(static_cast<std::uint64_t>(summary.role) << 8,
                         condition == Condition::up || condition == Condition::paused ? 0 : 1);
  summary.shape = 0;
  summary.disk = 0;
  summary.ordered.clear();
  const auto state = held_by(*world.types().node.schema, world.state(node));
  Summarizer(node, summary).add(*state.schema, state.value, {});
  std::uint64_t running_timers = 0;
  world.each_timer(node, [&](const WorldBase::TimerRecord& timer, const void*) {
    running_timers |= std::uint64_t{1} << (timer.label % 64);
  });
  summary.shape = combine(summary.shape, running_timers);
  summary.shape = combine(combine(summary.shape, summary.mode), order_within(summary.ordered));
}

std::uint64_t pair_state(const NodeSummary& a, const NodeSummary& b) {
  std::uint64_t hash = combine(combine(1, a.shape), b.mode);
  for (const OrderedField& own : a.ordered) {
    for (const OrderedField& other : b.ordered) {
      const bool same_type = own.type != Hint::none && own.type == other.type;
      if (a.role == b.role ? own.path == other.path : same_type)
        hash = combine(hash, sign_of_difference(own.value, other.value));
    }
  }
  return hash;
}

}  // namespace netsplit::fuzz
