#include "ui/text/translation.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "ui/text/plain_names.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

using Phrases = std::unordered_map<std::string_view, std::string_view>;

// English with {} for a value, and German with {1} for the first of them, or {1*} where that is to
// be translated too. The first pattern that fits is meant.
using Patterns = std::vector<std::pair<std::string_view, std::string_view>>;

constexpr char file_mark = '\x1e';  // before each file: its name, then a line for each text
constexpr std::string_view of_protocols = "protocols";
constexpr std::string_view of_fields = "fields";
constexpr std::string_view of_glossary = "glossary";
constexpr std::string_view of_witnesses = "witness_phrases";

struct Translations {
  std::string fetched;
  std::unordered_map<std::string_view, Phrases> lessons;  // by experiment, then by fingerprint
  Phrases any_lesson;  // by fingerprint, for copies of experiments
  Phrases glossary;
  Phrases formats;    // of phrases
  Phrases protocols;  // and topics
  Phrases fields;     // what they hold, and types of messages
  Patterns captions;
  Patterns reasons;
  Patterns witnesses;  // the whole sentences among the formats of witness_phrases.json
  Patterns operations;
  Patterns views;
};

struct PatternFile {
  std::string_view name;
  Patterns Translations::*patterns;
};
constexpr std::array<PatternFile, 4> pattern_files{{{"captions", &Translations::captions},
                                                    {"reasons", &Translations::reasons},
                                                    {"operations", &Translations::operations},
                                                    {"views", &Translations::views}}};

// Null for a file of whole texts.
Patterns* patterns_of(Translations& all, std::string_view file) {
  for (const PatternFile& each : pattern_files) {
    if (each.name == file) return &(all.*each.patterns);
  }
  return nullptr;
}

// A key is "3.text 9f3a21c4": the place in the lesson, and the fingerprint of the English.
void take_lesson(Translations& all, std::string_view id, const Phrases& texts) {
  Phrases& lesson = all.lessons[id];
  for (const auto& [key, german] : texts) {
    const std::string_view digits = key.substr(key.rfind(' ') + 1);
    lesson.emplace(digits, german);
    all.any_lesson.emplace(digits, german);
  }
}

void read_file(Translations& all, std::string_view file) {
  const std::string_view name = file.substr(0, file.find('\n'));
  file.remove_prefix(std::min(name.size() + 1, file.size()));
  Patterns* patterns = patterns_of(all, name);
  Phrases texts;
  while (!file.empty()) {
    const std::string_view line = file.substr(0, file.find('\n'));
    file.remove_prefix(std::min(line.size() + 1, file.size()));
    const std::size_t tab = line.find('\t');
    if (tab == line.npos) continue;
    const std::string_view english = line.substr(0, tab);
    const std::string_view german = line.substr(tab + 1);
    if (patterns != nullptr)
      patterns->emplace_back(english, german);
    else
      texts.emplace(english, german);
    if (name == of_witnesses && english.ends_with('.')) all.witnesses.emplace_back(english, german);
  }
  if (name == of_protocols)
    all.protocols = std::move(texts);
  else if (name == of_fields)
    all.fields = std::move(texts);
  else if (name == of_glossary)
    all.glossary = std::move(texts);
  else if (name.ends_with("phrases"))
    all.formats.merge(texts);
  else if (patterns == nullptr)
    take_lesson(all, name, texts);
}

void read_files(Translations& all, std::string_view text) {
  while (text.starts_with(file_mark)) {
    text.remove_prefix(1);
    const std::string_view file = text.substr(0, text.find(file_mark));
    text.remove_prefix(file.size());
    read_file(all, file);
  }
}

Translations& german_ones() {
  static Translations all = [] {
    Translations made;
    read_files(made, embedded_german());
    return made;
  }();
  return all;
}

// Null where the text is not.
const std::string_view* find_phrase(const Phrases& texts, std::string_view text) {
  const auto found = texts.find(text);
  return found == texts.end() ? nullptr : &found->second;
}

std::string_view find_in_all(const Translations& all, std::string_view text) {
  if (const auto* found = find_phrase(all.protocols, text)) return *found;
  const auto* found = find_phrase(all.any_lesson, fingerprint(text));
  return found == nullptr ? text : *found;
}

// What stands in `text` where the pattern has {}; nothing when it does not fit.
std::optional<std::vector<std::string_view>> values_in(std::string_view text,
                                                       std::string_view pattern) {
  std::vector<std::string_view> values;
  for (bool first = true;; first = false) {
    const std::size_t gap = pattern.find("{}");
    const std::string_view words = pattern.substr(0, gap);
    const bool last = gap == pattern.npos;
    const std::size_t at = first  ? (text.starts_with(words) ? 0 : text.npos)
                           : last ? (text.ends_with(words) ? text.size() - words.size() : text.npos)
                                  : text.find(words, 1);
    if (at == text.npos || (first && last && text != words)) return std::nullopt;
    if (!first) values.push_back(text.substr(0, at));
    if (last) return values;
    text.remove_prefix(at + words.size());
    pattern.remove_prefix(gap + 2);
  }
}

