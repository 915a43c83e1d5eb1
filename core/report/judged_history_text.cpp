// What was found about a history, in sentences and as JSON.
#include <algorithm>
#include <array>
#include <map>

#include "core/base/escape.h"
#include "core/base/names.h"
#include "core/linearizability/explanation.h"
#include "core/linearizability/object_names.h"
#include "core/linearizability/operation_text.h"
#include "core/report/judged_history.h"
#include "core/report/linearizability_report.h"
#include "core/scenario/json_reader.h"
#include "core/transactions/isolation_level.h"

namespace netsplit {
namespace {

using check::ObjectKind;
using check::PartRuling;
using check::Ruling;

constexpr std::size_t lines_max = 20;
constexpr std::size_t explained_max = 3;  // parts whose first misfit is explained

// What stands in a text may come from a file; a terminal must not take it for a command.
std::string harmless(std::string text) {
  for (char& c : text) {
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) c = ' ';
  }
  return text;
}

std::string part_in_words(const check::History& history, const PartRuling& part) {
  if (history.object == ObjectKind::set)
    return "element " + harmless(check::value_name(history, part.key));
  const auto key = static_cast<std::size_t>(part.key);
  if (check::has_keys(history) && key < history.keys.size())
    return "key " + harmless(history.keys[key]);
  return "the history";
}

std::string order_text(const check::History& history, const PartRuling& part,
                       const std::string& about) {
  std::string text = "\nAn order of " + (part.misfits.empty() ? about : "all others of " + about) +
                     " (" + counted(part.order.size(), "operation", "operations") + "):\n";
  const std::size_t from = part.order.size() > lines_max ? part.order.size() - lines_max : 0;
  if (from > 0) text += "  … (" + std::to_string(from) + " before)\n";
  for (std::size_t i = from; i < part.order.size(); ++i) {
    std::string number = std::to_string(i + 1);
    number.insert(0, number.size() < 6 ? 6 - number.size() : 0, ' ');
    text += number + "  " + check::named_by_line(history, part.order[i]) + "\n";
  }
  return text;
}

std::string part_text(const check::History& history, const PartRuling& part, bool explained,
                      bool with_order) {
  std::string text;
  const std::string about = part_in_words(history, part);
  if (!part.misfits.empty()) {
    text += "\nOf " + about + " no order explains:\n";
    for (std::size_t i = 0; i < std::min(part.misfits.size(), lines_max); ++i) {
      text += "  " + check::named_by_line(history, part.misfits[i]) + "\n";
      if (i > 0 || !explained) continue;
      for (const std::string& sentence : check::explain(history, part, part.misfits[i]))
        text += "    " + harmless(sentence) + "\n";
    }
    if (part.misfits.size() > lines_max)
      text += "  and " + std::to_string(part.misfits.size() - lines_max) + " more\n";
  }
  if (part.stopped_at >= 0) {
    text += "\nOf " + about + " it is not known what follows the first " +
            counted(part.order.size(), "operation", "operations") +
            ": a limit stopped the search before the answer of\n  " +
            check::named_by_line(history, part.stopped_at) + "\n";
  }
  if (with_order) text += order_text(history, part, about);
  return text;
}

std::string object_text(const JudgedHistory& judged, bool with_order) {
  const check::History& history = *judged.history;
  std::map<Ruling, std::size_t> parts;
  for (const PartRuling& part : judged.judgement.parts) ++parts[part.ruling];
  constexpr std::array<const char*, 3> words{
      "Linearizable", "Not linearizable",
      "Unknown: --states or --memory stopped the search before there was an answer"};
  std::string text = words[static_cast<std::size_t>(judged.ruling)];
  if (judged.judgement.parts.size() > 1) {
    text += history.object == ObjectKind::set ? " (elements: " : " (keys: ";
    text += std::to_string(parts[Ruling::linearizable]) + " linearizable, " +
            std::to_string(parts[Ruling::not_linearizable]) + " not, " +
            std::to_string(parts[Ruling::unknown]) + " unknown)";
  }
  text += ".";
  if (with_order) {
    text += " " +
            counted(judged.judgement.configurations, "configuration was", "configurations were") +
            " tried.";
  }
  text += "\n";
  const auto looks = [](const check::HistoryOperation& operation) {
    using check::Verb;
    return operation.verb != Verb::write && operation.verb != Verb::append &&
           operation.verb != Verb::add && operation.verb != Verb::remove &&
           operation.verb != Verb::enqueue;
  };
  if (std::none_of(history.operations.begin(), history.operations.end(), looks))
    text += "No operation looks at the object, so any order would do.\n";
  std::size_t explained = 0;
  for (const PartRuling& part : judged.judgement.parts)
    text +=
        part_text(history, part, !part.misfits.empty() && explained++ < explained_max, with_order);
  if (!judged.first_value.empty()) {
    text += "\nIt would be linearizable if this had been there at first: --initial " +
            shell_quoted(harmless(judged.first_value)) + "\n";
  }
  if (history.object == ObjectKind::queue && judged.ruling == Ruling::not_linearizable)
    text += "\nA queue that promises no order is judged by --model total-queue.\n";
  if (history.object == ObjectKind::lock && !history.ownerless &&
      judged.ruling == Ruling::not_linearizable)
    text += "\nA lock that any process may release, as in Knossos, is judged by --model mutex.\n";
  return text;
}

std::string finding_text(const check::HistoryFinding& finding) {
  std::string text = "\n" + finding.name +
                     (finding.count > 1 ? " (" + std::to_string(finding.count) + " times)" : "") +
                     ": " + harmless(finding.sentence) + "\n";
  for (const std::string& step : finding.steps) text += "  " + harmless(step) + "\n";
  return text;
}

std::string findings_text(const JudgedHistory& judged) {
  std::string text;
  const bool holds = judged.ruling == Ruling::linearizable;
  if (!judged.excluded.empty() || judged.model == "list-append" || judged.model == "rw-register") {
    text = (holds ? "Nothing speaks against " : "Not ") + judged.consistency + ".\n";
    if (!judged.excluded.empty()) {
      text += "Excluded: " + listed(check::weakest_levels(judged.excluded)) +
              ", and all that is stronger.\n";
    }
  } else {
    text = holds ? "Nothing is wrong.\n" : "Wrong.\n";
  }
  for (const std::string& note : judged.notes) text += harmless(note) + "\n";
  for (const check::HistoryFinding& finding : judged.findings) text += finding_text(finding);
  if (!judged.delays.empty()) {
    text +=
        "\nAllowed, unless a read must see at once what is there (--consistency linearizable):\n";
    for (const check::HistoryFinding& finding : judged.delays) text += finding_text(finding);
  }
  return text;
}

Json clean(const std::string& text) {
  // A history's texts may hold any bytes; JSON may not.
  return Json::parse(Json(text).dump(-1, ' ', false, Json::error_handler_t::replace));
}

Json json_of(const std::vector<check::HistoryFinding>& findings) {
  Json list = Json::array();
  for (const check::HistoryFinding& finding : findings) {
    Json steps = Json::array();
    for (const std::string& step : finding.steps) steps.push_back(clean(step));
    list.push_back({{"name", finding.name},
                    {"count", finding.count},
                    {"sentence", clean(finding.sentence)},
                    {"steps", steps},
                    {"lines", finding.lines}});
  }
  return list;
}

}  // namespace

