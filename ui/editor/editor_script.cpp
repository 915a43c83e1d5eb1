// The editor's script: a list of timed inputs. A person's gestures stand in it like the scenario's
// own lines.
#include <algorithm>

#include "core/scenario/workload_json.h"
#include "ui/editor/editor.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t shown_max = 300;  // lines; a longer script is edited as a file

std::string prefix_of(std::size_t at) { return "input." + std::to_string(at) + "."; }

std::vector<std::string> action_words() {
  std::vector<std::string> all;
  for (std::size_t i = 0; i < enumerator_names<Action>().size(); ++i)
    all.emplace_back(action_word(static_cast<Action>(i)));
  return all;
}

void take(Editing& edit, std::size_t at, const std::string& field, const std::string& typed,
          Input input) {
  edit.state.input = change_input(edit.change(field, typed).setup, at, std::move(input));
}

void nodes_row(Editing& edit, std::size_t at, const Input& shown, std::size_t group,
               std::string_view label) {
  const NodeIndex index(edit.setup().nodes);
  const std::string name = prefix_of(at) + "nodes" + std::to_string(group);
  const std::string text =
      group < shown.groups.size() ? nodes_text(shown.groups[group], index) : "";
  std::string entered;
  const bool all = form_of(shown.action).all;
  if (!text_row(edit, name, label, text, entered, all ? t("all") : t("a, b"))) return;
  Input input = shown;
  if (all && entered.empty()) {
    input.groups.clear();
    return take(edit, at, name, entered, std::move(input));
  }
  auto nodes = parse_nodes(entered, index);
  if (!nodes) return edit.fields.refuse(name, entered, nodes.error_phrase());
  while (input.groups.size() <= group) input.groups.push_back({NodeId{0}});
  input.groups[group] = std::move(nodes).value();
  // Both ends are needed; the other one can be mended next.
  if (all && group == 0 && input.groups.size() == 1)
    input.groups.push_back({input.groups[0].front() == NodeId{0} ? NodeId{1} : NodeId{0}});
  take(edit, at, name, entered, std::move(input));
}

void parts_row(Editing& edit, std::size_t at, const Input& shown) {
  const NodeIndex index(edit.setup().nodes);
  const std::string name = prefix_of(at) + "parts";
  std::string text;
  for (const auto& group : shown.groups)
    text += (text.empty() ? "" : " | ") + nodes_text(group, index);
  std::string entered;
  if (!text_row(edit, name, t("Groups"), text, entered, "a, b | c")) return;
  Input input = shown;
  input.groups.clear();
  for (std::size_t from = 0; from <= entered.size();) {
    const std::size_t end = std::min(entered.find('|', from), entered.size());
    auto nodes = parse_nodes(std::string_view(entered).substr(from, end - from), index);
    if (!nodes) return edit.fields.refuse(name, entered, nodes.error_phrase());
    input.groups.push_back(std::move(nodes).value());
    from = end + 1;
  }
  take(edit, at, name, entered, std::move(input));
}

void message_rows(Editing& edit, std::size_t at, const Input& shown) {
  const NodeIndex index(edit.setup().nodes);
  std::vector<std::string> labels{std::string(t("any message"))};
  std::size_t now = 0;
  for (const MessageInfo& info : edit.protocol.messages) {
    labels.push_back(message_name(info.name));
    if (info.name == shown.message.label) now = labels.size() - 1;
  }
  const std::size_t chosen = dropdown(edit.workspace.controls, prefix_of(at) + "label",
                                      labelled(edit, t("Message")), labels, now);
  edit.column.skip(4);
  if (chosen != now) {
    Input input = shown;
    input.message.id = 0;
    input.message.label = chosen == 0 ? "" : edit.protocol.messages[chosen - 1].name;
    take(edit, at, prefix_of(at) + "label", "", std::move(input));
  }
  const auto end_row = [&](const char* what, std::string_view label, NodeId MessageChoice::*end) {
    const std::string name = prefix_of(at) + what;
    const NodeId node = shown.message.*end;
    std::string entered;
    if (!text_row(edit, name, label, node == nobody ? "" : index.name(node), entered,
                  t("any node")))
      return;
    Input input = shown;
    input.message.id = 0;
    input.message.*end = nobody;
    if (!entered.empty()) {
      const auto nodes = parse_nodes(entered, index);
      if (!nodes) return edit.fields.refuse(name, entered, nodes.error_phrase());
      input.message.*end = nodes.value().front();
    }
    take(edit, at, name, entered, std::move(input));
  };
  end_row("from", t("From"), &MessageChoice::from);
  end_row("to", t("To"), &MessageChoice::to);
}

