// The cards: the version at each end, and the updates that queue on the link between them.
#pragma once

#include <cstdint>

#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/link_view.h"
#include "core/protocols/state_sync/properties.h"

namespace netsplit::state_sync {

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  std::uint64_t queued = 0;
  world.template for_each_message<Update>([&](NodeId, NodeId, const Update&) { ++queued; });
  const Source* source = nullptr;
  NodeId source_id;
  world.template for_each<Source>([&](NodeId id, const Source& one) {
    source = &one;
    source_id = id;
    viz::CardWriter card(views, id, 2);
    card.value(views.text(phrase("Version {}", {one.disk.rounds.size()})));
    card.item(world.params().what == What::everything
                  ? phrase("Sends all {} records", {world.params().records})
                  : phrase("Sends only changes"));
    if (queued > 1) card.item(phrase("{} updates queued", {queued}), viz::Status::warning);
  });
  if (source == nullptr) return;
  world.template for_each<Copy>([&](NodeId id, const Copy& copy) {
    viz::CardWriter card(views, id, 2);
    const std::int64_t behind = source->behind(copy.disk.through);
    const bool is_stale = behind > rounds_behind_limit;
    const viz::Cell version =
        views.text(phrase("Version {}", {std::ssize(source->disk.rounds) - behind}));
    card.value(is_stale ? viz::bad(version) : version);
    if (behind == 0)
      card.item(phrase("Up to date"), viz::Status::good);
    else
      card.item(phrase("Behind by"),
                viz::with_status(is_stale ? viz::Status::bad : viz::Status::plain,
                                 viz::stopwatch(behind * world.params().period_us, false)));
    if (const std::int64_t rate = LinkView(world).spec(source_id, id).bytes_per_second; rate > 0)
      card.note(phrase("Link: {} bytes/s", {rate}));
  });
}

}  // namespace netsplit::state_sync
