#include "cli/output_file.h"

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "cli/common.h"
#include "cli/interrupt.h"
#include "core/platform/platform.h"

namespace netsplit::cli {
namespace {

Error cannot_be_written(const std::string& where) {
  return Error{where + ": cannot be written: " + std::strerror(errno)};
}

}  // namespace

Result<FileLock> FileLock::take(const std::string& where, const std::string& path, Second second) {
  for (bool told = false;;) {
    FileLock lock;
    lock.file_ = platform::open_file(path, platform::Access::change);
    if (lock.file_ == nullptr) return cannot_be_written(where);
    if (!platform::lock_file(lock.file_, false)) {
      if (second == Second::refused) {
        return Error{where +
                     ": another process is writing it; choose another file, or wait until that "
                     "process has finished"};
      }
      if (!std::exchange(told, true))
        note(where + ": another process is writing it; waiting for that process before resuming");
      platform::lock_file(lock.file_, true);
    }
    // The previous holder may have replaced or removed the file.
    if (platform::has_path(lock.file_, path)) return lock;
  }
}

void FileLock::release() {
  if (file_ != nullptr) std::fclose(std::exchange(file_, nullptr));
}

OutputFile::~OutputFile() {
  if (!is_open() || in_place_) return;
  std::error_code fault;
  keep_on_signal(path_ + ".part");
  std::filesystem::remove(path_ + ".part", fault);
}

Error OutputFile::failure() const { return cannot_be_written(where_); }

Result<OutputFile> OutputFile::open(const std::string& option, const std::string& path) {
  OutputFile output;
  output.where_ = option + " " + path;
  output.path_ = path;
  std::error_code fault;
  const auto status = std::filesystem::status(path, fault);
  if (std::filesystem::is_directory(status))
    return Error{output.where_ + ": this is a folder; expected a file"};
  output.in_place_ = std::filesystem::exists(status) && !std::filesystem::is_regular_file(status);
  if (output.in_place_) {
    output.part_ = FileLock::of(std::fopen(path.c_str(), "wb"));
    if (!output.is_open()) return output.failure();
    return output;
  }
  if (std::filesystem::is_symlink(std::filesystem::symlink_status(path, fault))) {
    const auto target = std::filesystem::weakly_canonical(path, fault);
    if (!fault) output.path_ = target.string();
  }
  if (std::filesystem::exists(status)) {  // it may be protected in a folder that is not
    output.part_ = FileLock::of(std::fopen(output.path_.c_str(), "r+b"));
    if (!output.is_open()) return output.failure();
    output.part_.release();
  }
  const std::string part = output.path_ + ".part";
  Result<FileLock> lock = FileLock::take(output.where_, part, FileLock::Second::refused);
  if (!lock) return lock.failure();
  output.part_ = std::move(lock).value();
  remove_on_signal(part);
  // Whoever was killed has left the beginning of another.
  std::filesystem::resize_file(part, 0, fault);
  if (std::filesystem::exists(status))
    std::filesystem::permissions(part, status.permissions(), fault);
  return output;
}

Status OutputFile::write(std::string_view text) {
  if (std::fwrite(text.data(), 1, text.size(), part_.file()) == text.size()) return Done{};
  return failure();
}

Status OutputFile::finish() {
  if (!platform::sync_file(part_.file()) || std::ferror(part_.file()) != 0) return failure();
  if (!in_place_) {
    keep_on_signal(path_ + ".part");
    const std::error_code fault = platform::replace_file(path_ + ".part", path_);
    if (fault) return Error{where_ + ": cannot be written: " + fault.message()};
  }
  part_.release();
  return Done{};
}

Status OutputFile::write_or_print(std::string_view text) {
  Status status = write(text);
  if (status) status = finish();
  if (status) return status;
  print(text);
  return Error{status.error() + "; printing to standard output instead"};
}

}  // namespace netsplit::cli
