#include "core/base/packed.h"

#include <algorithm>
#include <compare>
#include <utility>

#include "core/base/call_fields.h"
#include "core/base/encode.h"
#include "core/base/error_text.h"

namespace netsplit {
namespace {

bool is_number(PackedKind kind) {
  return kind >= PackedKind::integer && kind <= PackedKind::log_index && kind != PackedKind::text;
}
bool holds_values(PackedKind kind) { return kind >= PackedKind::lock; }

bool read_tree(ByteReader& reader, int depth, PackedTree& tree) {
  constexpr std::uint64_t reserved_max = 256;  // a damaged count must not exhaust the memory
  const std::uint64_t kind = reader.integer();
  if (!reader.ok() || kind > static_cast<std::uint64_t>(PackedKind::log) ||
      depth > packed_depth_max)
    return false;
  tree.kind = static_cast<PackedKind>(kind);
  if (is_number(tree.kind) || tree.kind == PackedKind::log)
    tree.number = unzigzag(reader.integer());
  if (tree.kind == PackedKind::text) tree.text = reader.text();
  if (!holds_values(tree.kind)) return reader.ok();
  std::uint64_t count = tree.kind == PackedKind::lock ? 1 : reader.integer();
  if (!reader.ok() || count > reader.remaining()) return false;
  if (tree.kind == PackedKind::map) count *= 2;
  tree.parts.reserve(static_cast<std::size_t>(std::min(count, reserved_max)));
  if (tree.kind == PackedKind::group) tree.names.reserve(tree.parts.capacity());
  for (std::uint64_t i = 0; i < count; ++i) {
    if (tree.kind == PackedKind::group) tree.names.emplace_back(reader.text());
    if (!read_tree(reader, depth + 1, tree.parts.emplace_back())) return false;
  }
  return true;
}

// Requires: read_tree() accepts the bytes.
void skip_tree(ByteReader& reader) {
  for (std::uint64_t left = 1; left > 0 && reader.ok(); --left) {
    const auto kind = static_cast<PackedKind>(reader.integer());
    if (is_number(kind) || kind == PackedKind::log) reader.integer();
    if (kind == PackedKind::text) reader.text();
    if (!holds_values(kind)) continue;
    const std::uint64_t count = kind == PackedKind::lock ? 1 : reader.integer();
    if (kind != PackedKind::group) left += kind == PackedKind::map ? 2 * count : count;
    for (std::uint64_t i = 0; kind == PackedKind::group && i < count && reader.ok(); ++i) {
      reader.text();
      skip_tree(reader);
    }
  }
}

std::strong_ordering order(const PackedTree& a, const PackedTree& b) {
  if (a.kind != b.kind) return a.kind <=> b.kind;
  if (a.number != b.number) return a.number <=> b.number;
  if (a.text != b.text) return a.text.compare(b.text) <=> 0;
  for (std::size_t i = 0; i < std::min(a.parts.size(), b.parts.size()); ++i) {
    if (a.kind == PackedKind::group && a.names[i] != b.names[i])
      return a.names[i].compare(b.names[i]) <=> 0;
    const std::strong_ordering part = order(a.parts[i], b.parts[i]);
    if (part != std::strong_ordering::equal) return part;
  }
  return a.parts.size() <=> b.parts.size();
}

void put_in_order(PackedTree& tree) {
  const auto before = [](const PackedTree& a, const PackedTree& b) {
    return std::is_lt(order(a, b));
  };
  auto& parts = tree.parts;
  for (PackedTree& part : parts) put_in_order(part);
  if (tree.kind == PackedKind::set) {
    std::sort(parts.begin(), parts.end(), before);
    parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  } else if (tree.kind == PackedKind::map) {
    std::vector<std::pair<PackedTree, PackedTree>> entries;
    for (std::size_t i = 0; i + 1 < parts.size(); i += 2)
      entries.emplace_back(std::move(parts[i]), std::move(parts[i + 1]));
    std::stable_sort(entries.begin(), entries.end(),
                     [&](const auto& a, const auto& b) { return before(a.first, b.first); });
    parts.clear();
    for (auto& [key, value] : entries) {
      if (parts.size() > 1 && parts[parts.size() - 2] == key) continue;
      parts.push_back(std::move(key));
      parts.push_back(std::move(value));
    }
  }
}

void write_tree(ByteWriter& writer, const PackedTree& tree) {
  writer.integer(static_cast<std::uint64_t>(tree.kind));
  if (is_number(tree.kind) || tree.kind == PackedKind::log) writer.integer(zigzag(tree.number));
  if (tree.kind == PackedKind::text) writer.text(tree.text);
  if (!holds_values(tree.kind)) return;
  if (tree.kind != PackedKind::lock)
    writer.integer(tree.kind == PackedKind::map ? tree.parts.size() / 2 : tree.parts.size());
  for (std::size_t i = 0; i < tree.parts.size(); ++i) {
    if (tree.kind == PackedKind::group) writer.text(tree.names[i]);
    write_tree(writer, tree.parts[i]);
  }
}

// As Hidden<T> is among compiled types.
bool is_hidden(std::string_view name) {
  return name.starts_with('_') && name != call_fields::ordered_set &&
         name != call_fields::ordered_map;
}

// Of the next value, which is passed over.
std::int64_t wire_size(ByteReader& reader, int depth) {
  const auto kind = static_cast<PackedKind>(reader.integer());
  if (is_number(kind)) return size_of_integer(reader.integer());
  if (kind == PackedKind::text) {
    const std::string_view text = reader.text();
    return size_of_integer(text.size()) + std::ssize(text);
  }
  if (!holds_values(kind) || depth > packed_depth_max) return 1;
  if (kind == PackedKind::lock) return wire_size(reader, depth + 1);
  std::int64_t size = kind == PackedKind::log ? size_of_integer(reader.integer()) : 0;
  const std::uint64_t count = reader.integer() * (kind == PackedKind::map ? 2 : 1);
  if (kind != PackedKind::group) size += size_of_integer(count);
  for (std::uint64_t i = 0; i < count && reader.ok(); ++i) {
    const bool is_seen = kind != PackedKind::group || !is_hidden(reader.text());
    const std::int64_t part = wire_size(reader, depth + 1);
    if (is_seen) size += part;
  }
  return size;
}

// A word that a program chose, such as "follower", and no text that somebody wrote.
bool is_word(std::string_view text) {
  return !text.empty() && text.size() <= 24 && std::all_of(text.begin(), text.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || c == '_';
  });
}

Row row_of(std::string_view name, const PackedTree& tree, NodeNames names);

Row row_of_parts(std::string_view name, Hint hint, const PackedTree& tree, NodeNames names) {
  Row row{std::string(name), hint, {}, 0, {}};
  std::int64_t at = tree.kind == PackedKind::log ? tree.number : 0;
  for (std::size_t i = 0; i < tree.parts.size(); ++i) {
    if (tree.kind == PackedKind::group) {
      if (is_hidden(tree.names[i])) continue;
      row.children.push_back(row_of(tree.names[i], tree.parts[i], names));
    } else if (tree.kind == PackedKind::map) {
      const std::string key = brief(row_of({}, tree.parts[i], names));
      row.children.push_back(row_of(key, tree.parts[++i], names));
    } else if (tree.kind == PackedKind::log) {
      row.children.push_back(row_of(std::to_string(++at), tree.parts[i], names));
    } else {
      row.children.push_back(row_of("[" + std::to_string(at++) + "]", tree.parts[i], names));
    }
  }
  if (hint == Hint::list || hint == Hint::log) row.number = at;
  if (row.children.empty()) row.text = "empty";
  return row;
}

Row row_of(std::string_view name, const PackedTree& tree, NodeNames names) {
  // The semantics of Node.js wrap some values in a group.
  const std::string_view wrapper = tree.names.empty() ? std::string_view() : tree.names.front();
  if (wrapper == call_fields::shared || wrapper == call_fields::ordered_set)
    return row_of(name, tree.parts.back(), names);
  if (wrapper == call_fields::ordered_map && tree.parts.front().parts.size() % 2 == 0)
    return row_of(name, {PackedKind::map, 0, {}, tree.parts.front().parts, {}}, names);
  switch (tree.kind) {
    case PackedKind::nothing:
      return {std::string(name), Hint::none, "none", 0, {}};
    case PackedKind::no:
    case PackedKind::yes:
      return inspect(name, tree.kind == PackedKind::yes, names);
    case PackedKind::integer:
      return inspect(name, tree.number, names);
    case PackedKind::text:
      if (is_word(tree.text)) return {std::string(name), Hint::choice, words(tree.text), 0, {}};
      return inspect(name, tree.text, names);
    case PackedKind::node:
      return inspect(name, NodeId{static_cast<std::int32_t>(tree.number)}, names);
    case PackedKind::token:
      return inspect(name, Token{tree.number}, names);
    case PackedKind::epoch:
      return inspect(name, Epoch{tree.number}, names);
    case PackedKind::log_index:
      return inspect(name, LogIndex{tree.number}, names);
    case PackedKind::lock: {
      const bool held = tree.parts[0].kind != PackedKind::nothing;
      const std::string owner = held ? brief(row_of({}, tree.parts[0], names)) : "free";
      return {std::string(name), Hint::lock, owner, held ? 1 : 0, {}};
    }
    case PackedKind::list:
    case PackedKind::set:
      return row_of_parts(name, Hint::list, tree, names);
    case PackedKind::map:
    case PackedKind::group:
      return row_of_parts(name, Hint::group, tree, names);
    case PackedKind::log:
      return row_of_parts(name, Hint::log, tree, names);
  }
  return {};
}

std::size_t place_of(const PackedTree& group, std::string_view name) {
  return static_cast<std::size_t>(std::find(group.names.begin(), group.names.end(), name) -
                                  group.names.begin());
}

// The part at "entry.term"; null when there is none.
const PackedTree* find(const PackedTree& tree, std::string_view path) {
  const PackedTree* at = &tree;
  for (;;) {
    const std::size_t dot = path.find('.');
    const std::size_t place = place_of(*at, path.substr(0, dot));
    if (place == at->names.size()) return nullptr;
    at = &at->parts[place];
    if (dot == std::string_view::npos) return at;
    path.remove_prefix(dot + 1);
  }
}

template <class T>
Status assign_as(T value, std::string_view name, std::string_view text, NodeNames names,
                 PackedTree& tree) {
  const Status set = assign_value(name, schema_of<T>, &value, text, names);
  if (!set) return set;
  if constexpr (std::is_same_v<T, bool>) {
    tree = {value ? PackedKind::yes : PackedKind::no, 0, {}, {}, {}};
  } else if constexpr (std::is_same_v<T, std::string>) {
    tree = {PackedKind::text, 0, value, {}, {}};
  } else {
    tree.number = integer_in(schema_of<T>, &value);
  }
  return Done{};
}

// What may be anything becomes what the text looks like.
PackedTree guess(std::string_view text, NodeNames names) {
  const auto node = std::find(names.begin(), names.end(), text);
  if (node != names.end()) return {PackedKind::node, node - names.begin(), {}, {}, {}};
  if (text == "true" || text == "false")
    return {text == "true" ? PackedKind::yes : PackedKind::no, 0, {}, {}, {}};
  if (const auto number = parse_integer(text, INT64_MIN, INT64_MAX))
    return {PackedKind::integer, number.value(), {}, {}, {}};
  return {PackedKind::text, 0, std::string(text), {}, {}};
}

Status assign_part(std::string_view name, PackedTree& tree, std::string_view text,
                   NodeNames names) {
  switch (tree.kind) {
    case PackedKind::nothing:
      tree = guess(text, names);
      return Done{};
    case PackedKind::no:
    case PackedKind::yes:
      return assign_as(false, name, text, names, tree);
    case PackedKind::text:
      return assign_as(std::string(), name, text, names, tree);
    case PackedKind::node:
      return assign_as(NodeId{}, name, text, names, tree);
    case PackedKind::integer:
    case PackedKind::token:
    case PackedKind::epoch:
    case PackedKind::log_index:
      return assign_as(std::int64_t{}, name, text, names, tree);
    default:
      return Error{phrase("{} is a list and cannot be set as one value", {quoted_phrase(name)})};
  }
}

}  // namespace

