#include "ui/screens/playground/playground_stage.h"

#include <algorithm>
#include <array>
#include <cfloat>
#include <cmath>
#include <span>
#include <string>
#include <utility>

#include "ui/diagrams/network/layout.h"
#include "ui/diagrams/playground_picture.h"
#include "ui/panels/figure_frame.h"
#include "ui/screens/playground/event_pair.h"
#include "ui/screens/playground/playground_status.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

struct PlaygroundPlaces {
  Rect network;
  Rect picture;  // either may be empty
};

// A low stage has room for only one of the two, and prefers cards to a picture. A large network
// that needs no remedy stands beside its picture.
PlaygroundPlaces playground_places(const Scene& scene, const Rect& rect, bool is_compared) {
  const bool has_cards = scene.views.relies_on_cards();
  const bool is_small = rect.w < px(620) || rect.h < px(420);
  const float gap = px(is_small ? 6 : 14);
  const bool is_low = rect.h < px(330) && (is_compared || scene.has_storyline());
  if (!has_second_picture(scene) || (is_low && has_cards)) return {rect, {}};
  if (is_low) return {{}, rect.grown(-px(3))};
  const bool is_upright = rect.w < px(620) && rect.h > rect.w * 0.8f;
  const bool is_large_network =
      scene.session().node_count() > 5 && !scene.scenario.playground->remedy;
  PlaygroundPlaces at{rect, {}};
  Rect rest = rect;
  if (!is_upright && (is_small || is_large_network) && !scene.has_storyline()) {
    at.network.w = std::round(rect.w * 0.5f);
    at.network.h = std::min(rect.h, at.network.w);
    at.network.y = std::round(rect.center().y - at.network.h / 2);
    const float height = std::min(rect.h, px(350));
    rest = {at.network.right(), rect.center().y - height / 2, rect.w - at.network.w, height};
  } else {
    const bool is_simple = scene.session().node_count() <= 3 && !shows_clock_faces(scene);
    at.network.h = std::round(rect.h * (is_simple ? 0.44f : has_cards ? 0.58f : 0.53f));
    rest = Rect::between({rect.x, at.network.bottom() - gap}, rect.max());
  }
  at.picture = rest.grown(-gap);
  at.picture.h += gap / 2;
  return at;
}

// Two runs stand above each other in an upright window, and wherever that makes their cards larger.
bool are_stacked(const Scene& scene, const Rect& rect) {
  if (rect.w < px(620)) return rect.h > rect.w * 0.55f;
  if (has_second_picture(scene) || scene.session().node_count() > card_nodes_max) return false;
  const std::vector<ImVec2> places = place_nodes(scene.scenario, scene.session(), 1);
  const auto card_width = [&](ImVec2 pane) {
    CardRequest request =
        card_request(scene, places, {0, 0, pane.x - px(12), pane.y - px(34)}, 1.6f);
    request.keeps_places = true;
    const auto layout = lay_out_cards(request);
    float widest = 0;
    for (std::size_t i = 0; layout && i < places.size(); ++i)
      widest = std::max(widest, layout->sizes[i].x * layout->zoom);
    return widest;
  };
  return card_width({rect.w, rect.h / 2}) >= card_width({rect.w / 2, rect.h});
}

// Returns the room below the title.
Rect draw_run_title(Controls& controls, const StagedRun& staged, const Rect& rect) {
  const Zoom zoom(rect.h < px(260) ? 1 : 1.15f);
  const Rect band{rect.x, rect.y, rect.w, std::round(px(22))};
  begin_region(&controls == &staged.run->controls ? "own title" : "other title", band,
               palette().raised);
  const Surface surface = ImGui::GetWindowDrawList();
  const ImU32 ink = cells::ink(staged.tone, palette().text);
  const Icon sign = cells::sign(staged.tone);
  const float indent = px(sign == Icon::none ? 12 : 30);
  draw_icon(surface, sign, {band.x + px(18), band.center().y}, px(12), ink);
  draw::text_in(surface, {band.x + indent, band.y, band.w - indent, band.h}, Type::strong, ink,
                staged.title);
  controls.add_text(OutlineRole::heading, staged.title);
  end_region();
  return Rect::between({rect.x, band.bottom()}, rect.max());
}

// The text view lists only the workspace's nodes.
void describe_cards(Controls& controls, const Scene& run) {
  for (const viz::Card& card : run.views.shown().cards)
    controls.add_text(OutlineRole::text, run.views.shown_text(run.session().node_name(card.node)) +
                                             ": " + card_text(card, run.elapsed_us()));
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

void choose_event(RunDocument& workspace, const SpaceTimeDrawing& diagram, const Rect& area) {
  const Touch touch = touch_area(workspace.controls, "picture", area);
  workspace.controls.describe("picture", t("Select an event"));
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  if (touch.pressed) {
    select_event_of_pair(workspace,
                         diagram.stamped_event_near(
                             workspace, area.contains(pointer) ? pointer : area.center(), area.w));
  }
}

// A selection ends when its first event leaves the picture of the widest window.
void end_past_selection(RunDocument& workspace) {
  const EventIndex first_shown =
      workspace.timeline->trace().first_after(recent_period(workspace, FLT_MAX).from_us);
  if (workspace.selected_event >= first_shown &&
      workspace.selected_event < workspace.session().events())
    return;
  clear_event_pair(workspace);
}

}  // namespace

