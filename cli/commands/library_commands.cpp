// `list`, `show`, `link` and `unlink`: commands that run nothing.
#include <algorithm>
#include <cstdio>
#include <span>

#include "cli/commands/commands.h"
#include "cli/output/line_wrap.h"
#include "cli/shared/common.h"
#include "core/base/hash.h"
#include "core/library/catalogue_search.h"
#include "core/library/challenge/handout.h"
#include "core/library/challenge/rules.h"
#include "core/library/library.h"
#include "core/library/share_link_check.h"
#include "core/report/coverage_page.h"
#include "core/report/run_report.h"
#include "core/run/property_text.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/registry.h"
#include "core/scenario/setup_json.h"

namespace netsplit::cli {
namespace {

struct ListOptions {
  std::vector<std::string> words;
  bool ids_only = false;
  bool challenges = false;
  bool playgrounds = false;
  bool coverage = false;
};

struct ShowOptions {
  std::string what;
  bool json = false;
};

struct LinkOptions {
  std::string what;
  std::string page;
  bool no_run = false;
  bool with_solution = false;
};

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
    const std::int64_t value = setting_value(setup, info);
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
  return "  roles     " + listed(names_of(protocol.roles)) + "\n  messages  " +
         listed(names_of(protocol.messages)) + "\n  timers    " +
         listed(names_of(protocol.timers)) + "\n";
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

// What follows a hit's title: an experiment's protocol, or else the kind of hit. The essay and the
// templates have no id to run, so the text says how to open them.
std::string about_hit(const CatalogueHit& hit) {
  if (hit.kind == HitKind::experiment || hit.kind == HitKind::variant) {
    const ProtocolEntry* protocol = find_protocol(hit.scenario->setup.protocol);
    return protocol != nullptr ? protocol->info->title : "JavaScript";
  }
  const std::string label(hit.label);
  if (hit.kind == HitKind::essay)
    return label + ": essay/" + (hit.id.empty() ? "" : "#" + hit.id) + " in the web app";
  if (hit.kind != HitKind::design_template) return label;
  if (hit.id == "lesson") return label + " in the web app's code editor";
  return label + ": netsplit new mine.js" + (hit.id == "new" ? "" : " --from " + hit.id);
}

// The best match is listed first.
int list_found(const std::vector<std::string>& words, bool ids_only) {
  std::string query;
  for (const std::string& word : words) query += (query.empty() ? "" : " ") + word;
  std::vector<CatalogueHit> hits = search_built_in(query, search_library(query));
  if (ids_only) std::erase_if(hits, [](const CatalogueHit& hit) { return !hit.scenario; });
  if (hits.empty()) {
    return refuse("no scenario matches \"" + query +
                  "\"; \"netsplit list\" without arguments lists all scenarios");
  }
  const auto id_of = [](const CatalogueHit& hit) { return hit.scenario ? hit.id : "-"; };
  std::size_t id_columns = 0;
  for (const CatalogueHit& hit : hits) id_columns = std::max(id_columns, columns_of(id_of(hit)));
  for (const CatalogueHit& hit : hits) {
    print(ids_only ? hit.id + "\n"
                   : pad_right(id_of(hit), id_columns) + "  " + hit.title + " (" + about_hit(hit) +
                         ")\n");
  }
  return as_expected;
}

// A scenario's line is indented below its heading, unless that is empty.
int list_scenarios(std::span<const Scenario> scenarios, std::span<const std::string> errors,
                   bool ids_only, std::string (*heading_of)(const Scenario&)) {
  std::size_t id_columns = 0;
  for (const Scenario& one : scenarios) id_columns = std::max(id_columns, columns_of(one.id));
  std::string heading;
  for (const Scenario& one : scenarios) {
    if (ids_only) {
      print(one.id + "\n");
      continue;
    }
    if (heading_of(one) != heading) print((heading.empty() ? "" : "\n") + heading_of(one) + "\n");
    heading = heading_of(one);
    print((heading.empty() ? "" : "  ") + pad_right(one.id, id_columns) + "  " + one.title + "\n");
  }
  for (const std::string& error : errors) note(error);
  return errors.empty() ? as_expected : bad_input;
}

int list_coverage() {
  const Result<std::string> page = coverage_page();
  if (!page) return refuse(page.error());
  print(page.value());
  return as_expected;
}

int list_command(const ListOptions& options) {
  if (options.challenges) {
    const int status = list_scenarios(
        challenges(), library_errors(Collection::challenges), options.ids_only,
        [](const Scenario& one) { return std::string(is_fix_it(one.id) ? "Fix it" : "Break it"); });
    if (!options.ids_only) print("\n");
    const int problem_status = list_scenarios(
        interview_problems(), library_errors(Collection::interview), options.ids_only,
        [](const Scenario&) { return std::string("Interview problems"); });
    if (!options.ids_only) print("\nTo play a challenge, open the page at the address #ID.\n");
    return std::max(status, problem_status);
  }
  if (options.playgrounds) {
    return list_scenarios(playgrounds(), library_errors(Collection::playgrounds), options.ids_only,
                          [](const Scenario&) { return std::string(); });
  }
  if (options.coverage) return list_coverage();
  if (!options.words.empty()) return list_found(options.words, options.ids_only);
  return list_scenarios(catalogue(), library_errors(), options.ids_only,
                        [](const Scenario& one) { return one.chapter; });
}

int show_command(const ShowOptions& options) {
  const Result<Source> source = open_source(options.what);
  if (!source) return refuse(source.error());
  const Scenario& scenario = source.value().scenario;
  if (options.json) {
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

// Also says what the students can still find out. Requires: the scenario has a challenge.
Result<Scenario> handout_of(const Scenario& scenario, const std::string& what) {
  const Scenario handout = challenge::without_solution(scenario);
  const Scenario as_set = challenge::as_it_was_set(scenario);
  // The script of an interview problem is a template, which must also work without any steps.
  if (as_set.challenge->kind == ChallengeKind::interview && handout != scenario) {
    const Status playable = challenge::validate(challenge::as_it_was_set(handout));
    if (!playable && challenge::validate(as_set)) {
      return Error{what.substr(0, 80) + ": the problem is invalid without its solutions: " +
                   playable.error() + "; correct the script, or pass --with-solution"};
    }
  }
  if (const Scenario* built_in = find_scenario(scenario.id); built_in && built_in->challenge) {
    note("the link opens the built-in challenge " + scenario.id +
         ", whose solution anybody can look up; for homework, link a copy with another id");
  } else if (handout != scenario) {
    note("the link has the hints, but no solution; --with-solution includes it");
  }
  if (as_set != scenario) note("the link includes the attempt that is saved with the challenge");
  return handout;
}

int link_command(const LinkOptions& options) {
  const Result<Source> source =
      options.no_run ? open_source_unverified(options.what) : open_source(options.what);
  if (!source) return refuse(source.error());
  ShareLink link = source.value().link.value_or(ShareLink{});
  link.scenario = source.value().scenario;
  if (link.scenario.challenge && !options.with_solution) {
    Result<Scenario> handout = handout_of(link.scenario, options.what);
    if (!handout) return refuse(handout.error());
    link.scenario = std::move(handout).value();
  }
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

int unlink_command(const std::string& text) {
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

}  // namespace

void add_list_command(Commands& commands) {
  Command& command = commands.add("list", "List or search the built-in scenarios");
  ListOptions& options = command.runs(list_command);
  command.list("words", "WORD", options.words,
               "Search the experiments, playgrounds, challenges, interview problems and templates "
               "for a topic, a protocol or an author; the best match is listed first");
  command.flag("--ids", options.ids_only, "Print only the scenarios' ids, one per line");
  command.flag("--challenges", options.challenges, "List the challenges instead");
  command.flag("--playgrounds", options.playgrounds, "List the playgrounds instead");
  command.exclude("--challenges", {"words"});
  command.exclude("--playgrounds", {"words", "--challenges"});
  command.flag("--coverage", options.coverage,
               "Run every scenario and print its verdicts and costs as Markdown, grouped by claim "
               "(docs/coverage.md)");
  command.help({"",
                {{"List every scenario by chapter", {"netsplit list"}},
                 {"Search for a topic", {"netsplit list split brain"}}},
                {{as_expected, "The list was printed"},
                 {bad_input, "No scenario matches the search, or the input is invalid"}}});
}

void add_show_command(Commands& commands) {
  Command& command =
      commands.add("show", "Show a scenario's parameters, nodes, schedule and properties");
  ShowOptions& options = command.runs(show_command);
  command.scenario(options.what);
  command.flag("--json", options.json, "Print a scenario file that you can edit and run");
  command.help(
      {"",
       {{"See which parameters and properties a scenario has", {"netsplit show lock-gc-pause"}},
        {"Save a copy to edit", {"netsplit show lock-gc-pause --json > lock.json"}}},
       {{as_expected, "The scenario was printed"}, {bad_input, bad_input_help}}});
}

void add_link_command(Commands& commands) {
  Command& command = commands.add("link", "Encode a scenario as a share link");
  LinkOptions& options = command.runs(link_command);
  command.scenario(options.what);
  command.text("--page", "URL", options.page,
               "Prefix the link with the address at which the web app is served");
  command.flag("--no-run", options.no_run, "Do not run the scenario, and omit the trace hash");
  command.flag("--with-solution", options.with_solution,
               "Keep the solutions of a challenge or an interview problem, its tempting answers, "
               "and the texts that follow a success");
  command.memory_limit();
  command.help(
      {"The link includes the run's trace hash, so that a replay can verify that it "
       "reproduces the same run. The link of a challenge or an interview problem is meant for "
       "students, and contains no solution.",
       {{"Make a link that opens in a locally served lab",
         {"netsplit link lock-gc-pause --page http://127.0.0.1:8080/"}}},
       {{as_expected, "The link was printed"},
        {bad_input, "The input is invalid, or the scenario is too long for a link"}}});
}

void add_unlink_command(Commands& commands) {
  Command& command = commands.add("unlink", "Decode a share link and print its scenario as JSON");
  std::string& link = command.runs(unlink_command);
  command.text("link", "LINK", link,
               "A share link (#v1...), or a URL that ends in one. Quote it in the shell");
  command.required();
  command.help({"",
                {{"Save a link's scenario as a file",
                  {"netsplit unlink \"$(netsplit link lock-gc-pause)\" > lock.json"}}},
                {{as_expected, "The scenario was printed"},
                 {bad_input, "The link is invalid or incomplete"}}});
}

}  // namespace netsplit::cli
