// Notices when files are saved. It compares the files at their paths, so it also notices an editor
// that saves by renaming a new file over the old one.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

namespace netsplit::platform {

class WatchedFiles {
 public:
  // The file may be missing. Call this before reading it, so that no write is missed.
  void watch(const std::string& path) { stamps_[path] = stamp_of(path); }

  // True once after any of the files was written or created.
  bool was_written();

 private:
  struct Stamp {
    bool exists = false;
    std::filesystem::file_time_type time;
    std::uintmax_t size = 0;
    // Set for a small file that was just written, because Windows gives times in whole seconds.
    std::optional<std::size_t> hash;
  };

  static Stamp stamp_of(const std::string& path);

  std::map<std::string, Stamp> stamps_;
};

}  // namespace netsplit::platform
