// Writes the lessons as static pages, and the still pictures, into the site:
// `netsplit-learn-pages FOLDER [URL]`. It runs under Node when the site is built.
#include <cstdio>
#include <filesystem>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "core/script/engine/script_protocols.h"
#include "ui/learn/learn_pages.h"
#include "ui/learn/stills.h"

namespace {

int fail(const std::string& reason) {
  std::fprintf(stderr, "netsplit-learn-pages: %s\n", reason.c_str());
  return 1;
}

bool write_file(const std::filesystem::path& path, const std::string& text) {
  std::error_code ignored;  // opening the file fails then
  std::filesystem::create_directories(path.parent_path(), ignored);
  std::FILE* file = std::fopen(path.c_str(), "wb");
  if (file == nullptr) return false;
  const bool complete = std::fwrite(text.data(), 1, text.size(), file) == text.size();
  return std::fclose(file) == 0 && complete;
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the build, as it should.
int main(int count, char** arguments) {
  using namespace netsplit;
  if (count != 2 && count != 3) return fail("expected the site's folder, and optionally its URL");
  const std::string site = count == 3 ? arguments[2] : "";
  script::run_scripts();
  if (!library_errors().empty()) return fail(library_errors().front());
  if (!library_errors(Collection::figures).empty())
    return fail(library_errors(Collection::figures).front());
  std::vector<const Scenario*> experiments;
  for (const Scenario& listed : catalogue()) {
    experiments.push_back(find_scenario(listed.id));
    if (experiments.back() == nullptr) return fail(listed.id + ": the scenario cannot be read");
  }
  std::vector<std::string> ids;
  for (const auto list : {catalogue(), playgrounds(), closing_stages(), challenges(),
                          interview_problems(), figure_scenarios()}) {
    for (const Scenario& listed : list) ids.push_back(listed.id);
  }
  for (const auto& files :
       {ui::still_pictures(ids, !site.empty()), ui::learn_pages(experiments, site)}) {
    if (!files) return fail(files.error());
    for (const ui::SiteFile& file : files.value()) {
      const std::filesystem::path path = std::filesystem::path(arguments[1]) / file.path;
      if (!write_file(path, file.text)) return fail("cannot write " + path.string());
    }
  }
  return 0;
}
