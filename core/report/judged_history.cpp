#include "core/report/judged_history.h"

#include <zlib.h>
#include <algorithm>
#include <utility>

#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/base/plain_text.h"
#include "core/history/linearizability/explanation.h"
#include "core/history/linearizability/history_from_file.h"
#include "core/history/linearizability/history_from_run.h"
#include "core/history/linearizability/ignored_observations.h"
#include "core/history/linearizability/object_names.h"
#include "core/history/transactions/isolation_level.h"
#include "core/history/transactions/transaction_judge.h"
#include "core/history/workload.h"
#include "core/history/workloads/workload_judge.h"

namespace netsplit {
namespace {

using check::ObjectKind;
using check::Ruling;
using check::Workload;

constexpr std::size_t unpacked_bytes_max = std::size_t{256} << 20;

// What gzip packed; other bytes as they are.
Result<std::string> unpacked(std::string bytes, const std::string& source) {
  if (!bytes.starts_with("\x1f\x8b")) return bytes;
  z_stream stream{};
  if (inflateInit2(&stream, 15 + 16) != Z_OK) return Error{source + ": cannot be decompressed"};
  stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
  stream.avail_in = static_cast<uInt>(bytes.size());
  std::string text;
  std::string part(1 << 16, '\0');
  int status = Z_OK;
  while (status == Z_OK && text.size() <= unpacked_bytes_max) {
    stream.next_out = reinterpret_cast<Bytef*>(part.data());
    stream.avail_out = static_cast<uInt>(part.size());
    status = inflate(&stream, Z_NO_FLUSH);
    text.append(part, 0, part.size() - stream.avail_out);
    // gzip files may follow each other.
    if (status == Z_STREAM_END && stream.avail_in > 0) status = inflateReset(&stream);
  }
  inflateEnd(&stream);
  if (text.size() > unpacked_bytes_max)
    return Error{source + ": the decompressed history exceeds the limit of 256 MiB"};
  if (status != Z_STREAM_END) return Error{source + ": the gzip file is truncated or corrupt"};
  return text;
}

// Whether isolation levels are what such a history is judged by.
bool has_levels(Workload workload) {
  return workload == Workload::list_append || workload == Workload::rw_register;
}

// Like expected_names, but the list is complete however long it is.
std::string expected_choices(const std::string& given, const std::vector<std::string>& choices) {
  if (choices.size() < 2 || !nearest_name(given, choices).empty())
    return expected_names(given, choices).english();
  return "expected one of " + listed(choices);
}

Status check_consistency(const std::string& consistency, bool transactions, bool delays) {
  if (consistency.empty()) return Done{};
  std::vector<std::string> known;
  if (transactions) known = check::isolation_levels();
  if (delays) known = {"linearizable"};
  if (std::ranges::contains(known, consistency)) return Done{};
  if (transactions && check::isolation_level_named(consistency)) return Done{};
  if (known.empty())
    return Error{"--consistency applies only to histories of transactions, sets and counters"};
  return Error{"--consistency " + consistency + ": " + expected_choices(consistency, known)};
}

// What lists hold at first, as a transaction that appends it.
Result<std::string> initial_appends(const std::string& initial) {
  const Error wrong{"--initial " + initial +
                    ": expected a map from keys to lists, such as {:x [1 2]}"};
  check::EdnReader reader(initial, "--initial");
  const Result<check::Datum> map = reader.datum();
  if (!map || reader.more() || map.value().kind != check::Datum::Kind::map) return wrong;
  const std::vector<check::Datum>& items = map.value().items;
  std::string text;
  for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
    if (items[i + 1].kind != check::Datum::Kind::list) return wrong;
    for (const check::Datum& element : items[i + 1].items)
      text += "[:append " + written(items[i]) + " " + written(element) + "]";
  }
  return "[" + text + "]";
}

// With `initial`, the first transaction is one that ended before all that were recorded.
Result<check::TransactionHistory> transactions_after(const std::string& initial,
                                                     const check::RecordedHistory& recorded) {
  if (initial.empty()) return check::transactions_of(recorded);
  const Result<std::string> appends = initial_appends(initial);
  if (!appends) return appends.failure();
  check::RecordedHistory extended = recorded;
  check::RecordedOperation first;
  first.client = static_cast<std::int32_t>(extended.clients.size());
  first.outcome = Outcome::ok;
  first.asked = {static_cast<std::uint32_t>(extended.text.size()),
                 static_cast<std::uint32_t>(appends.value().size())};
  first.invoked = -2;
  first.completed = -1;
  extended.text += appends.value();
  extended.clients.emplace_back("--initial");
  extended.operations.insert(extended.operations.begin(), first);
  return check::transactions_of(extended);
}

bool nothing_succeeded(const std::vector<check::RecordedOperation>& operations) {
  return std::none_of(operations.begin(), operations.end(),
                      [](const auto& one) { return one.outcome == Outcome::ok; });
}

bool nothing_succeeded(const std::vector<check::HistoryOperation>& operations) {
  return std::none_of(operations.begin(), operations.end(), [](const auto& one) {
    return one.outcome == Outcome::ok && !one.is_error();
  });
}

// Puts the warnings about the file first. A damaged file can prove a violation, but not validity.
void add_file_warnings(JudgedHistory& judged, const check::HistoryWarnings& warnings) {
  std::vector<Phrase> all;
  warnings.append_to(all);
  judged.warnings.insert(judged.warnings.begin(), all.begin(), all.end());
  judged.damaged = warnings.damaged() && judged.ruling == Ruling::linearizable;
  if (judged.damaged) judged.ruling = judged.judgement.ruling = Ruling::unknown;
}

Status judge_levels(JudgedHistory& judged, const check::RecordedHistory& recorded,
                    const JudgeQuestion& question) {
  Result<check::TransactionHistory> history = transactions_after(question.initial, recorded);
  if (!history) return history.failure();
  history.value().starts_empty = question.starts_empty;
  Result<check::TransactionJudgement> result =
      check::judge_transactions(history.value(), recorded.where);
  if (!result) return result.failure();
  check::TransactionJudgement& judgement = result.value();
  judged.model = history.value().lists ? "list-append" : "rw-register";
  judged.consistency =
      check::isolation_level_named(question.consistency).value_or("strict-serializable");
  const bool valid = !std::ranges::contains(judgement.excluded, judged.consistency);
  judged.ruling = valid ? Ruling::linearizable : Ruling::not_linearizable;
  history.value().warnings.append_to(judged.warnings);
  judgement.warnings.append_to(judged.warnings);
  if (const std::string other = check::substitute_level(question.consistency); !other.empty()) {
    judged.warnings.push_back(
        phrase("The {} model cannot be checked exactly. Only the anomalies of {} were checked.",
               {question.consistency, other}));
  }
  if (valid && !nothing_succeeded(recorded.operations)) {
    for (Phrase& reservation : check::reservations_about(judgement, judged.consistency))
      judged.warnings.push_back(std::move(reservation));
  }
  judged.findings = std::move(judgement.anomalies);
  judged.notes = std::move(judgement.notes);
  judged.excluded = std::move(judgement.excluded);
  return Done{};
}

Status judge_by_findings(JudgedHistory& judged, const check::RecordedHistory& recorded,
                         Workload workload) {
  Result<check::WorkloadJudgement> judgement = check::judge_workload(recorded, workload);
  if (!judgement) return judgement.failure();
  judged.findings = std::move(judgement.value().violations);
  judged.delays = std::move(judgement.value().delays);
  judged.notes = std::move(judgement.value().facts);
  judgement.value().warnings.append_to(judged.warnings);
  if (judged.consistency == "linearizable") {
    judged.findings.insert(judged.findings.end(), judged.delays.begin(), judged.delays.end());
    judged.delays.clear();
  }
  if (judged.findings.empty()) judged.untested = std::move(judgement.value().untested);
  judged.ruling = judged.findings.empty() ? Ruling::linearizable : Ruling::not_linearizable;
  return Done{};
}

}  // namespace

