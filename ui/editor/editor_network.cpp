// The editor's network: settings of every link, and the links that differ from them.
#include "ui/editor/editor.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

std::vector<std::string> latency_words() {
  return {std::string(t("fixed")), std::string(t("uniform")), std::string(t("exponential")),
          std::string(t("long tail"))};
}

void exception_details(Editing& edit, std::size_t at) {
  const LinkException& shown = edit.setup().links[at];
  const std::string prefix = "link." + std::to_string(at);
  if (const bool both = toggle(edit.workspace.controls, prefix + ".both",
                               labelled(edit, t("Both ways")), shown.both_ways);
      both != shown.both_ways)
    edit.change("").setup.links[at].both_ways = both;
  edit.column.skip(4);
  LinkSpec link = shown.link;
  if (link_rows(edit, prefix, link, false))
    edit.change(edit.by, edit.typed).setup.links[at].link = link;
}

void exceptions(Editing& edit) {
  const NodeIndex index(edit.setup().nodes);
  edit.column.heading(t("Per-link settings"));
  const auto& links = edit.setup().links;
  for (std::size_t i = 0; i < links.size(); ++i) {
    const std::string arrow = links[i].both_ways ? " \xE2\x80\x93 " : " \xE2\x86\x92 ";
    const std::string label = index.name(links[i].from) + arrow + index.name(links[i].to);
    const Rect r = edit.column.take(edit.row_height());
    const bool open = edit.state.link == i;
    const std::string name = "link." + std::to_string(i);
    if (button(edit.workspace.controls, name, {r.x, r.y, r.w - r.h - px(4), r.h},
               {.icon = open ? Icon::chevron_down : Icon::chevron_right,
                .label = label,
                .left = true}))
      edit.state.link = open ? none_open : i;
    if (button(edit.workspace.controls, name + ".remove", {r.right() - r.h, r.y, r.h, r.h},
               {.icon = Icon::trash, .tip = t("Remove"), .plain = true})) {
      auto& all = edit.change("").setup.links;
      all.erase(all.begin() + static_cast<std::ptrdiff_t>(i));
      edit.state.link = none_open;
      return;
    }
    edit.column.skip(6);
    if (open) exception_details(edit, i);
  }
  std::string entered;
  if (!text_row(edit, "link.new", t("Add a link"), "", entered, t("two nodes: a, b"))) return;
  const auto nodes = parse_nodes(entered, index);
  if (!nodes || nodes.value().size() != 2) {
    edit.fields.refuse(
        "link.new", entered,
        nodes ? phrase("Expected two different nodes, such as a, b.") : nodes.error_phrase());
    return;
  }
  Setup& setup = edit.change("link.new", entered).setup;
  setup.links.push_back({nodes.value()[0], nodes.value()[1], true, setup.network.link});
  edit.state.link = setup.links.size() - 1;
}

}  // namespace

bool link_rows(Editing& edit, const std::string& prefix, LinkSpec& link, bool explained) {
  bool changed = false;
  const auto row = [&]<class Value>(const char* what, std::string_view label, Value& value,
                                    const ParameterInfo& info) {
    const std::string name = prefix + "." + what;
    const auto wanted = value_row(
        edit, {name, std::string(label), info, static_cast<std::int64_t>(value), explained});
    if (!wanted) return;
    edit.by = name;
    edit.typed = field_text(info, *wanted);
    value = static_cast<Value>(*wanted);
    changed = true;
  };
  row("latency", t("Latency"), link.latency.model,
      {"latency", t("How long a message is in flight."), Unit::choice, 0, 3, 0, latency_words()});
  const bool fixed = link.latency.model == LatencyModel::fixed;
  row("base", fixed ? t("Duration") : t("Minimum"), link.latency.base_us,
      value_info(
          Unit::time,
          fixed ? t("Every message takes this long.") : t("The lowest latency of any message."), 0,
          latency_max_us, link.latency.base_us));
  if (!fixed) {
    const std::array<std::string_view, 4> about{
        "", t("Maximum extra latency, uniformly distributed."),
        t("Mean extra latency, exponentially distributed."),
        t("Median extra latency. A few messages take much longer.")};
    row("spread", t("Jitter"), link.latency.spread_us,
        value_info(Unit::time, about[static_cast<std::size_t>(link.latency.model)], 0,
                   latency_max_us, link.latency.spread_us));
  }
  row("loss", t("Lost"), link.loss_ppm,
      value_info(Unit::ppm, t("The fraction of messages that are lost."), 0, 1'000'000));
  row("duplicate", t("Duplicated"), link.duplicate_ppm,
      value_info(Unit::ppm, t("The fraction of messages that are delivered twice."), 0, 1'000'000));
  row("tamper", t("Altered"), link.tamper_ppm,
      value_info(Unit::ppm, t("The fraction of messages that arrive with a corrupted field."), 0,
                 1'000'000));
  row("bandwidth", t("Bytes per second"), link.bytes_per_second,
      value_info(Unit::count, t("Bandwidth of the link; excess messages queue. 0 means unlimited."),
                 0, 1'000'000'000'000));
  row("price", t("Cost"), link.nanocents_per_byte,
      value_info(Unit::count, t("Transfer cost, in billionths of a cent per byte."), 0,
                 1'000'000'000));
  row("fifo", t("FIFO"), link.fifo,
      value_info(Unit::flag,
                 t("When on, each link delivers messages in the order they were sent.")));
  return changed;
}

void edit_network(Editing& edit) {
  const NetworkSpec& network = edit.setup().network;
  LinkSpec link = network.link;
  if (link_rows(edit, "network", link, true))
    edit.change(edit.by, edit.typed).setup.network.link = link;
  const ParameterInfo on_cut{
      "on_cut",
      t("Whether a cut link drops its messages or holds them until it is healed."),
      Unit::choice,
      0,
      1,
      0,
      {std::string(t("drop")), std::string(t("hold"))}};
  if (const auto value = value_row(edit, {"network.on_cut", std::string(t("When cut")), on_cut,
                                          static_cast<std::int64_t>(network.on_cut)}))
    edit.change("network.on_cut").setup.network.on_cut = static_cast<OnCut>(*value);
  edit.column.skip(8);
  exceptions(edit);
}

}  // namespace netsplit::ui
