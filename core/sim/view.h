// What a property may look at: the whole system at one moment (run_view.h), typed, read only.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "core/sim/run_view.h"
#include "core/sim/world.h"

namespace netsplit {

template <class P>
class View : public RunView {
 public:
  View(const World<P>& world, const Trace* trace, Looks* looks = nullptr)
      : RunView(world, &world.params(), trace, looks) {}
  // Requires: the moment is one of this protocol.
  explicit View(const Moment& moment) : RunView(moment) {}

  const typename P::Params& params() const {
    return *static_cast<const typename P::Params*>(RunView::params());
  }
  // The node's state as this role, or null when it has another.
  template <class Role>
  const Role* as(NodeId id) const {
    if (looks_ != nullptr && id != looks_->own) looks_->roles |= role_bit<Role>;
    return std::get_if<Role>(static_cast<const typename P::Node*>(state(id)));
  }
  // visit(NodeId, const Role&) for every node of the role, in order.
  template <class Role, class Visit>
  void for_each(Visit visit) const {
    if (looks_ != nullptr) looks_->roles |= role_bit<Role>;
    topology().each_of(role_index<Role>, [&](NodeId id) {
      if (const Role* role = as<Role>(id)) visit(id, *role);
    });
  }

  // The same for those that may have changed since the property was last asked and found nothing:
  // an *always* that held, a *sometimes* that was not seen. They are few, however many nodes there
  // are; all where that is not known, and when some node was paused, crashed, came or went.
  // Requires: what is asked of a node depends on its own state, on conditions and parameters alone.
  template <class Role, class Visit>
  void for_each_changed(Visit visit) const {
    if (!only_changes()) return for_each<Role>(visit);
    const auto look_at = [&](NodeId id) {
      if (const Role* role = as<Role>(id)) visit(id, *role);
    };
    const std::vector<NodeId>& changed = world_->changes().nodes;
    if (changed.size() == 1) return look_at(changed.front());  // nearly always
    std::vector<NodeId> in_order = changed;
    std::sort(in_order.begin(), in_order.end());
    in_order.erase(std::unique(in_order.begin(), in_order.end()), in_order.end());
    for (const NodeId id : in_order) look_at(id);
  }

  // The first node of the role, or nobody.
  template <class Role>
  NodeId first() const {
    NodeId found;
    for_each<Role>([&](NodeId id, const Role&) { found = found == nobody ? id : found; });
    return found;
  }
  // The sum of part(const Role&) over the nodes of the role.
  template <class Role, class Part>
  std::int64_t sum(Part part) const {
    std::int64_t total = 0;
    for_each<Role>([&](NodeId, const Role& role) { total += part(role); });
    return total;
  }
  template <class Role>
  std::int64_t count() const {
    return sum<Role>([](const Role&) { return 1; });
  }

  // What a property has noted when it was last asked, where it now looks at changes only; new notes
  // where it looks at everything. They are no part of the run: a copy of it has none.
  template <class Notes>
  Notes& notes() const {
    std::shared_ptr<void>& kept = looks_ != nullptr ? looks_->notes : own_notes_;
    if (!only_changes() || kept == nullptr) kept = std::make_shared<Notes>();
    return *static_cast<Notes*>(kept.get());
  }

  // Whether a property must look at everything. look(Notes&) goes through what has changed,
  // and says whether something may be wrong; with new notes it is shown everything as changed. A
  // check, whose states have no step before them, pays for no notes.
  template <class Notes, class Look>
  bool suspects(Look look) const {
    if (!only_changes()) return true;
    auto& kept = notes<std::optional<Notes>>();
    looks_->only_changes = kept.has_value();
    if (!kept) kept = Notes{};
    const bool found = look(*kept);
    looks_->only_changes = true;
    return found;
  }

  // What a stopwatch counts over all nodes of a role, kept from moment to moment.
  // Counted::count(view, NodeId, const Role&) is called for each, and again when it has acted; it
  // says whether that may change the answer at another node. Requires: one for each stopwatch; it
  // depends on these nodes' states, on conditions and parameters alone.
  template <class Role, class Counted>
  const Counted& tally() const {
    Tally& kept = looks_ != nullptr && looks_->tally != nullptr ? *looks_->tally : own_tally_;
    if (kept.counted == nullptr) {
      auto counted = std::make_shared<Counted>();
      Looks looks;
      View view = *this;
      view.looks_ = &looks;
      view.template for_each<Role>(
          [&](NodeId id, const Role& role) { counted->count(view, id, role); });
      if (looks_ != nullptr) looks_->count += looks.count;
      kept = {std::move(counted), recount<Role, Counted>};
    }
    return *static_cast<const Counted*>(kept.counted.get());
  }

  // make(view), once for all the nodes of which a stopwatch is asked at a moment: what is the same
  // for each of them.
  template <class Make>
  const std::invoke_result_t<Make, const View&>& once(Make make) const {
    struct Made {
      std::invoke_result_t<Make, const View&> value;
      Looks looks;
    };
    std::shared_ptr<void>& kept = looks_ != nullptr ? looks_->notes : own_notes_;
    if (kept == nullptr) {
      auto made = std::make_shared<Made>();
      View view = *this;
      view.looks_ = &made->looks;
      made->value = make(view);
      if (looks_ != nullptr) looks_->count += made->looks.count;
      kept = std::move(made);
    }
    const Made& made = *static_cast<const Made*>(kept.get());
    if (looks_ != nullptr) {
      looks_->roles |= made.looks.roles;
      looks_->at_time |= made.looks.at_time;
      looks_->at_operations |= made.looks.at_operations;
    }
    return made.value;
  }

  // visit(from, to, const M&) for every message of the type that has not arrived, in no order that
  // means anything.
  template <class M, class Visit>
  void for_each_message(Visit visit) const {
    each_message([&](NodeId from, NodeId to, const void* content) {
      if (const M* message = std::get_if<M>(static_cast<const typename P::Message*>(content)))
        visit(from, to, *message);
    });
  }

 private:
  template <class Role, class Counted>
  static bool recount(void* counted, const WorldBase& world, NodeId id, Looks& looks) {
    const View view(static_cast<const World<P>&>(world), nullptr, &looks);
    const Role* role = view.template as<Role>(id);
    return role != nullptr && static_cast<Counted*>(counted)->count(view, id, *role);
  }

  template <class Role>
  static constexpr std::int32_t role_index = [] {
    std::int32_t at = 0, found = 0;
    detail::alternatives<typename P::Node>::for_each([&]<class One>() {
      if (std::is_same_v<One, Role>) found = at;
      ++at;
    });
    return found;
  }();
  template <class Role>
  static constexpr std::uint64_t role_bit = std::uint64_t{1} << (role_index<Role> % 64);

  mutable std::shared_ptr<void> own_notes_;
  mutable Tally own_tally_;
};

}  // namespace netsplit
