#include "core/library/search.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "core/library/course.h"
#include "core/library/library.h"
#include "core/library/topics.h"

namespace netsplit::test::search_test {
namespace {

std::string first_for(std::string_view query) {
  const std::vector<SearchHit> hits = search_library(query);
  return hits.empty() ? "nothing" : hits.front().scenario->id;
}

}  // namespace

TEST_CASE("search: what people call it leads to where it begins") {
  CHECK(first_for("raft") == "raft-election");
  CHECK(first_for("log repair") == "raft-partition");
  CHECK(first_for("2pc") == "2pc-commit");
  CHECK(first_for("two generals") == "two-generals");
  CHECK(first_for("gossip") == "gossip");
  CHECK(first_for("quorum") == "quorum-nrw");
  CHECK(first_for("CAP") == "partition-cp");
  CHECK(first_for("crdt") == "reconcile-crdt");
  CHECK(first_for("split brain") == "partition-split-brain");
  CHECK(first_for("exactly once") == "log-redelivery");
  CHECK(first_for("Chandy-Lamport") == "global-snapshot");
  CHECK(first_for("COPS") == "causal-order");
  CHECK(first_for("sqs") == "mailing");
  CHECK(first_for("race condition") == "stock");
  CHECK_FALSE(first_for("deadlock").starts_with("redlock"));
  CHECK(first_for("Skeen") == "3pc-nonblocking");
  CHECK(first_for("What is the CAP theorem?") == "partition-cp");
  CHECK(first_for("setex") == "idem-check-then-act");
  CHECK(first_for("eventual consistency") == "partition-ap");
  CHECK(first_for("8 fallacies") == "lost-response");
  CHECK(search_library("8 fallacies").size() >= search_library("eight fallacies").size());
  CHECK(first_for("DynamoDB") == "reconcile-lww");
  for (const SearchHit& hit : search_library("DynamoDB")) CHECK(hit.scenario->id != "vector");
}

TEST_CASE("search: a term leads to its topic, and not to a lesson that has its separate words") {
  CHECK(first_for("read committed") == "write-skew");
  CHECK(first_for("repeatable read") == "write-skew");
  CHECK(first_for("lost update") == "stock");
  CHECK(first_for("false positive") == "failure-suspicion");
}

TEST_CASE("search: a slip of the fingers finds the same") {
  CHECK(first_for("rfat") == "raft-election");
  CHECK(first_for("paxso") == first_for("paxos"));
  CHECK(first_for("gosip") == "gossip");
  CHECK(first_for("idempotancy") == first_for("idempotency"));
  CHECK(first_for("linearisable") == first_for("linearizable"));
}

TEST_CASE("search: what is nowhere finds nothing, and so does an empty text") {
  CHECK(search_library("xylophone").empty());
  CHECK(search_library("raft xylophone").empty());
  CHECK(search_library("").empty());
  CHECK(search_library(" -? ").empty());
}

TEST_CASE("topics: each has an experiment, and every experiment is in some topic") {
  std::vector<const Scenario*> covered;
  for (const Topic& topic : topics()) {
    CAPTURE(topic.name);
    const std::vector<const Scenario*> own = scenarios_of(topic);
    CHECK_FALSE(own.empty());
    const std::string_view first = topic.scenarios.substr(0, topic.scenarios.find(' '));
    CHECK(own.front()->id == first);
    covered.insert(covered.end(), own.begin(), own.end());
  }
  for (const Scenario& scenario : catalogue()) {
    CAPTURE(scenario.id);
    CHECK(std::find(covered.begin(), covered.end(), &scenario) != covered.end());
  }
}

TEST_CASE("course: every step is an experiment with a lesson, and the last has none after it") {
  for (const CourseStep& step : course()) {
    CAPTURE(step.scenario);
    const Scenario* scenario = find_scenario(step.scenario);
    REQUIRE(scenario != nullptr);
    CHECK_FALSE(scenario->lesson.empty());
  }
  CHECK(next_in_course(course()[0].scenario) == &course()[1]);
  CHECK(next_in_course(course().back().scenario) == nullptr);
}

}  // namespace netsplit::test::search_test
