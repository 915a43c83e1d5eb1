// Anti-entropy: replicas find by hash trees where they differ, and ship little else.
//
// A write that does not reach a replica is kept for it by whoever took it (hinted handoff), and who
// reads an old version has it mended (read repair). Neither is sure: hints run out while a replica
// is away for long, and what nobody reads nobody mends. So replicas also meet in the background,
// two at a time, and compare what they have. To send everything is right, and dear: nearly all of
// it is the same on both sides. In a Merkle tree a leaf is the hash of a range of keys, every other
// place the hash of the two below it. Equal roots say that the replicas are equal, and one
// hash told it. Where two places differ, the two below are compared: of n ranges the one that
// differs is found log2 n steps below the root, and only its keys are shipped. The price: all that
// is stored is hashed, and one key that differs ships its range.
//
// An equal hash is not quite equal data. With b bits two different contents have the same hash once
// in 2^b times, and each place from the leaf up to the root is such a chance. What differs below a
// place where it happens goes unseen. The next round compares the same hashes and sees no more:
// only another write below that place, which changes both hashes, or a reader of the key helps.
//
// Source: Merkle, "A digital signature based on a conventional encryption function" (CRYPTO 1987);
// DeCandia et al., "Dynamo: Amazon's highly available key-value store" (SOSP 2007), 4.6 and 4.7.
// Simplified: each replica has all keys, and of two versions the higher stays, though neither
// writer may have known of the other; a leaf is a range of keys, in the paper one key; a tree is
// made when it is asked for, where a store would keep it up to date; the hash is no cryptographic
// one.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/anti_entropy/cards.h"
#include "core/protocols/anti_entropy/properties.h"
#include "core/protocols/anti_entropy/replica.h"
#include "core/protocols/anti_entropy/views.h"

namespace netsplit::anti_entropy {

struct Protocol {
  using Message = anti_entropy::Message;
  using Timer = anti_entropy::Timer;
  using Request = anti_entropy::Request;
  using Node = std::variant<Client, Replica>;
  using Params = anti_entropy::Params;
  static constexpr std::string_view name = "anti_entropy";
  static constexpr std::string_view title = "Anti-entropy";
  static constexpr std::string_view sentence =
      "Replicas compare Merkle trees in the background and transfer only the key ranges that "
      "differ.";

  static constexpr ObjectKind history = ObjectKind::key_value;

  static std::vector<Parameter<Params>> parameters() {
    return {
        count_parameter<&Params::keys>("keys", 1, 4'096,
                                       "Number of keys that each replica stores."),
        count_parameter<&Params::hint_tries>("hint_tries", 0, 1'000,
                                             "Hinted handoff: how many times a replica resends an "
                                             "unacknowledged write before it drops the hint."),
        flag_parameter<&Params::read_repair>(
            "read_repair",
            "After a replica serves a read, it exchanges that key with the other replicas, and "
            "stale copies are updated."),
        choice_parameter<&Params::exchange>(
            "exchange",
            "How two replicas synchronize in the background: not at all, by sending all their "
            "data, or by comparing Merkle trees (hash trees)."),
        count_parameter<&Params::depth>("depth", 0, 12,
                                        "Depth of the Merkle tree. Each additional level halves "
                                        "the key range that a leaf covers."),
        count_parameter<&Params::hash_bits>("hash_bits", 1, 64, "Size of each hash, in bits."),
        time_parameter<&Params::period_us>(
            "period", milliseconds(1), hours(1),
            "Interval at which a replica runs anti-entropy with a random peer."),
        time_parameter<&Params::retry_us>("retry", milliseconds(1), hours(1),
                                          "Interval between hinted handoff attempts."),
        time_parameter<&Params::give_up_us>(
            "give_up", milliseconds(1), hours(10),
            "How long a client waits for an operation to complete before it gives up."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    using enum PropertyKind;
    return {
        {"converged", "Convergence: all replicas eventually hold the same data.", finally,
         converged<Protocol>},
        {"written",
         "Every value that a replica stores under a key was written to that key by a client.",
         always, written<Protocol>},
        {"no_lost_write",
         "Durability: the last acknowledged write to each key ends up on at least one replica.",
         finally, no_lost_write<Protocol>},
        {"fresh_reads",
         "No stale reads: a read never misses a write that completed before the read began.",
         always, fresh_reads<Protocol>, true},
        {"all_answered", "Every request eventually completes, possibly with an unknown outcome.",
         finally, all_answered<Protocol>},
        {"available", "Availability: every operation succeeds.", budget, all_went_well<Protocol>},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {
        {"keys_apart", MeterUnit::count,
         "Largest number of keys on which two replicas currently differ.", keys_apart<Protocol>},
        {"cells_shipped", MeterUnit::count, "Key-value pairs that anti-entropy transferred.",
         total<Protocol, &Replica::Disk::cells_shipped>},
        {"hashes_sent", MeterUnit::count, "Hashes that anti-entropy transferred.",
         total<Protocol, &Replica::Disk::hashes_sent>},
        {"stale_reads", MeterUnit::count,
         "Stale reads: reads that missed a write that had completed before they began.",
         stale_reads<Protocol>},
    };
  }
  static std::vector<Stopwatch<Protocol>> stopwatches() {
    return {
        {"behind",
         "Time during which a replica lacked the newest version of some key, summed over replicas.",
         behind<Protocol>}};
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
    const std::string key = "key " + std::to_string(operation.key);
    if (operation.name == "read") return "read " + key;
    return "write " + std::to_string(operation.argument) + " to " + key;
  }
};

}  // namespace netsplit::anti_entropy
