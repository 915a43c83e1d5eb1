// Remote calls: what a call across a network does that a call inside a program does not.
//
// "The network is reliable" is the first of the eight fallacies of distributed computing. A call
// goes from a client through a router to a server, and its answer the same way back; on each of
// these four hops it may be lost.
//
// Who sends once and waits has no answer when one hop failed, and no way to know which. The remedy
// has three parts that are worth little alone. A timeout turns silence into an event. A retry asks
// again, after waits that double and differ at random, so that clients that failed together do not
// come back together. And since a lost answer looks like a lost call, the server must be
// idempotent: it remembers each order's number and answers a second attempt with the first result.
// Somewhere the client must stop, and then say that it does not know.
//
// Source: Deutsch and his colleagues at Sun Microsystems for seven of the fallacies (1994; Gosling
// added the eighth); Birrell and Nelson, "Implementing remote procedure
// calls" (TOCS 1984); Brooker, "Exponential backoff and jitter" (2015). Simplified: a server
// remembers every order for ever.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/attempt_views.h"
#include "core/sim/data_views.h"
#include "core/sim/oracles.h"
#include "core/sim/protocol.h"
#include "core/sim/view.h"

namespace netsplit::remote_call {

enum class Retry : std::uint8_t { none, fixed, exponential };

struct Params {
  Retry retry = Retry::exponential;
  Time timeout_us = milliseconds(100);
  std::int64_t attempts = 5;
  bool idempotent = true;
  std::int64_t orders = 0;
  Time period_us = milliseconds(250);
  Time longest_wait_us = 0;
  FIELDS(retry, timeout_us, attempts, idempotent, orders, period_us, longest_wait_us)
};

// clang-format off
// Messages.
struct Call { NodeId client; NodeId server; std::int64_t number = 0;
              FIELDS(client, server, number) };
struct Answer { NodeId client; std::int64_t number = 0; std::int64_t receipt = 0;
                FIELDS(client, number, receipt) };
using Message = std::variant<Call, Answer>;

// Timers.
struct NoAnswer { FIELDS_NONE };
struct NextOrder { FIELDS_NONE };
using Timer = std::variant<NoAnswer, NextOrder>;

// A person's request.
struct PlaceOrder { FIELDS_NONE };
// clang-format on
using Request = std::variant<PlaceOrder>;

using Ctx = Context<Message, Timer, Params>;

struct Router;
struct Server;

struct Client {
  static constexpr Shape shape = Shape::client;
  struct Waiting {
    std::int64_t attempt = 0;
    Hidden<std::uint32_t> operation;
    FIELDS(attempt, operation)
  };
  std::map<std::int64_t, Waiting> calls;  // by number
  std::int64_t timeouts = 0;              // since the last answer
  struct Disk {
    std::int64_t ordered = 0;  // so far, which is also the last one's number
    std::int64_t sent_again = 0;
    FIELDS(ordered, sent_again)
  } disk;

  void start(Ctx& ctx) { next_order(ctx); }
  void next_order(Ctx& ctx) const {
    if (disk.ordered < ctx.params().orders)
      ctx.set_timer(NextOrder{}, ctx.params().period_us / 2, ctx.params().period_us);
  }
  void on(Ctx& ctx, NextOrder) {
    on(ctx, PlaceOrder{});
    next_order(ctx);
  }

  void on(Ctx& ctx, const PlaceOrder&) {
    // Numbered on disk before it is sent: no number is ever used twice.
    ++disk.ordered;
    calls[disk.ordered] = {0, {ctx.invoke({"order", disk.ordered})}};
    send(ctx, disk.ordered);
    if (calls.size() == 1) wait(ctx);
  }
  void send(Ctx& ctx, std::int64_t number) {
    ++calls.at(number).attempt;
    // Always the same server for one number: it alone can know the number.
    const std::vector<NodeId> servers = ctx.all<Server>();
    if (servers.empty()) return;
    const NodeId server = servers[static_cast<std::size_t>(number) % servers.size()];
    ctx.send(ctx.first<Router>(), Call{ctx.self(), server, number});
  }

