// What the desktop app remembers, as text files in one folder: `session`, `unsaved`, `recent-files`
// and `page`. Each file is replaced atomically, because several windows may share the folder.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit::ui {

class Settings {
 public:
  // With an empty folder, nothing is read or written. `report` receives problems with the files.
  Settings(std::string folder, std::function<void(std::string)> report);

  // The text of ui/workspace/saved_session.h. A file that is damaged or comes from a newer version
  // is renamed, and counts as empty.
  std::string read_session();
  void write_session(const std::string& text) { write("session", text); }

  // A copy of the session's work if that work is in no file, and otherwise empty.
  std::string read_unsaved() const { return read("unsaved"); }
  void write_unsaved(const std::string& work) { write("unsaved", work); }

  const std::vector<std::string>& recent_files() const { return recent_files_; }  // newest first
  // Moves the path to the front of the list, or removes it.
  void set_recent(const std::string& path, bool is_listed);

  std::string read_page() const { return read("page"); }
  void write_page(const std::string& address) { write("page", address); }

 private:
  std::string path_of(std::string_view name) const;
  std::string read(std::string_view name) const;
  void write(std::string_view name, const std::string& text);
  void read_recent_files();

  std::string folder_;
  std::function<void(std::string)> report_;
  std::vector<std::string> recent_files_;
  bool has_failed_ = false;  // a failed write is reported only once
};

}  // namespace netsplit::ui
