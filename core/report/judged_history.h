// A recorded history from the file, as it was saved, to its verdict: what it is about is found out
// or told, and the judge for that is asked.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.h"
#include "core/base/phrase.h"
#include "core/base/result.h"
#include "core/history/finding.h"
#include "core/history/history_reader.h"
#include "core/history/linearizability/linearizability.h"
#include "core/history/workload.h"
#include "core/run/session.h"

namespace netsplit {

struct JudgeQuestion {
  std::string model;    // empty or "auto": found out
  std::string initial;  // of registers, as the file would write it; empty: nothing
  // The level that decides: of transactions an isolation level, usually strict-serializable; of
  // sets and counters "linearizable", when a read must see at once what is there.
  std::string consistency;
  bool trust_failed_cas = false;  // a compare-and-set that failed found another value
  // The store was empty when the history began, and the history has all of its operations. A read
  // of nil then observes that a key is absent, and a value that nobody wrote is an anomaly.
  bool starts_empty = false;
  check::JudgeLimits limits;
  FIELDS(model, initial, consistency, trust_failed_cas, starts_empty, limits)
};

struct JudgedHistory {
  std::string source;
  std::string model;
  std::size_t operations = 0;
  check::Ruling ruling{};
  Phrase untested;               // why the history shows nothing; the ruling is then unknown
  std::vector<Phrase> warnings;  // what a reader must know to rely on the verdict
  bool damaged = false;  // the ruling is unknown only because of a flaw that a warning names
  // Things that the test broke meanwhile.
  std::vector<check::RecordedFault> faults;
  // Of an object that clients share.
  std::optional<check::History> history;
  check::Judgement judgement;
  std::string first_value;  // with which it would be linearizable; empty: none is known
  // Of everything else.
  check::RecordedHistory recorded;
  std::vector<check::HistoryFinding> findings;
  std::vector<check::HistoryFinding> delays;  // that the asked level allows
  std::vector<Phrase> notes;
  std::string consistency;            // the level that decided
  std::vector<std::string> excluded;  // isolation levels
};

// What `model` may be.
const std::vector<std::string>& judged_models();
// The data type that the model names, if it names one.
std::optional<check::ObjectKind> object_of_model(const std::string& model);
// Errors: the model is neither empty nor one of judged_models().
Status check_model(const std::string& model);

// The text of a file as it was saved: unpacked, where gzip packed it, and in UTF-8. Errors: the
// file is damaged, or too large.
Result<std::string> text_of_file(std::string bytes, const std::string& source);

// A file that was read and not yet judged.
struct HistoryInFile {
  check::Workload workload{};
  std::optional<check::History> object;  // of an object that clients share
  check::RecordedHistory recorded;       // of such an object only faults and warnings are left
};

// `bytes` may be packed with gzip. Errors: the file's, or what is wrong with the question.
Result<HistoryInFile> read_history_file(std::string bytes, const std::string& source,
                                        const JudgeQuestion& question);
Result<JudgedHistory> judge_read(HistoryInFile file, const std::string& source,
                                 const JudgeQuestion& question);
// Both.
Result<JudgedHistory> judge_file(std::string bytes, const std::string& source,
                                 const JudgeQuestion& question);
// The history of the session's clients. Without `object`, it is about the protocol's own object.
Result<check::History> history_of_session(const Session& session,
                                          std::optional<check::ObjectKind> object = {});
// The history of a run's clients, or of a file that was read before.
JudgedHistory judge_object(check::History history, const std::string& source,
                           const check::JudgeLimits& limits);

// In sentences. `with_order`: also the order that was found, and what the search took.
std::string judged_text(const JudgedHistory& judged, bool with_order);
// The report for the window: without the name of the file, and without the explanations of
// non-linearizable operations, which the window requests one at a time.
Phrase judged_phrase(const JudgedHistory& judged);
// As one JSON document.
std::string judged_json(const JudgedHistory& judged);

}  // namespace netsplit
