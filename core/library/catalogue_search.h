// The search of the window's catalogue and of `netsplit list`, over everything that is built in.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/library/search.h"

namespace netsplit {

// Titles and the index of experiments are ranked on different scales, so both yield these grades.
enum class MatchGrade : std::uint8_t { none, weak, related, good, whole_title };

// A `variant` is an experiment that is folded under another one, which is a hit too.
enum class HitKind : std::uint8_t {
  essay,
  interview_problem,
  playground,
  experiment,
  variant,
  challenge,
  design_template
};

struct CatalogueHit {
  HitKind kind{};
  MatchGrade grade{};
  std::string
      id;  // of the scenario, the template, or the essay's section; empty for the whole essay
  std::string title;
  std::string_view label;              // says what kind of thing this is, such as "Playground"
  const Scenario* scenario = nullptr;  // null for the essay and for a template
};

// Titles and labels are matched and returned in this language. The default is English.
struct SearchLanguage {
  std::string_view (*label)(const char* english) = [](const char* english) {
    return std::string_view(english);
  };
  std::string_view (*text)(const Scenario& scenario, std::string_view english) =
      [](const Scenario&, std::string_view english) { return english; };
};

// Every word of the query must occur in the title or in the other words.
MatchGrade grade_of_match(std::string_view query, std::string_view title,
                          std::string_view other_words);

// The best matches first. Requires: `experiments` is search_library(query), which a window caches.
std::vector<CatalogueHit> search_built_in(std::string_view query,
                                          std::span<const SearchHit> experiments,
                                          const SearchLanguage& language = {});

}  // namespace netsplit
