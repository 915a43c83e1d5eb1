// A script and the files that it imports, as one text. Each imported file follows the script, after
// a line "//# file: PATH". Scenarios and share links hold this text, so a run never reads a file.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace netsplit {

struct Code;

// The title of a script that exports none.
inline constexpr const char* untitled_script = "My protocol";

struct BundledFile {
  std::string path;        // relative to the script's folder
  std::size_t marker = 0;  // the offsets of the line that names the file, and of the file's code
  std::size_t begin = 0;
  std::size_t end = 0;
  std::int32_t lines_before = 0;
};
std::vector<BundledFile> bundled_files(std::string_view bundle);

struct BundlePlace {
  std::string file;  // empty in the script itself
  std::int32_t line = 0;
  std::int32_t bundle_line = 0;
  std::int32_t column = 0;
};
// An offset outside the bundle counts as its nearer end.
BundlePlace place_in_bundle(std::string_view bundle, std::int64_t offset);

// The command line's loader (core/real_code) appends a project to its test file: a line "//#
// sources:", the project's own files, which are only quoted, a line "//# project: JSON" for
// "netsplit/app", and a line "//# answers: " for core/script/interpreter/project_answers.h. A
// finding that 0.6.0 has saved ends with a line "//# process: STRING" instead, for process.h in the
// same folder.
bool has_project(std::string_view bundle);
bool has_project(const Code& code);
// The bundle without its project.
std::string_view design_code(std::string_view bundle);
// The bundle without the lines that only Netsplit reads.
std::string_view readable_code(std::string_view bundle);
// The rest of the line "//# NAME: ", or nothing if there is no project.
std::string_view project_line(std::string_view bundle, std::string_view name);

bool is_relative_import(std::string_view specifier);
// The path of the file that `specifier` names in the file `importer`.
std::string import_path(std::string_view importer, std::string_view specifier);

// Appends the files that the script imports, directly or not, unless it already contains them.
// Errors: those of `read`, with the line of the import.
Result<std::string> with_imported_files(
    std::string script, const std::function<Result<std::string>(const std::string&)>& read);

}  // namespace netsplit
