#include "core/history/history_format.h"

#include <algorithm>
#include <vector>

#include "core/base/spelling.h"
#include "core/history/csv.h"
#include "core/history/edn.h"
#include "core/history/log_line.h"

namespace netsplit::check {
namespace {

// How much of a map is looked at to find out whether it is an operation.
constexpr std::size_t looked_at_max = 4'096;

// What the first map after brackets and tags is; none when it is no operation. `of_client`: it is
// not of one who breaks things.
std::optional<Format> format_of_maps(std::string_view text, bool& of_client) {
  EdnReader reader(text.substr(0, looked_at_max), {});
  while (reader.more() && (reader.at_tag() || reader.peek() == '[' || reader.peek() == '(')) {
    if (reader.at_tag()) {
      reader.take_tag();
    } else {
      reader.take_one();
    }
  }
  if (!reader.more() || reader.peek() != '{') return std::nullopt;
  reader.take_one();
  std::vector<std::string> keys;
  bool typed = false;
  while (reader.more() && reader.peek() != '}') {
    const Result<std::string_view> key = reader.datum_text();
    if (!key) break;
    keys.push_back(lower_case(name_in(key.value())));
    reader.take_colon();
    const Result<std::string_view> value = reader.datum_text();
    if (!value) break;
    if (keys.back() == "process") of_client = !value.value().starts_with(':');
    if (keys.back() == "type") typed = is_type(lower_case(name_in(value.value())));
  }
  const bool cut = text.size() > looked_at_max && !(reader.more() && reader.peek() == '}');
  const auto has = [&](std::string_view name) { return std::ranges::contains(keys, name); };
  if (has("input") && has("clientid") && !has("process")) return Format::etcd;
  if (has("history") || (has("process") && has("type"))) return Format::maps;
  if (typed && has("value") && !has("f")) return Format::maps;
  if (cut && has("type") && (has("f") || has("value"))) return Format::maps;
  return std::nullopt;
}

}  // namespace

std::optional<Beginning> beginning_of(std::string_view text) {
  std::int64_t line = 1;
  char separator = ',';
  // A log's settings may plan what is to be broken, in maps that look the same.
  std::optional<Beginning> fault;
  for (std::size_t at = 0; at < text.size(); ++line) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    const std::string_view one = text.substr(at, end - at);
    const std::size_t first = one.find_first_not_of(" \t\r,");
    if (first != std::string_view::npos && one[first] != ';') {
      if (operation_in(one)) return Beginning{Format::log, at, line};
      if (std::string_view("{[(#").contains(one[first])) {
        bool of_client = true;
        const std::optional<Format> format = format_of_maps(text.substr(at + first), of_client);
        if (format && of_client) return fault ? *fault : Beginning{*format, at + first, line};
        if (format && !fault) fault = Beginning{*format, at + first, line};
      }
      if (!csv_header(one.substr(0, looked_at_max), separator).empty())
        return Beginning{Format::csv, at, line};
    }
    at = end + 1;
  }
  return fault;
}

std::string neighbour_of_history(std::string_view text) {
  EdnReader reader(text, {});
  if (!reader.more() || reader.peek() != '{') return {};
  reader.take_one();
  std::string what;
  while (reader.more() && reader.peek() != '}') {
    const Result<std::string_view> key = reader.datum_text();
    if (!key) return {};
    const std::string name = lower_case(name_in(key.value()));
    if (name == "process" || name == "history" || name == "input") return {};
    if (name == "valid?") what = "results";
    if (what.empty() && (name == "generator" || name == "nodes")) what = "settings";
    reader.take_colon();
    if (!reader.datum_text()) return {};
  }
  if (!reader.more()) return {};
  reader.take_one();
  return reader.more() ? "" : what;
}

Error unknown_kind(std::string_view text, std::string_view where) {
  const std::size_t first = text.find_first_not_of(" \t\r\n,");
  if (first == std::string_view::npos) return no_operations(where);
  const std::int64_t line =
      1 + std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(first), '\n');
  if (text.starts_with("JEPSEN")) {
    return fault_at(where, 1,
                    "Jepsen's binary format is not supported; use history.edn, history.txt or "
                    "jepsen.log from the same directory");
  }
  if (text.contains('\0'))
    return fault_at(where, 1, "this is a binary file; expected a recorded history");
  const std::string found(text.substr(
      first, std::min<std::size_t>(std::min(text.find('\n', first), text.size()) - first, 60)));
  return fault_at(where, line,
                  "unrecognized history format, starting at \"" + found +
                      "\"; expected lines such as {:process 0, :type :invoke, :f "
                      ":write, :value 3} or 0 :invoke :write 3, or a table with the "
                      "columns process, type, f and value");
}

std::string_view name_in(std::string_view text) {
  if (text.size() >= 2 && text.front() == '"') text = text.substr(1, text.size() - 2);
  if (text.starts_with(':')) text.remove_prefix(1);
  return text;
}

bool is_type(std::string_view name) {
  return name == "invoke" || name == "ok" || name == "fail" || name == "info";
}

}  // namespace netsplit::check
