// Hands the saved session to the host, and decides which run the next visit continues.
#include <optional>
#include <string>
#include <utility>

#include "core/library/library.h"
#include "ui/workspace/work_file.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

void Workspace::note_linked_run(const Scenario& linked) {
  const Result<ShareLink> last = decode_share_link(saved.work);
  linked_run_ = {document, screen->link(*this).scenario, last && last.value().scenario == linked};
}

bool Workspace::has_code_from_link() const {
  if (left_challenge && attempts.is_shared()) return true;
  if (!linked_run_ || linked_run_->document != document) return false;
  const Scenario* listed = find_scenario(linked_run_->scenario.id);
  return listed == nullptr || listed->setup.code != linked_run_->scenario.setup.code;
}

bool Workspace::shows_unchanged_link() const {
  return is_as_linked() && !linked_run_->is_last_work;
}

bool Workspace::is_as_linked() const {
  if (is_page(screen->kind()) || !linked_run_ || linked_run_->document != document) return false;
  if (screen->kind() == ScreenKind::challenge) return attempts.is_shared();
  if (arrival) return true;
  Scenario shown = screen->link(*this).scenario;
  if (is_live()) shown.setup.until_us = linked_run_->scenario.setup.until_us;  // it grows by itself
  return shown == linked_run_->scenario;
}

void Workspace::merge_progress_of_other_tabs() {
  std::string text = host.kept_now ? host.kept_now() : "";
  if (text == stored_.text) return;
  const Result<SavedSession> other = read_saved_session(text);
  stored_ = {std::move(text), std::nullopt};
  if (!other) return;
  stored_.work = other.value().work;
  saved.merge_progress(other.value());
}

void Workspace::keep() {
  if (!host.keep || embedded) return;
  note_finished_lesson();
  merge_progress_of_other_tabs();
  const std::string last_work = stored_.work.value_or(saved.work);
  // Looking at somebody's link must not replace a run that the user has made.
  if (holds_own_run(last_work) && shows_unchanged_link()) {
    saved.work = last_work;
  } else if (!is_page(screen->kind())) {
    saved.work = address();
    // A run that no link holds is saved as the file that opens it.
    const ParsedAddress parsed = parse_address(saved.work).value();
    if (parsed.screen && parsed.rest.empty())
      saved.work = write_scenario(screen->link(*this).scenario);
  }
  stored_ = {write_saved_session(saved), saved.work};
  host.keep(stored_.text);
}

}  // namespace netsplit::ui
