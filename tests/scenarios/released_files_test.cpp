// Files that the first release wrote (tests/released/README.md says by which commands): scenarios,
// reports, traces, links and sweeps. They open, and say what they said.
#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "core/library/share_link_check.h"
#include "core/report/run_report.h"
#include "core/report/sweep_file.h"

namespace netsplit::test::released_files_test {
namespace {

using Json = nlohmann::json;

std::string released(const std::string& name) {
  std::ifstream file("tests/released/" + name, std::ios::binary);
  REQUIRE_MESSAGE(file.good(), name);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

Scenario scenario_in(const std::string& name) {
  const Result<Scenario> read = parse_scenario(released(name), name);
  REQUIRE_MESSAGE(read.ok(), read.error());
  return read.value();
}

HeadlessRun run_of(const Scenario& scenario) {
  Result<HeadlessRun> run = run_headless(scenario);
  REQUIRE_MESSAGE(run.ok(), run.error());
  return std::move(run).value();
}

// A witness is prose and may be reworded (docs/output-formats.md). These have been since the
// release.
std::string current_wording(const std::string& why) {
  const std::map<std::string, std::string> reworded{
      {"alice and bob both think they hold the lock.",
       "alice and bob both believe that they hold the lock."},
      {"storage took a write by bob with token 1 after one with token 2.",
       "storage accepted bob's write with token 1 after a write with token 2."},
      {"bob still waits for an answer to its write.",
       "bob is still waiting for a response to its write."}};
  const auto found = reworded.find(why);
  return found == reworded.end() ? why : found->second;
}

// All that was said then is said today; there may be more. Of lists of things with names each is
// looked for by its own.
void says_still(const Json& today, const Json& then, const std::string& where) {
  CAPTURE(where);
  if (then.is_object()) {
    for (const auto& [key, value] : then.items()) {
      // Sentences are for people; the state's hash is of today's program, and so are its links.
      if (key == "sentence" || key == "state_hash" || key == "link") {
        CHECK(today.contains(key));
      } else if (key == "why" && today.contains(key)) {
        CHECK(today[key] == current_wording(value.get<std::string>()));
      } else if (today.contains(key)) {
        says_still(today[key], value, where + "." + key);
      } else {
        FAIL_CHECK("there is no " << key);
      }
    }
  } else if (then.is_array() && !then.empty() && then[0].contains("name")) {
    for (const Json& one : then) {
      const auto named = [&](const Json& other) { return other["name"] == one["name"]; };
      const auto found = std::find_if(today.begin(), today.end(), named);
      if (found == today.end()) {
        FAIL_CHECK("there is no " << one["name"]);
      } else {
        says_still(*found, one, where + "." + one["name"].get<std::string>());
      }
    }
  } else {
    CHECK(today == then);
  }
}

}  // namespace

TEST_CASE("released files: scenarios run, and the report says what it said") {
  for (const std::string name : {"night_shift", "found"}) {
    CAPTURE(name);
    const Scenario scenario = scenario_in(name + ".json");
    const HeadlessRun run = run_of(scenario);
    CHECK(verdict_on(run.properties) == RunVerdict::as_expected);
    says_still(Json::parse(report_json(scenario, run, "#v1.x")),
               Json::parse(released(name + ".report.json")), name);
    // Written as today's file it is the same scenario.
    CHECK(parse_scenario(write_scenario(scenario), name).value() == scenario);
  }
}

TEST_CASE("released files: a trace has an event of each kind as it was") {
  const Scenario scenario = scenario_in("night_shift.json");
  const HeadlessRun run = run_of(scenario);
  std::istringstream lines(released("night_shift.trace.jsonl"));
  int count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    const Json then = Json::parse(line);
    says_still(Json::parse(event_json(*run.session, run.trace, then["event"])), then, then["kind"]);
  }
  CHECK(count == 20);
}

TEST_CASE("released files: links to playgrounds reproduce their runs, despite retuning") {
  std::istringstream lines(released("playground_links.txt") + released("stage_links.txt"));
  int count = 0;
  for (std::string text; lines >> text; ++count) {
    const Result<ShareLink> link = decode_share_link(text);
    REQUIRE_MESSAGE(link.ok(), link.error());
    const Scenario& scenario = link.value().scenario;
    CAPTURE(scenario.id);
    CHECK(compare_with_link(link.value(), *run_of(scenario).session).outcome ==
          Reproduction::reproduced);
    CHECK(scenario.playground->goals.size() >= 2);
  }
  CHECK(count == 13 + 27);
}

TEST_CASE("released files: a link that removed a node opens without the goals that name it") {
  const Result<ShareLink> link = decode_share_link(released("stage_link_without_a_node.txt"));
  REQUIRE_MESSAGE(link.ok(), link.error());
  CHECK(link.value().dropped == "goals, suggestions");
  CHECK(compare_with_link(link.value(), *run_of(link.value().scenario).session).outcome ==
        Reproduction::reproduced);
}

TEST_CASE("released files: links open, and their runs are the same") {
  std::istringstream lines(released("links.txt"));
  std::map<std::string, ShareLink> links;
  std::string name, text;
  while (lines >> name >> text) {
    CAPTURE(name);
    const Result<ShareLink> link = decode_share_link(text);
    REQUIRE_MESSAGE(link.ok(), link.error());
    links[name] = link.value();
    if (!link.value().hash) continue;
    const Comparison told = compare_with_link(link.value(), *run_of(link.value().scenario).session);
    CHECK_MESSAGE(told.outcome == Reproduction::reproduced, told.sentence.english());
  }
  CHECK(links.size() == 9);

  // All that the file said came along.
  const Scenario night_shift = scenario_in("night_shift.json");
  CHECK(links["a_file"].scenario == night_shift);
  CHECK(links["a_file_with_a_page"] == links["a_file"]);
  CHECK(links["a_file_without_its_run"].scenario == night_shift);
  CHECK_FALSE(links["a_file_without_its_run"].hash);
  CHECK(links["found_by_a_check"].scenario == scenario_in("found.json"));
  // … and what the reader had done and where she was looking.
  const ShareLink& shared = links["shared_from_the_window"];
  CHECK(shared.cursor_us == milliseconds(3'250));
  CHECK(shared.scenario.setup.script.size() == night_shift.setup.script.size() + 1);
  CHECK(shared.scenario.positions == night_shift.positions);
  CHECK(shared.scenario.lesson == night_shift.lesson);
}

TEST_CASE("released files: the file of a sweep is read, and its shards merge into it") {
  std::vector<SweepFile> shards;
  for (const std::string name : {"sweep.shard-2.jsonl", "sweep.shard-1.jsonl"}) {
    const Result<SweepFile> shard = parse_sweep_file(released(name), name);
    REQUIRE_MESSAGE(shard.ok(), shard.error());
    shards.push_back(shard.value());
  }
  const Result<SweepFile> merged = merge_sweep_files(shards);
  REQUIRE_MESSAGE(merged.ok(), merged.error());
  std::string text = header_text(merged.value().header);
  for (const check::SweptBlock& block : merged.value().blocks)
    text += block_text(merged.value().header, block);
  CHECK(text == released("sweep.jsonl"));
}

TEST_CASE("released: a link opens without the lesson that now names a node that it removed") {
  const Result<ShareLink> link = decode_share_link(released("link_without_a_node.txt"));
  REQUIRE_MESSAGE(link.ok(), (link.ok() ? "" : link.error()));
  const Scenario& scenario = link.value().scenario;
  CHECK(link.value().dropped == "lesson");
  CHECK(scenario.lesson.empty());
  CHECK(scenario.takeaway == Takeaway{});
  CHECK_FALSE(scenario.stagings.empty());
  CHECK(run_of(scenario).session->trace_hash() == link.value().hash);
  // Shared again, it is complete as it stands.
  const Result<ShareLink> again = decode_share_link(encode_share_link(link.value()).value());
  CHECK(again.value().scenario == scenario);
  CHECK(again.value().dropped.empty());
}

}  // namespace netsplit::test::released_files_test
