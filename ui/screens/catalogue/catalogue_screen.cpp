#include "ui/screens/catalogue/catalogue_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/names.h"
#include "core/library/catalogue_topics.h"
#include "core/library/library.h"
#include "ui/panels/top_bar.h"
#include "ui/screens/catalogue/catalogue_search.h"
#include "ui/screens/catalogue/course_progress.h"
#include "ui/screens/catalogue/library_sections.h"
#include "ui/screens/catalogue/own_sections.h"
#include "ui/text/translation.h"
#include "ui/toolkit/inputs.h"
#include "ui/workspace/ways_in.h"

namespace netsplit::ui {
namespace {

std::string_view catalogue_title(CatalogueSection section) {
  if (section == CatalogueSection::topics) return t("All experiments");
  if (section == CatalogueSection::course) return t("Course");
  if (section == CatalogueSection::free_play) return t("New run of any protocol");
  return t(way_containing(section)->title);
}

// The tile of the lesson or the challenge that the user comes from, or "".
std::string control_of_open_run(const Workspace& workspace) {
  if (!workspace.run_screen || workspace.run_screen == ScreenKind::lab) return {};
  const CourseStep* step = find_in_course(workspace.scenario.id);
  if (step == nullptr) return "start.challenge." + workspace.scenario.id;
  // A reader who has finished the course should see the next suggestion, which is at the top.
  if (first_unread_lesson(workspace.saved) == nullptr) return {};
  return "start.lesson." + std::to_string(step - course().data());
}

void scroll_catalogue_by_keys(float view_height) {
  const std::pair<ImGuiKey, float> steps[] = {{ImGuiKey_DownArrow, px(60)},
                                              {ImGuiKey_UpArrow, -px(60)},
                                              {ImGuiKey_PageDown, view_height * 0.9f},
                                              {ImGuiKey_PageUp, -view_height * 0.9f}};
  for (const auto& [key, distance] : steps) {
    if (ImGui::IsKeyPressed(key)) ImGui::SetScrollY(ImGui::GetScrollY() + distance);
  }
}

}  // namespace

CatalogueScreen::CatalogueScreen(CatalogueSection section, CatalogueMemory& memory)
    : PageScreen(ScreenKind::catalogue), memory_(memory) {
  if (section == memory.section) return;
  show_section(section);
  reveals_open_run_ = section != CatalogueSection::topics;
}

void CatalogueScreen::show_section(CatalogueSection section) {
  memory_.section = section;
  memory_.query[0] = 0;
  memory_.scroll_css = 0;
  sets_scroll_ = true;
  deleting_.clear();
  building_ = nullptr;
}

std::optional<Status> CatalogueScreen::command(Workspace& workspace, std::string_view name,
                                               std::string_view argument) {
  if (name != "start" || argument.empty()) return std::nullopt;
  const Result<CatalogueSection> section = catalogue_section_named(argument);
  if (!section) return std::nullopt;
  show_section(section.value());
  workspace.changed();
  return Done{};
}

std::string CatalogueScreen::short_address(const Workspace& /*workspace*/) const {
  return address_of_catalogue(memory_.section);
}

void CatalogueScreen::write_mirror(JsonBuilder& out, Workspace& /*workspace*/) {
  out.key("catalogue").open('{').key("section").text(enumerator_name_of(memory_.section));
  out.key("query").text(memory_.query).close('}');
}

// The host reads its storage for the list, which is too slow for every frame. Another tab may
// change the list, so the copy expires.
const std::vector<SavedDesign>& CatalogueScreen::designs(const Workspace& workspace) {
  if (workspace.host.designs && workspace.now_s >= designs_expire_s_) {
    designs_ = workspace.host.designs();
    designs_expire_s_ = workspace.now_s + 0.5;
  }
  return designs_;
}

// Decoding the links is too slow for every frame.
const std::vector<ShareLink>& CatalogueScreen::linked_attempts(const Workspace& workspace) {
  const SavedSession& saved = workspace.saved;
  std::int64_t revisions = 0;  // every new or edited attempt increases the sum
  for (const auto& [key, attempt] : saved.attempts) revisions += attempt.revision + 1;
  if (std::exchange(decoded_revisions_, revisions) != revisions)
    linked_attempts_ = attempts_at_linked_challenges(saved);
  return linked_attempts_;
}

void CatalogueScreen::draw_topic_list(Workspace& workspace, const Rect& rect) {
  begin_region("catalogue sidebar", rect, palette().ground, Region::scrolls);
  const float width = px(228);
  Column column(rect.right() - width - px(4), rect.y + px(18) - ImGui::GetScrollY(), width);
  for (std::size_t i = 0; i < catalogue_topics().size(); ++i) {
    const ButtonLook look{.label = t(catalogue_topics()[i].title),
                          .plain = true,
                          .on = i == topic_in_view_ && memory_.query[0] == 0,
                          .left = true};
    if (!button(workspace.controls, "start.topic." + std::to_string(i),
                column.take(px(workspace.touch ? 44 : 34)), look))
      continue;
    wanted_topic_ = i;
    memory_.query[0] = 0;
  }
  end_region();
}

bool CatalogueScreen::draw_search_field(Workspace& workspace, const Rect& rect) {
  // On a phone, the keyboard would cover the topics.
  if (std::exchange(is_first_frame_, false) && memory_.section == CatalogueSection::topics &&
      !workspace.touch)
    ImGui::SetKeyboardFocusHere();
  const std::string before = memory_.query;
  const bool entered =
      search_field(workspace.controls, "start.query", rect,
                   t("Search for a topic, a protocol or an author"), memory_.query);
  if (before != memory_.query) {
    memory_.scroll_css = 0;
    sets_scroll_ = true;
  }
  return entered;
}

void CatalogueScreen::draw_section(CataloguePage& page) {
  switch (memory_.section) {
    case CatalogueSection::learn:
      learn_section(page);
      break;
    case CatalogueSection::topics:
      topic_in_view_ = topics_section(page, memory_.unfolded, std::exchange(wanted_topic_, {}));
      break;
    case CatalogueSection::course:
      course_section(page);
      break;
    case CatalogueSection::challenges:
      challenges_section(page, linked_attempts(page.workspace));
      saved_work_section(page);
      break;
    case CatalogueSection::designs:
      designs_section(page, designs(page.workspace), deleting_);
      saved_work_section(page);
      break;
    case CatalogueSection::free_play:
      free_play_section(page, building_);
      break;
  }
}

// The contents take the horizontal extent of `lane`.
CatalogueAction CatalogueScreen::draw_page(Workspace& workspace, const Rect& rect, const Rect& lane,
                                           bool opens_first_hit) {
  if (std::exchange(sets_scroll_, false)) ImGui::SetNextWindowScroll({0, px(memory_.scroll_css)});
  begin_region("catalogue", rect, palette().ground, Region::scrolls);
  memory_.scroll_css = ImGui::GetScrollY() / px(1);
  const bool is_covered =
      workspace.overlay != Overlay::none || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup);
  if (!is_covered) scroll_catalogue_by_keys(rect.h);
  CataloguePage page{workspace, Column(lane.x, rect.y - ImGui::GetScrollY(), lane.w)};
  if (std::exchange(reveals_open_run_, false)) page.revealed = control_of_open_run(workspace);
  if (memory_.query[0] == 0) {
    draw_section(page);
  } else {
    const std::vector<CatalogueTile> hits =
        search_catalogue(workspace, search_, designs(workspace), memory_.query);
    page.column.skip(8);
    if (hits.empty()) page.paragraph(t("No matches."));
    page.grid(hits, 2);
    if (opens_first_hit && !hits.empty()) page.chosen = hits.front().open;
  }
  end_scrolling_region(page.column.y() + px(16));
  return page.chosen;
}

