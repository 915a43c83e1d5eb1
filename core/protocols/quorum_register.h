// Quorum register: values on N replicas, of which W take a write and R answer a read.
//
// Nobody leads. A client sends a write to all N replicas and is done when W have stored it; it asks
// all for the value and takes the newest among the first R answers. When R + W > N, any R replicas
// share one with any W, so that a read meets the last write that was over before it began. When
// not, it may miss it and never know. A side of a partition with less than a quorum can only
// refuse: that is the price.
//
// R + W > N is not enough for one copy's illusion. While a write is under way, one reader may meet
// it and a later one not: time goes backwards. So a reader first writes back what it is about to
// answer to W replicas (Attiya, Bar-Noy and Dolev). Read repair, which sends it after the answer,
// mends replicas and promises nothing.
//
// With hinted handoff a spare replica keeps a write for a home that does not answer, and hands it
// over later. That is a sloppy quorum: its W need not meet the next R. Reads may be stale, and of
// two writers one may be given an old version and lose what he was told is stored.
//
// A version is a number and its writer's name. With several writers each asks for the highest
// number first. A write has no condition: "take 30 from what is there" is no write, and no quorum
// makes it one (that needs consensus: raft.h).
//
// Source: Attiya, Bar-Noy and Dolev, "Sharing memory robustly in message-passing systems" (JACM
// 1995); several writers after Lynch and Shvartsman (FTCS 1997); weights after Gifford (SOSP 1979);
// hinted handoff and read repair after DeCandia et al., "Dynamo" (SOSP 2007), 4.6 and 5. How often
// reads are stale where R + W ≤ N: Bailis et al., "Probabilistically bounded staleness for
// practical partial quorums" (VLDB 2012). Simplified: one vote a replica; all keys have the same
// homes, the first N replicas.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/quorum_register/cards.h"
#include "core/protocols/quorum_register/client.h"
#include "core/protocols/quorum_register/properties.h"
#include "core/protocols/quorum_register/replica.h"
#include "core/protocols/quorum_register/views.h"
#include "core/sim/oracles.h"
#include "core/sim/stale_reads.h"

namespace netsplit::quorum_register {

struct Protocol {
  using Message = quorum_register::Message;
  using Timer = quorum_register::Timer;
  using Request = quorum_register::Request;
  using Node = std::variant<Client, Replica>;
  using Params = quorum_register::Params;
  static constexpr std::string_view name = "quorum_register";
  static constexpr std::string_view title = "Quorum register";
  static constexpr std::string_view sentence =
      "Each value is stored on N replicas. A write waits for W acknowledgements, and a read waits "
      "for R responses.";
  static constexpr ObjectKind history = ObjectKind::key_value;

  static std::vector<Parameter<Params>> parameters() {
    return {
        count_parameter<&Params::copies>(
            "copies", 1, 13,
            "N, the replication factor: the number of replicas that store each value."),
        count_parameter<&Params::read_quorum>(
            "read_quorum", 1, 13,
            "R, the read quorum: the number of responses that a read waits for."),
        count_parameter<&Params::write_quorum>(
            "write_quorum", 1, 13,
            "W, the write quorum: the number of acknowledgements that a write waits for."),
        choice_parameter<&Params::after_read>(
            "after_read",
            "What a reader does about stale replicas: nothing, read repair without waiting for it, "
            "or a write-back to W replicas before the read returns (ABD)."),
        flag_parameter<&Params::ask_version>(
            "ask_version",
            "A writer first queries a read quorum for the highest version. If off, the register is "
            "correct only with a single writer."),
        flag_parameter<&Params::handoff>(
            "handoff",
            "Sloppy quorum with hinted handoff: a spare replica stores a write for an unresponsive "
            "replica, and its acknowledgement counts toward W."),
        flag_parameter<&Params::save>(
            "save",
            "Replicas persist values before they acknowledge them, and writers persist their "
            "version numbers. If off, a crash loses both."),
        time_parameter<&Params::sync_us>("sync", 0, seconds(10),
                                         "Time a replica needs to sync a write to disk."),
        time_parameter<&Params::retry_us>("retry", milliseconds(1), hours(1),
                                          "How long a node waits before it resends a request to "
                                          "replicas that have not responded."),
        time_parameter<&Params::give_up_us>(
            "give_up", milliseconds(1), hours(10),
            "How long a client waits for an operation to complete before it gives up."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    using enum PropertyKind;
    return {
        {"fresh_reads",
         "No stale reads: a read never misses a write that completed before the read began.",
         always, fresh_reads<Protocol>, true},
        {"no_lost_write",
         "Durability: the last acknowledged write to each key is always on at least one replica.",
         always, no_lost_write<Protocol>},
        {"replicas_agree", "Convergence: all replicas of a key eventually hold the same version.",
         finally, replicas_agree<Protocol>},
        {"handed_over",
         "Hinted handoff completes: eventually, no replica holds a write on behalf of another "
         "replica.",
         finally, handed_over<Protocol>},
        {"all_answered", "Every request eventually completes, possibly with an unknown outcome.",
         finally, all_answered<Protocol>},
        {"available", "Availability: every operation succeeds.", budget, all_went_well<Protocol>},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {
        {"stale_reads", MeterUnit::count,
         "Stale reads: reads that missed a write that had completed before they began.",
         stale_reads<Protocol>},
    };
  }
  static void views(const View<Protocol>& world, viz::Views& views) {
    add_views(world, views);
    if (wants_cards(world, views, "sides")) add_cards(world, views);
  }
  static bool linked(std::string_view a, std::string_view b) {
    return a == "Replica" || b == "Replica";
  }
  static std::string describe(const OperationRecord& record, NodeNames) {
    const Operation& operation = record.operation;
    const std::string key = operation.key == 0 ? "" : " of " + std::to_string(operation.key);
    if (operation.name == "read") return "read" + key;
    return "write " + std::to_string(operation.argument) + key;
  }
};

}  // namespace netsplit::quorum_register
