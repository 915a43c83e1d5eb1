// What a server knows, and what of it is on its disk.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/protocols/raft/facts.h"

namespace netsplit::raft {

struct ServerState {
  static constexpr Shape shape = Shape::server;
  enum class State : std::uint8_t { follower, pre_candidate, candidate, leader };

  struct Disk {
    Epoch term;
    NodeId voted_for;  // in this term
    Log<Entry> log;
    Snapshot snapshot;  // of the entries that the log has dropped
    FIELDS(term, voted_for, log, snapshot)

    Epoch term_at(LogIndex index) const {
      return log.has(index) ? log[index].term : index == log.dropped ? snapshot.term : Epoch{};
    }
    Configuration configuration_at(LogIndex index) const {
      Configuration then = snapshot.configuration.value;
      for (LogIndex i = log.first(); i <= index; i = i.next()) {
        const Entry& entry = log[i];
        if (entry.is_change()) then.joint = entry.kind == Kind::joint ? entry.client : nobody;
        if (entry.kind == Kind::add) then.outside.erase(entry.client);
        if (entry.kind == Kind::remove) then.outside.insert(entry.client);
      }
      return then;
    }
  };
  struct Follower {
    LogIndex match;              // up to here its log is known to be the leader's
    std::int64_t next = 1;       // what it is sent next
    bool answered = false;       // since the leader last began to wait for a majority
    Hidden<std::int64_t> round;  // the latest that it has answered
    FIELDS(match, next, answered, round)
  };
  struct Reader {
    NodeId client;
    std::uint32_t serial = 0;
    std::int64_t round = 0;  // the first that began after it asked
    FIELDS(client, serial, round)
  };
  // What a leader has in hand.
  struct Office {
    std::int64_t round = 0;  // of heartbeats; with leases, its clock when it sent them
    std::vector<Reader> readers;
    Time lease_end_us = 0;
    NodeId wanted;  // who is to come or go next
    LogIndex goal;  // what that one must have first, as a learner
    std::int32_t rounds_left = 0;
    bool slow_round = false;  // this one has lasted longer than an election timeout
    LogIndex progress;        // the learner's match at the last timeout
    NodeId abandoned;         // the last learner that did not catch up
    NodeId successor;
    bool invited = false;  // somebody was told to stand for election
    FIELDS(round, readers, lease_end_us, wanted, goal, rounds_left, slow_round, progress, abandoned,
           successor, invited)

    bool has_learner() const { return goal != LogIndex{}; }
  };

  State state{};
  Disk disk;
  LogIndex commit;
  NodeId leader;  // as far as it knows
  Machine machine;
  std::set<NodeId> votes;                // a candidate's
  std::map<NodeId, Follower> followers;  // a leader's
  bool unanswered = false;               // a leader whom no majority answers
  bool leader_silent = false;            // a follower would vote for another, if it is asked
  Configuration configuration;           // the latest in its log
  Hidden<bool> voteless;                 // by that configuration
  Hidden<bool> promised;                 // to vote for nobody, while a leader's lease may run
  Hidden<Office> office;

  // Of a leader: whether it and the followers that agree are a majority.
  template <class Agrees>
  bool majority(Agrees agrees) const {
    Tally tally(configuration);
    tally.count(leader, true);
    for (const auto& [other, follower] : followers) tally.count(other, agrees(follower));
    return tally.is_majority();
  }
  // An entry of its own term: only then does a leader know all that is committed.
  bool has_committed() const { return disk.term_at(commit) == disk.term; }
  // Who comes or goes by the last such entry, or nobody.
  NodeId uncommitted_change() const {
    for (LogIndex i = disk.log.last(); i > commit; i = i.previous())
      if (disk.log[i].is_change()) return disk.log[i].client;
    return nobody;
  }

  Place place(LogIndex index) const { return {disk.term_at(index), index}; }
  std::string caption(NodeNames names) const {
    if (office.value.successor != nobody) return "transferring leadership";
    if (state == State::leader) {
      if (unanswered) return "leader without a quorum";
      const NodeId abandoned = office.value.abandoned;
      return abandoned == nobody ? "" : "gave up adding " + name_of(abandoned, names);
    }
    if (state != State::follower)
      return std::to_string(votes.size()) + (votes.size() == 1 ? " vote" : " votes");
    if (voteless.value) return "non-voter";
    return leader == nobody ? "no known leader" : "follows " + name_of(leader, names);
  }
};

}  // namespace netsplit::raft
