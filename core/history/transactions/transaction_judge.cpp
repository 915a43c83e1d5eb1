#include "core/history/transactions/transaction_judge.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/lists.h"
#include "core/history/transactions/dependencies.h"
#include "core/history/transactions/isolation_level.h"
#include "core/history/transactions/read_anomalies.h"
#include "core/history/transactions/snapshot_anomalies.h"

namespace netsplit::check {
namespace {

// A history that is full of cycles is not searched for the finest name of each.
constexpr std::uint64_t steps_max = 200'000'000;

class CycleJudge {
 public:
  CycleJudge(const TransactionHistory& history, const WriteTable& writes,
             const DependencyGraph& graph, TransactionJudgement& judgement)
      : history_(history), writes_(writes), graph_(graph), judgement_(judgement) {}

  void search_cycles(Dependencies extra, const char* suffix);
  void search_overwrites();

 private:
  void report_cycle(const char* name, const char* suffix, const std::vector<DependencyEdge>& cycle,
                    std::uint64_t count);
  Phrase reason(const DependencyEdge& edge, std::int32_t last_part, std::int32_t from,
                std::int32_t to, const std::vector<std::string>& names) const;

  const TransactionHistory& history_;
  const WriteTable& writes_;
  const DependencyGraph& graph_;
  TransactionJudgement& judgement_;
};

Phrase CycleJudge::reason(const DependencyEdge& edge, std::int32_t last_part, std::int32_t from,
                          std::int32_t to, const std::vector<std::string>& names) const {
  const std::string& a = names[static_cast<std::size_t>(from)];
  const std::string& b = names[static_cast<std::size_t>(to)];
  const auto value = [&](std::int32_t i) { return history_.name_of(history_.part(i).value); };
  const auto key = [&](std::int32_t i) { return history_.key_name(history_.part(i).key); };
  const auto precedes = [&](Phrase dependency, Phrase evidence) {
    return phrase("{} precedes {} ({}): {}", {a, b, std::move(dependency), std::move(evidence)});
  };
  const auto session = [&] {
    const Transaction& later = history_.transaction(writes_.transaction_of(last_part));
    const std::vector<Phrase> arguments{a, key(last_part), value(last_part),
                                        phrase("line {}", {later.line})};
    if (edge.kind == read_write_session) {
      return phrase(
          "One process read or wrote the value that {} read from key {}, and later the value {} "
          "({}).",
          arguments);
    }
    return phrase("One process read or wrote {}'s version of key {}, and later the value {} ({}).",
                  arguments);
  };
  switch (edge.kind) {
    case write_write: {
      const std::vector<Phrase> arguments{b, value(last_part), key(last_part), a};
      return precedes(phrase("write-write dependency"),
                      history_.lists
                          ? phrase("{} appended {} to key {} after {}'s append.", arguments)
                          : phrase("{} wrote {} to key {} after reading {}'s write.", arguments));
    }
    case overwritten:
      return precedes(phrase("write-write dependency"),
                      phrase("{} wrote key {} and then read {}, which {} wrote.",
                             {a, key(edge.part), value(edge.part), b}));
    case write_write_session:
      return precedes(phrase("write-write dependency"), session());
    case write_read:
      return precedes(phrase("write-read dependency"),
                      history_.lists
                          ? phrase("{} observed {}'s append to key {}.", {b, a, key(edge.part)})
                          : phrase("{} observed {}'s write to key {}.", {b, a, key(edge.part)}));
    case read_write:
    case read_write_session:
    case read_write_late: {
      const std::vector<Phrase> arguments{a, key(edge.part), b, value(last_part)};
      Phrase evidence =
          history_.lists
              ? phrase("{} read key {} and did not observe {}'s append of {}.", arguments)
              : phrase("{} read key {} and did not observe {}'s write of {}.", arguments);
      if (edge.kind == read_write_late)
        evidence += " " + phrase("In real time, that write follows the version that {} read.", {a});
      if (edge.kind == read_write_session) evidence += " " + session();
      return precedes(phrase("read-write anti-dependency"), std::move(evidence));
    }
    case same_process:
      return precedes(phrase("process order"),
                      phrase("the same process executed {} before {}.", {a, b}));
    default:
      return precedes(phrase("real-time order"),
                      phrase("{} completed before {} was invoked.", {a, b}));
  }
}

void CycleJudge::report_cycle(const char* name, const char* suffix,
                              const std::vector<DependencyEdge>& cycle, std::uint64_t count) {
  // Edges that go on belong to the one that led there; a client's own order needs no steps between.
  struct Step {
    DependencyEdge edge;
    std::int32_t last_part;
  };
  std::vector<Step> steps;
  for (const DependencyEdge& edge : cycle) {
    if (edge.kind == on) {
      steps.back().last_part = edge.part;
    } else if (steps.empty() || edge.kind != same_process ||
               steps.back().edge.kind != same_process) {
      steps.push_back({edge, edge.part});
    }
  }
  HistoryFinding made;
  made.name = std::string(name) + suffix;
  made.count = count;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    names.push_back("T" + std::to_string(i + 1));
    made.steps.push_back(names.back() + " = " + history_.named(steps[i].edge.from));
    made.lines.push_back(history_.transaction(steps[i].edge.from).line);
  }
  for (std::size_t i = 0; i < steps.size(); ++i) {
    made.steps.push_back(reason(steps[i].edge, steps[i].last_part, static_cast<std::int32_t>(i),
                                static_cast<std::int32_t>((i + 1) % steps.size()), names));
  }
  made.sentence = phrase("These transactions form a dependency cycle: each must precede the next.");
  judgement_.anomalies.push_back(std::move(made));
}

// Dirty writes to registers: each transaction of a cycle saw the next one overwrite its write.
// These edges are not combined with others. A last-writer-wins store may discard a write in favour
// of a version that the transaction has already read, and such a store has no write cycle.
void CycleJudge::search_overwrites() {
  if (find_named(judgement_.anomalies, "G0") != nullptr) return;
  const std::vector<std::int32_t> components = graph_.components(overwritten);
  CycleSearch search(graph_);
  std::vector<bool> counted(components.size(), false);
  std::vector<DependencyEdge> shortest;
  std::uint64_t count = 0;
  for (const DependencyEdge& edge : graph_.edges()) {
    const std::int32_t component = components[static_cast<std::size_t>(edge.from)];
    if (edge.kind != overwritten || component != components[static_cast<std::size_t>(edge.to)])
      continue;
    if (!counted[static_cast<std::size_t>(component)]) ++count;
    counted[static_cast<std::size_t>(component)] = true;
    if (shortest.size() == 2 || search.steps() > steps_max / 100) continue;
    std::vector<DependencyEdge> cycle = search.through(edge, overwritten, false, components);
    if (shortest.empty() || cycle.size() < shortest.size()) shortest = std::move(cycle);
  }
  if (count > 0) report_cycle("G0", "", shortest, count);
}

// Cycles that need these extra edges, or none.
void CycleJudge::search_cycles(Dependencies extra, const char* suffix) {
  struct Kind {
    const char* name;
    Dependency first;
    Dependencies rest;
    bool apart;
  };
  // Version orders that are inferred from sessions or real time hold only under snapshot isolation
  // and stronger levels, so they take no part in G0 and G1c.
  const int session = extra == 0 ? 0 : write_write_session | read_write_session;
  const int inferred = session | (extra == real_time ? read_write_late : 0);
  const int replaces = read_write | (inferred & anti_dependencies);
  const int flows = write_write | write_read | (inferred & write_write_session);
  const int novel = extra | (extra == real_time ? int{read_write_late} : session);
  const auto with = [&](int kinds) { return static_cast<Dependencies>(kinds | extra); };
  const std::array<Kind, 6> kinds{{{"G0", write_write, with(write_write), false},
                                   {"G1c", write_read, with(write_write | write_read), false},
                                   {"G-single", read_write, with(flows), false},
                                   {"cyclic-versions", write_write_session, with(flows), false},
                                   {"G-nonadjacent", read_write, with(flows | replaces), true},
                                   {"G2-item", read_write, with(flows | replaces), false}}};
  const auto transactions = static_cast<std::int32_t>(history_.transactions.size());
  const std::vector<std::int32_t> all = graph_.components(with(flows | replaces | on));
  std::vector<std::int32_t> sizes(static_cast<std::size_t>(graph_.size()), 0);
  for (std::int32_t i = 0; i < transactions; ++i)
    ++sizes[static_cast<std::size_t>(all[static_cast<std::size_t>(i)])];
  if (std::none_of(sizes.begin(), sizes.end(), [](std::int32_t size) { return size > 1; })) return;
  CycleSearch search(graph_);
  // Each component gets the worst name that one of its cycles has.
  std::vector<bool> named(sizes.size(), false);
  for (const Kind& kind : kinds) {
    if (kind.first == write_write_session && extra == 0) continue;
    std::vector<DependencyEdge> shortest;
    std::uint64_t count = 0;
    // Where no version is replaced, an edge within a component is surely on a cycle.
    const bool is_sure = kind.first != read_write;
    const std::vector<std::int32_t> own =
        is_sure ? graph_.components(kind.first | kind.rest | on) : all;
    for (const DependencyEdge& edge : graph_.edges()) {
      const bool is_first =
          edge.kind == kind.first || (kind.first == read_write && (edge.kind & replaces) != 0);
      if (!is_first || edge.from >= transactions) continue;
      const auto component = static_cast<std::size_t>(all[static_cast<std::size_t>(edge.from)]);
      if (sizes[component] < 2 || named[component]) continue;
      if (own[static_cast<std::size_t>(edge.to)] != own[static_cast<std::size_t>(edge.from)])
        continue;
      const bool is_last = &kind == &kinds.back();  // any cycle will do
      if (search.steps() > steps_max && !is_sure && !is_last) break;
      std::vector<DependencyEdge> cycle = search.through(edge, kind.rest, kind.apart, own);
      if (cycle.empty()) continue;
      // Without an extra edge it was found before.
      const bool uses_extra = std::any_of(cycle.begin(), cycle.end(),
                                          [&](const auto& one) { return (one.kind & novel) != 0; });
      named[component] = true;
      if (extra != 0 && !uses_extra) continue;
      ++count;
      if (shortest.empty() || cycle.size() < shortest.size()) shortest = std::move(cycle);
    }
    if (count > 0) report_cycle(kind.name, suffix, shortest, count);
  }
  if (search.steps() > steps_max) {
    judgement_.notes.push_back(phrase(
        "There were too many cycles to classify them all, so more models may be ruled out."));
  }
}

bool has_foreign_read(const TransactionHistory& history, const WriteTable& writes) {
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history.parts.size()); ++i) {
    const TransactionPart& read = history.part(i);
    const auto is_foreign = [&](ValueCode value) {
      const std::int32_t write = writes.find(read.key, value);
      return write >= 0 && writes.transaction_of(write) != writes.transaction_of(i);
    };
    if (!read.writes &&
        (is_foreign(read.value) ||
         std::any_of(history.list(read), history.list(read) + read.count, is_foreign)))
      return true;
  }
  return false;
}

}  // namespace

