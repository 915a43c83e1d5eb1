#include "core/scenario/script_file.h"

#include <algorithm>
#include <memory>

#include "core/base/plain_text.h"
#include "core/run/script_bundle.h"
#include "core/run/script_tokens.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"
#include "core/scenario/unhandled_failures.h"

namespace netsplit {
namespace {

Result<ProtocolEntry> protocol_in(std::string_view source) {
  Setup setup;
  setup.protocol = script_protocol;
  setup.code.text = std::make_shared<const std::string>(source);
  return protocol_of(setup);
}

// "line 9, column 5: ": where the first word that a refusal quotes stands in the script's scenario,
// or else where that begins.
Phrase place_of_refusal(std::string_view source, std::string_view refusal) {
  const SourceTokens tokens(source);
  TokenIndex at = tokens.size();
  while (at >= 0 && !(tokens.is(at, {"const"}) && tokens.is(at + 1, {"scenario"}))) --at;
  if (at < 0) return {};
  if (const std::size_t quote = refusal.find('"'); quote != refusal.npos) {
    const auto word = refusal.substr(quote + 1, refusal.find('"', quote + 1) - quote - 1);
    for (TokenIndex i = at; i < tokens.size(); ++i) {
      if (tokens[i].text != word || !(tokens.is_text(i) || tokens.is(i + 1, {":"}))) continue;
      at = i;
      break;
    }
  }
  const SourcePlace place = source_place(source, tokens[at].begin);
  return phrase("line {}, column {}", {place.line, place.column}) + ": ";
}

// Two changes of one scenario. Of a key that both have changed the written one counts, but lines
// that were added to the script by hand stay.
Result<Scenario> merged(const Json& base, Json by_hand, Json written) {
  const auto part = [](const Json& json, const std::string& key) {
    return json.contains(key) ? json[key] : Json();
  };
  Json added = part(by_hand, "script");
  for (const Json& line : part(base, "script")) {
    std::size_t at = 0;
    while (at < added.size() && added[at] != line) ++at;
    if (at == added.size()) return Error{"the run has a different schedule"};
    added.erase(at);
  }
  for (const Json& line : added) written["script"].push_back(line);
  for (auto at = by_hand.begin(); at != by_hand.end(); ++at) {
    if (part(written, at.key()) == part(base, at.key())) written[at.key()] = at.value();
  }
  return scenario_of_json(written, "run", format_version);
}

}  // namespace

bool is_javascript(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || text[first] == '{' || text[first] == '[') return false;
  return text.contains("export ");
}

Result<Scenario> scenario_of_script(std::string_view source, std::string_view where) {
  const std::string in = where.empty() ? "" : std::string(where) + ": ";
  const Result<ProtocolEntry> entry = protocol_in(source);
  if (!entry) return Error{in + entry.error_phrase()};
  const ProtocolInfo& info = *entry.value().info;
  Json json = info.scenario.empty() ? Json::object() : Json::parse(std::string_view(info.scenario));
  json.erase("small");  // core/verify/drivers/checking_setup.h reads it
  json["netsplit"] = format_version;
  json["protocol"] = script_protocol;
  json["code"] = source;
  if (!json.contains("start_date")) json["start_date"] = usual_start_date_ms;
  if (!json.contains("title")) json["title"] = info.title;
  if (!json.contains("nodes")) {
    json["nodes"] = Json::array();
    for (const RoleInfo& role : info.roles)
      json["nodes"].push_back({{"name", role.name}, {"role", role.name}});
  }
  Result<Scenario> scenario = scenario_of_json(json, "scenario", format_version);
  if (scenario) return with_crashing_failures(std::move(scenario).value());
  return Error{in + "code: " + place_of_refusal(source, scenario.error()) +
               scenario.error_phrase()};
}

Result<Scenario> with_script(const Scenario& scenario, std::string_view source, bool* lost) {
  const Result<ProtocolEntry> entry = protocol_in(source);
  if (!entry) return entry.failure();
  const ProtocolInfo& after = *entry.value().info;
  const ProtocolInfo& before = *protocol_of(scenario.setup).value().info;
  if (const std::string* was = scenario.setup.code.text.get()) {
    const Result<Scenario> own = scenario_of_script(*was, {});
    const bool untouched = own && scenario_json(own.value()) == scenario_json(scenario);
    if (untouched || after.scenario != before.scenario) {
      Result<Scenario> written = scenario_of_script(source, {});
      if (untouched || !written) return written;
      if (own) {
        Result<Scenario> both = merged(scenario_json(own.value()), scenario_json(scenario),
                                       scenario_json(written.value()));
        if (both) return both;
      }
      if (lost != nullptr) *lost = true;
      return written;
    }
  }
  Json json = scenario_json(scenario);
  json["protocol"] = script_protocol;
  json["code"] = source;
  json["start_date"] = scenario.setup.start_date_ms;
  // The scenario chose among the views of the compiled protocol, which the script does not offer.
  if (before.name != script_protocol) {
    json.erase("views");
    json.erase("lesson_view");
  }
  if (scenario.title == before.title ||
      (before.name == script_protocol && after.title != before.title))
    json["title"] = after.title;
  return scenario_of_json(json, "run", format_version);
}

Result<std::string> with_script_beside(std::string text, std::string_view where,
                                       const ReadBeside& read) {
  Result<std::string> decoded = plain_text(std::move(text), where);
  if (!decoded) return decoded;
  text = std::move(decoded).value();
  if (is_javascript(text)) {
    Result<std::string> bundle = with_imported_files(std::move(text), read);
    return bundle ? bundle : Error{std::string(where) + ": " + bundle.error_phrase()};
  }
  if (!text.contains("\"code\"")) return text;
  Result<Json> json = parse_json(text, where);
  if (!json || !json.value().is_object()) return text;
  Json& scenario = json.value();
  const auto code = scenario.find("code");
  if (code == scenario.end() || !code->is_object() || !code->contains("file") ||
      !code->at("file").is_string())
    return text;
  const std::string file = code->at("file").get<std::string>();
  Result<std::string> source = read(file);
  if (source) source = plain_text(std::move(source).value(), file);
  if (source) {
    const std::string folder = file.substr(0, file.rfind('/') + 1);
    source = with_imported_files(std::move(source).value(),
                                 [&](const std::string& path) { return read(folder + path); });
  }
  if (!source) return Error{std::string(where) + ": code.file: " + source.error_phrase()};
  *code = source.value();
  return compact_json(scenario);
}

}  // namespace netsplit
