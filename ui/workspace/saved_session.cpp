// The text is a head, "netsplit 2 0123456789abcdef", with version and checksum of what follows; a
// line each for theme, language, an unused setting and the lessons that were read; and the work up
// to the end. Version 1 had neither pace nor lessons. The line of lessons also lists the solved
// challenges, as "id:score:par:unit:link", the attempts, as "key:kind:revision:link", and the
// penalties, as "id:penalty". Earlier releases keep these words as unknown lessons. Up to 0.7.0, a
// challenge had only two attempts, with the keys "id" and "id/previous" and the kind "draft".
#include "ui/workspace/saved_session.h"

#include <algorithm>

#include "core/base/hash.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

constexpr std::string_view name = "netsplit ";
constexpr std::string_view version = "2";
constexpr std::string_view penalty_suffix = ":penalty";

struct AttemptKind {
  std::string_view word;
  bool is_accepted;
  bool is_shared;
};
constexpr AttemptKind attempt_kinds[] = {{"own", false, false},
                                         {"own-accepted", true, false},
                                         {"shared", false, true},
                                         {"shared-accepted", true, true}};

std::string checksum(std::string_view body) {
  Hasher hasher;
  hasher.text(body);
  return format_hash(hasher.digest());
}

// What stands before `end`, which is taken away with it.
std::string_view take_until(std::string_view& text, char end) {
  const std::string_view part = text.substr(0, text.find(end));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

bool is_number(std::string_view text) {
  return !text.empty() && text.size() < 10 &&
         text.find_first_not_of("0123456789") == std::string_view::npos;
}

std::string attempt_key(const std::string& challenge, const std::string& link, std::int64_t salt) {
  return challenge + "/" + checksum(std::to_string(salt) + link);
}

// Adds the attempt unless an entry has the same link and at least its merits.
void add_missing_attempt(SavedSession& saved, const std::string& challenge,
                         const SavedAttempt& attempt) {
  for (const std::string& key : saved.attempt_keys(challenge)) {
    const SavedAttempt& known = saved.attempts.at(key);
    const bool lacks_merit =
        (attempt.is_accepted && !known.is_accepted) || (!attempt.is_shared && known.is_shared);
    if (known.link == attempt.link && !lacks_merit) return;
  }
  saved.add_attempt(challenge, attempt);
}

// The key of the latest own attempt at each challenge.
std::map<std::string, std::string> continued_attempts(const SavedSession& saved) {
  std::map<std::string, std::string> keys;
  for (const auto& [key, attempt] : saved.attempts) {
    if (attempt.is_shared) continue;
    std::string& latest = keys.try_emplace(challenge_in_key(key), key).first->second;
    if (attempt.revision > saved.attempts.at(latest).revision) latest = key;
  }
  return keys;
}

void merge_attempt(SavedSession& saved, const std::string& key, const SavedAttempt& attempt) {
  SavedAttempt& known = saved.attempts.try_emplace(key, attempt).first->second;
  if (attempt.revision > known.revision) known = attempt;
  // Two tabs have changed the attempt without seeing each other's change.
  if (attempt.revision == known.revision && attempt != known)
    add_missing_attempt(saved, challenge_in_key(key), attempt);
}

// Returns false if the word is not an attempt.
bool read_attempt(std::string_view word, SavedSession& saved) {
  const std::string key(take_until(word, ':'));
  const std::string_view kind = take_until(word, ':');
  const Result<std::int64_t> revision = parse_integer(take_until(word, ':'), 0, INT32_MAX);
  if (!revision) return false;
  const std::string link(word);
  if (kind == "draft") {
    const bool is_previous = key.ends_with("/previous");
    merge_attempt(saved, attempt_key(challenge_in_key(key), link, 0),
                  {is_previous ? 0 : revision.value(), link});
    return true;
  }
  for (const AttemptKind& one : attempt_kinds) {
    if (one.word != kind) continue;
    merge_attempt(saved, key, {revision.value(), link, one.is_accepted, one.is_shared});
    return true;
  }
  return false;
}

std::string attempt_word(const std::string& key, const SavedAttempt& attempt) {
  const AttemptKind* kind =
      std::find_if(std::begin(attempt_kinds), std::end(attempt_kinds), [&](const auto& one) {
        return one.is_accepted == attempt.is_accepted && one.is_shared == attempt.is_shared;
      });
  return key + ":" + std::string(kind->word) + ":" + std::to_string(attempt.revision) + ":" +
         attempt.link;
}

void merge_achievements(SavedSession& saved, const SavedSession& other) {
  for (const std::string& id : other.done) {
    if (!saved.has_read(id)) saved.done.push_back(id);
  }
  for (const SolvedChallenge& solution : other.solved) saved.record(solution);
  saved.penalized.insert(other.penalized.begin(), other.penalized.end());
}

// A word that is not a well-formed attempt, penalty or solution is a lesson's id.
void read_progress(std::string_view word, SavedSession& saved) {
  if (read_attempt(word, saved)) return;
  std::string_view rest = word;
  const std::string id(take_until(rest, ':'));
  if (word.substr(id.size()) == penalty_suffix) {
    saved.penalized.insert(id);
    return;
  }
  const Result<std::int64_t> score = parse_integer(take_until(rest, ':'), INT64_MIN, INT64_MAX);
  const Result<std::int64_t> par = parse_integer(take_until(rest, ':'), INT64_MIN, INT64_MAX);
  const Result<std::int64_t> unit =
      parse_integer(take_until(rest, ':'), 0, static_cast<std::int64_t>(MeterUnit::nanocents));
  if (!score || !par || !unit) return saved.done.push_back(std::string(word));
  saved.record(
      {id, score.value(), par.value(), static_cast<MeterUnit>(unit.value()), std::string(rest)});
}

}  // namespace

