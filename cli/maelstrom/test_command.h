// `netsplit test`: tests a program that speaks Maelstrom's protocol.
#pragma once

#include <string>
#include <vector>

namespace netsplit::cli {

// Maelstrom's exit statuses, which differ from those of the other commands.
enum TestStatus : int {
  test_valid = 0,
  test_invalid = 1,
  test_unknown = 2,
  test_bad_input = 254,
  test_crashed = 255,
};

// The options as they were given; empty if they were not.
struct TestWords {
  std::string bin, workload, node_count, nodes, nodes_file, concurrency, time_limit, rate, latency,
      latency_dist;
  std::string nemesis, nemesis_interval, topology, availability, consistency_models;
  std::string key_count, max_txn_length, max_writes_per_key;
  std::string seed, test_count, threads, shrink_time, store;
  bool real_time = false, log_stderr = false, log_net_send = false, log_net_recv = false;
  std::vector<std::string> node, arguments;
};

// The long options, without their dashes.
std::vector<std::string> test_option_names();
int test(const TestWords& words);

}  // namespace netsplit::cli