const std::vector<std::string>& judged_models() {
  static const std::vector<std::string> models = [] {
    std::vector<std::string> made{"auto"};
    for (std::size_t i = 0; i < enumerator_names<ObjectKind>().size(); ++i)
      made.push_back(check::name_of_object(static_cast<ObjectKind>(i)));
    for (std::size_t i = 1; i < enumerator_names<Workload>().size(); ++i)
      made.push_back(check::name_of_workload(static_cast<Workload>(i)));
    made.emplace_back("mutex");
    return made;
  }();
  return models;
}

std::optional<ObjectKind> object_of_model(const std::string& model) {
  if (model == "mutex") return ObjectKind::lock;
  for (std::size_t i = 0; i < enumerator_names<ObjectKind>().size(); ++i) {
    const auto object = static_cast<ObjectKind>(i);
    if (check::name_of_object(object) == model) return object;
  }
  return std::nullopt;
}

Status check_model(const std::string& model) {
  if (model.empty() || std::ranges::contains(judged_models(), model)) return Done{};
  return Error{"--model " + model + ": there is no such model; " +
               expected_choices(model, judged_models())};
}

Result<check::History> history_of_session(const Session& session,
                                          std::optional<ObjectKind> object) {
  std::vector<std::string> names;
  for (NodeId id{0}; id.value < session.node_count(); ++id.value)
    names.push_back(session.node_name(id));
  return check::history_of_run(session.history(), names,
                               object ? object : session.protocol().history);
}

