#include "core/run/script_bundle.h"

#include <algorithm>
#include <utility>

#include "core/base/plain_text.h"
#include "core/run/script_tokens.h"
#include "core/run/setup.h"

namespace netsplit {
namespace {

constexpr std::string_view file_marker = "\n//# file: ";
constexpr std::string_view sources_marker = "\n//# sources:";

std::int32_t lines_in(std::string_view text) {
  return static_cast<std::int32_t>(std::count(text.begin(), text.end(), '\n'));
}

struct FileImport {
  std::string importer;  // empty for the script itself
  std::int32_t line = 0;
  std::string path;
};

// Finds `import "./a.js"`, and `from "./a.js"` in an import or an export.
void add_file_imports(const std::string& importer, std::string_view code,
                      std::vector<FileImport>& imports) {
  const SourceTokens tokens(code);
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (!tokens.is_string(i) || !tokens.is(i - 1, {"import", "from"}) ||
        !is_relative_import(tokens[i].text))
      continue;
    imports.push_back({importer, source_place(code, tokens[i].begin).line,
                       import_path(importer, tokens[i].text)});
  }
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

BundlePlace place_in_bundle(std::string_view bundle, std::int64_t offset) {
  const auto at = static_cast<std::size_t>(std::clamp<std::int64_t>(offset, 0, std::ssize(bundle)));
  const auto [line, column] = source_place(bundle, at);
  for (const BundledFile& file : bundled_files(bundle)) {
    if (at >= file.begin && at < file.end)
      return {file.path, line - file.lines_before, line, column};
  }
  return {{}, line, line, column};
}

bool has_project(std::string_view bundle) { return bundle.contains(sources_marker); }

bool has_project(const Code& code) { return code.text != nullptr && has_project(*code.text); }

std::string_view design_code(std::string_view bundle) {
  return bundle.substr(0, bundle.find(sources_marker));
}

std::string_view readable_code(std::string_view bundle) {
  return bundle.substr(0, bundle.find("\n//# project: ", design_code(bundle).size()));
}

std::string_view project_line(std::string_view bundle, std::string_view name) {
  const std::string marker = "\n//# " + std::string(name) + ": ";
  const std::size_t at = bundle.find(marker, design_code(bundle).size());
  if (at == bundle.npos) return {};
  const std::string_view rest = bundle.substr(at + marker.size());
  return rest.substr(0, rest.find('\n'));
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
  if (has_project(script)) return script;
  const std::vector<BundledFile> files = bundled_files(script);
  std::vector<std::string> paths;
  std::vector<FileImport> imports;
  const std::string entry = files.empty() ? script : script.substr(0, files[0].marker);
  add_file_imports({}, entry, imports);
  for (const BundledFile& file : files) {
    paths.push_back(file.path);
    add_file_imports(file.path, script.substr(file.begin, file.end - file.begin), imports);
  }
  // The loop also visits the imports that it appends.
  for (std::size_t i = 0; i < imports.size() && script.size() <= code_bytes_max; ++i) {
    const auto [importer, line, path] = imports[i];
    if (std::find(paths.begin(), paths.end(), path) != paths.end()) continue;
    const std::string place =
        (importer.empty() ? "" : importer + ", ") + "line " + std::to_string(line) + ": ";
    if (!path.ends_with(".js") && !path.ends_with(".mjs"))
      return Error{place + "cannot import \"" + path + "\": expected a name that ends in .js"};
    Result<std::string> text = read(path);
    if (text) text = plain_text(std::move(text).value(), path);
    if (!text) return Error{place + text.error_phrase()};
    paths.push_back(path);
    std::string code = std::move(text).value();
    // A file may import the script itself, which must not be evaluated twice.
    if (code == entry) code = "export * from \"netsplit/entry\";\n";
    script.append(file_marker).append(path).append("\n").append(code);
    add_file_imports(path, code, imports);
  }
  return script;
}

}  // namespace netsplit
