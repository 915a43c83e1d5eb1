// Reads values as recorded histories write them: extensible data notation (EDN), and JSON, which is
// told from it by the colon after a key. Tags are dropped: `#inst "2031-05-06"` is a text, and a
// record is a map.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace netsplit::check {

struct Datum {
  enum class Kind : std::uint8_t {
    nil,
    boolean,
    integer,
    text,
    keyword,
    word,  // a symbol, a number with a point, or one of more than 63 bits
    list,
    set,
    map
  } kind = Kind::nil;
  std::int64_t integer = 0;
  std::string text;          // of texts, words and keywords, these without their colon
  std::vector<Datum> items;  // of lists and sets; of maps, keys and values in turn
  std::int64_t line = 0;

  // Of a map: what stands under the keyword or, in JSON, the text.
  const Datum* find(std::string_view key) const {
    for (std::size_t i = 0; kind == Kind::map && i + 1 < items.size(); i += 2) {
      if (items[i].is_name() && items[i].text == key) return &items[i + 1];
    }
    return nullptr;
  }
  bool is_name() const { return kind == Kind::keyword || kind == Kind::text; }
  bool is_list_of(std::size_t size) const { return kind == Kind::list && items.size() == size; }
};

// 12, +12, 12N, which Clojure writes for numbers of any size, and 12.0, which spreadsheets do.
std::optional<std::int64_t> whole_number(std::string_view text);

// The whole value, in EDN. Equal values are written alike: sets and maps in one order.
std::string written(const Datum& datum);
// The same cut to a few words, for messages.
std::string shown(const Datum& datum);

// A sentence about a place in a file. What is quoted from the file may hold anything, at any
// length.
Error fault_at(std::string_view where, std::int64_t line, std::string what);
Error no_operations(std::string_view where);

// `text` must outlive it; `where` is the name of the file, for messages, and `line` where the text
// begins in it.
class EdnReader {
 public:
  EdnReader(std::string_view text, std::string_view where, std::int64_t line = 1)
      : text_(text), rest_(text), where_(where), line_(line) {}

  std::int64_t line() const { return line_; }
  std::size_t position() const { return text_.size() - rest_.size(); }
  Error fault(std::int64_t line, std::string what) const {
    return fault_at(where_, line, std::move(what));
  }
  Error fault(std::string what) const { return fault(line_, std::move(what)); }

  // Skips white space, commas, comments and discarded values; false at the end.
  bool more();
  char peek() const { return rest_.front(); }
  // Requires: more().
  void take_one() { take(); }
  std::string_view take_line() {
    const std::string_view line = rest_.substr(0, rest_.find('\n'));
    rest_.remove_prefix(line.size());
    return line;
  }
  // After a map's key: the colon of JSON, where there is one.
  void take_colon();
  // Requires: more() and a tag. `#jepsen.history.Op{…}`: what follows is the value.
  void take_tag();
  bool at_tag() const;
  // Takes a whole number that stands next and ends there; false, and nothing taken, when none does.
  bool take_number(std::int64_t& number);

  // Errors: start with `where:line:`.
  Result<Datum> datum(int depth = 0);
  // The text of the next value, which is only checked for its brackets.
  Result<std::string_view> datum_text();

 private:
  char take();
  Result<Datum> collection(Datum made, int depth);
  Result<Datum> quoted(Datum made);
  Result<Datum> atom(Datum made);
  bool take_quoted();
  std::string_view take_atom();

  std::string_view text_;
  std::string_view rest_;
  std::string_view where_;
  std::int64_t line_ = 1;
  int discarding_ = 0;  // how many `#_` deep
};

}  // namespace netsplit::check