std::optional<PackedTree> packed_tree(std::string_view bytes) {
  if (bytes.empty()) return PackedTree{PackedKind::group, 0, {}, {}, {}};
  ByteReader reader(bytes);
  PackedTree tree;
  if (!read_tree(reader, 0, tree) || reader.remaining() != 0) return std::nullopt;
  return tree;
}

std::optional<PackedTree> packed_field(std::string_view bytes, std::string_view name) {
  // A name is stored after its length, so most states that lack the field need no parsing.
  ByteWriter stored_name;
  stored_name.text(name);
  ByteReader reader(bytes);
  if (!bytes.contains(stored_name.bytes) ||
      reader.integer() != static_cast<std::uint64_t>(PackedKind::group))
    return std::nullopt;
  for (std::uint64_t left = reader.integer(); left > 0 && reader.ok(); --left) {
    if (reader.text() != name) {
      skip_tree(reader);
    } else if (PackedTree field; read_tree(reader, 1, field)) {
      return field;
    }
  }
  return std::nullopt;
}

Packed packed_of(PackedTree tree) {
  put_in_order(tree);
  ByteWriter writer;
  write_tree(writer, tree);
  return {std::move(writer.bytes)};
}

Row inspect_packed(std::string_view name, std::string_view bytes, NodeNames names) {
  const auto tree = packed_tree(bytes);
  if (!tree) return {std::string(name), Hint::none, "unreadable", 0, {}};
  Row row = row_of(name, *tree, names);
  if (row.hint == Hint::group && row.children.empty()) row.text.clear();
  return row;
}

