// A challenge that is made from free play, whose run lasts for minutes.
#include <doctest/doctest.h>

#include "core/library/challenge/from_run.h"
#include "core/library/challenge/rules.h"
#include "core/scenario/registry.h"
#include "ui/workspace/free_play.h"

namespace netsplit::ui::challenge_from_free_play_test {

TEST_CASE("free play: a challenge with a liveness goal ends soon after its author's fault") {
  Scenario played = free_play_of("lease_lock").value();
  played.setup.until_us = minutes(2);
  const NodeId lock = make_session(played.setup).value()->find_node("lock");
  Input& pause = played.setup.script.emplace_back();
  pause.at_us = seconds(3);
  pause.action = Action::pause;
  pause.groups = {{lock}};
  const Result<Scenario> made =
      challenge::challenge_from_run(played, ChallengeKind::break_it, "", "all_answered");
  REQUIRE_MESSAGE(made.ok(), made.error());
  CHECK(made.value().setup.until_us == seconds(13));
  CHECK(challenge::par_of(made.value()) == 1);
}

}  // namespace netsplit::ui::challenge_from_free_play_test
