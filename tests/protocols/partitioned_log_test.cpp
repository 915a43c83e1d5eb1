// The partitioned log: what keys, offsets and timestamps order, what a rebalance redelivers, every
// run of a small setup, and seeds.
#include <algorithm>

#include "core/scenario/lessons/lesson.h"
#include "tests/protocols/trial.h"

namespace netsplit::test::partitioned_log_test {
namespace {

const std::vector<std::string> all_properties = {"once", "in_order", "latest", "all_applied"};

Scenario parsed(const std::string& text) {
  auto scenario = parse_scenario(text, "partitioned_log");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return std::move(scenario).value();
}

std::string publish(const char* at, const char* producer, int parcel, const char* status) {
  return std::string(R"({"at": ")") + at + R"(", "request": "publish", "node": ")" + producer +
         R"(", "arguments": {"parcel": )" + std::to_string(parcel) + R"(, "status": ")" + status +
         "\"}}";
}

// Each parcel has one producer; the faults are a sweep's.
Scenario workload(const std::string& parameters) {
  std::string script;
  const char* const statuses[] = {"packed", "shipped", "arrived", "collected"};
  for (int i = 0; i < 12; ++i) {
    const std::string at = std::to_string(100 + 90 * i) + "ms";
    script += (i == 0 ? "" : ", ") +
              publish(at.c_str(), i % 3 == 0 ? "shop" : "depot", 1 + i % 3, statuses[i / 3]);
  }
  return parsed(R"({"protocol": "partitioned_log", "until": "2s", "parameters": {"poll": "60ms",
      "retry": "150ms", "session": "400ms")" +
                parameters + R"(}, "nodes": [{"name": "depot", "role": "producer"},
      {"name": "shop", "role": "producer"}, {"name": "p", "role": "partition", "count": 2},
      {"name": "group", "role": "coordinator"}, {"name": "c", "role": "consumer", "count": 3},
      {"name": "tracking", "role": "tracking"}], "network": {"latency": {"model": "uniform",
      "base": "10ms", "spread": "20ms"}}, "script": [)" +
                script + "]}");
}

// Two events of one parcel, or one.
Setup small(int partitions, int consumers, const std::string& parameters = "", bool two = true) {
  return parsed(R"({"protocol": "partitioned_log", "parameters": {)" + parameters +
                R"(}, "nodes": [{"name": "depot", "role": "producer"},
      {"name": "p", "role": "partition", "count": )" +
                std::to_string(partitions) + R"(}, {"name": "group", "role": "coordinator"},
      {"name": "c", "role": "consumer", "count": )" +
                std::to_string(consumers) +
                R"(}, {"name": "tracking", "role": "tracking"}], "script": [)" +
                publish("0", "depot", 1, "packed") +
                (two ? ", " + publish("0", "depot", 1, "shipped") : "") + "]}")
      .setup;
}

// The script, and more in it.
Setup with_more(Setup setup, const std::vector<Input>& more) {
  setup.script.insert(setup.script.end(), more.begin(), more.end());
  std::stable_sort(setup.script.begin(), setup.script.end(),
                   [](const Input& a, const Input& b) { return a.at_us < b.at_us; });
  return setup;
}

std::string shown(const Session& session, const char* node, const char* field) {
  const std::optional<Row> row = find_field(session, node, field);
  REQUIRE(row);
  return row->children.empty() ? row->text : brief(*row);
}

}  // namespace

TEST_CASE(
    "partitioned_log: keys keep a parcel's events in order, turns do not, nor do timestamps") {
  const auto turns = finished(setup_with("log-round-robin"));
  CHECK(property(*turns, "in_order").witness.why ==
        "The event \"parcel 1: packed\" was applied after \"parcel 1: shipped\", which depot "
        "published later.");
  CHECK(property(*turns, "latest").witness.why ==
        "Parcel 2 has the status \"packed\", but depot last published \"shipped\".");
  const auto stamps = finished(setup_with("log-timestamp-order"));
  CHECK(standing(*stamps, "in_order") == PropertyStatus::holds);
  CHECK(property(*stamps, "latest").witness.why ==
        "Parcel 1 has the status \"shipped\", but shop last published \"collected\".");
  const auto keys = finished(setup_with("log-partition-order"));
  for (const std::string& name : all_properties)
    CHECK(standing(*keys, name) == PropertyStatus::holds);
  // The price: the busy key's partition is the fuller one.
  CHECK(shown(*keys, "p2", "disk.committed") == "4");
  CHECK(shown(*turns, "p2", "disk.committed") == "3");
}

