#include "ui/workspace/compared_runs.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/error_text.h"
#include "core/library/library.h"
#include "core/library/share_link.h"
#include "core/report/compare.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

Status Workspace::compare_with(std::string_view what) {
  if (what.empty()) {
    if (!compared.empty()) return compare_with("off");
    if (scenario.compare.empty())
      return Error{
          phrase("This experiment has no suggested comparison. Choose a parameter to change.")};
    what = scenario.compare;
  }
  if (what == "off") {
    compared.clear();
    compared_shown = {};
    pane = 0;
    changed();
    return Done{};
  }
  const auto listed = std::find(compared.begin(), compared.end(), what);
  if (listed != compared.end()) {
    compared.erase(listed);
    pane = 0;
    changed();
    return Done{};
  }
  if (is_assignment(what)) {
    const Result<Setup> varied = with_parameters(timeline->setup(), what);
    if (!varied) return varied.failure();
  } else if (awaits_script(what)) {
    host.after_scripts("compare", what);
    return Done{};
  } else if (find_scenario(what) == nullptr) {
    std::vector<std::string> known;
    for (const Scenario& each : netsplit::catalogue()) known.push_back(each.id);
    return Error{unknown_name(phrase("scenario"), what, known)};
  }
  if (compared.size() == compared_runs_max)
    return Error{phrase("You can compare at most four runs. Remove one first.")};
  compared.emplace_back(what);
  changed();
  return Done{};
}

}  // namespace netsplit::ui
