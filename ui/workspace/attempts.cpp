#include "ui/workspace/attempts.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "core/library/challenge/answer.h"
#include "core/library/challenge/rules.h"
#include "core/library/library.h"
#include "core/scenario/json_reader.h"
#include "ui/workspace/live.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// No scenario's id starts with this character.
constexpr char linked_challenge_prefix = '~';
// An entry of a link's view is one line, so this entry holds its text as a JSON string.
constexpr const char* unfinished_code_key = "unfinished_code";

// Two teachers may choose the same id, but a corrected challenge should keep its attempts.
std::string saved_name_of(const Scenario& reference) {
  const Scenario* built_in = find_scenario(reference.id);
  if (!reference.challenge || (built_in != nullptr && built_in->challenge)) return reference.id;
  Hasher hasher;
  hasher.text(reference.id);
  hasher.text(reference.title);
  hasher.text(reference.challenge->goal);
  return linked_challenge_prefix + format_hash(hasher.digest());
}

// The reference with the player's part of the attempt, which may contain an older copy of the rest.
Scenario with_players_part(Scenario reference, const Scenario& attempt) {
  if (!reference.challenge) {
    reference.setup.nodes = attempt.setup.nodes;
    reference.setup.script = attempt.setup.script;
    return reference;
  }
  const Challenge& played = *attempt.challenge;
  return reference.challenge->kind == ChallengeKind::interview
             ? challenge::with_answer(reference, played.interview.answer)
             : challenge::attempt_at(reference, attempt.setup, played.answered_impossible);
}

std::string attempt_identity(const Scenario& reference, const Scenario& attempt) {
  Hasher hasher;
  hasher.text(write_scenario(with_players_part(reference, attempt)));
  return format_hash(hasher.digest());
}

enum class AttemptSubject : std::uint8_t { challenge, drawing_board };

AttemptSubject subject_of(const Scenario& reference) {
  return reference.challenge ? AttemptSubject::challenge : AttemptSubject::drawing_board;
}

std::optional<ShareLink> decode_attempt(const std::string& link, AttemptSubject subject) {
  Result<ShareLink> decoded = decode_share_link(link);
  if (!decoded) return std::nullopt;
  const Scenario& attempt = decoded.value().scenario;
  const bool fits = subject == AttemptSubject::challenge ? static_cast<bool>(attempt.challenge)
                                                         : library_board_of(attempt) != nullptr;
  if (!fits) return std::nullopt;
  return std::move(decoded).value();
}

std::string_view unfinished_entry(const ShareLink& content) {
  const auto found = content.view.find(unfinished_code_key);
  return found == content.view.end() ? std::string_view() : found->second;
}

bool has_same_content(const Attempt& one, const Attempt& other) {
  return one.identity == other.identity &&
         unfinished_entry(one.content) == unfinished_entry(other.content);
}

}  // namespace

ShareLink attempt_content(Scenario attempt, const std::string& unfinished_code) {
  ShareLink content;
  content.scenario = std::move(attempt);
  if (!unfinished_code.empty()) {
    content.view[unfinished_code_key] =
        Json(unfinished_code).dump(-1, ' ', true, Json::error_handler_t::replace);
  }
  return content;
}

std::string Attempt::unfinished_code() const {
  const Json text = Json::parse(unfinished_entry(content), nullptr, false);
  return text.is_string() ? text.get<std::string>() : "";
}

void Attempts::begin(Workspace& workspace, const Scenario& reference) {
  reference_ = reference;
  name_ = saved_name_of(reference);
  blank_identity_ = attempt_identity(reference_, reference);
  is_embedded_ = workspace.embedded;
  saved_.clear();
  refresh(workspace);
  show(blank_attempt());
}

void Attempts::open(const Scenario& attempt) {
  Attempt opened{.content = attempt_content(attempt),
                 .identity = attempt_identity(reference_, attempt)};
  for (const bool is_shared : {false, true}) {
    if (is_shared && is_blank(opened)) break;  // nobody has shared the challenge as it was set
    for (const Attempt& saved : saved_) {
      if (saved.identity != opened.identity || saved.is_shared != is_shared) continue;
      show(saved);
      shown_.is_accepted = std::any_of(listed_.begin(), listed_.end(), [&](const Attempt& one) {
        return one.is_accepted && is_shown(one);
      });
      return;
    }
  }
  // The reader of an embedded page works on what its author has put there.
  opened.is_shared = !is_blank(opened) && !is_embedded_;
  show(std::move(opened));
}

