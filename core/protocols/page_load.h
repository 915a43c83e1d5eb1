// Loading a page: latency adds up where one call waits for another.
//
// "Latency is zero" is the second of the eight fallacies of distributed computing. A page needs 40
// records from a server. Asked for one after the other, as a loop over a list does it without a
// thought, they take 40 round trips, and the page is as slow as they are together: over 80 ms that
// is 3.2 s, however thick the line is and however fast the server. Two remedies: a batch asks for
// all in one call, which is one round trip and one message, but needs a server that offers it; a
// pipeline sends the next call without waiting for the answer to the last one, which is as fast,
// and as many messages as before. Neither helps where a call needs what another one returned.
//
// Source: Deutsch and his colleagues at Sun Microsystems (1994); Cheshire, "It's the latency,
// stupid" (1996). Simplified: a client has one page open at a time; records never change.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/link_view.h"
#include "core/sim/data_views.h"
#include "core/sim/oracles.h"
#include "core/sim/protocol.h"
#include "core/sim/view.h"

namespace netsplit::page_load {

inline constexpr std::int64_t records_max = 1'000;  // of a page

struct Params {
  std::int64_t batch = 1;
  std::int64_t window = 1;
  Time work_us = 200;
  Time timeout_us = seconds(1);
  std::int64_t attempts = 5;
  bool match_answers = true;
  FIELDS(batch, window, work_us, timeout_us, attempts, match_answers)
};

// clang-format off
// Messages. The records `first` to `first + count - 1` of a page.
struct Get { std::int64_t page = 0; std::int64_t first = 0; std::int64_t count = 0;
             FIELDS(page, first, count) };
struct Records { std::int64_t page = 0; std::int64_t first = 0; std::vector<std::int64_t> values;
                 FIELDS(page, first, values) };
using Message = std::variant<Get, Records>;

// Timers.
struct NoAnswer { FIELDS_NONE };
using Timer = std::variant<NoAnswer>;

// A person's request.
struct OpenPage { std::int64_t records = 40; FIELDS(records) };
// clang-format on
using Request = std::variant<OpenPage>;

using Ctx = Context<Message, Timer, Params>;

// What every page's record says. Any number would do, as long as both sides can tell.
constexpr std::int64_t record_of(std::int64_t page, std::int64_t number) {
  return page * 1'000 + number;
}

struct Server;

struct Client {
  static constexpr Shape shape = Shape::client;
  std::int64_t wanted = 0;                     // records of the page that is loading; 0: none is
  std::int64_t asked = 0;                      // of these, the first so many were asked for
  std::map<std::int64_t, std::int64_t> calls;  // not answered yet: first record and count
  std::int64_t timeouts = 0;                   // since the last answer
  std::vector<std::int64_t> have;              // in the order in which they came
  Hidden<std::uint32_t> operation;
  struct Disk {
    std::int64_t page = 0;  // its number: an answer to an earlier page is none to this
    FIELDS(page)
  } disk;

  void on(Ctx& ctx, const OpenPage& request) {
    const std::int64_t records = std::clamp<std::int64_t>(request.records, 1, records_max);
    const std::uint32_t number = ctx.invoke({"page", disk.page + 1, records});
    if (wanted > 0) return ctx.complete(number, Outcome::failed);  // one at a time
    wanted = records;
    asked = 0;
    have.clear();
    operation.value = number;
    ++disk.page;
    ask_for_more(ctx);
  }

  // As many calls at once as the window allows: 1 is one after the other.
  void ask_for_more(Ctx& ctx) {
    while (asked < wanted && static_cast<std::int64_t>(calls.size()) < ctx.params().window) {
      const std::int64_t first = asked + 1;
      const std::int64_t count = std::min(ctx.params().batch, wanted - asked);
      calls[first] = count;
      asked += count;
      ctx.send(ctx.first<Server>(), Get{disk.page, first, count});
    }
    ctx.set_timer(NoAnswer{}, ctx.params().timeout_us);
  }
  // To read is idempotent: asking again is always safe.
  void on(Ctx& ctx, NoAnswer) {
    if (++timeouts >= ctx.params().attempts) return finish(ctx, Outcome::failed);
    for (const auto& call : calls)
      ctx.send(ctx.first<Server>(), Get{disk.page, call.first, call.second});
    ctx.set_timer(NoAnswer{}, ctx.params().timeout_us);
  }

  void on(Ctx& ctx, NodeId, const Records& m) {
    // Of an earlier page, or a second copy: answers come in any order, and each says to what.
    const bool expected = m.page == disk.page && calls.erase(m.first) > 0;
    if (wanted == 0 || (ctx.params().match_answers && !expected)) return;
    timeouts = 0;
    have.insert(have.end(), m.values.begin(), m.values.end());
    if (static_cast<std::int64_t>(have.size()) < wanted) return ask_for_more(ctx);
    finish(ctx, Outcome::ok);
  }
  void finish(Ctx& ctx, Outcome outcome) {
    ctx.cancel_timer(NoAnswer{});
    ctx.complete(operation.value, outcome, static_cast<std::int64_t>(have.size()));
    wanted = 0;
    timeouts = 0;
    calls.clear();
    if (outcome != Outcome::ok) have.clear();
  }

