// What the window shows beside the logs: votes, configurations, leases and the clients' requests.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/register_pictures.h"
#include "core/protocols/raft/log_view.h"
#include "core/protocols/raft/server.h"
#include "core/sim/data_views.h"

namespace netsplit::raft {

inline std::string in_ms(Time duration_us) {
  return std::to_string(duration_us / milliseconds(1)) + " ms";
}

inline void append_name(std::string& names, const std::string& name) {
  names += names.empty() ? name : " " + name;
}

// When each server last received AppendEntries or a response to it.
template <class P>
void add_contact(const View<P>& world, const std::vector<Listed>& servers, viz::Views& views) {
  viz::DataView& table = views.table("Heartbeats", {"", "last received", ""});
  std::map<NodeId, Time> heard_us;
  const auto hear = [&](const Event& event, const auto&) {
    heard_us[event.node] = std::max(heard_us[event.node], event.at_us);
  };
  viz::for_each_event<AppendEntries>(world, views, EventKind::deliver, hear);
  viz::for_each_event<Appended>(world, views, EventKind::deliver, hear);
  for (const Listed& one : servers) {
    viz::Row& row = table.row(one.id, {viz::muted("–")});
    if (heard_us.contains(one.id)) row.cells[0] = in_ms(world.now_us() - heard_us[one.id]) + " ago";
    if (has_stepped_down(world.facts(), one)) row.add("stepped down").status = viz::Status::good;
    if (one.server->state == Server::State::follower && one.server->leader != nobody)
      row.add("follows " + world.name(one.server->leader));
    if (!one.leads()) continue;
    row.add(one.server->unanswered ? "no quorum" : "leader");
    if (!one.server->unanswered) continue;
    row.status = viz::Status::bad;
    table.say(world.name(one.id) + " hears no majority, but keeps sending heartbeats.", row.status);
  }
}

// Whether a majority of one configuration and a majority of the other can have no server in common.
inline bool can_be_disjoint(const Configuration& one, const Configuration& other,
                            std::int64_t servers) {
  if (one.joint != nobody || other.joint != nobody) return false;
  std::int64_t in_either = servers;
  for (const NodeId id : one.outside) in_either -= other.has(id) ? 0 : 1;
  const std::int64_t needed =
      (servers - std::ssize(one.outside)) / 2 + (servers - std::ssize(other.outside)) / 2 + 2;
  return needed <= in_either;
}

// The configuration by which each leader and candidate counts. Requires: all servers are listed.
inline void add_configurations(const RunView& world, const std::vector<Listed>& servers,
                               viz::Views& views) {
  viz::DataView& table = views.table("Configuration", {"used by", "voters", "quorum size"});
  std::vector<const Configuration*> shown;  // for each row
  for (const auto& [id, server] : servers) {
    if (server->state == Server::State::follower) continue;
    const Configuration& own = server->configuration;
    // The voters, with the membership of `changed` reversed.
    const auto add_voters = [&](viz::Row& row, const char* prefix, NodeId changed) {
      std::string voters;
      std::int64_t count = 0;
      for (const Listed& one : servers) {
        if (own.outside.contains(one.id) != (one.id == changed)) continue;
        append_name(voters, world.name(one.id));
        ++count;
      }
      row.add(prefix + voters).add(viz::number(count / 2 + 1));
      shown.push_back(&own);
    };
    viz::Row& row = table.row(id);
    add_voters(row, own.joint == nobody ? "" : "old: ", nobody);
    if (own.joint != nobody) {
      add_voters(table.row(""), "new: ", own.joint);
      if (table.note.empty()) table.say("Joint consensus needs the old and the new majority.");
    }
    for (std::size_t i = 0; i + 1 < shown.size(); ++i) {
      if (!can_be_disjoint(own, *shown[i], std::ssize(servers))) continue;
      row.status = table.rows[i].status = viz::Status::bad;
      table.say("These majorities need not overlap.", row.status);
    }
  }
}

template <class P>
void add_leases(const View<P>& world, const std::vector<Listed>& servers, viz::Views& views) {
  viz::DataView& table = views.table("Leader leases");
  Epoch newest;  // of a leader
  for (const Listed& one : servers)
    if (one.leads()) newest = std::max(newest, one.server->disk.term);
  for (const Listed& one : servers) {
    const Server& server = *one.server;
    viz::Row& row = table.row(
        one.id, {viz::entry(server.disk.term.value, std::to_string(server.disk.term.value))});
    const auto add_left = [&](auto, viz::Cell left) { row.add(std::move(left)); };
    if (!one.leads()) {
      row.add(server.promised.value ? viz::Cell("will not vote") : viz::muted("may vote"));
      if (server.promised.value) viz::for_each_timer<LeaderSilent>(world, one.id, add_left);
      continue;
    }
    const bool leased = server.office.value.lease_end_us > world.monotonic(one.id);
    row.add(leased ? "lease" : "no lease");
    if (leased) viz::for_each_timer<LeaseOver>(world, one.id, add_left);
    if (server.disk.term < newest) row.status = leased ? viz::Status::bad : viz::Status::good;
  }
}

// The writes that the server with the highest commit index has applied.
template <class P>
void add_applied(const View<P>& world, const std::vector<Listed>& servers, viz::Views& views) {
  const Listed* ahead = &servers.front();
  for (const Listed& one : servers)
    if (one.server->commit > ahead->server->commit) ahead = &one;
  viz::DataView& table = views.table("Applied writes", {"request", "index", "command"});
  table.owner = ahead->id;
  const Log<Entry>& log = ahead->server->disk.log;
  const LogIndex last = std::min(ahead->server->commit, log.last());
  std::map<std::pair<NodeId, std::uint32_t>, std::int32_t> copies;
  for (auto i = std::max(log.first(), LogIndex{last.value - listed_entries_max}); i <= last;
       i = i.next()) {
    const Entry& entry = log[i];
    if (entry.kind != Kind::write) continue;
    const bool again = ++copies[{entry.client, entry.serial}] > 1;
    if (again && world.params().sessions) continue;
    viz::Row& row =
        table.row(world.name(entry.client) + " #" + std::to_string(entry.serial),
                  {viz::number(i.value), "write " + std::to_string(entry.value.value_or(0))});
    if (again) row.add("applied again").status = viz::Status::bad;
  }
  if (!world.params().sessions) return;
  std::set<std::pair<NodeId, std::uint32_t>> answered;
  viz::for_each_event<Answer>(world, views, EventKind::send, [&](const Event& event, Answer m) {
    const std::pair request{event.peer, m.serial};
    if (answered.insert(request).second || !copies.contains(request)) return;
    table.say("The retry of " + world.name(event.peer) + " #" + std::to_string(m.serial) +
                  " was answered from the session, not applied again.",
              viz::Status::good);
  });
}

template <class P>
void add_requests(const View<P>& world, const std::vector<Listed>& servers, Time limit_us,
                  std::int64_t rows, viz::Views& views) {
  viz::DataView& table = views.table("Latest requests");
  for (const Listed& one : servers) {
    if (one.server->office.value.readers.empty()) continue;
    table.say(world.name(one.id) + " delays the read until a majority confirms its leadership.",
              viz::Status::good);
  }
  const KnownWrites writes(world);
  const auto& history = world.history();
  for (auto i = std::max(history.first(), history.size() - rows); i < history.size(); ++i) {
    const OperationRecord& request = history[i];
    const bool reads = request.operation.name == "read";
    viz::Row& row = table.row(
        request.client, {reads ? "read" : "write " + std::to_string(request.operation.argument)});
    const bool pending = request.outcome == Outcome::pending;
    if (request.outcome != Outcome::ok) {
      row.add(pending ? viz::muted("waiting") : viz::warning("unknown"));
    } else if (!reads) {
      row.add("OK");
    } else {
      row.add(request.result == nothing ? "nothing" : "→ " + std::to_string(request.result));
      if (writes.miss(request)) {
        const OperationRecord* missed =
            write_before(world, request.operation.key, request.invoked_us);
        row.status = viz::Status::bad;
        table.say("Stale read: write " + std::to_string(missed->operation.argument) +
                      " was already acknowledged.",
                  row.status);
      }
    }
    const Time took_us = (pending ? world.now_us() : request.completed_us) - request.invoked_us;
    row.add(limit_us > 0 ? viz::bar(took_us, limit_us, in_ms(took_us)) : in_ms(took_us));
    if (limit_us > 0 && took_us > limit_us) row.status = viz::Status::bad;
  }
}

// Names a leadership transfer while the term that it begins is the successor's latest.
template <class P>
void explain_hand_over(const View<P>& world, const viz::Views& views, viz::DataView& grid) {
  viz::for_each_event<TimeoutNow>(
      world, views, EventKind::send, [&](const Event& event, TimeoutNow m) {
        const Server* successor = world.template as<Server>(event.peer);
        if (successor == nullptr || successor->disk.term > m.term.next()) return;
        grid.say("Leadership transfer: " + world.name(event.node) + " sent TimeoutNow to " +
                     world.name(event.peer) + ".",
                 viz::Status::good);
      });
}

inline void add_term_plot(const std::vector<Listed>& servers, viz::Views& views) {
  viz::DataView& plot = views.plot("Current term");
  for (const auto& [id, server] : servers) plot.series(id, server->disk.term.value);
}

inline void add_size_plot(const std::vector<Listed>& servers, const Params& params,
                          viz::Views& views) {
  viz::DataView& plot = views.plot("Entries in the log");
  for (const auto& [id, server] : servers) plot.series(id, std::ssize(server->disk.log.entries));
  if (params.log_limit != Params{}.log_limit) plot.series("limit", params.log_limit).limit = true;
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  views.saved_only_if(world.params().save_vote, "server", "disk.voted_for");
  std::vector<Listed> servers;
  bool all_listed = true;
  bool reconfigured = false;
  world.template for_each<Server>([&](NodeId id, const Server& server) {
    if (server.state == Server::State::leader) views.leaders.push_back(id);
    reconfigured |= !server.configuration.outside.empty() || server.configuration.joint != nobody;
    all_listed = servers.size() < listed_servers_max;
    if (all_listed) servers.push_back({id, &server});
    if (!all_listed && server.state == Server::State::leader) servers.back() = {id, &server};
  });
  // Unless the scenario chooses, the parameters tell which views matter.
  const auto shows = [&](const char* name, bool by_default) {
    return views.wants(name) && (by_default || !views.chosen.empty()) && !servers.empty();
  };
  const Params& params = world.params();
  views.wants("votes");  // it is known in a network of any size, although only the cards show it
  const bool leases = params.reads == Reads::lease;
  if (shows("leases", leases)) add_leases(world, servers, views);
  const EntryLabel label = shows("log_commands", false) ? EntryLabel::command : EntryLabel::term;
  if (shows("logs", !leases) || label == EntryLabel::command) {
    add_logs(world, servers, label, views);
    viz::DataView& grid = views.all.back();
    if (grid.note.empty()) explain_hand_over(world, views, grid);
    if (grid.note.empty() && !all_listed) grid.say("Not all servers are shown.");
  }
  if (shows("heartbeats", false)) add_contact(world, servers, views);
  if (shows("configuration", reconfigured || params.membership.spares > 0) && all_listed)
    add_configurations(world, servers, views);
  if (shows("applied", !params.sessions)) add_applied(world, servers, views);
  if (shows("terms", params.terms_limit != Params{}.terms_limit)) add_term_plot(servers, views);
  if (shows("log_size", params.snapshot_after > 0 || params.log_limit != Params{}.log_limit))
    add_size_plot(servers, params, views);
  const bool alone = views.all.size() < 2;
  if (shows("requests", alone || params.answer_limit_us > 0))
    add_requests(world, servers, params.answer_limit_us, alone ? 3 : 2, views);
}

}  // namespace netsplit::raft
