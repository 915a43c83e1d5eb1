// What a reader must know about a history to rely on its verdict: lines that were skipped or
// reinterpreted, and checks that had nothing to work with.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/phrase.h"

namespace netsplit::check {

class HistoryWarnings {
 public:
  // Warnings with the same format string are counted, and only the first one is kept.
  void add(Phrase warning);
  // A warning about a flaw that no intact history has. Such a history is never reported as valid.
  void add_damage(Phrase warning);
  bool damaged() const { return damaged_; }
  void append_to(std::vector<Phrase>& list) const;

 private:
  std::vector<std::pair<Phrase, std::uint64_t>> cases_;
  bool damaged_ = false;
};

}  // namespace netsplit::check
