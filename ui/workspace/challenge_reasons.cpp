#include "ui/workspace/challenge_reasons.h"

#include <vector>

#include "ui/workspace/scene.h"

namespace netsplit::ui {

std::span<const ImpossibilityReason> impossibility_reasons(std::string_view challenge_id) {
  struct Question {
    std::string_view challenge;
    std::vector<ImpossibilityReason> reasons;
  };
  static const std::vector<Question> questions{
      {"break-2pc-atomicity",
       {{phrase("The coordinator repeats its decision, so every shard learns it within a second."),
         phrase("A crashed coordinator repeats nothing, and a shard can then wait forever. The "
                "outcome is atomic even then.")},
        {phrase(
             "One log record decides the outcome, and a shard that voted Yes never decides alone."),
         {}},
        {phrase("A shard that voted Yes and hears no decision aborts, which is always safe."),
         phrase("That would be unsafe, because the other shard may already have committed. These "
                "shards keep waiting instead.")}}},
      {"break-bank-key",
       {{phrase("The shop remembers the key, and does not forward a repeated order."),
         phrase("This shop stores no keys. It sends Charge to the bank for every PlaceOrder.")},
        {phrase("Carol retries only if the bank has not charged her yet."),
         phrase("Carol cannot know that. She also retries when only the response was lost.")},
        {phrase("The bank can never have the charge without the key."), {}}}},
      {"break-fenced-lock",
       {{phrase(
             "Storage compares tokens when it writes, and a crash does not erase the highest one."),
         {}},
        {phrase("With tokens, two clients never believe at the same time that they hold the lock."),
         phrase("They still can: a paused client does not notice that its lease has expired. "
                "Tokens only make its write harmless.")},
        {phrase("Storage asks the lock service whether the writer's lease is still valid."),
         phrase("Storage never talks to the lock service. The response could also be outdated by "
                "the time it arrived.")}}},
      {"break-replay-nonce",
       {{phrase("A copy of a transfer has no valid message authentication code."),
         phrase("An exact copy has the same valid code. The code proves who wrote a transfer, but "
                "not that the transfer is new.")},
        {phrase("The bank writes the nonce to disk together with the transfer."), {}},
        {phrase("The bank refuses a transfer that arrives too long after it was sent."),
         phrase("The bank reads no clock. A time limit would also not stop a copy that arrives "
                "right after the original.")}}},
      {"break-saved-vote",
       {{phrase("s1 starts its election first, so it always collects the votes before s3."),
         phrase("If the requests of s1 are lost, s3 wins instead. Raft's safety does not depend on "
                "timing.")},
        {phrase("The first leader's heartbeats stop the other server from becoming a candidate."),
         phrase("Heartbeats can be lost or late, and two servers can be candidates in the same "
                "term. Only one of them can win.")},
        {phrase("Any two majorities share a server, and that server remembers its vote."), {}}}},
      {"break-vector-write",
       {{phrase("Vector clocks put any two writes in order, so the newer write always wins."),
         phrase("Concurrent writes have no order, and neither vector covers the other. Choosing a "
                "winner would lose a write.")},
        {phrase("A region discards a version only for one whose writer had seen it."), {}},
        {phrase("A region waits for all copies in flight before it accepts a write."),
         phrase("A region cannot know what is in flight, and accepts every write at once. Writes "
                "can therefore be concurrent.")}}},
  };
  for (const Question& question : questions) {
    if (question.challenge == challenge_id) return question.reasons;
  }
  return {};
}

bool asks_for_reason(const Scene& scene) {
  const ChallengePlay& play = scene.challenge;
  if (!play.answers_impossible || !play.earns_credit || play.is_of_solution || !is_solved(scene))
    return false;
  const std::span<const ImpossibilityReason> reasons = impossibility_reasons(play.reference.id);
  return !reasons.empty() && (!play.reason || !reasons[*play.reason].rebuttal.empty());
}

}  // namespace netsplit::ui