void named_rows(Editing& edit, std::size_t at, const Input& shown, ActionForm::Name kind) {
  std::vector<std::string> names;
  std::vector<std::string> labels;
  std::vector<std::string> arguments;
  const auto note = [&](const auto& infos) {
    for (const auto& info : infos) {
      names.push_back(info.name);
      labels.push_back(translated_name(info.name));
      if (info.name == shown.name) arguments = info.arguments;
    }
  };
  if (kind == ActionForm::Name::request) note(edit.protocol.requests);
  if (kind == ActionForm::Name::timer) note(edit.protocol.timers);
  const std::string field = prefix_of(at) + "name";
  std::string entered;
  if (kind == ActionForm::Name::field) {
    if (text_row(edit, field, t("Field"), shown.name, entered)) {
      Input input = shown;
      input.name = entered;
      take(edit, at, field, entered, std::move(input));
    }
    arguments = {"value"};
  } else {
    const auto here = std::find(names.begin(), names.end(), shown.name);
    const auto now = static_cast<std::size_t>(here - names.begin());
    const std::size_t chosen = dropdown(
        edit.workspace.controls, field,
        labelled(edit, kind == ActionForm::Name::timer ? t("Timer") : t("Request")), labels, now);
    edit.column.skip(4);
    refusal(edit.fields, field, edit.column);
    if (chosen != now) {
      Input input = shown;
      input.name = names[chosen];
      input.arguments.clear();
      take(edit, at, field, "", std::move(input));
    }
  }
  for (const std::string& argument : arguments) {
    const auto has = std::find_if(shown.arguments.begin(), shown.arguments.end(),
                                  [&](const auto& each) { return each.first == argument; });
    const std::string text = has == shown.arguments.end() ? "" : has->second;
    const std::string name = prefix_of(at) + "argument." + argument;
    if (!text_row(edit, name, words(argument), text, entered)) continue;
    Input input = shown;
    std::erase_if(input.arguments, [&](const auto& each) { return each.first == argument; });
    if (!entered.empty()) input.arguments.emplace_back(argument, entered);
    take(edit, at, name, entered, std::move(input));
  }
}

void number_rows(Editing& edit, std::size_t at, const Input& shown, const ActionForm& form) {
  Input input = shown;
  const auto row = [&]<class Value>(const char* what, std::string_view label, Value& value,
                                    const ParameterInfo& info) {
    const std::string name = prefix_of(at) + what;
    const auto wanted = value_row(edit, {name, std::string(label), info, value, false});
    if (!wanted) return;
    value = static_cast<Value>(*wanted);
    take(edit, at, name, field_text(info, *wanted), input);
  };
  if (shown.action == Action::clock_step)
    row("by", t("By"), input.duration_us,
        value_info(Unit::time, "", -hours(24 * 365), hours(24 * 365)));
  else if (form.duration)
    row("by", t("By"), input.duration_us, value_info(Unit::time, "", 0, time_max_us / 1000));
  if (shown.action == Action::cut_random)
    row("ppm", t("Probability"), input.ppm, value_info(Unit::ppm, "", 0, 1'000'000));
  else if (form.ppm)
    row("ppm", t("Drift, ppm"), input.ppm,
        value_info(Unit::count, "", -drift_max_ppm, drift_max_ppm));
  if (form.on_off) row("on", "NTP", input.ppm, value_info(Unit::flag, ""));
  if (form.one_way) row("one_way", t("One way"), input.one_way, value_info(Unit::flag, ""));
  if (form.link && link_rows(edit, prefix_of(at) + "link", input.link, false)) {
    const std::string by = edit.by;
    const std::string typed = edit.typed;
    take(edit, at, by, typed, std::move(input));
  }
}

void rate_row(Editing& edit, std::size_t at, const Input& shown) {
  const std::string name = prefix_of(at) + "rate";
  const std::string text = rate_of(shown).is_on() ? rate_text(rate_of(shown)) : "off";
  std::string entered;
  if (!text_row(edit, name, t("Rate"), text, entered, "2/s")) return;
  const Result<Rate> rate = entered == "off" ? Rate{} : parse_rate(entered);
  if (!rate) return edit.fields.refuse(name, entered, rate.error_phrase());
  Input input = shown;
  input.ppm = rate.value().count;
  input.duration_us = rate.value().period_us;
  take(edit, at, name, entered, std::move(input));
}

