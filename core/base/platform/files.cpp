#include "core/base/platform/files.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <random>
#include <system_error>
#include <utility>
#include <vector>

#include "core/base/platform/platform.h"

namespace netsplit::platform {
namespace {

Error folder_error(const std::string& where) {
  return Error{phrase("{}: this is a folder; expected a file", {where})};
}

Error write_error_for(const std::string& where, const std::string& reason) {
  return Error{phrase("{}: cannot be written: {}", {where, reason})};
}

}  // namespace

bool exists(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

bool is_folder(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored);
}

bool is_device(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_other(std::filesystem::status(path, ignored));
}

Error read_error(const std::string& where) {
  const std::string reason = std::strerror(errno);
  return Error{phrase("{}: cannot be read: {}", {where, reason})};
}

Error write_error(const std::string& where) { return write_error_for(where, std::strerror(errno)); }

Result<std::string> read_stream(const std::string& where, std::FILE* stream,
                                std::size_t bytes_max) {
  std::string text;
  std::vector<char> part(std::size_t{64} << 10);
  while (text.size() <= bytes_max) {
    const std::size_t count = std::fread(part.data(), 1, part.size(), stream);
    if (count == 0) break;
    text.append(part.data(), count);
  }
  if (std::ferror(stream) != 0) return read_error(where);
  return text;
}

Result<std::string> read_file(const std::string& path, std::size_t bytes_max) {
  if (is_folder(path)) return folder_error(path);
  const File file(std::fopen(path.c_str(), "rb"));
  if (!file) return read_error(path);
  return read_stream(path, file.get(), bytes_max);
}

Status write_file(const std::string& path, std::string_view bytes) {
  AtomicFile file;
  Status status = file.open(path, path, "." + std::to_string(std::random_device()()) + ".part");
  if (status) status = file.write(bytes);
  if (!status) return status;
  const Result<File> committed = file.commit();
  return committed ? status : committed.failure();
}

Result<File> open_locked(const std::string& where, const std::string& path,
                         const std::function<void()>& before_waiting) {
  // Some network file systems report a new identity for each lookup, so the attempts are limited.
  constexpr int attempts_max = 100;
  bool has_waited = false;
  for (int attempt = 1;; ++attempt) {
    File file(open_file(path, Access::change));
    if (!file) return write_error(where);
    if (!lock_file(file.get(), false)) {
      if (!before_waiting) {
        return Error{where +
                     ": another process is writing it; choose another file, or wait until that "
                     "process has finished"};
      }
      if (!std::exchange(has_waited, true)) before_waiting();
      lock_file(file.get(), true);
    }
    // The previous holder may have replaced or removed the file.
    if (has_path(file.get(), path) || attempt == attempts_max) return file;
  }
}

Status AtomicFile::open(const std::string& where, const std::string& path,
                        const std::string& suffix) {
  namespace fs = std::filesystem;
  discard();
  where_ = where;
  path_ = path;
  if (is_folder(path)) return folder_error(where);
  if (is_device(path)) {
    file_.reset(std::fopen(path.c_str(), "wb"));
    return file_ ? Status(Done{}) : write_error(where);
  }
  std::error_code error;
  if (fs::is_symlink(path, error)) {
    const fs::path target = fs::weakly_canonical(path, error);
    if (!error) path_ = target.string();
  }
  // Renaming would also replace a read-only file.
  const fs::file_status before = fs::status(path_, error);
  if (fs::exists(before) && !File(std::fopen(path_.c_str(), "r+b"))) return write_error(where);
  Result<File> locked = open_locked(where, path_ + suffix);
  if (!locked) return locked.failure();
  file_ = std::move(locked).value();
  temporary_path_ = path_ + suffix;
  if (fs::exists(before)) fs::permissions(temporary_path_, before.permissions(), error);
  // A process that was killed may have left part of its output there.
  if (fs::file_size(temporary_path_, error) > 0) fs::resize_file(temporary_path_, 0, error);
  return error ? write_error_for(where, error.message()) : Status(Done{});
}

Status AtomicFile::write(std::string_view bytes) {
  if (std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) == bytes.size()) return Done{};
  return write_error(where_);
}

Result<File> AtomicFile::commit() {
  if (!sync_file(file_.get()) || std::ferror(file_.get()) != 0) return write_error(where_);
  if (!temporary_path_.empty()) {
    const std::error_code error = replace_file(temporary_path_, path_);
    if (error) return write_error_for(where_, error.message());
    temporary_path_.clear();
  }
  return std::move(file_);
}

void AtomicFile::discard() {
  std::error_code ignored;
  if (!temporary_path_.empty()) std::filesystem::remove(temporary_path_, ignored);
  temporary_path_.clear();
  file_.reset();
}

}  // namespace netsplit::platform
