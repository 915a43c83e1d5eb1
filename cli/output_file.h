// Where a command writes. What stood there is replaced by a whole file or not at all, two writers
// do not meet, and a place that cannot be written is told before the work begins.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/result.h"

namespace netsplit::cli {

// Keeps others from writing a file. It ends with the process, however that ends, and leaves nothing
// behind (flock; among machines that share a folder too, where their file system has it).
class FileLock {
 public:
  // What becomes of who comes second.
  enum class Second { refused, waits };

  FileLock() = default;
  FileLock(FileLock&& other) noexcept : file_(std::exchange(other.file_, nullptr)) {}
  FileLock& operator=(FileLock&& other) noexcept {
    std::swap(file_, other.file_);
    return *this;
  }
  ~FileLock() { release(); }

  // Of the file that has the name when the lock is given; an empty one is made where there is none.
  // Errors: `where` and why it cannot be written, or that somebody else is at it.
  static Result<FileLock> take(const std::string& where, const std::string& path, Second second);
  // Of a file that nobody else can name, or that needs none.
  static FileLock of(std::FILE* file) {
    FileLock lock;
    lock.file_ = file;
    return lock;
  }
  // Open for reading and writing.
  std::FILE* file() const { return file_; }
  void release();

 private:
  std::FILE* file_ = nullptr;
};

// One result. It is written beside its place, as PATH.part, and put there when it is whole. What is
// no file (a pipe, /dev/stdout) is written as it is.
class OutputFile {
 public:
  OutputFile() = default;
  OutputFile(OutputFile&&) = default;
  OutputFile& operator=(OutputFile&&) = default;
  ~OutputFile();

  // `option` is named in every sentence. Errors: why the place cannot be written.
  static Result<OutputFile> open(const std::string& option, const std::string& path);
  // The same, but the result is not open if the path is empty or "-".
  static Result<OutputFile> open_if_named(const std::string& option, const std::string& path) {
    return path.empty() || path == "-" ? OutputFile() : open(option, path);
  }
  bool is_open() const { return part_.file() != nullptr; }
  // Errors, of both: why it could not be written; the place is as it was then.
  Status write(std::string_view text);
  Status finish();
  // Both; a text that cannot be written is printed instead of being lost.
  Status write_or_print(std::string_view text);

 private:
  Error failure() const;

  std::string where_;  // "--out FILE"
  std::string path_;   // of the file itself, behind any links
  bool in_place_ = false;
  FileLock part_;
};

}  // namespace netsplit::cli
