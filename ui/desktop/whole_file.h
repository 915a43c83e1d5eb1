// Reading and writing whole files, and taking their paths apart. Paths are UTF-8.
#pragma once

#include <string>

#include "core/base/result.h"

namespace netsplit::ui {

Result<std::string> read_file(const std::string& path);

// Replaces the file completely or not at all. Symbolic links are followed and permissions stay; a
// device or a pipe is written as it is.
Status write_file(const std::string& path, const std::string& bytes);

bool file_exists(const std::string& path);
bool is_file(const std::string& path);  // it exists and is not a folder
std::string absolute_path(const std::string& path);
std::string file_name(const std::string& path);
std::string folder_of(const std::string& path);  // with its last separator

}  // namespace netsplit::ui