std::string judged_text(const JudgedHistory& judged, bool with_order) {
  return judged.source + ": " + counted(judged.operations, "operation", "operations") +
         (judged.history ? " on a " + check::object_in_words(*judged.history)
                         : ", judged as " + judged.model) +
         "\n\n" +
         (!judged.untested.empty()
              ? "Unknown: " + judged.untested + ", so the history shows nothing.\n"
          : judged.history ? object_text(judged, with_order)
                           : findings_text(judged));
}

std::string judged_json(const JudgedHistory& judged) {
  if (judged.history) {
    Json json = Json::parse(judge_json(*judged.history, judged.judgement, judged.source));
    if (!judged.first_value.empty()) json["first_value"] = clean(judged.first_value);
    return json.dump(2) + "\n";
  }
  Json json = Json::object();
  json["source"] = clean(judged.source);
  json["model"] = judged.model;
  json["ruling"] = judged.ruling == Ruling::linearizable ? "holds"
                   : judged.ruling == Ruling::unknown    ? "unknown"
                                                         : "violated";
  json["operations"] = judged.operations;
  if (!judged.consistency.empty()) json["consistency"] = judged.consistency;
  json["excluded"] = judged.excluded;
  json["findings"] = json_of(judged.findings);
  json["delays"] = json_of(judged.delays);
  json["notes"] = Json::array();
  for (const std::string& note : judged.notes) json["notes"].push_back(clean(note));
  return json.dump(2) + "\n";
}

}  // namespace netsplit
