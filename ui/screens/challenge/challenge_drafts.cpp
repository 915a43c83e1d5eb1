#include "ui/screens/challenge/challenge_drafts.h"

#include <optional>
#include <utility>

#include "core/library/library.h"
#include "core/library/share_link.h"
#include "ui/screens/challenge/challenge_commands.h"
#include "ui/text/translation.h"
#include "ui/workspace/challenge_progress.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

void replace_draft(Workspace& workspace, const ChallengePlay& play, std::string link) {
  const Scenario* built_in = find_scenario(play.reference.id);
  if (built_in == nullptr || !built_in->challenge) return;
  workspace.merge_progress_of_other_tabs();
  ChallengeDraft& draft = workspace.saved.drafts[built_in->id];
  draft = {draft.revision + 1, std::move(link)};
}

}  // namespace

void save_draft(Workspace& workspace, const ChallengePlay& play) {
  if (play.attempt == play.reference.setup) return discard_draft(workspace, play);
  ShareLink attempt;
  attempt.scenario = shared_attempt(play);
  attempt.cursor_us = workspace.timeline->cursor_us();
  const Result<std::string> link = encode_share_link(attempt);
  if (link) return replace_draft(workspace, play, link.value());
  workspace.say_toast(phrase("Your attempt is too long to be saved."), Tone::bad);
}

void discard_draft(Workspace& workspace, const ChallengePlay& play) {
  replace_draft(workspace, play, {});
}

bool has_different_draft(Workspace& workspace, const ChallengePlay& play) {
  const std::optional<ShareLink> draft = find_draft(workspace, play.reference.id);
  if (!draft) return false;
  // A link omits default values, so the two attempts are compared in their canonical form.
  Scenario shown = draft->scenario;
  shown.setup = play.attempt;
  return write_scenario(shown) != write_scenario(draft->scenario);
}

}  // namespace netsplit::ui
