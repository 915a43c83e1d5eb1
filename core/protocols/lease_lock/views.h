// What the window shows: the writes that reached storage, and the lease as each side sees it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/protocols/lease_lock/client.h"
#include "core/protocols/lease_lock/lock_service.h"
#include "core/protocols/lease_lock/marks.h"
#include "core/protocols/lease_lock/storage.h"
#include "core/sim/data_views.h"

namespace netsplit::lease_lock {

inline std::string less_than(Token low, Token high) {
  return std::to_string(low.value) + " < " + std::to_string(high.value);
}

inline std::string version_text(std::int64_t version) { return "v" + std::to_string(version); }

// Each conditional write, with the version that its client read and the version that it met.
template <class P>
void add_conditional_writes(const View<P>& world, NodeId id, const Storage& storage,
                            viz::Views& views) {
  viz::DataView& table = views.table("Writes", {"client", "version read", "result"});
  table.owner = id;
  struct Response {
    NodeId client;
    Token token;
    bool accepted = false;
  };
  std::map<Token, std::int64_t> read;
  std::map<EventIndex, Response> responses;
  std::set<Token> accepted;
  viz::for_each_event<Write>(world, views, EventKind::deliver,
                             [&](const Event&, Write m) { read[m.token] = m.version; });
  viz::for_each_event<Written>(world, views, EventKind::send, [&](const Event& event, Written m) {
    if (event.node == id && accepted.insert(m.token).second)
      responses[event.index] = {event.peer, m.token, true};
  });
  viz::for_each_event<Rejected>(world, views, EventKind::send, [&](const Event& event, Rejected m) {
    if (event.node == id) responses[event.index] = {event.peer, m.token, false};
  });
  std::int64_t version = storage.disk.version - std::ssize(accepted);
  for (const auto& [event, response] : responses) {
    if (read.contains(response.token)) {
      const std::string own = version_text(read[response.token]);
      viz::Row& row = table.row(response.client, {own});
      row.add(response.accepted ? "accepted: " + own + " = " + version_text(version)
                                : "rejected: " + own + " ≠ " + version_text(version));
      if (!response.accepted) row.status = viz::Status::good;
    }
    if (response.accepted) ++version;
  }
  std::map<NodeId, std::int64_t> unwritten;  // versions that were read under the current token
  std::map<NodeId, std::pair<EventIndex, Token>> asked;  // each client's latest read
  viz::for_each_event<Read>(world, views, EventKind::deliver, [&](const Event& event, Read m) {
    asked[event.peer] = {event.index, m.token};
  });
  viz::for_each_event<ReadReply>(
      world, views, EventKind::send, [&](const Event& event, const ReadReply& m) {
        const Client* client = world.template as<Client>(event.peer);
        if (client == nullptr || client->state == Client::State::idle ||
            client->state == Client::State::waiting || read.contains(client->token))
          return;
        if (event.node == id && event.index > asked[event.peer].first &&
            asked[event.peer].second == client->token)
          unwritten[event.peer] = m.version;
      });
  for (const auto& [client, own] : unwritten)
    table.row(client, {version_text(own), viz::muted("not written yet")});
  table.row(id, {"", "now at " + version_text(storage.disk.version)}).total = true;
}

// Says so when a write was late because of the network, or because its client was paused.
template <class P>
void explain_late_write(const View<P>& world, NodeId storage, const viz::Views& views,
                        viz::DataView& table) {
  if (views.trace == nullptr) return;
  const Trace& trace = *views.trace;
  const Time long_us = world.params().lease_us / 2;
  const auto in_seconds = [](Time us) {
    const Time tenths = (us + 50'000) / 100'000;
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s";
  };
  viz::for_each_event<Write>(
      world, views, EventKind::deliver, [&](const Event& event, const Write&) {
        if (event.node != storage || event.cause < trace.first()) return;
        const Event& sent = trace[event.cause];
        const std::string client = world.name(event.peer);
        if (event.at_us - sent.at_us > long_us) {
          table.say("The Write of " + client + " was delayed in the network for " +
                    in_seconds(event.at_us - sent.at_us) + ".");
        }
        Time resumed_us = -1;
        const EventIndex first = std::max(trace.first(), sent.index - viz::recent_events_max);
        for (EventIndex i = sent.index; i >= first; --i) {
          if (trace[i].node != event.peer) continue;
          if (trace[i].kind == EventKind::invoke) break;
          if (trace[i].kind == EventKind::resume) resumed_us = trace[i].at_us;
          if (trace[i].kind != EventKind::pause || resumed_us - trace[i].at_us <= long_us) continue;
          table.say(client + " was paused for " + in_seconds(resumed_us - trace[i].at_us) +
                    " before writing.");
          break;
        }
      });
}

// Storage remembers no rejections, so the rows come from its responses.
template <class P>
void add_writes(const View<P>& world, NodeId id, const Storage& storage, viz::Views& views) {
  if (world.params().fencing == Fencing::conditional_write)
    return add_conditional_writes(world, id, storage, views);
  viz::DataView& table = views.table("Writes", {"client", "token", "result"});
  table.owner = id;
  std::map<EventIndex, viz::Row> rows;
  std::set<Token> accepted;
  viz::for_each_event<Written>(world, views, EventKind::send, [&](const Event& event, Written m) {
    if (event.node != id) return;
    const Token highest = accepted.empty() ? Token{} : *accepted.rbegin();
    const bool again = !accepted.insert(m.token).second;
    viz::Row& row = rows[event.index];
    row.node = event.peer;
    row.add(viz::token(m.token));
    if (again && world.params().fencing != Fencing::off && world.params().knows_copies) {
      row.add(viz::muted("duplicate, ignored"));
    } else if (m.token < highest) {
      row.add("accepted, though " + less_than(m.token, highest)).status = viz::Status::bad;
    } else {
      row.add("accepted");
    }
  });
  viz::for_each_event<Rejected>(world, views, EventKind::send, [&](const Event& event, Rejected m) {
    if (event.node != id) return;
    viz::Row& row = rows[event.index];
    row.node = event.peer;
    row.add(viz::token(m.token));
    row.add("rejected: " + less_than(m.token, m.highest));
    row.status = viz::Status::good;
  });
  for (const auto& [event, row] : rows) table.rows.push_back(row);
  explain_late_write(world, id, views, table);
  if (storage.disk.unread.value != nobody) {
    table.say("Lost update: " + world.name(storage.disk.value) + " overwrote " +
                  world.name(storage.disk.unread.value) + " without reading.",
              viz::Status::bad);
  }
  if (world.params().fencing == Fencing::off && storage.disk.value != nobody)
    table.row("stored value", {"", world.name(storage.disk.value)}).total = true;
  if (world.params().fencing == Fencing::epoch)
    table.row("highest epoch seen", {viz::token(storage.disk.epoch)}).total = true;
  if (world.params().fencing == Fencing::token)
    table.row("highest seen", {viz::token(storage.disk.highest)}).total = true;
}

template <class P>
void add_lease(const View<P>& world, viz::Views& views) {
  viz::DataView& table = views.table("Lease, as each node sees it");
  const Time lease_us = world.params().lease_us;
  NodeId holder = nobody;
  world.template for_each<LockService>([&](NodeId id, const LockService& service) {
    holder = service.holder;
    if (service.holder == nobody) {
      table.row(id, {"", viz::muted(service.disk.leased ? "waits for an old lease" : "free")});
      return;
    }
    const bool by_wall = world.params().lease_clock == LeaseClock::wall;
    const Time left_us = service.lease_until_us - (by_wall ? world.wall(id) : world.monotonic(id));
    table.row(id, {viz::token(service.token), world.name(service.holder),
                   viz::countdown(left_us, lease_us)});
  });
  world.template for_each<Client>([&](NodeId id, const Client& client) {
    if (client.state == Client::State::idle || client.state == Client::State::waiting) {
      table.row(id, {"", viz::muted(client.state == Client::State::idle ? "idle" : "waiting")});
      return;
    }
    const viz::Cell state = client.state == Client::State::holding ? "holding" : "writing";
    views.states.push_back({id, id == holder ? viz::good(state) : viz::warning(state)});
    viz::Row& row = table.row(id, {viz::token(client.token),
                                   client.state == Client::State::holding ? "holds it" : "writes"});
    const Time left_us = client.lease_until_us - world.monotonic(id);
    if (world.condition(id) == Condition::paused) {
      row.add(viz::muted("cannot check"));
    } else if (left_us <= 0 && !world.params().check_lease) {
      row.add(viz::muted("not checked"));
    } else {
      row.add(viz::countdown(left_us, lease_us));
    }
  });
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  add_lease_bars(world, views);
  add_write_marks(world, views);
  add_lease(world, views);
  world.template for_each<Storage>(
      [&](NodeId id, const Storage& storage) { add_writes(world, id, storage, views); });
}

}  // namespace netsplit::lease_lock