Result<TransactionJudgement> judge_transactions(const TransactionHistory& history,
                                                const std::string& where) {
  const WriteTable writes(history);
  if (writes.repeated() >= 0) {
    const auto line = [&](std::int32_t part) {
      return history.transactions[static_cast<std::size_t>(writes.transaction_of(part))].line;
    };
    const TransactionPart& part = history.parts[static_cast<std::size_t>(writes.repeated())];
    return fault_at(where, line(writes.repeated()),
                    history.name_of(part.value) + " is written to key " +
                        history.keys[static_cast<std::size_t>(part.key)] +
                        " twice (first on line " +
                        std::to_string(line(writes.first_of_repeated())) +
                        "); expected unique values, or --model multi-register");
  }
  ReadAnomalies reads = anomalies_of_reads(history, writes);
  TransactionJudgement judgement;
  judgement.anomalies = std::move(reads.findings);
  judgement.warnings = std::move(reads.warnings);
  judgement.missed_own_write = reads.missed_own_write;
  const DependencyGraph graph = dependencies_of(history, writes);
  for (const DependencyEdge& edge : graph.edges()) {
    if ((edge.kind & (write_write | overwritten)) != 0) judgement.has_write_order = true;
  }
  judgement.has_foreign_read = has_foreign_read(history, writes);
  CycleJudge cycles(history, writes, graph, judgement);
  cycles.search_cycles(0, "");
  cycles.search_overwrites();
  cycles.search_cycles(same_process, "-process");
  cycles.search_cycles(real_time, "-realtime");
  std::vector<std::string> names;
  names.reserve(judgement.anomalies.size());
  for (const HistoryFinding& one : judgement.anomalies) names.push_back(one.name);
  // These two searches run only where they could exclude a level that is still possible.
  for (const auto& [level, find] :
       {std::pair("read-atomic", &find_fractured_read),
        std::pair("strong-snapshot-isolation", &find_version_conflict)}) {
    const std::vector<std::string> excluded = excluded_levels(names);
    if (std::ranges::contains(excluded, level)) continue;
    if (std::optional<HistoryFinding> finding = find(history, writes)) {
      names.push_back(finding->name);
      judgement.anomalies.push_back(std::move(*finding));
    }
  }
  judgement.excluded = excluded_levels(names);
  // An anomaly that excludes more comes first.
  std::stable_sort(judgement.anomalies.begin(), judgement.anomalies.end(),
                   [](const HistoryFinding& a, const HistoryFinding& b) {
                     return excluded_levels({a.name}).size() > excluded_levels({b.name}).size();
                   });
  return judgement;
}

std::vector<Phrase> reservations_about(const TransactionJudgement& judgement,
                                       const std::string& level) {
  std::vector<Phrase> reservations;
  if (!judgement.has_foreign_read) {
    reservations.push_back(phrase(
        "No read returned another transaction's write, so the checks tested almost nothing."));
  }
  const auto tolerated = [&](Phrase anomaly, std::int64_t line) {
    reservations.push_back(
        phrase("{} ({}). The check for {} allows this, but clients cannot rely on such a store.",
               {std::move(anomaly), phrase("line {}", {line}), level}));
  };
  if (judgement.missed_own_write != 0)
    tolerated(phrase("A transaction did not read its own write"), judgement.missed_own_write);
  for (const HistoryFinding& anomaly : judgement.anomalies) {
    if (anomaly.name == "future-read" || anomaly.name == "incompatible-order")
      tolerated(phrase("The history has the anomaly \"{}\"", {anomaly.name}),
                anomaly.lines.front());
  }
  if (level.ends_with("read-uncommitted") && !judgement.has_write_order) {
    reservations.push_back(
        phrase("Write cycles (G0) could not be checked, because no read revealed the order of two "
               "transactions' writes."));
  }
  return reservations;
}

}  // namespace netsplit::check
