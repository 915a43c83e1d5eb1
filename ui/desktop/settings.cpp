#include "ui/desktop/settings.h"

#include <filesystem>
#include <sstream>
#include <system_error>
#include <utility>

#include "core/base/platform/files.h"
#include "ui/text/translation.h"
#include "ui/workspace/saved_session.h"

namespace netsplit::ui {

Settings::Settings(std::string folder, std::function<void(std::string)> report)
    : folder_(std::move(folder)), report_(std::move(report)) {
  read_recent_files();
}

std::string Settings::path_of(std::string_view name) const {
  return (std::filesystem::path(folder_) / name).string();
}

std::string Settings::read(std::string_view name) const {
  if (folder_.empty()) return {};
  const Result<std::string> text = platform::read_file(path_of(name));
  return text ? text.value() : "";
}

void Settings::write(std::string_view name, const std::string& text) {
  if (folder_.empty() || read(name) == text) return;
  std::error_code error;
  std::filesystem::create_directories(folder_, error);
  const Status written = platform::write_file(path_of(name), text);
  if (!written && !std::exchange(has_failed_, true)) report_(translated(written.error_phrase()));
}

std::string Settings::read_session() {
  std::string text = read("session");
  if (text.empty() || read_saved_session(text)) return text;
  std::string aside = path_of("session.unreadable");
  for (int number = 2; platform::exists(aside); ++number)
    aside = path_of("session.unreadable-" + std::to_string(number));
  std::error_code error;
  std::filesystem::rename(path_of("session"), aside, error);
  if (error) {
    report_(t("{} cannot be written.", {aside}));
    folder_.clear();  // so that the file is not overwritten
  } else {
    report_(t("Your saved progress is damaged or comes from a newer version. It was moved to {}.",
              {aside}));
  }
  return {};
}

void Settings::read_recent_files() {
  if (folder_.empty()) return;
  recent_files_.clear();
  std::istringstream lines(read("recent-files"));
  for (std::string line; std::getline(lines, line);) {
    if (std::filesystem::path(line).is_absolute()) recent_files_.push_back(line);
  }
}

void Settings::set_recent(const std::string& path, bool is_listed) {
  constexpr std::size_t count_max = 8;
  read_recent_files();  // another window may have changed the list
  std::erase(recent_files_, path);
  if (is_listed) recent_files_.insert(recent_files_.begin(), path);
  if (recent_files_.size() > count_max) recent_files_.resize(count_max);
  std::string text;
  for (const std::string& each : recent_files_) text += each + "\n";
  write("recent-files", text);
}

}  // namespace netsplit::ui