void details(Editing& edit, std::size_t at, const Input& shown) {
  const auto now = static_cast<std::size_t>(shown.action);
  const std::string name = prefix_of(at) + "action";
  const std::size_t chosen =
      dropdown(edit.workspace.controls, name, labelled(edit, t("Action")), action_words(), now);
  edit.column.skip(4);
  refusal(edit.fields, name, edit.column);
  if (chosen != now) {
    const NodeId node = shown.groups.empty() || shown.groups[0].empty()
                            ? edit.workspace.selected_node
                            : shown.groups[0][0];
    Input input =
        usual_input(static_cast<Action>(chosen), shown.at_us, node, edit.setup(), edit.protocol);
    return take(edit, at, name, "", std::move(input));
  }
  const ActionForm form = form_of(shown.action);
  if (form.name != ActionForm::Name::none) named_rows(edit, at, shown, form.name);
  if (form.parts) parts_row(edit, at, shown);
  if (form.nodes) nodes_row(edit, at, shown, 0, form.others ? t("One end") : t("Nodes"));
  if (form.others) nodes_row(edit, at, shown, 1, t("Other end"));
  if (form.message) message_rows(edit, at, shown);
  if (form.rate) rate_row(edit, at, shown);
  number_rows(edit, at, shown, form);
}

// One line: its time, what it does, and what can be done with it.
void line(Editing& edit, std::size_t at, const Input& shown, const std::string& label) {
  Controls& controls = edit.workspace.controls;
  const Rect r = edit.column.take(edit.row_height());
  const std::string prefix = prefix_of(at);
  const float side = px(edit.workspace.touch ? 40 : 26);
  const float time_w = px(84);
  std::string entered;
  if (text_field(controls, edit.fields, prefix + "at", {r.x, r.y, time_w, r.h},
                 with_decimal_sign(format_duration(shown.at_us)), entered)) {
    const ParameterInfo info{"at", "", Unit::time, 0, time_max_us / 1000, 0, {}};
    const auto time = read_field(info, entered);
    if (time) {
      Input input = shown;
      input.at_us = time.value();
      take(edit, at, prefix + "at", entered, std::move(input));
    } else {
      edit.fields.refuse(prefix + "at", entered, time.error_phrase());
    }
  }
  const bool open = edit.state.input == at;
  const Rect body{r.x + time_w + px(6), r.y, r.w - time_w - px(10) - 3 * side, r.h};
  if (button(controls, prefix + "open", body,
             {.label = label, .tip = label, .plain = !open, .on = open, .left = true}))
    edit.state.input = open ? none_open : at;
  float x = r.right() - 3 * side;
  for (const bool up : {true, false}) {
    const bool can = up ? at > 0 : at + 1 < edit.setup().script.size();
    if (button(controls, prefix + (up ? "up" : "down"), {x, r.y, side, r.h},
               {.icon = up ? Icon::chevron_up : Icon::chevron_down,
                .tip = up ? t("Move up") : t("Move down"),
                .plain = true,
                .enabled = can})) {
      const std::size_t now = move_input(edit.change("").setup, at, up);
      edit.state.input = open ? now : none_open;
    }
    x += side;
  }
  if (button(controls, prefix + "remove", {x, r.y, side, r.h},
             {.icon = Icon::trash, .tip = t("Remove"), .plain = true})) {
    remove_input(edit.change("").setup, at);
    edit.state.input = none_open;
  }
  refusal(edit.fields, prefix + "at", edit.column);
  edit.column.skip(4);
}

}  // namespace

void edit_script(Editing& edit) {
  edit.column.paragraph(Type::caption, palette().muted,
                        t("The faults and requests of this run, in time order. Your own actions "
                          "are listed here too."));
  edit.column.skip(10);
  const std::vector<Input> script = edit.setup().script;
  const NodeIndex index(edit.setup().nodes);
  for (std::size_t i = 0; i < std::min(script.size(), shown_max); ++i) {
    line(edit, i, script[i], input_words(script[i], index));
    if (edit.state.input != i || edit.changed) continue;
    edit.column.begin_card();
    details(edit, i, script[i]);
    edit.column.end_card();
  }
  if (script.size() > shown_max) {
    edit.column.paragraph(
        Type::caption, palette().muted,
        t("{} more schedule entries are not shown.", {script.size() - shown_max}));
  }
  edit.column.skip(6);
  const Time at_us = edit.workspace.timeline->cursor_us();
  if (!wide_button(edit, "input.add", Icon::plus,
                   t("Add a fault or request at {}", {duration_text(at_us)})))
    return;
  Setup& setup = edit.change("").setup;
  edit.state.input = insert_input(
      setup, usual_input(Action::pause, at_us, edit.workspace.selected_node, setup, edit.protocol));
}

}  // namespace netsplit::ui
