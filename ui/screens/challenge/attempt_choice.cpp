#include "ui/screens/challenge/attempt_choice.h"

#include <algorithm>
#include <string>

#include "ui/screens/lesson/lesson_frame.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

std::vector<ChallengeButton> earlier_attempt_buttons(const Workspace& workspace, bool is_blank) {
  const Attempts& attempts = workspace.attempts;
  const std::vector<Attempt>& listed = attempts.listed();
  std::vector<ChallengeButton> buttons;
  if (is_blank && !attempts.is_shared() && attempts.previous() != nullptr)
    buttons.push_back(challenge_button("restore", t("Restore my previous attempt"), Icon::undo));
  const auto is_shown = [&](const Attempt& attempt) { return attempts.is_shown(attempt); };
  if (!std::all_of(listed.begin(), listed.end(), is_shown)) {
    buttons.push_back(
        challenge_button("attempts", t("My attempts ({})", {listed.size()}), Icon::list));
  }
  return buttons;
}

void draw_shared_notice(Workspace& workspace, Column& column, const ButtonFlow& flow) {
  const std::string_view title = t("Shared: this came from a link");
  const std::string_view text = workspace.attempts.shown().key.empty()
                                    ? t("It does not count as your work, and replaces nothing.")
                                    : t("Your edits are saved, but do not count as your work.");
  draw_titled_card(column, Icon::link, palette().orange, title, text);
  workspace.controls.add_text(OutlineRole::text, std::string(title) + ". " + std::string(text));
  std::vector<ChallengeButton> buttons{challenge_button("adopt", t("Make it mine"))};
  if (workspace.attempts.previous() != nullptr)
    buttons.push_back(challenge_button("restore", t("Back to my attempt")));
  draw_button_flow(workspace, column, buttons, flow);
}

}  // namespace netsplit::ui