JudgedHistory judge_object(check::History history, const std::string& source,
                           const check::JudgeLimits& limits) {
  JudgedHistory judged;
  judged.source = source;
  judged.model = history.ownerless ? "mutex" : check::name_of_object(history.object);
  judged.operations = history.operations.size();
  // The history itself takes its part of the memory.
  check::JudgeLimits left = limits;
  left.bytes_max -= static_cast<std::int64_t>(history.operations.size() *
                                              (sizeof(check::HistoryOperation) + sizeof(int)));
  judged.judgement = check::judge(history, left);
  if (nothing_succeeded(history.operations)) judged.untested = phrase("no operation succeeded");
  if (!judged.untested.empty()) judged.judgement.ruling = Ruling::unknown;
  judged.ruling = judged.judgement.ruling;
  if (judged.ruling == Ruling::not_linearizable) {
    left.stop_at_violation = true;
    if (!history.starts_empty)
      judged.first_value = check::first_value_that_fits(history, judged.judgement, left);
    Phrase difference = check::difference_from_maelstrom(history, left);
    if (!difference.empty()) judged.warnings.push_back(std::move(difference));
  }
  judged.history = std::move(history);
  return judged;
}

Result<std::string> text_of_file(std::string bytes, const std::string& source) {
  Result<std::string> plain = unpacked(std::move(bytes), source);
  // The reader of histories refuses Jepsen's binary format by name.
  if (!plain || plain.value().starts_with(std::string("JEPSEN") + '\0')) return plain;
  Result<std::string> decoded = plain_text(std::move(plain).value(), source);
  if (!decoded) return decoded;
  // A history that was copied from Markdown may still have the end of its code block.
  std::string& text = decoded.value();
  const std::size_t end = text.find_last_not_of(" \t\n`");
  if (end != text.npos && text.find("\n```", end) != text.npos) text.resize(end + 1);
  return decoded;
}

Result<HistoryInFile> read_history_file(std::string bytes, const std::string& source,
                                        const JudgeQuestion& question) {
  const std::string model = question.model == "auto" ? "" : question.model;
  if (const Status known = check_model(model); !known) return known.failure();
  if (question.starts_empty && !question.initial.empty())
    return Error{"--starts-empty and --initial contradict each other; use only one of them"};
  Result<std::string> text = text_of_file(std::move(bytes), source);
  if (!text) return text.failure();
  Result<check::RecordedHistory> read = check::read_recorded(std::move(text).value(), source);
  if (!read) return read.failure();
  HistoryInFile file;
  file.recorded = std::move(read).value();
  const std::optional<Workload> named = check::workload_named(model);
  file.workload = named           ? *named
                  : model.empty() ? check::guessed_workload(file.recorded)
                                  : Workload::object;
  const bool may_delay = file.workload == Workload::set_full ||
                         file.workload == Workload::broadcast || file.workload == Workload::counter;
  const Status level =
      check_consistency(question.consistency, has_levels(file.workload), may_delay);
  if (!level) return level.failure();
  if (file.workload != Workload::object) {
    if (question.initial.empty() || file.workload == Workload::list_append) return file;
    return Error{"--initial applies only to registers and lists; this history's model is " +
                 check::name_of_workload(file.workload)};
  }
  check::FileMeaning meaning;
  meaning.initial = question.initial;
  meaning.failed_cas_looked = question.trust_failed_cas;
  meaning.starts_empty = question.starts_empty;
  meaning.object = object_of_model(model);
  Result<check::History> history = check::history_of_file(file.recorded, meaning);
  if (!history) return history.failure();
  history.value().ownerless = model == "mutex";
  file.object = std::move(history).value();
  // The text is large, and everything that is needed of it has been taken.
  check::RecordedHistory rest;
  rest.faults = std::move(file.recorded.faults);
  rest.warnings = std::move(file.recorded.warnings);
  std::swap(file.recorded, rest);
  return file;
}

Result<JudgedHistory> judge_file(std::string bytes, const std::string& source,
                                 const JudgeQuestion& question) {
  Result<HistoryInFile> read = read_history_file(std::move(bytes), source, question);
  if (!read) return read.failure();
  return judge_read(std::move(read).value(), source, question);
}

Result<JudgedHistory> judge_read(HistoryInFile file, const std::string& source,
                                 const JudgeQuestion& question) {
  if (file.object) {
    JudgedHistory judged = judge_object(std::move(*file.object), source, question.limits);
    judged.faults = std::move(file.recorded.faults);
    if (judged.ruling == Ruling::linearizable)
      check::warn_of_ignored_reads(*judged.history, file.recorded.warnings);
    add_file_warnings(judged, file.recorded.warnings);
    return judged;
  }
  JudgedHistory judged;
  judged.source = source;
  judged.model = check::name_of_workload(file.workload);
  judged.operations = file.recorded.operations.size();
  judged.consistency = question.consistency;
  const Status done = has_levels(file.workload)
                          ? judge_levels(judged, file.recorded, question)
                          : judge_by_findings(judged, file.recorded, file.workload);
  if (!done) return done.failure();
  if (nothing_succeeded(file.recorded.operations))
    judged.untested = phrase("no operation succeeded");
  if (!judged.untested.empty()) judged.ruling = Ruling::unknown;
  add_file_warnings(judged, file.recorded.warnings);
  judged.faults = file.recorded.faults;
  judged.recorded = std::move(file.recorded);
  return judged;
}

}  // namespace netsplit
