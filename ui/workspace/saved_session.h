// What outlasts a visit: the last work, and how the reader wants the window. The host keeps it as
// one text. It has a version and a checksum, because whatever a browser has kept for a year may be
// half written, edited by hand, or from another version of the program.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/run/meter.h"
#include "core/scenario/scenario.h"

namespace netsplit::ui {

// The player's best solution of a built-in challenge.
struct SolvedChallenge {
  std::string id;
  std::int64_t score = 0;
  std::int64_t par = -1;  // -1 if the challenge is impossible
  MeterUnit unit = MeterUnit::count;
  std::string link;
};

// One attempt at a challenge or an interview problem, or a drawing. attempts.h has the rules for
// changing it.
struct SavedAttempt {
  // Every change takes a revision above all others of its challenge, so that tabs agree on the
  // latest version of an attempt, and on the latest attempt.
  std::int64_t revision = 0;
  std::string link;  // empty if this entry only records that the player has started over
  bool is_accepted = false;
  bool is_shared = false;  // the player has edited it, but it came from a link
  friend bool operator==(const SavedAttempt&, const SavedAttempt&) = default;
};

struct SavedSession {
  std::string theme;              // "light" or "dark"; "" as the system has it
  std::string language;           // "en", "de"; "" as the system has it
  std::vector<std::string> done;  // the scenarios whose lesson was read to its end
  bool has_read(std::string_view id) const {
    return std::find(done.begin(), done.end(), id) != done.end();
  }
  std::string work;  // a link, a lesson's "#ID/PAGE", or a scenario file; "" none
  std::vector<SolvedChallenge> solved = {};
  const SolvedChallenge* solution_of(std::string_view id) const;
  void record(const SolvedChallenge& solution);  // unless a better one is known
  // A key is the challenge's name, a slash and a hash. No entry is ever removed.
  std::map<std::string, SavedAttempt> attempts = {};
  std::set<std::string> penalized = {};  // the challenges that were wrongly called impossible

  // The keys of the attempts at this challenge, the latest first.
  std::vector<std::string> attempt_keys(const std::string& challenge) const;
  std::int64_t next_revision(const std::string& challenge) const;
  // Returns the key of the new entry.
  std::string add_attempt(const std::string& challenge, const SavedAttempt& attempt);

  // Adds the finished lessons, the better solutions, the penalties and the attempts of another tab.
  // The later version of an attempt replaces the earlier one.
  void merge_progress(const SavedSession& other);
  // The same for a session from a file. Both sides may have edited an attempt since the file was
  // saved, so both versions stay.
  void merge_restored(const SavedSession& other);
};

// The challenge's name in a key of SavedSession::attempts.
inline std::string challenge_in_key(const std::string& key) { return key.substr(0, key.find('/')); }

// What `done` lists for a playground's goal that was met.
inline std::string goal_key(const Scenario& playground, std::size_t index) {
  const std::string& id = playground.playground->goals[index].id;
  return playground.id + "/goal" + (id.empty() ? std::to_string(index + 1) : id);
}

// Requires: the scenario is a playground of the library.
std::size_t saved_goal_count(const SavedSession& saved, const Scenario& playground);

std::string write_saved_session(const SavedSession& saved);
// Errors: one sentence, in the window's language; damaged, or of a newer version.
Result<SavedSession> read_saved_session(std::string_view text);

}  // namespace netsplit::ui
