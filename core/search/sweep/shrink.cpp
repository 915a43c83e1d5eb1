#include "core/search/sweep/shrink.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/names.h"

namespace netsplit::check {
namespace {

// Takes the nodes first .. first + count - 1 out of one group, and out of all that names them.
void remove_nodes(Setup& setup, std::size_t group, std::int32_t first, std::int32_t count) {
  const auto gone = [&](NodeId id) { return id.value >= first && id.value < first + count; };
  const auto renumber = [&](NodeId& id) {
    if (id.value >= first + count) id.value -= count;
  };
  setup.nodes[group].count -= count;
  if (setup.nodes[group].count == 0) {
    setup.nodes.erase(setup.nodes.begin() + static_cast<std::ptrdiff_t>(group));
  }
  std::erase_if(setup.links,
                [&](const LinkException& one) { return gone(one.from) || gone(one.to); });
  for (LinkException& one : setup.links) {
    renumber(one.from);
    renumber(one.to);
  }
  std::erase_if(setup.script, [&](Input& input) {
    if (gone(input.message.from) || gone(input.message.to)) return true;
    renumber(input.message.from);
    renumber(input.message.to);
    for (auto& nodes : input.groups) {
      std::erase_if(nodes, gone);
      if (nodes.empty()) return true;
      for (NodeId& id : nodes) renumber(id);
    }
    return false;
  });
}

// The number that `reach` finds in a setup, towards the target: there, else half the way again and
// again, else to a round time.
template <class Reach>
void lower(Shrinker& shrinker, Reach reach, std::int64_t target, bool is_time) {
  const auto set = [&](std::int64_t value) {
    return shrinker.attempt_change([&](Setup& setup) { reach(setup) = value; });
  };
  const auto value_of_best = [&] {
    Setup best = shrinker.best();
    return reach(best);
  };
  if (value_of_best() == target || set(target)) return;
  while (true) {
    const std::int64_t now = value_of_best();
    const std::int64_t half = now - (now - target) / 2;
    if (half == now || !set(half)) break;
  }
  if (!is_time) return;
  for (const Time unit_us : {seconds(1), milliseconds(100), milliseconds(10), milliseconds(1)}) {
    const std::int64_t now = value_of_best();
    if (now % unit_us == 0 || set(now - now % unit_us)) return;
    if (target > now && set(now - now % unit_us + unit_us)) return;
  }
}

void fewer_inputs(Shrinker& shrinker) {
  remove_in_chunks([&] { return shrinker.best().script.size(); },
                   [&](std::size_t begin, std::size_t end) {
                     return shrinker.attempt_change([&](Setup& setup) {
                       setup.script.erase(setup.script.begin() + static_cast<std::ptrdiff_t>(begin),
                                          setup.script.begin() + static_cast<std::ptrdiff_t>(end));
                     });
                   });
}

// An *always* is violated at a moment, and what comes after it does not matter. The end stands at
// a round time.
void shorter(Shrinker& shrinker) {
  constexpr Time unit_us = milliseconds(10);
  if (shrinker.kind() != PropertyKind::always) return;
  const Time until_us =
      std::max<Time>((shrinker.violated_us() + unit_us - 1) / unit_us, 1) * unit_us;
  if (until_us < shrinker.best().until_us)
    shrinker.attempt_change([&](Setup& setup) { setup.until_us = until_us; });
}

// A protocol may count on each of its roles: one node of each stays.
void fewer_nodes(Shrinker& shrinker) {
  const auto is_last_of_role = [&](std::size_t group, std::int32_t taken) {
    std::int32_t count = -taken;
    for (const NodeGroup& other : shrinker.best().nodes) {
      if (other.role == shrinker.best().nodes[group].role) count += other.count;
    }
    return count == 0;
  };
  for (std::size_t group = shrinker.best().nodes.size(); group-- > 0;) {
    std::int32_t first = 0;
    for (std::size_t i = 0; i < group; ++i) first += shrinker.best().nodes[i].count;
    std::int32_t take = shrinker.best().nodes[group].count;
    while (take > 0 && group < shrinker.best().nodes.size()) {
      const std::int32_t left = shrinker.best().nodes[group].count;
      take = std::min(take, left);
      const bool removed =
          !is_last_of_role(group, take) && shrinker.attempt_change([&](Setup& setup) {
            remove_nodes(setup, group, first + left - take, take);
          });
      if (removed && take == left) break;
      if (!removed) take /= 2;
    }
    if (group >= shrinker.best().nodes.size()) continue;
    shrinker.attempt_change([&](Setup& setup) { setup.nodes[group].clock = ClockSpec{}; });
  }
}

void usual_parameters(Shrinker& shrinker) {
  const ProtocolInfo& protocol = shrinker.first_run().protocol();
  for (std::size_t i = shrinker.best().parameters.size(); i-- > 0;) {
    const bool removed = shrinker.attempt_change([&](Setup& setup) {
      setup.parameters.erase(setup.parameters.begin() + static_cast<std::ptrdiff_t>(i));
    });
    if (removed) continue;
    for (const ParameterInfo& info : protocol.parameters) {
      if (info.name != shrinker.best().parameters[i].first || info.unit == Unit::choice) continue;
      const auto reach = [i](Setup& setup) -> std::int64_t& { return setup.parameters[i].second; };
      lower(shrinker, reach, info.usual, info.unit == Unit::time);
    }
  }
}

void lower_link(Shrinker& shrinker, LinkSpec& (*reach)(Setup&, std::size_t), std::size_t index) {
  const LinkSpec usual;
  const auto at = [&](Setup& setup) -> LinkSpec& { return reach(setup, index); };
  shrinker.attempt_change([&](Setup& setup) { at(setup).latency.model = LatencyModel::fixed; });
  shrinker.attempt_change([&](Setup& setup) { at(setup).fifo = false; });
  const auto number = [&](std::int64_t LinkSpec::*member, std::int64_t target) {
    lower(
        shrinker, [&](Setup& setup) -> std::int64_t& { return at(setup).*member; }, target, false);
  };
  number(&LinkSpec::loss_ppm, 0);
  number(&LinkSpec::duplicate_ppm, 0);
  number(&LinkSpec::tamper_ppm, 0);
  number(&LinkSpec::bytes_per_second, 0);
  number(&LinkSpec::nanocents_per_byte, 0);
  lower(
      shrinker, [&](Setup& setup) -> Time& { return at(setup).latency.spread_us; }, 0, true);
  lower(
      shrinker, [&](Setup& setup) -> Time& { return at(setup).latency.base_us; },
      usual.latency.base_us, true);
}

void usual_links(Shrinker& shrinker) {
  for (std::size_t i = shrinker.best().links.size(); i-- > 0;) {
    const bool removed = shrinker.attempt_change([&](Setup& setup) {
      setup.links.erase(setup.links.begin() + static_cast<std::ptrdiff_t>(i));
    });
    if (!removed)
      lower_link(
          shrinker, [](Setup& setup, std::size_t at) -> LinkSpec& { return setup.links[at].link; },
          i);
  }
  if (shrinker.attempt_change([](Setup& setup) { setup.network = NetworkSpec{}; })) return;
  lower_link(
      shrinker, [](Setup& setup, std::size_t) -> LinkSpec& { return setup.network.link; }, 0);
  shrinker.attempt_change([](Setup& setup) { setup.network.on_cut = OnCut::lose; });
}

// The order of inputs may change with their times; then the next round sees to what was missed.
void plainer_input(Shrinker& shrinker, std::size_t index, bool keeps_scenario) {
  if (keeps_scenario && shrinker.best().script[index].action == Action::request) return;
  const auto change = [&](auto what) {
    return shrinker.attempt_change([&](Setup& setup) { what(setup.script[index]); });
  };
  change([](Input& input) { input.by_hand = false; });
  change([](Input& input) { input.choices.clear(); });
  change([](Input& input) { input.after_step = -1; });
  for (std::size_t i = shrinker.best().script[index].arguments.size(); i-- > 0;) {
    change([i](Input& input) {
      input.arguments.erase(input.arguments.begin() + static_cast<std::ptrdiff_t>(i));
    });
  }
  for (std::size_t group = 0; group < shrinker.best().script[index].groups.size(); ++group) {
    for (std::size_t i = shrinker.best().script[index].groups[group].size(); i-- > 0;) {
      if (shrinker.best().script[index].groups[group].size() < 2) break;
      change([group, i](Input& input) {
        auto& nodes = input.groups[group];
        nodes.erase(nodes.begin() + static_cast<std::ptrdiff_t>(i));
      });
    }
  }
  const auto number = [&](std::int64_t Input::*member, bool is_time) {
    lower(
        shrinker, [&](Setup& setup) -> std::int64_t& { return setup.script[index].*member; }, 0,
        is_time);
  };
  if (shrinker.best().script[index].duration_us != 0) number(&Input::duration_us, true);
  if (shrinker.best().script[index].ppm != 0) number(&Input::ppm, false);
  const Action action = shrinker.best().script[index].action;
  if (keeps_scenario && index > 0 &&
      (action == Action::restart || action == Action::resume || action == Action::heal)) {
    lower(
        shrinker, [&](Setup& setup) -> Time& { return setup.script[index].at_us; },
        shrinker.best().script[index - 1].at_us, false);
  }
  for (const Time unit_us : {seconds(1), milliseconds(100), milliseconds(10), milliseconds(1)}) {
    const Time at_us = shrinker.best().script[index].at_us;
    if (at_us % unit_us == 0) break;
    if (change([&](Input& input) { input.at_us = at_us - at_us % unit_us; })) break;
  }
}

void plainer_inputs(Shrinker& shrinker, bool keeps_scenario) {
  for (std::size_t i = 0; i < shrinker.best().script.size() && !shrinker.is_stopped(); ++i)
    plainer_input(shrinker, i, keeps_scenario);
}

void smaller_seed(Shrinker& shrinker) {
  constexpr std::uint64_t seeds_tried = 16;
  for (std::uint64_t seed = 1; seed <= seeds_tried && seed < shrinker.best().seed; ++seed) {
    if (shrinker.attempt_change([&](Setup& setup) { setup.seed = seed; })) return;
  }
}

}  // namespace

ShrinkPlan plan_for_scenario() {
  return {{fewer_inputs, shorter, fewer_nodes, usual_parameters, usual_links,
           [](Shrinker& shrinker) { plainer_inputs(shrinker, false); }, smaller_seed}};
}

// A shorter run makes every later attempt cheaper.
ShrinkPlan plan_within_scenario() {
  return {{shorter, fewer_inputs, shorter, usual_links,
           [](Shrinker& shrinker) { plainer_inputs(shrinker, true); }, smaller_seed}};
}

Result<Shrunk> shrink(const Setup& setup, const std::string& property,
                      const MakeSession& make_session, const ShrinkPlan& plan,
                      const OnShrink& on_shrink) {
  const Result<std::unique_ptr<Session>> made = make_session(setup);
  if (!made) return made.failure();
  Session& run = *made.value();
  const auto judged = swept_properties(run.properties(), {property}, std::nullopt);
  if (!judged) return judged.failure();
  if (!finish_run(run, plan.control)) return Error{phrase("the search stopped early")};
  if (run.properties()[place_of_property(run, property)].standing != PropertyStatus::violated) {
    return Error{phrase("\"{}\" is not violated in this run, so there is nothing to shrink",
                        {supplied(property)})};
  }
  Shrinker shrinker(setup, property, make_session, std::nullopt, on_shrink);
  shrinker.apply(plan);
  return shrinker.result();
}

}  // namespace netsplit::check
