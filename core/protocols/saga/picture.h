// The playground's picture: one saga, with its steps forward and its compensations back.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/notable_cases.h"
#include "core/protocols/saga/orchestrator.h"
#include "core/protocols/saga/service.h"
#include "core/sim/data_views.h"

namespace netsplit::saga {

struct StepNames {
  Phrase step;
  Phrase compensation;
};

// The library's sagas place an order, and name their services after its parts.
inline StepNames step_names(const std::string& service) {
  if (service == "orders") return {phrase("create order"), phrase("cancel order")};
  if (service == "payments") return {phrase("charge card"), phrase("refund")};
  if (service == "shipping") return {phrase("ship parcel"), phrase("recall parcel")};
  return {service, phrase("undo {}", {service})};
}

// A compensation that a service was asked for more than once.
struct RepeatedCompensation {
  viz::Status status = viz::Status::plain;
  std::string sentence;
};
using Repeats = std::map<std::pair<SagaId, NodeId>, RepeatedCompensation>;

// Marks each repeated compensation, and returns the saga to show.
template <class P>
std::optional<SagaId> mark_compensations(const View<P>& world, viz::Views& views,
                                         Repeats& repeats) {
  std::vector<NotableCase> cases;
  std::set<SagaId> begun;
  std::set<SagaId> failed;
  viz::for_each_event<Do>(world, views, EventKind::send, [&](const Event& event, Do m) {
    if (begun.insert(m.saga).second) cases.push_back({event.at_us, 0, m.saga});
  });
  const auto note_failure = [&](const Event& event, const auto& m) {
    if (failed.insert(m.saga).second) cases.push_back({event.at_us, 1, m.saga});
  };
  viz::for_each_event<Failed>(world, views, EventKind::send, note_failure);
  viz::for_each_event<Compensate>(world, views, EventKind::send, note_failure);
  viz::for_each_event<Compensate>(
      world, views, EventKind::deliver, [&](const Event& event, Compensate m) {
        const Service* service = world.template as<Service>(event.node);
        const auto [repeat, is_first] = repeats.try_emplace({m.saga, event.node});
        const std::int64_t undone = service ? service->disk.count(Record::undone, m.saga) : 0;
        if (is_first || undone == 0) return;
        const std::string name = world.name(event.node);
        const std::vector<Phrase> values{name, step_names(name).compensation, m.saga};
        repeat->second.status = undone > 1 ? viz::Status::bad : viz::Status::good;
        repeat->second.sentence = views.text(
            undone > 1
                ? phrase(
                      "{} executed “{}” again, because the compensation of order {} arrived again.",
                      values)
                : phrase("{} executed “{}” only once, although the compensation of order {} "
                         "arrived again.",
                         values));
        const Phrase label = undone > 1 ? phrase("undone again") : phrase("duplicate recognised");
        views.marks.push_back(
            {event.index, repeat->second.status, views.text(label), repeat->second.sentence});
        cases.push_back({event.at_us, 2, m.saga});
      });
  if (!wants_picture(views, "latest") || cases.empty()) return shown_subject(cases, world.now_us());
  // Where the reader places each order, an earlier failure must not hide the latest one.
  const auto rank = [](const NotableCase& one) { return std::pair(one.gravity != 1, one.at_us); };
  return std::max_element(cases.begin(), cases.end(),
                          [&](const auto& a, const auto& b) { return rank(a) < rank(b); })
      ->subject;
}

// The index of the step that a service refused or that the orchestrator gave up on, if any.
template <class P>
std::optional<std::size_t> failed_step(const View<P>& world, SagaId saga) {
  std::optional<std::size_t> failed;
  std::size_t index = 0;
  world.template for_each<Service>([&](NodeId, const Service& service) {
    if (!failed && service.disk.of(saga) == Record::refused) failed = index;
    ++index;
  });
  world.template for_each<Orchestrator>([&](NodeId, const Orchestrator& orchestrator) {
    if (orchestrator.disk.count(Record::refused, saga) > 0)
      failed = static_cast<std::size_t>(orchestrator.disk.count(Record::done, saga));
  });
  return failed;
}

inline viz::Cell compensation_cell(const Phrase& name, std::int64_t undone, viz::Status repeat,
                                   viz::Views& views) {
  if (undone > 1) return viz::bad(views.text(phrase("{}, {} times", {name, undone})));
  if (repeat == viz::Status::good) return viz::good(views.text(phrase("{}, only once", {name})));
  return viz::with_status(undone == 0 ? viz::Status::muted : viz::Status::plain, views.text(name));
}

template <class P>
void add_steps_picture(const View<P>& world, viz::Views& views) {
  viz::DataView& view = views.add(viz::Kind::steps, views.text(phrase("Steps and compensations")));
  Repeats repeats;
  const SagaId saga = mark_compensations(world, views, repeats).value_or(0);
  const std::optional<std::size_t> failed = failed_step(world, saga);
  view.say(views.text(
      phrase("Each service commits its step at once, without waiting for the later steps.")));
  viz::Row& forward = view.row("");
  std::vector<viz::Cell> compensations;
  const RepeatedCompensation* repeated = nullptr;
  world.template for_each<Service>([&](NodeId id, const Service& service) {
    const StepNames names = step_names(world.name(id));
    const bool is_done = service.disk.count(Record::done, saga) > 0;
    viz::Status status = is_done ? viz::Status::good : viz::Status::muted;
    if (failed == forward.cells.size()) {
      status = viz::Status::bad;
      view.say(views.text(phrase("The step “{}” failed, so saga {} must undo its steps in reverse.",
                                 {names.step, saga})));
    }
    forward.add(viz::with_status(status, views.text(names.step)));
    if (!failed || !is_done) return;
    const RepeatedCompensation& repeat = repeats[{saga, id}];
    if (!repeat.sentence.empty()) repeated = &repeat;
    const std::int64_t undone = service.disk.count(Record::undone, saga);
    compensations.push_back(compensation_cell(names.compensation, undone, repeat.status, views));
  });
  if (repeated != nullptr) view.say(repeated->sentence, repeated->status);
  if (compensations.empty()) return;
  viz::Row& backward = view.row("");
  backward.backward = true;
  backward.cells.assign(compensations.rbegin(), compensations.rend());
}

}  // namespace netsplit::saga
