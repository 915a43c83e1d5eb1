// The verdict on a run and its statistics.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/programs/maelstrom/journal.h"
#include "core/programs/maelstrom/set_statistics.h"

namespace netsplit::maelstrom {

enum class Validity : std::uint8_t { valid, invalid, unknown };

struct Anomaly {
  enum class Check : std::uint8_t { program, workload, availability, stats };
  Check check{};
  std::string name;  // "lost", "G1c"
  std::string sentence;
  std::vector<std::string> details;
  std::vector<std::size_t> operations;  // that show it
  std::vector<std::size_t> messages;    // that explain it
};

struct OperationCounts {
  std::int64_t count = 0, ok = 0, fail = 0, info = 0;
};

struct MessageCounts {
  std::int64_t sent = 0, received = 0;
};

inline constexpr std::string_view silent_nodes_warning =
    "The nodes sent no message to each other or to a service, so the test did not cover "
    "replication.";

struct Results {
  Validity validity = Validity::valid;
  std::vector<Anomaly> anomalies;  // the most telling first
  std::string why_unknown;
  std::vector<std::string> warnings;     // what a reader must know to rely on the verdict
  std::vector<std::string> failed_keys;  // of lin-kv: those that are not linearizable
  OperationCounts operations;
  std::map<std::string, OperationCounts> by_function;
  MessageCounts client_messages, server_messages;
  std::optional<SetStatistics> set;

  const Anomaly* find(const std::string& name) const;
  void warn(const std::string& warning);  // ignores a repetition
};

Results results_of(const Journal& journal, const TestOptions& options);

// Maelstrom's results.edn.
std::string results_edn(const Results& results, const Journal& journal, const TestOptions& options);

// A quotient with up to this many decimals: "12.5". The quotient of 0 and 0 is 0.
std::string ratio_text(std::int64_t dividend, std::int64_t divisor, std::int32_t decimals);

}  // namespace netsplit::maelstrom
