#include "ui/desktop/whole_file.h"

#include <filesystem>
#include <fstream>
#include <random>
#include <sstream>
#include <system_error>

#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

bool write_in_place(const std::filesystem::path& path, const std::string& bytes) {
  std::ofstream file(path, std::ios::binary);
  file.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  file.close();
  return file.good();
}

bool replace_whole(const std::filesystem::path& path, const std::string& bytes) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::file_status before = fs::status(path, error);
  if (fs::exists(before) && !fs::is_regular_file(before)) return write_in_place(path, bytes);
  if (fs::exists(before) && !std::ofstream(path, std::ios::app)) return false;  // it is read-only
  const fs::path place = fs::weakly_canonical(path, error);
  if (error) return false;
  // Two windows may save at once.
  const fs::path part = place.string() + "." + std::to_string(std::random_device()()) + ".part";
  if (write_in_place(part, bytes)) {
    if (fs::exists(before)) fs::permissions(part, before.permissions(), error);
    fs::rename(part, place, error);
    if (!error) return true;
  }
  fs::remove(part, error);
  return false;
}

}  // namespace

Result<std::string> read_file(const std::string& path) {
  const std::ifstream file(std::filesystem::path(path), std::ios::binary);
  if (!file.good() || !is_file(path)) return Error{phrase("{} cannot be read.", {path})};
  std::ostringstream text;
  text << file.rdbuf();
  return std::move(text).str();
}

Status write_file(const std::string& path, const std::string& bytes) {
  if (replace_whole(path, bytes)) return Done{};
  return Error{phrase("{} cannot be written.", {path})};
}

bool file_exists(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

bool is_file(const std::string& path) {
  std::error_code error;
  return file_exists(path) && !std::filesystem::is_directory(path, error);
}

std::string absolute_path(const std::string& path) {
  std::error_code error;
  const std::filesystem::path whole = std::filesystem::absolute(path, error);
  if (error) return path;
  // Only the folder is resolved, so that a symbolic link to a file keeps its own name.
  const std::filesystem::path folder = std::filesystem::canonical(whole.parent_path(), error);
  return (error ? whole : folder / whole.filename()).string();
}

std::string file_name(const std::string& path) {
  return std::filesystem::path(path).filename().string();
}

std::string folder_of(const std::string& path) {
  return (std::filesystem::path(path).parent_path() / "").string();
}

}  // namespace netsplit::ui
