// What was found about a history, in sentences and as JSON.
#include <algorithm>
#include <map>
#include <utility>

#include "core/base/escape.h"
#include "core/base/names.h"
#include "core/explain/design_source.h"
#include "core/history/history_phrases.h"
#include "core/history/linearizability/explanation.h"
#include "core/history/linearizability/object_names.h"
#include "core/history/linearizability/operation_text.h"
#include "core/history/transactions/isolation_level.h"
#include "core/report/judged_history.h"
#include "core/report/report_json.h"

namespace netsplit {
namespace {

using check::ObjectKind;
using check::PartRuling;
using check::Ruling;

constexpr std::size_t lines_max = 20;
constexpr std::size_t explained_max = 3;  // parts whose first misfit is explained

// How much a report says about linearizability. The window explains the selected operation in a
// card of its own, so its report only lists the operations.
enum class ReportDetail : std::uint8_t { operations, explanations, explanations_and_order };

// Collects the lines of a report, and replaces their control characters with spaces.
class HistoryReportLines {
 public:
  void line(const Phrase& text, std::size_t indent = 0) {
    text_ += std::string(indent, ' ');
    text_ += check::with_filtered_texts(text, explain::printable);
    text_ += "\n";
  }
  // A line that follows an empty line.
  void paragraph(const Phrase& text) {
    text_ += "\n";
    line(text);
  }
  Phrase take() { return std::move(text_); }

