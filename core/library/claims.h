// What the library is to show: every claim, by chapter, with its experiments. The page of coverage
// is made from it (core/report/coverage_page.h).
#pragma once

#include <string_view>

namespace netsplit {

struct Claim {
  std::string_view chapter;
  std::string_view sentence;
  // Ids with spaces between. One that begins with such an id and a hyphen belongs to it as well
  // (fallacy-latency-batched), and else one that compares itself with it.
  std::string_view scenarios;
};

namespace chapters {
inline constexpr std::string_view fallacies = "1 The eight fallacies";
inline constexpr std::string_view partitions = "2 Partitions";
inline constexpr std::string_view idempotency = "3 Idempotency";
inline constexpr std::string_view commit = "4 Atomic commit";
inline constexpr std::string_view fencing = "5 Fencing";
inline constexpr std::string_view clocks = "6 Clocks";
inline constexpr std::string_view consensus = "7 Consensus";
inline constexpr std::string_view eventual = "8 Eventual consistency and ordering";
inline constexpr std::string_view next = "9 Further topics";
inline constexpr std::string_view famous = "10 Famous failures";
inline constexpr std::string_view designs = "11 Designs that failed";
}  // namespace chapters

inline constexpr Claim claims[] = {
    {chapters::fallacies,
     "The network is not reliable: senders must retry, and receivers must deduplicate.",
     "lost-response fallacy-reliable"},
    {chapters::fallacies, "Latency is not zero: each sequential call waits for a full round trip.",
     "fallacy-latency"},
    {chapters::fallacies,
     "Bandwidth is not infinite: a queue grows for as long as traffic exceeds the link's capacity.",
     "fallacy-bandwidth"},
    {chapters::fallacies,
     "The network is not secure: an on-path attacker can read, alter and replay messages.",
     "fallacy-secure"},
    {chapters::fallacies,
     "Topology changes: an address that is cached forever goes stale when its server moves.",
     "fallacy-topology"},
    {chapters::fallacies,
     "There is more than one administrator: configuration changes that are valid separately can "
     "conflict.",
     "fallacy-administrator"},
    {chapters::fallacies, "Transport cost is not zero: every message costs CPU time and money.",
     "fallacy-transport-cost"},
    {chapters::fallacies,
     "The network is not homogeneous: versions with different wire formats misread each other's "
     "messages.",
     "fallacy-homogeneous"},

    {chapters::partitions,
     "Nodes have different views of a network partition, which can be asymmetric or partial.",
     "partition"},
    {chapters::partitions,
     "Choosing consistency (CP) costs availability: the minority side rejects requests until the "
     "partition heals.",
     "partition-cp"},
    {chapters::partitions,
     "Choosing availability (AP) costs consistency: both sides of a partition respond, possibly "
     "with stale data.",
     "partition-ap partition-feed"},
    {chapters::partitions, "Last write wins can lose acknowledged writes when clocks are skewed.",
     "reconcile-lww"},
    {chapters::partitions, "Version vectors detect concurrent writes and keep both as siblings.",
     "reconcile-vector"},
    {chapters::partitions,
     "Conflict-free replicated data types (CRDTs) merge concurrent updates without "
     "application-specific code.",
     "reconcile-crdt"},
    {chapters::partitions,
     "Merging payments after a partition can corrupt or overdraw a balance; requiring a majority "
     "prevents both but costs availability.",
     "payment-partition"},

    {chapters::idempotency,
     "After a timeout, a client cannot tell whether its request took effect.", "idem-ambiguous"},
    {chapters::idempotency, "Retrying a non-idempotent POST can charge the customer twice.",
     "idem-naive-retry"},
    {chapters::idempotency, "A PUT is safe to retry because it names the resource that it creates.",
     "idem-put"},
    {chapters::idempotency,
     "An idempotency key makes retries safe: the server returns the stored response to the first "
     "attempt.",
     "idem-key"},
    {chapters::idempotency,
     "An idempotency key must identify the operation, so every retry must reuse the same key.",
     "idem-new-key-per-try"},
    {chapters::idempotency,
     "Deduplicating with check-then-act is unsafe: a concurrent retry or a crash before the key is "
     "stored can repeat the effect.",
     "idem-check-then-act"},
    {chapters::idempotency,
     "Storing the idempotency key atomically with the effect prevents duplicates, even after a "
     "crash.",
     "idem-atomic"},
    {chapters::idempotency,
     "A retry that arrives after its idempotency key has expired repeats the effect, so the retry "
     "window must be limited.",
     "idem-expiry idem-retry-window"},
    {chapters::idempotency,
     "A server must reject an idempotency key that is reused with a different payload.",
     "idem-payload-mismatch idem-key-reused"},

    {chapters::commit,
     "Two-phase commit is atomic: all shards commit or none does, and a single no vote aborts the "
     "transaction.",
     "2pc-commit 2pc-abort"},
    {chapters::commit,
     "If the coordinator crashes after the votes, prepared shards stay in doubt and hold their "
     "locks.",
     "2pc-blocking"},
    {chapters::commit,
     "A restarted coordinator recovers from its log and completes the transaction.",
     "2pc-recovery"},
    {chapters::commit,
     "Cooperative termination unblocks a shard only if another shard knows the outcome.",
     "2pc-cooperative"},
    {chapters::commit,
     "A shard that crashes after voting yes asks for the decision when it restarts.",
     "2pc-shard-crash"},
    {chapters::commit,
     "A coordinator that sends its decision before logging it can decide differently after a "
     "crash.",
     "2pc-broken-log"},
    {chapters::commit,
     "Three-phase commit lets shards decide without the coordinator, assuming that a timeout "
     "always means a crash.",
     "3pc-nonblocking"},
    {chapters::commit,
     "During a partition, three-phase commit can commit on one side and abort on the other; "
     "two-phase commit blocks instead.",
     "3pc-partition 2pc-partition"},
    {chapters::commit,
     "A saga holds no locks and undoes its completed steps with compensating transactions.",
     "saga-compensate saga-choreographed"},
    {chapters::commit,
     "Sagas lack isolation: other clients can read intermediate state unless a semantic lock hides "
     "it.",
     "saga-isolation"},
    {chapters::commit,
     "A compensation that is not idempotent can undo a step twice when it is retried.",
     "saga-broken"},
    {chapters::commit,
     "Commit protocols differ in message count, latency, lock time, blocking and isolation.",
     "commit-compare"},
    {chapters::commit,
     "Paxos Commit runs consensus on each vote, so the coordinator is not a single point of "
     "failure.",
     "paxos-commit"},

    {chapters::fencing,
     "A client that is paused until after its lease expires can overwrite the next lock holder's "
     "data.",
     "lock-gc-pause"},
    {chapters::fencing,
     "Storage prevents stale writes by rejecting fencing tokens lower than the highest that it has "
     "seen.",
     "lock-fenced"},
    {chapters::fencing,
     "Conditional writes prevent lost updates, but still accept a former lock holder's write if it "
     "arrives first.",
     "lock-conditional-write"},
    {chapters::fencing,
     "Epochs fence off the old leader as soon as the new leader first contacts storage.",
     "lock-epoch"},
    {chapters::fencing,
     "A forward jump of the lock service's wall clock makes a lease expire early.",
     "lock-clock-jump"},
    {chapters::fencing,
     "Checking the lease before writing is not enough: a delayed message can cause a stale write, "
     "just as a pause can.",
     "lock-delayed-packet"},

    {chapters::clocks, "Clocks drift apart; NTP reduces the skew but does not eliminate it.",
     "clock-drift clock-ntp"},
    {chapters::clocks,
     "Wall-clock timestamps can misorder events that are closer together than the clock skew.",
     "clock-order"},
    {chapters::clocks,
     "With Lamport clocks, a cause has a lower timestamp than its effect, but a lower timestamp "
     "does not imply causality.",
     "lamport"},
    {chapters::clocks,
     "Vector clocks capture the happens-before relation exactly, so they identify concurrent "
     "events.",
     "vector"},
    {chapters::clocks,
     "Version vectors detect conflicting writes in two regions, where last write wins silently "
     "discards one.",
     "vector-conflict vector-concurrent-lost"},
    {chapters::clocks, "Hybrid logical clocks respect causality and stay close to wall-clock time.",
     "hybrid"},
    {chapters::clocks,
     "Lamport clocks with a tie-break give a total order that is sufficient for mutual exclusion.",
     "lamport-mutex"},

    {chapters::consensus, "Paxos reaches consensus on a single value despite message loss.",
     "paxos-basic"},
    {chapters::consensus,
     "Duelling proposers can livelock Paxos; randomised backoff restores progress.",
     "paxos-duel paxos-backoff"},
    {chapters::consensus,
     "Paxos can choose two different values if acceptors do not keep their votes in stable "
     "storage.",
     "paxos-forgets paxos-remembers"},
    {chapters::consensus,
     "Multi-Paxos runs phase 1 once per leader for all log entries, and fills gaps in the log with "
     "no-ops.",
     "multi-paxos"},
    {chapters::consensus,
     "Raft elects at most one leader per term, and randomised election timeouts resolve split "
     "votes.",
     "raft-election raft-split-vote"},
    {chapters::consensus,
     "A replicated log needs client sessions to apply a retried command only once.",
     "raft-replication raft-retry-twice"},
    {chapters::consensus,
     "A leader in a minority partition cannot commit entries, and its local reads can be stale.",
     "raft-partition raft-stale-read"},
    {chapters::consensus,
     "A leader may commit an entry by counting replicas only if the entry is from its current "
     "term.",
     "raft-figure-8"},
    {chapters::consensus,
     "A server that does not persist its vote can vote twice in one term after a restart.",
     "raft-vote-twice raft-vote-saved"},
    {chapters::consensus,
     "A server that loses its disk and keeps its identity can help elect a leader that lacks a "
     "committed entry.",
     "raft-wiped-disk raft-disk-kept"},
    {chapters::consensus, "A rejoining server disrupts the leader unless Pre-Vote is on.",
     "raft-pre-vote raft-disruptive"},
    {chapters::consensus,
     "Log compaction replaces applied entries with a snapshot, which keeps the log short.",
     "raft-snapshot raft-endless-log"},
    {chapters::consensus,
     "A leader that does not hear from a majority must step down (CheckQuorum), or it can stall "
     "the cluster.",
     "raft-stuck-leader raft-step-down"},
    {chapters::consensus,
     "With a read index, a leader serves linearizable reads without log entries by confirming its "
     "leadership with a majority.",
     "raft-read-index"},
    {chapters::consensus,
     "Lease reads are linearizable only if clock drift stays within the lease's safety margin.",
     "raft-lease-read raft-lease-margin"},
    {chapters::consensus,
     "During a membership change, any two majorities must overlap, which joint consensus "
     "guarantees.",
     "raft-add-server"},
    {chapters::consensus,
     "A new server should catch up as a learner, because a voter with an empty log can stall "
     "commits.",
     "raft-learner raft-empty-voter"},
    {chapters::consensus,
     "Leadership transfer avoids waiting for an election timeout when a leader shuts down.",
     "raft-hand-over raft-leader-leaves"},
    {chapters::consensus,
     "The election restriction keeps a server with an outdated log from becoming leader and "
     "overwriting committed entries.",
     "raft-stale-candidate raft-election-restriction"},
    {chapters::consensus,
     "A new leader appends a no-op entry, or entries from earlier terms stay uncommitted until the "
     "next request.",
     "raft-idle-leader raft-no-op"},
    {chapters::consensus,
     "A partial partition causes repeated elections in basic Raft; Pre-Vote and CheckQuorum keep "
     "a working leader in place.",
     "raft-partial-partition raft-partial-partition-pre-vote"},
    {chapters::consensus,
     "Consensus within each group does not make a transaction across groups atomic; that requires "
     "a commit protocol.",
     "paxos-is-not-transactions paxos-with-commit"},

    {chapters::eventual,
     "Push-pull gossip spreads an update to all N nodes in O(log N) expected rounds; direct mail "
     "and rumour mongering can miss nodes.",
     "gossip"},
    {chapters::eventual,
     "With R + W > N, every read quorum includes the latest completed write; with smaller quorums, "
     "reads can be stale.",
     "quorum-nrw quorum-overlap"},
    {chapters::eventual, "Read repair and hinted handoff help replicas converge sooner.",
     "quorum-read-repair quorum-handoff quorum-no-handoff"},
    {chapters::eventual,
     "Anti-entropy repairs what hinted handoff and read repair miss, and Merkle trees reduce the "
     "data that it transfers.",
     "anti-entropy"},
    {chapters::eventual,
     "Overlapping quorums (R + W > N) are not linearizable unless readers write back the value "
     "that they read.",
     "quorum-not-linearizable quorum-write-back"},
    {chapters::eventual,
     "A log orders events only within a partition, by offset; that order can differ from the order "
     "in which they were produced.",
     "log-partition-order log-round-robin log-timestamp-order log-before-append"},
    {chapters::eventual,
     "Committing offsets after processing gives at-least-once delivery, so the effect must be "
     "idempotent or share a transaction with the offset.",
     "log-redelivery log-at-most-once log-delivered-twice"},
    {chapters::next,
     "A retry storm can keep a service overloaded after its trigger is gone; a retry budget lets "
     "the service recover.",
     "retry-storm"},
    {chapters::next,
     "A store can guarantee read-your-writes and monotonic reads within a session without being "
     "linearizable.",
     "session-guarantees"},
    {chapters::next,
     "Asynchronous replication can show a reply before its question; causal consistency delays the "
     "reply until its dependencies arrive.",
     "causal-order"},
    {chapters::next, "Snapshot isolation is not serializable: it allows write skew.", "write-skew"},
    {chapters::next,
     "Exactly-once processing commits the output and the offset in one transaction, and fences "
     "zombie workers with an epoch.",
     "log-exactly-once"},
    {chapters::next,
     "Commit wait makes timestamp order match real-time order by waiting out the clock "
     "uncertainty.",
     "commit-wait"},
    {chapters::next,
     "Escrow gives each side of a partition a share of the balance to spend, so the account is "
     "never overdrawn.",
     "payment-escrow"},
    {chapters::next, "Without tombstones, anti-entropy resurrects deleted data.",
     "deleted-comes-back"},
    {chapters::next,
     "Indirect probes and suspicion (SWIM) reduce a failure detector's false positives, but delay "
     "the detection of real crashes.",
     "failure-suspicion"},
    {chapters::next,
     "A consistent global snapshot includes in-flight messages; Chandy–Lamport markers record one "
     "without stopping the system.",
     "global-snapshot inconsistent-cut"},
    {chapters::next,
     "Tolerating one Byzantine traitor requires four generals, or three if messages are signed.",
     "byzantine-three byzantine-four"},

    {chapters::famous,
     "A failover loses acknowledged writes unless the primary waits for the standby and the "
     "promoted standby rejects the old primary.",
     "async-failover"},
    {chapters::famous,
     "A slow reader can put an old value into a cache after its invalidation; leases prevent that.",
     "stale-cache"},
    {chapters::famous,
     "A crash between two writes loses an event; an outbox publishes it at least once.",
     "dual-write"},
    {chapters::famous,
     "A Redlock server that restarts without its keys can give two clients a majority each; "
     "delayed restarts prevent that, but only under timing assumptions.",
     "redlock"},
    {chapters::famous,
     "A follower that truncates its log to its high watermark can lose a committed record; "
     "truncating by leader epoch keeps the record.",
     "high-watermark"},
    {chapters::famous,
     "Moving a shard loses acknowledged writes unless the old owner stops serving the range before "
     "its last transfer.",
     "shard-move"},
    {chapters::famous,
     "No number of acknowledgements coordinates two generals, unless message loss is bounded.",
     "two-generals"},

    {chapters::designs,
     "A charge repeats if its record is lost; an idempotency key from durable state prevents that.",
     "recharge"},
    {chapters::designs,
     "A late webhook overwrites newer state, unless its handler locks the row and fetches the "
     "current state.",
     "webhooks"},
    {chapters::designs,
     "Checking the stock and then reducing it can oversell; a conditional update cannot.", "stock"},
    {chapters::designs,
     "A job that outlasts its visibility timeout runs again, so its effects must be idempotent.",
     "mailing"},
    {chapters::designs,
     "Committing an offset skips unfinished earlier records after a crash, unless the commit waits "
     "for them.",
     "offsets"},
    {chapters::designs,
     "A job that is enqueued inside a transaction can run before the commit, so it must wait for "
     "the transaction's row.",
     "early-job"},
};

}  // namespace netsplit
