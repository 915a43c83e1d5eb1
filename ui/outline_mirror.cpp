#include "ui/outline_mirror.h"

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "core/library/challenge_map.h"
#include "core/library/library.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// The page carries out `command` if there is one, and otherwise presses the control.
void write_outline_item(JsonBuilder& out, const OutlineItem& item, std::string_view command = {}) {
  constexpr std::array<std::string_view, 5> roles{"button", "field", "title", "heading", "text"};
  out.open('{').key("role").text(roles[static_cast<std::size_t>(item.role)]);
  out.key("name").text(item.name).key("label").text(item.label).key("detail").text(item.detail);
  out.key("on").flag(item.on).key("enabled").flag(item.enabled);
  out.key("command").text(command).close('}');
}

// The list comes from the library, so it does not depend on how the map is drawn.
void write_challenge_list(JsonBuilder& out, const Workspace& workspace) {
  for (const ChallengeGroup& group : challenge_groups()) {
    const std::string title(translated(group.unit->title));
    write_outline_item(out, {OutlineRole::heading, {}, title, {}});
    for (const Scenario* one : group.challenges) {
      std::string label(translated(*one, one->title));
      if (workspace.saved.solution_of(one->id) != nullptr) label = t("{} (solved)", {label});
      const std::string kind(is_fix_it(one->id) ? t("Fix it") : t("Break it"));
      write_outline_item(out, {OutlineRole::button, "start.challenge." + one->id, label, kind},
                         "learn:" + one->id);
    }
  }
}

bool surrounds_challenge_list(const OutlineItem& item) {
  return item.role == OutlineRole::title || item.name == "start.back" ||
         item.name == "start.close" || item.name == "start.export";
}

// The ways out of the lab.
void write_navigation(JsonBuilder& out, const Workspace& workspace) {
  const auto add = [&](std::string_view label, const std::string& command) {
    write_outline_item(out, {OutlineRole::button, command, std::string(label), {}}, command);
  };
  out.key("navigation").open('[');
  if (!workspace.embedded) {
    add(t("First screen"), "start");
    add(t("Course"), "start:course");
    add(std::string(t("Challenges")), "start:challenges");
  }
  out.close(']');
}

}  // namespace

void write_outline(JsonBuilder& out, const Workspace& workspace) {
  const Controls& controls = workspace.controls;
  const bool shows_map =
      workspace.overlay == Overlay::start && workspace.start_page == StartPage::challenges;
  const int top = controls.top_layer();
  out.key("outline").open('[');
  for (const OutlineItem& item : controls.outline) {
    if (item.layer == top && (!shows_map || surrounds_challenge_list(item)))
      write_outline_item(out, item);
  }
  if (shows_map) write_challenge_list(out, workspace);
  out.close(']');
  if (const std::optional<OutlineItem> focused = controls.focused_item())
    write_outline_item(out.key("focused"), *focused);
  out.key("selected_word").text(t("selected"));
  write_navigation(out, workspace);
}

}  // namespace netsplit::ui
