// The library's experiments whose protocols are scripts: how they are listed, and their own runs.
#include "tests/script/experiments.h"
#include "core/library/topics.h"

#include <algorithm>
#include <string>

#include "core/base/hash.h"
#include "core/library/search.h"
#include "core/library/share_link.h"
#include "core/report/run_report.h"
#include "core/scenario/lessons/lesson_reader.h"
#include "tests/golden/script_hashes.h"

namespace netsplit::test::experiments_test {

TEST_CASE("experiments: they are listed and searched without a script being read") {
  static int scripts_read = 0;
  script::run_scripts([](std::string_view source) {
    ++scripts_read;
    return script::Interpreter::read(source);
  });
  for (const auto& meant : {std::pair{"metastable", "retry-storm"},
                            {"write skew", "write-skew"},
                            {"read your writes", "session-guarantees-kept"},
                            {"spanner", "commit-wait"},
                            {"external consistency", "commit-wait"},
                            {"bounded counter", "payment-escrow"},
                            {"leadership transfer", "raft-hand-over"},
                            {"lamport", "lamport"},
                            {"tombstones", "deleted-comes-back"},
                            {"swim", "failure-suspicion"},
                            {"chandy", "global-snapshot"},
                            {"byzantine", "byzantine-three"}}) {
    const std::vector<SearchHit> hits = search_library(meant.first);
    REQUIRE_FALSE(hits.empty());
    CHECK(hits.front().scenario->id == meant.second);
  }
  CHECK(find_listed("write-skew")->setup.code.text == nullptr);
  CHECK(scripts_read == 0);
  script::run_scripts();
}

TEST_CASE("experiments: each is what its head says, leads somewhere, and is a short link") {
  for (const Scenario& scenario : scripted_experiments()) {
    CAPTURE(scenario.id);
    const Scenario* head = find_listed(scenario.id);
    REQUIRE(head != nullptr);
    CHECK(head->title == scenario.title);
    CHECK(head->chapter == scenario.chapter);
    CHECK(head->order == scenario.order);
    CHECK(head->summary == scenario.summary);
    CHECK(find_listed(scenario.next) != nullptr);
    const Setup& other = experiment(scenario.compare).setup;
    CHECK((other.code == scenario.setup.code && other.seed == scenario.setup.seed));
    const bool is_pair = experiment(scenario.compare).compare == scenario.id;
    if (is_pair) CHECK(other.script == scenario.setup.script);
    const std::string link = encode_share_link({scenario, 0, -1, std::nullopt, 0}).value();
    CHECK(link.size() < 72);
    CHECK(decode_share_link(link).value().scenario == scenario);
  }
}

TEST_CASE("experiments: each ends as it expects, with its golden trace") {
  REQUIRE(scripted_experiments().size() == std::size(golden_script_hashes));
  for (const GoldenHash& golden : golden_script_hashes) {
    const Scenario& scenario = experiment(golden.scenario);
    CAPTURE(scenario.id);
    const HeadlessRun run = run_headless(scenario).value();
    CHECK(verdict_on(run.properties) == RunVerdict::as_expected);
    CHECK(format_hash(run.session->trace_hash()) == golden.hash);
  }
}

TEST_CASE("experiments: each lesson has a question, and is borne out by its run") {
  for (const Scenario& scenario : scripted_experiments()) {
    CAPTURE(scenario.id);
    if (scenario.lesson.empty() && !folded_under(scenario.id).empty()) continue;
    CHECK(std::any_of(scenario.lesson.begin(), scenario.lesson.end(),
                      [](const LessonStep& step) { return !step.question.empty(); }));
    const std::vector<std::string> flaws = lesson_flaws(scenario).value();
    for (const std::string& flaw : flaws) FAIL_CHECK(flaw);
  }
}

}  // namespace netsplit::test::experiments_test
