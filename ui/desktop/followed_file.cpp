#include "ui/desktop/followed_file.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "core/base/platform/files.h"
#include "core/report/judged_history.h"
#include "core/scenario/script_file.h"

namespace netsplit::ui {

std::string absolute_path(const std::string& path) {
  std::error_code error;
  const std::filesystem::path whole = std::filesystem::absolute(path, error);
  if (error) return path;
  // Only the folder is resolved, so that a symbolic link to a file keeps its own name.
  const std::filesystem::path folder = std::filesystem::canonical(whole.parent_path(), error);
  return (error ? whole : folder / whole.filename()).string();
}

std::string file_name(const std::string& path) {
  return std::filesystem::path(path).filename().string();
}

FollowedFile::FollowedFile(const std::string& path) : path_(absolute_path(path)) {
  files_.watch(path_);
}

Result<std::string> FollowedFile::read() {
  files_ = {};
  const auto read_and_follow = [&](const std::string& path) {
    files_.watch(path);
    return platform::read_file(path);
  };
  const std::string name = file_name(path_);
  Result<std::string> text = read_and_follow(path_);
  if (text) text = text_of_file(std::move(text).value(), name);
  if (!text || !(name.ends_with(".json") || name.ends_with(".js"))) return text;
  return with_script_beside(std::move(text).value(), name, [&](const std::string& imported) {
    return read_and_follow((std::filesystem::path(path_).parent_path() / imported).string());
  });
}

}  // namespace netsplit::ui
