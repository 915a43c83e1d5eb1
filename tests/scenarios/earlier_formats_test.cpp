// What people made when scenario files had format 1 opens, runs and is judged as it was then. The
// two files in tests/golden were written by that release, and nothing is added to them.
#include <doctest/doctest.h>

#include <fstream>
#include <map>
#include <set>

#include "core/library/library.h"
#include "core/library/share_link.h"
#include "core/report/run_report.h"
#include "core/scenario/registry.h"

namespace netsplit::test::earlier_formats_test {
namespace {

std::vector<std::pair<std::string, std::string>> pairs_in(const std::string& file) {
  std::ifstream stream("tests/golden/" + file);
  std::vector<std::pair<std::string, std::string>> pairs;
  std::string first, second;
  while (stream >> first >> second) pairs.emplace_back(first, second);
  return pairs;
}

std::string file_of(const char* more) {
  return std::string(R"({"protocol": "secure_channel", "parameters": {"authentication": false},
    "nodes": [{"name": "alice", "role": "client"}, {"name": "bank", "role": "bank"}])") +
         more + "}";
}

}  // namespace

TEST_CASE(
    "format 1: links of the experiments open, with verdicts as expected, and runs are the same") {
  // Runs that were wrong, or whose messages say more now.
  const std::set<std::string> corrected = {"fallacy-homogeneous-tagged",
                                           "fallacy-secure",
                                           "fallacy-secure-channel",
                                           "fallacy-secure-encrypted",
                                           "fallacy-topology-names",
                                           "multi-paxos",
                                           "multi-paxos-each",
                                           "multi-paxos-filled",
                                           "multi-paxos-gap",
                                           "partition-basics",
                                           "partition-one-way",
                                           "partition-partial",
                                           "partition-passed-on",
                                           "raft-partition",
                                           "raft-pre-vote",
                                           "raft-stale-read"};
  std::set<std::string> differs;
  const auto links = pairs_in("format_1_links.txt");
  CHECK(links.size() == 130);
  for (const auto& named : links) {
    const std::string& id = named.first;
    CAPTURE(id);
    const Result<ShareLink> link = decode_share_link(named.second);
    REQUIRE_MESSAGE(link.ok(), link.error());
    CHECK(link.value().scenario.id == id);
    const Result<HeadlessRun> run = run_headless(link.value().scenario, {}, 1);
    REQUIRE_MESSAGE(run.ok(), run.error());
    CHECK(verdict_on(run.value().properties) == RunVerdict::as_expected);
    if (run.value().session->trace_hash() != link.value().hash) differs.insert(id);
  }
  std::string list;
  for (const std::string& id : differs) list += id + " ";
  CHECK_MESSAGE(differs == corrected, list);
}

TEST_CASE("format 1: properties that came later are told and decide nothing, unless named") {
  std::map<std::string, std::set<std::string>> known;
  for (const auto& [protocol, property] : pairs_in("format_1_properties.txt"))
    known[protocol].insert(property);
  std::set<std::string> seen;
  for (const Scenario& scenario : library()) {
    const std::string& protocol = scenario.setup.protocol;
    if (!known.contains(protocol) || !seen.insert(protocol).second) continue;
    CAPTURE(protocol);
    Scenario bare;
    bare.setup = scenario.setup;
    std::string text = write_scenario(bare);
    const std::string today = "\"netsplit\": 2";
    text.replace(text.find(today), today.size(), "\"netsplit\": 1");
    const Result<Scenario> old = parse_scenario(text, "old");
    REQUIRE_MESSAGE(old.ok(), old.error());
    std::set<std::string> any;
    for (const Expectation& one : old.value().expect) {
      CHECK(one.standing == PropertyStatus::open);
      any.insert(one.property);
    }
    std::set<std::string> later;
    const std::unique_ptr<Session> session = make_session(scenario.setup).value();
    for (const PropertyState& state : session->properties()) {
      if (!known[protocol].contains(std::string(state.name))) later.emplace(state.name);
    }
    CHECK(any == later);
  }
  CHECK(seen.size() == known.size());

  const auto expected = [](const std::string& text) {
    const Result<Scenario> read = parse_scenario(text, "old");
    REQUIRE_MESSAGE(read.ok(), read.error());
    return read.value().expect;
  };
  using Expect = std::vector<Expectation>;
  CHECK(expected(file_of("")) == Expect{{"told_is_done", PropertyStatus::open}});
  CHECK(expected(file_of(R"(, "netsplit": 1)")) == Expect{{"told_is_done", PropertyStatus::open}});
  CHECK(expected(file_of(R"(, "netsplit": 2)")).empty());
  CHECK(expected(file_of(R"(, "expect": {"told_is_done": "holds"})")) ==
        Expect{{"told_is_done", PropertyStatus::holds}});
}

TEST_CASE(
    "format 1: Raft's leaders that answer at once do not step down, unless the file says so") {
  const auto parameters = [](const char* more) {
    const Result<Scenario> read =
        parse_scenario(std::string(R"({"protocol": "raft", "parameters": {"reads": "at_once")") +
                           more + R"(}, "nodes": [{"name": "s1", "role": "server"}]})",
                       "old");
    REQUIRE_MESSAGE(read.ok(), read.error());
    return read.value().setup.parameters;
  };
  const std::pair<std::string, std::int64_t> stays("step_down", 0);
  const auto names = [&](const auto& list) {
    return std::find(list.begin(), list.end(), stays) != list.end();
  };
  CHECK(names(parameters("")));
  CHECK_FALSE(names(parameters(R"(, "step_down": true)")));
}

}  // namespace netsplit::test::earlier_formats_test
