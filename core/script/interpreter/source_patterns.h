// What a script's tokens suggest about its meaning. These are heuristics for warnings: when in
// doubt, each answers so that no warning is given.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/script/interpreter/source_text.h"

namespace netsplit::script {

// The names that the script gives to a field somewhere, in an object literal or an assignment.
std::set<std::string, std::less<>> written_fields(const SourceText& source);

// The offsets of the comparisons between a field and a node as `world` shows it. They never match.
std::vector<std::size_t> comparisons_with_seen_nodes(const SourceText& source);

// Whether the script sets a timer of this name, or a timer whose name it computes.
bool may_set_timer(const SourceText& source, std::string_view name);

// The offset of a division by a field of this name, or of Object.is() with that field.
std::optional<std::size_t> use_of_zero_sign(const SourceText& source, std::string_view field);

// Whether a statement in the source names this table or column as one that it writes.
bool may_insert_into(const SourceText& source, std::string_view table);
bool may_write_column(const SourceText& source, std::string_view column);

}  // namespace netsplit::script
