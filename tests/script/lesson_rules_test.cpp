// The rules of CONTRIBUTING.md that a program can check, for every lesson of the library.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>

#include "core/library/course.h"
#include "core/library/glossary.h"
#include "core/library/library.h"
#include "core/library/topics.h"
#include "tests/script/experiments.h"

namespace netsplit::test::lesson_rules_test {

TEST_CASE("lesson rules: a lesson stands alone, explains every answer and ends with a takeaway") {
  std::set<std::string> titles;
  for (const Scenario& scenario : all_experiments()) {
    INFO(scenario.id);
    CHECK(titles.insert(scenario.title).second);
    CHECK_FALSE(scenario.summary.starts_with("The same"));
    if (scenario.lesson.empty() && !folded_under(scenario.id).empty()) continue;
    CHECK_FALSE(scenario.takeaway.text.empty());
    CHECK_FALSE(scenario.takeaway.used_in.empty());
    CHECK_FALSE(scenario.takeaway.source.empty());
    REQUIRE_FALSE(scenario.lesson.empty());
    CHECK_MESSAGE(scenario.lesson.back().question.empty(), "the next step shows the outcome");
    CHECK_MESSAGE(!scenario.lesson.back().wait, "the next step shows the outcome");
    bool asks = false;
    for (const LessonStep& step : scenario.lesson) {
      asks = asks || !step.question.empty();
      CHECK(step.explanations.size() == step.answers.size());
    }
    CHECK(asks);
  }
}

TEST_CASE("lesson rules: the reader does something in every lesson of the course") {
  for (const CourseStep& entry : course()) {
    const Scenario* scenario = find_scenario(entry.scenario);
    REQUIRE_MESSAGE(scenario != nullptr, entry.scenario);
    CHECK_MESSAGE(std::any_of(scenario->lesson.begin(), scenario->lesson.end(),
                              [](const LessonStep& step) { return step.wait.has_value(); }),
                  scenario->id);
  }
}

TEST_CASE("lesson rules: steps mention the terms that they list, and every term is used") {
  std::set<std::string_view> used;
  for (const Scenario& scenario : all_experiments()) {
    for (const LessonStep& step : scenario.lesson) {
      for (const std::string& term : step.terms) {
        INFO(scenario.id << ": " << term);
        const GlossaryEntry* entry = find_term(term);
        REQUIRE(entry != nullptr);
        CHECK(find_mention(step.text, *entry).has_value());
        used.insert(entry->term);
      }
    }
  }
  for (const GlossaryEntry& entry : glossary())
    CHECK_MESSAGE(used.contains(entry.term), entry.term);
}

TEST_CASE("glossary: a mention is a whole word in any case, with its ending") {
  const auto mention = [](std::string_view text, const GlossaryEntry& entry) {
    const std::optional<TextRange> found = find_mention(text, entry);
    return found ? std::string(text.substr(found->begin, found->end - found->begin)) : "-";
  };
  CHECK(mention("Release both Leases.", {"lease", "", ""}) == "Leases");
  CHECK(mention("Please release it.", {"lease", "", ""}) == "-");
  CHECK(mention("An idempotent write: idempotency.", {"idempotency", "x|idempotent", ""}) ==
        "idempotent");
  CHECK(mention("Eine Überläuferin.", {"überl", "", ""}) == "Überläuferin");
}

}  // namespace netsplit::test::lesson_rules_test
