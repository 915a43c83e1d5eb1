// The picture of whether the replicas of a read overlap those of the write before it.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/protocols/parts/register_pictures.h"
#include "core/protocols/quorum_register/client.h"
#include "core/protocols/quorum_register/replica.h"

namespace netsplit::quorum_register {

inline Cell cell_at(const Replica& replica, std::int64_t key) {
  const auto at = replica.disk.cells.find(key);
  return at == replica.disk.cells.end() ? Cell{} : at->second;
}

// The first `count_max` responses of type M that reached the client before the operation completed.
template <class M, class P>
std::map<NodeId, M> responses_to(const View<P>& world, const viz::Views& views,
                                 const OperationRecord& record, std::int64_t count_max) {
  const std::uint32_t tag = 2 * record.number + (std::is_same_v<M, Stored> ? 1 : 0);
  std::map<NodeId, M> responses;
  viz::for_each_event<M>(world, views, EventKind::deliver, [&](const Event& event, const M& m) {
    const bool in_time = record.completed_event == no_event || event.index < record.completed_event;
    if (event.node == record.client && m.tag == tag && in_time && std::ssize(responses) < count_max)
      responses.emplace(event.peer, m);
  });
  return responses;
}

inline bool quorums_overlap(const Params& params) {
  return params.read_quorum + params.write_quorum > params.copies;
}

inline Phrase saved_by_overlap(const RunView& world, const OperationRecord& read) {
  return phrase(
      "{} read the latest value despite an outdated replica, because the quorums overlap.",
      {world.name(read.client)});
}

// A read that saw a concurrent write would not match the write set beside it.
inline bool matches_write_set(const RunView& world, const OperationRecord& read) {
  const OperationRecord* write = write_before(world, read.operation.key, read.invoked_us);
  return write != nullptr && write->operation.argument == read.result;
}

// Marks each read that got an outdated response and still returned a fresh value.
template <class P>
void mark_saved_reads(const View<P>& world, viz::Views& views, std::vector<NotableCase>& cases) {
  const KnownWrites writes(world, viz::first_recent_operation(world));
  std::map<std::pair<NodeId, std::uint32_t>, std::int64_t> reads;  // by client and tag
  for (std::int64_t i = first_pictured_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& read = world.history()[i];
    if (read.operation.name == "read" && read.outcome == Outcome::ok && !writes.miss(read))
      reads[{read.client, 2 * read.number}] = i;
  }
  viz::for_each_event<Held>(
      world, views, EventKind::deliver, [&](const Event& event, const Held& m) {
        const auto found = reads.find({event.node, m.tag});
        if (found == reads.end()) return;
        OperationRecord alone =
            world.history()[found->second];  // as if this were the only response
        alone.result = m.cell.value.value_or(nothing);
        if (event.index > alone.completed_event || !writes.miss(alone)) return;
        views.marks.push_back({alone.completed_event, viz::Status::good,
                               views.text(phrase("fresh read")),
                               views.text(saved_by_overlap(world, alone))});
        if (matches_write_set(world, world.history()[found->second]))
          cases.push_back({alone.completed_us, 1, found->second});
        reads.erase(found);
      });
}

// Marks the stale reads, and those that the quorums prevented. Returns the operations to show.
template <class P>
std::vector<NotableCase> mark_operations(const View<P>& world, viz::Views& views) {
  const Params& params = world.params();
  std::vector<NotableCase> cases = mark_stale_reads(world, views);
  const bool is_strict = quorums_overlap(params) && !params.handoff;
  if (is_strict) mark_saved_reads(world, views, cases);
  for (std::int64_t i = first_pictured_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& record = world.history()[i];
    if (record.outcome == Outcome::ok) {
      if (record.operation.name == "read" && matches_write_set(world, record))
        cases.push_back({record.completed_us, 0, i});
      continue;
    }
    const Time stuck_us = record.invoked_us + std::min(2 * params.retry_us, params.give_up_us);
    if (stuck_us <= world.now_us()) cases.push_back({stuck_us, 1, i});
    // A request whose client has crashed never completes, and has not timed out.
    if (record.outcome == Outcome::pending || record.completed_us == never_us || !is_strict)
      continue;
    const Phrase sentence =
        phrase("{}'s request reached no quorum, so it timed out instead of risking a stale read.",
               {world.name(record.client)});
    views.marks.push_back({record.completed_event, viz::Status::good,
                           views.text(phrase("no stale read")), views.text(sentence)});
  }
  return cases;
}

template <class P>
std::vector<ReplicaValue> preference_list(const View<P>& world, std::int64_t key) {
  std::vector<ReplicaValue> replicas;
  world.template for_each<Replica>([&](NodeId id, const Replica& replica) {
    if (std::ssize(replicas) < world.params().copies)
      replicas.push_back({id, cell_at(replica, key)});
  });
  return replicas;
}

struct NodeSet {
  std::string label;
  viz::Status status = viz::Status::plain;
  std::vector<NodeId> nodes;

