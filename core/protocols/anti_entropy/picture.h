// The playground's picture: the replica that answers each client, or a recent stale read.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/protocols/anti_entropy/replica.h"
#include "core/protocols/parts/register_pictures.h"

namespace netsplit::anti_entropy {

// As in Client::begin. Requires: there is a replica.
inline NodeId replica_of(NodeId client, const std::vector<ReplicaValue>& replicas) {
  return replicas[static_cast<std::size_t>(client.value) % replicas.size()].id;
}

template <class P>
void add_present_sides(const View<P>& world, const std::vector<ReplicaValue>& replicas,
                       viz::Views& views, viz::DataView& view) {
  const LinkView links(world);
  std::vector<NodeSet> sides;
  view.say(views.text(
      phrase("Each client uses one replica, which answers at once and updates the others later.")));
  world.template for_each<Client>([&](NodeId client, const Client&) {
    const NodeId own = replica_of(client, replicas);
    const std::vector<Phrase> names{world.name(client), world.name(own)};
    NodeSet side{views.text(phrase("{} uses {}", names)), viz::Status::plain, {client}};
    const bool is_served = links.connects(client, own) && world.condition(own) == Condition::up;
    bool is_split = false;
    for (const ReplicaValue& replica : replicas) {
      const bool is_linked = links.connects(own, replica.id);
      is_split |= !is_linked;
      if (replica.id == own ||
          (is_served && is_linked && world.condition(replica.id) == Condition::up))
        side.nodes.push_back(replica.id);
    }
    if (!is_served) {
      side.status = viz::Status::warning;
      view.say(views.text(phrase("{} cannot reach {} and does not fail over to another replica, "
                                 "so its requests time out.",
                                 names)),
               side.status);
    } else if (is_split && view.note_status == viz::Status::plain) {
      view.say(
          views.text(phrase("The replicas keep answering, but they cannot exchange their writes.")),
          viz::Status::warning);
    }
    sides.push_back(std::move(side));
  });
  add_sides(world, replicas, sides, views, view);
}

// The moment of a stale read: the reader with its replica, and the writer with the replicas that
// had received the write. The values are only "old" and "new", because this picture is shown beside
// a run with the remedy, whose clients have written other numbers by then.
template <class P>
void add_stale_read(const View<P>& world, const std::vector<ReplicaValue>& replicas,
                    const OperationRecord& read, viz::Views& views, viz::DataView& view) {
  const OperationRecord& write = *write_before(world, read.operation.key, read.invoked_us);
  const NodeId asked = replica_of(read.client, replicas);
  const std::int64_t written = write.operation.argument;
  NodeSet writer{views.text(phrase("{} wrote a new value", {world.name(write.client)})),
                 viz::Status::plain,
                 {write.client, replica_of(write.client, replicas)}};
  const auto carries_write = [&](const Event& event, const Store& m) {
    return m.cell.value == written && event.index > write.invoked_event;
  };
  EventIndex served = read.completed_event;
  viz::for_each_event<Get>(world, views, EventKind::deliver, [&](const Event& event, const Get& m) {
    if (event.peer == read.client && m.serial == read.number)
      served = std::min(served, event.index);
  });
  viz::for_each_event<Store>(world, views, EventKind::deliver,
                             [&](const Event& event, const Store& m) {
                               if (carries_write(event, m) && event.index < served)
                                 writer.nodes.push_back(event.node);
                             });
  bool was_cut = false;
  viz::for_each_event<Store>(
      world, views, EventKind::lost, [&](const Event& event, const Store& m) {
        was_cut |= carries_write(event, m) && event.peer == asked && event.loss == LossReason::cut;
      });
  const std::vector<Phrase> values{world.name(read.client), world.name(write.client),
                                   world.name(asked)};
  view.say(
      views.text(writer.has(asked)
                     ? phrase("{} read a stale value, because {}'s write lost a conflict with "
                              "an earlier write at {}.",
                              values)
                 : was_cut
                     ? phrase("{} read a stale value, because a partition kept {}'s write from {}.",
                              values)
                     : phrase("{} read a stale value, because {}'s write had not yet reached {}.",
                              values)),
      viz::Status::bad);
  std::erase_if(writer.nodes, [&](NodeId node) { return node == asked || node == read.client; });
  const std::string old_value = views.text(phrase("old"));
  const std::string new_value = views.text(phrase("new"));
  const NodeSet reader{views.text(phrase("{} read the old value", {world.name(read.client)})),
                       viz::Status::bad,
                       {read.client, asked}};
  const auto add_client = [&](NodeId client) {
    const bool reads = client == read.client;
    viz::Row& row = view.row(client, {reads ? old_value : new_value});
    row.note = views.text(reads ? phrase("stale read") : phrase("last write"));
    if (reads) row.status = viz::Status::bad;
  };
  add_client(std::min(read.client, write.client));
  for (const ReplicaValue& replica : replicas) {
    views.states.push_back({replica.id, value_text(replica.cell.value.value_or(nothing))});
    viz::Row& row = view.row(replica.id);
    row.note = views.text(replica.id == asked ? phrase("out of date") : phrase("replica"));
    if (replica.id == asked) row.add(old_value);
    if (writer.has(replica.id)) row.add(new_value);
  }
  if (read.client != write.client) add_client(std::max(read.client, write.client));
  group_rows(
      read.client <= write.client ? std::vector{reader, writer} : std::vector{writer, reader},
      view);
}

template <class P>
std::vector<ReplicaValue> first_key_values(const View<P>& world) {
  std::vector<ReplicaValue> replicas;
  world.template for_each<Replica>([&](NodeId id, const Replica& replica) {
    replicas.push_back({id, replica.disk.cells.empty() ? Cell{} : replica.disk.cells[0]});
  });
  return replicas;
}

template <class P>
void add_sides_picture(const View<P>& world, viz::Views& views) {
  viz::DataView& view = add_sides_view(views);
  const std::vector<ReplicaValue> replicas = first_key_values(world);
  if (replicas.empty()) return;
  const auto stale = shown_subject(mark_stale_reads(world, views), world.now_us());
  if (stale && world.now_us() - world.history()[*stale].completed_us < case_kept_us)
    return add_stale_read(world, replicas, world.history()[*stale], views, view);
  add_present_sides(world, replicas, views, view);
}

}  // namespace netsplit::anti_entropy
