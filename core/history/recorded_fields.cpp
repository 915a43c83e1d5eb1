#include "core/history/recorded_fields.h"

#include <array>

#include "core/base/lists.h"
#include "core/base/spelling.h"

namespace netsplit::check {
namespace {

struct KnownField {
  std::string_view name;
  std::string_view RecordedFields::*member;  // null if the field has no bearing on a verdict
  bool is_standard = true;
};

constexpr std::array<KnownField, 14> known_fields{{
    {"process", &RecordedFields::process},
    {"type", &RecordedFields::type},
    {"f", &RecordedFields::function},
    {"value", &RecordedFields::value},
    {"time", &RecordedFields::time},
    {"index", &RecordedFields::index},
    {"key", &RecordedFields::key},
    {"error", &RecordedFields::error},
    {"final?", &RecordedFields::final},
    {"final", &RecordedFields::final},
    {"history", &RecordedFields::history},
    {"timestamp", &RecordedFields::time, false},
    {"node", nullptr},
    {"exception", nullptr},
}};

bool has_standard_name(const WrittenField& field) {
  const KnownField* known = find_named(known_fields, field.name);
  return known != nullptr && known->is_standard;
}

void add_field(RecordedFields& fields, const WrittenField& field, const KnownField* known) {
  if (known != nullptr && known->member == nullptr) return;
  if (known != nullptr && (fields.*known->member).empty()) {
    fields.*known->member = field.value;
    if (known->member == &RecordedFields::history) fields.history_line = field.line;
  } else if (field.value != "nil" && field.value != "null") {
    fields.ignored.push_back(field.name);
  }
}

}  // namespace

RecordedFields sort_fields(const std::vector<WrittenField>& written) {
  RecordedFields fields;
  // Of two fields with the very same name, the later one counts, as in JSON.
  for (auto field = written.rbegin(); field != written.rend(); ++field) {
    if (has_standard_name(*field)) add_field(fields, *field, find_named(known_fields, field->name));
  }
  for (const WrittenField& field : written) {
    if (!has_standard_name(field))
      add_field(fields, field, find_named(known_fields, lower_case(field.name)));
  }
  return fields;
}

}  // namespace netsplit::check
