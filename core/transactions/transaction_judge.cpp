#include "core/transactions/transaction_judge.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/transactions/dependencies.h"
#include "core/transactions/isolation_level.h"
#include "core/transactions/read_anomalies.h"
#include "core/transactions/snapshot_anomalies.h"

namespace netsplit::check {
namespace {

// A history that is full of cycles is not searched for the finest name of each.
constexpr std::uint64_t steps_max = 200'000'000;

class CycleJudge {
 public:
  CycleJudge(const TransactionHistory& history, const DependencyGraph& graph,
             TransactionJudgement& judgement)
      : history_(history), graph_(graph), judgement_(judgement) {}

  void search_cycles(Dependencies extra, const char* suffix);

 private:
  void report_cycle(const char* name, const char* suffix, const std::vector<DependencyEdge>& cycle,
                    std::uint64_t count);
  Phrase reason(const DependencyEdge& edge, std::int32_t last_part, std::int32_t from,
                std::int32_t to, const std::vector<std::string>& names) const;

  const TransactionHistory& history_;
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
  switch (edge.kind) {
    case write_write:
      return precedes(phrase("write-write dependency"),
                      phrase("{} appended {} to key {} after {}'s append.",
                             {b, value(last_part), key(last_part), a}));
    case write_read:
      return precedes(phrase("write-read dependency"),
                      history_.lists
                          ? phrase("{} observed {}'s append to key {}.", {b, a, key(edge.part)})
                          : phrase("{} observed {}'s write to key {}.", {b, a, key(edge.part)}));
    case read_write:
    case read_write_late: {
      const std::vector<Phrase> arguments{a, key(edge.part), b, value(last_part)};
      Phrase evidence =
          history_.lists
              ? phrase("{} read key {} and did not observe {}'s append of {}.", arguments)
              : phrase("{} read key {} and did not observe {}'s write of {}.", arguments);
      if (edge.kind == read_write_late)
        evidence += " " + phrase("In real time, that write follows the version that {} read.", {a});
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

// Cycles that need these extra edges, or none.
void CycleJudge::search_cycles(Dependencies extra, const char* suffix) {
  struct Kind {
    const char* name;
    Dependency first;
    Dependencies rest;
    bool apart;
  };
  const Dependencies replaces =
      extra == real_time ? Dependencies{read_write | read_write_late} : Dependencies{read_write};
  const auto with = [&](int kinds) { return static_cast<Dependencies>(kinds | extra); };
  const std::array<Kind, 5> kinds{
      {{"G0", write_write, with(write_write), false},
       {"G1c", write_read, with(write_write | write_read), false},
       {"G-single", read_write, with(write_write | write_read), false},
       {"G-nonadjacent", read_write, with(write_write | write_read | replaces), true},
       {"G2-item", read_write, with(write_write | write_read | replaces), false}}};
  const auto transactions = static_cast<std::int32_t>(history_.transactions.size());
  const std::vector<std::int32_t> all =
      graph_.components(with(write_write | write_read | replaces | on));
  std::vector<std::int32_t> sizes(static_cast<std::size_t>(graph_.size()), 0);
  for (std::int32_t i = 0; i < transactions; ++i)
    ++sizes[static_cast<std::size_t>(all[static_cast<std::size_t>(i)])];
  if (std::none_of(sizes.begin(), sizes.end(), [](std::int32_t size) { return size > 1; })) return;
  CycleSearch search(graph_);
  // Each component gets the worst name that one of its cycles has.
  std::vector<bool> named(sizes.size(), false);
  for (const Kind& kind : kinds) {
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
      const bool uses_extra = std::any_of(cycle.begin(), cycle.end(), [&](const auto& one) {
        return (one.kind & (extra | read_write_late)) != 0;
      });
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
  judgement.notes = std::move(reads.notes);
  const DependencyGraph graph = dependencies_of(history, writes);
  CycleJudge cycles(history, graph, judgement);
  cycles.search_cycles(0, "");
  cycles.search_cycles(same_process, "-process");
  cycles.search_cycles(real_time, "-realtime");
  std::vector<std::string> names;
  for (const HistoryFinding& one : judgement.anomalies) names.push_back(one.name);
  // These two searches run only where they could exclude a level that is still possible.
  for (const auto& [level, find] :
       {std::pair("read-atomic", &find_fractured_read),
        std::pair("strong-snapshot-isolation", &find_version_conflict)}) {
    const std::vector<std::string> excluded = excluded_levels(names);
    if (std::find(excluded.begin(), excluded.end(), level) != excluded.end()) continue;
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

}  // namespace netsplit::check
