#include "ui/analysis/message_label.h"

#include <algorithm>

#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t label_max = 44;  // bytes
constexpr std::size_t named_max = 16;  // of a field's name: a longer one is left out

std::string named(const Row& field, const std::string& value) {
  if (value.empty() || field.name.empty() || field.name.size() > named_max) return value;
  std::string name = field_name(field.name);
  if (name.ends_with(" us")) name.resize(name.size() - 3);  // the value has its own unit
  return name + "=" + value;
}

// A short list in full, a longer one by its number: "3 entries". Of one that is not called in the
// plural (a vector) a number would say nothing.
std::string list_part(const Row& field) {
  constexpr std::size_t full_max = 9;
  if (field.children.empty()) return {};
  const std::string full = field_value(field);
  if (full.size() <= full_max) return named(field, full);
  if (!field.name.ends_with('s')) return {};
  const std::size_t count = field.children.size();
  return std::to_string(count) + " " + field_name(count == 1 ? singular(field.name) : field.name);
}

// A flag that says what came of something ("granted", "serving", "all yes") tells as much when it
// is not so. Any other ("pre", "fresh") is a mark, of which its absence says nothing.
bool is_outcome(std::string_view flag) {
  const std::string_view last = flag.substr(flag.rfind('_') + 1);
  return last.ends_with("ed") || last.ends_with("ing") || last == "done" || last == "success" ||
         last == "yes" || last == "commit";
}

std::string flag_part(const Row& field) {
  if (field.name == "yes") return field_value(field);
  return field.number != 0 || is_outcome(field.name) ? named(field, field_value(field))
                                                     : std::string();
}

std::string part_of(const Row& field, bool dated);

// Of a group within a message the first thing that it says stands for it, with its name: "value=2"
// of a command, "value=none" of an empty one. Of a message `dated` by a term of its own, one within
// tells little. Where all are numbers (a vector clock) each is as telling as the first. The
// message's card tells the rest.
std::string group_part(const Row& field, bool dated) {
  constexpr std::size_t full_max = 14;
  const std::vector<Row>& inner = field.children;
  const bool alike = std::all_of(inner.begin(), inner.end(),
                                 [](const Row& child) { return child.hint == Hint::number; });
  std::string first;
  std::string all;
  for (const Row& child : inner) {
    if (dated && child.hint == Hint::epoch) continue;
    const std::string part = part_of(child, dated);
    if (part.empty()) continue;
    if (first.empty()) first = part;
    all += (all.empty() ? "" : ", ") + part;
  }
  return alike && all.size() <= full_max ? all : first;
}

// What one field adds; nothing when it says nothing: no token, a zero that counts nothing.
std::string part_of(const Row& field, bool dated) {
  switch (field.hint) {
    case Hint::text:
      return field.text.size() > 2 ? named(field, field.text.substr(1, field.text.size() - 2))
                                   : std::string();
    case Hint::node:
      return field.number < 0 ? std::string() : named(field, field.text);
    case Hint::token:
    case Hint::epoch:
    case Hint::log_index:
    case Hint::number:
      return field.number == 0 ? std::string() : named(field, field.text);
    case Hint::time:
      return named(field, with_decimal_sign(without_zeros(field.text)));
    case Hint::flag:
      return flag_part(field);
    case Hint::list:
    case Hint::log:
      return list_part(field);
    case Hint::group:
      return group_part(field, dated);
    default:
      return named(field, field_value(field));
  }
}

}  // namespace

std::string without_zeros(std::string text) {
  const std::size_t point = text.find_first_of(".,");
  if (point == std::string::npos) return text;
  const std::size_t end = std::min(text.find_first_not_of("0123456789", point + 1), text.size());
  const std::size_t last = text.find_last_not_of('0', end - 1);
  const std::size_t kept = last == point ? point : last + 1;
  return text.erase(kept, end - kept);
}

std::string singular(std::string name) {
  if (name.ends_with("ies")) return name.replace(name.size() - 3, 3, "y");
  for (const std::string_view ending : {"sses", "shes", "ches", "xes"}) {
    if (name.ends_with(ending)) return name.substr(0, name.size() - 2);
  }
  return name.substr(0, name.size() - 1);
}

bool is_fencing_token(const Row& field) {
  return field.hint == Hint::token && field.name != "key" && field.name != "nonce";
}

MessageLabel describe_message(std::string_view type, const Row& content) {
  // First what two messages of one name differ in most, a yes or no. Places in a log matter less
  // than what is put there, and of a dated message a second term less than the first.
  MessageLabel label;
  label.name = message_name(type);
  std::vector<std::string>& parts = label.parts;
  const auto date = std::find_if(content.children.begin(), content.children.end(),
                                 [](const Row& field) { return field.hint == Hint::epoch; });
  const bool dated = date != content.children.end();
  const auto rank = [&](const Row& field) {
    if (field.hint == Hint::flag) return 0;
    const bool second = field.hint == Hint::epoch && &field != &*date;
    return second || field.hint == Hint::log_index ? 2 : 1;
  };
  for (const int now : {0, 1, 2}) {
    for (const Row& field : content.children) {
      if (rank(field) != now) continue;
      if (is_fencing_token(field) && label.token == 0) label.token = field.number;
      std::string part = part_of(field, dated);
      const bool said = std::find(parts.begin(), parts.end(), part) != parts.end();
      if (!part.empty() && !said) parts.push_back(std::move(part));
    }
    if (now < 2) label.important = parts.size();
  }
  return label;
}

std::string MessageLabel::text(std::size_t count) const {
  std::string fields;
  std::size_t shown = 0;
  for (; shown < std::min(count, parts.size()); ++shown) {
    if (name.size() + fields.size() + parts[shown].size() + 2 > label_max) break;
    fields += (shown == 0 ? "" : ", ") + parts[shown];
  }
  if (shown == 0) return name;
  if (shown < important) fields += ", \xE2\x80\xA6";
  return name.empty() ? fields : name + "(" + fields + ")";
}

std::string text_to_assign(const Row& field) {
  switch (field.hint) {
    case Hint::flag:
      return field.number != 0 ? "true" : "false";
    case Hint::choice: {
      std::string text = field.text;
      std::replace(text.begin(), text.end(), ' ', '_');
      return text;
    }
    case Hint::text:
      return field.text.size() >= 2 ? field.text.substr(1, field.text.size() - 2) : field.text;
    case Hint::node:
      return field.text;
    case Hint::number:
    case Hint::token:
    case Hint::epoch:
    case Hint::log_index:
      return std::to_string(field.number);
    case Hint::time:
      return format_duration(field.number);
    default:
      return {};
  }
}

std::vector<FieldShown> fields_of(const Row& content) {
  std::vector<FieldShown> fields;
  const auto walk = [&](const auto& self, const Row& group, const std::string& path) -> void {
    for (const Row& child : group.children) {
      const std::string name = path.empty() ? child.name : path + "." + child.name;
      if (child.hint == Hint::group && !child.children.empty()) {
        self(self, child, name);
      } else {
        fields.push_back({name, field_value(child), text_to_assign(child), child.hint});
      }
    }
  };
  walk(walk, content, {});
  return fields;
}

}  // namespace netsplit::ui
