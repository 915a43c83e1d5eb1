#include "ui/screens/catalogue/own_sections.h"

#include <string_view>

#include "core/library/design_templates.h"
#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

std::string_view template_description(const DesignTemplate& source) {
  if (source.about != nullptr) return t(source.about);
  if (const Scenario* experiment = find_listed(source.experiment))
    return translated(*experiment, experiment->summary);
  const ProtocolEntry* twin = find_protocol(source.name);
  return twin != nullptr ? translated(twin->info->sentence) : std::string_view();
}

CatalogueTile template_tile(const DesignTemplate& source) {
  return {.control = "code." + std::string(source.name),
          .title = std::string(t(source.title)),
          .about = std::string(template_description(source)),
          .open = command_action("code:" + std::string(source.name)),
          .icon = Icon::code};
}

// The text view names the tile, because every tile has the same buttons.
bool tile_icon_button(CataloguePage& page, const std::string& control, const Rect& rect, Icon icon,
                      std::string_view action, std::string_view tile_title) {
  Controls& controls = page.workspace.controls;
  const bool pressed =
      button(controls, control, rect, {.icon = icon, .tip = action, .plain = true});
  controls.describe(control, std::string(tile_title) + ": " + std::string(action));
  return pressed;
}

CatalogueTile design_with_buttons(CataloguePage& page, const SavedDesign& design,
                                  std::string& deleting) {
  CatalogueTile tile = design_tile(design);
  tile.buttons_width = 2 * page.target_size() + px(6);
  tile.draw_buttons = [&page, &design, &deleting](const Rect& room) {
    const Host& host = page.workspace.host;
    if (host.download_design &&
        tile_icon_button(page, "design.download." + design.id, {room.x, room.y, room.h, room.h},
                         Icon::save, t("Download"), design.name))
      host.download_design(design.id);
    if (host.delete_design && tile_icon_button(page, "design.delete." + design.id,
                                               {room.x + room.h, room.y, room.h, room.h},
                                               Icon::trash, t("Delete"), design.name))
      deleting = design.id;
  };
  return tile;
}

// Cancel takes the place of the button that asked, so a double click deletes nothing.
CatalogueTile deletion_question(CataloguePage& page, const SavedDesign& design,
                                std::string& deleting) {
  const ButtonLook confirm{.label = t("Delete")};
  const ButtonLook cancel{.label = t("Cancel")};
  const auto draw_buttons = [&page, &design, &deleting, confirm, cancel](const Rect& room) {
    Controls& controls = page.workspace.controls;
    const Rect left{room.x, room.y, button_width(confirm), room.h};
    const Rect right{left.right() + px(6), room.y, button_width(cancel), room.h};
    controls.default_focus = "design.cancel";
    if (button(controls, "design.confirm", left, confirm)) {
      page.chosen = [id = design.id](Workspace& workspace) { workspace.host.delete_design(id); };
      deleting.clear();
    }
    if (button(controls, "design.cancel", right, cancel)) deleting.clear();
  };
  return {.control = "design.question",
          .title = t("Delete \"{}\"?", {design.name}),
          .about = std::string(t("This cannot be undone.")),
          .icon = Icon::trash,
          .icon_color = palette().vermilion,
          .buttons_width = button_width(confirm) + button_width(cancel) + px(14),
          .draw_buttons = draw_buttons};
}

// A network without nodes has no run yet: its first node is chosen here, the others in the editor.
void first_node_choice(CataloguePage& page, const ProtocolInfo& protocol) {
  page.paragraph(t("{}: the network is empty. Add its first node.", {translated(protocol.title)}));
  std::vector<CatalogueTile> tiles;
  tiles.reserve(protocol.roles.size());
  for (const RoleInfo& role : protocol.roles) {
    tiles.push_back({.control = "start.role." + role.name,
                     .title = translated_name(role.name),
                     .open = command_action("free_play:" + protocol.name + "," + role.name),
                     .icon = Icon::plus});
  }
  page.grid(tiles);
}

}  // namespace

CatalogueTile design_tile(const SavedDesign& design) {
  const auto open = [id = design.id](Workspace& workspace) {
    if (workspace.host.open_design) workspace.host.open_design(id);
  };
  return {.control = "design.open." + design.id,
          .title = design.name,
          .about = design.saved_at,
          .open = open,
          .icon = Icon::pencil,
          .icon_color = palette().sky};
}

std::vector<CatalogueTile> template_tiles(const Host& host) {
  std::vector<CatalogueTile> tiles;
  for (const DesignTemplate& source : design_templates) {
    if (host.edit_code || source.name != "lesson") tiles.push_back(template_tile(source));
  }
  return tiles;
}

