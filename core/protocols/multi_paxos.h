// Multi-Paxos: a log, each place of which is an instance of Paxos, and one leader for all of them.
//
// The first phase of Paxos does not speak of values. So a leader goes through it once, for all
// instances at once; from then on a command costs one round trip to a majority. With their promises
// the acceptors tell what they have accepted: of each instance the command with the highest ballot
// must be proposed again. Instances are decided independently, so there may be gaps: an instance of
// which nobody told anything, before others. The log is executed in order, so a new leader fills
// gaps with empty commands.
//
// Unlike Raft's, a new leader need not have the newest log: it learns what it lacks with the
// promises. It pays for that with entries whose ballots say nothing of what stands before them.
//
// Source: Lamport, "Paxos made simple" (2001), section 3; van Renesse and Altinbuken, "Paxos made
// moderately complex" (2015). Simplified: every server is proposer, acceptor and learner; commands
// are numbers; nothing is dropped from the log; who hears of no leader for a while begins to lead.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/multi_paxos/client.h"
#include "core/protocols/multi_paxos/properties.h"
#include "core/protocols/multi_paxos/server.h"
#include "core/protocols/multi_paxos/views.h"
#include "core/sim/oracles.h"

namespace netsplit::multi_paxos {

struct Protocol {
  using Message = multi_paxos::Message;
  using Timer = multi_paxos::Timer;
  using Request = multi_paxos::Request;
  using Node = std::variant<Client, Server>;
  using Params = multi_paxos::Params;
  static constexpr std::string_view name = "multi_paxos";
  static constexpr std::string_view title = "Multi-Paxos";
  static constexpr std::string_view sentence =
      "Servers replicate a log of Paxos instances, and the leader runs phase 1 once for all "
      "instances.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        flag_parameter<&Params::keep_ballot>("keep_ballot",
                                             "A leader runs phase 1 once and reuses its ballot. If "
                                             "off, it repeats phase 1 for every command."),
        flag_parameter<&Params::fill_gaps>(
            "fill_gaps",
            "A new leader fills gaps in the log with no-op commands. If off, commands after a gap "
            "cannot be executed."),
        flag_parameter<&Params::adopt>(
            "adopt",
            "A new leader re-proposes the accepted commands reported in phase 1. If off, it can "
            "overwrite a chosen command, which is unsafe."),
        flag_parameter<&Params::step_down>(
            "step_down",
            "A leader steps down if no majority responds within silence_high. If off, it stays "
            "leader, and servers that receive its heartbeats never take over."),
        time_parameter<&Params::sync_us>("sync", 0, seconds(10),
                                         "Time a server needs to sync a write to disk."),
        time_parameter<&Params::silence_low_us>(
            "silence_low", milliseconds(1), hours(1),
            "Minimum leader timeout: how long a server waits without hearing from a leader before "
            "it starts phase 1."),
        time_parameter<&Params::silence_high_us>("silence_high", milliseconds(1), hours(1),
                                                 "Maximum leader timeout. Each timeout is chosen "
                                                 "at random between silence_low and this value."),
        time_parameter<&Params::heartbeat_us>("heartbeat", milliseconds(1), hours(1),
                                              "Interval between the leader's heartbeats."),
        time_parameter<&Params::retry_us>(
            "retry", milliseconds(1), hours(1),
            "How long a client waits for a response before it retries at the next server."),
        time_parameter<&Params::give_up_us>(
            "give_up", milliseconds(1), hours(10),
            "How long a client waits for an operation to complete before it gives up."),
        time_parameter<&Params::answer_limit_us>(
            "answer_limit", milliseconds(1), hours(10),
            "Maximum request latency that the prompt property allows."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    using enum PropertyKind;
    return {
        {"agreement", "Agreement: at most one command is ever chosen in each Paxos instance.",
         always, agreement<Protocol>},
        {"validity", "Validity: every chosen command is a no-op or was proposed by a client.",
         always, validity<Protocol>},
        {"majority_answers",
         "No server remains leader for longer than silence_high without responses from a majority.",
         always, majority_answers<Protocol>},
        {"no_gaps",
         "No gaps: every live server eventually executes every command that it knows is chosen.",
         finally, no_gaps<Protocol>},
        {"all_answered", "Every request eventually completes, possibly with an unknown outcome.",
         finally, all_answered<Protocol>},
        {"prompt", "Latency: no successful request takes longer than answer_limit.", budget,
         prompt<Protocol>},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {{"first_phases", MeterUnit::count, "Number of times a server started phase 1.",
             first_phases<Protocol>}};
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static bool linked(std::string_view a, std::string_view b) {
    return a == "Server" || b == "Server";
  }
  static std::string describe(const OperationRecord& record, NodeNames) {
    return "propose " + std::to_string(record.operation.argument);
  }
};

}  // namespace netsplit::multi_paxos
