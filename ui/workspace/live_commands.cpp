#include "ui/workspace/live_commands.h"

#include <cstddef>
#include <string>

#include "core/scenario/workload_json.h"
#include "ui/text/translation.h"
#include "ui/workspace/command_actions.h"
#include "ui/workspace/live.h"

namespace netsplit::ui::actions {
namespace {

// "on" and "off" say what they mean; no argument inverts `now`.
Result<bool> on_or_off(std::string_view argument, bool now) {
  if (argument.empty()) return !now;
  if (argument == "on" || argument == "off") return argument == "on";
  return Error{phrase("Expected on or off, found {}.", {argument.substr(0, 60)})};
}

Status switch_generator(Workspace& w, Action generator, std::string_view argument) {
  if (!can_generate(w, generator)) {
    return Error{
        w.manual()
            ? phrase("Traffic and Chaos need time to pass, so they do not work in manual mode.")
            : phrase("This protocol has no requests, so it cannot have traffic.")};
  }
  const Result<bool> on = on_or_off(argument, rate_at_cursor(w, generator).is_on());
  const Result<Rate> rate = !on          ? parse_rate(argument)
                            : on.value() ? default_rate(w, generator)
                                         : Rate{};
  if (!rate) return rate.failure();
  set_rate(w, generator, rate.value());
  return Done{};
}

}  // namespace

Status switch_traffic(Workspace& w, std::string_view argument) {
  return switch_generator(w, Action::traffic, argument);
}

Status switch_chaos(Workspace& w, std::string_view argument) {
  return switch_generator(w, Action::chaos, argument);
}

Status suggest(Workspace& w, std::string_view argument) {
  const std::optional<Playground>& playground = w.scenario.playground;
  if (!playground || playground->suggestions.empty())
    return Error{phrase("This run has no suggestions.")};
  const auto index = parse_integer(argument, 0, std::ssize(playground->suggestions) - 1);
  if (!index) return index.failure();
  take_suggestion(w, static_cast<std::size_t>(index.value()));
  return Done{};
}

Status rewind(Workspace& w, std::string_view) {
  rewind_before_fault(w);
  return Done{};
}

Status show_details(Workspace& w, std::string_view argument) {
  const Result<bool> on = on_or_off(argument, w.shows_panel(Panel::details));
  if (!on) return on.failure();
  w.show_panel(Panel::details, on.value());
  return Done{};
}

Status show_chart(Workspace& w, std::string_view argument) {
  if (Status known = expect_word(argument, {"clients", "space_time"}); !known) return known;
  w.chart = argument == "clients" ? LowerChart::clients : LowerChart::space_time;
  return Done{};
}

Status show_heartbeats(Workspace& w, std::string_view argument) {
  const Result<bool> on = on_or_off(argument, w.shows_heartbeats());
  if (!on) return on.failure();
  w.heartbeats_shown = on.value();
  return Done{};
}

}  // namespace netsplit::ui::actions
