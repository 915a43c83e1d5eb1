// Translates English text into the window's language, from the catalogues in ui/text/german. Text
// without a translation, such as a user's own, stays as it is.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/inspect.h"
#include "core/base/phrase.h"
#include "core/base/translatable.h"
#include "core/library/glossary.h"
#include "core/scenario/scenario.h"

namespace netsplit::ui {

// A label of the interface: t("Play"), or t(is_down ? "Restart {}" : "Crash {}", {name}). Write the
// English as a literal, because tests/ui/phrases_test.cpp reads it from the sources and looks for
// it in ui/text/german/phrases.json.
std::string_view t(const char* english);
std::string t(const char* english, std::vector<Phrase> arguments);

// A text of the scenario; its own experiment's translation comes first. Valid as long as `text`.
std::string_view translated(const Scenario& scenario, std::string_view text);

// A text of a protocol, or a name of the library: of a chapter, a topic.
std::string_view translated(std::string_view text);

// A glossary entry; ui/text/german/glossary.json.
GlossaryEntry translated(const GlossaryEntry& entry);

// The eight hexadecimal digits that end the key of a lesson's or a definition's translation: a hash
// of the English text. A translation of an earlier wording has other digits and is not used.
std::string fingerprint(std::string_view english);

// A witness that is only a string, such as a script's. It is matched against the patterns of
// ui/text/german/reasons.json, and then against the sentences of witness_phrases.json.
std::string translated_reason(std::string_view reason);

// What a node believes, as it stands below it; captions.json.
std::string translated_caption(std::string_view caption);

// A title, a label or a cell of a data view; views.json.
std::string translated_view_text(std::string_view text);

// ui/text/german/*phrases.json has the German for each format string.
// It is a template so that a call with a string, which converts to a Phrase, stays unambiguous.
template <std::same_as<Phrase> Text>
std::string translated(const Text& phrase);

// A client's operation or its result, as a protocol describes it; operations.json.
std::string translated_operation(std::string_view text);

// A field of a node or a message by its path, as words; fields.json.
std::string field_name(std::string_view path);

// "AppendEntries", "Antwort": a type of messages; fields.json.
std::string message_name(std::string_view type);

// What a field holds, for a person.
std::string field_value(const Row& field);

// A name of a protocol, as words: "lease_over" is "lease over".
std::string translated_name(std::string_view name);

// A meter's name; the engine's own are translated.
std::string meter_name(std::string_view name);

// Whether the window's language has its translations.
bool has_translations();

// Those of a page, which fetches them. They are as cmake/embed_files.cmake writes them.
// Only the first call has an effect, so that translated text stays valid.
void take_translations(std::string text);

// Those that a program carries; of a page none.
std::string_view embedded_german();

}  // namespace netsplit::ui
