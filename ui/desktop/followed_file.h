// A file that the window shows and an editor may change, together with the files that it imports.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <utility>

#include "core/base/result.h"

namespace netsplit::ui {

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
  using Stamp = std::pair<std::filesystem::file_time_type, std::uintmax_t>;  // with the size

  static Stamp stamp_of(const std::string& path);

  std::string path_;
  std::map<std::string, Stamp> stamps_;
};

}  // namespace netsplit::ui
