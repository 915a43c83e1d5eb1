// A file that the window shows and an editor may change, together with the files that it imports.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "core/base/result.h"

namespace netsplit::ui {

std::string absolute_path(const std::string& path);
std::string file_name(const std::string& path);

class FollowedFile {
 public:
  FollowedFile() = default;
  explicit FollowedFile(const std::string& path);

  const std::string& path() const { return path_; }  // absolute; empty if nothing is followed

  // Returns the file's text with its imports, and follows those too, even if they are missing.
  Result<std::string> read();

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

  std::string path_;
  std::map<std::string, Stamp> stamps_;
};

}  // namespace netsplit::ui
