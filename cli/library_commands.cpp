// `list`, `show`, `link` and `unlink`: scenarios without a story.
#include <algorithm>
#include <cstdio>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/line_wrap.h"
#include "core/base/hash.h"
#include "core/challenge/rules.h"
#include "core/library/library.h"
#include "core/library/search.h"
#include "core/library/share_link_check.h"
#include "core/report/coverage_page.h"
#include "core/report/run_report.h"
#include "core/run/property_text.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/registry.h"

namespace netsplit::cli {
namespace {

std::string indented(const std::string& text) {
  std::string out;
  std::size_t begin = 0;
  while (begin < text.size()) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    out += "  " + text.substr(begin, end - begin) + "\n";
    begin = end + 1;
  }
  return out;
}

std::string parameters_text(const Setup& setup, const ProtocolInfo& protocol) {
  std::size_t name_columns = 0;
  for (const ParameterInfo& info : protocol.parameters) {
    name_columns = std::max(name_columns, info.name.size());
  }
  std::string text;
  for (const ParameterInfo& info : protocol.parameters) {
    const std::int64_t value = challenge::parameter_value(setup, std::string(info.name));
    std::string shown = format_parameter(info, value);
    if (value != info.usual) shown += " (default: " + format_parameter(info, info.usual) + ")";
    std::string offers;
    for (const std::string& choice : info.choices) offers += (offers.empty() ? "" : ", ") + choice;
    text += "  " + pad_right(std::string(info.name), name_columns) + "  " + shown + "\n";
    std::string description(info.sentence);
    if (description_line(info.name, description).empty()) description.clear();
    if (!offers.empty())
      description += (description.empty() ? "One of: " : " One of: ") + offers + ".";
    text += description_line(info.name, description, name_columns + 4);
  }
  return text;
}

std::string requests_text(const ProtocolInfo& protocol) {
  std::string text;
  for (const RequestInfo& request : protocol.requests) {
    text += "  " + request.name;
    for (const std::string& argument : request.arguments) text += " " + argument + "=…";
    for (std::size_t i = 0; i < request.roles.size(); ++i) {
      text += (i == 0 ? "  handled by " : " or ") + request.roles[i];
    }
    text += "\n";
  }
  return text;
}

std::string names_text(const ProtocolInfo& protocol) {
  std::vector<std::string> roles, messages, timers;
  for (const RoleInfo& role : protocol.roles) roles.push_back(role.name);
  for (const MessageInfo& message : protocol.messages) messages.push_back(message.name);
  for (const TimerInfo& timer : protocol.timers) timers.push_back(timer.name);
  return "  roles     " + listed(roles) + "\n  messages  " + listed(messages) + "\n  timers    " +
         listed(timers) + "\n";
}

std::string expectations_text(const Scenario& scenario, const Session& session) {
  std::string text;
  for (const PropertyState& state : session.properties()) {
    text += "  " + std::string(state.name) + " (" + kind_phrase(state.kind).english() + ")";
    const auto named =
        std::find_if(scenario.expect.begin(), scenario.expect.end(),
                     [&](const Expectation& one) { return one.property == state.name; });
    if (named == scenario.expect.end()) {
      if (state.kind == PropertyKind::always && is_claimed(scenario, state.name))
        text += ": expected to hold";
    } else if (named->standing != PropertyStatus::open) {
      text += named->in_time ? ": expected to hold with this scenario's timing"
              : named->standing == PropertyStatus::holds ? ": expected to hold"
                                                         : ": expected to be violated";
    }
    text += "\n" + description_line(state.name, state.sentence);
  }
  return text;
}

// The best first, each with its protocol.
int list_found(const std::vector<std::string>& words, bool ids_only) {
  std::string query;
  for (const std::string& word : words) query += (query.empty() ? "" : " ") + word;
  const std::vector<SearchHit> hits = search_library(query);
  if (hits.empty()) {
    return refuse("no scenario matches \"" + query +
                  "\"; \"netsplit list\" without arguments lists all scenarios");
  }
  std::size_t id_columns = 0;
  for (const SearchHit& hit : hits) id_columns = std::max(id_columns, columns_of(hit.scenario->id));
  for (const SearchHit& hit : hits) {
    const Scenario& found = *hit.scenario;
    const ProtocolEntry* protocol = find_protocol(found.setup.protocol);
    print(ids_only ? found.id + "\n"
                   : pad_right(found.id, id_columns) + "  " + found.title + " (" +
                         (protocol != nullptr ? protocol->info->title : "JavaScript") + ")\n");
  }
  return as_expected;
}

}  // namespace

