// What the window shows: the transfers that reached the bank, and which defences are on.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/protocols/secure_channel/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::secure_channel {

// The attack that made this transfer, or null if it is genuine.
inline const char* attack_behind(const Transfer& m, bool seen_before) {
  if (m.origin.value.author != m.text.payer) return "forged";
  if (!as_written({m.text, m.origin})) return "altered";
  return seen_before ? "replayed" : nullptr;
}

// The first of the bank's checks that a rejected transfer failed.
inline Phrase rejection_of(const Transfer& m, const Params& params) {
  if (params.authentication && !tag_fits(m)) return phrase("Rejected: wrong MAC");
  if (params.authorisation && m.text.sender != m.text.payer) return phrase("Not authorised");
  return phrase("Rejected: old nonce");
}

struct HandledTransfer {
  Transfer transfer;
  bool is_paid = false;
  bool is_copy = false;  // of a transfer that the bank had paid before
};

// The bank remembers no rejected transfers, so the list comes from its messages.
template <class P>
std::vector<HandledTransfer> handled_transfers(const View<P>& world, const viz::Views& views,
                                               NodeId bank) {
  std::map<std::uint64_t, bool> accepted;  // by step
  viz::for_each_event<Answer>(world, views, EventKind::send, [&](const Event& e, const Answer& m) {
    if (e.node == bank) accepted[e.step] = m.accepted;
  });
  std::vector<HandledTransfer> handled;
  std::set<std::pair<NodeId, std::int64_t>> paid;  // by author and operation
  const auto add = [&](const Event& event, const Transfer& m) {
    if (event.node != bank || !accepted.contains(event.step)) return;
    const bool is_paid = accepted[event.step];
    handled.push_back(
        {m, is_paid,
         is_paid && !paid.emplace(m.origin.value.author, m.origin.value.number).second});
  };
  viz::for_each_event<Transfer>(world, views, EventKind::deliver, add);
  return handled;
}

template <class P>
void add_transfers(const View<P>& world, NodeId bank, viz::Views& views) {
  viz::DataView& table = views.table("Transfers", {"accounts", "amount", "result"});
  table.owner = bank;
  const auto name = [&](NodeId id) {
    return id.value >= 0 && id.value < world.node_count() ? world.name(id) : "?";
  };
  for (const auto& [m, is_paid, is_copy] : handled_transfers(world, views, bank)) {
    viz::Row& row = table.row(name(m.text.payer) + " → " + name(m.text.payee),
                              {"$" + std::to_string(m.text.amount)});
    const char* attack = attack_behind(m, is_copy);
    if (!is_paid)
      row.add(views.text(rejection_of(m, world.params()))).status = viz::Status::good;
    else if (attack != nullptr)
      row.add(std::string(attack) + ", paid").status = viz::Status::bad;
    else
      row.add("paid");
  }
}

inline viz::Cell defence(const std::string& name, bool on) {
  return on ? viz::good(name) : viz::muted("no " + name);
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  const NodeId bank = world.template first<Bank>();  // only the first receives transfers
  if (views.wants("transfers") && bank != nobody) add_transfers(world, bank, views);
  const Params& p = world.params();
  if (!views.wants("defences")) return;
  viz::DataView& table = views.table("Defences");
  table.row("", {defence("encryption", p.encryption), defence("authentication", p.authentication)});
  table.row("", {defence("authorisation", p.authorisation), defence("replay nonce", p.nonce)});
  if (const std::int64_t secrets = secrets_learned(world); secrets > 0)
    table.say("Secrets read by the attacker: " + std::to_string(secrets), viz::Status::bad);
}

}  // namespace netsplit::secure_channel
