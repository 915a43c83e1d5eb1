#include "ui/screens/playground/story_stage.h"

#include <algorithm>
#include <array>
#include <cfloat>
#include <cmath>
#include <string>
#include <utility>

#include "ui/diagrams/playground_picture.h"
#include "ui/panels/figure_frame.h"
#include "ui/screens/playground/event_pair.h"
#include "ui/screens/playground/story_status.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

struct StoryPlaces {
  Rect network;
  std::array<Rect, 2> cards;  // the second has no width unless two outcomes are shown
};

// A phone has no room for the network beside two outcomes. A large network that needs no remedy
// stands beside its picture.
StoryPlaces story_places(const Scene& scene, const Rect& rect, bool has_outcomes) {
  const bool is_small = rect.w < px(620) || rect.h < px(420);
  const bool is_upright = rect.w < px(620) && rect.h > rect.w * 0.8f;
  const float gap = px(is_small ? 6 : 14);
  const bool is_large_network =
      scene.session().node_count() > 5 && !scene.scenario.playground->remedy;
  StoryPlaces at{rect, {}};
  Rect rest = rect;
  if (has_outcomes && is_small) {
    at.network = {};
  } else if (!is_upright && (is_small || is_large_network)) {
    at.network.w = std::round(rect.w * 0.5f);
    at.network.h = std::min(rect.h, at.network.w);
    at.network.y = std::round(rect.center().y - at.network.h / 2);
    const float height = std::min(rect.h, px(350));
    rest = {at.network.right(), rect.center().y - height / 2, rect.w - at.network.w, height};
  } else {
    const bool is_simple = scene.session().node_count() <= 3 && !shows_clock_faces(scene);
    at.network.h = std::round(rect.h * (is_simple ? 0.4f : is_upright ? 0.54f : 0.52f));
    rest = Rect::between({rect.x, at.network.bottom() - gap}, rect.max());
  }
  Rect& first = at.cards[0] = rest.grown(-gap);
  first.h += gap / 2;
  if (!has_outcomes) return at;
  if (is_upright) {
    first.h = std::round((first.h - gap) / 2);
    at.cards[1] = {first.x, first.bottom() + gap, first.w, first.h};
  } else {
    first.w = std::round((first.w - gap) / 2);
    at.cards[1] = {first.right() + gap, first.y, first.w, first.h};
  }
  return at;
}

void draw_outcomes(Workspace& workspace, Outcomes& outcomes, const std::array<Rect, 2>& cards) {
  const TrialCase& trial = outcomes.trial;
  viz::Status verdict = viz::Status::plain;
  if (trial.verdict == TrialVerdict::held) verdict = viz::Status::good;
  if (trial.verdict == TrialVerdict::failed) verdict = viz::Status::bad;
  const std::array titles{std::string(t("Without the remedy")),
                          t("The same faults, with {}", {remedy_name(workspace)})};
  const std::array tones{viz::Status::bad, verdict};
  for (std::size_t i = 0; i < cards.size(); ++i) {
    const Rect area = draw_picture_card(workspace.controls, cards[i], titles[i], tones[i]);
    workspace.controls.add(i == 0 ? "outcome.without" : "outcome.with", cards[i]);
    Outcomes::Side& side = outcomes.sides[i];
    if (side.run.pending_seek) continue;
    draw_playground_picture(side.run, side.diagram, ImGui::GetWindowDrawList(), area,
                            {trial.from_us, trial.to_us});
  }
}

bool has_vector_clocks(const Scene& scene) {
  const std::vector<viz::Stamp>& stamps = scene.views.shown().stamps;
  return !stamps.empty() && !stamps.front().cell.counts.empty();
}

bool selects_events(const Scene& scene) {
  const std::vector<Goal>& goals = scene.scenario.playground->goals;
  const auto needs_pair = [](const Goal& goal) { return goal.pair.has_value(); };
  return pictures_diagram(scene) &&
         (has_vector_clocks(scene) || std::any_of(goals.begin(), goals.end(), needs_pair));
}

