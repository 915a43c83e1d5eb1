#include "core/script/interpreter/project_answers.h"

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

#include "core/base/hash.h"

namespace netsplit::script {
namespace {

// A saved line has the hash of each question and then its answer, each after a tab.
constexpr char separator = '\t';
constexpr std::string_view saved_id = "saved";
constexpr std::size_t connections_max = 4;  // each keeps its servers running

std::mutex projects_guard;
// The latest one is last.
std::vector<std::pair<std::string, std::shared_ptr<ProjectAnswers>>> projects;

auto find_project(std::string_view id) {
  return std::find_if(projects.begin(), projects.end(),
                      [&](const auto& one) { return one.first == id; });
}

std::string_view next_field(std::string_view& line) {
  const std::string_view field = line.substr(0, line.find(separator));
  line.remove_prefix(std::min(field.size() + 1, line.size()));
  return field;
}

}  // namespace

void ProjectAnswers::connect(std::string_view id, Ask ask) {
  const std::lock_guard lock(projects_guard);
  auto known = find_project(id);
  if (known == projects.end()) known = projects.emplace(known, id, new ProjectAnswers);
  std::rotate(known, known + 1, projects.end());
  if (!projects.back().second->ask_) projects.back().second->ask_ = std::move(ask);
  if (projects.size() <= connections_max) return;
  ProjectAnswers& oldest = *projects[projects.size() - connections_max - 1].second;
  oldest.ask_ = nullptr;
  oldest.answers_ = {};  // they contain hashes that only its programs knew
}

std::shared_ptr<ProjectAnswers> ProjectAnswers::of(std::string_view line) {
  const std::lock_guard lock(projects_guard);
  if (const auto known = find_project(next_field(line)); known != projects.end())
    return known->second;
  auto saved = std::make_shared<ProjectAnswers>();
  while (!line.empty()) {
    const std::string_view digits = next_field(line);
    std::uint64_t hash = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), hash, 16);
    saved->answers_.emplace(hash, next_field(line));
  }
  return saved;
}

bool ProjectAnswers::is_saved(std::string_view line) { return next_field(line) == saved_id; }

Result<std::string> ProjectAnswers::answer(std::string_view question) {
  Hasher hasher;
  hasher.text(question);
  const std::uint64_t hash = hasher.digest();
  std::unique_lock lock(guard_);
  answered_.wait(lock, [&] { return !open_questions_.contains(hash); });
  if (!answers_.contains(hash)) {
    if (!ask_) {
      return Error{
          "a saved finding has only its own run; to try another one, run \"netsplit verify\" on "
          "the test file"};
    }
    open_questions_.insert(hash);
    lock.unlock();
    Result<std::string> answer = ask_(question);
    lock.lock();
    open_questions_.erase(hash);
    answered_.notify_all();
    if (!answer) return answer;
    answers_.emplace(hash, std::move(answer).value());
  }
  if (recorded_ != nullptr) recorded_->emplace(hash, answers_.at(hash));
  return answers_.at(hash);
}

std::string ProjectAnswers::record(const std::function<void()>& run) {
  std::map<std::uint64_t, std::string> recorded;
  const auto record_into = [&](auto* target) {
    const std::lock_guard lock(guard_);
    recorded_ = target;
  };
  record_into(&recorded);
  run();
  record_into(static_cast<decltype(recorded_)>(nullptr));
  std::string line(saved_id);
  for (const auto& [hash, answer] : recorded)
    line += separator + format_hash(hash) + separator + answer;
  return line;
}

}  // namespace netsplit::script
