#include "ui/desktop/followed_file.h"

#include <chrono>
#include <functional>
#include <system_error>
#include <utility>

#include "core/platform/files.h"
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
  stamps_[path_] = stamp_of(path_);
}

FollowedFile::Stamp FollowedFile::stamp_of(const std::string& path) {
  std::error_code error;
  Stamp stamp;
  stamp.time = std::filesystem::last_write_time(path, error);
  stamp.size = std::filesystem::file_size(path, error);
  stamp.exists = !error;
  const auto recently = std::filesystem::file_time_type::clock::now() - std::chrono::seconds(3);
  if (!stamp.exists || stamp.size > (1 << 20) || stamp.time < recently) return stamp;
  if (const Result<std::string> text = platform::read_file(path))
    stamp.hash = std::hash<std::string>()(text.value());
  return stamp;
}

Result<std::string> FollowedFile::read() {
  stamps_.clear();
  const auto read_and_follow = [&](const std::string& path) {
    stamps_[path] = stamp_of(path);  // first, so that a write during the read is not missed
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

bool FollowedFile::was_written() {
  bool written = false;
  for (auto& [path, known] : stamps_) {
    const Stamp now = stamp_of(path);
    // Some editors remove the file for a moment while they save.
    if (!now.exists) continue;
    const bool has_other_text = now.hash && known.hash && now.hash != known.hash;
    if (known.exists && now.time == known.time && now.size == known.size && !has_other_text)
      continue;
    known = now;
    written = true;
  }
  return written;
}

}  // namespace netsplit::ui
