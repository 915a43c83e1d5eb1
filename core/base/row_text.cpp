#include "core/base/row_text.h"

#include <algorithm>
#include <vector>

#include "core/base/names.h"

namespace netsplit {
namespace {

// A duration prints its own unit, so "lease_us" becomes "lease".
Phrase printed_name(const Row& field) {
  constexpr std::string_view unit = "_us";
  const Phrase whole = supplied(field.name);
  if (field.hint != Hint::time || !field.name.ends_with(unit)) return whole;
  return supplied(std::string_view(field.name).substr(0, field.name.size() - unit.size()));
}

bool is_sequence(const Row& row) { return row.hint == Hint::list || row.hint == Hint::log; }
// A term or a log index. The inspector shows 0 as "none", but 0 is an ordinary value here.
bool is_counter(const Row& row) { return row.hint == Hint::epoch || row.hint == Hint::log_index; }
bool reads_none(const Row& row) { return row.children.empty() && row.text == "none"; }
// An empty optional or a missing token, but not an enumerator that is called "none".
bool is_absent(const Row& row) {
  return reads_none(row) && !is_counter(row) && row.hint != Hint::choice;
}

enum class AbsentFields : std::uint8_t { omitted, printed };

Phrase printed_fields(const Row& group, AbsentFields absent = AbsentFields::omitted) {
  if (group.hint != Hint::group) return is_absent(group) ? Phrase() : printed_value(group);
  std::vector<Phrase> fields;
  for (const Row& field : group.children) {
    if (absent == AbsentFields::printed || !is_absent(field))
      fields.push_back(printed_name(field) + "=" + printed_value(field));
  }
  return joined(fields, ", ");
}

// The namesake of a child of `parent`. It usually has the same position, which keeps long logs
// fast.
const Row* counterpart_in(const Row& group, const Row& parent, const Row& own) {
  const std::string& name = own.name;
  const auto position = static_cast<std::size_t>(&own - parent.children.data());
  if (position < group.children.size() && group.children[position].name == name)
    return &group.children[position];
  const auto found = std::find_if(group.children.begin(), group.children.end(),
                                  [&](const Row& child) { return child.name == name; });
  return found == group.children.end() ? nullptr : &*found;
}

bool has_records(const Row& list) {
  return list.hint == Hint::list && !list.children.empty() && list.children[0].hint == Hint::group;
}

// For long lists and lists of records, this prints only the part that differs.
Phrase printed_difference(const Row& list, const Row& other) {
  const std::size_t whole_elements_max = has_records(list) ? 0 : 6;
  const std::vector<Row>& own = list.children;
  if (list.hint != Hint::list || other.hint != Hint::list ||
      std::max(own.size(), other.children.size()) <= whole_elements_max)
    return printed_value(list);
  const auto is_same = [](const Row& a, const Row& b) {
    return a.text == b.text && a.children == b.children;
  };
  const auto [first, other_first] =
      std::mismatch(own.begin(), own.end(), other.children.begin(), other.children.end(), is_same);
  const auto last =
      std::mismatch(own.rbegin(), std::make_reverse_iterator(first), other.children.rbegin(),
                    std::make_reverse_iterator(other_first), is_same)
          .first.base();
  std::vector<Phrase> elements;
  if (first != own.begin()) elements.emplace_back("…");
  for (auto element = first; element != last; ++element)
    elements.push_back(printed_value(*element));
  if (last != own.end() && (first != last || first == own.begin())) elements.emplace_back("…");
  return "[" + joined(elements, ", ") + "]";
}

// Either row is null where a map lacks the key.
void add_changes(std::vector<FieldChange>& changes, const Phrase& path, const Row* before,
                 const Row* after) {
  const bool both = before != nullptr && after != nullptr;
  if (both && *before == *after) return;
  const bool are_groups = both && before->hint == Hint::group && after->hint == Hint::group;
  const bool are_logs = both && before->hint == Hint::log && after->hint == Hint::log;
  if (both && has_records(*before) && has_records(*after) &&
      before->children.size() == after->children.size()) {
    for (std::size_t i = 0; i < after->children.size(); ++i) {
      add_changes(changes, path + "[" + std::to_string(i) + "]", &before->children[i],
                  &after->children[i]);
    }
    return;
  }
  if (!are_groups && !are_logs) {
    const auto printed = [&](const Row* own, const Row* other) {
      if (own == nullptr) return phrase("none");
      return both ? printed_difference(*own, *other) : printed_value(*own);
    };
    const Phrase from = printed(before, after);
    const Phrase to = printed(after, before);
    if (from == to) return;
    const std::string field = path.english();
    changes.push_back({field.substr(0, field.find('[')), both && after->hint == Hint::time,
                       both && after->number < before->number,
                       path + (path.empty() ? "" : ": ") + from + " → " + to});
    return;
  }
  const auto path_to = [&](const Row& child) {
    if (are_logs) return path + "[" + child.name + "]";
    return path + (path.empty() ? "" : ".") + printed_name(child);
  };
  for (const Row& child : after->children) {
    const Row* earlier = counterpart_in(*before, *after, child);
    if (earlier == nullptr || *earlier != child)
      add_changes(changes, path_to(child), earlier, &child);
  }
  for (const Row& child : before->children) {
    if (counterpart_in(*after, *before, child) == nullptr)
      add_changes(changes, path_to(child), &child, nullptr);
  }
}

}  // namespace

Phrase printed_value(const Row& row) {
  if (row.hint == Hint::group) return "{" + printed_fields(row) + "}";
  if (is_sequence(row)) {
    std::vector<Phrase> elements;
    elements.reserve(row.children.size());
    for (const Row& element : row.children) elements.push_back(printed_value(element));
    return "[" + joined(elements, ", ") + "]";
  }
  if (is_counter(row)) return row.number;
  // The smallest integer stands for the result of reading a register that was never written.
  if (reads_none(row) || row.number == INT64_MIN) return phrase("none");
  if (row.hint == Hint::node && row.number < 0) return phrase("nobody");
  const bool is_word = row.hint == Hint::flag || row.hint == Hint::choice;
  return is_word ? supplied(row.text) : Phrase(row.text);
}

Phrase with_fields(std::string_view name, const Row& content) {
  const Phrase fields = printed_fields(content, AbsentFields::printed);
  return fields.empty() ? supplied(name) : supplied(name) + "(" + fields + ")";
}

Phrase quoted_with_fields(std::string_view name, const Row& content) {
  const Phrase fields = printed_fields(content);
  return phrase("\"{}\"", {supplied(words(name))}) + (fields.empty() ? "" : " (" + fields + ")");
}

std::vector<FieldChange> field_changes(const Row& before, const Row& after) {
  std::vector<FieldChange> changes;
  add_changes(changes, {}, &before, &after);
  return changes;
}

Phrase changed_fields(const Row& before, const Row& after) {
  std::vector<Phrase> texts;
  for (FieldChange& change : field_changes(before, after)) texts.push_back(std::move(change.text));
  return joined(texts, "; ");
}

}  // namespace netsplit
