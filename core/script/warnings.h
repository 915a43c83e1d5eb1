// The likely mistakes that were found in one script, by all threads and in all of its runs.
#pragma once

#include <mutex>
#include <vector>

#include "core/script/declaration.h"

namespace netsplit::script {

class Warnings {
 public:
  void add(Fault warning);
  // In the order of the source, each once.
  std::vector<Fault> all() const;

 private:
  mutable std::mutex guard_;
  std::vector<Fault> found_;
};

}  // namespace netsplit::script
