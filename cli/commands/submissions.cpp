#include "cli/commands/submissions.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "cli/commands/submission_table.h"
#include "cli/shared/common.h"
#include "core/base/plain_text.h"
#include "core/base/platform/files.h"
#include "core/base/spelling.h"
#include "core/library/share_link.h"
#include "core/scenario/challenges/challenge.h"

namespace netsplit::cli {
namespace {

constexpr std::size_t table_bytes_max = 64 << 20;
constexpr std::array table_extensions{".csv", ".tsv", ".tab"};
constexpr std::array workbook_extensions{".xlsx", ".xlsm", ".xls", ".ods", ".numbers"};
constexpr const char* how_to_save_table =
    "\"CSV UTF-8\" in Excel, or CSV with the character set UTF-8 in LibreOffice and Numbers";

Result<std::string> text_of_table(const std::string& path) {
  Result<std::string> bytes = read_input(path, table_bytes_max);
  if (!bytes) return bytes;
  if (bytes.value().size() > table_bytes_max) return Error{path + ": the file exceeds 64 MiB"};
  Result<std::string> text = plain_text(std::move(bytes).value(), path);
  return text ? std::move(text) : Error{text.error() + ": choose " + how_to_save_table};
}

// A file that is one submission is never an error, even if it cannot be read.
Result<std::vector<Submission>> submissions_in_file(const std::filesystem::path& file,
                                                    const std::string& name,
                                                    const Scenario& reference) {
  const std::string path = file.string();
  const std::string extension = lower_case(file.extension().string());
  if (std::ranges::contains(workbook_extensions, extension))
    return Error{path + ": expected CSV; export the sheet as " + how_to_save_table};
  if (std::ranges::contains(table_extensions, extension)) {
    const Result<std::string> text = text_of_table(path);
    if (!text) return text.failure();
    return submissions_in_table(path, text.value(), reference);
  }
  const Result<std::string> text = read_text_input(path);
  if (!text) return std::vector{Submission{name, path, {}, text.error(), {}}};
  if (extension != ".js" && extension != ".json" && is_table_text(text.value(), reference))
    return submissions_in_table(path, text.value(), reference);
  return std::vector{Submission{name, path, text.value(), {}, {}}};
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
    const Result<std::vector<Submission>> found = submissions_in_file(file, name, reference);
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
  if (platform::exists(argument)) return submissions_in_file(path, argument, reference);
  if (has_link(argument)) return std::vector{Submission{{}, "command line", argument, {}, {}}};
  return Error{"there is no file or folder \"" + argument.substr(0, 80) +
               "\"; expected a share link, a file or a folder"};
}

}  // namespace netsplit::cli
