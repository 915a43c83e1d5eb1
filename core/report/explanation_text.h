// An explanation as a Mermaid sequence diagram, and as Markdown for an issue or a design document.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/explain/explanation.h"

namespace netsplit {

// Turns a phrase into the reader's language.
using PhraseWriter = std::function<std::string(const Phrase&)>;

// "no_stale_write is violated", or that the run has no violation.
Phrase explanation_verdict(const Explanation& explanation);

std::string mermaid_text(const Explanation& explanation,
                         const PhraseWriter& write = &Phrase::english);

// The headline, the faults, the steps, the diagram, the code and the share link. `link` may be
// empty.
std::string markdown_text(const Explanation& explanation, std::string_view title,
                          std::string_view link, const PhraseWriter& write = &Phrase::english);

// The text on one line, so that Markdown shows every character as it is.
std::string markdown_escaped(std::string_view text);

}  // namespace netsplit
