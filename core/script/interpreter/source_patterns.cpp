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

// Whether the string at `i` may be a result, and is no argument or operand of a comparison.
bool is_result(const Tokens& tokens, At i) {
  if (tokens.is(i + 1, {"=", "!"})) return false;
  At before = i - 1;
  while (tokens.is(before, {"("}) &&
         (!tokens.is_word(before - 1) || tokens.is(before - 1, {"return"})))
    --before;
  if (tokens.is(before, {"="})) return !tokens.is(before - 1, {"=", "!"});
  return tokens.is(before, {"&", "|", "?", ":", "+", "return"}) || tokens.is_arrow(before - 1);
}

// Whether the field at `i` is followed by `??`, `?.`, or a comparison with undefined or null.
bool is_tested_for_absence(const Tokens& tokens, At i) {
  if (tokens.is(i + 1, {"?"}) && tokens.is(i + 2, {"?", "."})) return true;
  return tokens.is(i + 1, {"=", "!"}) && tokens.is(i + 2, {"="}) &&
         tokens.is(i + (tokens.is(i + 3, {"="}) ? 4 : 3), {"undefined", "null"});
}

// Constants, functions and methods by name. Names that occur twice have two entries.
std::multimap<std::string_view, TokenRange> definitions_in(const Tokens& tokens) {
  std::multimap<std::string_view, TokenRange> found;
  const Texts keywords = {"const", "function", "class", "export"};
  for (At i = 0; i < tokens.size(); ++i) {
    if (!tokens.is_word(i)) continue;
    if (tokens[i].depth == 0 && tokens.is(i - 1, {"const", "function"})) {
      At end = i;
      while (end < tokens.size() && !tokens.is(end, keywords)) end = tokens.partner(end) + 1;
      found.emplace(tokens[i].text, TokenRange{i + 1, end});
    } else if (tokens[i].depth == 1 && tokens.is(i + 1, {"("})) {
      const At body = tokens.partner(i + 1) + 1;
      if (tokens.is(body, {"{"}))
        found.emplace(tokens[i].text, TokenRange{body, tokens.partner(body)});
    }
  }
  return found;
}

