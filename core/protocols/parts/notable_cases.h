// Chooses what a playground's picture shows. A picture follows one request at a time, and keeps a
// notable one for long enough to be read. The choice is a function of the run, so a seek, a share
// link and a replay all show the same request.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/sim/data_views.h"

namespace netsplit {

// Unlike other optional views, a picture is shown only if the scenario names it.
inline bool wants_picture(viz::Views& views, std::string_view name) {
  return views.wants(name) && !views.chosen.empty();
}

// From `at_us` on, the subject is worth showing. An ordinary request has the gravity 0.
struct NotableCase {
  Time at_us = 0;
  int gravity = 0;
  std::int64_t subject = 0;
};

inline constexpr Time case_kept_us = seconds(15);
inline constexpr Time case_kept_among_equals_us = seconds(5);

// A graver case replaces the shown one at once, and any other case only after the shown one has had
// its time. Returns nothing if there is no case.
inline std::optional<std::int64_t> shown_subject(std::vector<NotableCase> cases, Time now_us) {
  if (cases.empty()) return std::nullopt;
  std::stable_sort(cases.begin(), cases.end(),
                   [](const NotableCase& a, const NotableCase& b) { return a.at_us < b.at_us; });
  // Callers list only recent cases. Starting at a round time keeps the choice from changing
  // whenever the oldest of them drops out.
  const Time start_us = (now_us / (2 * case_kept_us) - 1) * 2 * case_kept_us;
  NotableCase shown = cases.front();
  for (const NotableCase& next : cases) {
    const Time kept_us = next.gravity == shown.gravity ? case_kept_among_equals_us : case_kept_us;
    if (shown.at_us < start_us || next.gravity > shown.gravity ||
        next.at_us - shown.at_us >= kept_us)
      shown = next;
  }
  return shown.subject;
}

}  // namespace netsplit
