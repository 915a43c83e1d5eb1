#include "core/run/script_bundle.h"

#include <algorithm>
#include <utility>

#include "core/base/plain_text.h"
#include "core/run/setup.h"

namespace netsplit {
namespace {

constexpr std::string_view file_marker = "\n//# file: ";

std::int32_t lines_in(std::string_view text) {
  return static_cast<std::int32_t>(std::count(text.begin(), text.end(), '\n'));
}

// The path in `import … from "./a.js"`, `export … from "./a.js"`, `} from "./a.js"` or
// `import "./a.js"`. The interpreter reports an import that is laid out in another way as missing.
std::string_view specifier_in(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  const std::size_t quote = line.find_first_of("\"'`");
  if (quote == std::string_view::npos || line.starts_with("/") || line.starts_with("*")) return {};
  const std::string_view before = line.substr(0, line.find_last_not_of(" \t", quote - 1) + 1);
  if (before != "import" && !before.ends_with("from")) return {};
  if (before.find("//") != std::string_view::npos) return {};
  return line.substr(quote + 1, line.find(line[quote], quote + 1) - quote - 1);
}

}  // namespace

std::vector<BundledFile> bundled_files(std::string_view bundle) {
  std::vector<BundledFile> files;
  std::int32_t lines = 0;
  std::size_t counted = 0;
  for (std::size_t at = bundle.find(file_marker); at != std::string_view::npos;) {
    const std::size_t name = at + file_marker.size();
    const std::size_t name_end = std::min(bundle.find('\n', name), bundle.size());
    const std::size_t next = bundle.find(file_marker, name_end);
    const std::size_t end = std::min(next, bundle.size());
    const std::size_t begin = std::min(name_end + 1, end);
    lines += lines_in(bundle.substr(counted, begin - counted));
    counted = begin;
    files.push_back({std::string(bundle.substr(name, name_end - name)), at, begin, end, lines});
    at = next;
  }
  return files;
}

bool is_relative_import(std::string_view specifier) {
  return specifier.starts_with("./") || specifier.starts_with("../");
}

std::string import_path(std::string_view importer, std::string_view specifier) {
  const std::string joined =
      std::string(importer.substr(0, importer.rfind('/') + 1)) + std::string(specifier);
  std::vector<std::string_view> parts;
  for (std::string_view rest = joined; !rest.empty();) {
    const std::string_view part = rest.substr(0, rest.find('/'));
    rest.remove_prefix(std::min(part.size() + 1, rest.size()));
    if (part == ".." && !parts.empty() && parts.back() != "..") {
      parts.pop_back();
    } else if (!part.empty() && part != ".") {
      parts.push_back(part);
    }
  }
  std::string path;
  for (const std::string_view part : parts) path.append(path.empty() ? "" : "/").append(part);
  return path;
}

Result<std::string> with_imported_files(
    std::string script, const std::function<Result<std::string>(const std::string&)>& read) {
  std::vector<std::string> paths;
  for (BundledFile& file : bundled_files(script)) paths.push_back(std::move(file.path));
  std::string importer;
  std::int32_t number = 0;
  // The loop also reads the lines that it appends.
  for (std::size_t at = 0; at < script.size() && script.size() <= code_bytes_max;) {
    const std::string line = script.substr(at, script.find('\n', at) - at);
    at += line.size() + 1;
    ++number;
    if (line.starts_with(file_marker.substr(1))) {
      importer = line.substr(file_marker.size() - 1);
      number = 0;
    }
    const std::string_view specifier = specifier_in(line);
    if (!is_relative_import(specifier)) continue;
    const std::string path = import_path(importer, specifier);
    if (std::find(paths.begin(), paths.end(), path) != paths.end()) continue;
    const std::string place =
        (importer.empty() ? "" : importer + ", ") + "line " + std::to_string(number) + ": ";
    if (!path.ends_with(".js") && !path.ends_with(".mjs"))
      return Error{place + "cannot import \"" + path + "\": expected a name that ends in .js"};
    const Result<std::string> text = read(path);
    if (!text) return Error{place + text.error_phrase()};
    paths.push_back(path);
    script.append(file_marker).append(path).append("\n").append(plain_text(text.value()));
  }
  return script;
}

}  // namespace netsplit
