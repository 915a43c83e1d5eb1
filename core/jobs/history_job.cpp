#include "core/jobs/history_job.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/names.h"
#include "core/history/history_phrases.h"
#include "core/history/linearizability/explanation.h"
#include "core/history/linearizability/object_names.h"
#include "core/history/linearizability/operation_text.h"
#include "core/history/workloads/workload_judge.h"
#include "core/jobs/fields_json.h"

namespace netsplit {
namespace {

using check::History;
using check::HistoryOperation;
using check::JudgeLimits;
using check::ObjectKind;
using check::PartRuling;

// The first line is JSON, the file follows.
constexpr std::string_view first_words = "{\"history_job\":1,";
constexpr std::size_t answer_bytes_max = 64 << 20;

// The first line of a request.
struct HistoryJob {
  std::int64_t history_job = 1;
  std::string source;
  JudgeQuestion question;
  std::int64_t operation = -1;
  std::vector<std::int32_t> misfits;
  FIELDS(history_job, source, question, operation, misfits)
};

struct HistoryResponse {
  std::optional<HistoryView> history;
  std::optional<Phrase> failure;
  FIELDS(history, failure)
};

// Replaces invalid UTF-8.
std::string safe(std::string_view text) {
  return Json::parse(compact_json(text)).get<std::string>();
}

std::string part_name(const History& history, const PartRuling& part) {
  if (history.object == ObjectKind::set) return "element " + check::value_name(history, part.key);
  const auto key = static_cast<std::size_t>(part.key);
  if (check::has_keys(history) && key < history.keys.size()) return "key " + history.keys[key];
  return "the history";
}

BarLook look_of(Outcome outcome, bool ordered) {
  if (outcome == Outcome::failed) return BarLook::failed;
  if (outcome != Outcome::ok) return BarLook::unknown;
  return ordered ? BarLook::ordered : BarLook::not_reached;
}

std::int64_t end_of(Outcome outcome, std::int64_t completed) {
  return outcome == Outcome::ok || outcome == Outcome::failed ? completed : -1;
}

// From where on operations are shown, of more than can be: those round the first misfit.
std::size_t first_shown(HistoryView& view, std::size_t operations) {
  const std::size_t count = std::min(operations, HistoryView::bars_max);
  const std::size_t middle =
      view.misfits.empty() ? 0 : static_cast<std::size_t>(view.misfits.front());
  const std::size_t from = std::min(middle - std::min(middle, count / 2), operations - count);
  view.first = static_cast<std::int64_t>(from);
  view.left_out = operations - count;
  view.bars.reserve(count);
  return from;
}

// Of an object that clients share.
void add_object(HistoryView& view, const JudgedHistory& judged) {
  const History& history = *judged.history;
  std::vector<std::int64_t> numbers(history.operations.size(), 0);
  std::map<std::int64_t, std::int32_t> places;
  for (const PartRuling& part : judged.judgement.parts) {
    places[part.key] = static_cast<std::int32_t>(view.parts.size());
    view.parts.push_back(part_name(history, part));
    std::int64_t number = 0;
    for (const std::int32_t i : part.order) numbers[static_cast<std::size_t>(i)] = ++number;
    view.misfits.insert(view.misfits.end(), part.misfits.begin(), part.misfits.end());
  }
  const std::size_t from = first_shown(view, history.operations.size());
  for (std::size_t i = from; i < history.operations.size() - view.left_out + from; ++i) {
    const HistoryOperation& one = history.operations[i];
    HistoryBar bar = history_bar(history, one, numbers[i]);
    const auto part = places.find(part_of(history, one));
    bar.part = part == places.end() ? -1 : part->second;
    view.bars.push_back(std::move(bar));
  }
  for (std::size_t i = 0; i < history.clients.size(); ++i)
    view.lanes.push_back(check::client_name(history, static_cast<std::int32_t>(i)));
}

// Of everything else: what a finding names is marked.
void add_recorded(HistoryView& view, const JudgedHistory& judged) {
  const check::RecordedHistory& recorded = judged.recorded;
  std::set<std::int64_t> named;
  for (const check::HistoryFinding& finding : judged.findings)
    named.insert(finding.lines.begin(), finding.lines.end());
  for (std::size_t i = 0; i < recorded.operations.size(); ++i) {
    if (named.contains(recorded.operations[i].line))
      view.misfits.push_back(static_cast<std::int32_t>(i));
  }
  view.parts.emplace_back("the history");
  const std::size_t from = first_shown(view, recorded.operations.size());
  for (std::size_t i = from; i < recorded.operations.size() - view.left_out + from; ++i) {
    const check::RecordedOperation& one = recorded.operations[i];
    HistoryBar bar;
    bar.lane = one.client;
    bar.look = look_of(one.outcome, true);
    bar.from = one.invoked;
    bar.to = end_of(one.outcome, one.completed);
    bar.line = one.line;
    bar.label = check::worded(recorded, one);
    view.bars.push_back(std::move(bar));
  }
  view.lanes = recorded.clients;
}

void mark_misfits(HistoryView& view) {
  for (const std::int32_t misfit : view.misfits) {
    const std::int64_t at = misfit - view.first;
    if (at >= 0 && at < static_cast<std::int64_t>(view.bars.size()))
      view.bars[static_cast<std::size_t>(at)].look = BarLook::misfit;
  }
}

// The linearization of a part, if it has appends: only their explanation needs it. Else empty.
std::vector<std::int32_t> order_of_appends(const History& history, std::int64_t key,
                                           const JudgeLimits& limits) {
  const bool has_appends = std::any_of(
      history.operations.begin(), history.operations.end(), [&](const HistoryOperation& one) {
        return one.verb == check::Verb::append && part_of(history, one) == key;
      });
  if (!has_appends) return {};
  const check::Judgement judgement = check::judge(history, limits);
  for (const PartRuling& part : judgement.parts) {
    if (part.key == key) return part.order;
  }
  return {};
}

// What the operation could have been answered, in sentences.
Phrase object_answer(const History& history, const std::vector<std::int32_t>& misfits,
                     std::int32_t number, const JudgeLimits& limits) {
  const HistoryOperation& asked = history.operations[static_cast<std::size_t>(number)];
  PartRuling part;
  part.key = part_of(history, asked);
  for (const std::int32_t i : misfits) {
    const bool known = i >= 0 && static_cast<std::size_t>(i) < history.operations.size();
    if (known && part_of(history, history.operations[static_cast<std::size_t>(i)]) == part.key)
      part.misfits.push_back(i);
  }
  Phrase text = check::named_by_line(history, number) + ".";
  if (std::ranges::contains(part.misfits, number)) {
    part.order = order_of_appends(history, part.key, limits);
    for (const Phrase& sentence : check::explain(history, part, number)) text += " " + sentence;
    return text;
  }
  if (asked.outcome != Outcome::ok) return text;
  const Phrase values = check::possible_values_sentence(history, part, number);
  return values.empty() ? text : text + " " + values;
}

Phrase recorded_answer(const JudgedHistory& judged, std::size_t number) {
  const check::RecordedOperation& asked = judged.recorded.operations[number];
  Phrase text = check::named(judged.recorded, asked) + ".";
  for (const check::HistoryFinding& finding : judged.findings) {
    if (!std::ranges::contains(finding.lines, asked.line)) continue;
    text += "\n" + phrase("This operation is part of the anomaly \"{}\", which is described below.",
                          {finding.name});
  }
  return text;
}

Result<HistoryView> answer_about(const HistoryJob& request, std::string text) {
  HistoryView view;
  const auto number = static_cast<std::size_t>(request.operation);
  const Error beyond{"the history has no such operation"};
  Result<HistoryInFile> read = read_history_file(std::move(text), request.source, request.question);
  if (!read) return read.failure();
  if (const auto& object = read.value().object) {
    if (number >= object->operations.size()) return beyond;
    view.model = check::name_of_object(object->object);
    view.text = object_answer(*object, request.misfits, static_cast<std::int32_t>(number),
                              request.question.limits);
    return view;
  }
  const Result<JudgedHistory> judged =
      judge_read(std::move(read).value(), request.source, request.question);
  if (!judged) return judged.failure();
  if (number >= judged.value().recorded.operations.size()) return beyond;
  view.model = judged.value().model;
  view.text = recorded_answer(judged.value(), number);
  return view;
}

Result<HistoryView> whole_view(const HistoryJob& request, std::string text) {
  const Result<JudgedHistory> judged =
      judge_file(std::move(text), request.source, request.question);
  if (!judged) return judged.failure();
  HistoryView view;
  view.model = judged.value().model;
  view.ruling = judged.value().ruling;
  view.text = judged_phrase(judged.value());
  view.first_value = judged.value().first_value;
  view.faults = check::fault_bands(judged.value().faults);
  if (judged.value().history)
    add_object(view, judged.value());
  else
    add_recorded(view, judged.value());
  mark_misfits(view);
  return view;
}

Result<HistoryView> view_for(std::string_view request) {
  const std::size_t end = std::min(request.find('\n'), request.size());
  const Result<HistoryJob> job = jobs::value_of_json<HistoryJob>(
      Json::parse(request.substr(0, end), nullptr, false), "history request");
  if (!job) return job.failure();
  std::string text(request.substr(std::min(end + 1, request.size())));
  return job.value().operation < 0 ? whole_view(job.value(), std::move(text))
                                   : answer_about(job.value(), std::move(text));
}

}  // namespace

HistoryBar history_bar(const History& history, const HistoryOperation& operation,
                       std::int64_t number) {
  HistoryBar bar;
  bar.lane = operation.client;
  bar.number = number;
  bar.look = look_of(operation.outcome, number > 0);
  bar.from = operation.invoked;
  bar.to = end_of(operation.outcome, operation.completed);
  bar.line = operation.line;
  bar.label = safe(check::describe(history, operation));
  return bar;
}

std::string write_history_job(const HistoryRequest& request) {
  const HistoryJob job{1, request.source, request.question, request.operation, request.misfits};
  return compact_json(jobs::fields_json(job)) + "\n" + request.text;
}

bool is_history_job(std::string_view text) { return text.starts_with(first_words); }

std::string run_history_job(std::string_view request) {
  Result<HistoryView> view = view_for(request);
  HistoryResponse response;
  // An encoded phrase contains byte counts, so invalid UTF-8 must be replaced before encoding.
  if (view) {
    response.history = std::move(view).value();
    response.history->text = check::with_filtered_texts(response.history->text, safe);
  } else {
    response.failure = check::with_filtered_texts(view.error_phrase(), safe);
  }
  return compact_json(jobs::fields_json(response));
}

Result<HistoryView> parse_history_view(std::string_view answer) {
  if (answer.size() > answer_bytes_max)
    return Error{"the result of the history check is too large"};
  const Json json = Json::parse(answer, nullptr, false);
  // A host that cannot run the job writes its error as plain text.
  if (json.contains("error") && json["error"].is_string())
    return Error{json["error"].get<std::string>()};
  Result<HistoryResponse> response = jobs::value_of_json<HistoryResponse>(json, "history");
  if (response && response.value().failure) return Error{*response.value().failure};
  if (!response || !response.value().history || response.value().history->model.empty())
    return Error{"malformed result of a history check"};
  return std::move(*response.value().history);
}

}  // namespace netsplit
