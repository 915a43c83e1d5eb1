#include "cli/checkpoint_file.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

#include "cli/common.h"
#include "cli/set_aside.h"
#include "core/platform/platform.h"

namespace netsplit::cli {

CheckpointFile::~CheckpointFile() {
  if (before_ != nullptr) std::fclose(before_);
  // Where nothing had to be kept, nothing stays.
  std::error_code fault;
  if (lock_.file() != nullptr && std::filesystem::file_size(path_, fault) == 0 && !fault)
    std::filesystem::remove(path_, fault);
}

Error CheckpointFile::failure() const {
  return Error{where() + ": cannot be written: " + std::strerror(errno)};
}

Status CheckpointFile::open(bool resume, bool& begun) {
  std::error_code fault;
  if (std::filesystem::is_directory(path_, fault))
    return Error{where() + ": this is a folder; expected a file"};
  // A folder that is not there is found now, not after an hour.
  Result<FileLock> lock =
      FileLock::take(where(), path_, resume ? FileLock::Second::waits : FileLock::Second::refused);
  if (!lock) return lock.failure();
  lock_ = std::move(lock).value();
  begun = std::filesystem::file_size(path_, fault) > 0 && !fault;
  if (begun && !resume) {
    return Error{
        where() +
        ": the file already exists; choose a new file, or add --resume to continue from it"};
  }
  if (begun) {
    before_ = platform::open_file(path_, platform::Access::read);
    if (before_ == nullptr) return Error{where() + ": cannot be read: " + std::strerror(errno)};
  }
  if (!begin_save()) return failure();
  part_.release();
  std::filesystem::remove(path_ + ".part", fault);
  if (!begun) return Done{};
  const std::string form =
      check::CheckpointReader(*this).text(2 * check::checkpoint_heading.size());
  heading_bytes_ = read_bytes_ + sizeof(std::uint64_t);
  std::rewind(before_);
  read_bytes_ = 0;
  const std::string_view any_version =
      check::checkpoint_heading.substr(0, check::checkpoint_heading.rfind(' ') + 1);
  if (form == check::checkpoint_heading || !form.starts_with(any_version)) return Done{};
  begun = false;
  return begin_anew(
      "the checkpoint was written by another version of Netsplit and cannot be resumed");
}

bool CheckpointFile::is_outdated() {
  std::error_code fault;
  const std::uint64_t bytes = std::filesystem::file_size(path_, fault);
  const bool given_up = read_bytes_ > heading_bytes_ && read_bytes_ < bytes;
  if (before_ == nullptr || fault || !given_up) return false;
  std::rewind(before_);
  check::CheckpointReader reader(*this);
  for (std::uint64_t left = bytes / sizeof(std::uint64_t); reader.ok() && left > 1; --left)
    reader.word();
  return reader.finish();
}

Status CheckpointFile::begin_anew(std::string_view why) {
  std::fclose(before_);
  before_ = nullptr;
  const Result<std::string> name = set_aside("--save", path_);
  if (!name) return name.failure();
  Result<FileLock> lock = FileLock::take(where(), path_, FileLock::Second::refused);
  if (!lock) return lock.failure();
  lock_ = std::move(lock).value();
  note(where() + ": " + std::string(why) + "; the file was renamed to " + name.value() +
       ", and the check starts again");
  return Done{};
}

bool CheckpointFile::wants_save(bool last) { return last || Clock::now() - saved_ >= every_; }

bool CheckpointFile::begin_save() {
  begun_ = Clock::now();
  const std::string part = path_ + ".part";
  Result<FileLock> lock = FileLock::take(where(), part, FileLock::Second::refused);
  if (!lock) return false;
  part_ = std::move(lock).value();
  std::error_code fault;
  std::filesystem::resize_file(part, 0, fault);  // whoever was killed has left the beginning of one
  return !fault;
}

bool CheckpointFile::write(std::string_view bytes) {
  return std::fwrite(bytes.data(), 1, bytes.size(), part_.file()) == bytes.size();
}

void CheckpointFile::end_save(bool whole) {
  const bool good = whole && part_.file() != nullptr && platform::sync_file(part_.file());
  status_ = good ? Status(Done{}) : Status(failure());
  std::error_code fault;
  if (good) fault = platform::replace_file(path_ + ".part", path_);
  if (fault) status_ = Error{where() + ": cannot be written: " + fault.message()};
  if (!status_) std::filesystem::remove(path_ + ".part", fault);
  // Whoever waits for the old file finds that it has gone, and waits for this one.
  if (status_) lock_ = std::move(part_);
  part_.release();
  saved_ = Clock::now();
  if (!exactly_) every_ = std::max(every_, 10 * (saved_ - begun_));
}

std::size_t CheckpointFile::read(char* into, std::size_t count) {
  const std::size_t given = before_ == nullptr ? 0 : std::fread(into, 1, count, before_);
  read_bytes_ += given;
  return given;
}

}  // namespace netsplit::cli
