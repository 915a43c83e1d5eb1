#include "ui/workspace/challenge_progress.h"

#include <string>

#include "core/library/library.h"
#include "core/scenario/meters.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

void export_progress(Workspace& workspace) {
  std::string text = "name,score,par,link\r\n";
  for (const auto list : {challenges(), interview_problems()}) {
    for (const Scenario& one : list) {
      const SolvedChallenge* solved = workspace.saved.solution_of(one.id);
      if (solved == nullptr) continue;
      text += one.id + "," + format_reading(solved->unit, solved->score) + "," +
              (solved->par < 0 ? "" : format_reading(solved->unit, solved->par)) + ",\"" +
              workspace.url_of(solved->link) + "\"\r\n";
    }
  }
  workspace.save_bytes("netsplit-progress.csv", text);
}

}  // namespace netsplit::ui