  std::string caption(NodeNames) const {
    const std::string records = std::to_string(have.size());
    if (wanted > 0) return "loaded " + records + " of " + std::to_string(wanted);
    return have.empty() ? "" : "records loaded: " + records;
  }
  FIELDS(wanted, asked, calls, timeouts, have, operation, disk)
};

struct Server {
  static constexpr Shape shape = Shape::storage;
  std::int64_t calls = 0;
  void on(Ctx& ctx, NodeId from, const Get& m) {
    ++calls;
    // No more than a page has, also when the message was altered on its way.
    const std::int64_t count = std::clamp<std::int64_t>(m.count, 0, records_max);
    ctx.work(ctx.params().work_us * count);
    Records records{m.page, m.first, {}};
    for (std::int64_t i = 0; i < count; ++i)
      records.values.push_back(record_of(m.page, m.first + i));
    ctx.send(from, records);
  }
  std::string caption(NodeNames) const {
    return calls == 0 ? "" : std::to_string(calls) + (calls == 1 ? " call" : " calls");
  }
  FIELDS(calls)
};

struct Protocol;

inline Verdict page_is_whole(const View<Protocol>& view);
inline Verdict page_in_time(const View<Protocol>& view);
inline Time page_time(const View<Protocol>& view);
inline void add_views(const View<Protocol>& world, viz::Views& views);

inline constexpr Time page_limit_us = milliseconds(500);

struct Protocol {
  using Message = page_load::Message;
  using Timer = page_load::Timer;
  using Request = page_load::Request;
  using Node = std::variant<Client, Server>;
  using Params = page_load::Params;
  static constexpr std::string_view name = "page_load";
  static constexpr std::string_view title = "Page load";
  static constexpr std::string_view sentence =
      "A client fetches many records from a server with sequential, pipelined or batched calls.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        count_parameter<&Params::batch>(
            "batch", 1, 1'000, "Batch size: the number of records that one call requests."),
        count_parameter<&Params::window>(
            "window", 1, 1'000,
            "Pipeline depth: the maximum number of calls in flight. 1 means sequential calls."),
        time_parameter<&Params::work_us>("work", 0, seconds(1),
                                         "Server processing time per record."),
        time_parameter<&Params::timeout_us>("timeout", milliseconds(1), hours(1),
                                            "How long a client waits without any response before "
                                            "it resends its outstanding calls."),
        count_parameter<&Params::attempts>(
            "attempts", 1, 100, "Number of consecutive timeouts after which the page load fails."),
        flag_parameter<&Params::match_answers>(
            "match_answers",
            "A client matches each response to an outstanding call. If off, it also accepts "
            "duplicated and stale responses."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    return {
        {"page_in_time", "Latency: every page loads within 500 ms.", PropertyKind::budget,
         page_in_time},
        {"page_is_whole",
         "A loaded page contains each of its records exactly once, and no other records.",
         PropertyKind::always, page_is_whole},
        {"all_answered", "Every page load eventually completes or fails.", PropertyKind::finally,
         all_answered<Protocol>},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {{"page_time", MeterUnit::time_us, "Load time of the slowest page.", page_time}};
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static bool linked(std::string_view a, std::string_view b) { return a != b; }
  static std::string describe(const OperationRecord& record, NodeNames) {
    return "page of " + std::to_string(record.operation.argument) + " records";
  }
};

inline Time page_time(const View<Protocol>& view) {
  Time longest_us = 0;
  const Time now_us = view.now_us();
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& page = view.history()[i];
    longest_us = std::max(longest_us, std::min(page.completed_us, now_us) - page.invoked_us);
  }
  return longest_us;
}

inline Verdict page_in_time(const View<Protocol>& view) {
  const Time longest_us = page_time(view);
  return measured(longest_us, page_limit_us,
                  phrase("The slowest page took {} ms.", {longest_us / 1'000}));
}

inline Verdict page_is_whole(const View<Protocol>& view) {
  Verdict verdict = holds();
  view.for_each_changed<Client>([&](NodeId id, const Client& client) {
    if (client.wanted > 0 || client.have.empty()) return;
    std::vector<std::int64_t> records = client.have;
    std::sort(records.begin(), records.end());
    for (std::size_t i = 0; i < records.size(); ++i) {
      if (records[i] == record_of(client.disk.page, static_cast<std::int64_t>(i) + 1)) continue;
      verdict = violated(phrase("{}'s page has the wrong record, {}, at position {}.",
                                {view.name(id), records[i], i + 1}),
                         {id});
      return;
    }
  });
  return verdict;
}

// Where the time of the client's latest page has gone.
inline void add_page_table(const View<Protocol>& world, NodeId id, const Client& client,
                           viz::Views& views) {
  viz::DataView& table = views.table("Page load time");
  table.owner = id;
  const Params& p = world.params();
  for (std::int64_t i = world.history().first(); i < world.history().size(); ++i) {
    const OperationRecord& page = world.history()[i];
    if (page.client != id || page.number != client.operation.value) continue;
    const std::int64_t calls = (client.asked + p.batch - 1) / p.batch;
    const Time elapsed_us = std::min(page.completed_us, world.now_us()) - page.invoked_us;
    Time responding_us = 0;  // work for responses in flight, which ended after the last step
    world.for_each_message<Records>([&](NodeId, NodeId to, const Records& m) {
      if (to == id && p.window == 1) responding_us = p.work_us * std::ssize(m.values);
    });
    const Time took_us = elapsed_us + responding_us;
    const Time work_us = std::min(elapsed_us, p.work_us * std::ssize(client.have)) + responding_us;
    const auto share = [&](Time part_us) {
      return viz::bar(part_us, std::max(took_us, page_limit_us), format_time_for_people(part_us));
    };
    table.row(p.window > 1 ? "pipelined calls" : "calls", {viz::number(calls)});
    const std::int64_t answered = (std::ssize(client.have) + p.batch - 1) / p.batch;
    table.row("round trips", {viz::number((answered + p.window - 1) / p.window)});
    table.row("network", {share(took_us - work_us)});
    table.row("server work", {share(work_us)});
    viz::Row& total = table.row(page.outcome == Outcome::pending ? "time so far" : "total",
                                {format_time_for_people(took_us)});
    total.total = true;
    if (page.outcome == Outcome::ok) total.status = viz::Status::good;
    if (took_us > page_limit_us) total.status = viz::Status::bad;
    table.row("target", {viz::muted(format_time_for_people(page_limit_us))});
  }
}

inline void mark_slow_pages(const View<Protocol>& world, viz::Views& views) {
  for (std::int64_t i = viz::first_recent_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& page = world.history()[i];
    if (page.outcome != Outcome::ok || page.completed_us - page.invoked_us <= page_limit_us)
      continue;
    const Phrase label =
        phrase("page took {}", {format_time_for_people(page.completed_us - page.invoked_us)});
    views.marks.push_back({page.completed_event, viz::Status::bad, views.text(label), {}});
  }
}

inline void add_cards(const View<Protocol>& world, viz::Views& views) {
  const NodeId first_client = world.first<Client>();
  world.for_each<Client>([&](NodeId id, const Client& client) {
    viz::CardWriter card(views, id, 3);
    const OperationRecord* page = latest_operation(world, id, [&](const OperationRecord& one) {
      return one.number == client.operation.value;
    });
    if (page == nullptr) return card.note(phrase("Empty"));
    constexpr std::int64_t boxes_max = 12;  // so many records are drawn as one box each
    const std::int64_t records = page->operation.argument;
    card.item(
        records > boxes_max ? phrase("{} of {} records", {client.have.size(), records}) : Phrase(),
        viz::bar(std::ssize(client.have), records));
    viz::Cell taken = time_taken(world, *page);
    if (page->outcome == Outcome::ok) taken.status = viz::Status::good;
    if (taken.value > page_limit_us || page->outcome == Outcome::failed)
      taken.status = viz::Status::bad;
    card.item(page->outcome == Outcome::ok        ? phrase("Loaded in")
              : page->outcome == Outcome::pending ? phrase("Loading for")
                                                  : phrase("Failed after"),
              taken);
    card.note(phrase("Target: {}", {format_time_for_people(page_limit_us)}));
  });
  world.for_each<Server>([&](NodeId id, const Server& server) {
    viz::CardWriter card(views, id, 1);
    card.value(views.text(plural(static_cast<std::uint64_t>(server.calls), "{} call", "{} calls")));
    if (first_client == nobody) return;
    const Time latency_us = LinkView(world).spec(first_client, id).latency.base_us;
    card.note(phrase("{} each way", {format_time_for_people(latency_us)}));
  });
}

// What the window shows: the first client's page, and the records of all clients over time.
inline void add_views(const View<Protocol>& world, viz::Views& views) {
  mark_slow_pages(world, views);
  if (wants_cards(world, views)) add_cards(world, views);
  if (const NodeId first = world.first<Client>(); first != nobody)
    add_page_table(world, first, *world.as<Client>(first), views);
  const std::int64_t loaded =
      world.sum<Client>([](const Client& client) { return std::ssize(client.have); });
  views.plot("Records loaded").series("records", loaded);
}

}  // namespace netsplit::page_load