std::vector<StagedRun> staged_runs(Workspace& workspace, const PlaygroundState& state) {
  StagedRun own{.run = &workspace, .flag = playground_status(workspace, state).flag};
  Outcomes* outcomes = state.comparison.outcomes(workspace);
  if (outcomes == nullptr || outcomes->without.pending_seek) return {own};
  const TrialCase& trial = outcomes->trial;
  own.title = t("With {}", {remedy_name(workspace)});
  if (trial.verdict == TrialVerdict::held) own.tone = viz::Status::good;
  if (trial.verdict == TrialVerdict::failed) own.tone = viz::Status::bad;
  StagedRun without{&outcomes->without, std::string(t("Without the remedy"))};
  if (workspace.timeline->cursor_us() >= trial.seen_us) {
    without.tone = viz::Status::bad;
    without.flag = flag_of(workspace, trial.harm);
  }
  return {without, own};
}

void PlaygroundStage::draw_picture(RunDocument& workspace, Pane& pane, const Rect& card,
                                   bool is_own) {
  const bool is_selectable = is_own && !workspace.has_storyline() && selects_events(workspace);
  const bool is_editable = is_own && accepts_strokes(workspace);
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
  } else if (is_editable && area.w >= px(820)) {
    draw::text_in(ImGui::GetWindowDrawList(), {card.x, card.y + px(9), card.w - px(16), px(24)},
                  Type::body, palette().sky, t("Drag between the lines to send a message."),
                  Align::right);
  }
  pane.diagram.has_axis = !is_selectable && !workspace.has_storyline();
  Period period = recent_period(workspace, area.w);
  const Trace& trace = workspace.timeline->trace();
  for (const EventIndex event : {workspace.selected_event, workspace.compared_events.second}) {
    // The sender of a link may have selected the event in a wider window.
    if (event >= trace.first() && event < trace.size() && trace[event].at_us < period.from_us)
      period = recent_period(workspace, FLT_MAX);
  }
  draw_playground_picture(workspace, pane.diagram, ImGui::GetWindowDrawList(), area, period);
  pane.diagram.scroll_bar(workspace.controls);
  if (is_editable)
    pane.diagram.edit(workspace, area);
  else if (is_selectable)
    choose_event(workspace, pane.diagram, area);
  else
    workspace.controls.add("picture", area);
  if (is_editable || is_selectable) end_past_selection(workspace);
}

// A message of the other run does not exist in the user's, so that run offers no faults for one.
std::vector<Input> PlaygroundStage::draw_run(Workspace& workspace, const StagedRun& staged,
                                             const Rect& rect) {
  static constexpr std::array clock_faults{Action::clock_step, Action::clock_ntp, Action::pause,
                                           Action::crash,      Action::cut,       Action::drop,
                                           Action::delay};
  static constexpr std::array node_faults{Action::pause, Action::crash, Action::isolate,
                                          Action::cut};
  RunDocument& run = *staged.run;
  const bool is_own = &run == &workspace;
  Pane& pane = is_own ? own_ : other_;
  const PlaygroundPlaces at = playground_places(run, rect, !staged.title.empty());
  if (!is_own) {
    run.places = workspace.places;
    run.controls.begin_frame();
    describe_cards(workspace.controls, run);
  }
  run.places.views = at.picture;
  std::vector<Input> chosen;
  if (at.network.h > 0) {
    begin_region(is_own ? "lesson network" : "other network", at.network, palette().ground);
    NetworkDrawing& network = pane.network;
    network.bare = network.large = network.is_calm = true;
    network.flag = staged.flag;
    network.turned_clock = pane.picker.turned_clock();
    network.arrange(run, at.network, run.network, false);
    network.draw(run, ImGui::GetWindowDrawList());
    std::span<const Action> faults = has_wall_clocks(run) ? clock_faults : common_faults();
    if (!is_own) faults = node_faults;
    chosen = pane.picker.frame(run, run.controls, network, at.network, fault_offers(run, faults));
    end_region();
  }
  if (at.picture.h > 0) {
    begin_region(is_own ? "playground picture" : "other picture", at.picture.grown(px(1)),
                 palette().ground);
    draw_picture(run, pane, at.picture, is_own);
    end_region();
  }
  return chosen;
}

std::vector<Input> PlaygroundStage::draw(Workspace& workspace, const std::vector<StagedRun>& runs,
                                         const Rect& rect) {
  if (runs.size() == 1) return draw_run(workspace, runs.front(), rect);
  constexpr float gap_css = 4;
  const bool is_stacked = are_stacked(workspace, rect);
  Rect half = rect;
  (is_stacked ? half.h : half.w) = std::floor((is_stacked ? rect.h : rect.w - px(gap_css)) / 2);
  std::vector<Input> chosen;
  for (const StagedRun& staged : runs) {
    const bool is_first = &staged == runs.data();
    const Rect room = draw_run_title(workspace.controls, staged, half);
    workspace.controls.add(is_first ? "outcome.without" : "outcome.with", half);
    for (Input& input : draw_run(workspace, staged, room)) chosen.push_back(std::move(input));
    if (is_first && !is_stacked) {
      begin_region("stage divider", {half.right(), rect.y, rect.w - 2 * half.w, rect.h},
                   palette().line);
      end_region();
    }
    half.x = is_stacked ? rect.x : rect.right() - half.w;
    half.y = is_stacked ? rect.bottom() - half.h : rect.y;
  }
  return chosen;
}

}  // namespace netsplit::ui