 private:
  Phrase text_;
};

// " for key :x"; empty if the history has only one part.
Phrase part_suffix(const check::History& history, const PartRuling& part) {
  if (history.object == ObjectKind::set)
    return " " + phrase("for element {}", {check::value_name(history, part.key)});
  const auto key = static_cast<std::size_t>(part.key);
  if (check::has_keys(history) && key < history.keys.size())
    return " " + phrase("for key {}", {history.keys[key]});
  return {};
}

// Only the command line prints this.
void add_linearization(HistoryReportLines& report, const check::History& history,
                       const PartRuling& part) {
  report.paragraph((part.stopped_at >= 0 ? "Partial linearization" : "Linearization") +
                   std::string(part.misfits.empty() ? "" : " of the remaining operations") +
                   part_suffix(history, part) + " (" +
                   counted(part.order.size(), "operation", "operations") + "):");
  const std::size_t from = part.order.size() > lines_max ? part.order.size() - lines_max : 0;
  if (from > 0) report.line("… (" + std::to_string(from) + " earlier)", 2);
  for (std::size_t i = from; i < part.order.size(); ++i) {
    const std::string number = std::to_string(i + 1);
    report.line(number + "  " + check::named_by_line(history, part.order[i]),
                number.size() < 6 ? 6 - number.size() : 0);
  }
}

void add_part_details(HistoryReportLines& report, const check::History& history,
                      const PartRuling& part, bool explained) {
  const Phrase suffix = part_suffix(history, part);
  if (!part.misfits.empty()) {
    report.paragraph(plural(part.misfits.size(), "{} non-linearizable operation",
                            "{} non-linearizable operations") +
                     suffix + ":");
    for (std::size_t i = 0; i < std::min(part.misfits.size(), lines_max); ++i) {
      report.line(check::named_by_line(history, part.misfits[i]), 2);
      if (i > 0 || !explained) continue;
      for (const Phrase& sentence : check::explain(history, part, part.misfits[i]))
        report.line(sentence, 4);
    }
    if (part.misfits.size() > lines_max)
      report.line(phrase("and {} more", {part.misfits.size() - lines_max}), 2);
  }
  if (part.stopped_at >= 0) {
    report.paragraph(phrase("The search{} linearized {} and then reached its limit at:",
                            {suffix, plural(part.order.size(), "{} operation", "{} operations")}));
    report.line(check::named_by_line(history, part.stopped_at), 2);
  }
}

void add_object_details(HistoryReportLines& report, const JudgedHistory& judged,
                        ReportDetail detail) {
  const bool with_order = detail == ReportDetail::explanations_and_order;
  const check::History& history = *judged.history;
  if (judged.judgement.parts.size() > 1) {
    std::map<Ruling, std::size_t> parts;
    for (const PartRuling& part : judged.judgement.parts) ++parts[part.ruling];
    report.line(phrase(
        "{}: {} linearizable, {} not linearizable, {} unknown.",
        {history.object == ObjectKind::set ? phrase("Elements") : phrase("Keys"),
         parts[Ruling::linearizable], parts[Ruling::not_linearizable], parts[Ruling::unknown]}));
  }
  if (with_order && judged.judgement.configurations > 0) {
    report.line("The search explored " +
                counted(judged.judgement.configurations, "configuration", "configurations") +
                " (a configuration is a set of linearized operations and the resulting state).");
  } else if (with_order && judged.ruling != Ruling::unknown) {
    report.line("The verdict did not require a search.");
  }
  const auto looks = [](const check::HistoryOperation& operation) {
    using check::Verb;
    return operation.verb != Verb::write && operation.verb != Verb::append &&
           operation.verb != Verb::add && operation.verb != Verb::remove &&
           operation.verb != Verb::enqueue;
  };
  if (std::none_of(history.operations.begin(), history.operations.end(), looks))
    report.line(phrase("No operation reads the object, so the history is trivially linearizable."));
  std::size_t explained = 0;
  for (const PartRuling& part : judged.judgement.parts) {
    const bool explain = detail != ReportDetail::operations && !part.misfits.empty();
    add_part_details(report, history, part, explain && explained++ < explained_max);
    if (with_order) add_linearization(report, history, part);
  }
  if (!judged.first_value.empty()) {
    report.paragraph(
        phrase("The history is linearizable with a different initial value: --initial {}",
               {shell_quoted(judged.first_value)}));
  }
  if (judged.ruling != Ruling::not_linearizable) return;
  if (history.object == ObjectKind::queue && !history.of_run) {
    report.paragraph(phrase(
        "The queue model requires FIFO order. For an unordered queue, use netsplit judge --model "
        "total-queue, which only checks that no element is lost or invented."));
  }
  if (history.object == ObjectKind::lock && !history.ownerless) {
    report.paragraph(phrase(
        "In the lock model, only the holder may release the lock. If any process may release it, "
        "use netsplit judge --model mutex."));
  }
}

void add_anomaly(HistoryReportLines& report, const check::HistoryFinding& finding) {
  const Phrase cases =
      finding.count > 1 ? " " + phrase("({} cases, one shown)", {finding.count}) : Phrase();
  report.paragraph(phrase("Anomaly \"{}\"", {finding.name}) + cases + ": " + finding.sentence);
  for (const Phrase& step : finding.steps) report.line(step, 2);
}

void add_anomaly_details(HistoryReportLines& report, const JudgedHistory& judged) {
  std::vector<Phrase> names;
  names.reserve(judged.findings.size());
  for (const check::HistoryFinding& finding : judged.findings)
    names.push_back(phrase("\"{}\"", {finding.name}));
  if (!names.empty()) {
    report.line(plural(names.size(), "Found {} type of anomaly: {}.",
                       "Found {} types of anomaly: {}.", {joined(names, ", ")}));
  }
  if (!judged.excluded.empty()) {
    report.line(phrase("Consistency models ruled out: {}, and every stronger model.",
                       {listed(check::weakest_levels(judged.excluded))}));
  }
  for (const Phrase& note : judged.notes) report.line(note);
  for (const check::HistoryFinding& finding : judged.findings) add_anomaly(report, finding);
  if (judged.delays.empty()) return;
  report.paragraph(phrase(
      "These stale reads are allowed; with --consistency linearizable they are violations:"));
  for (const check::HistoryFinding& finding : judged.delays) add_anomaly(report, finding);
}

Phrase history_verdict(const JudgedHistory& judged) {
  if (!judged.untested.empty())
    return phrase("Unknown: {}, so there is nothing to check.", {judged.untested});
  if (judged.damaged) return phrase("Unknown: no violation was found, but the history is damaged.");
  if (judged.ruling == Ruling::unknown)
    return phrase("Unknown: the search reached its limit (--states or --memory).");
  const bool valid = judged.ruling == Ruling::linearizable;
  if (judged.history) return valid ? phrase("Linearizable.") : phrase("Not linearizable.");
  if (judged.model == "list-append" || judged.model == "rw-register") {
    return valid ? phrase("Valid: no violation of the {} consistency model was found.",
                          {judged.consistency})
                 : phrase("Invalid: the history violates the {} consistency model.",
                          {judged.consistency});
  }
  return valid ? phrase("Valid: no violation was found.")
               : phrase("Invalid: the history contains anomalies.");
}

// The verdict, a line about what was checked that begins with `prefix`, and the details.
Phrase history_report(const JudgedHistory& judged, const std::string& prefix, ReportDetail detail) {
  HistoryReportLines report;
  report.line(history_verdict(judged));
  report.line(prefix +
              phrase("{}, checked against the {} model.",
                     {plural(judged.operations, "{} operation", "{} operations"), judged.model}));
  for (const Phrase& warning : judged.warnings) report.line(phrase("Warning: {}", {warning}));
  if (!judged.untested.empty()) return report.take();
  if (judged.history)
    add_object_details(report, judged, detail);
  else
    add_anomaly_details(report, judged);
  return report.take();
}

Json json_of(const std::vector<check::HistoryFinding>& findings) {
  Json list = Json::array();
  for (const check::HistoryFinding& finding : findings) {
    list.push_back({{"name", finding.name},
                    {"count", finding.count},
                    {"sentence", finding.sentence.english()},
                    {"steps", english_list(finding.steps)},
                    {"lines", finding.lines}});
  }
  return list;
}

Json anomalies_json(const JudgedHistory& judged) {
  Json json = Json::object();
  json["source"] = judged.source;
  json["model"] = judged.model;
  json["ruling"] = judged.ruling == Ruling::linearizable ? "holds"
                   : judged.ruling == Ruling::unknown    ? "unknown"
                                                         : "violated";
  json["operations"] = judged.operations;
  if (!judged.consistency.empty()) json["consistency"] = judged.consistency;
  json["excluded"] = judged.excluded;
  json["findings"] = json_of(judged.findings);
  json["delays"] = json_of(judged.delays);
  json["notes"] = english_list(judged.notes);
  return json;
}

// Operations are named by their line, or in a run by their number.
Json linearizability_json(const JudgedHistory& judged) {
  const check::History& history = *judged.history;
  const check::Judgement& judgement = judged.judgement;
  const auto operation = [&](std::int32_t i) -> const check::HistoryOperation& {
    return history.operations[static_cast<std::size_t>(i)];
  };
  Json json = Json::object();
  json["source"] = judged.source;
  json["model"] = judged.model;
  json["ruling"] = std::string(enumerator_name_of(judgement.ruling));
  json["operations"] = history.operations.size();
  json["configurations"] = judgement.configurations;
  json["parts"] = Json::array();
  for (const check::PartRuling& part : judgement.parts) {
    Json one = Json::object();
    if (check::has_keys(history) && static_cast<std::size_t>(part.key) < history.keys.size())
      one["key"] = history.keys[static_cast<std::size_t>(part.key)];
    if (history.object == check::ObjectKind::set) {
      if (history.named)
        one["element"] = check::value_name(history, part.key);
      else
        one["element"] = part.key;
    }
    one["ruling"] = std::string(enumerator_name_of(part.ruling));
    one["order"] = Json::array();
    for (const std::int32_t i : part.order) one["order"].push_back(operation(i).line);
    one["misfits"] = Json::array();
    for (const std::int32_t i : part.misfits) {
      one["misfits"].push_back({{"line", operation(i).line},
                                {"client", check::client_name(history, operation(i).client)},
                                {"operation", check::describe(history, operation(i), SIZE_MAX)}});
    }
    if (part.stopped_at >= 0) one["stopped_at"] = operation(part.stopped_at).line;
    json["parts"].push_back(std::move(one));
  }
  if (!judged.first_value.empty()) json["first_value"] = judged.first_value;
  return json;
}

}  // namespace

std::string judged_text(const JudgedHistory& judged, bool with_order) {
  const ReportDetail detail =
      with_order ? ReportDetail::explanations_and_order : ReportDetail::explanations;
  return history_report(judged, judged.source + ": ", detail).english();
}

Phrase judged_phrase(const JudgedHistory& judged) {
  return history_report(judged, {}, ReportDetail::operations);
}

std::string judged_json(const JudgedHistory& judged) {
  Json json = judged.history ? linearizability_json(judged) : anomalies_json(judged);
  json["warnings"] = english_list(judged.warnings);
  // A history's texts may hold any bytes; JSON may not.
  return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace netsplit
