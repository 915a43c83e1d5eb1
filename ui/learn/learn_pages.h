// The lessons as static web pages: an article for each experiment, an index and the glossary.
// docs/lessons.md describes them. The pages also need learn.css and search.js from this folder.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace netsplit::ui {

struct SiteFile {
  std::string path;  // relative to the site's root, such as "learn/lamport/index.html"
  std::string text;
};

// The pages link only to the given experiments, which keep their order within a chapter.
// learn/index.html comes last. If the site's address is given, the pages name their preview images.
// Requires: there is no ImGui context, and the language is English.
// Errors: the first experiment whose run cannot start, or whose task cannot be carried out.
Result<std::vector<SiteFile>> learn_pages(std::span<const Scenario* const> experiments,
                                          std::string_view site = {});

}  // namespace netsplit::ui
