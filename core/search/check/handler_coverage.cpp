#include "core/search/check/handler_coverage.h"

#include "core/base/names.h"

namespace netsplit::check {

Phrase HandlerCoverage::in_words(const ProtocolInfo& info) const {
  std::vector<Phrase> handled;
  std::vector<Phrase> missed;
  for (std::size_t i = 0; i < info.messages.size() && i < labels_max; ++i) {
    if (!info.messages[i].is_built_in)
      (messages_[i] ? handled : missed).push_back(phrase("message {}", {info.messages[i].name}));
  }
  for (std::size_t i = 0; i < info.timers.size() && i < labels_max; ++i) {
    // `Never` is the timer type of a protocol without timers.
    if (info.timers[i].name != "never" && !info.timers[i].is_built_in)
      (timers_[i] ? handled : missed).push_back(phrase("timer {}", {info.timers[i].name}));
  }
  if (handled.empty()) return phrase("no message or timer handler ran");
  if (missed.empty()) return phrase("every message and timer handler ran");
  const std::size_t total = handled.size() + missed.size();
  if (handled.size() < missed.size())
    return phrase("only {} of {} handlers ran: {}", {handled.size(), total, joined(handled, ", ")});
  return phrase("{} of {} handlers ran; untested: {}",
                {handled.size(), total, joined(missed, ", ")});
}

std::vector<std::string> reached_properties(const Exploration& exploration) {
  std::vector<std::string> names;
  for (const Finding& finding : exploration.findings) {
    if (finding.kind == PropertyKind::sometimes && finding.standing == PropertyStatus::holds)
      names.emplace_back(finding.name);
  }
  return names;
}

Phrase with_coverage(const Phrase& bound, const Phrase& handlers,
                     const std::vector<std::string>& reached) {
  return bound + " (" + handlers +
         (reached.empty() ? Phrase() : phrase("; reached: {}", {listed(reached)})) + ")";
}

}  // namespace netsplit::check
