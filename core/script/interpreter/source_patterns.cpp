#include "core/script/interpreter/source_patterns.h"

#include <algorithm>
#include <map>
#include <string_view>

namespace netsplit::script {
namespace {

using At = TokenIndex;
using Tokens = SourceTokens;
using Texts = SourceTokens::Texts;

struct TokenRange {
  At begin = 0;
  At end = 0;
};

// Whether the braces that open at `open` take an object apart instead of making one.
bool is_destructuring(const Tokens& tokens, At open) {
  for (; tokens.is(open, {"{", "["}); open = tokens.parent(open)) {
    const At after = tokens.partner(open) + 1;
    if (tokens.is_assignment(after) || tokens.is(after, {"of"})) return true;
    if (!tokens.is(open - 1, {"(", "[", ",", ":"})) return false;
  }
  if (!tokens.is(open, {"("}) || tokens.is(open - 1, {"if", "while", "for", "switch"}))
    return false;
  const At after = tokens.partner(open) + 1;
  return tokens.is(after, {"{"}) || tokens.is_arrow(after);
}

// Whether the field at `i` is followed by `??`, `?.`, or a comparison with undefined or null.
bool is_tested_for_absence(const Tokens& tokens, At i) {
  if (tokens.is(i + 1, {"?"}) && tokens.is(i + 2, {"?", "."})) return true;
  return tokens.is(i + 1, {"=", "!"}) && tokens.is(i + 2, {"="}) &&
         tokens.is(i + (tokens.is(i + 3, {"="}) ? 4 : 3), {"undefined", "null"});
}

// The position at which `after(duration, NAME)` or `onTimeout: NAME` has the name; otherwise -1.
At timer_name_after(const Tokens& tokens, At i) {
  if (tokens.is(i, {"onTimeout"})) return i + 2;
  if (!tokens.is(i, {"after"}) || !tokens.is(i + 1, {"("})) return -1;
  At comma = i + 2;
  while (comma < tokens.partner(i + 1) && !tokens.is(comma, {","}))
    comma = std::max(comma, tokens.partner(comma)) + 1;
  return comma + 1;
}

// Finds the expressions whose value is a node as `world` shows it.
class SeenNodes {
 public:
  explicit SeenNodes(const Tokens& tokens) : tokens_(tokens) {
    for (At i = 0; i < tokens.size(); ++i) {
      if (tokens.is_word(i) && tokens.is(i + 1, {"."}) &&
          tokens.is(i + 2, {"send", "self", "after", "others"}))
        contexts_.insert(tokens[i].text);
    }
    for (At i = 0; i < tokens.size(); ++i) note_variable(i);
  }

  bool has(TokenRange operand) const {
    if (end_of_call(operand.begin, {"first", "node"}) == operand.end) return true;
    if (operand.end != operand.begin + 1 || !tokens_.is_word(operand.begin)) return false;
    const auto named = variables_.equal_range(tokens_[operand.begin].text);
    return std::any_of(named.first, named.second, [&](const auto& variable) {
      return operand.begin > variable.second.begin && operand.begin < variable.second.end;
    });
  }

 private:
  // The position after `world.METHOD(…)` when that begins at `i`; otherwise -1.
  At end_of_call(At i, Texts methods) const {
    const bool fits = tokens_.is_word(i) && !contexts_.contains(tokens_[i].text) &&
                      tokens_.is(i + 1, {"."}) && tokens_.is(i + 2, methods) &&
                      tokens_.is(i + 3, {"("});
    return fits ? tokens_.partner(i + 3) + 1 : -1;
  }

  At end_of_statement(At i) const {
    if (tokens_.is(i, {"{"})) return tokens_.partner(i);
    while (i < tokens_.size() && !tokens_.is(i, {";", "}"})) {
      const bool is_block = tokens_.is(i, {"{"}) && tokens_.is(i - 1, {")"});
      i = tokens_.partner(i) + 1;
      if (is_block) break;
    }
    return i;
  }

  void note_variable(At i) {
    const auto add = [&](At name, At end) {
      if (tokens_.is_word(name)) variables_.emplace(tokens_[name].text, TokenRange{name, end});
    };
    if (tokens_.is(end_of_call(i, {"first", "node"}), {";"}) && tokens_.is(i - 1, {"="}) &&
        tokens_.is(i - 3, {"const"}))
      add(i - 2, tokens_.partner(tokens_.parent(i)));
    const At after = end_of_call(i, {"all"});
    if (tokens_.is(after, {")"}) && tokens_.is(i - 1, {"of"}))
      add(i - 2, end_of_statement(after + 1));
    if (tokens_.is(after, {"."}) && tokens_.is(after + 2, {"("}) &&
        tokens_.is(after + 1, {"some", "every", "find", "filter", "map", "forEach"}))
      add(after + (tokens_.is(after + 3, {"("}) ? 4 : 3), tokens_.partner(after + 2));
  }

