// The servers' logs side by side, with terms and commit indexes.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/protocols/raft/server.h"
#include "core/sim/data_views.h"

namespace netsplit::raft {

// The views list at most this many servers, and this many entries at the end of the logs.
inline constexpr std::size_t listed_servers_max = 12;
inline constexpr std::int64_t listed_entries_max = 64;

struct Listed {
  NodeId id;
  const Server* server = nullptr;

  bool leads() const { return server->state == Server::State::leader; }
};

// A restart resets the commit index, so a former leader that still has one gave up its office.
inline bool has_stepped_down(const Facts& facts, const Listed& one) {
  const Server& server = *one.server;
  if (one.leads() || server.commit <= server.disk.log.dropped) return false;
  const Facts::List& led = facts.of("led");
  const std::int64_t at = facts.before("led", server.disk.term.value);
  return at < led.size() && led[at].key == server.disk.term.value && led[at].node == one.id;
}

inline std::string role_of(const RunView& world, const std::vector<Listed>& servers,
                           const Listed& one) {
  const Server& server = *one.server;
  if (world.condition(one.id) == Condition::down) return "down";
  if (one.leads()) return "leader";
  if (server.state == Server::State::candidate) return "candidate";
  if (has_stepped_down(world.facts(), one)) return "stepped down";
  if (server.state == Server::State::pre_candidate) return "pre-vote";
  for (const Listed& other : servers) {
    if (!other.leads()) continue;
    const Server::Office& office = other.server->office.value;
    if (office.has_learner() && office.wanted == one.id) return "learner";
    if (server.voteless.value && other.server->configuration.has(one.id)) return "catching up";
  }
  return server.voteless.value ? "non-voter" : "follower";
}

// The first application of an entry at this index, if that entry was a different one.
inline const EstablishedFact* contradiction(const Facts& facts, const Entry& entry,
                                            LogIndex index) {
  const Facts::List& all = facts.of("applied");
  const EstablishedFact* first = nullptr;
  for (auto i = facts.before("applied", index.value); i < all.size(); ++i) {
    if (all[i].key != index.value) break;
    if (first == nullptr || all[i].event < first->event) first = &all[i];
  }
  if (first == nullptr) return nullptr;
  return first->value == digest(entry, {}) && first->node == entry.client ? nullptr : first;
}

// Whether some server has applied this entry at this index.
inline bool is_committed(const Facts& facts, const Entry& entry, LogIndex index) {
  const Facts::List& all = facts.of("applied");
  const auto at = facts.before("applied", index.value);
  return at < all.size() && all[at].key == index.value &&
         contradiction(facts, entry, index) == nullptr;
}

// The end of the run of committed entries, from `index` on, that this log does not have.
inline LogIndex last_missing(const Facts& facts, const Log<Entry>& log, LogIndex index) {
  const Facts::List& all = facts.of("applied");
  for (;; index = index.next()) {
    const LogIndex next = index.next();
    const auto at = facts.before("applied", next.value);
    if (at >= all.size() || all[at].key != next.value) return index;
    if (next <= log.last() && contradiction(facts, log[next], next) == nullptr) return index;
  }
}

// What a cell of the log grid says about an ordinary entry.
enum class EntryLabel : std::uint8_t { term, command };

inline std::string entry_text(const RunView& world, const Entry& entry, EntryLabel label) {
  if (entry.kind == Kind::joint) return "joint";
  if (entry.kind == Kind::add) return "+" + world.name(entry.client);
  if (entry.kind == Kind::remove) return "−" + world.name(entry.client);
  if (label == EntryLabel::term) return std::to_string(entry.term.value);
  if (entry.kind == Kind::write && entry.value) return std::to_string(*entry.value);
  return entry.kind == Kind::read ? "read" : "no-op";
}

// The commit rule of section 5.4.2, where it holds an entry back or was ignored.
inline void explain_commit_rule(const RunView& world, const std::vector<Listed>& servers,
                                viz::DataView& grid) {
  for (const Listed& one : servers) {
    if (!one.leads()) continue;
    const Server& leader = *one.server;
    const LogIndex next = leader.commit.next();
    LogIndex stored = leader.commit;
    const auto has_more = [&](const Server::Follower& other) { return other.match > stored; };
    while (stored < leader.disk.log.last() && leader.majority(has_more)) stored = stored.next();
    if (stored < next || leader.disk.term_at(stored) == leader.disk.term) continue;
    grid.say("Index " + std::to_string(stored.value) + " is on a majority, but from an older term" +
                 ": " + world.name(one.id) + " does not commit it.",
             viz::Status::good);
  }
  const Facts::List& commits = world.facts().of("committed");
  if (commits.empty()) return;
  const Place last = Place::of(commits.back().value);
  if (last.term.value == commits.back().key) return;
  grid.say(world.name(commits.back().node) + " committed index " +
               std::to_string(last.index.value) + ", from an older term, by counting replicas.",
           viz::Status::warning);
}

inline void add_logs(const RunView& world, const std::vector<Listed>& servers, EntryLabel label,
                     viz::Views& views) {
  viz::DataView& grid =
      views.add(viz::Kind::log, label == EntryLabel::term ? "Logs (number: term, filled: committed)"
                                                          : "Logs (filled: committed)");
  explain_commit_rule(world, servers, grid);
  bool noted_no_op = false;
  LogIndex longest;
  Epoch newest;
  for (const Listed& one : servers) {
    longest = std::max(longest, one.server->disk.log.last());
    newest = std::max(newest, one.server->disk.term);
  }
  const LogIndex first{std::max<std::int64_t>(1, longest.value - listed_entries_max + 1)};
  for (const Listed& one : servers) {
    const Server& server = *one.server;
    const Log<Entry>& log = server.disk.log;
    viz::Row& row = grid.row(one.id);
    row.first_index = std::min(first.value, log.last().value + 1);
    row.note = role_of(world, servers, one);
    if (one.leads()) row.note = "leader, term " + std::to_string(server.disk.term.value);
    if (row.note == "catching up" && grid.note.empty())
      grid.say("The leader already counts " + world.name(one.id) + " as a voter.",
               viz::Status::warning);
    const std::int64_t lag = longest.value - log.last().value;
    if (row.note == "follower" && lag > 2) row.note = std::to_string(lag) + " behind";
    for (LogIndex i = first; i <= log.last(); i = i.next()) {
      if (!log.has(i)) {
        row.add(viz::muted("S"));
        if (grid.note.empty()) grid.say("S: replaced by a snapshot");
        continue;
      }
      const bool applied = i <= server.commit;
      // A crash resets the commit index, but the entries on disk are as committed as before.
      const bool survives =
          world.condition(one.id) == Condition::down && is_committed(world.facts(), log[i], i);
      row.add(viz::entry(log[i].term.value, entry_text(world, log[i], label), applied || survives));
      // An uncommitted entry may differ, except at the newest leader, which will spread it.
      if (!applied && !(one.leads() && server.disk.term == newest)) continue;
      const EstablishedFact* other = contradiction(world.facts(), log[i], i);
      if (other == nullptr) continue;
      row.cells.back().status = viz::Status::bad;
      // The first conflict is described, but one about a client's write goes before one about a
      // no-op.
      const bool is_write = log[i].kind == Kind::write;
      if (grid.note_status == viz::Status::bad && !(noted_no_op && is_write)) continue;
      noted_no_op = log[i].kind == Kind::empty;
      if (const LogIndex last = last_missing(world.facts(), log, i); last > i) {
        noted_no_op = false;
        grid.say(world.name(one.id) + " lacks the committed entries at indexes " +
                     std::to_string(i.value) + " to " + std::to_string(last.value) + ".",
                 viz::Status::bad);
        continue;
      }
      grid.say(world.name(other->by) + " had committed a different entry at index " +
                   std::to_string(i.value) + ".",
               viz::Status::bad);
    }
  }
}

}  // namespace netsplit::raft
