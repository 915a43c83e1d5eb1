#include "core/library/topics.h"

#include <algorithm>
#include <utility>

#include "core/library/library.h"

namespace netsplit {
namespace {

constexpr Topic all_topics[] = {
    {"The eight fallacies", "fallacies of distributed computing, Deutsch, Gosling",
     "lost-response fallacy-reliable fallacy-*"},
    {"8 fallacies", "", "lost-response fallacy-*"},
    {"Network partitions", "netsplit, split, cut, partial partition, asymmetric, failure detector",
     "partition-basics partition-* raft-partial-*"},
    {"Split brain", "two leaders, dual primary, both sides go on",
     "partition-split-brain lock-gc-pause raft-partition raft-stale-read"},
    {"The CAP theorem",
     "cap, consistency, availability, partition tolerance, pacelc, Brewer, Gilbert, Lynch",
     "partition-cp partition-ap partition-split-brain payment-partition"},
    {"Two generals", "coordinated attack, Gray, Akkoyunlu",
     "two-generals two-generals-retry idem-ambiguous 2pc-blocking"},
    {"Lost responses", "lost answer, did it happen, unknown outcome",
     "idem-ambiguous fallacy-reliable"},
    {"Failure detection", "heartbeat, timeout, suspicion, liveness probe",
     "partition-basics "
     "partition-partial partition-passed-on partition-one-way partition-told failure-*"},
    {"Idempotency", "idempotency key, duplicate, retry, double charge, payment API, PUT, POST",
     "idem-naive-retry idem-key idem-*"},
    {"SETEX", "SETNX", "idem-check-then-act idem-atomic"},
    {"Exactly once", "at least once, at most once, delivery guarantee, deduplication, redelivery",
     "log-redelivery log-delivered-twice log-at-most-once idem-key fallacy-reliable-retry "
     "raft-retry-twice log-exactly-*"},
    {"Two-phase commit",
     "2pc, atomic commit, distributed transaction, coordinator, in doubt, XA, Gray, Lampson",
     "2pc-commit 2pc-blocking 2pc-* commit-compare"},
    {"Three-phase commit", "3pc, non-blocking commit, Skeen",
     "3pc-nonblocking 3pc-partition "
     "commit-compare-3pc"},
    {"Sagas", "saga, compensation, long lived transaction, choreography, Garcia-Molina, Salem",
     "saga-compensate saga-* commit-compare-saga"},
    {"Paxos commit", "Gray, Lamport, consensus on transaction commit",
     "paxos-commit commit-compare-paxos paxos-with-commit"},
    {"Distributed locks", "mutex, lease, lock service, ZooKeeper, Chubby, GC pause",
     "lock-gc-pause lock-* lamport-mutex"},
    {"Fencing tokens", "fencing, stale client, epoch, zombie, Kleppmann",
     "lock-gc-pause lock-fenced lock-conditional-write lock-epoch lock-delayed-packet "
     "log-exactly-*"},
    {"Clock drift", "clock skew, NTP, wall clock, monotonic clock, timestamp, leap",
     "clock-drift clock-ntp clock-order lock-clock-jump commit-wait*"},
    {"Lamport clocks", "logical clock, happened before, happens-before, causality, Lamport",
     "lamport lamport-two-rules lamport-mutex lamport-mutex-ties"},
    {"Vector clocks", "version vector, concurrent, causality, conflict, Fidge, Mattern, Dynamo",
     "vector vector-conflict vector-concurrent-lost reconcile-vector"},
    {"Hybrid logical clocks", "hlc, Kulkarni, CockroachDB", "hybrid"},
    {"Consensus", "agreement, replicated state machine, FLP, total order",
     "paxos-basic raft-election multi-paxos raft-replication"},
    {"Paxos", "synod, proposer, acceptor, ballot, duelling proposers, livelock, Lamport",
     "paxos-basic paxos-duel paxos-*"},
    {"Multi-Paxos", "multipaxos, state machine replication, log, gap", "multi-paxos multi-paxos-*"},
    {"Raft",
     "leader election, term, vote, log replication, pre-vote, snapshot, figure 8, etcd, Ongaro, "
     "Ousterhout",
     "raft-election raft-replication raft-*"},
    {"Leader election", "leader, split vote, term, epoch",
     "raft-election raft-split-vote raft-disruptive raft-pre-vote raft-vote-twice "
     "raft-stale-candidate raft-election-restriction raft-partial-* lock-epoch"},
    {"Log repair", "log matching, consistency check, conflicting entries, nextIndex",
     "raft-partition raft-replication raft-figure-8 multi-paxos-filled"},
    {"Leadership transfer", "changing the leader, handover, TimeoutNow",
     "raft-hand-over raft-leader-leaves"},
    {"Stepping down", "CheckQuorum, check quorum, step down",
     "raft-stuck-leader raft-step-down raft-partial-partition-pre-vote"},
    {"Membership changes", "reconfiguration, joint consensus, single-server, learner, non-voting",
     "raft-add-server raft-add-server-broken raft-learner raft-empty-voter"},
    {"ReadIndex and lease reads", "read index, lease read, read-only",
     "raft-read-index raft-lease-read raft-lease-margin raft-stale-read"},
    {"Linearizability",
     "linearizable, strong consistency, atomic register, stale read, Herlihy, "
     "Wing, ABD, Attiya, Jepsen",
     "quorum-not-linearizable quorum-write-back raft-stale-read partition-split-brain"},
    {"Quorums",
     "quorum, majority, N R W, R + W > N, sloppy quorum, hinted handoff, read repair, "
     "Dynamo, Cassandra, Gifford",
     "quorum-nrw quorum-overlap quorum-*"},
    {"Eventual consistency", "eventually consistent, convergence, replica, BASE, Vogels",
     "partition-ap reconcile-lww gossip anti-entropy quorum-nrw"},
    {"DynamoDB", "global tables, condition expressions",
     "reconcile-lww lock-conditional-write idem-retry-window"},
    {"CRDTs", "crdt, conflict-free replicated data type, counter, set, Shapiro, merge",
     "reconcile-crdt payment-entries payment-totals reconcile-* payment-escrow*"},
    {"Last write wins", "lww, lost update, conflict, timestamp",
     "reconcile-lww vector-concurrent-lost clock-order"},
    {"Gossip", "epidemic, rumor, rumour, mongering, Demers, membership", "gossip gossip-*"},
    {"Anti-entropy", "Merkle tree, hash tree, repair, synchronisation, synchronization, Demers",
     "anti-entropy anti-entropy-* deleted-*"},
    {"Partitioned logs", "Kafka, message queue, consumer, offset, topic, stream, ordering",
     "log-partition-order log-redelivery log-* offsets"},
    {"Job queues", "SQS, Sidekiq, Celery, background job, worker", "mailing early-job"},
    {"Race conditions", "check-then-act, TOCTOU, concurrency bug, read committed, lost update",
     "stock idem-check-then-act webhooks early-job stale-cache write-skew"},
    {"Security", "man in the middle, attacker, encryption, replay, tampering, TLS",
     "fallacy-secure fallacy-secure-encrypted fallacy-secure-channel"},
    {"Rollouts", "deployment, configuration, canary, rolling upgrade, schema, version",
     "fallacy-administrator fallacy-administrator-* fallacy-homogeneous fallacy-homogeneous-*"},
    {"Overload", "metastable, cascading failure, circuit breaker, deadline, load shedding, Bronson",
     "retry-storm retry-*"},
    {"Causal consistency", "Lloyd, COPS", "causal-order causal-*"},
    {"Session guarantees",
     "read your writes, read-after-write, monotonic reads, replication lag, Terry",
     "session-guarantees session-*"},
    {"Isolation levels",
     "serializability, snapshot isolation, repeatable read, read committed, MVCC, "
     "optimistic concurrency control, Berenson",
     "write-skew write-* saga-isolation*"},
    {"Global snapshots", "distributed snapshot, consistent cut, checkpoint, Chandy, Lamport",
     "global-snapshot global-* inconsistent-cut"},
    {"Commit wait", "external consistency, TrueTime, Spanner, Corbett",
     "commit-wait commit-wait-*"},
    {"Escrow", "bounded counter, overdraft, double spend, Balegas",
     "payment-escrow payment-escrow-*"},
    {"Tombstones", "death certificate, resurrection", "deleted-comes-back deleted-*"},
    {"SWIM", "membership, indirect ping, false positive, incarnation number",
     "failure-suspicion failure-*"},
    {"Byzantine faults", "BFT, digital signature, synchronous model, Lamport, Shostak, Pease",
     "byzantine-three byzantine-*"},
    {"Database failover",
     "primary, standby, asynchronous replication, synchronous replication, GitHub, Redis Sentinel, "
     "MySQL, PostgreSQL",
     "async-failover async-failover-sync"},
    {"Log truncation", "high watermark, leader epoch, KIP-101, KIP-279, Kafka replication",
     "high-watermark high-watermark-epochs"},
    {"Cache invalidation",
     "cache-aside, look-aside, stale set, memcache, memcached, Facebook, Nishtala",
     "stale-cache stale-cache-leases"},
    {"Transactional outbox",
     "dual write, message relay, change data capture, CDC, Debezium, Richardson",
     "dual-write dual-write-outbox early-job"},
    {"Redlock",
     "Redis, distributed lock, majority, TTL, delayed restart, Kleppmann, Sanfilippo, antirez",
     "redlock redlock-delayed-restart lock-clock-jump lock-fenced"},
    {"Sharding and consistent hashing",
     "hash ring, resharding, rebalancing, shard migration, chunk migration, handoff, redirect, "
     "Karger, Dynamo, Redis Cluster, MongoDB",
     "shard-move shard-move-handoff"},
    {"Famous failures", "incident, outage, post-mortem",
     "async-failover stale-cache dual-write redlock high-watermark shard-move two-generals"},
    {"Designs that failed",
     "webhook, visibility timeout, overselling, background job, Twilio, Laravel Cashier, "
     "WooCommerce, pretix, sarama, Mastodon",
     "recharge recharge-* webhooks webhooks-* stock stock-* mailing mailing-* offsets offsets-* "
     "early-job early-job-*"},
    {"Further topics", "",
     "raft-stuck-leader raft-read-index raft-lease-read raft-add-server raft-learner "
     "raft-hand-over retry-storm session-guarantees causal-order write-skew log-exactly-once "
     "commit-wait payment-escrow deleted-comes-back failure-suspicion global-snapshot "
     "byzantine-three"},
};

constexpr std::pair<std::string_view, std::string_view> folded_experiments[] = {
    {"idem-ambiguous", "lost-response"},
    {"vector-conflict", "reconcile-vector"},
    {"commit-compare-3pc", "3pc-nonblocking"},
    {"recharge-fixed", "recharge"},
    {"webhooks-fixed", "webhooks"},
    {"stock-fixed", "stock"},
    {"mailing-fixed", "mailing"},
    {"offsets-fixed", "offsets"},
    {"early-job-fixed", "early-job"},
};

}  // namespace

std::string_view folded_under(std::string_view id) {
  for (const auto& [folded, main] : folded_experiments) {
    if (folded == id) return main;
  }
  return {};
}

std::vector<const Scenario*> variants_of(std::string_view id) {
  std::vector<const Scenario*> variants;
  for (const auto& [folded, main] : folded_experiments) {
    if (main == id) variants.push_back(find_listed(folded));
  }
  return variants;
}

std::span<const Topic> topics() { return all_topics; }

const Topic& after_course() { return topics().back(); }

std::vector<const Scenario*> scenarios_of(const Topic& topic) {
  std::vector<const Scenario*> found;
  const auto add = [&](const Scenario& scenario) {
    if (std::find(found.begin(), found.end(), &scenario) == found.end()) found.push_back(&scenario);
  };
  const std::string_view ids = topic.scenarios;
  for (std::size_t at = 0; at < ids.size();) {
    const std::size_t end = std::min(ids.find(' ', at), ids.size());
    const std::string_view id = ids.substr(at, end - at);
    at = end + 1;
    const bool many = id.ends_with('*');
    for (const Scenario& scenario : catalogue()) {
      const std::string_view own = scenario.id;
      if (many ? own.starts_with(id.substr(0, id.size() - 1)) : own == id) add(scenario);
    }
  }
  return found;
}

}  // namespace netsplit
