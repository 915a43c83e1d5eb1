#include "ui/analysis/snapshot.h"

#include <algorithm>
#include <utility>

#include "core/programs/recording/recording.h"
#include "ui/analysis/field_card.h"
#include "ui/analysis/lesson_detail.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::uint64_t compared_replay_max = 4'000;  // steps
constexpr std::size_t inspected_items_max = 256;

void read_node(const NodeView& seen, NodeShown& node) {
  node.since_us = seen.since_us;
  node.caption = node.is_gone() ? std::string() : translated_caption(seen.caption);
  node.waiting = seen.waiting;
  node.wall_us = seen.wall_us;
  node.wall_error_us = seen.wall_error_us;
  node.drift_ppm = seen.drift_ppm;
  node.ntp = seen.ntp;
  node.card = card_from_fields(seen);
}

}  // namespace

void WorldSnapshot::refresh(Timeline& timeline, std::uint64_t generation, NodeId selected,
                            bool playing) {
  const bool compare = !playing;
  const bool new_run = generation != generation_;
  const bool moved = new_run || timeline.branch() != branch_ || timeline.cursor_step() != step_;
  const bool fresh = new_run || timeline.branch() != branch_;
  if (moved) {
    const Session& session = timeline.session();
    take_nodes(session, fresh);
    // The links of a recording change without a schedule.
    if (new_run) talking = observes_links ? TalkingRoles::observed_in(timeline) : TalkingRoles();
    if (talking.add_later(session) || fresh || session.inputs_applied() != applied_ ||
        is_recording(session.setup()))
      take_links(session);
    if (fresh) labels.clear();
    take_messages(session);
    timers.clear();
    if (detailed()) timers = session.timers();
    std::erase_if(timers, [&](const TimerView& timer) {
      return !is_drawn(detail_.timers, session.protocol().timers[timer.kind].name);
    });
    applied_ = session.inputs_applied();
    generation_ = generation;
    branch_ = timeline.branch();
    step_ = timeline.cursor_step();
  }
  const bool compare_now = compare && !compared_;
  if (!moved && selected == selected_ && !compare_now) return;

  inspected = selected;
  if (selected != selected_ || fresh) before = {};
  const Row last = view.state;
  const bool same_node = view.id == selected && !fresh;
  selected_ = selected;
  compared_ = compare;
  if (selected == nobody) return;
  view = timeline.session().node_excerpt(selected, inspected_items_max);
  if (!compare) {
    // While playing, what was there before the last change is known without going back.
    if (same_node && !(last == view.state)) before = last;
    return;
  }
  before = view.state;
  const std::uint64_t step = timeline.cursor_step();
  const Time looking_us = timeline.cursor_us();
  // Going back for it must not take longer than a frame; a long way is not gone.
  if (step > 0 && timeline.replayed_steps(step - 1) <= compared_replay_max) {
    const bool between = looking_us > timeline.session().now_us();
    timeline.seek_step(step - 1);
    before = timeline.session().node_excerpt(selected, inspected_items_max).state;
    timeline.seek_step(step);
    if (between) timeline.seek_time(looking_us);
  }
}

void WorldSnapshot::take_nodes(const Session& session, bool fresh) {
  const auto count = static_cast<std::size_t>(session.node_count());
  const bool renamed = fresh || nodes.size() != count;
  if (renamed) nodes.assign(count, {});
  const bool detail = detailed();
  for (std::size_t i = 0; i < count; ++i) {
    const NodeId id{static_cast<std::int32_t>(i)};
    NodeShown& node = nodes[i];
    if (renamed) {
      node.shape = role_info(session, id).shape;
      if (count <= drawn_links_nodes_max) node.name = session.node_name(id);
    }
    node.condition = session.node_condition(id);
    if (!detail) continue;
    NodeView seen = session.node_excerpt(id, drawn_items_max);
    seen.state = drawn_fields(detail_, std::move(seen.state));
    if (!detail_.captions) seen.caption.clear();
    read_node(seen, node);
  }
}

const Island* WorldSnapshot::wall_across(const LinkShown& link) const {
  if (!link.cut_ab || !link.cut_ba || !detailed()) return nullptr;
  for (const Island& island : islands) {
    const auto leaves = [&](const LinkShown& one) {
      const auto has = [](const std::vector<NodeId>& group, NodeId node) {
        return std::find(group.begin(), group.end(), node) != group.end();
      };
      return (has(island.nodes, one.a) && has(island.unreached, one.b)) ||
             (has(island.nodes, one.b) && has(island.unreached, one.a));
    };
    if (!island.one_way && leaves(link) && std::count_if(links.begin(), links.end(), leaves) > 1)
      return &island;
  }
  return nullptr;
}

void WorldSnapshot::set_detail(const LessonDetail& detail) {
  if (detail == detail_) return;
  detail_ = detail;
  branch_ = -1;  // everything is taken again
}

void WorldSnapshot::describe(const Timeline& timeline, NodeId id) {
  NodeShown& node = nodes[static_cast<std::size_t>(id.value)];
  if (detailed()) return;
  const NodeView seen = timeline.session().node(id);
  node.name = seen.name;
  read_node(seen, node);
}

std::string WorldSnapshot::message_text(const Session& session, std::size_t index) const {
  return index < labels.size()
             ? labels[index].text()
             : message_name(session.protocol().messages[messages[index].kind].name);
}

void WorldSnapshot::take_links(const Session& session) {
  links.clear();
  const std::int32_t count = session.node_count();
  if (count > drawn_links_nodes_max) {
    islands = islands_of_script(session);
    return;
  }
  for (std::int32_t a = 0; a < count; ++a) {
    for (std::int32_t b = a + 1; b < count; ++b) {
      if (!session.linked({a}, {b})) continue;
      links.push_back({{a},
                       {b},
                       session.link({a}, {b}) == LinkState::cut,
                       session.link({b}, {a}) == LinkState::cut});
    }
  }
  islands = islands_of(session, links);
  std::erase_if(links, [&](const LinkShown& link) {
    return !talking.empty() &&
           !talking.contains(session.node_role(link.a), session.node_role(link.b));
  });
}

void WorldSnapshot::take_messages(const Session& session) {
  // An altered message says something else: labels are kept only while inputs change nothing.
  if (session.inputs_applied() != applied_) labels.clear();
  const auto label = [&](const Session& from, const MessageView& message) {
    return drawn_label(detail_, from.protocol().messages[message.kind].name,
                       from.message_content(message.id));
  };
  std::unordered_map<MessageId, MessageLabel> kept;
  for (std::size_t i = 0; i < labels.size(); ++i)
    kept.emplace(messages[i].id, std::move(labels[i]));
  messages = session.messages();
  std::erase_if(messages, [&](const MessageView& message) {
    return is_hidden_message(detail_, session.protocol().messages[message.kind].name);
  });
  labels.clear();
  if (messages.size() > labelled_messages_max) return;
  for (const MessageView& message : messages) {
    const auto at = kept.find(message.id);
    labels.push_back(at != kept.end() ? at->second : label(session, message));
  }
}

}  // namespace netsplit::ui
