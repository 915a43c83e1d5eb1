// The player's attempts at one challenge or interview problem, in the saved session. The drawings
// on a drawing board are attempts too.
//
// 1. An edit overwrites only the attempt that it was made on, and only if that attempt has not been
//    accepted, and no other tab has changed it meanwhile. Otherwise the edit begins a new attempt.
// 2. An opened attempt that the player has not saved is *shared*. Its edits are saved apart from
//    the player's own attempts, and it earns no credit, until the player adopts it.
// 3. Every change is written at once, so that the next change in any tab finds it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/library/share_link.h"
#include "ui/workspace/saved_session.h"

namespace netsplit::ui {

struct Workspace;

// `unfinished_code` is the editor's text, while that text has an error.
ShareLink attempt_content(Scenario attempt, const std::string& unfinished_code = {});

struct Attempt {
  ShareLink content;
  std::string identity;   // the same for equal scenarios, whichever release has saved them
  std::string key = {};   // in SavedSession::attempts; empty if the attempt is not saved
  std::string link = {};  // as it is saved
  bool is_accepted = false;
  bool is_shared = false;

  std::string unfinished_code() const;
};

class Attempts {
 public:
  // Begins a visit of this challenge, with a blank attempt.
  void begin(Workspace& workspace, const Scenario& reference);
  // Shows an attempt from a link, a file or the browser's history, and finds out whose it is.
  void open(const Scenario& attempt);
  // Shows a listed attempt. The next visit continues it, unless it is accepted or shared.
  void resume(Workspace& workspace, Attempt attempt);
  void start_over(Workspace& workspace);
  // Leaves the shown attempt as it is saved, so that the next edit begins a new one.
  void detach() { shown_.key.clear(); }

  void edit(Workspace& workspace, const ShareLink& content);
  // The shown attempt has passed, so no edit may overwrite it.
  void accept(Workspace& workspace);
  // Makes the shared attempt the player's own.
  void adopt(Workspace& workspace);

  const Scenario& reference() const { return reference_; }
  const Attempt& shown() const { return shown_; }
  bool is_shared() const { return shown_.is_shared; }
  bool is_shown(const Attempt& attempt) const;
  // Increases whenever another attempt takes the place of the shown one.
  std::int64_t replacements() const { return replacements_; }

  // The saved attempts, the latest first, without blank ones and repetitions.
  const std::vector<Attempt>& listed() const { return listed_; }
  // The player's latest own attempt besides the shown one, or null.
  const Attempt* previous() const;
  // Reads the list again, with the changes of other tabs.
  void refresh(Workspace& workspace);

 private:
  void list_distinct_attempts();
  Attempt blank_attempt() const;
  bool is_blank(const Attempt& attempt) const;
  bool may_overwrite(const Workspace& workspace) const;
  void show(Attempt attempt);
  void save(Workspace& workspace, Attempt attempt, bool overwrites);

  Scenario reference_;
  std::string name_;  // of the challenge in the saved session
  std::string blank_identity_;
  bool is_embedded_ = false;
  Attempt shown_;
  std::vector<Attempt> saved_;  // the latest first
  std::vector<Attempt> listed_;
  std::int64_t replacements_ = 0;
};

// The library's drawing board on which this scenario was drawn, or null.
const Scenario* library_board_of(const Scenario& drawing);

// Null if the player has no attempt at this challenge, or has started over since.
const SavedAttempt* latest_own_attempt(const SavedSession& saved, const std::string& challenge);

// The attempt that a visit of this scenario continues, if it is a challenge or a drawing board.
std::optional<ShareLink> attempt_to_continue(Workspace& workspace, const Scenario& reference);

// The latest attempt at each challenge that is not built in.
std::vector<ShareLink> attempts_at_linked_challenges(const SavedSession& saved);

}  // namespace netsplit::ui
