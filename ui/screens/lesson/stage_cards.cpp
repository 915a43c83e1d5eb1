#include "ui/screens/lesson/stage_cards.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/scenario/lessons/highlights.h"
#include "ui/diagrams/views/step_views.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// How much more room than its compact height a card needs to be read at ease.
constexpr float ease_zoom = 1.36f;
constexpr float ease_plot_css = 110;
constexpr float tight_zoom = 0.86f;

// Whether the view marks something as right or wrong. A plot's statuses only colour its lines.
bool has_finding(const viz::DataView& view) {
  const auto is_finding = [](viz::Status status) {
    return status == viz::Status::good || status == viz::Status::bad;
  };
  return view.kind != viz::Kind::plot &&
         (is_finding(view.note_status) ||
          std::any_of(view.rows.begin(), view.rows.end(),
                      [&](const viz::Row& row) { return is_finding(row.status); }));
}

// In the order of the step's highlights.
std::vector<const viz::DataView*> named_views(const Scene& scene) {
  std::vector<const viz::DataView*> named;
  const LessonStep* step = step_told(scene);
  if (step == nullptr) return named;
  for (const Highlight& highlight : step->highlight) {
    if (const viz::DataView* view = highlighted_view(scene, highlight)) named.push_back(view);
  }
  return named;
}

// Returns the height.
float draw_note(Surface surface, const Rect& rect, Tone tone, const std::string& text) {
  const Palette& p = palette();
  std::pair look{Icon::question, p.orange};
  if (tone == Tone::good) look = {Icon::check, p.green};
  if (tone == Tone::bad) look = {Icon::cross, p.vermilion};
  const auto [icon, ink] = look;
  if (surface) draw_icon(surface, icon, {rect.x + px(8), rect.y + px(8)}, px(11), ink);
  return px(3) + draw::paragraph(surface, rect.x + px(20), rect.y, rect.w - px(20),
                                 Type::caption_strong, ink, text);
}

}  // namespace

// The views that the step names come first, and then the costs if it names those. If it names no
// view, the last view with a finding is next.
// In a live run, measurements come before the views that the prompt does not name. So does a
// violation, except on a phone, where it would hide the view that explains it.
std::vector<StageCards::Card> StageCards::by_importance(const Scene& scene) const {
  const auto& all = scene.views.shown().all;
  std::vector<Card> cards;
  const auto add = [&](Card card) {
    if (card != nullptr && !belongs_to_step(scene, *card)) return;
    if (std::find(cards.begin(), cards.end(), card) == cards.end()) cards.push_back(card);
  };
  const auto is_news = [&](const Evidence& line) {
    return !line.verdict || (line.tone == Tone::bad && scene.places.form != Form::narrow);
  };
  const std::vector<Card> named = named_views(scene);
  for (const Card card : named) add(card);
  if (scene.is_live() && std::any_of(evidence_.begin(), evidence_.end(), is_news)) add(nullptr);
  const LessonStep* step = step_told(scene);
  if (step != nullptr && find_panel(*step, "price") != nullptr && !evidence_.empty()) add(nullptr);
  if (named.empty() && !all.empty()) {
    const auto finding = std::find_if(all.rbegin(), all.rend(), has_finding);
    add(finding != all.rend() ? &*finding : &all.front());
  }
  if (references_.earlier_faults() != nullptr) add(references_.earlier_faults());
  if (!evidence_.empty()) add(nullptr);
  for (const viz::DataView& view : all) add(&view);
  return cards;
}

void StageCards::follow(const Scene& scene) {
  const std::tuple now{scene.generation(), scene.timeline->cursor_step(), step_told(scene)};
  if (std::exchange(evidence_for_, now) != now) evidence_ = evidence_of(scene);
  references_.follow(scene);
}

float StageCards::draw_notes(Surface surface, const Rect& rect) const {
  Rect rest = rect;
  for (const Evidence& line : evidence_) {
    // A property's sentence often begins with its name, as in "No stale writes: storage never …".
    const std::size_t shown = rect.w < px(500) ? line.value.find(':') : std::string::npos;
    if (line.verdict)
      rest.y +=
          draw_note(surface, rest, line.tone, line.label + ": " + line.value.substr(0, shown));
  }
  if (const viz::DataView* faults = references_.earlier_faults()) {
    std::string text = faults->title + ": " + faults->note;
    for (const viz::Row& row : faults->rows) {
      text += (&row == &faults->rows.front() ? "" : "; ") + row.label;
      for (const viz::Cell& cell : row.cells) text += " – " + cell_text(cell, 0);
    }
    rest.y += draw_note(surface, rest, Tone::bad, text);
  }
  return rest.y - rect.y;
}

