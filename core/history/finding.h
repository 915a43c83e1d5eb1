// Something that is wrong with a history, with its proof in sentences.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/phrase.h"

namespace netsplit::check {

struct HistoryFinding {
  std::string name;                 // "G-single", "lost"
  Phrase sentence;                  // what it means here
  std::vector<Phrase> steps;        // how one can see it, in order
  std::vector<std::int64_t> lines;  // where the operations stand that show it
  std::uint64_t count = 1;          // how often it was found; one case is shown
};

}  // namespace netsplit::check
