// What the window shows: the steps and compensations of a saga, and the outcomes of the latest.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/protocols/saga/client.h"
#include "core/protocols/saga/picture.h"
#include "core/protocols/saga/service.h"
#include "core/sim/data_views.h"

namespace netsplit::saga {

inline constexpr std::size_t listed_sagas_max = 4;

struct SagaSummary {
  SagaId saga = 0;
  const OperationRecord* request = nullptr;
  std::int64_t in_force = 0;  // steps that are done and not compensated
  bool undone_twice = false;
};

// The latest sagas, in the order in which clients began them.
template <class P>
std::vector<SagaSummary> latest_sagas(const View<P>& world) {
  std::map<NodeId, SagaId> base = numbers_of_clients<Client>(world);
  std::vector<SagaSummary> all;
  const auto& history = world.history();
  for (auto i = history.size() - 1; i >= history.first() && all.size() < listed_sagas_max; --i) {
    if (history[i].operation.name != "transact") continue;
    SagaSummary one{base[history[i].client] + history[i].number, &history[i]};
    world.template for_each<Service>([&](NodeId, const Service& service) {
      const std::int64_t in_force = service.in_force(one.saga);
      one.in_force += in_force > 0 ? 1 : 0;
      one.undone_twice |= in_force < 0;
    });
    all.insert(all.begin(), one);
  }
  return all;
}

// The saga to show in detail: the oldest that is faulty or half done, or else the latest.
inline SagaSummary most_notable(const std::vector<SagaSummary>& all, std::int64_t steps) {
  for (const SagaSummary& one : all)
    if (one.undone_twice || (one.in_force > 0 && one.in_force < steps)) return one;
  return all.empty() ? SagaSummary{} : all.back();
}

inline void add_step(const Service& service, SagaId saga, bool visible, viz::Row& row) {
  const std::int64_t undone = service.disk.count(Record::undone, saga);
  if (service.disk.count(Record::done, saga) > 0) {
    row.add(visible || undone > 0 ? viz::entry(-1, "done") : viz::entry(-1, "pending", false));
  } else if (service.disk.of(saga) == Record::refused) {
    row.add(viz::warning(viz::entry(-1, "failed")));
  } else {
    row.add(viz::muted("–"));
  }
  if (undone > 1) {
    row.add("undone " + std::to_string(undone) + " times").status = viz::Status::bad;
  } else {
    row.add(undone == 1 ? viz::good("undone") : viz::Cell());
  }
}

template <class P>
void add_steps(const View<P>& world, const SagaSummary& shown, NodeId last, viz::Views& views) {
  viz::DataView& table =
      views.table(shown.saga == 0 ? "Saga" : "Saga " + std::to_string(shown.saga),
                  {"", "step", "compensation"});
  std::map<NodeId, std::int64_t> compensations;  // that were requested
  viz::for_each_event<Compensated>(world, views, EventKind::send,
                                   [&](const Event& event, Compensated m) {
                                     if (m.saga == shown.saga) ++compensations[event.node];
                                   });
  std::map<NodeId, std::int64_t> seen;  // reads since the saga began that showed the step
  viz::for_each_event<Value>(
      world, views, EventKind::send, [&](const Event& event, const Value& m) {
        if (shown.request != nullptr && event.index > shown.request->invoked_event)
          seen[event.node] += m.done.contains(shown.saga) ? 1 : 0;
      });
  if (world.params().pending) {  // five columns need short headings
    table.columns.back() = "undo";
    table.columns.emplace_back("lock");
  }
  if (!seen.empty()) table.columns.emplace_back("reader");
  world.template for_each<Service>([&](NodeId id, const Service& service) {
    viz::Row& row = table.row(id);
    const bool visible = service.shows(shown.saga, world.params(), id == last);
    add_step(service, shown.saga, visible, row);
    if (world.params().pending) {
      const bool held = !visible && service.in_force(shown.saga) > 0;
      row.add(held ? viz::warning("held") : visible ? viz::good("released") : viz::Cell());
    }
    const std::int64_t undone = service.disk.count(Record::undone, shown.saga);
    if (compensations[id] > 1 && undone == 1 && table.note.empty())
      table.say(world.name(id) + " ignored a repeated Compensate.", viz::Status::good);
    if (!seen.contains(id)) return;
    row.add(seen[id] > 0 ? viz::Cell("seen") : viz::muted("not seen"));
    if (seen[id] > 0 && undone > 0) {
      row.status = viz::Status::bad;
      table.say("Dirty read: a reader saw a step that was then undone.", row.status);
    } else if (!visible && service.in_force(shown.saga) > 0 && table.note.empty()) {
      table.say("Semantic lock: readers do not see a pending step.", viz::Status::good);
    }
  });
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  if (wants_picture(views, "steps")) add_steps_picture(world, views);
  if (!views.wants("tables")) return;
  std::int64_t steps = 0;
  NodeId last;
  world.template for_each<Service>([&](NodeId id, const Service&) {
    ++steps;
    last = id;
  });
  const std::vector<SagaSummary> all = latest_sagas(world);
  add_steps(world, most_notable(all, steps), last, views);
  viz::DataView& table = views.table("Outcomes", {"", "steps in effect", "client sees"});
  for (const SagaSummary& one : all) {
    const viz::Cell bar =
        viz::bar(one.in_force, steps, std::to_string(one.in_force) + "/" + std::to_string(steps));
    viz::Row& row = table.row("#" + std::to_string(one.saga),
                              {one.in_force > 0 && one.in_force < steps ? viz::warning(bar) : bar});
    const Outcome told = one.request->outcome;
    if (told == Outcome::pending) row.add(viz::muted("waiting"));
    if (told == Outcome::unknown) row.add(viz::warning("unknown"));
    if (told == Outcome::ok) row.add("OK");
    if (told == Outcome::failed) row.add("failed");
  }
}

}  // namespace netsplit::saga