TokenRange definition_of_views(const Tokens& tokens) {
  const auto definitions = definitions_in(tokens);
  for (auto [at, end] = definitions.equal_range("views"); at != end; ++at) {
    if (tokens[at->second.begin - 1].depth == 0) return at->second;
  }
  return {};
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

bool is_changing_call(const Tokens& tokens, At dot) {
  return tokens.is(dot, {"."}) &&
         tokens.is(dot + 1, {"push", "pop", "shift", "unshift", "splice", "sort", "add", "set",
                             "delete", "clear", "append"});
}

// The block or statement that begins at `i`.
TokenRange body_at(const Tokens& tokens, At i) {
  if (tokens.is(i, {"{"})) return {i, tokens.partner(i)};
  At end = i;
  while (end < tokens.size() && !tokens.is(end, {";", "}", ")", "]"}))
    end = tokens.partner(end) + 1;
  return {i, end};
}

// Whether the result of a loop with this body seems to depend on the order of its iterations: the
// body builds a sequence, or keeps the first or last element in a variable.
bool accumulates_in_order(const Tokens& tokens, TokenRange body) {
  bool is_conditional = false;  // as in the search for a maximum
  for (At i = body.begin; i < body.end; ++i) {
    is_conditional = is_conditional || tokens.is(i, {"if"});
    if (tokens.is(i - 1, {"."}) && tokens.is(i, {"push", "unshift"})) {
      const std::string_view list = tokens[i - 2].text;
      At later = body.end;
      while (later < tokens.size() && !(tokens.is(later, {list}) && tokens.is(later + 2, {"sort"})))
        ++later;
      if (later == tokens.size()) return true;
    }
    if (!tokens.is_assignment(i)) continue;
    if (tokens.is(i - 1, {"?", "|"}) && tokens.is_word(i - 3) && !tokens.is(i - 4, {"."}))
      return true;
    if (tokens.is(i - 1, {"+"}) && tokens.is_text(i + 1)) return true;
    const bool copies_variable = tokens.is_word(i - 1) &&
                                 !tokens.is(i - 2, {"const", "let", "."}) &&
                                 tokens.is_word(i + 1) && tokens.is(i + 2, {";", ")", "}"}) &&
                                 !tokens.is(i + 1, {"true", "false", "null"});
    if (copies_variable && !is_conditional) return true;
  }
  return false;
}

bool leaves_loop(const Tokens& tokens, TokenRange body) {
  for (At i = body.begin; i < body.end; ++i) {
    if (tokens.is(i, {"break", "return"})) return true;
  }
  return false;
}

// The number of commas before an item in the same brackets.
int position_of(const Tokens& tokens, At item) {
  int commas = 0;
  for (At i = tokens.parent(item) + 1; i < item; i = tokens.partner(i) + 1)
    commas += tokens.is(i, {","}) ? 1 : 0;
  return commas;
}

// The parameters of all functions and methods, by the function's name and their position.
using FunctionParameters = std::multimap<std::pair<std::string_view, int>, std::string_view>;

FunctionParameters parameters_in(const Tokens& tokens) {
  FunctionParameters found;
  for (At i = 0; i < tokens.size(); ++i) {
    if (!tokens.is_word(i) || tokens.is(i, {"if", "for", "while", "switch", "catch"})) continue;
    At open = i + (tokens.is_assignment(i + 1) ? 2 : 1);
    while (tokens.is(open, {"async", "function"})) ++open;
    if (tokens.is_word(open) && tokens.is_arrow(open + 1))
      found.insert({{tokens[i].text, 0}, tokens[open].text});
    const At close = tokens.partner(open);
    if (!tokens.is(open, {"("}) || !(tokens.is(close + 1, {"{"}) || tokens.is_arrow(close + 1)))
      continue;
    for (At at = open + 1; at < close; at = tokens.partner(at) + 1) {
      if (tokens.is_word(at) && tokens.is(at - 1, {"(", ","}))
        found.insert({{tokens[i].text, position_of(tokens, at)}, tokens[at].text});
    }
  }
  return found;
}

// The callee and the position of an operand that is a whole argument; otherwise no callee.
FunctionParameters::key_type argument_at(const Tokens& tokens, TokenRange operand) {
  const At call = tokens.parent(operand.begin);
  if (!tokens.is(call, {"("}) || !tokens.is_word(call - 1) ||
      !tokens.is(operand.begin - 1, {"(", ","}) || !tokens.is(operand.end, {")", ","}))
    return {};
  return {tokens[call - 1].text, position_of(tokens, operand.begin)};
}

// The field that the variable at `i` gets in `const a = this.b;` or `const { a } = this;`, if any.
std::string_view field_bound_to(const Tokens& tokens, At i) {
  const At pattern_end = tokens.partner(tokens.parent(i));
  if (tokens.is(pattern_end + 1, {"="}) && tokens.is(pattern_end + 2, {"this"}))
    return tokens[i].text;
  if (!tokens.is(i - 1, {"const", "let"}) || !tokens.is(i + 2, {"this"})) return {};
  const At last = operand_after(tokens, i + 2).end - 1;
  return tokens.is_word(last) ? tokens[last].text : std::string_view();
}

// Whether the collection that `operand` names is used as a sequence.
bool is_used_in_order(const Tokens& tokens, TokenRange operand) {
  auto [begin, end] = operand;
  if (tokens.is(end, {"."}) && tokens.is(end + 1, {"keys", "values", "entries"})) {
    end += 4;
    if (tokens.is(end, {"."}) && tokens.is(end + 1, {"next"})) return true;
  }
  const At open = tokens.parent(begin);
  const bool is_spread = tokens.is(open, {"["}) && tokens.is(begin - 1, {"."});
  const bool is_listed = open == begin - 1 && tokens.is(open, {"("}) &&
                         tokens.is(open - 1, {"from", "keys", "values", "entries"});
  if ((is_spread || is_listed) && tokens.is(end, {"]", ")", ","})) {
    begin = is_spread ? open : open - 3;
    end = tokens.partner(open) + 1;
    while (tokens.is(end, {"."}) && tokens.is(end + 1, {"map", "filter"}))
      end = tokens.partner(end + 2) + 1;
    if (tokens.is(end, {"["})) return true;
    if (tokens.is(end, {"."}) && !tokens.is(end + 1, {"forEach"})) {
      return tokens.is(end + 1, {"at", "shift", "pop", "slice", "splice", "join", "find",
                                 "findLast", "findIndex", "indexOf", "reverse"});
    }
    if (tokens.is(begin - 1, {"return"}) && tokens.is(end, {";", "}"})) return true;
  }
  if (tokens.is(end, {"."}) && tokens.is(end + 1, {"forEach"}))
    return accumulates_in_order(tokens, {end + 2, tokens.partner(end + 2)});
  if (tokens.is(end, {".", "["})) return false;
  if (tokens.is(begin - 1, {"="}))
    return tokens.is(begin - 2, {"]"}) &&
           tokens.is(tokens.partner(begin - 2) - 1, {"const", "let"});
  if (tokens.is(begin - 1, {"("})) return tokens.is(begin - 2, {"stringify"});
  if (!tokens.is(begin - 1, {"of", "in"}) || !tokens.is(tokens.parent(begin) - 1, {"for"}) ||
      tokens.is(end, {"("}))
    return false;
  const TokenRange body = body_at(tokens, tokens.partner(tokens.parent(begin)) + 1);
  return leaves_loop(tokens, body) || accumulates_in_order(tokens, body);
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

std::set<std::string, std::less<>> changed_fields(const SourceText& source) {
  const Tokens& tokens = source.tokens();
  const auto is_increment = [&](At i) {
    return tokens.is(i, {"+", "-"}) && tokens.is(i + 1, {tokens[i].text});
  };
  std::set<std::string, std::less<>> names;
  for (At i = 0; i < tokens.size(); ++i) {
    const At call = tokens.parent(tokens.parent(i));
    if (tokens.is_word(i) && tokens.is(i - 1, {"{", ","}) && tokens.is(call - 1, {"assign"}))
      names.emplace(tokens[i].text);
    const bool is_indexed = tokens.is_text(i) && tokens.is(i - 1, {"["}) && tokens.is(i + 1, {"]"});
    if (!is_indexed && !(tokens.is_word(i) && tokens.is(i - 1, {"."}))) continue;
    At next = i + (is_indexed ? 2 : 1);
    while (tokens.is(next, {"["})) next = tokens.partner(next) + 1;
    const bool is_stepped =
        is_increment(next) || is_increment(operand_before(tokens, i + 1).begin - 2);
    const bool is_called = is_changing_call(tokens, next);
    while (tokens.is(next, {"+", "-", "*", "/", "%", "?", "|", "&"})) ++next;
    if (is_stepped || is_called || tokens.is_assignment(next)) names.emplace(tokens[i].text);
  }
  return names;
}

bool may_return_text(const SourceText& function, const SourceText& source) {
  std::vector<std::string_view> named;
  const auto has_text = [&](const Tokens& tokens, TokenRange range) {
    for (At i = range.begin; i < range.end; ++i) {
      if (tokens.is_text(i) && is_result(tokens, i)) return true;
      if (tokens.is(i, {"why", "neverTwo", "String", "join", "stringify", "name", "throw"}))
        return true;
      if (tokens.is_word(i)) named.push_back(tokens[i].text);
    }
    return false;
  };
  const Tokens& own = function.tokens();
  if (has_text(own, {0, own.size()})) return true;
  const Tokens& all = source.tokens();
  auto unseen = definitions_in(all);
  while (!named.empty()) {
    const auto found = unseen.equal_range(named.back());
    named.pop_back();
    for (auto at = found.first; at != found.second; ++at) {
      if (has_text(all, at->second)) return true;
    }
    unseen.erase(found.first, found.second);
  }
  return false;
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

bool is_changed_by_method(const SourceText& source, std::string_view field) {
  const Tokens& tokens = source.tokens();
  for (At i = 0; i < tokens.size(); ++i) {
    if (tokens.is(i - 1, {"."}) && tokens.is(i, {field}) && is_changing_call(tokens, i + 1))
      return true;
  }
  return false;
}

std::map<std::string, std::size_t, std::less<>> uses_of_order(const SourceText& source) {
  const Tokens& tokens = source.tokens();
  const TokenRange views = definition_of_views(tokens);
  std::map<std::string, std::size_t, std::less<>> uses;
  // The fields that each local variable or parameter may hold.
  std::map<std::string_view, std::set<std::string_view>> fields;
  const FunctionParameters parameters = parameters_in(tokens);
  // A helper may be defined before its caller, so each pass follows one more level of calls.
  constexpr int passes = 3;
  for (int pass = 0; pass < passes; ++pass) {
    for (At i = 0; i < tokens.size(); ++i) {
      if (!tokens.is_word(i) || (i >= views.begin && i < views.end)) continue;
      if (tokens[i].depth == 1 && tokens.is(i, {"caption"}) && tokens.is(i + 3, {"{"}))
        i = tokens.partner(i + 3);  // it is only displayed
      // Variables are matched by name, and a property's variable may share a handler's name.
      if (tokens[i].depth == 0 && tokens.is(i, {"always", "eventually", "sometimes", "meters"}) &&
          tokens.is(i + 2, {"{"}))
        i = tokens.partner(i + 2);
      if (const std::string_view field = field_bound_to(tokens, i); !field.empty())
        fields[tokens[i].text].insert(field);
      TokenRange operand = operand_before(tokens, i + 1);
      while (tokens.is(operand.begin, {"."})) ++operand.begin;  // of a spread
      const auto variable = fields.find(tokens[operand.begin].text);
      // A property reads another object's fields, and their order cannot change the run.
      if (!tokens.is(operand.begin, {"this"}) && variable == fields.end()) continue;
      const bool is_member = operand.begin < i || variable == fields.end();
      const std::set<std::string_view> held =
          is_member ? std::set{tokens[i].text} : variable->second;
      const auto [first, last] = parameters.equal_range(argument_at(tokens, operand));
      for (auto at = first; at != last; ++at) fields[at->second].insert(held.begin(), held.end());
      if (!is_used_in_order(tokens, operand)) continue;
      for (const std::string_view field : held) uses.emplace(field, tokens[i].begin);
    }
  }
  return uses;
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
