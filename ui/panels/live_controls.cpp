// What makes a run live: the Traffic and Chaos switches, and a playground's suggestions.
#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/scenario/workload_json.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/sliders.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr std::array<Action, 2> generator_actions{Action::traffic, Action::chaos};

std::string generator_tip(Action generator) {
  return translated(
      generator == Action::traffic
          ? phrase("Clients make requests at a steady rate.")
          : phrase("Random faults from the fault model are injected, one at a time."));
}

void generator_switch(RunDocument& document, Action generator, const Rect& rect) {
  const bool is_on = rate_at_cursor(document, generator).is_on();
  const bool pressed = switch_control(document.controls, enumerator_name_of(generator), rect, is_on,
                                      action_word(generator), can_generate(document, generator));
  if (can_generate(document, generator)) tip(generator_tip(generator));
  if (pressed) set_rate(document, generator, is_on ? Rate{} : default_rate(document, generator));
}

void generator_control(RunDocument& document, Action generator, const Rect& head,
                       const Rect& rest) {
  generator_switch(document, generator, head);
  const std::string name(enumerator_name_of(generator));
  const Rate rate = rate_at_cursor(document, generator);
  if (!rate.is_on() || !can_generate(document, generator)) return;
  const std::vector<Rate> rates = offered_rates(document, generator);
  const auto position =
      static_cast<std::size_t>(std::find(rates.begin(), rates.end(), rate) - rates.begin());
  const SliderResult slider =
      notched_slider(document.controls, name + ".rate", {rest.x, rest.y, rest.w - px(52), rest.h},
                     rates.size(), position);
  document.controls.describe(name + ".rate", action_word(generator), rate_text(rate));
  draw::text(ImGui::GetWindowDrawList(), rest.right(), rest.center().y + face(Type::mono).cap / 2,
             Type::mono, palette().text, rate_text(rates[slider.shown]), Align::right);
  if (slider.chosen) set_rate(document, generator, rates[slider.shown]);
}

}  // namespace

float generators_height(const Scene& scene) {
  if (scene.is_recording()) return 0;
  return control_row_height(scene) * generator_actions.size();
}

void generator_rows(RunDocument& document, Column& column) {
  if (document.is_recording()) return;
  for (const Action generator : generator_actions) {
    const Rect row = column.take(control_row_height(document));
    const float head_width = row.w * 0.42f;
    generator_control(document, generator, {row.x, row.y, head_width, row.h},
                      {row.x + head_width, row.y, row.w - head_width, row.h});
  }
}

void chaos_switch(RunDocument& document, Column& column) {
  const Rect row = column.take(control_row_height(document));
  generator_switch(document, Action::chaos, row);
}

bool suggestion_button(const OpenRun& run, Controls& controls, std::size_t index, const Rect& rect,
                       bool is_loud) {
  const bool waits = run.live.plan.awaits(index);
  const std::string label = suggestion_label(run, index);
  ButtonLook look{.label = label, .loud = is_loud && !waits, .on = waits};
  if (button_width(look) > rect.w) look.type = Type::small;
  return button(controls, "suggestion." + std::to_string(index), rect, look);
}

void suggestion_rows(RunDocument& document, Column& column, bool is_first_loud) {
  const std::optional<Playground>& playground = document.scenario.playground;
  for (std::size_t i = 0; playground && i < playground->suggestions.size(); ++i) {
    const Rect row = column.take(control_row_height(document));
    // After a move of the user's, the first suggestion may no longer be possible.
    const bool is_loud = is_first_loud && i == 0 && latest_user_input(document) == nullptr;
    if (suggestion_button(document, document.controls, i, row, is_loud))
      document.after_drawing([&document, i] { take_suggestion(document, i); });
    column.skip(5);
  }
}

void suggestions_panel(RunDocument& document, Column& column) {
  if (!document.scenario.playground) return;
  suggestion_rows(document, column, true);
  column.skip(8);
}

}  // namespace netsplit::ui