TEST_CASE("partitioned_log: offsets order appends, and timestamps what clocks showed") {
  const auto offsets = finished(setup_with("log-before-append"));
  CHECK(property(*offsets, "latest").witness.why ==
        "Parcel 1 has the status \"shipped\", but shop last published \"arrived\".");
  CHECK(standing(*offsets, "in_order") == PropertyStatus::holds);
  const auto stamps = finished(setup_with("log-before-append", {{"latest_by", 1}}));
  CHECK(standing(*stamps, "latest") == PropertyStatus::holds);
}

TEST_CASE("partitioned_log: the same crash loses an event, doubles two, or does no harm") {
  const auto lost = finished(setup_with("log-at-most-once"));
  CHECK(property(*lost, "all_applied").witness.why ==
        "The event \"parcel 1: shipped\" has not been applied.");
  CHECK(standing(*lost, "once") == PropertyStatus::holds);
  const auto doubled = finished(setup_with("log-delivered-twice"));
  CHECK(property(*doubled, "once").witness.why ==
        "The event \"parcel 1: packed\" was applied twice.");
  CHECK(standing(*doubled, "all_applied") == PropertyStatus::holds);
  const auto remedy = finished(setup_with("log-redelivery"));
  for (const std::string& name : all_properties)
    CHECK(standing(*remedy, name) == PropertyStatus::holds);
  CHECK(shown(*remedy, "tracking", "disk.repeats") == "2");
  // What the lesson says of one transaction for effect and offset.
  const auto together = finished(setup_with("log-delivered-twice", {{"commit", 2}}));
  for (const std::string& name : all_properties)
    CHECK(standing(*together, name) == PropertyStatus::holds);
  CHECK(meter(*together, "names_kept") == 0);
}

TEST_CASE("partitioned_log: a consumer that was paused through a rebalance repeats in vain") {
  for (const bool dedupe : {false, true}) {
    Setup setup = setup_with("log-redelivery", {{"dedupe", dedupe ? 1 : 0}});
    for (Input& input : setup.script) {
      if (input.action == Action::crash) input.action = Action::pause;
      if (input.action == Action::restart) input.action = Action::resume;
    }
    const auto session = finished(setup);
    CHECK(standing(*session, "once") ==
          (dedupe ? PropertyStatus::holds : PropertyStatus::violated));
    CHECK(standing(*session, "in_order") == PropertyStatus::holds);
  }
}

