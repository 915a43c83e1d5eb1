// A file that the window shows and an editor may change, together with the files that it imports.
#pragma once

#include <string>

#include "core/base/platform/watched_files.h"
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
  bool was_written() { return files_.was_written(); }

 private:
  std::string path_;
  platform::WatchedFiles files_;
};

}  // namespace netsplit::ui
