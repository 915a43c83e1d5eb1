#include "ui/workspace/attempt_commands.h"

#include <cstddef>
#include <cstdint>
#include <vector>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// The solution with the best score, or else the latest accepted attempt. Null if there is none.
const Attempt* best_accepted_attempt(const Workspace& workspace) {
  const Attempts& attempts = workspace.attempts;
  const SolvedChallenge* solved = workspace.saved.solution_of(attempts.reference().id);
  const Attempt* best = nullptr;
  for (const Attempt& attempt : attempts.listed()) {
    if (!attempt.is_accepted || attempt.is_shared) continue;
    if (best == nullptr || (solved != nullptr && attempt.link == solved->link)) best = &attempt;
  }
  return best;
}

}  // namespace

bool chooses_attempt(std::string_view verb) {
  return verb == "restore" || verb == "accepted" || verb == "open";
}

Result<Attempt> chosen_attempt(Workspace& workspace, std::string_view verb,
                               std::string_view value) {
  if (workspace.overlay == Overlay::attempts) workspace.overlay = Overlay::none;
  const std::vector<Attempt>& listed = workspace.attempts.listed();
  const Attempt* chosen = nullptr;
  if (verb == "restore") {
    chosen = workspace.attempts.previous();
  } else if (verb == "accepted") {
    chosen = best_accepted_attempt(workspace);
  } else if (const Result<std::int64_t> number = parse_integer(value, 1, std::ssize(listed))) {
    chosen = &listed[static_cast<std::size_t>(number.value() - 1)];
  }
  if (chosen == nullptr) return Error{phrase("There is no such saved attempt.")};
  return *chosen;
}

Status show_attempts(Workspace& workspace) {
  workspace.attempts.refresh(workspace);
  workspace.overlay = Overlay::attempts;
  return Done{};
}

}  // namespace netsplit::ui