void CatalogueScreen::draw(Workspace& workspace, const Rect& window) {
  const bool is_wide = window.w >= px(960);
  workspace.places = {};
  workspace.places.form = is_wide ? Form::wide : Form::narrow;
  workspace.places.canvas = window;
  const Rect bar{window.x, window.y, window.w, top_bar_height()};
  top_bar(workspace, bar,
          {.section = memory_.section,
           .title = std::string(catalogue_title(memory_.section)),
           .shows_ways = true});

  const bool has_sidebar = is_wide && memory_.section == CatalogueSection::topics;
  const float margin = std::max(0.f, std::round((window.w - px(1340)) / 2));
  const Rect sidebar{window.x, bar.bottom(), has_sidebar ? margin + px(248) : 0, window.h - bar.h};
  const float padding = px(is_wide ? 28 : 16);
  const float left = (has_sidebar ? sidebar.right() : window.x + margin) + padding;
  const Rect lane{left, bar.bottom() + px(is_wide ? 16 : 8),
                  window.right() - margin - padding - left, px(44)};
  const Rect head =
      Rect::between({sidebar.right(), bar.bottom()}, {window.right(), lane.bottom() + px(8)});

  begin_region("catalogue head", head, palette().ground);
  const bool entered = draw_search_field(workspace, lane);
  end_region();
  if (has_sidebar) draw_topic_list(workspace, sidebar);
  const CatalogueAction chosen =
      draw_page(workspace, Rect::between({head.x, head.bottom()}, window.max()), lane, entered);

  if (!chosen) return;
  designs_expire_s_ = 0;
  workspace.after_drawing([&workspace, chosen] { chosen(workspace); });
}

}  // namespace netsplit::ui
