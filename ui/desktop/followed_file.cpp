#include "ui/desktop/followed_file.h"

#include <system_error>

#include "core/report/judged_history.h"
#include "core/scenario/script_file.h"
#include "ui/desktop/whole_file.h"

namespace netsplit::ui {

FollowedFile::FollowedFile(const std::string& path) : path_(absolute_path(path)) {
  stamps_[path_] = stamp_of(path_);
}

FollowedFile::Stamp FollowedFile::stamp_of(const std::string& path) {
  std::error_code error;
  const auto time = std::filesystem::last_write_time(path, error);
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  return error ? Stamp{} : Stamp{time, size};
}

Result<std::string> FollowedFile::read() {
  stamps_.clear();
  const auto read_and_follow = [&](const std::string& path) {
    stamps_[path] = stamp_of(path);  // first, so that a write during the read is not missed
    return read_file(path);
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
    if (now == Stamp{} || now == known) continue;
    known = now;
    written = true;
  }
  return written;
}

}  // namespace netsplit::ui
