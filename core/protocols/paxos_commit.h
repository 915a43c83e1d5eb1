// Paxos commit: atomic commit that no single crash can block.
//
// Two-phase commit has one place where the decision is made. Here every shard's vote is an instance
// of Paxos: the shard proposes it, as ballot 0, to 2F + 1 acceptors, and it stands once a majority
// has accepted it. The transaction commits when all votes stand as yes; who counts them is of no
// importance, so the coordinator needs no log. When it falls silent an acceptor leads: with a
// higher ballot it first learns from a majority what has been accepted, proposes exactly that, and
// proposes "no" for a shard of which nothing was. So whatever may have been decided is decided
// again, and F acceptors may be down. A shard that is cut off from a majority of them may have to
// wait until the network heals; it never ends differently.
//
// Source: Gray and Lamport, "Consensus on transaction commit" (ACM TODS 31(1), 2006), section 4.2;
// Lamport, "The part-time parliament" (TOCS 1998). An acceptor reports on all instances of a
// transaction in one message, as the paper proposes there. Simplified: one row a shard, and a shard
// whose row is locked votes no; votes go to all acceptors, not only to F + 1; a new leader takes
// one ballot number for all instances of a transaction; acceptors are the spare leaders.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/parts/atomic_commit.h"
#include "core/protocols/paxos_commit/acceptor.h"
#include "core/protocols/paxos_commit/coordinator.h"
#include "core/protocols/paxos_commit/messages.h"
#include "core/protocols/paxos_commit/shard.h"
#include "core/protocols/paxos_commit/views.h"

namespace netsplit::paxos_commit {

struct Protocol {
  using Message = paxos_commit::Message;
  using Timer = paxos_commit::Timer;
  using Request = paxos_commit::Request;
  using Node = std::variant<Client, Coordinator, Acceptor, Shard>;
  using Params = paxos_commit::Params;
  static constexpr std::string_view name = "paxos_commit";
  static constexpr std::string_view title = "Paxos commit";
  static constexpr std::string_view sentence =
      "Each shard's vote is chosen by a Paxos instance, so a coordinator crash does not block the "
      "transaction.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        flag_parameter<&Params::learn_first>(
            "learn_first",
            "A new leader runs phase 1 to learn which votes have been accepted. If off, it "
            "proposes abort immediately, which can violate atomicity."),
        time_parameter<&Params::patience_us>(
            "patience", milliseconds(1), hours(1),
            "An acceptor waits for the decision for a random time between this value and twice "
            "this value, then takes over as leader. Below two round trips, leaders preempt each "
            "other."),
        time_parameter<&Params::retry_us>(
            "retry", milliseconds(1), hours(1),
            "How long a prepared shard waits for the decision before it resends its vote."),
        time_parameter<&Params::give_up_us>(
            "give_up", milliseconds(1), hours(10),
            "How long a client waits for an operation to complete before it gives up."),
        time_parameter<&Params::log_us>("log", 0, seconds(10),
                                        "Time needed to write one record to the write-ahead log."),
        time_parameter<&Params::send_us>("send", 0, seconds(10),
                                         "Time a node needs to send each message of a broadcast."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    return atomic_commit::commit_properties<Protocol, Shard>();
  }
  static std::vector<Stopwatch<Protocol>> stopwatches() {
    return atomic_commit::commit_stopwatches<Protocol, Shard>(
        "Time spent blocked in doubt, holding a lock after a timeout or a restart, summed over "
        "shards.");
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static bool linked(std::string_view a, std::string_view b) {
    if (a == "Acceptor" && b == "Acceptor") return true;
    return a != b && (a != "Client" || b == "Coordinator") && (b != "Client" || a == "Coordinator");
  }
  static std::string describe(const OperationRecord& record, NodeNames) {
    return "transaction " + std::to_string(record.number);
  }
};

}  // namespace netsplit::paxos_commit