  bool has(NodeId node) const { return std::find(nodes.begin(), nodes.end(), node) != nodes.end(); }
};

// Makes the sets the view's groups. The rows, each of which must have a node, are put in an order
// in which the members of the first set are neighbours, and also those of the last set.
inline void group_rows(const std::vector<NodeSet>& sets, viz::DataView& view) {
  if (sets.empty()) return;
  const NodeSet& first = sets.front();
  const NodeSet& last = sets.back();
  const bool overlap = std::any_of(first.nodes.begin(), first.nodes.end(),
                                   [&](NodeId node) { return last.has(node); });
  // The first row stays at the left, where the network usually has it too.
  const bool flips =
      !view.rows.empty() && !first.has(view.rows[0].node) && last.has(view.rows[0].node);
  const auto place = [&](const viz::Row& row) {
    if (first.has(row.node) != last.has(row.node)) return first.has(row.node) != flips ? 0 : 2;
    return first.has(row.node) || !overlap ? 1 : 3;
  };
  std::stable_sort(view.rows.begin(), view.rows.end(),
                   [&](const viz::Row& a, const viz::Row& b) { return place(a) < place(b); });
  for (const NodeSet& set : sets) {
    if (set.nodes.empty()) continue;
    viz::Group group{set.label, {}, set.status};
    for (std::size_t i = 0; i < view.rows.size(); ++i)
      if (set.has(view.rows[i].node)) group.rows.push_back(i);
    view.groups.push_back(std::move(group));
  }
}

inline void explain_quorums(const Params& params, viz::Views& views, viz::DataView& view) {
  const std::vector<Phrase> values{params.read_quorum + params.write_quorum, params.copies};
  if (quorums_overlap(params)) {
    view.say(views.text(phrase(
        "R + W = {} exceeds N = {}, so every read meets a replica of the latest write.", values)));
  } else {
    view.say(
        views.text(phrase("R + W = {} does not exceed N = {}, so a read can miss the latest write.",
                          values)),
        viz::Status::warning);
  }
}

// The quorum that a stuck request needs: the replicas that have responded in its present phase,
// and as many others as it lacks. Those others are also added to `silent`.
template <class P>
NodeSet stuck_set(const View<P>& world, const OperationRecord& stuck, NodeSet asked,
                  NodeSet& silent, viz::Views& views, viz::DataView& view) {
  const Params& params = world.params();
  std::int64_t needed = params.read_quorum;
  if (stuck.operation.name == "write" &&
      (std::ssize(asked.nodes) == needed || !params.ask_version)) {
    needed = params.write_quorum;
    asked.nodes.clear();
    for (const auto& [id, m] : responses_to<Stored>(world, views, stuck, needed))
      asked.nodes.push_back(id);
  }
  const std::string client = world.name(stuck.client);
  asked.label =
      views.text(phrase("{} needs {}, but reached {}", {client, needed, asked.nodes.size()}));
  for (const ReplicaValue& replica : preference_list(world, stuck.operation.key)) {
    if (std::ssize(asked.nodes) >= needed || asked.has(replica.id)) continue;
    asked.nodes.push_back(replica.id);
    silent.nodes.push_back(replica.id);
  }
  asked.status = viz::Status::warning;
  if (quorums_overlap(params)) {
    view.say(views.text(phrase("{}'s request needs {} replicas, so it times out instead of "
                               "risking a stale read.",
                               {client, needed})),
             asked.status);
  }
  return asked;
}

// The replicas that acknowledged the write before `shown`, and those that responded to `shown`,
// which is a read or a request that is stuck. `verdict` is the status of its mark.
template <class P>
void add_quorums(const View<P>& world, const OperationRecord& shown, viz::Status verdict,
                 viz::Views& views, viz::DataView& view) {
  const Params& params = world.params();
  NodeSet stored;
  std::map<NodeId, std::int64_t> values;
  // A stuck request is compared with the writes that the other replicas accepted meanwhile.
  const bool is_ok = shown.outcome == Outcome::ok;
  const Time before_us = is_ok ? shown.invoked_us : shown.completed_us;
  const OperationRecord* write = write_before(world, shown.operation.key, before_us);
  if (write != nullptr) {
    const std::string writer = world.name(write->client);
    stored.label =
        views.text(is_ok ? phrase("{} wrote {} (W = {})",
                                  {writer, write->operation.argument, params.write_quorum})
                         : phrase("{} wrote (W = {})", {writer, params.write_quorum}));
    for (const auto& [id, m] : responses_to<Stored>(world, views, *write, params.write_quorum)) {
      stored.nodes.push_back(id);
      values[id] = write->operation.argument;
    }
  }
  const std::string client = world.name(shown.client);
  NodeSet asked{views.text(phrase("{} read {} (R = {})",
                                  {client, value_text(shown.result), params.read_quorum})),
                verdict,
                {}};
  for (const auto& [id, m] : responses_to<Held>(world, views, shown, params.read_quorum)) {
    asked.nodes.push_back(id);
    values[id] = m.cell.value.value_or(nothing);
  }
  NodeSet silent;
  if (!is_ok) {
    asked = stuck_set(world, shown, asked, silent, views, view);
  } else if (verdict == viz::Status::good) {
    view.say(views.text(saved_by_overlap(world, shown)), verdict);
  } else if (verdict == viz::Status::bad) {
    view.say(views.text(quorums_overlap(params)
                            ? phrase("{} read a stale value.", {client})
                            : phrase("{} read a stale value, because with R + W ≤ N the read set "
                                     "can miss the write set.",
                                     {client})),
             verdict);
  }
  for (const ReplicaValue& replica : preference_list(world, shown.operation.key)) {
    const NodeId id = replica.id;
    viz::Row& row = view.row(id);
    // A stuck request returns no number, and the run without the remedy has written other numbers.
    if (values.contains(id) && is_ok) {
      row.add(value_text(values[id]));
    } else if (values.contains(id) && write != nullptr) {
      const bool is_new = stored.has(id) || values[id] == write->operation.argument;
      row.add(views.text(is_new ? phrase("new") : phrase("old")));
    }
    const bool is_stale = verdict == viz::Status::bad;
    if (silent.has(id)) {
      row.status = viz::Status::warning;
      row.note = views.text(phrase("no response"));
    } else if (asked.has(id) && is_ok && (is_stale || values[id] != shown.result)) {
      row.status = is_stale ? viz::Status::bad : viz::Status::plain;
      row.note = views.text(phrase("out of date"));
    } else if (asked.has(id) && stored.has(id) && is_ok) {
      row.status = viz::Status::good;
      row.note = views.text(phrase("in both sets"));
    } else if (asked.has(id) || stored.has(id)) {
      row.note = views.text(phrase("replica"));
    } else {
      row.status = viz::Status::muted;
      row.note = views.text(phrase("in neither set"));
    }
  }
  group_rows({stored, asked}, view);
}

template <class P>
void add_quorums_picture(const View<P>& world, viz::Views& views) {
  const std::vector<NotableCase> cases = mark_operations(world, views);
  viz::DataView& view = views.add(viz::Kind::sets, views.text(phrase("Write set and read set")));
  explain_quorums(world.params(), views, view);
  const auto shown = shown_subject(cases, world.now_us());
  if (!shown) return;
  const OperationRecord& record = world.history()[*shown];
  viz::Status verdict = viz::Status::plain;
  for (const viz::Mark& mark : views.marks)
    if (mark.event == record.completed_event) verdict = mark.status;
  add_quorums(world, record, verdict, views, view);
}

}  // namespace netsplit::quorum_register