  const Tokens& tokens_;
  std::set<std::string_view> contexts_{"ctx", "this"};
  std::multimap<std::string_view, TokenRange> variables_;
};

// Operands are chains such as `world.first(Server)?.disk.owner`.
TokenRange operand_before(const Tokens& tokens, At end) {
  At i = end - 1;
  for (;;) {
    while (tokens.is(i, {")", "]"})) i = tokens.partner(i) - 1;
    if (!tokens.is_word(i)) return {i + 1, end};
    if (!tokens.is(i - 1, {"."})) return {i, end};
    i -= tokens.is(i - 2, {"?"}) ? 3 : 2;
  }
}

TokenRange operand_after(const Tokens& tokens, At begin) {
  At i = begin;
  while (tokens.is_word(i)) {
    ++i;
    while (tokens.is(i, {"(", "["})) i = tokens.partner(i) + 1;
    if (tokens.is(i, {"?"}) && tokens.is(i + 1, {"."})) ++i;
    if (!tokens.is(i, {"."})) break;
    ++i;
  }
  return {begin, i};
}

}  // namespace

std::set<std::string, std::less<>> written_fields(const SourceText& source) {
  const Tokens& tokens = source.tokens();
  std::set<std::string, std::less<>> names;
  for (At i = 0; i < tokens.size(); ++i) {
    if (!tokens.is_word(i) && !tokens.is_text(i)) continue;
    const bool is_assigned = tokens.is_assignment(i + 1) && !tokens.is(i - 1, {"const", "let"});
    const bool is_key = tokens.is(tokens.parent(i), {"{"}) && tokens.is(i - 1, {"{", ","}) &&
                        tokens.is(i + 1, {":", ",", "}"}) &&
                        !is_destructuring(tokens, tokens.parent(i));
    if (is_assigned || is_key || tokens.is_text(i) || is_tested_for_absence(tokens, i))
      names.emplace(tokens[i].text);
  }
  return names;
}

std::vector<std::size_t> comparisons_with_seen_nodes(const SourceText& source) {
  const Tokens& tokens = source.tokens();
  const SeenNodes seen(tokens);
  const auto is_field = [&](TokenRange operand) {
    return operand.end - operand.begin >= 3 && tokens.is_word(operand.end - 1);
  };
  std::vector<std::size_t> offsets;
  for (At i = 0; i < tokens.size(); ++i) {
    if (!tokens.is(i, {"=", "!"}) || !tokens.is(i + 1, {"="}) || tokens.is(i - 1, {"=", "!"}))
      continue;
    const TokenRange left = operand_before(tokens, i);
    const TokenRange right = operand_after(tokens, i + (tokens.is(i + 2, {"="}) ? 3 : 2));
    if ((is_field(left) && seen.has(right)) || (is_field(right) && seen.has(left)))
      offsets.push_back(tokens[i].begin);
  }
  return offsets;
}

bool may_set_timer(const SourceText& source, std::string_view name) {
  const Tokens& tokens = source.tokens();
  for (At i = 0; i < tokens.size(); ++i) {
    const At given = timer_name_after(tokens, i);
    if (given < 0) continue;
    const bool is_literal = tokens.is_string(given) && tokens.is(given + 1, {",", ")", "}"});
    if (!is_literal || tokens[given].text == name) return true;
  }
  return false;
}

std::optional<std::size_t> use_of_zero_sign(const SourceText& source, std::string_view field) {
  const Tokens& tokens = source.tokens();
  for (At i = 0; i < tokens.size(); ++i) {
    if (!tokens.is(i - 1, {"."}) || !tokens.is(i, {field})) continue;
    const At begin = operand_before(tokens, i + 1).begin;
    if (tokens.is(begin - 1, {"/"}) || tokens.is(tokens.parent(i) - 1, {"is"}))
      return tokens[i].begin;
  }
  return std::nullopt;
}

bool may_insert_into(const SourceText& source, std::string_view table) {
  const Tokens& tokens = source.tokens();
  for (At i = 0; i < tokens.size(); ++i) {
    if (tokens.is(i - 2, {"insert"}) && tokens.is_string(i) && tokens[i].text == table) return true;
  }
  return false;
}

bool may_write_column(const SourceText& source, std::string_view column) {
  const Tokens& tokens = source.tokens();
  for (At i = 0; i < tokens.size(); ++i) {
    if (tokens[i].text != column || !tokens.is(i - 1, {"{", ","})) continue;
    const At object = tokens.parent(i);
    const At call = tokens.parent(object);
    int argument = 0;
    for (At at = call + 1; at < object; ++at) {
      if (tokens.parent(at) == call && tokens.is(at, {","})) ++argument;
    }
    if (tokens.is(call - 1, {"insert"}) || (tokens.is(call - 1, {"update"}) && argument == 2))
      return true;
  }
  return false;
}

}  // namespace netsplit::script
