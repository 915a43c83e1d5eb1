#include "core/search/check/model/link_stages.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/run/event_text.h"
#include "core/sim/link_actions.h"

namespace netsplit::check {

Phrase links_in_words(const Input& line, const Topology& topology) {
  std::vector<Phrase> groups;
  std::size_t named = 0;
  for (const auto& group : line.groups) {
    std::vector<std::string> names;
    names.reserve(group.size());
    for (const NodeId id : group) names.push_back(topology.name(id));
    named += group.size();
    groups.emplace_back(listed(names));
  }
  return link_change_phrase(line.action, groups, line.one_way,
                            named >= static_cast<std::size_t>(topology.node_count()));
}

LinkStages::LinkStages(const Setup& setup, std::int32_t node_count)
    : nodes_(static_cast<std::size_t>(node_count)), holds_(setup.network.on_cut == OnCut::hold) {
  LinkTable links = links_of(setup, node_count);
  Rng no_draw(0, 0, 0);
  for (const Input& input : setup.script) {
    if (!cuts_or_heals(input.action) || stages_.size() == link_lines_max) continue;
    change_links(links, input, no_draw);
    Stage stage{input, std::vector<bool>(nodes_ * nodes_), false};
    stage.line.at_us = 0;
    stage.line.after_step = -1;
    for (NodeId from{0}; from.value < node_count; ++from.value) {
      for (NodeId to{0}; to.value < node_count; ++to.value) {
        const bool cut = from != to && links.is_cut(from, to);
        stage.cut[place(from, to)] = cut;
        stage.any = stage.any || cut;
      }
    }
    stages_.push_back(std::move(stage));
  }
}

bool LinkStages::fits(const Permutation& renaming) const {
  return std::all_of(stages_.begin(), stages_.end(), [&](const Stage& stage) {
    for (std::size_t i = 0; i < stage.cut.size(); ++i) {
      const NodeId from{static_cast<std::int32_t>(i / nodes_)};
      const NodeId to{static_cast<std::int32_t>(i % nodes_)};
      if (stage.cut[i] != stage.cut[place(renaming(from), renaming(to))]) return false;
    }
    return true;
  });
}

}  // namespace netsplit::check