void designs_section(CataloguePage& page, std::span<const SavedDesign> designs,
                     std::string& deleting) {
  const Host& host = page.workspace.host;
  const CatalogueTile starts[] = {
      {.control = "start.design",
       .title = std::string(t("New design")),
       .about = std::string(t("Change a small checkout service, and search for its bugs.")),
       .open = command_action("code:checkout"),
       .icon = Icon::plus,
       .is_suggested = true},
      {.control = "start.real_code",
       .title = std::string(t("Test your real code")),
       .about = std::string(t("The manual shows how to find races in your request handlers.")),
       .open = command_action("docs:own-code"),
       .icon = Icon::external}};
  page.column.skip(8);
  page.grid(starts, 2);
  if (host.designs) {
    page.heading(t("My designs"));
    if (designs.empty())
      page.paragraph(t("You have no designs yet. Edit a template, and this browser saves it."));
    std::vector<CatalogueTile> tiles;
    for (const SavedDesign& design : designs) {
      tiles.push_back(design.id == deleting ? deletion_question(page, design, deleting)
                                            : design_with_buttons(page, design, deleting));
    }
    page.grid(tiles, 2);
    page.column.skip(14);
  }
  page.heading(t("Examples and templates"));
  if (!host.edit_code)
    page.paragraph(t("Choose a template to save it as a file for your own editor."));
  page.grid(template_tiles(host));
}

void linked_challenges(CataloguePage& page, std::span<const ShareLink> attempts) {
  if (attempts.empty()) return;
  std::vector<CatalogueTile> tiles;
  for (const ShareLink& attempt : attempts) {
    const auto open = [attempt](Workspace& workspace) {
      const auto start = [&workspace, attempt] {
        return workspace.start_challenge({attempt.scenario, attempt.cursor_us});
      };
      if (workspace.defers_opening(start)) return;
      if (const Status done = start(); !done) workspace.say_toast(done.error_phrase(), Tone::bad);
    };
    const std::string& title = attempt.scenario.title;
    tiles.push_back({.control = "start.linked." + std::to_string(tiles.size()),
                     .title = title.empty() ? std::string(t("Untitled")) : title,
                     .about = attempt.scenario.challenge->goal,
                     .open = open,
                     .icon = Icon::link});
  }
  page.heading(t("Challenges from links"));
  page.grid(tiles);
  page.column.skip(14);
}

void saved_work_section(CataloguePage& page) {
  if (page.workspace.embedded) return;
  const CatalogueTile tiles[] = {
      {.control = "start.save_work",
       .title = std::string(t("Save all my work")),
       .about = std::string(t("One file with your attempts, designs and progress.")),
       .open = command_action("save_work"),
       .icon = Icon::save},
      {.control = "start.restore_work",
       .title = std::string(t("Restore my work")),
       .about = std::string(t("Adds the work in such a file, and deletes nothing.")),
       .open = command_action("restore_work"),
       .icon = Icon::folder}};
  page.column.skip(14);
  page.heading(t("Back up or move your work"));
  page.grid(tiles, 2);
}

void free_play_section(CataloguePage& page, const ProtocolInfo*& building) {
  if (building != nullptr) {
    const ProtocolInfo& protocol = *building;
    page.column.skip(8);
    if (page.row_button("start.back", {.icon = Icon::step_back, .label = t("Back")}))
      building = nullptr;
    first_node_choice(page, protocol);
    return;
  }
  page.heading(t("New run of any protocol"));
  page.paragraph(t("Which protocol should the nodes run?"));
  std::vector<CatalogueTile> tiles;
  for (const ProtocolEntry& protocol : protocols()) {
    const ProtocolInfo* info = protocol.info;
    const auto draw_buttons = [&page, &building, info](const Rect& room) {
      if (!tile_icon_button(page, "start.build." + info->name, {room.x, room.y, room.h, room.h},
                            Icon::plus, t("Build a network node by node"), translated(info->title)))
        return;
      building = info;
      ImGui::SetScrollY(0);
    };
    tiles.push_back({.control = "start.protocol." + info->name,
                     .title = std::string(translated(info->title)),
                     .about = std::string(translated(info->sentence)),
                     .open = command_action("free_play:" + info->name),
                     .icon = Icon::play,
                     .buttons_width = page.target_size() + px(6),
                     .draw_buttons = draw_buttons});
  }
  page.grid(tiles, 2);
}

}  // namespace netsplit::ui
