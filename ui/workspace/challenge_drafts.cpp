#include "ui/workspace/challenge_drafts.h"

#include <optional>
#include <utility>

#include "core/library/library.h"
#include "core/library/share_link.h"
#include "ui/text/translation.h"
#include "ui/workspace/challenge_commands.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

void replace_draft(Workspace& workspace, std::string link) {
  const Scenario* built_in = find_scenario(workspace.challenge.reference.id);
  if (built_in == nullptr || !built_in->challenge) return;
  workspace.merge_progress_of_other_tabs();
  ChallengeDraft& draft = workspace.saved.drafts[built_in->id];
  draft = {draft.revision + 1, std::move(link)};
}

std::optional<ShareLink> find_draft(Workspace& workspace, const std::string& id) {
  if (workspace.embedded) return std::nullopt;  // an embedded page saves nothing
  workspace.merge_progress_of_other_tabs();
  const auto draft = workspace.saved.drafts.find(id);
  if (draft == workspace.saved.drafts.end()) return std::nullopt;
  Result<ShareLink> link = decode_share_link(draft->second.link);
  if (!link || !link.value().scenario.challenge) return std::nullopt;
  return std::move(link).value();
}

}  // namespace

void save_draft(Workspace& workspace) {
  const ChallengePlay& play = workspace.challenge;
  if (play.attempt == play.reference.setup) return discard_draft(workspace);
  ShareLink attempt;
  attempt.scenario = shared_attempt(workspace);
  attempt.cursor_us = workspace.timeline->cursor_us();
  const Result<std::string> link = encode_share_link(attempt);
  if (link) return replace_draft(workspace, link.value());
  workspace.say_toast(phrase("Your attempt is too long to be saved."), Tone::bad);
}

void discard_draft(Workspace& workspace) { replace_draft(workspace, {}); }

bool has_different_draft(Workspace& workspace) {
  const std::optional<ShareLink> draft = find_draft(workspace, workspace.challenge.reference.id);
  if (!draft) return false;
  // A link omits default values, so the two attempts are compared in their canonical form.
  Scenario shown = draft->scenario;
  shown.setup = workspace.challenge.attempt;
  return write_scenario(shown) != write_scenario(draft->scenario);
}

bool open_draft(Workspace& workspace, const std::string& id) {
  const std::optional<ShareLink> draft = find_draft(workspace, id);
  if (!draft || !start_challenge(workspace, draft->scenario, draft->cursor_us)) return false;
  if (workspace.challenge.rejection.empty())
    workspace.say_toast(phrase("Restored your last attempt."));
  return true;
}

}  // namespace netsplit::ui
