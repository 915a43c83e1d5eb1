#include "ui/screens/catalogue/catalogue_page.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/diagrams/playground_picture.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr float tile_gap_css = 8;
constexpr float tile_width_min_css = 290;

ImU32 catalogue_soft_ink() { return mix(palette().muted, palette().text, 0.3f); }

float tile_indent(const CatalogueTile& tile) { return px(tile.playground != nullptr ? 112 : 44); }

// Draws the title and the text below it, and returns their height. Without a list it only measures.
float tile_text(ImDrawList* list, const CatalogueTile& tile, const Rect& rect) {
  const float x = rect.x + tile_indent(tile);
  const float width = rect.right() - x - tile.buttons_width - px(10);
  const float title_height =
      draw::paragraph(list, x, rect.y, width, Type::strong, palette().text, tile.title);
  if (tile.about.empty()) return title_height;
  return title_height + draw::paragraph(list, x, rect.y + title_height, width, Type::caption,
                                        catalogue_soft_ink(), tile.about);
}

float tile_height(const CatalogueTile& tile, float width) {
  return std::max(px(tile.playground != nullptr ? 84 : 44),
                  tile_text(nullptr, tile, {0, 0, width, 0}) + px(20));
}

void tile_badge(Surface surface, const CatalogueTile& tile, const Rect& rect) {
  if (tile.playground != nullptr) {
    draw_playground_thumbnail(*tile.playground,
                              {rect.x + px(3), rect.center().y - px(34), px(104), px(68)});
    return;
  }
  const Palette& p = palette();
  const ImVec2 at{rect.x + px(23), rect.center().y};
  const ImU32 ink = tile.is_suggested ? p.on_fill : catalogue_soft_ink();
  surface.disc(at, px(12), tile.is_done ? p.green : tile.is_suggested ? p.fill : p.raised);
  if (tile.is_done) {
    draw_icon(surface, Icon::check, at, px(12), theme() == Theme::dark ? p.on_fill : p.panel);
  } else if (tile.number > 0) {
    draw::text_in(surface, {at.x - px(12), at.y - px(12), px(24), px(24)}, Type::caption_strong,
                  ink, std::to_string(tile.number), draw::Align::center);
  } else {
    draw_icon(surface, tile.icon, at, px(13), tile.icon_color != 0 ? tile.icon_color : ink);
  }
}

Touch tile_control(Controls& controls, const CatalogueTile& tile, const Rect& rect) {
  if (!tile.open) {
    controls.add_text(OutlineRole::text, tile.title);
    return {};
  }
  const Touch touch = touch_area(controls, tile.control, rect);
  std::string label = tile.title;
  if (tile.number > 0) label = std::to_string(tile.number) + ". " + label;
  if (tile.is_done) label = t("{} (done)", {label});
  controls.describe(tile.control, label, tile.about.empty() ? tile.hint : tile.about);
  if (touch.hovered && !tile.hint.empty() && !controls.touch) tip(tile.hint);
  return touch;
}

// A tile outside the view is not drawn, but the keyboard and the text view still reach it.
void place_tile(CataloguePage& page, const CatalogueTile& tile, const Rect& rect) {
  const Rect own{rect.x, rect.y, rect.w - tile.buttons_width, rect.h};
  const Touch touch = tile_control(page.workspace.controls, tile, own);
  if (touch.pressed) page.chosen = tile.open;
  const float view_top = ImGui::GetWindowPos().y;
  if (tile.control == page.revealed && rect.bottom() > view_top + ImGui::GetWindowHeight())
    ImGui::SetScrollFromPosY(rect.center().y - view_top, 0.4f);
  if (ImGui::IsRectVisible(rect.min(), rect.max())) {
    const Palette& p = palette();
    ImDrawList* list = ImGui::GetWindowDrawList();
    draw::card(list, rect, touch.hovered || tile.is_suggested ? p.sky : p.line,
               touch.hovered ? p.raised : p.panel, px(9));
    tile_badge(list, tile, rect);
    const float top = rect.center().y - tile_text(nullptr, tile, rect) / 2;
    tile_text(list, tile, {rect.x, top, rect.w, 0});
  }
  if (!tile.draw_buttons) return;
  const float height = page.target_size();
  tile.draw_buttons(
      {own.right(), std::round(rect.center().y - height / 2), tile.buttons_width, height});
}

}  // namespace

CatalogueAction command_action(std::string command) {
  return [command = std::move(command)](Workspace& workspace) { workspace.command(command, {}); };
}

float CataloguePage::target_size() const {
  return px(workspace.touch || workspace.places.form == Form::narrow ? 44 : 36);
}

Rect CataloguePage::heading(std::string_view title, std::string_view progress, float indent) {
  workspace.controls.add_text(OutlineRole::heading, title);
  if (!progress.empty()) workspace.controls.add_text(OutlineRole::text, progress);
  const bool is_stacked = !progress.empty() && column.width() < px(640);
  const Rect row = column.take(px(is_stacked ? 58 : 44));
  if (!ImGui::IsRectVisible(row.min(), row.max())) return row;
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Rect line{row.x + indent, row.y + px(6), row.w - indent, px(28)};
  if (is_stacked) {
    draw::text_in(list, {line.x, line.bottom(), line.w, px(16)}, Type::caption, palette().muted,
                  progress);
  } else {
    draw::text_in(list, line, Type::body, palette().muted, progress, draw::Align::right);
  }
  const Zoom larger(column.width() < px(640) ? 1.05f : 1.25f);
  draw::text_in(list, line, Type::title, palette().text, title);
  return row;
}

void CataloguePage::paragraph(std::string_view text) {
  workspace.controls.add_text(OutlineRole::text, text);
  column.paragraph(Type::body, catalogue_soft_ink(), text);
  column.skip(8);
}

bool CataloguePage::row_button(std::string_view control, const ButtonLook& look) {
  Rect row = column.take(target_size());
  row.w = std::min(row.w, button_width(look));
  column.skip(tile_gap_css);
  return button(workspace.controls, control, row, look);
}

void CataloguePage::grid(std::span<const CatalogueTile> tiles, std::size_t columns_max) {
  const float gap = px(tile_gap_css);
  const auto fitting = static_cast<std::size_t>(column.width() / px(tile_width_min_css));
  const std::size_t across = std::clamp<std::size_t>(fitting, 1, columns_max);
  const float width = std::floor((column.width() + gap) / static_cast<float>(across) - gap);
  for (std::size_t first = 0; first < tiles.size(); first += across) {
    const auto row = tiles.subspan(first, std::min(across, tiles.size() - first));
    Rect rect{column.x(), column.y(), width, 0};
    for (const CatalogueTile& tile : row) rect.h = std::max(rect.h, tile_height(tile, width));
    rect.h = std::round(rect.h);
    for (const CatalogueTile& tile : row) {
      place_tile(*this, tile, rect);
      rect.x += width + gap;
    }
    column.advance(rect.h + gap);
  }
}

void CataloguePage::group(std::string_view label, std::span<const CatalogueTile> tiles) {
  if (tiles.empty()) return;
  workspace.controls.add_text(OutlineRole::text, label);
  column.heading(label);
  grid(tiles);
  column.skip(4);
}

}  // namespace netsplit::ui
