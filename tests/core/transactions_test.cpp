// Transactions: the anomalies of the literature by name, and histories of databases that are known
// to keep a level, or to break it.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/history/transactions/isolation_level.h"
#include "core/history/transactions/transaction_judge.h"

namespace netsplit::test::transactions_test {

using namespace netsplit::check;

namespace {

TransactionJudgement judged(const std::string& text) {
  const Result<RecordedHistory> recorded = read_recorded(text, "h.edn");
  REQUIRE_MESSAGE(recorded.ok(), (recorded.ok() ? "" : recorded.error()));
  const Result<TransactionHistory> history = transactions_of(recorded.value());
  REQUIRE_MESSAGE(history.ok(), (history.ok() ? "" : history.error()));
  Result<TransactionJudgement> judgement = judge_transactions(history.value(), "h.edn");
  REQUIRE_MESSAGE(judgement.ok(), (judgement.ok() ? "" : judgement.error()));
  return std::move(judgement).value();
}

bool has(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

std::vector<std::string> names_of(const TransactionJudgement& judgement) {
  std::vector<std::string> names;
  names.reserve(judgement.anomalies.size());
  for (const HistoryFinding& one : judgement.anomalies) names.push_back(one.name);
  return names;
}

// Transactions that all overlap, each by its own process: only what they read and wrote orders
// them. "fail " or "info " before one says how it ended.
std::string at_once(const std::vector<std::string>& transactions) {
  std::string begun, ended;
  for (std::size_t i = 0; i < transactions.size(); ++i) {
    const std::string& one = transactions[i];
    const bool ok = one.starts_with("[");
    const std::string process = "{:process " + std::to_string(i) + ", :f :txn, :value ";
    const std::string value = ok ? one : one.substr(5);
    begun += process + value + ", :type :invoke}\n";
    ended += process + value + ", :type :" + (ok ? "ok" : one.substr(0, 4)) + "}\n";
  }
  return begun + ended;
}

struct Case {
  const char* name;
  std::vector<std::string> transactions;
  const char* weakest;  // excluded level
};

}  // namespace

TEST_CASE("transactions: each anomaly is named, and excludes the levels that it should") {
  const std::vector<Case> cases{
      {"G0",
       {"[[:append x 1] [:append y 1]]", "[[:append x 2] [:append y 2]]", "[[:r x [1 2]]]",
        "[[:r y [2 1]]]"},
       "read-uncommitted"},
      // Each transaction saw the other overwrite its write.
      {"G0", {"[[:w x 1] [:r x 2] [:w x 3]]", "[[:w x 2] [:r x 3]]"}, "read-uncommitted"},
      // Elle's wfr-keys: each transaction read the other's write and overwrote it.
      {"G0", {"[[:w x 1] [:r y 1] [:w y 2]]", "[[:w y 1] [:r x 1] [:w x 2]]"}, "read-uncommitted"},
      {"duplicate-elements",
       {"[[:append x 1] [:append x 2] [:append x 3]]", "[[:r x [1 2 3]]]", "[[:r x [1 1]]]"},
       "read-uncommitted"},
      {"garbage-read", {"[[:append x 1]]", "[[:r x 1]]"}, "read-uncommitted"},
      {"future-read", {"[[:r x 1] [:w x 1]]"}, "read-committed"},
      {"G1a", {"fail [[:append x 1]]", "[[:r x [1]]]"}, "read-committed"},
      {"G1a", {"fail [[:w x 1]]", "[[:r x 1]]"}, "read-committed"},
      {"G1b", {"[[:append x 1] [:append x 2]]", "[[:r x [1]]]"}, "read-committed"},
      {"G1b", {"[[:w x 1] [:w x 2]]", "[[:r x 1]]"}, "read-committed"},
      {"G1c", {"[[:append x 1] [:r y [1]]]", "[[:append y 1] [:r x [1]]]"}, "read-committed"},
      {"G1c", {"[[:w x 1] [:r y 1]]", "[[:w y 1] [:r x 1]]"}, "read-committed"},
      {"G-single",
       {"[[:append x 1] [:append y 1]]", "[[:r x [1]] [:r y []]]", "[[:r y [1]]]"},
       "consistent-view"},
      {"G-single", {"[[:w x 1] [:w y 1]]", "[[:r x 1] [:r y nil]]"}, "consistent-view"},
      // Elle's wfr-keys: who read 1 and wrote 2 replaced it, though nobody wrote the 1.
      {"G-single", {"[[:r y 1] [:w x 1] [:w y 2]]", "[[:r x 1] [:r y 1]]"}, "consistent-view"},
      // A long fork: two readers disagree about which of two appends came first.
      {"G-nonadjacent",
       {"[[:append x 1]]", "[[:append y 1]]", "[[:r x [1]] [:r y []]]", "[[:r x []] [:r y [1]]]"},
       "snapshot-isolation"},
      // Write skew.
      {"G2-item",
       {"[[:r x []] [:append y 1]]", "[[:r y []] [:append x 1]]", "[[:r x [1]] [:r y [1]]]"},
       "repeatable-read"},
      {"lost-update",
       {"[[:r x []] [:append x 1]]", "[[:r x []] [:append x 2]]", "[[:r x [1 2]]]"},
       "cursor-stability"},
      {"lost-update",
       {"[[:w x 1]]", "[[:r x 1] [:w x 2]]", "[[:r x 1] [:w x 3]]"},
       "cursor-stability"},
      {"incompatible-order",
       {"[[:append x 1]]", "[[:append x 2]]", "[[:r x [1 2]]]", "[[:r x [2]]]"},
       "read-committed"},
      {"duplicate-elements", {"[[:append x 1]]", "[[:r x [1 1]]]"}, "read-uncommitted"},
      {"garbage-read", {"[[:append x 1]]", "[[:r x [1 7]]]"}, "read-uncommitted"},
      {"dirty-update",
       {"fail [[:append x 1]]", "[[:append x 2]]", "[[:r x [1 2]]]"},
       "read-committed"},
      {"internal", {"[[:append x 1] [:r x []]]"}, "read-atomic"},
      {"internal", {"[[:w x 1] [:r x 2]]", "[[:w x 2]]"}, "read-atomic"},
      {"future-read", {"[[:r x [1]] [:append x 1]]"}, "read-committed"}};
  for (const Case& one : cases) {
    INFO(one.name << " of " << one.transactions.front());
    const TransactionJudgement judgement = judged(at_once(one.transactions));
    CHECK(has(names_of(judgement), one.name));
    const std::vector<std::string> weakest = weakest_levels(excluded_levels({one.name}));
    REQUIRE(!weakest.empty());
    CHECK(weakest.front() == one.weakest);
    CHECK(has(judgement.excluded, one.weakest));
    CHECK(has(judgement.excluded, "strict-serializable"));
    for (const HistoryFinding& anomaly : judgement.anomalies) CHECK(!anomaly.steps.empty());
  }
  CHECK(judged(at_once({"[[:append x 1] [:r y []]]", "[[:append y 1] [:r x [1]]]",
                        "info [[:append x 2]]"}))
            .anomalies.empty());
}

TEST_CASE("transactions: what is over comes before what begins, and a client before itself") {
  const std::string begins =
      "{:process 0, :type :invoke, :f :txn, :value [[:w :x 1]]}\n"
      "{:process 0, :type :ok, :f :txn, :value [[:w :x 1]]}\n";
  const auto reads = [](const std::string& process) {
    return "{:process " + process + ", :type :invoke, :f :txn, :value [[:r :x nil]]}\n" +
           "{:process " + process + ", :type :ok, :f :txn, :value [[:r :x nil]]}\n";
  };
  const TransactionJudgement other = judged(begins + reads("1"));
  CHECK(names_of(other) == std::vector<std::string>{"G-single-realtime"});
  CHECK(other.excluded ==
        std::vector<std::string>{"strong-snapshot-isolation", "strict-serializable"});
  const TransactionJudgement same = judged(begins + reads("0"));
  CHECK(has(names_of(same), "G-single-process"));
  CHECK(has(same.excluded, "strong-session-snapshot-isolation"));
  CHECK_FALSE(has(same.excluded, "serializable"));
  // A register's old value is one when a later write was over.
  const TransactionJudgement stale =
      judged(begins +
             "{:process 2, :type :invoke, :f :txn, :value [[:w :x 2]]}\n"
             "{:process 2, :type :ok, :f :txn, :value [[:w :x 2]]}\n"
             "{:process 3, :type :invoke, :f :txn, :value [[:r :x nil]]}\n"
             "{:process 3, :type :ok, :f :txn, :value [[:r :x 1]]}\n");
  CHECK(has(names_of(stale), "G-single-realtime"));
  CHECK_FALSE(has(stale.excluded, "serializable"));
}

// The history of section 3 of Elle's paper, as elle-cli has it (Apache-2.0): a client does not see
// its own append of 8.
TEST_CASE("transactions: the example of Elle's paper") {
  const TransactionJudgement judgement = judged(
      "{:index 2 :process 1 :type :invoke, :value [[:append 255 8] [:r 253 nil]]}\n"
      "{:index 3 :process 1 :type :ok,     :value [[:append 255 8] [:r 253 [1 3 4]]]}\n"
      "{:index 4 :process 1 :type :invoke, :value [[:append 256 4] [:r 255 nil]]}\n"
      "{:index 5 :process 1 :type :ok,     :value [[:append 256 4] [:r 255 [2 3 4 5 8]]]}\n"
      "{:index 6 :process 1 :type :invoke, :value [[:append 250 10] [:r 255 nil]]}\n"
      "{:index 7 :process 1 :type :ok      :value [[:append 250 10] [:r 255 [2 3 4 5]]]}\n");
  const auto at = std::find_if(judgement.anomalies.begin(), judgement.anomalies.end(),
                               [](const auto& one) { return one.name == "G-single-process"; });
  REQUIRE(at != judgement.anomalies.end());
  CHECK(at->lines.size() >= 2);
  CHECK(at->steps.back().english().find("same process") != std::string::npos);
}

namespace {

// A database of lists. `stale`: transactions that only read see an old state. `snapshots`: others
// read the state of when they began, and fail when someone else has changed what they change.
struct Simulated {
  bool lists = true;
  bool snapshots = false;
  bool stale = false;
};

std::string simulate(const Simulated& kind, std::uint32_t seed) {
  using State = std::map<std::uint32_t, std::vector<std::int64_t>>;
  struct Client {
    int stage = 0;  // idle, asked, begun, done
    std::vector<std::pair<bool, std::uint32_t>> parts;
    std::string asked, answered, type;
    std::size_t snapshot = 0;
  };
  Rng rng(seed, 3, 0);
  std::vector<State> states(1);
  std::vector<Client> clients(4);
  std::int64_t next = 1;
  std::string text;
  const auto line = [&](std::size_t i, const std::string& type, const std::string& value) {
    text += "{:process " + std::to_string(i) + ", :type :" + type + ", :f :txn, :value [" + value +
            "]}\n";
  };
  for (int step = 0; step < 400; ++step) {
    const std::size_t i = rng.below(4);
    Client& one = clients[i];
    if (one.stage == 0) {
      one.parts.clear();
      const bool reads_only = rng.below(3) == 0;
      // One draw a statement: compilers differ in which argument comes first.
      const std::uint32_t parts = 1 + rng.below(3);
      for (std::uint32_t part = 0; part < parts; ++part) {
        const bool writes = !reads_only && rng.below(2) == 0;
        one.parts.emplace_back(writes, rng.below(3));
      }
      one.asked.clear();
      for (const auto& [writes, key] : one.parts) {
        one.asked += "[:" +
                     std::string(!writes      ? "r"
                                 : kind.lists ? "append"
                                              : "w") +
                     " " + std::to_string(key) + " " + (writes ? std::to_string(next++) : "nil") +
                     "]";
      }
      line(i, "invoke", one.asked);
      one.stage = 1;
    } else if (one.stage == 1) {
      one.snapshot = states.size() - 1;
      one.stage = 2;
    } else if (one.stage == 2) {
      const bool reads_only = std::none_of(one.parts.begin(), one.parts.end(),
                                           [](const auto& part) { return part.first; });
      std::size_t seen = kind.snapshots ? one.snapshot : states.size() - 1;
      if (kind.stale && reads_only) seen -= std::min<std::size_t>(seen, rng.below(4));
      State own = states[seen];
      State now = states.back();
      bool conflict = false;
      one.answered.clear();
      std::size_t at = 0;
      for (const auto& [writes, key] : one.parts) {
        at = one.asked.find('[', at) + 1;
        if (writes) {
          const std::int64_t value =
              std::stoll(one.asked.substr(one.asked.rfind(' ', one.asked.find(']', at)) + 1));
          if (states[seen][key] != states.back()[key]) conflict = true;
          if (!kind.lists) own[key].clear(), now[key].clear();
          own[key].push_back(value);
          now[key].push_back(value);
          one.answered += "[" + one.asked.substr(at, one.asked.find(']', at) - at + 1);
        } else {
          std::string value;
          for (const std::int64_t element : own[key]) value += std::to_string(element) + " ";
          one.answered += "[:r " + std::to_string(key) + " " +
                          (kind.lists      ? "[" + value + "]"
                           : value.empty() ? "nil"
                                           : value) +
                          "]";
        }
      }
      one.type = conflict ? "fail" : "ok";
      if (!conflict && !reads_only) states.push_back(now);
      one.stage = 3;
    } else {
      line(i, one.type, one.type == "ok" ? one.answered : one.asked);
      one.stage = 0;
    }
  }
  return text;
}

}  // namespace

TEST_CASE("transactions: no level is excluded that a database keeps, and others are found out") {
  for (const bool lists : {true, false}) {
    int skewed = 0;
    int late = 0;
    for (std::uint32_t seed = 1; seed <= 60; ++seed) {
      INFO("lists " << lists << ", seed " << seed);
      CHECK(names_of(judged(simulate({lists, false, false}, seed))).empty());
      const std::vector<std::string> snapshots =
          judged(simulate({lists, true, false}, seed)).excluded;
      CHECK_FALSE(has(snapshots, "strong-snapshot-isolation"));
      skewed += has(snapshots, "serializable") ? 1 : 0;
      const std::vector<std::string> stale = judged(simulate({lists, false, true}, seed)).excluded;
      CHECK_FALSE(has(stale, "serializable"));
      late += has(stale, "strict-serializable") ? 1 : 0;
    }
    CHECK(skewed > (lists ? 10 : 1));
    CHECK(late > 40);
  }
}

namespace {

struct MicroOperation {
  bool writes;
  std::uint32_t key;
  std::int64_t value;  // 0 is nil
};

struct SmallTransaction {
  std::uint32_t process = 0;
  bool is_certain = true;
  std::size_t invoked = 0;
  std::size_t completed = 0;
  std::vector<MicroOperation> parts;
};

std::string edn_of(const std::vector<SmallTransaction>& transactions) {
  std::map<std::size_t, std::string> lines;
  for (const SmallTransaction& one : transactions) {
    std::string rest = " :process " + std::to_string(one.process) + " :f :txn :value [";
    for (const MicroOperation& part : one.parts) {
      rest += (part.writes ? "[:w " : "[:r ") + std::to_string(part.key) + " " +
              (part.value == 0 ? "nil" : std::to_string(part.value)) + "]";
    }
    lines[one.invoked] = "{:type :invoke" + rest + "]}\n";
    lines[one.completed] = (one.is_certain ? "{:type :ok" : "{:type :info") + rest + "]}\n";
  }
  std::string text;
  for (const auto& [time, line] : lines) text += line;
  return text;
}

// Five transactions of three processes. A read returns nil or any value written to its key.
std::vector<SmallTransaction> small_history(std::uint32_t seed, std::uint32_t keys,
                                            std::uint32_t parts_max) {
  Rng rng(seed, 4, keys);
  std::vector<SmallTransaction> all;
  std::vector<std::vector<std::int64_t>> values(keys, {0});
  std::map<std::uint32_t, std::size_t> pending;
  for (std::size_t time = 0; all.size() < 5 || !pending.empty(); ++time) {
    const std::uint32_t process = rng.below(3);
    if (pending.contains(process)) {
      all[pending.extract(process).mapped()].completed = time;
    } else if (all.size() < 5) {
      pending[process] = all.size();
      all.push_back({process, rng.below(10) > 0, time, 0, {}});
      for (std::uint32_t left = 1 + rng.below(parts_max); left > 0; --left) {
        const std::uint32_t key = rng.below(keys);
        const bool writes = rng.below(2) == 0;
        if (writes) values[key].push_back(std::ssize(values[key]));
        all.back().parts.push_back({writes, key, values[key].back()});
      }
    }
  }
  for (SmallTransaction& one : all) {
    for (MicroOperation& part : one.parts) {
      if (!part.writes && rng.below(2) == 0)
        part.value = rng.below(static_cast<std::uint32_t>(values[part.key].size()));
    }
  }
  return all;
}

// Tries every order. An indeterminate transaction that did not commit is as good as the last one.
bool has_serial_order(const std::vector<SmallTransaction>& all, const std::string& level) {
  const auto must_precede = [&](const SmallTransaction& a, const SmallTransaction& b) {
    return a.is_certain && a.completed < b.invoked && level != "serializable" &&
           (level == "strict-serializable" || a.process == b.process);
  };
  std::vector<std::size_t> order(all.size());
  std::iota(order.begin(), order.end(), 0);
  do {
    std::map<std::uint32_t, std::int64_t> state;
    bool fits = true;
    for (std::size_t i = 0; fits && i < order.size(); ++i) {
      const SmallTransaction& one = all[order[i]];
      for (std::size_t j = 0; j < i; ++j) fits = fits && !must_precede(one, all[order[j]]);
      for (const MicroOperation& part : one.parts) {
        if (part.writes) state[part.key] = part.value;
        fits = fits && (!one.is_certain || state[part.key] == part.value);
      }
    }
    if (fits) return true;
  } while (std::next_permutation(order.begin(), order.end()));
  return false;
}

}  // namespace

TEST_CASE("transactions: small register histories agree with a search over every order") {
  for (const char* level : {"serializable", "strong-session-serializable", "strict-serializable"}) {
    for (const std::uint32_t size : {1U, 2U}) {
      int invalid = 0;
      int found = 0;
      for (std::uint32_t seed = 1; seed <= 600; ++seed) {
        const std::vector<SmallTransaction> history = small_history(seed, size, size * 2 - 1);
        const std::string text = edn_of(history);
        INFO(level << "\n" << text);
        const bool is_excluded = has(judged(text).excluded, level);
        const bool is_valid = has_serial_order(history, level);
        // The checker is exact for single operations on one key, and otherwise never too strict.
        if (size == 1 || is_valid) REQUIRE(is_excluded == !is_valid);
        invalid += is_valid ? 0 : 1;
        found += is_excluded ? 1 : 0;
      }
      INFO(level << ": found " << found << " of " << invalid);
      CHECK(found * 100 >= invalid * 97);
    }
  }
}

// Each of three replicas runs whole transactions locally and replicates them late. With `skewed`
// clocks, a replica may discard a write in favour of a version that the transaction has just read.
TEST_CASE("transactions: last-writer-wins replicas are read committed, even with skewed clocks") {
  int unserializable = 0;
  for (std::uint32_t seed = 1; seed <= 100; ++seed) {
    const bool skewed = seed % 2 == 0;
    Rng rng(seed, 5, 0);
    using Version = std::pair<std::size_t, std::int64_t>;  // timestamp and value
    std::vector<std::map<std::uint32_t, Version>> replicas(3);
    std::vector<SmallTransaction> all;
    std::int64_t next = 0;
    for (std::size_t time = 1; time <= 60; ++time) {
      const std::uint32_t node = rng.below(3);
      auto& replica = replicas[node];
      for (const auto& [key, version] : std::map(replicas[rng.below(3)]))
        replica[key] = std::max(replica[key], version);
      const std::size_t timestamp = (time + (skewed ? node * 5 : 0)) * 3 + node;
      all.push_back({node, true, time * 2, time * 2 + 1, {}});
      for (int i = 0; i < 4; ++i) {
        const std::uint32_t key = rng.below(2);
        const bool writes = rng.below(2) == 0;
        if (writes) replica[key] = std::max(replica[key], Version{timestamp, ++next});
        all.back().parts.push_back({writes, key, writes ? next : replica[key].second});
      }
    }
    INFO("seed " << seed);
    const TransactionJudgement judgement = judged(edn_of(all));
    CHECK_FALSE(has(judgement.excluded, "strong-read-committed"));
    unserializable += has(judgement.excluded, "serializable") ? 1 : 0;
  }
  CHECK(unserializable > 50);
}

TEST_CASE("transactions: a session orders the versions of a register") {
  const auto sequential = [](const std::vector<std::pair<std::uint32_t, MicroOperation>>& steps) {
    std::vector<SmallTransaction> all;
    all.reserve(steps.size());
    for (const auto& [process, part] : steps)
      all.push_back({process, true, all.size() * 2, all.size() * 2 + 1, {part}});
    return weakest_levels(judged(edn_of(all)).excluded);
  };
  const auto write = [](std::int64_t value) { return MicroOperation{true, 0, value}; };
  const auto read = [](std::int64_t value) { return MicroOperation{false, 0, value}; };
  const std::vector<std::string> session{"strong-session-snapshot-isolation"};
  CHECK(sequential({{0, write(1)}, {0, write(2)}, {0, read(1)}}) == session);
  CHECK(sequential({{0, write(1)}, {0, write(2)}, {1, read(2)}, {1, read(1)}}) == session);
  CHECK(sequential({{0, write(1)}, {1, read(1)}, {1, write(2)}, {1, read(1)}}) == session);
  CHECK(sequential({{0, write(1)}, {0, read(0)}}) == session);
  CHECK(sequential({{0, write(1)}, {0, write(2)}, {1, read(1)}}) ==
        std::vector<std::string>{"strong-snapshot-isolation"});
}

TEST_CASE("transactions: levels have Elle's other names too") {
  CHECK(isolation_level_named("PL-2") == "read-committed");
  CHECK(isolation_level_named("strong-serializable") == "strict-serializable");
  CHECK(isolation_level_named("strong-session-read-committed") == "strong-session-read-committed");
  CHECK(!isolation_level_named("serialisable"));
  CHECK(substitute_level("PL-3").empty());
  CHECK(substitute_level("PL-FCV") == "consistent-view");
  CHECK(substitute_level("prefix") == "read-atomic");
}

TEST_CASE("transactions: levels know which others they contain") {
  CHECK(excluded_levels({}).empty());
  CHECK(excluded_levels({"G0"}) == isolation_levels());
  CHECK(weakest_levels(excluded_levels({"G0"})) == std::vector<std::string>{"read-uncommitted"});
  CHECK(weakest_levels(excluded_levels({"G2-item"})) ==
        std::vector<std::string>{"repeatable-read"});
}

}  // namespace netsplit::test::transactions_test
