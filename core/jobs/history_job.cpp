#include "core/jobs/history_job.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/names.h"
#include "core/history/history_phrases.h"
#include "core/linearizability/explanation.h"
#include "core/linearizability/object_names.h"
#include "core/linearizability/operation_text.h"
#include "core/scenario/json_reader.h"
#include "core/workloads/workload_judge.h"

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

std::string safe(const std::string& text) {
  return Json::parse(Json(text).dump(-1, ' ', false, Json::error_handler_t::replace))
      .get<std::string>();
}

std::vector<std::int32_t> places_in(const Json& list) {
  std::vector<std::int32_t> places;
  for (const Json& one : list) {
    if (one.is_number_integer()) places.push_back(one.get<std::int32_t>());
  }
  return places;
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
    view.parts.push_back(safe(part_name(history, part)));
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
    view.lanes.push_back(safe(check::client_name(history, static_cast<std::int32_t>(i))));
}

bool shows(const check::HistoryFinding& finding, std::int64_t line) {
  return std::find(finding.lines.begin(), finding.lines.end(), line) != finding.lines.end();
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
    bar.label = safe(check::worded(recorded, one));
    view.bars.push_back(std::move(bar));
  }
  for (const std::string& client : recorded.clients) view.lanes.push_back(safe(client));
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
  if (std::find(part.misfits.begin(), part.misfits.end(), number) != part.misfits.end()) {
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
    if (!shows(finding, asked.line)) continue;
    text += "\n" + phrase("This operation is part of the anomaly \"{}\", which is described below.",
                          {finding.name});
  }
  return text;
}

