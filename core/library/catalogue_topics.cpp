#include "core/library/catalogue_topics.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include "core/base/translatable.h"
#include "core/library/challenge_map.h"
#include "core/library/library.h"
#include "core/library/topics.h"

namespace netsplit {
namespace {

struct TopicRule {
  const char* title;
  std::string_view prefixes;  // of ids, separated by spaces
};

// A scenario belongs to the first topic that has a prefix of its id. Without such a topic, a
// challenge follows the lessons of its course unit, and anything else goes to the last topic.
constexpr TopicRule topic_rules[] = {
    {translatable("Retries and idempotency"),
     "play-idempotency lost-response fallacy-reliable idem- two-generals retry-"},
    {translatable("The eight fallacies"), "play-network fallacy-"},
    {translatable("Partitions and CAP"), "play-cp play-ap partition- failure-"},
    {translatable("Time and order"),
     "play-clocks play-logical-clocks play-diagram clock- hybrid lamport vector commit-wait "
     "global- inconsistent-cut"},
    {translatable("Replication and conflicts"),
     "play-quorums play-gossip reconcile- payment- quorum- gossip anti-entropy deleted- session- "
     "causal- async-failover stale-cache shard-move break-quorum-read fix-quorum-sizes"},
    {translatable("Transactions and sagas"),
     "play-2pc play-saga 2pc- 3pc- commit- paxos-commit saga- write-skew dual-write"},
    {translatable("Locks and fencing"), "play-fencing lock- redlock"},
    {translatable("Consensus"), "play-raft raft- paxos- multi-paxos byzantine-"},
    {translatable("Logs and queues"), "play-log log- high-watermark fix-consumer-offsets"},
    {translatable("Designs that failed"), ""},
};

std::optional<std::size_t> topic_by_prefix(std::string_view id) {
  for (std::size_t topic = 0; topic < std::size(topic_rules); ++topic) {
    for (std::string_view rest = topic_rules[topic].prefixes; !rest.empty();) {
      const std::string_view prefix = rest.substr(0, rest.find(' '));
      if (id.starts_with(prefix)) return topic;
      rest.remove_prefix(std::min(rest.size(), prefix.size() + 1));
    }
  }
  return std::nullopt;
}

std::vector<CatalogueTopic> arrange_by_topic() {
  std::vector<CatalogueTopic> all;
  for (const TopicRule& rule : topic_rules) all.emplace_back().title = rule.title;
  const auto topic_of = [&](std::string_view id) -> CatalogueTopic& {
    return all[topic_by_prefix(id).value_or(all.size() - 1)];
  };
  for (const Scenario& playground : playgrounds())
    topic_of(playground.id).playgrounds.push_back(&playground);
  for (const CourseStep& step : course()) topic_of(step.scenario).lessons.push_back(step);
  for (const ChallengeGroup& group : challenge_groups()) {
    for (const Scenario* challenge : group.challenges) {
      const std::string_view lesson = group.unit->lessons.front().scenario;
      topic_of(topic_by_prefix(challenge->id) ? challenge->id : lesson)
          .challenges.push_back(challenge);
    }
  }
  for (const Scenario& experiment : catalogue()) {
    if (find_in_course(experiment.id) == nullptr && folded_under(experiment.id).empty())
      topic_of(experiment.id).experiments.push_back(&experiment);
  }
  return all;
}

}  // namespace

std::span<const CatalogueTopic> catalogue_topics() {
  static const std::vector<CatalogueTopic> all = arrange_by_topic();
  return all;
}

}  // namespace netsplit
