#include "ui/workspace/challenge_progress.h"

#include <utility>

#include "core/library/library.h"
#include "core/scenario/meters.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

std::optional<ShareLink> find_draft(Workspace& workspace, const std::string& id) {
  if (workspace.embedded) return std::nullopt;  // an embedded page saves nothing
  workspace.merge_progress_of_other_tabs();
  return decode_draft(workspace.saved, id);
}

std::optional<ShareLink> decode_draft(const SavedSession& saved, const std::string& id) {
  const auto draft = saved.drafts.find(id);
  if (draft == saved.drafts.end()) return std::nullopt;
  Result<ShareLink> link = decode_share_link(draft->second.link);
  if (!link || !link.value().scenario.challenge) return std::nullopt;
  return std::move(link).value();
}

void export_progress(Workspace& workspace) {
  std::string text = "name,score,par,link\r\n";
  for (const Scenario& one : challenges()) {
    const SolvedChallenge* solved = workspace.saved.solution_of(one.id);
    if (solved == nullptr) continue;
    text += one.id + "," + format_reading(solved->unit, solved->score) + "," +
            (solved->par < 0 ? "" : format_reading(solved->unit, solved->par)) + ",\"" +
            workspace.url_of(solved->link) + "\"\r\n";
  }
  workspace.save_bytes("netsplit-progress.csv", text);
}

}  // namespace netsplit::ui
