#include "core/report/verify_gaps_report.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/base/names.h"
#include "core/explain/design_source.h"
#include "core/report/fuzz_report.h"
#include "core/report/variation_report.h"

namespace netsplit {
namespace {

using fuzz::CallOutcome;

// The calls that pass the test; empty if none does.
template <class Test>
Phrase calls_phrase(const VerifyReport& report, Test test) {
  constexpr std::size_t named_max = 4;
  std::vector<Phrase> names;
  for (const TriedCall& call : report.calls) {
    if (is_implicit_rollback(call)) continue;
    Phrase name = call.file.empty() ? phrase("{} (line {})", {call.code, call.line})
                                    : call.code + " (" + call.file + ":" + Phrase(call.line) + ")";
    if (test(call) && (names.empty() || names.back() != name)) names.push_back(std::move(name));
  }
  if (names.size() <= named_max) return joined(names, ", ");
  return phrase("{} and {} more",
                {joined(std::span(names).first(named_max), ", "), names.size() - named_max});
}

Phrase calls_without(const VerifyReport& report, CallOutcome outcome) {
  return calls_phrase(report, [&](const TriedCall& call) {
    const auto found = call.outcomes.find(outcome);
    return !call.request.empty() && found != call.outcomes.end() && !found->second;
  });
}

// Faults that the same calls lack share a clause.
Phrase missing_faults_phrase(const VerifyReport& report) {
  const std::pair<CallOutcome, Phrase> faults[] = {
      {CallOutcome::request_lost, phrase("a lost request")},
      {CallOutcome::response_lost, phrase("a lost response")},
      {CallOutcome::took_effect_late, phrase("a late effect")},
      {CallOutcome::crash_after, phrase("a crash of the caller")}};
  std::map<std::string, std::pair<Phrase, std::vector<Phrase>>> by_calls;
  for (const auto& [outcome, name] : faults) {
    Phrase calls = calls_without(report, outcome);
    if (calls.empty()) continue;
    auto& clause = by_calls[calls.english()];
    clause.first = std::move(calls);
    clause.second.push_back(name);
  }
  std::vector<Phrase> clauses;
  clauses.reserve(by_calls.size());
  for (const auto& [key, clause] : by_calls)
    clauses.push_back(clause.first + ": " + joined(clause.second, ", "));
  return joined(clauses, "; ");
}

Phrase remarks_phrase(const VerifyReport& report, Remark kind, const char* separator) {
  std::vector<Phrase> texts;
  for (const auto& [own_kind, text] : report.remarks) {
    if (own_kind == kind) texts.push_back(supplied(explain::printable(text)));
  }
  return joined(texts, separator);
}

// Names the code, and the line of the test file that accepts it.
Phrase unreached_phrase(const VerifyReport& report) {
  if (report.unreached_code.empty()) return {};
  std::vector<Phrase> texts;
  Json names = Json::array();
  for (const std::string& text : report.unreached_code) {
    texts.push_back(supplied(explain::printable(text)));
    const Json name = text.substr(0, text.find(" ("));
    if (!std::ranges::contains(names, name)) names.push_back(name);
  }
  const std::string line =
      "untested: " + names.dump(-1, ' ', false, Json::error_handler_t::replace);
  return phrase("{}. If this is acceptable, write: {}",
                {joined(texts, ", "), supplied(explain::printable(line))});
}

Json call_json(const TriedCall& call) {
  Json json = {{"line", call.line},
               {"column", call.column},
               {"call", call.code},
               {"ran", !call.request.empty()}};
  if (!call.file.empty()) json["file"] = call.file;
  if (!call.request.empty()) json["request"] = call.request;
  for (const std::string_view name : enumerator_names<CallOutcome>())
    json[std::string(name)] = nullptr;
  for (const auto& [outcome, happened] : call.outcomes)
    json[std::string(enumerator_name_of(outcome))] = happened;
  return json;
}

}  // namespace

bool is_implicit_rollback(const TriedCall& call) {
  return call.request == "Rollback" && call.code.ends_with(".transaction");
}

std::vector<Gap> gaps_of(const VerifyReport& report) {
  std::vector<Gap> lines;
  const auto any_property = [&](auto test) {
    return std::any_of(report.properties.begin(), report.properties.end(), test);
  };
  const bool has_other_verdict = any_property([](const auto& one) { return !one.counterexample; });
  if (report.verdict() == RunVerdict::not_as_expected || !has_other_verdict ||
      report.random.runs == 0 || report.is_refused)
    return lines;
  const auto add = [&](Phrase label, Phrase text) {
    if (!text.empty()) lines.push_back({std::move(label), std::move(text), {}});
  };
  add(phrase("Not reached"), unreached_phrase(report));
  std::vector<Phrase> idle;
  if (!report.handlers_not_run.empty()) idle.push_back(handlers_phrase(report.handlers_not_run));
  idle.push_back(calls_phrase(report, [](const TriedCall& call) { return call.request.empty(); }));
  add(phrase("Not exercised"), joined(idle, ", "));
  add(phrase("No effect"), remarks_phrase(report, Remark::no_effect, "; "));
  add(phrase("No success"), calls_without(report, CallOutcome::succeeded));
  std::vector<Phrase> waits;
  for (const VerifiedProperty& one : report.properties) {
    if (!one.awaited_timer.empty() && !one.counterexample)
      waits.push_back(
          phrase("{} can stay false until {}", {supplied(one.name), one.awaited_timer}));
  }
  add(phrase("Slow recovery"), joined(waits, "; "));
  if (const Phrase names = remarks_phrase(report, Remark::reused_key, ", "); !names.empty()) {
    add(phrase("Key reused"),
        phrase("{} refused a request whose idempotency key belongs to a different request, and no "
               "property requires that request to succeed; give each operation its own key",
               {names}));
  }
  for (Gap& gap : lines) gap.is_prominent = true;
  add(phrase("Never reached"), names_phrase(report.not_reached));
  if (report.verdict() != RunVerdict::as_expected) return lines;

  const fuzz::SingleFaultReport& single = report.single_faults;
  if (report.lacks_single_faults()) {
    const Phrase left = single.is_truncated
                            ? phrase("most single faults, because the run is long")
                            : plural(single.faults - single.faults_tried,
                                     "at least {} single fault", "at least {} single faults");
    add(phrase("Not tried"), phrase("{}; use fewer calls or nodes, or search longer", {left}));
  }
  // A complete proof includes every fault at every call.
  if (any_property([](const VerifiedProperty& one) { return one.is_open(); }))
    add(phrase("Not tried"), missing_faults_phrase(report));
  for (Gap& gap : untried_variations(report)) lines.push_back(std::move(gap));
  return lines;
}

std::vector<CoverageLine> remark_lines(const VerifyReport& report) {
  std::vector<CoverageLine> lines;
  if (report.outcome() == VerifyOutcome::not_tested) return lines;
  const bool has_shared_process =
      std::any_of(report.variations.begin(), report.variations.end(), [](const auto& one) {
        return one.kind == Variation::Kind::simplification &&
               one.consequence == Variation::Consequence::violation &&
               one.status == TriedVariation::Status::passed;
      });
  const std::pair<Remark, Phrase> processes[] = {
      {Remark::fresh_process,
       has_shared_process
           ? phrase("a fresh heap for each request, and samples with a shared process")
           : phrase("a fresh heap for each request")},
      {Remark::long_lived_process, phrase("one long-lived process")}};
  for (const auto& [kind, process] : processes) {
    const Phrase count = remarks_phrase(report, kind, ", ");
    if (count.empty()) continue;
    const Phrase requests =
        count.english() == "0"
            ? phrase("only the requests in the test file, none of them duplicated or late; {}",
                     {process})
            : phrase("only the requests in the test file, up to {} of them duplicated or late; {}",
                     {count, process});
    lines.push_back({phrase("Tested"), requests});
  }
  if (const Phrase texts = remarks_phrase(report, Remark::assumption, "; "); !texts.empty())
    lines.push_back({phrase("Assumed"), texts});
  if (const Phrase texts = remarks_phrase(report, Remark::no_proof, "; "); !texts.empty())
    lines.push_back({phrase("No proof"), texts});
  return lines;
}

void add_gaps(Json& json, const VerifyReport& report) {
  for (const auto& [kind, text] : report.remarks) {
    if (static_cast<std::size_t>(kind) < enumerator_names<Remark>().size())
      json["remarks"].push_back({{"kind", enumerator_name_of(kind)}, {"text", text}});
  }
  const fuzz::SingleFaultReport& single = report.single_faults;
  json["single_faults"] = {{"runs", single.runs},
                           {"listed", single.faults},
                           {"tried", single.faults_tried},
                           {"complete", single.is_complete()}};
  json["handlers_not_run"] = handlers_json(report.handlers_not_run);
  json["not_reached"] = report.not_reached;
  if (!report.unreached_code.empty()) json["unreached_code"] = report.unreached_code;
  json["calls"] = Json::array();
  for (const TriedCall& call : report.calls) json["calls"].push_back(call_json(call));
  json["not_tried"] = Json::array();
  for (const TriedVariation& one : report.variations) {
    if (!is_untried(one)) continue;
    json["not_tried"].push_back({{"kind", enumerator_name_of(one.kind)},
                                 {"what", (one.gap.empty() ? one.what : one.gap).english()},
                                 {"setting", one.setting}});
  }
}

}  // namespace netsplit
