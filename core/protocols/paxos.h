// Paxos: agreement on one value, among processes that may crash and a network that may lose,
// delay, double and reorder.
//
// A proposer works in two phases. It first asks the acceptors to promise that they will ignore
// lower ballots; with the promise each tells what it has accepted before. With a majority of
// promises it asks them to accept a value: the one accepted in the highest ballot it was told of,
// its own only when there is none. Two majorities share an acceptor, so a value that a majority has
// accepted is found by every later proposer. That rests on what is on disk: an acceptor's promise
// and vote, and a proposer's ballot, which must never stand for two values.
//
// Nothing ensures that anybody ever gets through: two proposers that answer each refusal with a
// higher ballot can go on like that for ever, and no deterministic protocol can exclude it when
// messages may take any time and a process may crash (Fischer, Lynch, Paterson 1985). Who waits for
// a random time gets through sooner or later.
//
// Source: Lamport, "Paxos made simple" (2001): the two phases and the refusal that is said aloud
// are section 2.2, the duel 2.4, what is on disk 2.5. Simplified: one value; the proposers are the
// learners and tell each other; an acceptor's disk takes no time.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/paxos/acceptor.h"
#include "core/protocols/paxos/properties.h"
#include "core/protocols/paxos/proposer.h"
#include "core/protocols/paxos/views.h"

namespace netsplit::paxos {

struct Protocol {
  using Message = paxos::Message;
  using Timer = paxos::Timer;
  using Request = paxos::Request;
  using Node = std::variant<Proposer, Acceptor>;
  using Params = paxos::Params;
  static constexpr std::string_view name = "paxos";
  static constexpr std::string_view title = "Paxos";
  static constexpr std::string_view sentence =
      "Single-decree Paxos: proposers use two phases to get one value chosen by a majority of "
      "acceptors.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        choice_parameter<&Params::backoff>(
            "backoff",
            "When a proposer retries after a rejection: immediately, or after a random backoff "
            "that grows with each round."),
        flag_parameter<&Params::save>(
            "save",
            "Acceptors persist their promises and accepted values before they respond. If off, a "
            "crash erases both, which is unsafe."),
        flag_parameter<&Params::save_ballot>(
            "save_ballot",
            "Proposers persist their highest ballot number. If off, a proposer can reuse a ballot "
            "for a different value after a crash, which is unsafe."),
        flag_parameter<&Params::adopt>(
            "adopt",
            "A proposer adopts the value of the highest-numbered accepted proposal reported in "
            "phase 1. If off, it always proposes its own value, which is unsafe."),
        time_parameter<&Params::sync_us>("sync", 0, seconds(10),
                                         "How long a proposer waits between phase 1 and phase 2 "
                                         "for its ballot number to reach the disk."),
        time_parameter<&Params::patience_us>("patience", milliseconds(1), hours(1),
                                             "How long a proposer waits for a majority in either "
                                             "phase before it starts a new round."),
        time_parameter<&Params::backoff_us>(
            "backoff_time", milliseconds(1), hours(1),
            "Maximum backoff after a rejection in round 1. The maximum grows linearly with the "
            "round number, up to round 16."),
        count_parameter<&Params::rounds_max>(
            "rounds", 1, 1000, "Maximum number of rounds before a proposer gives up."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    return {
        {"agreement",
         "Agreement: at most one value is ever chosen, whether or not any node knows of it.",
         PropertyKind::always, agreement<Protocol>},
        {"validity", "Validity: only a value that was proposed can be chosen.",
         PropertyKind::always, validity<Protocol>},
        {"decides", "A value is chosen.", PropertyKind::sometimes, decides<Protocol>},
        {"all_answered", "Every proposal eventually completes, possibly with an unknown outcome.",
         PropertyKind::finally, all_answered<Protocol>},
    };
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static bool linked(std::string_view a, std::string_view b) {
    return a == "Proposer" || b == "Proposer";
  }
  static std::string describe(const OperationRecord& record, NodeNames) {
    return "propose " + std::to_string(record.operation.argument);
  }
  static std::string describe_answer(const OperationRecord& record) {
    return std::to_string(record.result) + " is decided";
  }
};

}  // namespace netsplit::paxos