  // One timeout for all that wait.
  void wait(Ctx& ctx) const {
    const Params& p = ctx.params();
    if (p.retry == Retry::none) return;
    if (p.retry == Retry::fixed) return ctx.set_timer(NoAnswer{}, p.timeout_us);
    // A wait that doubles, and up to as much again at random.
    Time wait_us = p.timeout_us << std::min<std::int64_t>(timeouts, 6);
    if (p.longest_wait_us > 0)
      wait_us = std::min(wait_us, std::max(p.timeout_us, p.longest_wait_us / 2));
    ctx.set_timer(NoAnswer{}, wait_us, 2 * wait_us);
  }
  void on(Ctx& ctx, NoAnswer) {
    ++timeouts;
    const std::map<std::int64_t, Waiting> open = calls;
    for (const auto& entry : open) {
      if (entry.second.attempt >= ctx.params().attempts) {
        finish(ctx, entry.first, Outcome::unknown);
      } else {
        ++disk.sent_again;
        send(ctx, entry.first);
      }
    }
    if (!calls.empty()) wait(ctx);
  }
  void on(Ctx& ctx, NodeId, const Answer& m) {
    if (!calls.contains(m.number)) return;  // answered before, or given up
    timeouts = 0;
    finish(ctx, m.number, Outcome::ok, m.receipt);
    if (calls.empty()) ctx.cancel_timer(NoAnswer{});
  }
  // Given up is not failed: the order may have been carried out.
  void finish(Ctx& ctx, std::int64_t number, Outcome outcome, std::int64_t receipt = 0) {
    ctx.complete(calls.at(number).operation.value, outcome, receipt);
    calls.erase(number);
  }

  std::string caption(NodeNames) const {
    if (calls.empty()) return "";
    return "waiting for " + std::to_string(calls.size()) +
           (calls.size() == 1 ? " response" : " responses");
  }
  FIELDS(calls, timeouts, disk)
};

// Passes on what it gets and remembers nothing: what is on its way when it restarts is gone.
struct Router {
  static constexpr Shape shape = Shape::coordinator;
  void on(Ctx& ctx, NodeId, const Call& m) { ctx.send(m.server, m); }
  void on(Ctx& ctx, NodeId, const Answer& m) { ctx.send(m.client, m); }
  FIELDS_NONE
};

struct Server {
  static constexpr Shape shape = Shape::server;
  struct Order {
    NodeId client;
    std::int64_t number = 0;
    FIELDS(client, number)
  };
  struct Disk {
    std::vector<Order> orders;  // carried out; the receipt is the place in the list, from 1
    FIELDS(orders)
  } disk;

  void on(Ctx& ctx, NodeId from, const Call& m) {
    const Order order{m.client, m.number};
    auto at = disk.orders.end();
    if (ctx.params().idempotent) at = std::find(disk.orders.begin(), disk.orders.end(), order);
    if (at == disk.orders.end()) at = disk.orders.insert(at, order);
    ctx.send(from, Answer{m.client, m.number, at - disk.orders.begin() + 1});
  }

