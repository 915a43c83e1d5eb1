// Every workload of `netsplit test` can fail: with the default options, it finds each defect that
// breaks its contract, and accepts each one that does not.
#include <doctest/doctest.h>

#include <array>
#include <set>
#include <string>

#include "core/base/names.h"
#include "tests/core/model_store.h"

namespace netsplit::maelstrom::broken_nodes_test {
namespace {

using scripted::Defect;

// For each defect, in the order of Defect: "valid", or the start of an anomaly's name.
struct Row {
  const char* workload;
  const char* consistency;
  std::array<const char*, 9> outcomes;
};

constexpr const char* valid = "valid";
constexpr const char* shape = "malformed-response";
constexpr const char* order = "not-linearizable";
constexpr const char* sum = "wrong-sum";
constexpr const char* offset = "inconsistent-offset";
constexpr const char* lists = "incompatible-order";

// clang-format off
constexpr Row rows[] = {
  // loses, invents, duplicates, delays, lies, reorders, stays local, forgets, misshapes
  {"echo", "",
   {"unavailable", "wrong-echo", valid, valid, "unavailable", valid, valid, valid, shape}},
  {"unique-ids", "",
   {"duplicated", valid, valid, "duplicated", valid, valid, "duplicated", "duplicated", shape}},
  {"broadcast", "",
   {"lost", "unexpected", "duplicated", valid, "failed-addition", valid, "lost", "lost", shape}},
  {"g-set", "",
   {"lost", "unexpected", "duplicated", valid, "failed-addition", valid, "lost", "lost", shape}},
  {"g-counter", "",
   {sum, sum, sum, valid, sum, valid, sum, sum, shape}},
  {"pn-counter", "",
   {sum, sum, sum, valid, sum, valid, sum, sum, shape}},
  {"lin-kv", "",
   {order, order, order, order, order, order, order, order, shape}},
  {"kafka", "",
   {offset, "unexpected", "duplicate", offset, "aborted-read", "nonmonotonic-poll", offset, offset,
    shape}},
  {"txn-list-append", "strict-serializable",
   {"G", "garbage-read", "duplicate-elements", "G", "G1a", lists, lists, lists, shape}},
  {"txn-rw-register", "strict-serializable",
   {"G", "garbage-read", "G", "G", "G1a", "internal", "G", "G", shape}},
  // These levels allow a store to ignore writes, as long as it returns only written values.
  {"txn-rw-register", "read-committed",
   {valid, "garbage-read", valid, valid, "G1a", "G1b", valid, valid, shape}},
  {"txn-rw-register", "read-uncommitted",
   {valid, "garbage-read", valid, valid, valid, valid, valid, valid, shape}},
};
// clang-format on

TestOptions options_of(const Row& row) {
  TestOptions options;
  options.workload = row.workload;
  if (*row.consistency != '\0') options.consistency_models = {row.consistency};
  return options;
}

}  // namespace

TEST_CASE("broken nodes: each workload finds the defects that break its contract") {
  std::set<std::string> covered;
  for (const Row& row : rows) {
    covered.insert(row.workload);
    for (std::size_t column = 0; column < row.outcomes.size(); ++column) {
      const auto defect = static_cast<Defect>(column);
      TestOptions options = options_of(row);
      if (defect == Defect::forgets) options.nemesis = {FaultKind::kill};
      for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        const std::string outcome = scripted::outcome_of(
            scripted::run_test(options, seed, scripted::ModelStore(row.workload, defect)).results);
        const std::string run = std::string(row.workload) + " " + row.consistency + " " +
                                std::string(enumerator_name_of(defect)) + ": " + outcome;
        const std::string expected = " " + std::string(row.outcomes[column]);
        CHECK_MESSAGE((" " + outcome).find(expected) != std::string::npos, run, ", seed ", seed);
      }
    }
  }
  CHECK(covered.size() == workloads().size());
}

TEST_CASE("broken nodes: a correct store is valid under every fault, without a warning") {
  for (const Row& row : rows) {
    TestOptions options = options_of(row);
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
      Results results =
          scripted::run_test(options, seed, scripted::ModelStore(row.workload, Defect::none))
              .results;
      std::erase(results.warnings, silent_nodes_warning);  // they share their memory instead
      const std::string run = std::string(row.workload) + " " + row.consistency;
      CHECK_MESSAGE(scripted::outcome_of(results) == valid, run, ", seed ", seed);
      CHECK_MESSAGE(results.warnings.empty(), run, ", seed ", seed, ": ", listed(results.warnings));
      options.nemesis = {FaultKind::partition, FaultKind::pause, FaultKind::kill};
    }
  }
}

}  // namespace netsplit::maelstrom::broken_nodes_test