// A name of a protocol, also where it is written as words: "no_stale_write", "no stale write".
const std::string_view* find_name(std::string_view name) {
  std::string joined(name);
  std::replace(joined.begin(), joined.end(), ' ', '_');
  const Translations& all = german_ones();
  for (const Phrases* names : {&all.protocols, &all.fields}) {
    if (const auto* found = find_phrase(*names, name)) return found;
    if (const auto* found = find_phrase(*names, joined)) return found;
  }
  return nullptr;
}

using Tables = std::initializer_list<const Patterns*>;

// `parts` translate what is marked in a pattern of `tables`.
std::string by_patterns(Tables tables, Tables parts, std::string_view text);

std::string with_values(Tables parts, std::string_view pattern,
                        const std::vector<std::string_view>& values) {
  std::string text;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    const std::string_view rest = pattern.substr(i);
    const bool plain = rest.size() > 2 && rest[0] == '{' && rest[2] == '}';
    const bool part = rest.size() > 3 && rest[0] == '{' && rest.substr(2, 2) == "*}";
    const auto index = plain || part ? static_cast<std::size_t>(rest[1] - '1') : values.size();
    if (index >= values.size()) {
      text += rest[0];
      continue;
    }
    text += part ? by_patterns(parts, parts, values[index])
                 : with_decimal_sign(std::string(values[index]));
    i += part ? 3 : 2;
  }
  return text;
}

// What no pattern fits is a name, or stays as it is. A sentence within another has no full stop.
std::string by_patterns(Tables tables, Tables parts, std::string_view text) {
  const auto fitting = [&](std::string_view pattern) {
    const bool within = pattern.ends_with('.') && !text.ends_with('.');
    return within ? pattern.substr(0, pattern.size() - 1) : pattern;
  };
  for (const Patterns* patterns : tables) {
    for (const auto& [english, german] : *patterns) {
      if (const auto values = values_in(text, fitting(english)))
        return with_values(parts, fitting(german), *values);
    }
  }
  const auto* name = find_name(text);
  return name == nullptr ? with_decimal_sign(std::string(text)) : std::string(*name);
}

// A protocol's own words: a name, a description, a witness or an operation.
std::string supplied_in_german(const std::string& text) {
  const Translations& all = german_ones();
  if (const auto* field = find_phrase(all.fields, text)) return std::string(*field);
  if (const auto* name = find_name(text)) return std::string(*name);
  if (const auto* duration = find_phrase(all.fields, text + "_us")) return std::string(*duration);
  if (const auto* told = find_phrase(all.any_lesson, fingerprint(text))) return std::string(*told);
  std::string reason = translated_reason(text);
  return reason != with_decimal_sign(text) ? reason : translated_operation(text);
}

// A value that a field holds by itself; what is not there is nothing to a group's text.
std::string value_in_german(const Row& field) {
  switch (field.hint) {
    case Hint::time:
      return with_decimal_sign(field.text);
    case Hint::node:
    case Hint::lock:
      if (field.number > 0 || (field.number == 0 && field.hint == Hint::node)) return field.text;
      break;
    case Hint::text:
      return field.text;
    default:
      break;
  }
  const Phrases& names = german_ones().fields;
  std::string joined = field.text;
  std::replace(joined.begin(), joined.end(), ' ', '_');
  const auto* found = find_phrase(names, joined);
  return found == nullptr ? field.text : std::string(*found);
}

Row with_german_values(Row field) {
  for (Row& child : field.children) child = with_german_values(std::move(child));
  if (field.children.empty() && field.text != "none") field.text = value_in_german(field);
  return field;
}

}  // namespace

std::string_view t(const char* english) {
  if (language() == Language::english) return english;
  const auto* german = find_phrase(german_ones().formats, english);
  return german == nullptr ? english : *german;
}

std::string t(const char* english, std::vector<Phrase> arguments) {
  return translated(Phrase(Phrase::Kind::formatted, english, std::move(arguments)));
}

std::string_view translated(const Scenario& scenario, std::string_view text) {
  if (language() == Language::english || text.empty()) return text;
  const Translations& all = german_ones();
  if (const auto own = all.lessons.find(scenario.id); own != all.lessons.end()) {
    if (const auto* found = find_phrase(own->second, fingerprint(text))) return *found;
  }
  return find_in_all(all, text);
}

GlossaryEntry translated(const GlossaryEntry& entry) {
  if (language() == Language::english) return entry;
  const Phrases& all = german_ones().glossary;
  const auto* forms = find_phrase(all, entry.term);  // the headword comes first
  const auto* definition =
      find_phrase(all, std::string(entry.term) + ".definition " + fingerprint(entry.definition));
  if (forms == nullptr) return entry;
  return {forms->substr(0, forms->find('|')), *forms,
          definition == nullptr ? entry.definition : *definition};
}