void draw_cone_legend(Rect row) {
  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  for (const auto& [label, color] :
       {std::pair(t("concurrent"), p.muted), std::pair(t("happens after"), p.green),
        std::pair(t("happened before"), p.sky)}) {
    draw::text_in(surface, row, Type::body, color, label, Align::right);
    row.w -= draw::text_width(Type::body, label) + px(18);
    const Rect swatch{row.right(), row.center().y - px(6), px(12), px(12)};
    draw::card(surface, swatch, color, mix(p.panel, color, color == p.muted ? 0 : 0.3f), px(2));
    row.w -= px(16);
  }
}

}  // namespace

// A selection ends when its first event leaves the picture of the widest window.
void StoryStage::choose_event(Workspace& workspace, const Rect& area) {
  const Touch touch = touch_area(workspace.controls, "picture", area);
  workspace.controls.describe("picture", t("Select an event"));
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  if (touch.pressed) {
    select_event_of_pair(workspace,
                         diagram_.stamped_event_near(
                             workspace, area.contains(pointer) ? pointer : area.center(), area.w));
  }
  const EventIndex first_shown =
      workspace.timeline->trace().first_after(recent_period(workspace, FLT_MAX).from_us);
  if (workspace.selected_event >= first_shown &&
      workspace.selected_event < workspace.session().events())
    return;
  workspace.selected_event = no_event;
  workspace.compared_events = {};
}

void StoryStage::draw_picture(Workspace& workspace, const Rect& card) {
  const bool is_selectable = selects_events(workspace);
  std::string title = picture_title(workspace);
  if (is_selectable) {
    const bool awaits_second =
        workspace.selected_event != no_event && workspace.compared_events.second == no_event;
    title = t(awaits_second ? "{}: select a second event" : "{}: select two events",
              {has_vector_clocks(workspace) ? t("Vector clocks") : t("Lamport timestamps")});
  }
  const Rect area = draw_picture_card(workspace.controls, card, title, viz::Status::plain);
  if (is_selectable && area.w >= px(820) && workspace.selected_event != no_event) {
    const Zoom zoom(1.15f);
    draw_cone_legend({card.x, card.y + px(7), card.w - px(16), px(24)});
  }
  diagram_.has_axis = !is_selectable;
  Period period = recent_period(workspace, area.w);
  const Trace& trace = workspace.timeline->trace();
  for (const EventIndex event : {workspace.selected_event, workspace.compared_events.second}) {
    // The sender of a link may have selected the event in a wider window.
    if (event >= trace.first() && event < trace.size() && trace[event].at_us < period.from_us)
      period = recent_period(workspace, FLT_MAX);
  }
  draw_playground_picture(workspace, diagram_, ImGui::GetWindowDrawList(), area, period);
  if (is_selectable)
    choose_event(workspace, area);
  else
    workspace.controls.add("picture", area);
}

std::vector<Input> StoryStage::draw(Workspace& workspace, const Story& story, const Rect& rect) {
  static constexpr std::array clock_faults{Action::clock_step, Action::clock_ntp, Action::pause,
                                           Action::crash,      Action::cut,       Action::drop,
                                           Action::delay};
  Outcomes* outcomes = story.comparison.outcomes(workspace);
  const StoryPlaces at = story_places(workspace, rect, outcomes != nullptr);
  workspace.places.views = at.cards[0];
  std::vector<Input> chosen;
  if (at.network.h > 0) {
    begin_region("lesson network", at.network, palette().ground);
    network_.bare = network_.large = network_.is_calm = true;
    network_.turned_clock = picker_.turned_clock();
    network_.arrange(workspace, at.network, workspace.network, false);
    network_.draw(workspace, ImGui::GetWindowDrawList(), workspace.network);
    const Offers offers =
        fault_offers(workspace, shows_clock_faces(workspace) ? clock_faults : common_faults());
    chosen = picker_.frame(workspace, workspace.controls, network_, at.network, offers);
    end_region();
  }
  const Rect& last = at.cards[outcomes != nullptr ? 1 : 0];
  begin_region("playground picture", Rect::between(at.cards[0].min(), last.max()).grown(px(1)),
               palette().ground);
  if (outcomes != nullptr)
    draw_outcomes(workspace, *outcomes, at.cards);
  else
    draw_picture(workspace, at.cards[0]);
  end_region();
  return chosen;
}

}  // namespace netsplit::ui