int list(const std::vector<std::string>& words, bool ids_only) {
  if (!words.empty()) return list_found(words, ids_only);
  std::size_t id_columns = 0;
  for (const Scenario& scenario : catalogue()) {
    id_columns = std::max(id_columns, columns_of(scenario.id));
  }
  std::string chapter;
  for (const Scenario& scenario : catalogue()) {
    if (ids_only) {
      print(scenario.id + "\n");
      continue;
    }
    if (scenario.chapter != chapter) {
      print((chapter.empty() ? "" : "\n") + scenario.chapter + "\n");
      chapter = scenario.chapter;
    }
    print("  " + pad_right(scenario.id, id_columns) + "  " + scenario.title + "\n");
  }
  for (const std::string& error : library_errors()) refuse(error);
  return library_errors().empty() ? as_expected : bad_input;
}

int list_playgrounds(bool ids_only) {
  std::size_t id_columns = 0;
  for (const Scenario& scenario : playgrounds())
    id_columns = std::max(id_columns, columns_of(scenario.id));
  for (const Scenario& scenario : playgrounds())
    print((ids_only ? scenario.id : pad_right(scenario.id, id_columns) + "  " + scenario.title) +
          "\n");
  for (const std::string& error : playground_errors()) refuse(error);
  return playground_errors().empty() ? as_expected : bad_input;
}

int list_coverage() {
  const Result<std::string> page = coverage_page();
  if (!page) return refuse(page.error());
  print(page.value());
  return as_expected;
}

int show(const std::string& what, bool as_json) {
  const Result<Source> source = open_source(what);
  if (!source) return refuse(source.error());
  const Scenario& scenario = source.value().scenario;
  if (as_json) {
    print(write_scenario(scenario));
    return as_expected;
  }
  const Result<std::unique_ptr<Session>> session = make_session(scenario.setup);
  if (!session) return refuse(session.error());
  const ProtocolInfo& protocol = session.value()->protocol();
  const std::string label = protocol_label(scenario.setup);
  print((scenario.id.empty() ? "" : scenario.id + ": ") +
        (scenario.title.empty() ? label : scenario.title) + "\n");
  if (!scenario.chapter.empty()) print("Chapter " + scenario.chapter + "\n");
  if (!scenario.summary.empty()) print_report("\n" + indented(scenario.summary));
  print_report("\nProtocol " +
               (protocol.name == script_protocol ? "\"" + label + "\" (JavaScript)" : label) +
               (protocol.sentence.empty() ? "" : ": " + protocol.sentence) + "\n" +
               names_text(protocol));
  if (!protocol.parameters.empty())
    print_report("\nParameters\n" + parameters_text(scenario.setup, protocol));
  if (!protocol.requests.empty()) print("\nRequests\n" + requests_text(protocol));
  print("\nNodes\n");
  for (const NodeGroup& group : scenario.setup.nodes) {
    print("  " + group.name + (group.count > 1 ? "1.." + std::to_string(group.count) : "") + " (" +
          group.role + ")\n");
  }
  if (!scenario.setup.script.empty()) {
    print("\nSchedule\n" + indented(write_script(scenario.setup.script, scenario.setup)));
  }
  print_report("\nProperties\n" + expectations_text(scenario, *session.value()));
  if (!scenario.claims.empty()) print("\nClaims\n" + indented(listed(scenario.claims)));
  if (scenario.fault_model) {
    print_report("\nFault model\n" + indented(fault_model_text(*scenario.fault_model)));
    if (!scenario.fault_model->reason.empty()) print_report(indented(scenario.fault_model->reason));
  }
  if (!scenario.compare.empty()) print("\nScenario to compare with: " + scenario.compare + "\n");
  if (!scenario.next.empty() && scenario.next != scenario.compare)
    print("Next scenario to try: " + scenario.next + "\n");
  return as_expected;
}

int link(const LinkOptions& options) {
  const Result<Source> source =
      options.no_run ? open_source_unverified(options.what) : open_source(options.what);
  if (!source) return refuse(source.error());
  ShareLink link = source.value().link.value_or(ShareLink{});
  link.scenario = source.value().scenario;
  if (!options.no_run) {
    const Result<HeadlessRun> ran = run_headless(link.scenario, {}, 1);
    if (!ran) return refuse(ran.error());
    add_run_hash(link, *ran.value().session);
  }
  const Result<std::string> text = encode_share_link(link);
  if (!text) return refuse(text.error());
  print(options.page + text.value() + "\n");
  return as_expected;
}

int unlink(const std::string& text) {
  const Result<ShareLink> link = decode_share_link(text);
  if (!link) return refuse(link.error());
  note_dropped_parts(link.value());
  if (const std::string mismatch = link_mismatch(link.value()); !mismatch.empty()) note(mismatch);
  print(write_scenario(link.value().scenario));
  // The rest of the link goes to standard error, so that the output is a scenario file.
  if (link.value().cursor_us != 0) {
    std::fprintf(stderr, "cursor at %s\n", format_duration(link.value().cursor_us).c_str());
  }
  if (link.value().hash) {
    std::fprintf(stderr, "trace %s\n", format_hash(*link.value().hash).c_str());
  }
  return as_expected;
}

}  // namespace netsplit::cli
