#include "core/base/platform/watched_files.h"

#include <chrono>
#include <functional>
#include <system_error>

#include "core/base/platform/files.h"

namespace netsplit::platform {

WatchedFiles::Stamp WatchedFiles::stamp_of(const std::string& path) {
  std::error_code error;
  Stamp stamp;
  stamp.time = std::filesystem::last_write_time(path, error);
  stamp.size = std::filesystem::file_size(path, error);
  stamp.exists = !error;
  const auto recently = std::filesystem::file_time_type::clock::now() - std::chrono::seconds(3);
  if (!stamp.exists || stamp.size > (1 << 20) || stamp.time < recently) return stamp;
  if (const Result<std::string> text = read_file(path))
    stamp.hash = std::hash<std::string>()(text.value());
  return stamp;
}

bool WatchedFiles::was_written() {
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

}  // namespace netsplit::platform
