// The likely mistakes that were found in one script, by all threads and in all of its runs.
#pragma once

#include <atomic>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "core/script/declaration.h"

namespace netsplit::script {

class Warnings {
 public:
  void add(Fault warning);
  // Drops the warnings that begin with this text, including those that are added later.
  void refute(const std::string& text);
  // In the order of the source, each once.
  std::vector<Fault> all() const;

  std::atomic<bool> saving_may_matter = false;  // some run has made that observation

 private:
  mutable std::mutex guard_;
  std::vector<Fault> found_;
  std::set<std::string> refuted_;
};

}  // namespace netsplit::script