  std::string caption(NodeNames) const {
    return disk.orders.empty() ? "" : std::to_string(disk.orders.size()) + " executed";
  }
  FIELDS(disk)
};

struct Protocol;

inline Verdict at_most_once(const View<Protocol>& view);
inline std::int64_t sent_again(const View<Protocol>& view);
inline void add_views(const View<Protocol>& world, viz::Views& views);

struct Protocol {
  using Message = remote_call::Message;
  using Timer = remote_call::Timer;
  using Request = remote_call::Request;
  using Node = std::variant<Client, Router, Server>;
  using Params = remote_call::Params;
  static constexpr std::string_view name = "remote_call";
  static constexpr std::string_view title = "Remote calls";
  static constexpr std::string_view sentence =
      "Clients call servers through a router, over a network that can lose requests and responses.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        choice_parameter<&Params::retry>("retry",
                                         "Client retry policy: wait forever, retry after a fixed "
                                         "timeout, or retry with exponential backoff and jitter."),
        time_parameter<&Params::timeout_us>(
            "timeout", milliseconds(1), hours(1),
            "How long a client waits for a response before it retries; the base delay for "
            "exponential backoff. A client's outstanding calls share one timer."),
        count_parameter<&Params::attempts>(
            "attempts", 1, 100, "Maximum number of attempts per call, including the first."),
        flag_parameter<&Params::idempotent>("idempotent",
                                            "A server deduplicates requests by order number and "
                                            "returns the original result for a duplicate."),
        count_parameter<&Params::orders>("orders", 0, 1'000,
                                         "Number of orders that each client places automatically."),
        time_parameter<&Params::period_us>(
            "period", milliseconds(1), hours(1),
            "Maximum interval between a client's orders. Each interval is chosen at random between "
            "half this value and this value."),
        time_parameter<&Params::longest_wait_us>(
            "longest_wait", 0, hours(100),
            "Cap on the exponential backoff delay. 0 means 128 times the timeout."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    return {
        {"all_answered", "Every request eventually completes, possibly with an unknown outcome.",
         PropertyKind::finally, all_answered<Protocol>},
        {"at_most_once", "At most once: no order is executed twice.", PropertyKind::always,
         at_most_once},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {
        {"sent_again", MeterUnit::count, "Retries that clients sent.", sent_again},
    };
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static bool linked(std::string_view a, std::string_view b) {
    return (a == "Router") != (b == "Router");
  }
  static std::string describe(const OperationRecord& record, NodeNames) {
    return "order " + std::to_string(record.operation.key);
  }
  static std::string describe_answer(const OperationRecord& record) {
    return "receipt " + std::to_string(record.result);
  }
};

// How often the client's order was carried out, by whichever server.
inline std::int64_t carried_out(const View<Protocol>& view, const Server::Order& order) {
  return view.sum<Server>([&](const Server& server) {
    return std::count(server.disk.orders.begin(), server.disk.orders.end(), order);
  });
}

// Whether an order may be carried out twice. What a server has carried out only grows.
inline bool is_repeated(const View<Protocol>& view) {
  struct Known {
    std::map<NodeId, std::size_t> read;  // of each server's orders
    std::set<std::pair<NodeId, std::int64_t>> orders;
    bool twice = false;
  };
  return view.suspects<Known>([&](Known& known) {
    view.for_each_changed<Server>([&](NodeId id, const Server& server) {
      const std::vector<Server::Order>& orders = server.disk.orders;
      for (std::size_t& at = known.read[id]; at < orders.size(); ++at)
        known.twice |= !known.orders.insert({orders[at].client, orders[at].number}).second;
    });
    return known.twice;
  });
}

inline Verdict at_most_once(const View<Protocol>& view) {
  if (!is_repeated(view)) return holds();
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& record = view.history()[i];
    const std::int64_t times = carried_out(view, {record.client, record.operation.key});
    if (times < 2) continue;
    return violated(phrase("{}'s order {} was executed {} times.",
                           {view.name(record.client), record.operation.key, times}),
                    {record.client});
  }
  return holds();
}

inline std::int64_t sent_again(const View<Protocol>& view) {
  return view.sum<Client>([](const Client& client) { return client.disk.sent_again; });
}

// What the client knows of a call. `stuck`: nothing is in flight, and no retry will follow.
inline viz::Cell outcome_cell(Outcome outcome, std::int64_t attempts, bool stuck) {
  if (outcome == Outcome::ok) return viz::good("ok, attempt " + std::to_string(attempts));
  if (outcome != Outcome::pending) return viz::warning("gave up");
  return stuck ? viz::bad("waits forever") : viz::Cell("attempt " + std::to_string(attempts));
}

// Without retries, a pending call waits forever once its last copy on the network is lost.
inline void add_endless_waits(const View<Protocol>& world, viz::Views& views) {
  std::map<std::pair<NodeId, std::int64_t>, Time> lost_us;
  const auto lose = [&](const Event& loss, const auto& m) {
    lost_us[{m.client, m.number}] = loss.at_us;
  };
  viz::for_each_event<Call>(world, views, EventKind::lost, lose);
  viz::for_each_event<Answer>(world, views, EventKind::lost, lose);
  const auto survive = [&](NodeId, NodeId, const auto& m) { lost_us.erase({m.client, m.number}); };
  world.for_each_message<Call>(survive);
  world.for_each_message<Answer>(survive);
  for (std::int64_t i = viz::first_recent_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& call = world.history()[i];
    const auto lost = lost_us.find({call.client, call.operation.key});
    if (call.outcome != Outcome::pending || lost == lost_us.end()) continue;
    views.bars.push_back({call.client, lost->second, never_us, viz::Status::bad,
                          views.text(phrase("waits forever")),
                          views.text(phrase("{} has no timeout, and waits forever for a response.",
                                            {world.name(call.client)}))});
  }
}

inline void add_attempts(const View<Protocol>& world, viz::Views& views) {
  AttemptPicture picture(world, views, false);
  viz::for_each_event<Call>(world, views, EventKind::send, [&](const Event& event, const Call& m) {
    if (event.node == m.client) picture.orders[event.index] = m.number;
  });
  viz::for_each_event<Answer>(
      world, views, EventKind::send,
      [&](const Event& event, const Answer& m) { picture.receipts[event.index] = m.receipt; });
  picture.add();
  if (world.params().retry == Retry::none) add_endless_waits(world, views);
}

// The client's oldest open order, or else its latest.
inline void add_client_card(const View<Protocol>& world, NodeId id, const Client& client,
                            viz::Views& views) {
  viz::CardWriter card(views, id, 3);
  const std::int64_t number =
      client.calls.empty() ? client.disk.ordered : client.calls.begin()->first;
  const OperationRecord* order = latest_operation(
      world, id, [&](const OperationRecord& one) { return one.operation.key == number; });
  if (order == nullptr) return card.note(phrase("Nothing sent"));
  card.item(phrase("Order {}", {number}));
  std::int64_t attempts = 0;
  viz::for_each_event<Call>(world, views, EventKind::send, [&](const Event& event, const Call& m) {
    if (event.node == id && m.number == number) ++attempts;
  });
  if (attempts > 1) card.item(phrase("Timeout, retry {}", {attempts - 1}));
  if (order->outcome == Outcome::ok) return card.item(phrase("Confirmed"), viz::Status::good);
  const bool is_stuck = std::any_of(views.bars.begin(), views.bars.end(),
                                    [&](const viz::Bar& bar) { return bar.node == id; });
  if (order->outcome != Outcome::pending)
    return card.item(phrase("No answer for"), viz::warning(time_taken(world, *order)));
  card.item(phrase("Waiting for"), time_taken(world, *order));
  if (is_stuck) card.item(phrase("Waits forever"), viz::Status::bad);
}

inline void add_server_card(const View<Protocol>& world, NodeId id, const Server& server,
                            viz::Views& views) {
  viz::CardWriter card(views, id, 3);
  const std::span<const Server::Order> orders = viz::recent_items(server.disk.orders);
  if (orders.empty()) card.note(phrase("No orders"));
  const std::size_t first = orders.size() - std::min<std::size_t>(orders.size(), 3);
  for (auto order = orders.begin() + static_cast<std::ptrdiff_t>(first); order != orders.end();
       ++order) {
    const std::vector<Phrase> values{order->number, world.name(order->client)};
    if (std::find(orders.begin(), order, *order) == order)
      card.item(phrase("Order {}, {}", values), viz::Status::good);
    else
      card.item(phrase("Order {}, {}, again", values), viz::Status::bad);
  }
}

// What the window shows: the calls that lost a message or were sent or executed more than once.
inline void add_views(const View<Protocol>& world, viz::Views& views) {
  if (wants_picture(views, "attempts") || wants_picture(views, "cards")) add_attempts(world, views);
  if (wants_cards(world, views)) {
    world.for_each<Client>(
        [&](NodeId id, const Client& client) { add_client_card(world, id, client, views); });
    world.for_each<Server>(
        [&](NodeId id, const Server& server) { add_server_card(world, id, server, views); });
  }
  if (!views.wants("tables")) return;
  struct Fate {
    const char* lost = nullptr;  // the latest loss
    std::int64_t attempts = 0;
    std::int64_t executed = 0;
    bool in_flight = false;
  };
  std::map<std::pair<NodeId, std::int64_t>, Fate> fates;
  viz::for_each_event<Call>(world, views, EventKind::send, [&](const Event& event, const Call& m) {
    if (event.node == m.client) ++fates[{m.client, m.number}].attempts;
  });
  viz::for_each_event<Call>(world, views, EventKind::lost, [&](const Event&, const Call& m) {
    fates[{m.client, m.number}].lost = "request";
  });
  viz::for_each_event<Answer>(world, views, EventKind::lost, [&](const Event&, const Answer& m) {
    fates[{m.client, m.number}].lost = "response";
  });
  const auto in_flight = [&](NodeId, NodeId, const auto& m) {
    fates[{m.client, m.number}].in_flight = true;
  };
  world.for_each_message<Call>(in_flight);
  world.for_each_message<Answer>(in_flight);
  world.for_each<Server>([&](NodeId, const Server& server) {
    for (const Server::Order& order : viz::recent_items(server.disk.orders))
      ++fates[{order.client, order.number}].executed;
  });
  viz::DataView& table = views.table(views.text(phrase("Lost or retried requests")),
                                     {"order", "lost", "executed", "client"});
  std::int64_t answered = 0;
  for (std::int64_t i = world.history().first(); i < world.history().size(); ++i) {
    const OperationRecord& call = world.history()[i];
    answered += call.outcome == Outcome::ok ? 1 : 0;
    if (call.invoked_event < views.events - viz::recent_events_max) continue;  // attempts unknown
    const Fate& fate = fates[{call.client, call.operation.key}];
    if (fate.lost == nullptr && fate.attempts < 2 && fate.executed < 2) continue;
    const bool stuck =
        call.outcome == Outcome::pending && !fate.in_flight && world.params().retry == Retry::none;
    viz::Row& row =
        table.row(world.name(call.client) + " #" + std::to_string(call.operation.key),
                  {fate.lost == nullptr ? "–" : fate.lost, std::to_string(fate.executed) + "×",
                   outcome_cell(call.outcome, std::max<std::int64_t>(fate.attempts, 1), stuck)});
    if (fate.executed > 1) row.status = viz::Status::bad;
  }
  table.say(std::to_string(answered) + " of " +
            std::to_string(world.history().size() - world.history().first()) +
            " calls are answered.");
}

}  // namespace netsplit::remote_call