void StageCards::draw(const Scene& scene, Controls& controls, const Rect& rect) {
  begin_region("lesson data", rect, palette().ground, Region::scrolls);
  std::vector<Card> cards = by_importance(scene);
  const bool wide = rect.x > 0;  // false only on an upright phone
  // A phone has room for only one card, so a live run's verdicts become lines above that card.
  const bool has_verdict_lines = !wide && scene.is_live() && cards.size() > 1 &&
                                 std::all_of(evidence_.begin(), evidence_.end(),
                                             [](const Evidence& line) { return line.verdict; });
  if (has_verdict_lines) std::erase(cards, nullptr);
  const std::tuple layout{scene.opened, step_told(scene), rect.w, rect.h};
  const std::tuple content{cards.size(), !cards.empty() && cards.front() == nullptr,
                           scene.stage.transition.is_moving};
  const bool is_new_layout = std::exchange(arranged_for_, layout) != layout;
  if (is_new_layout) ImGui::SetScrollY(0);
  if (std::exchange(counted_for_, content) != content || is_new_layout) in_sight_max_ = SIZE_MAX;

  const float top = rect.y - ImGui::GetScrollY();
  Column column(rect.x + px(wide ? 2 : 10), top + px(wide ? 16 : 2), rect.w - px(20));
  const float evidence_zoom = wide && rect.w >= px(300) ? 1.24f : 1;
  const float for_evidence = [&] {
    const Zoom zoom(evidence_zoom);
    return evidence_height(evidence_, column.width());
  }();
  if (has_verdict_lines)
    column.advance(
        draw_notes(ImGui::GetWindowDrawList(), {column.x(), column.y(), column.width(), 0}));
  const float room = top + rect.h - column.y();

  // The first card is in sight in any case, with smaller type and fewer rows if need be. Smaller
  // type may also bring the step's other named views into sight. A large stage does not shrink the
  // views that a step names for the sake of those that it does not name.
  const std::vector<Card> named = named_views(scene);
  float needed = 0;
  float at_ease = 0;
  bool tight = false;
  for (std::size_t i = 0; i < cards.size(); ++i) {
    const Card card = cards[i];
    const float height =
        card == nullptr ? for_evidence
                        : compact_card_height(scene, *card, column.width(), references_.overlaid());
    needed += height;
    at_ease += card == nullptr ? height : height * ease_zoom;
    if (card != nullptr && card->kind == viz::Kind::plot) at_ease += px(ease_plot_css);
    const bool is_extra = wide && !named.empty() && card != nullptr &&
                          card != references_.earlier_faults() &&
                          std::find(named.begin(), named.end(), card) == named.end();
    const float least = i < named.size() ? needed * tight_zoom : needed;
    if (i > 0 && (is_extra ? at_ease : least) > room) in_sight_max_ = std::min(in_sight_max_, i);
    if (i < in_sight_max_ && card != nullptr) tight = needed > room;
  }
  const auto fold =
      cards.begin() + static_cast<std::ptrdiff_t>(std::min(in_sight_max_, cards.size()));

  // Within a group the views keep their usual order, and the earlier run follows them.
  const auto draw_group = [&](auto begin, auto end, ViewStack& stack, float height) {
    const auto has = [&](Card card) { return std::find(begin, end, card) != end; };
    std::vector<Card> chosen;
    for (const viz::DataView& view : scene.views.shown().all) {
      if (has(&view)) chosen.push_back(&view);
    }
    if (const Card earlier = references_.earlier_faults(); earlier != nullptr && has(earlier))
      chosen.push_back(earlier);
    if (has(nullptr)) {
      const Zoom zoom(evidence_zoom);
      draw_evidence(evidence_, column);
      height -= for_evidence;
    }
    if (chosen.empty()) return;
    const Rect place{column.x(), column.y(), column.width(), std::round(height - px(6))};
    const Rect used = column.take(
        stack.draw(scene, chosen, ImGui::GetWindowDrawList(), place, references_.overlaid()));
    if (&stack == &in_sight_) controls.add("views", used);
    column.skip(4);
  };
  {
    const Zoom zoom(tight ? tight_zoom : 1);
    draw_group(cards.begin(), fold, in_sight_, room);
  }
  if (fold != cards.end()) {
    // In a live run the next card begins in sight if its title fits, so that the reader scrolls.
    const float rest = top + rect.h + px(2) - column.y();
    if (!scene.is_live() || rest < px(36)) column.advance(std::max(px(4), rest));
    draw_group(fold, cards.end(), below_, std::max(room, needed));
  }
  end_scrolling_region(column.y() - px(4));
}

}  // namespace netsplit::ui