Result<HistoryView> answer_about(HistoryRequest request) {
  HistoryView view;
  const auto number = static_cast<std::size_t>(request.operation);
  const Error beyond{"the history has no such operation"};
  Result<HistoryInFile> read =
      read_history_file(std::move(request.text), request.source, request.question);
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

Result<HistoryView> whole_view(HistoryRequest request) {
  const Result<JudgedHistory> judged =
      judge_file(std::move(request.text), request.source, request.question);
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

Json json_of(const HistoryView& view) {
  Json json = Json::object();
  json["model"] = view.model;
  json["ruling"] = enumerator_name_of(view.ruling);
  // An encoded phrase contains byte counts, so invalid UTF-8 must be replaced before encoding.
  const Phrase text = check::with_filtered_texts(view.text, safe);
  json["text"] = text.english();
  json["phrase"] = encode_phrase(text);
  json["lanes"] = view.lanes;
  json["parts"] = view.parts;
  json["first"] = view.first;
  json["left_out"] = view.left_out;
  json["misfits"] = view.misfits;
  json["first_value"] = safe(view.first_value);
  json["bars"] = Json::array();
  for (const HistoryBar& bar : view.bars) {
    json["bars"].push_back(Json::array({bar.lane, bar.part, static_cast<int>(bar.look), bar.from,
                                        bar.to, bar.number, bar.line, bar.label}));
  }
  json["faults"] = Json::array();
  for (const check::FaultBand& band : view.faults)
    json["faults"].push_back(Json::array({safe(band.what), band.from, band.to}));
  return json;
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
  const JudgeQuestion& question = request.question;
  const Json json = {{"source", safe(request.source)},
                     {"model", question.model},
                     {"initial", safe(question.initial)},
                     {"consistency", question.consistency},
                     {"trust_failed_cas", question.trust_failed_cas},
                     {"starts_empty", question.starts_empty},
                     {"bytes_max", question.limits.bytes_max},
                     {"configurations_max", question.limits.configurations_max},
                     {"operation", request.operation},
                     {"misfits", request.misfits}};
  return std::string(first_words) + json.dump().substr(1) + "\n" + request.text;
}

bool is_history_job(std::string_view text) { return text.starts_with(first_words); }

std::string run_history_job(std::string_view request) {
  const std::size_t end = std::min(request.find('\n'), request.size());
  const Json asked = Json::parse(request.substr(0, end), nullptr, false);
  Json answer = Json::object();
  if (!asked.is_object()) {
    answer["error"] = "malformed history request";
    return answer.dump();
  }
  const auto text = [&](const char* key) {
    return asked.contains(key) && asked[key].is_string() ? asked[key].get<std::string>()
                                                         : std::string();
  };
  const auto number = [&](const char* key, std::int64_t otherwise) {
    return asked.contains(key) && asked[key].is_number_integer() ? asked[key].get<std::int64_t>()
                                                                 : otherwise;
  };
  HistoryRequest made;
  made.source = text("source");
  made.question.model = text("model");
  made.question.initial = text("initial");
  made.question.consistency = text("consistency");
  made.question.trust_failed_cas = asked.value("trust_failed_cas", Json(false)) == Json(true);
  made.question.starts_empty = asked.value("starts_empty", Json(false)) == Json(true);
  JudgeLimits& limits = made.question.limits;
  limits.bytes_max = number("bytes_max", limits.bytes_max);
  limits.configurations_max = static_cast<std::uint64_t>(std::max<std::int64_t>(
      number("configurations_max", static_cast<std::int64_t>(limits.configurations_max)), 1));
  made.operation = number("operation", -1);
  if (asked.contains("misfits")) made.misfits = places_in(asked["misfits"]);
  made.text = request.substr(std::min(end + 1, request.size()));
  const Result<HistoryView> view =
      made.operation < 0 ? whole_view(std::move(made)) : answer_about(std::move(made));
  if (!view) {
    answer["error"] = safe(view.error());
    answer["error_phrase"] = safe(encode_phrase(view.error_phrase()));
    return answer.dump();
  }
  answer["history"] = json_of(view.value());
  return answer.dump();
}

Result<HistoryView> parse_history_view(std::string_view answer) {
  if (answer.size() > answer_bytes_max)
    return Error{"the result of the history check is too large"};
  const Json json = Json::parse(answer, nullptr, false);
  const Error broken{"malformed result of a history check"};
  if (!json.is_object()) return broken;
  if (json.contains("error") && json["error"].is_string()) {
    const auto encoded = json.find("error_phrase");
    const bool has_phrase = encoded != json.end() && encoded->is_string();
    return Error{decode_phrase(has_phrase ? encoded->get<std::string>() : "")
                     .value_or(json["error"].get<std::string>())};
  }
  // The one who wrote it is of the same version: what is missing stays empty, and no field of
  // another type is taken.
  if (!json.contains("history") || !json["history"].is_object()) return broken;
  const Json& from = json["history"];
  const auto list = [&](const char* key) {
    return from.contains(key) && from[key].is_array() ? from[key] : Json::array();
  };
  const auto texts = [&](const char* key) {
    std::vector<std::string> made;
    for (const Json& one : list(key)) {
      if (one.is_string()) made.push_back(one.get<std::string>());
    }
    return made;
  };
  HistoryView view;
  if (!from.contains("model") || !from["model"].is_string() || !from.contains("phrase") ||
      !from["phrase"].is_string())
    return broken;
  view.model = from["model"].get<std::string>();
  std::optional<Phrase> text = decode_phrase(from["phrase"].get<std::string>());
  if (!text) return broken;
  view.text = std::move(*text);
  const auto names = enumerator_names<check::Ruling>();
  const auto ruling =
      std::find(names.begin(), names.end(),
                from.value("ruling", Json("")).is_string() ? from["ruling"].get<std::string>()
                                                           : std::string());
  if (ruling == names.end()) return broken;
  view.ruling = static_cast<check::Ruling>(ruling - names.begin());
  view.lanes = texts("lanes");
  view.parts = texts("parts");
  view.misfits = places_in(list("misfits"));
  if (from.contains("first_value") && from["first_value"].is_string())
    view.first_value = from["first_value"].get<std::string>();
  if (from.contains("first") && from["first"].is_number_unsigned())
    view.first = from["first"].get<std::int64_t>();
  if (from.contains("left_out") && from["left_out"].is_number_unsigned())
    view.left_out = from["left_out"].get<std::uint64_t>();
  for (const Json& one : list("bars")) {
    const bool whole = one.is_array() && one.size() == 8 && one[7].is_string() &&
                       std::all_of(one.begin(), one.begin() + 7,
                                   [](const Json& field) { return field.is_number_integer(); });
    if (!whole || one[2].get<std::int64_t>() < 0 || one[2].get<std::int64_t>() > 4) return broken;
    view.bars.push_back({one[0].get<std::int32_t>(), one[1].get<std::int32_t>(),
                         static_cast<BarLook>(one[2].get<int>()), one[3].get<std::int64_t>(),
                         one[4].get<std::int64_t>(), one[5].get<std::int64_t>(),
                         one[6].get<std::int64_t>(), one[7].get<std::string>()});
  }
  for (const Json& one : list("faults")) {
    const bool whole = one.is_array() && one.size() == 3 && one[0].is_string() &&
                       one[1].is_number_integer() && one[2].is_number_integer();
    if (!whole) return broken;
    view.faults.push_back(
        {one[0].get<std::string>(), one[1].get<std::int64_t>(), one[2].get<std::int64_t>()});
  }
  return view;
}

}  // namespace netsplit
