// No link that the window copies for a teacher's own challenge contains the solution.
#include <doctest/doctest.h>

#include "core/library/share_link.h"
#include "core/scenario/challenges/challenge.h"
#include "tests/script/experiments.h"
#include "tests/ui/harness.h"

namespace netsplit::ui::handout_link_test {

TEST_CASE("handout: both ways to share an own challenge or problem leave out its solutions") {
  for (const char* id : {"break-lock", "rate-limiter"}) {
    CAPTURE(id);
    Scenario own = test::experiment(id);
    own.id = "mine";
    Harness window(1366, 768);
    REQUIRE(window.app->open_file(write_scenario(own), "mine.json"));
    window.frames(3);
    const auto check_copied_link = [&] {
      window.frames(3);
      const Result<ShareLink> link = decode_share_link(window.copied);
      REQUIRE_MESSAGE(link.ok(), window.copied);
      const Challenge& shared = *link.value().scenario.challenge;
      CHECK(!shared.solution);
      for (const InterviewRound& round : shared.interview.rounds) CHECK(round.solution.empty());
      window.copied.clear();
    };
    window.app->command("challenge:share");
    check_copied_link();
    REQUIRE(window.press("share"));
    check_copied_link();
  }
}

}  // namespace netsplit::ui::handout_link_test
