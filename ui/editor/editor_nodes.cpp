// The editor's nodes: names, roles, how many, and their clocks.
#include <cmath>

#include "ui/editor/editor.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

std::vector<std::string> role_words(const ProtocolInfo& protocol) {
  std::vector<std::string> all;
  for (const RoleInfo& role : protocol.roles) all.push_back(translated_name(role.name));
  return all;
}

std::size_t role_of(const ProtocolInfo& protocol, const std::string& role) {
  for (std::size_t i = 0; i < protocol.roles.size(); ++i) {
    if (protocol.roles[i].name == role) return i;
  }
  return 0;
}

// What became of a group; the sentence stands below its name.
void take(Editing& edit, std::size_t at, const std::string& field, const std::string& typed,
          const NodeGroup& group) {
  Scenario changed = edit.workspace.edited();
  const Status done = change_group(changed, at, group);
  if (done)
    edit.change(field, typed) = std::move(changed);
  else
    edit.fields.refuse(field, typed, done.error_phrase());
}

void details(Editing& edit, std::size_t at, const NodeGroup& shown) {
  NodeGroup group = shown;
  const auto row = [&]<class Value>(const char* what, std::string_view label, Value& value,
                                    const ParameterInfo& info) {
    const std::string name = "node." + std::to_string(at) + "." + what;
    const auto wanted = value_row(edit, {name, std::string(label), info, value});
    if (!wanted) return;
    value = static_cast<Value>(*wanted);
    take(edit, at, name, "", group);
  };
  row("later", t("Joins later"), group.joins_later,
      value_info(Unit::flag, t("The node is absent until a join in the schedule adds it.")));
  row("drift", t("Drift, ppm"), group.clock.drift_ppm,
      value_info(Unit::count,
                 t("How much faster than true time the wall and monotonic clocks run, in parts "
                   "per million."),
                 -drift_max_ppm, drift_max_ppm));
  row("offset", t("Offset"), group.clock.offset_us,
      value_info(Unit::time, t("Wall clock minus true time at the start."), -hours(24 * 365),
                 hours(24 * 365)));
  row("ntp", "NTP", group.clock.ntp,
      value_info(Unit::flag, t("Whether NTP disciplines the wall clock.")));
  if (!shown.clock.ntp) return;
  const ClockSpec usual;
  row("ntp_interval", t("Poll interval"), group.clock.ntp_interval_us,
      value_info(Unit::time, t("How often NTP synchronizes the clock."), milliseconds(10),
                 hours(24), usual.ntp_interval_us));
  row("ntp_error", t("Error"), group.clock.ntp_error_us,
      value_info(Unit::time, t("Maximum error of one synchronization, in either direction."), 0,
                 hours(1), usual.ntp_error_us));
}

void group_row(Editing& edit, std::size_t at, const NodeGroup& shown) {
  const std::string prefix = "node." + std::to_string(at) + ".";
  Controls& controls = edit.workspace.controls;
  const Rect r = edit.column.take(edit.row_height());
  const float side = r.h;
  const float gap = px(6);
  const float count_w = px(edit.workspace.touch ? 44 : 52);
  const float room = r.w - 2 * side - count_w - 3 * gap;
  const float name_w = std::round(room * 0.45f);
  NodeGroup group = shown;
  std::string entered;
  float x = r.x;
  if (text_field(controls, edit.fields, prefix + "name", {x, r.y, name_w, r.h}, shown.name, entered,
                 Type::body)) {
    group.name = entered;
    take(edit, at, prefix + "name", entered, group);
  }
  x += name_w + gap;
  const std::size_t role = role_of(edit.protocol, shown.role);
  const std::size_t chosen = dropdown(controls, prefix + "role", {x, r.y, room - name_w, r.h},
                                      role_words(edit.protocol), role);
  if (chosen != role) {
    group.role = edit.protocol.roles[chosen].name;
    take(edit, at, prefix + "name", shown.name, group);
  }
  x += room - name_w + gap;
  if (text_field(controls, edit.fields, prefix + "count", {x, r.y, count_w, r.h},
                 std::to_string(shown.count), entered)) {
    const ParameterInfo info{"count", "", Unit::count, 1, nodes_max, 1, {}};
    const auto count = read_field(info, entered);
    if (count) {
      group.count = static_cast<std::int32_t>(count.value());
      take(edit, at, prefix + "count", entered, group);
    } else {
      edit.fields.refuse(prefix + "count", entered, count.error_phrase());
    }
  }
  x += count_w + gap;
  const bool open = edit.state.group == at;
  if (button(controls, prefix + "clock", {x, r.y, side, side},
             {.icon = open ? Icon::chevron_down : Icon::chevron_right,
              .tip = t("Clock and joining"),
              .plain = true,
              .on = open}))
    edit.state.group = open ? none_open : at;
  x += side;
  if (button(controls, prefix + "remove", {x, r.y, side, side},
             {.icon = Icon::trash, .tip = t("Remove"), .plain = true})) {
    Scenario changed = edit.workspace.edited();
    const Status done = remove_group(changed, at);
    if (done)
      edit.change(prefix + "name", shown.name) = std::move(changed);
    else
      edit.fields.refuse(prefix + "name", shown.name, done.error_phrase());
    edit.state.group = none_open;
  }
  refusal(edit.fields, prefix + "name", edit.column);
  refusal(edit.fields, prefix + "count", edit.column);
  edit.column.skip(6);
}

}  // namespace

void edit_nodes(Editing& edit) {
  edit.column.paragraph(Type::caption, palette().muted,
                        t("Each row has a name, a role and a count. Nodes of a group are numbered. "
                          "The arrow opens the clock settings."));
  edit.column.skip(10);
  const std::vector<NodeGroup> groups = edit.setup().nodes;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    group_row(edit, i, groups[i]);
    if (edit.state.group != i) continue;
    edit.column.begin_card();
    details(edit, i, groups[i]);
    edit.column.end_card();
  }
  edit.column.skip(4);
  for (const RoleInfo& role : edit.protocol.roles) {
    if (!wide_button(edit, "node.add." + role.name, Icon::plus,
                     t("Add: {}", {translated_name(role.name)})))
      continue;
    const Status done = add_node(edit.change(""), role.name);
    if (!done) edit.workspace.say_toast(done.error_phrase(), Tone::bad);
  }
}

}  // namespace netsplit::ui
