// The kinds of message and timer that a search has handled. A bound says little without them: a
// bound under which no election timer fires covers no election.
#pragma once

#include <bitset>
#include <cstddef>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/run/protocol_info.h"
#include "core/search/explorer/exploration.h"
#include "core/sim/context.h"

namespace netsplit::check {

class HandlerCoverage {
 public:
  // `label` is the index of the message or timer in the protocol's ProtocolInfo.
  void add(Happening::Kind kind, std::size_t label) {
    if (label >= labels_max) return;
    if (kind == Happening::Kind::message) messages_.set(label);
    if (kind == Happening::Kind::timer) timers_.set(label);
  }
  void add(const HandlerCoverage& other) {
    messages_ |= other.messages_;
    timers_ |= other.timers_;
  }

  bool is_empty() const { return messages_.none() && timers_.none(); }

  // "3 of 4 handlers ran; untested: message No". Lists the handlers that ran if they are fewer.
  Phrase in_words(const ProtocolInfo& info) const;

 private:
  static constexpr std::size_t labels_max = 128;  // further kinds are not reported
  std::bitset<labels_max> messages_;
  std::bitset<labels_max> timers_;
};

// The names of the reachability properties that a search has reached.
std::vector<std::string> reached_properties(const Exploration& exploration);

// A bound, followed by what happened inside it.
Phrase with_coverage(const Phrase& bound, const Phrase& handlers,
                     const std::vector<std::string>& reached);

}  // namespace netsplit::check
