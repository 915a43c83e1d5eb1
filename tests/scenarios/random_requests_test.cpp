// A scenario's workload: the requests that it yields, and how it follows seeds, edits and links.
#include "core/run/random_requests.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/library/share_link.h"
#include "core/scenario/registry.h"
#include "core/search/sweep/sweep.h"

namespace netsplit::test::random_requests_test {
namespace {

Result<Scenario> with_workload(const std::string& entry) {
  return parse_scenario(
      R"({"netsplit": 2, "protocol": "raft", "until": "4s",
          "nodes": [{"name": "s", "role": "server", "count": 3},
                    {"name": "c", "role": "client", "count": 2}],
          "script": [{"at": "2s", "crash": "s1"}], "workload": [)" +
          entry + "]}",
      "load.json");
}

Scenario writes(const std::string& rate, const std::string& more = "") {
  return with_workload(R"({"request": "write_value", "node": "c", "rate": ")" + rate + "\"" + more +
                       "}")
      .value();
}

std::vector<Input> requests_in(const Setup& setup) {
  std::vector<Input> requests = setup.script;
  std::erase_if(requests, [](const Input& input) { return input.action != Action::request; });
  return requests;
}

std::vector<std::string> values_of(const std::string& argument) {
  std::vector<std::string> values;
  for (const Input& request :
       requests_in(writes("50/s", R"(, "arguments": {"value": )" + argument + "}").setup))
    values.push_back(request.arguments.at(0).second);
  return values;
}

}  // namespace

TEST_CASE("workload: requests arrive at the rate, inside the interval, at all the nodes") {
  const Setup setup = writes("1000/s", R"(, "from": "1s", "until": "3s")").setup;
  const std::vector<Input> requests = requests_in(setup);
  CHECK(requests.size() > 1850);  // the mean is 2000, and the standard deviation 45
  CHECK(requests.size() < 2150);
  CHECK(requests.front().at_us >= seconds(1));
  CHECK(requests.back().at_us < seconds(3));
  CHECK(setup.script.size() == requests.size() + 1);
  std::set<std::int32_t> nodes;
  for (const Input& request : requests) nodes.insert(request.groups[0][0].value);
  CHECK(nodes == std::set<std::int32_t>{3, 4});
  CHECK(make_session(setup).ok());
}

TEST_CASE("workload: an argument is a constant, a choice, a range or a counter") {
  using Values = std::set<std::string>;
  const auto distinct = [](const std::vector<std::string>& all) {
    return Values(all.begin(), all.end());
  };
  CHECK(distinct(values_of("7")) == Values{"7"});
  CHECK(distinct(values_of(R"({"one_of": [2, 9]})")) == Values{"2", "9"});
  CHECK(distinct(values_of(R"({"between": [1, 3]})")) == Values{"1", "2", "3"});
  const std::vector<std::string> counted = values_of(R"({"count_from": 5})");
  CHECK(counted.front() == "5");
  CHECK(counted.back() == std::to_string(4 + counted.size()));
}

TEST_CASE("workload: files and links keep the short form until a drawn request is edited") {
  Scenario scenario = writes("600/min", R"(, "arguments": {"value": {"between": [1, 3]}})");
  CHECK(write_scenario(scenario).find("\"600/min\"") != std::string::npos);
  CHECK(parse_scenario(write_scenario(scenario), "").value() == scenario);
  const std::string link = encode_share_link({scenario, 0, -1, std::nullopt, 0}).value();
  CHECK(decode_share_link(link).value().scenario == scenario);

  scenario.setup.script.erase(scenario.setup.script.begin());
  const Setup edited = parse_scenario(write_scenario(scenario), "").value().setup;
  CHECK(edited.workload.empty());
  CHECK(edited.script == scenario.setup.script);
}

TEST_CASE("workload: another seed has other requests, also in a sweep") {
  const Setup first = writes("5/s").setup;
  Setup second = first;
  set_seed(second, 2);
  CHECK(requests_in(second) != requests_in(first));
  CHECK(listed_entries(second) == listed_entries(first));
  for (const bool vary_script : {false, true}) {
    const Result<check::Sweep> sweep =
        check::Sweep::make(first, {}, check::all_faults, make_session, vary_script);
    CHECK(requests_in(sweep.value().setup_of(2)) == requests_in(second));
  }
  set_seed(second, first.seed);
  CHECK(second == first);
}

TEST_CASE("workload: a longer run has more requests, unless the entry has an earlier end") {
  Setup open_ended = writes("20/s").setup;
  REQUIRE(set_until(open_ended, seconds(20)));
  CHECK(requests_in(open_ended).back().at_us > seconds(19));
  CHECK_FALSE(set_until(open_ended, hours(1)));
  Setup limited = writes("20/s", R"(, "until": "3s")").setup;
  REQUIRE(set_until(limited, seconds(20)));
  CHECK(requests_in(limited).back().at_us < seconds(3));
}

TEST_CASE("workload: a mistake is reported with its place") {
  const std::string write = R"({"request": "write_value", "node": "c", )";
  const std::pair<std::string, const char*> mistakes[] = {
      {write + R"("rate": 15})", "workload[0].rate: expected a rate such as"},
      {write + R"("rate": "0/s"})", "workload[0].rate: expected a rate such as"},
      {write + R"("rate": "9000/s"})", "workload[0]: the workload has about"},
      {write + R"("rate": "1/s", "from": "9s"})", "workload[0].from:"},
      {write + R"("rate": "1/s", "arguments": {"valeu": 1}})", "did you mean \"value\""},
      {write + R"("rate": "1/s", "arguments": {"value": {"between": [3, 1]}}})", "between[1]"},
      {write + R"("rate": "1/s", "arguments": {"value": {"one_of": []}}})", "at least one value"},
      {R"({"request": "write_value", "node": "s", "rate": "1/s"})", "does not handle the request"},
  };
  for (const auto& mistake : mistakes) {
    const Result<Scenario> read = with_workload(mistake.first);
    REQUIRE_FALSE(read);
    CHECK_MESSAGE(read.error().find(mistake.second) != std::string::npos, read.error());
  }
}

}  // namespace netsplit::test::random_requests_test