void Attempts::resume(Workspace& workspace, Attempt attempt) {
  show(std::move(attempt));
  if (shown_.is_accepted || shown_.is_shared || is_blank(shown_)) return;
  workspace.merge_progress_of_other_tabs();
  save(workspace, shown_, may_overwrite(workspace));
}

void Attempts::start_over(Workspace& workspace) {
  const bool was_shared = is_shared();
  show(blank_attempt());
  if (was_shared) return;  // the next visit still continues the player's own attempt
  workspace.merge_progress_of_other_tabs();
  workspace.saved.attempts[name_ + "/blank"] = {workspace.saved.next_revision(name_), ""};
  workspace.keep();
  refresh(workspace);
}

void Attempts::edit(Workspace& workspace, const ShareLink& content) {
  Attempt edited{.content = content,
                 .identity = attempt_identity(reference_, content.scenario),
                 .is_shared = is_shared()};
  if (has_same_content(edited, shown_)) return;
  workspace.merge_progress_of_other_tabs();
  save(workspace, std::move(edited), may_overwrite(workspace));
}

void Attempts::accept(Workspace& workspace) {
  if (std::exchange(shown_.is_accepted, true)) return;
  if (is_shared() && shown_.key.empty()) return;  // the player has not worked on it
  Attempt accepted = shown_;
  accepted.content = attempt_content(shown_.content.scenario);  // the same as its solution link
  shown_.is_accepted = false;
  workspace.merge_progress_of_other_tabs();
  const bool keeps_all_text = shown_.unfinished_code().empty();
  save(workspace, std::move(accepted), keeps_all_text && may_overwrite(workspace));
}

void Attempts::adopt(Workspace& workspace) {
  NETSPLIT_ASSERT(is_shared());
  Attempt adopted = shown_;
  adopted.is_shared = false;
  adopted.is_accepted = false;  // the screen accepts it again, and then records its score
  workspace.merge_progress_of_other_tabs();
  save(workspace, std::move(adopted), may_overwrite(workspace));
}

bool Attempts::is_shown(const Attempt& attempt) const {
  return has_same_content(attempt, shown_) && attempt.is_shared == shown_.is_shared;
}

const Attempt* Attempts::previous() const {
  for (const Attempt& attempt : listed_) {
    if (!attempt.is_shared && !is_shown(attempt)) return &attempt;
  }
  return nullptr;
}

void Attempts::refresh(Workspace& workspace) {
  if (name_.empty()) return;
  workspace.merge_progress_of_other_tabs();
  std::map<std::string, Attempt> decoded;  // by link, because decoding is the slow part
  for (Attempt& attempt : saved_) decoded[attempt.link] = std::move(attempt);
  decoded[""] = blank_attempt();
  saved_.clear();
  for (const std::string& key : workspace.saved.attempt_keys(name_)) {
    const SavedAttempt& entry = workspace.saved.attempts.at(key);
    if (!decoded.contains(entry.link)) {
      const std::optional<ShareLink> content = decode_attempt(entry.link, subject_of(reference_));
      if (!content) continue;
      decoded[entry.link] = {.content = *content,
                             .identity = attempt_identity(reference_, content->scenario)};
    }
    Attempt& attempt = saved_.emplace_back(decoded.at(entry.link));
    attempt.key = entry.link.empty() ? "" : key;
    attempt.link = entry.link;
    // 0.7.0 marked a passed round in the link.
    attempt.is_accepted = entry.is_accepted || attempt.content.view.contains("passed");
    attempt.is_shared = entry.is_shared;
  }
  list_distinct_attempts();
}

// The list prefers the player's own copy of an attempt, which counts as accepted if any copy is.
void Attempts::list_distinct_attempts() {
  listed_.clear();
  for (const Attempt& attempt : saved_) {
    if (is_blank(attempt)) continue;
    const auto twin = std::find_if(listed_.begin(), listed_.end(), [&](const Attempt& one) {
      return has_same_content(one, attempt);
    });
    if (twin == listed_.end())
      listed_.push_back(attempt);
    else if (twin->is_shared && !attempt.is_shared)
      *twin = attempt;
    else if (twin->is_shared == attempt.is_shared && attempt.is_accepted)
      twin->is_accepted = true;
  }
}

