#include "core/report/explanation_text.h"

#include <algorithm>
#include <array>
#include <vector>

namespace netsplit {
namespace {

bool is_plain_character(char c, std::string_view punctuation) {
  return static_cast<unsigned char>(c) >= 0x80 || (c >= '0' && c <= '9') ||
         (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
         punctuation.find(c) != std::string_view::npos;
}

bool is_control_character(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }

// Mermaid reads "#59;" as the character 59. A colon is escaped only after "wrap", which would
// otherwise be a directive.
std::string mermaid_escaped(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (is_control_character(c)) {
      escaped += ' ';
    } else if (is_plain_character(c, " .,()[]=_-/?!'+\"") ||
               (c == ':' && !escaped.ends_with("wrap"))) {
      escaped += c;
    } else {
      escaped += "#" + std::to_string(static_cast<int>(c)) + ";";
    }
  }
  return escaped;
}

class MermaidWriter {
 public:
  MermaidWriter(const Explanation& explanation, const PhraseWriter& write)
      : explanation_(explanation), write_(write) {}

  std::string text() && {
    // A run without steps still needs a participant for its notes.
    if (explanation_.nodes.empty()) add_line("participant n0 as " + escaped(phrase("run")));
    for (std::size_t i = 0; i < explanation_.nodes.size(); ++i)
      add_line("participant " + id(i) + " as " + mermaid_escaped(explanation_.nodes[i]));
    for (std::size_t i = 0; i < explanation_.steps.size(); ++i) {
      add_departures(i);
      add_step(explanation_.steps[i], std::to_string(i + 1) + ". ");
    }
    if (!explanation_.ending.empty()) add_wide_note(escaped(explanation_.ending));
    if (!explanation_.property.empty()) {
      add_wide_note("✗ " + escaped(explanation_verdict(explanation_)) + "<br/>" +
                    escaped(explanation_.why));
    }
    return std::move(text_);
  }

 private:
  static std::string id(std::size_t node) { return "n" + std::to_string(node); }
  std::string escaped(const Phrase& text) const { return mermaid_escaped(write_(text)); }
  void add_line(const std::string& line) { text_ += "    " + line + "\n"; }
  void add_note(std::size_t node, const std::string& text) {
    add_line("Note over " + id(node) + ": " + text);
  }
  void add_wide_note(const std::string& text) {
    const std::size_t count = explanation_.nodes.size();
    add_line("Note over n0" + (count > 1 ? "," + id(count - 1) : "") + ": " + text);
  }

  // Mermaid cannot slant an arrow, so a note shows where a late message leaves.
  void add_departures(std::size_t listed_before) {
    for (std::size_t i = listed_before; i < explanation_.steps.size(); ++i) {
      const ExplainedStep& step = explanation_.steps[i];
      if (!step.is_late || step.sent_after != listed_before) continue;
      add_note(step.sender,
               escaped(phrase("sends {}, which arrives in step {}", {step.message, i + 1})));
    }
  }

  void add_step(const ExplainedStep& step, const std::string& number) {
    if (!step.skipped.empty()) add_wide_note("… " + escaped(step.skipped));
    if (step.is_message()) {
      const bool arrives = step.kind == ExplainedStep::Kind::message;
      add_line(id(step.sender) + (step.is_response ? "--" : "-") + (arrives ? ">>" : "x") +
               id(step.node) + ": " + number + escaped(step.message) +
               (step.fate.empty() ? "" : "<br/>" + escaped(step.fate)));
    } else if (step.kind == ExplainedStep::Kind::network) {
      add_wide_note(number + escaped(step.sentence));
    } else {
      add_note(step.node, number + escaped(step.sentence));
    }
    std::string changes;
    for (const Phrase& change : step.changes)
      changes += (changes.empty() ? "" : "<br/>") + escaped(change);
    if (!changes.empty()) add_note(step.node, changes);
  }

  const Explanation& explanation_;
  const PhraseWriter& write_;
  std::string text_ = "sequenceDiagram\n";
};

}  // namespace

Phrase explanation_verdict(const Explanation& explanation) {
  if (explanation.property.empty()) return phrase("No property is violated in these steps");
  return phrase("{} is violated", {supplied(explanation.property)});
}

std::string mermaid_text(const Explanation& explanation, const PhraseWriter& write) {
  return MermaidWriter(explanation, write).text();
}

std::string markdown_escaped(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (is_control_character(c)) {
      escaped += ' ';
      continue;
    }
    // An underscore inside a word is no emphasis.
    const bool is_in_word = !escaped.empty() && is_plain_character(escaped.back(), "");
    if (!is_plain_character(c, " .,:;()=/?'\"{}%") && !(c == '_' && is_in_word)) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

std::string markdown_text(const Explanation& explanation, std::string_view title,
                          std::string_view link, const PhraseWriter& write) {
  const auto escaped = [&](const Phrase& text) { return markdown_escaped(write(text)); };
  std::string text = "### " + escaped(explanation_verdict(explanation)) + "\n\n";
  if (!title.empty()) text += escaped(phrase("Scenario: {}", {title})) + "\n\n";
  if (!explanation.why.empty()) text += escaped(phrase("Why: {}", {explanation.why})) + "\n\n";
  const std::vector<Phrase> sentences = timed_sentences(explanation);
  const std::vector<Phrase> changes = joined_changes(explanation);
  for (std::size_t i = 0; i < sentences.size(); ++i) {
    text += std::to_string(i + 1) + ". " + escaped(sentences[i]);
    text += changes[i].empty() ? "\n" : "<br>↳ " + escaped(changes[i]) + "\n";
  }
  const Phrase remark = joined(std::array{explanation.ending, explanation.left_out}, " ");
  if (!remark.empty()) text += "\n" + escaped(remark) + "\n";
  text += "\n```mermaid\n" + mermaid_text(explanation, write) + "```\n";
  if (link.empty()) return text;
  if (link.starts_with("http"))
    return text + "\n[" + escaped(phrase("Replay this run")) + "](<" + std::string(link) + ">)\n";
  return text + "\n" + escaped(phrase("Replay this run")) + ":\n\n```sh\nnetsplit run '" +
         std::string(link) + "'\n```\n";
}

}  // namespace netsplit
