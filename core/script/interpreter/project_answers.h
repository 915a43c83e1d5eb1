// Memoises what a project's real programs answer: its Node.js process, PostgreSQL and Redis.
//
// The line "//# answers: " of a bundle has the id of a project that the command line has connected.
// In a saved finding it has the answers themselves, so that the finding replays without any
// program.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>

#include "core/base/result.h"

namespace netsplit::script {

class ProjectAnswers {
 public:
  // Both the question and the answer are one line. Several threads may call it at once.
  using Ask = std::function<Result<std::string>(std::string_view question)>;

  // Only the latest few projects stay connected. An id that is still connected keeps its programs.
  // Requires: no script is running.
  static void connect(std::string_view id, Ask ask);
  static std::shared_ptr<ProjectAnswers> of(std::string_view line);
  static bool is_saved(std::string_view line);

  // Thread-safe. Errors: a program refuses, or a saved finding lacks the answer.
  Result<std::string> answer(std::string_view question);

  // Returns the line for a saved finding, with the answers that `run` has needed.
  std::string record(const std::function<void()>& run);

 private:
  Ask ask_;
  std::mutex guard_;
  std::condition_variable answered_;
  std::set<std::uint64_t> open_questions_;
  std::unordered_map<std::uint64_t, std::string> answers_;  // by the hash of the question
  std::map<std::uint64_t, std::string>* recorded_ = nullptr;
};

}  // namespace netsplit::script