Attempt Attempts::blank_attempt() const {
  return {.content = attempt_content(reference_), .identity = blank_identity_};
}

bool Attempts::is_blank(const Attempt& attempt) const {
  if (!reference_.challenge && attempt.content.scenario.setup.script.empty()) return true;
  return attempt.identity == blank_identity_ && unfinished_entry(attempt.content).empty();
}

// Requires: the changes of other tabs have been merged.
bool Attempts::may_overwrite(const Workspace& workspace) const {
  const auto entry = workspace.saved.attempts.find(shown_.key);
  if (entry == workspace.saved.attempts.end() || shown_.is_accepted) return false;
  return entry->second.link == shown_.link && entry->second.is_shared == shown_.is_shared &&
         !entry->second.is_accepted;
}

void Attempts::show(Attempt attempt) {
  shown_ = std::move(attempt);
  ++replacements_;
}

void Attempts::save(Workspace& workspace, Attempt attempt, bool overwrites) {
  const Result<std::string> link = encode_share_link(attempt.content);
  if (!link || std::ssize(unfinished_entry(attempt.content)) > share_link_encoded_max) {
    // The last version that was saved stays as an attempt of its own.
    attempt.key.clear();
    shown_ = std::move(attempt);
    return workspace.say_toast(phrase("Your attempt is too long to be saved."), Tone::bad);
  }
  SavedSession& saved = workspace.saved;
  const SavedAttempt entry{saved.next_revision(name_), link.value(), attempt.is_accepted,
                           attempt.is_shared};
  if (overwrites) {
    NETSPLIT_ASSERT(!saved.attempts.at(shown_.key).is_accepted);
    saved.attempts.at(shown_.key) = entry;
  }
  attempt.key = overwrites ? shown_.key : saved.add_attempt(name_, entry);
  attempt.link = link.value();
  shown_ = std::move(attempt);
  workspace.host.protect_storage();
  workspace.keep();
  refresh(workspace);
}

const Scenario* library_board_of(const Scenario& drawing) {
  if (!is_drawing_board(drawing)) return nullptr;
  const Scenario* listed = find_scenario(drawing.id);
  return listed != nullptr && is_drawing_board(*listed) ? listed : nullptr;
}

const SavedAttempt* latest_own_attempt(const SavedSession& saved, const std::string& challenge) {
  for (const std::string& key : saved.attempt_keys(challenge)) {
    const SavedAttempt& attempt = saved.attempts.at(key);
    if (!attempt.is_shared) return attempt.link.empty() ? nullptr : &attempt;
  }
  return nullptr;
}

std::optional<ShareLink> attempt_to_continue(Workspace& workspace, const Scenario& reference) {
  if (workspace.embedded || !(reference.challenge || is_drawing_board(reference)))
    return std::nullopt;
  workspace.merge_progress_of_other_tabs();
  const SavedAttempt* latest = latest_own_attempt(workspace.saved, saved_name_of(reference));
  if (latest == nullptr) return std::nullopt;
  // A finished attack cannot be continued, but the player may want to improve a fix.
  if (latest->is_accepted && reference.challenge &&
      reference.challenge->kind == ChallengeKind::break_it)
    return std::nullopt;
  return decode_attempt(latest->link, subject_of(reference));
}

std::vector<ShareLink> attempts_at_linked_challenges(const SavedSession& saved) {
  std::set<std::string> names;
  for (const auto& [key, attempt] : saved.attempts) {
    if (key.starts_with(linked_challenge_prefix)) names.insert(challenge_in_key(key));
  }
  std::vector<ShareLink> latest;
  for (const std::string& name : names) {
    std::vector<std::string> keys = saved.attempt_keys(name);
    std::stable_partition(keys.begin(), keys.end(), [&](const std::string& key) {
      return !saved.attempts.at(key).is_shared;
    });
    for (const std::string& key : keys) {
      std::optional<ShareLink> content =
          decode_attempt(saved.attempts.at(key).link, AttemptSubject::challenge);
      if (!content) continue;
      latest.push_back(std::move(*content));
      break;
    }
  }
  return latest;
}

}  // namespace netsplit::ui