TEST_CASE("partitioned_log: all properties hold over 10000 seeds of faults of every kind") {
  const Swept swept = sweep(workload(""), all_properties);
  CHECK(swept.runs == 10'000);
  CHECK_MESSAGE(swept.failing == 0, swept.first);
}

TEST_CASE("partitioned_log: the same sweep catches whoever lacks one of its rules") {
  const auto caught = [](const char* parameters, const char* name) {
    CAPTURE(parameters);
    CHECK(sweep(workload(parameters), {name}, 200).failing > 0);
  };
  caught(R"(, "dedupe": false)", "once");
  caught(R"(, "partition_by": "round_robin")", "in_order");
  caught(R"(, "latest_by": "timestamp")", "latest");
  caught(R"(, "commit": "on_delivery")", "all_applied");
}

TEST_CASE("partitioned_log: timestamps give the last status while no clock is touched") {
  const check::FaultSet clocks_left_alone = check::all_faults &
                                            ~check::set_of(check::FaultKind::clock_step) &
                                            ~check::set_of(check::FaultKind::clock_drift);
  const Scenario remedy = scenario_with("log-before-append-stamped");
  const Swept right = sweep(remedy, all_properties, 2'000, clocks_left_alone);
  CHECK_MESSAGE(right.failing == 0, right.first);
  CHECK(sweep(remedy, {"latest"}, 1'000).failing > 0);
}

// Without the names of events: committed on delivery nothing can be done twice, and what is done is
// in order; with the effect, nothing is lost either.
TEST_CASE("partitioned_log: at most once and exactly once by the offset alone, over all faults") {
  const Swept most =
      sweep(workload(R"(, "dedupe": false, "commit": "on_delivery")"), {"once", "in_order"}, 1'500);
  CHECK_MESSAGE(most.failing == 0, most.first);
  const Swept exactly =
      sweep(workload(R"(, "dedupe": false, "commit": "with_effect")"), all_properties, 1'500);
  CHECK_MESSAGE(exactly.failing == 0, exactly.first);
}

// A crash of any node, which is asked again when it is back, a doubled message and a lost one.
TEST_CASE("partitioned_log: at most once and exactly once by the offset alone, by exact count") {
  check::CheckOptions options;
  options.repeats = 0;
  options.faults = {1, 1, 1};
  const auto exactly = explore(small(1, 1, R"("dedupe": false, "commit": "with_effect")"), options);
  CHECK(exactly.exploration.stop == check::Stop::complete);
  CHECK(exactly.exploration.distinct == 144'361);
  for (const std::string& name : all_properties)
    CHECK(explored(exactly, name).standing == PropertyStatus::holds);

  const std::string most = R"("dedupe": false, "commit": "on_delivery")";
  const auto alone = explore(small(1, 1, most), options);
  CHECK(alone.exploration.distinct == 114'594);
  options.faults.drops = 0;
  const auto shared = explore(small(1, 2, most, false), options);
  CHECK(shared.exploration.distinct == 208'046);
  for (const auto* report : {&alone, &shared}) {
    CHECK(report->exploration.stop == check::Stop::complete);
    for (const char* name : {"once", "in_order"})
      CHECK(explored(*report, name).standing == PropertyStatus::holds);
  }
}

TEST_CASE("partitioned_log: an event that is sent again is in the log once") {
  for (const char* id : {"log-before-append", "log-redelivery"}) {
    Setup setup = with_more(setup_with(id), {act(Action::crash, milliseconds(1'050), "a"),
                                             act(Action::restart, milliseconds(1'090), "a")});
    setup.network.link.duplicate_ppm = 500'000;
    const auto session = finished(setup);
    CHECK(meter(*session, "fullest_partition") == std::ssize(session->history()));
    CHECK(standing(*session, "all_applied") == PropertyStatus::holds);
  }
}

TEST_CASE("partitioned_log: a producer that left sends what it still had when it comes back") {
  const Setup setup =
      with_more(setup_with("log-before-append-stamped"),
                {act(Action::leave, milliseconds(2'100), "a"), act(Action::join, seconds(3), "a")});
  CHECK(standing(*finished(setup), "all_applied") == PropertyStatus::holds);
}

// The crash of the lesson, at other moments, of every node, and once more as soon as it is back.
TEST_CASE("partitioned_log: the remedies stand their faults wherever and however often they come") {
  const std::pair<const char*, Parameters> remedies[] = {
      {"log-redelivery", {}},
      {"log-redelivery", {{"dedupe", 0}, {"commit", 2}}},
      {"log-partition-order", {}},
  };
  for (const auto& remedy : remedies) {
    const char* id = remedy.first;
    const Setup told = setup_with(id, remedy.second);
    for (const char* who : {"a", "b", "c", "d", "e", "f", "g", "h"}) {
      for (Time at_us = seconds(1); at_us < seconds(5); at_us += milliseconds(130)) {
        std::vector<Input> faults;
        for (const Time again_us : {at_us, at_us + milliseconds(700)}) {
          faults.push_back(act(Action::crash, again_us, who));
          faults.push_back(act(Action::restart, again_us + milliseconds(300), who));
        }
        Setup setup = with_more(told, faults);
        setup.until_us = seconds(20);
        const auto session = finished(setup);
        for (const std::string& name : all_properties)
          REQUIRE_MESSAGE(standing(*session, name) == PropertyStatus::holds,
                          name << ": " << reproduce(id, setup));
      }
    }
  }
}

TEST_CASE("partitioned_log: every interleaving of two consumers with a crash, by exact count") {
  check::CheckOptions options;
  options.repeats = 0;
  options.faults.crashes = 1;
  const auto report = explore(small(1, 2), options);
  CHECK(report.exploration.stop == check::Stop::complete);
  CHECK(report.exploration.distinct == 289'860);
  CHECK(report.exploration.generated == 1'046'645);
  for (const std::string& name : all_properties)
    CHECK(explored(report, name).standing == PropertyStatus::holds);
}

TEST_CASE("partitioned_log: every interleaving in which each timer runs out, by exact count") {
  check::CheckOptions options;
  options.repeats = 1;
  const auto report = explore(small(1, 1), options);
  CHECK(report.exploration.stop == check::Stop::complete);
  CHECK(report.exploration.distinct == 56'361);
  CHECK(report.exploration.generated == 201'452);
  for (const std::string& name : all_properties)
    CHECK(explored(report, name).standing == PropertyStatus::holds);
}

TEST_CASE("partitioned_log: the shortest ways to an effect twice, and to one out of order") {
  check::CheckOptions options;
  options.repeats = 1;
  const auto twice = explore(small(1, 2, R"("dedupe": false)"), options);
  REQUIRE(explored(twice, "once").standing == PropertyStatus::violated);
  CHECK(explored(twice, "once").depth == 10);
  check_way_replays(explored(twice, "once"));
  options.repeats = 0;
  const auto turns = explore(small(2, 2, R"("partition_by": "round_robin")"), options);
  REQUIRE(explored(turns, "in_order").standing == PropertyStatus::violated);
  CHECK(explored(turns, "in_order").depth == 13);
  check_way_replays(explored(turns, "in_order"));
}

TEST_CASE("partitioned_log: a copy of a run that is half over goes on as the run does") {
  for (const char* id : {"log-round-robin", "log-before-append", "log-redelivery"})
    check_copy_is_replay(setup_with(id));
}

}  // namespace netsplit::test::partitioned_log_test
