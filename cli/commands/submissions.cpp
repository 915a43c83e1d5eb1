#include "cli/commands/submissions.h"

#include <algorithm>
#include <filesystem>

#include "cli/commands/submission_table.h"
#include "cli/shared/common.h"
#include "core/base/plain_text.h"
#include "core/base/platform/files.h"
#include "core/base/spelling.h"
#include "core/library/share_link.h"
#include "core/scenario/challenges/challenge.h"

namespace netsplit::cli {
namespace {

bool is_table(const std::filesystem::path& file) {
  const std::string extension = lower_case(file.extension().string());
  return extension == ".csv" || extension == ".tsv";
}

Submission submission_in_file(const std::filesystem::path& file, const std::string& name) {
  const Result<std::string> text = read_input(file.string());
  if (!text) return {name, file.string(), {}, text.error(), {}};
  return {name, file.string(), plain_text(text.value()), {}, {}};
}

Result<std::vector<Submission>> submissions_in_folder(const std::string& folder,
                                                      const Scenario& reference) {
  std::vector<std::filesystem::path> files;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    const std::string name = at->path().filename().string();
    std::error_code ignored;
    if (name.starts_with(".") || name == "__MACOSX")
      at.disable_recursion_pending();
    else if (at->is_regular_file(ignored) && !at->is_symlink(ignored))
      files.push_back(at->path());
  }
  if (error) return Error{folder + ": cannot be read: " + error.message()};
  if (files.empty()) return Error{folder + ": the folder has no files; expected submissions"};
  std::sort(files.begin(), files.end());
  std::vector<Submission> submissions;
  for (const std::filesystem::path& file : files) {
    const std::string name = file.lexically_relative(folder).string();
    const Result<std::vector<Submission>> found =
        is_table(file) ? submissions_in_table(file.string(), reference)
                       : std::vector{submission_in_file(file, name)};
    if (found)
      submissions.insert(submissions.end(), found.value().begin(), found.value().end());
    else
      submissions.push_back({name, file.string(), {}, found.error(), {}});
  }
  return submissions;
}

}  // namespace

bool has_link(const std::string& text) {
  return text.contains("#v1.") || text.contains("%23v1.") || text.starts_with("v1.");
}

bool is_assignment(const std::string& link, const Scenario& reference) {
  const Result<ShareLink> decoded = decode_share_link(link);
  if (!decoded) return false;
  const Scenario& scenario = decoded.value().scenario;
  return scenario.setup == reference.setup &&
         !(scenario.challenge && (scenario.challenge->answered_impossible ||
                                  !scenario.challenge->interview.answer.steps.empty()));
}

Result<Scenario> linked_attempt(const std::string& text, const Scenario& reference) {
  std::vector<std::string> attempts;
  for (std::size_t at = text.find("#v1."); at != text.npos;) {
    const std::size_t next = text.find("#v1.", at + 1);
    std::string link = text.substr(at, next - at);
    const bool is_alone = next == text.npos && at == text.find("#v1.");
    if (!is_alone && !is_assignment(link, reference)) attempts.push_back(std::move(link));
    at = next;
  }
  if (attempts.empty()) attempts.push_back(text);
  const Result<ShareLink> first = decode_share_link(attempts.front());
  if (!first) return first.failure();
  for (std::size_t i = 1; i < attempts.size(); ++i) {
    const Result<ShareLink> other = decode_share_link(attempts[i]);
    if (!other || other.value().scenario != first.value().scenario)
      return Error{"it contains links to several different attempts"};
  }
  return first.value().scenario;
}

Result<std::vector<Submission>> submissions_in(const std::string& argument,
                                               const Scenario& reference) {
  std::error_code error;
  const std::filesystem::path path = argument;
  if (std::filesystem::is_directory(path, error)) return submissions_in_folder(argument, reference);
  if (platform::exists(argument)) {
    const std::string extension = lower_case(path.extension().string());
    if (is_table(path)) return submissions_in_table(argument, reference);
    if (extension == ".xlsx" || extension == ".ods")
      return Error{argument + ": expected CSV; export the sheet in that format"};
    return std::vector{submission_in_file(path, argument)};
  }
  if (has_link(argument)) return std::vector{Submission{{}, "command line", argument, {}, {}}};
  return Error{"there is no file or folder \"" + argument.substr(0, 80) +
               "\"; expected a share link, a file or a folder"};
}

}  // namespace netsplit::cli