const SolvedChallenge* SavedSession::solution_of(std::string_view id) const {
  const auto at =
      std::find_if(solved.begin(), solved.end(), [&](const auto& one) { return one.id == id; });
  return at == solved.end() ? nullptr : &*at;
}

void SavedSession::record(const SolvedChallenge& solution) {
  const SolvedChallenge* known = solution_of(solution.id);
  if (known != nullptr && known->score <= solution.score) return;
  std::erase_if(solved, [&](const SolvedChallenge& one) { return one.id == solution.id; });
  solved.push_back(solution);
}

std::vector<std::string> SavedSession::attempt_keys(const std::string& challenge) const {
  const std::string prefix = challenge + "/";
  std::vector<std::string> keys;
  for (auto at = attempts.lower_bound(prefix); at != attempts.end(); ++at) {
    if (!at->first.starts_with(prefix)) break;
    keys.push_back(at->first);
  }
  std::stable_sort(keys.begin(), keys.end(), [&](const std::string& one, const std::string& other) {
    return attempts.at(one).revision > attempts.at(other).revision;
  });
  return keys;
}

std::int64_t SavedSession::next_revision(const std::string& challenge) const {
  const std::vector<std::string> keys = attempt_keys(challenge);
  return keys.empty() ? 1 : attempts.at(keys.front()).revision + 1;
}

std::string SavedSession::add_attempt(const std::string& challenge, const SavedAttempt& attempt) {
  for (std::int64_t salt = attempt.revision;; ++salt) {
    std::string key = attempt_key(challenge, attempt.link, salt);
    if (attempts.try_emplace(key, attempt).second) return key;
  }
}

void SavedSession::merge_progress(const SavedSession& other) {
  merge_achievements(*this, other);
  for (const auto& [key, attempt] : other.attempts) merge_attempt(*this, key, attempt);
}

void SavedSession::merge_restored(const SavedSession& other) {
  merge_achievements(*this, other);
  const std::map<std::string, std::string> continued = continued_attempts(*this);
  for (const auto& [key, attempt] : other.attempts)
    add_missing_attempt(*this, challenge_in_key(key), attempt);
  // Revisions from another browser say nothing about time, so the user's attempts stay the latest.
  for (const auto& [challenge, key] : continued) {
    if (attempt_keys(challenge).front() != key)
      attempts.at(key).revision = next_revision(challenge);
  }
}

std::size_t saved_goal_count(const SavedSession& saved, const Scenario& playground) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < playground.playground->goals.size(); ++i)
    count += saved.has_read(goal_key(playground, i)) ? 1 : 0;
  return count;
}

std::string write_saved_session(const SavedSession& saved) {
  std::string done;
  for (const std::string& id : saved.done) done += (done.empty() ? "" : " ") + id;
  for (const SolvedChallenge& one : saved.solved) {
    done += (done.empty() ? "" : " ") + one.id + ":" + std::to_string(one.score) + ":" +
            std::to_string(one.par) + ":" + std::to_string(static_cast<int>(one.unit)) + ":" +
            one.link;
  }
  for (const std::string& id : saved.penalized)
    done += (done.empty() ? "" : " ") + id + std::string(penalty_suffix);
  for (const auto& [key, attempt] : saved.attempts)
    done += (done.empty() ? "" : " ") + attempt_word(key, attempt);
  const std::string body = saved.theme + "\n" + saved.language + "\n\n" + done + "\n" + saved.work;
  return std::string(name) + std::string(version) + " " + checksum(body) + "\n" + body;
}

Result<SavedSession> read_saved_session(std::string_view text) {
  const Error damaged{phrase("Your saved session is damaged and was ignored.")};
  if (text.substr(0, name.size()) != name) return damaged;
  text.remove_prefix(name.size());
  const std::string_view written_as = take_until(text, ' ');
  const bool first = written_as == "1";
  if (is_number(written_as) && written_as != version && !first)
    return Error{phrase("Your saved session is from a newer version of Netsplit and was ignored.")};
  if (written_as != version && !first) return damaged;
  const std::string_view sum = take_until(text, '\n');
  if (sum != checksum(text)) return damaged;
  SavedSession saved;
  saved.theme = take_until(text, '\n');
  saved.language = take_until(text, '\n');
  if (!first) {
    take_until(text, '\n');  // earlier releases saved a reading pace here
    std::string_view ids = take_until(text, '\n');
    while (!ids.empty()) read_progress(take_until(ids, ' '), saved);
    // Up to 0.7.0, the best solution was not among the attempts.
    for (const SolvedChallenge& one : saved.solved)
      add_missing_attempt(saved, one.id, {.link = one.link, .is_accepted = true});
  }
  saved.work = text;
  return saved;
}

}  // namespace netsplit::ui
