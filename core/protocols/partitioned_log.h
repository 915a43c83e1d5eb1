// A partitioned log: what order it gives, and what a consumer must do because it redelivers.
//
// Events are appended to partitions, each a log of its own. An event's key says which, so that all
// events of one key are in one partition, and their offsets say in which order they were appended.
// That is all the order there is: nothing is ordered across partitions, and nothing before it was
// appended. A timestamp put on by whoever published says what a clock showed there.
//
// The consumers of a group share the partitions out; a coordinator does it anew (a rebalance) when
// one joins or is heard of no more. Each works through a partition one event at a time and says how
// far it has come: the committed offset, after which the next owner begins. A consumer that dies
// between the effect and the commit leaves the event to be done again (at least once); one that
// commits first leaves it undone (at most once). What is done again must do no harm: the event's
// name is kept where the effect is and with it, since the next owner does not have the last one's
// memory. Or the offset itself is: in one transaction with the effect, it says what is done.
//
// Source: Kreps, Narkhede and Rao, "Kafka: a distributed messaging system for log processing"
// (NetDB 2011); Helland, "Life beyond distributed transactions" (CIDR 2007), for the idempotent
// consumer. A partition takes each event once, however often it is sent (Kafka's idempotent
// producers, KIP-98). Simplified: one group; a partition is a node that keeps the group's offset
// too; the partition of a key is its number modulo theirs; a producer has one event on its way at a
// time.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/partitioned_log/consumer.h"
#include "core/protocols/partitioned_log/partition.h"
#include "core/protocols/partitioned_log/properties.h"
#include "core/protocols/partitioned_log/views.h"

namespace netsplit::partitioned_log {

struct Protocol {
  using Message = partitioned_log::Message;
  using Timer = partitioned_log::Timer;
  using Request = std::variant<Publish>;
  using Node = std::variant<Producer, Partition, Coordinator, Consumer, Tracking>;
  using Params = partitioned_log::Params;
  static constexpr std::string_view name = "partitioned_log";
  static constexpr std::string_view title = "Partitioned log";
  static constexpr std::string_view sentence =
      "Producers append events to partitions, and the members of a consumer group divide the "
      "partitions among themselves.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        choice_parameter<&Params::partition_by>(
            "partition_by",
            "How a producer chooses an event's partition: by the event's key, or round-robin."),
        choice_parameter<&Params::latest_by>(
            "latest_by",
            "Which event determines a parcel's status: the last one applied, in offset order, or "
            "the one with the latest timestamp."),
        choice_parameter<&Params::commit>(
            "commit",
            "When the consumer group commits its offset: on delivery (at most once), after "
            "processing (at least once), or in one transaction with each event's effect (exactly "
            "once)."),
        flag_parameter<&Params::dedupe>("dedupe",
                                        "Idempotent consumer: each event's ID is stored atomically "
                                        "with its effect, and duplicates are skipped."),
        count_parameter<&Params::batch>("batch", 1, 1000,
                                        "Maximum number of events that one fetch returns."),
        time_parameter<&Params::poll_us>(
            "poll", milliseconds(1), minutes(1),
            "How long a consumer waits after an empty fetch before it polls again."),
        time_parameter<&Params::retry_us>(
            "retry", milliseconds(1), minutes(10),
            "How long a producer or consumer waits for a response before it retries."),
        time_parameter<&Params::session_us>(
            "session", milliseconds(4), hours(1),
            "Session timeout: how long the coordinator waits for a consumer's heartbeat before it "
            "reassigns that consumer's partitions."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    return {
        {"once", "At most once: no event is applied twice.", PropertyKind::always, once},
        {"in_order",
         "Per-key ordering: a producer's events for one parcel are applied in the order in which "
         "they were published.",
         PropertyKind::always, in_order},
        {"latest", "Every parcel eventually shows its most recently published status.",
         PropertyKind::finally, latest},
        {"all_applied", "At least once: every published event is eventually applied.",
         PropertyKind::finally, all_applied},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {
        {"repeats", MeterUnit::count,
         "Redeliveries of events that had already been applied, whether or not they were skipped.",
         repeats},
        {"names_kept", MeterUnit::count, "Event IDs stored for deduplication.", names_kept},
        {"fullest_partition", MeterUnit::count, "Number of events in the largest partition.",
         fullest_partition},
    };
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static bool linked(std::string_view a, std::string_view b) {
    if (a == "Producer" || b == "Producer") return a == "Partition" || b == "Partition";
    return (a == "Consumer") != (b == "Consumer");
  }
  static std::string describe(const OperationRecord& record, NodeNames) {
    return "parcel " + std::to_string(record.operation.key) + ": " +
           text_of(static_cast<Status>(record.operation.argument));
  }
  static std::string describe_answer(const OperationRecord& record) {
    return "offset " + std::to_string(record.result);
  }
};

}  // namespace netsplit::partitioned_log