std::optional<std::int64_t> packed_number_at(std::string_view bytes, std::string_view path) {
  const std::size_t dot = path.find('.');
  const std::optional<PackedTree> field = packed_field(bytes, path.substr(0, dot));
  if (!field) return std::nullopt;
  const PackedTree* found = dot == path.npos ? &*field : find(*field, path.substr(dot + 1));
  if (found == nullptr) return std::nullopt;
  switch (found->kind) {
    case PackedKind::nothing:
    case PackedKind::text:
    case PackedKind::group:
      return std::nullopt;
    case PackedKind::no:
    case PackedKind::yes:
      return found->kind == PackedKind::yes ? 1 : 0;
    case PackedKind::lock:
      return found->parts[0].kind != PackedKind::nothing ? 1 : 0;
    case PackedKind::log:
      return found->number + std::ssize(found->parts);
    case PackedKind::map:
      return std::ssize(found->parts) / 2;
    case PackedKind::list:
    case PackedKind::set:
      return std::ssize(found->parts);
    default:
      return found->number;
  }
}

Status assign_packed(Packed& value, std::string_view path, std::string_view text, NodeNames names) {
  auto tree = packed_tree(value.bytes);
  NETSPLIT_ASSERT(tree.has_value());
  PackedTree* at = &*tree;
  for (std::string_view rest = path;;) {
    const std::size_t dot = rest.find('.');
    const std::string_view head = rest.substr(0, dot);
    const std::size_t place = place_of(*at, head);
    if (place == at->names.size()) return no_such_field(head, at->names);
    at = &at->parts[place];
    if (at->kind != PackedKind::group) {
      const Status set = assign_part(head, *at, text, names);
      if (set) value = packed_of(*std::move(tree));
      return set;
    }
    if (dot == std::string_view::npos)
      return Error{phrase("{} is a group; name one of its fields", {quoted_phrase(path)})};
    rest.remove_prefix(dot + 1);
  }
}

std::vector<std::pair<std::string, std::string>> packed_assignments(std::string_view bytes,
                                                                    NodeNames names) {
  std::vector<std::pair<std::string, std::string>> made;
  const auto tree = packed_tree(bytes);
  if (!tree) return made;
  for (std::size_t i = 0; i < tree->names.size(); ++i) {
    const PackedTree& part = tree->parts[i];
    if (part.kind == PackedKind::no || part.kind == PackedKind::yes) {
      made.emplace_back(tree->names[i], part.kind == PackedKind::yes ? "true" : "false");
    } else if (part.kind == PackedKind::text) {
      made.emplace_back(tree->names[i], part.text);
    } else if (part.kind == PackedKind::node) {
      if (part.number >= 0)
        made.emplace_back(tree->names[i],
                          name_of(NodeId{static_cast<std::int32_t>(part.number)}, names));
    } else if (is_number(part.kind)) {
      made.emplace_back(tree->names[i], std::to_string(part.number));
    }
  }
  return made;
}

std::int64_t packed_size(std::string_view bytes) {
  ByteReader reader(bytes);
  const std::int64_t size = wire_size(reader, 0);
  return reader.ok() ? size : 0;
}

}  // namespace netsplit
