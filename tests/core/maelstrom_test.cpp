// The parts of `netsplit test` that need no process. tests/maelstrom tests the whole command.
#include <doctest/doctest.h>

#include <set>

#include "core/programs/maelstrom/plan.h"
#include "core/programs/maelstrom/services.h"
#include "core/programs/maelstrom/set_statistics.h"
#include "core/scenario/registry.h"

namespace netsplit::maelstrom::maelstrom_test {
namespace {

std::string ask(Services& services, Service service, std::int32_t caller, const char* request) {
  return json_text(services.handle(service, caller, parse_value(request).value()));
}

// The error for a recording of two nodes with these events; empty if it replays.
std::string replay_error(const std::string& events, int seed = 1) {
  const Result<Scenario> scenario =
      parse_scenario(R"({"nodes": [{"name": "n", "role": "node", "count": 2}], "seed": )" +
                         std::to_string(seed) + R"(, "recording": [[1, 2], )" + events + "]}",
                     "file");
  if (!scenario) return scenario.error();
  CHECK(parse_scenario(write_scenario(scenario.value()), "copy").value() == scenario.value());
  const Result<std::unique_ptr<Session>> session = make_session(scenario.value().setup);
  if (!session) return session.error();
  Trace trace(2);
  while (session.value()->step(&trace)) CHECK(!sentence_of(*session.value(), trace.back()).empty());
  return {};
}

}  // namespace

TEST_CASE("maelstrom: JSON keeps large numbers and control characters, and rejects other text") {
  const std::string json =
      R"({"id":340282366920938463463374607431768211455,"x":[1.50,null,true,"\u0001\"\n"]})";
  CHECK(json_text(parse_value(json).value()) == json);
  CHECK(parse_value("{:type 1}").error().starts_with("column 2"));
  CHECK(!parse_value("{} {}"));
  CHECK(parse_value(std::string(100'000, '[')).error().find("nested") != std::string::npos);
}

TEST_CASE("maelstrom: topologies list the neighbours in Maelstrom's order") {
  using Lists = std::vector<std::vector<std::int32_t>>;
  CHECK(make_topology("grid", 5) == Lists{{3, 1}, {4, 2, 0}, {1}, {0, 4}, {1, 3}});
  CHECK(make_topology("line", 3) == Lists{{1}, {0, 2}, {1}});
  CHECK(make_topology("total", 3) == Lists{{1, 2}, {0, 2}, {0, 1}});
  CHECK(make_topology("tree3", 5) == Lists{{1, 2, 3}, {0, 4}, {0}, {0}, {1}});
}

TEST_CASE("maelstrom: lin-kv has Maelstrom's error codes, and lin-tso counts from 0") {
  Services services(Rng(1, 0, 0));
  const auto code = [&](const char* request) {
    const Value response = services.handle(Service::lin_kv, 0, parse_value(request).value());
    return type_of(response) == "error" ? response.find("code")->integer : 0;
  };
  CHECK(code(R"({"type":"read","key":1})") == 20);
  CHECK(code(R"({"type":"cas","key":1,"from":0,"to":1})") == 20);
  CHECK(code(R"({"type":"cas","key":1,"to":{"a":1,"b":2},"create_if_not_exists":true})") == 0);
  CHECK(code(R"({"type":"cas","key":1,"from":0,"to":1,"create_if_not_exists":true})") == 22);
  CHECK(code(R"({"type":"cas","key":1,"from":{"b":2,"a":1},"to":5})") == 0);
  CHECK(code(R"({"type":"read","key":"1"})") == 20);
  CHECK(code(R"({"type":"delete"})") == 10);
  CHECK(ask(services, Service::lin_tso, 0, R"({"type":"ts"})") == R"({"type":"ts_ok","ts":0})");
  CHECK(ask(services, Service::lin_tso, 1, R"({"type":"ts"})") == R"({"type":"ts_ok","ts":1})");
}

TEST_CASE("maelstrom: seq-kv is stale for others but never goes back, and lww-kv converges") {
  const char* const read = R"({"type":"read","key":"k"})";
  const std::string latest = R"({"type":"read_ok","value":2})";
  std::set<std::string> first_reads;
  for (std::uint64_t seed = 0; seed < 30; ++seed) {
    Services services(Rng(seed, 0, 0));
    for (const Service service : {Service::seq_kv, Service::lww_kv}) {
      ask(services, service, 0, R"({"type":"write","key":"k","value":1})");
      ask(services, service, 0, R"({"type":"write","key":"k","value":2})");
    }
    CHECK(ask(services, Service::seq_kv, 0, read) == latest);
    std::string seen = ask(services, Service::seq_kv, 1, read);
    first_reads.insert(seen);
    for (int i = 0; i < 100; ++i) {
      const std::string next = ask(services, Service::seq_kv, 1, read);
      CHECK(next >= seen);  // the error sorts before the values
      seen = next;
      ask(services, Service::lww_kv, 1, read);
    }
    CHECK(ask(services, Service::lww_kv, 0, read) == ask(services, Service::lww_kv, 1, read));
  }
  CHECK(first_reads.size() == 3);
}

TEST_CASE("maelstrom: a stable latency ends at the last miss, and every final read counts") {
  Journal journal;
  const auto add = [&](Invocation invocation, std::int64_t at_ms, const char* result) {
    ClientOperation& operation = journal.operations.emplace_back();
    operation.invocation = std::move(invocation);
    operation.invoked_us = milliseconds(at_ms);
    operation.completed_us = milliseconds(at_ms + 1);
    operation.outcome = Outcome::ok;
    operation.result = result;
  };
  add({"add", integer(7)}, 0, "7");
  add({"add", integer(8)}, 10, "8");
  add({"read", {}}, 20, "[7]");
  add({"read", {}}, 51, "[]");
  add({"read", {}, true}, 100, "[7]");
  add({"read", {}, true}, 100, "[7 8]");
  const SetStatistics statistics = set_statistics(journal);
  CHECK(statistics.stable_latencies_us == std::vector<Time>{milliseconds(50)});
  REQUIRE(statistics.lost.size() == 1);
  CHECK(statistics.lost[0].element == 8);
  CHECK(statistics.lost[0].misses == std::vector<std::size_t>{4});
}

TEST_CASE("recording: every kind of event replays, and an invalid event is named") {
  CHECK(replay_error(R"([0,"start",0], [0,"log",0,"hi"], [1,"invoke",1,"read"], [1,"send",1,0,"a"],
      [1,"duplicate",1], [2,"deliver",1], [2,"cut",[0],[1],true], [3,"lose",2,"cut"], [4,"link"],
      [4,"clock",0,-5], [5,"crash",0], [6,"complete",1,"ok","5"],
      [6,"verdict","violated","why",[0],[1]])")
            .empty());
  CHECK(replay_error(R"([0,"start",2])") == "recording[1]: expected a node's index");
  CHECK(replay_error(R"([0,"start",0])", 2).starts_with("a recording contains no program"));
  for (const char* events :
       {"7", R"([0,"run"])", R"([1,"wake",0], [0,"wake",0])", R"([0,"deliver",1])",
        R"([0,"send",0,1,"a"], [0,"deliver",1], [0,"deliver",1])", R"([0,"complete",0,"ok",""])",
        R"([0,"send",0,1,"a","field"])", R"([0,"cut",[],[1],false])",
        R"([0,"verdict","violated","",[],[0]])"})
    CHECK_MESSAGE(replay_error(events).starts_with("recording["), events);
}

}  // namespace netsplit::maelstrom::maelstrom_test
