// netsplit new: a protocol to begin with, and what an editor needs to know of it.
#include <filesystem>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/output_file.h"
#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/script/embedded_texts.h"

namespace netsplit::cli {
namespace {

Status write_text(const std::string& path, std::string_view text) {
  Result<OutputFile> file = OutputFile::open("new", path);
  if (!file) return file.failure();
  const Status written = file.value().write(text);
  return written ? file.value().finish() : written;
}

}  // namespace

int new_protocol(const std::string& path, const std::string& from) {
  if (!path.ends_with(".js"))
    return refuse("new: expected a file name that ends in .js, such as mine.js; found \"" + path +
                  "\"");
  if (std::filesystem::exists(path))
    return refuse("new: " + path + " already exists and was not changed; choose another name");
  if (!from.empty() && script::template_text(from).empty()) {
    std::vector<std::string> names(script::designs.begin(), script::designs.end());
    names.insert(names.end(), script::twins.begin(), script::twins.end());
    return refuse("--from: there is no template \"" + from + "\"; " +
                  expected_names(from, names).english());
  }
  const std::string text = script::text_to_begin_with(from, path);
  const auto types = std::filesystem::path(path).parent_path() / "netsplit.d.ts";
  for (const Status& written :
       {write_text(path, text), write_text(types.string(), script::netsplit_text())}) {
    if (!written) return refuse(written.error());
  }
  print(
      "Created " + path +
      (from.empty() ? ", a small protocol with a bug to find" : " from the " + from + " template") +
      ". Run it with: netsplit run " + path + "\n");
  return as_expected;
}

}  // namespace netsplit::cli
