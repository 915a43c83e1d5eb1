// A test's options, and the plan that a seed makes of them: which client invokes which operation
// when, and which faults occur. Shrinking removes parts of a plan and runs it again.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/programs/maelstrom/json.h"
#include "core/run/latency.h"

namespace netsplit::maelstrom {

enum class FaultKind : std::uint8_t { partition, one_way, loss, duplicate, pause, kill, clock };

// The names that --nemesis takes, in the order of FaultKind.
const std::vector<std::string>& fault_names();
const std::vector<std::string>& topology_names();

// The independent random streams of one seed.
enum Stream : std::uint32_t { operation_stream, fault_stream, node_stream, service_stream };

struct TestOptions {
  std::string workload = "lin-kv";
  std::vector<std::string> nodes{"n1", "n2", "n3", "n4", "n5"};
  std::int32_t concurrency = 5;  // clients; client i talks to node i modulo the number of nodes
  Time time_limit_us = seconds(60);
  Time interval_us = milliseconds(200);  // between operations, on average; never_us for none
  Time latency_us = 0;                   // the mean
  LatencyModel latency_model = LatencyModel::fixed;
  std::vector<FaultKind> nemesis;
  Time nemesis_interval_us = seconds(10);
  std::string topology = "grid";
  std::optional<std::int64_t> availability_ppm;
  std::vector<std::string> consistency_models{"strict-serializable"};
  std::int32_t key_count = 10;
  std::int32_t max_txn_length = 4;
  std::int64_t max_writes_per_key = 16;
};

// An operation as the history shows its invocation.
struct Invocation {
  std::string function;
  Value value;
  bool final = false;
};

// Times in a plan count from the end of the nodes' initialization.
struct PlannedOperation {
  Time at_us = 0;
  std::int32_t client = 0;  // if it is busy, another client takes the operation
  Invocation invocation;
};

struct Cut {
  std::vector<std::int32_t> from, to;
  bool one_way = false;
};

struct PlannedFault {
  FaultKind kind{};
  Time from_us = 0, until_us = 0;
  std::vector<Cut> cuts;    // of a partition, also a one-way partition
  std::int32_t node = 0;    // that is paused or killed, or whose clock jumps
  std::int64_t amount = 0;  // a probability in ppm, or the jump of the clock in microseconds
};

struct Plan {
  std::uint64_t seed = 0;
  Time time_limit_us = 0;
  std::vector<PlannedOperation> operations;  // by time
  std::vector<PlannedFault> faults;          // by start; they end by the time limit
  bool is_replay = false;  // it comes from a run, so its operations are not adapted again
};

// Requires: the options name a known workload.
Plan make_plan(const TestOptions& options, std::uint64_t seed);

// "partition between {n0, n1} and n2", "crash of n3"
std::string fault_text(const PlannedFault& fault, const std::vector<std::string>& nodes);

// The neighbours of each node. Requires: `name` is one of topology_names().
std::vector<std::vector<std::int32_t>> make_topology(const std::string& name, std::int32_t count);

}  // namespace netsplit::maelstrom
