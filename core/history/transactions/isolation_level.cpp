#include "core/history/transactions/isolation_level.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace netsplit::check {
namespace {

struct Level {
  const char* name;
  std::vector<std::string> implies;  // the next weaker ones
  std::vector<std::string> forbids;  // beyond what those forbid
};

// Weaker levels stand before stronger ones.
const std::vector<Level>& levels() {
  static const std::vector<Level> all{
      {"read-uncommitted", {}, {"G0", "duplicate-elements", "cyclic-versions", "garbage-read"}},
      {"read-committed", {"read-uncommitted"}, {"G1a", "G1b", "G1c"}},
      {"monotonic-atomic-view", {"read-committed"}, {}},
      {"read-atomic", {"monotonic-atomic-view"}, {"internal", "future-read", "fractured-read"}},
      {"causal", {"read-atomic"}, {}},
      {"cursor-stability", {"read-committed"}, {"lost-update"}},
      {"consistent-view", {"cursor-stability"}, {"G-single"}},
      {"update-serializable", {"consistent-view"}, {}},
      {"update-atomic", {"read-atomic"}, {"lost-update"}},
      {"parallel-snapshot-isolation", {"causal", "update-atomic"}, {}},
      {"snapshot-isolation", {"consistent-view", "parallel-snapshot-isolation"}, {"G-nonadjacent"}},
      {"repeatable-read",
       {"cursor-stability", "monotonic-atomic-view"},
       {"G-single", "G-nonadjacent", "G2-item"}},
      {"serializable", {"repeatable-read", "snapshot-isolation", "update-serializable"}, {}},
      {"strong-session-read-uncommitted", {"read-uncommitted"}, {"G0-process"}},
      {"strong-session-read-committed",
       {"read-committed", "strong-session-read-uncommitted"},
       {"G1c-process"}},
      {"strong-read-uncommitted", {"strong-session-read-uncommitted"}, {"G0-realtime"}},
      {"strong-read-committed",
       {"strong-session-read-committed", "strong-read-uncommitted"},
       {"G1c-realtime"}},
      {"strong-session-snapshot-isolation",
       {"snapshot-isolation", "strong-session-read-committed"},
       {"G-single-process", "G-nonadjacent-process", "cyclic-versions-process"}},
      {"strong-snapshot-isolation",
       {"strong-session-snapshot-isolation", "strong-read-committed"},
       {"G-single-realtime", "G-nonadjacent-realtime", "cyclic-versions-realtime"}},
      {"strong-session-serializable",
       {"serializable", "strong-session-snapshot-isolation"},
       {"G2-item-process"}},
      {"strict-serializable",
       {"strong-session-serializable", "strong-snapshot-isolation"},
       {"G2-item-realtime"}}};
  return all;
}

// Another of Elle's names for a consistency model, and the level that is checked for it.
struct Alias {
  std::string_view name;
  std::string_view level;
  bool exact = true;
};

constexpr Alias aliases[] = {
    {"PL-1", "read-uncommitted"},
    {"PL-2", "read-committed"},
    {"PL-CS", "cursor-stability"},
    {"PL-2+", "consistent-view"},
    {"PL-3U", "update-serializable"},
    {"PL-SI", "snapshot-isolation"},
    {"PL-2.99", "repeatable-read"},
    {"PL-3", "serializable"},
    {"PL-SS", "strict-serializable"},
    {"causal-cerone", "causal"},
    {"strong-serializable", "strict-serializable"},
    {"session-serializable", "strong-session-serializable"},
    {"strong-session-PL-1", "strong-session-read-uncommitted"},
    {"strong-session-PL-2", "strong-session-read-committed"},
    {"strong-PL-1", "strong-read-uncommitted"},
    {"strong-PL-2", "strong-read-committed"},
    // Clients cannot distinguish these three from each other.
    {"conflict-serializable", "serializable"},
    {"view-serializable", "serializable"},
    {"1SR", "serializable"},
    {"monotonic-view", "read-committed", false},
    {"PL-2L", "read-committed", false},
    {"monotonic-snapshot-read", "read-committed", false},
    {"PL-MSR", "read-committed", false},
    {"forward-consistent-view", "consistent-view", false},
    {"PL-FCV", "consistent-view", false},
    {"prefix", "causal", false},
    // The whole store is the object, and a transaction is one operation on it.
    {"linearizable", "strict-serializable"},
    {"sequential", "strong-session-serializable"}};

// What an anomaly is a case of.
std::string also(const std::string& anomaly) {
  if (anomaly == "incompatible-order" || anomaly == "dirty-update") return "G1a";
  if (anomaly == "future-read") return "G1c";
  return anomaly;
}

}  // namespace

const std::vector<std::string>& isolation_levels() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> made;
    for (const Level& level : levels()) made.emplace_back(level.name);
    return made;
  }();
  return names;
}

std::optional<std::string> isolation_level_named(std::string_view name) {
  for (const Alias& alias : aliases) {
    if (alias.name == name) return std::string(alias.level);
  }
  if (std::ranges::contains(isolation_levels(), name)) return std::string(name);
  return std::nullopt;
}

std::string substitute_level(std::string_view name) {
  bool exact = std::none_of(std::begin(aliases), std::end(aliases),
                            [&](const Alias& alias) { return alias.name == name && !alias.exact; });
  std::string checked = isolation_level_named(name).value_or("");
  for (const Level& level : levels()) {
    // The checker knows no anomaly that separates this level from the next weaker one.
    if (level.name != checked || !level.forbids.empty() || level.implies.size() != 1) continue;
    checked = level.implies.front();
    exact = false;
  }
  return exact ? std::string() : checked;
}

std::vector<std::string> excluded_levels(const std::vector<std::string>& anomalies) {
  std::vector<std::string> excluded;
  for (const Level& level : levels()) {
    const bool directly =
        std::any_of(anomalies.begin(), anomalies.end(), [&](const std::string& anomaly) {
          return std::ranges::contains(level.forbids, anomaly) ||
                 std::ranges::contains(level.forbids, also(anomaly));
        });
    const bool by_weaker =
        std::any_of(level.implies.begin(), level.implies.end(),
                    [&](const auto& weaker) { return std::ranges::contains(excluded, weaker); });
    if (directly || by_weaker) excluded.emplace_back(level.name);
  }
  return excluded;
}

std::vector<std::string> weakest_levels(const std::vector<std::string>& some) {
  std::vector<std::string> weakest;
  std::set<std::string> above;  // above one of them
  for (const Level& level : levels()) {
    const bool covered = std::any_of(
        level.implies.begin(), level.implies.end(),
        [&](const auto& w) { return std::ranges::contains(some, w) || above.count(w) > 0; });
    if (covered) above.insert(level.name);
    if (!covered && std::ranges::contains(some, level.name)) weakest.emplace_back(level.name);
  }
  return weakest;
}

}  // namespace netsplit::check
