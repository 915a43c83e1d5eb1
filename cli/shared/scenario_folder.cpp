#include "cli/shared/scenario_folder.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>
#include <string_view>

#include "cli/shared/common.h"
#include "core/base/spelling.h"
#include "core/scenario/script_file.h"

namespace netsplit::cli {
namespace {

bool declares_scenario(const std::string& source) {
  std::istringstream words(source);
  for (std::string before, word; words >> word; before = word) {
    const bool declares = before == "const" || before == "let" || before == "var";
    if (declares && (word == "scenario" || word.starts_with("scenario="))) return true;
  }
  return false;
}

// The files that these files import or name, directly or indirectly.
std::set<std::filesystem::path> imported_by(const std::vector<std::string>& files) {
  std::set<std::filesystem::path> imported;
  for (const std::string& file : files) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(file, ignored)) continue;
    const Result<std::string> text = read_input(file);
    if (!text) continue;
    (void)with_script_beside(text.value(), file, [&](const std::string& name) {
      const std::filesystem::path path = std::filesystem::path(file).parent_path() / name;
      imported.insert(path.lexically_normal());
      return read_input(path.string());
    });
  }
  return imported;
}

// Empty for a file that is to be run. A file that cannot be read is run, so that it fails, and so
// is a design that has lost its scenario.
std::string_view why_skipped(const std::filesystem::path& path, bool is_imported) {
  static const std::set<std::string> settings{"jsconfig.json", "tsconfig.json", "package.json",
                                              "package-lock.json"};
  const std::string name = lower_case(path.filename().string());
  if (settings.contains(name)) return "it is another tool's configuration file";
  std::error_code fault;
  if (std::filesystem::is_other(path, fault)) return "it is not a regular file";
  const Result<std::string> read = read_text_input(path.string());
  if (!read) return {};
  const std::string& text = read.value();
  if (!name.ends_with(".json")) {
    const bool is_design =
        !is_imported && text.contains("netsplit/parts") && text.contains("design(");
    return is_design || declares_scenario(text) ? "" : "it declares no scenario";
  }
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  return first != text.npos && text[first] == '[' ? "it is a schedule, for --script" : "";
}

}  // namespace

Result<std::vector<std::string>> scenarios_in(const std::string& folder) {
  namespace fs = std::filesystem;
  std::vector<std::string> files;
  std::error_code fault;
  std::set<fs::path> visited{fs::canonical(folder, fault)};
  fs::recursive_directory_iterator at(folder, fs::directory_options::follow_directory_symlink,
                                      fault);
  for (; !fault && at != fs::recursive_directory_iterator(); at.increment(fault)) {
    std::error_code ignored;
    const fs::path& path = at->path();
    if (at->is_directory(ignored)) {
      if (path.filename() == "node_modules" || !visited.insert(fs::canonical(path, ignored)).second)
        at.disable_recursion_pending();
      continue;
    }
    const std::string extension = lower_case(path.extension().string());
    if (extension == ".json" || extension == ".js" || extension == ".mjs" ||
        path.string().ends_with(".netsplit.ts"))
      files.push_back(path.string());
  }
  if (fault) return Error{folder + ": " + fault.message()};
  std::sort(files.begin(), files.end());
  std::vector<std::string> scenarios;
  const std::set<fs::path> imported = imported_by(files);
  for (const std::string& file : files) {
    const std::string_view why =
        why_skipped(file, imported.contains(fs::path(file).lexically_normal()));
    if (why.empty()) {
      scenarios.push_back(file);
    } else {
      note(file + ": skipped, because " + std::string(why));
    }
  }
  if (!scenarios.empty()) return scenarios;
  return Error{folder +
               ": there is no scenario in this folder; expected files named *.json, or *.js with "
               "a scenario"};
}

}  // namespace netsplit::cli
