// Reads and writes whole files, for the command line and the desktop app. Paths are UTF-8.
// An error starts with the path, or with `where`, which is how the user named the file.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace netsplit::platform {

bool exists(const std::string& path);
bool is_folder(const std::string& path);
// Whether the path names a device or a pipe, which can only be written in place.
bool is_device(const std::string& path);

// These stop once they have more than `bytes_max`, so the caller can refuse a file that is too
// long.
Result<std::string> read_file(const std::string& path, std::size_t bytes_max = SIZE_MAX);
Result<std::string> read_stream(const std::string& where, std::FILE* stream, std::size_t bytes_max);

// Replaces the file as AtomicFile does. Several processes may write the same file at once.
Status write_file(const std::string& path, std::string_view bytes);

// These take the reason from errno.
Error read_error(const std::string& where);
Error write_error(const std::string& where);

struct FileCloser {
  void operator()(std::FILE* file) const { std::fclose(file); }
};
using File = std::unique_ptr<std::FILE, FileCloser>;

// Opens or creates a file for reading and writing, with an advisory lock until it is closed. If
// another process has the lock, this calls `before_waiting` and waits, or fails if that is empty.
Result<File> open_locked(const std::string& where, const std::string& path,
                         const std::function<void()>& before_waiting = {});

// Replaces a file completely or not at all, by renaming a locked temporary file beside it.
// Symbolic links are followed and permissions are kept. A device or a pipe is written in place.
class AtomicFile {
 public:
  AtomicFile() = default;
  AtomicFile(const AtomicFile&) = delete;
  AtomicFile& operator=(const AtomicFile&) = delete;
  ~AtomicFile() { discard(); }

  // Errors: the file cannot be written, or another process is using the same temporary file.
  Status open(const std::string& where, const std::string& path,
              const std::string& suffix = ".part");
  bool is_open() const { return file_ != nullptr; }
  // Empty for a device or a pipe.
  const std::string& temporary_path() const { return temporary_path_; }

  // Both require is_open(). The result of commit() holds the lock of the new file.
  Status write(std::string_view bytes);
  Result<File> commit();
  void discard();

 private:
  std::string where_;
  std::string path_;  // with symbolic links resolved
  std::string temporary_path_;
  File file_;
};

}  // namespace netsplit::platform