// FNV-1a, 32 bits.
std::string fingerprint(std::string_view english) {
  std::uint32_t hash = 2166136261u;
  for (const char c : english) hash = (hash ^ static_cast<unsigned char>(c)) * 16777619u;
  std::string digits(8, '0');
  for (std::size_t i = digits.size(); i > 0; --i, hash >>= 4)
    digits[i - 1] = "0123456789abcdef"[hash & 15];
  return digits;
}

std::string_view translated(std::string_view text) {
  if (language() == Language::english || text.empty()) return text;
  return find_in_all(german_ones(), text);
}

std::string translated_reason(std::string_view reason) {
  if (language() == Language::english) return std::string(reason);
  const Translations& all = german_ones();
  return by_patterns({&all.reasons, &all.witnesses}, {}, reason);
}

std::string translated_caption(std::string_view caption) {
  if (language() == Language::english || caption.empty()) return std::string(caption);
  const Translations& all = german_ones();
  return by_patterns({&all.captions}, {&all.captions}, caption);
}

std::string translated_view_text(std::string_view text) {
  if (language() == Language::english || text.empty()) return std::string(text);
  const Translations& all = german_ones();
  return by_patterns({&all.views}, {&all.views}, text);
}

template <std::same_as<Phrase> Text>
std::string translated(const Text& phrase) {
  const std::string& text = phrase.text();
  if (phrase.kind() == Phrase::Kind::verbatim) return with_decimal_sign(text);
  if (phrase.kind() == Phrase::Kind::count) return with_grouped_numbers(text);
  const bool english = language() == Language::english;
  if (phrase.kind() == Phrase::Kind::supplied) return english ? text : supplied_in_german(text);
  std::vector<Phrase> arguments;
  arguments.reserve(phrase.arguments().size());
  for (const Phrase& argument : phrase.arguments()) arguments.emplace_back(translated(argument));
  const auto* german = english ? nullptr : find_phrase(german_ones().formats, text);
  if (german == nullptr) return Phrase(phrase.kind(), text, std::move(arguments)).english();
  std::vector<std::string_view> values;
  values.reserve(arguments.size());
  for (const Phrase& argument : arguments) values.emplace_back(argument.text());
  return with_values({}, *german, values);
}
template std::string translated(const Phrase& phrase);

std::string translated_operation(std::string_view text) {
  if (language() == Language::english || text.empty()) return std::string(text);
  const Translations& all = german_ones();
  return by_patterns({&all.operations}, {&all.operations}, text);
}

std::string field_name(std::string_view path) {
  if (language() == Language::english) return plain_name(path);
  std::string name;
  while (!path.empty()) {
    const std::string_view part = path.substr(0, path.find('.'));
    const auto* found = find_phrase(german_ones().fields, part);
    name += (name.empty() ? "" : ".") + (found == nullptr ? words(part) : std::string(*found));
    path.remove_prefix(std::min(part.size() + 1, path.size()));
  }
  return name;
}

std::string message_name(std::string_view type) {
  const bool english = language() == Language::english;
  const auto* found = english ? nullptr : find_phrase(german_ones().fields, type);
  return std::string(found == nullptr ? type : *found);
}

std::string field_value(const Row& field) {
  if (language() == Language::english) return field.children.empty() ? field.text : brief(field);
  return field.children.empty() ? value_in_german(field) : brief(with_german_values(field));
}

std::string translated_name(std::string_view name) {
  if (language() == Language::english) return plain_name(name);
  const auto* found = find_phrase(german_ones().protocols, name);
  if (found == nullptr) found = find_phrase(german_ones().fields, name);  // a node's state
  return found == nullptr ? with_decimal_sign(words(name)) : std::string(*found);
}

std::string meter_name(std::string_view name) {
  const std::array<std::pair<std::string_view, std::string_view>, 15> own{{
      {"sent", t("sent")},
      {"delivered", t("delivered")},
      {"lost", t("lost")},
      {"duplicated", t("duplicated")},
      {"bytes", t("bytes")},
      {"nanocents", t("cost")},
      {"operations_ok", t("operations ok")},
      {"operations_failed", t("operations failed")},
      {"operations_unknown", t("operations unknown")},
      {"operations_pending", t("operations pending")},
      {"latency_mean", t("mean latency")},
      {"latency_max", t("maximum latency")},
      {"message_delays", t("message delays")},
      {"unavailable", t("unavailable")},
      {"violations", t("violations")},
  }};
  for (const auto& [meter, text] : own) {
    if (meter == name) return std::string(text);
  }
  return translated_name(name);
}

bool has_translations() {
  return language() == Language::english || !german_ones().protocols.empty();
}

void take_translations(std::string text) {
  Translations& all = german_ones();
  if (!all.protocols.empty()) return;
  all.fetched = std::move(text);
  read_files(all, all.fetched);
}

}  // namespace netsplit::ui
