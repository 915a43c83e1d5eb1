#include "core/scenario/playgrounds/remedy.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"

namespace netsplit {
namespace {

// The merge patch that leads back to `before` after `patch` has been applied to it.
Json inverse_patch(const Json& patch, const Json& before) {
  Json inverse = Json::object();
  for (const auto& [key, value] : patch.items()) {
    if (!before.contains(key)) {
      inverse[key] = nullptr;
    } else if (value.is_object() && before[key].is_object()) {
      inverse[key] = inverse_patch(value, before[key]);
    } else {
      inverse[key] = before[key];
    }
  }
  return inverse;
}

// Applies the remedy's patch, and leaves the inverse patch in its place. The goals and controls are
// set aside meanwhile, because they name parameters that the other design may lack.
Result<Scenario> with_other_design(Scenario scenario) {
  constexpr std::string_view place = "playground.remedy.changes";
  Playground playground = *scenario.playground;
  const Result<Json> patch = parse_json(playground.remedy->changes, place);
  if (!patch) return patch.failure();
  scenario.original.clear();
  std::vector<Input> users_inputs;  // they also apply to another schedule
  if (patch.value().contains("script")) {
    std::vector<Input>& schedule = scenario.setup.script;
    std::copy_if(schedule.begin(), schedule.end(), std::back_inserter(users_inputs),
                 [](const Input& input) { return input.by_hand; });
    std::erase_if(schedule, [](const Input& input) { return input.by_hand; });
  }
  Json json = scenario_json(scenario);
  Json inverse = inverse_patch(patch.value(), json);
  if (patch.value().contains("protocol")) {
    inverse["parameters"] = json.value("parameters", Json());
    if (!playground.knobs.empty())
      inverse["playground"]["controls"] = json["playground"].value("controls", Json());
    json.erase("parameters");
  }
  json["playground"] = Json::object();
  if (!playground.picture.empty()) json["playground"]["picture"] = playground.picture;
  json.merge_patch(patch.value());
  Result<Scenario> other = scenario_of_json(json, place);
  if (!other) return other;
  std::vector<Input>& schedule = other.value().setup.script;
  for (Input& input : users_inputs) {
    const auto is_later = [&](const Input& next) { return next.at_us > input.at_us; };
    schedule.insert(std::find_if(schedule.begin(), schedule.end(), is_later), std::move(input));
  }
  if (const std::optional<Playground>& patched = other.value().playground) {
    playground.picture = patched->picture;
    if (!patched->knobs.empty()) playground.knobs = patched->knobs;
  }
  playground.remedy->changes = compact_json(inverse);
  playground.remedy->is_applied = !playground.remedy->is_applied;
  other.value().playground = std::move(playground);
  return other;
}

}  // namespace

const Remedy* remedy_of(const Scenario& scenario) {
  const bool has_remedy = scenario.playground && scenario.playground->remedy;
  return has_remedy ? &*scenario.playground->remedy : nullptr;
}

bool is_remedy_on(const Scenario& scenario, const Session& session) {
  const Remedy* remedy = remedy_of(scenario);
  if (remedy == nullptr) return false;
  const auto is_set = [&](const Settings& settings) {
    return has_settings(session.setup(), session.protocol(), settings);
  };
  return remedy->is_applied ||
         std::any_of(remedy->settings.begin(), remedy->settings.end(), is_set);
}

Result<Scenario> with_remedy_switched(Scenario scenario, bool on, const Setup& original) {
  const Remedy* remedy = remedy_of(scenario);
  NETSPLIT_ASSERT(remedy != nullptr);
  if (!remedy->changes.empty()) {
    if (remedy->is_applied == on) return scenario;
    return with_other_design(std::move(scenario));
  }
  const Result<std::unique_ptr<Session>> made = make_session(scenario.setup);
  if (!made) return made.failure();
  if (is_remedy_on(scenario, *made.value()) == on) return scenario;
  const ProtocolInfo& protocol = made.value()->protocol();
  if (on) {
    apply_settings(scenario.setup, protocol, remedy->settings.front());
    return scenario;
  }
  const auto is_in_original = [&](const Settings& settings) {
    return has_settings(original, protocol, settings);
  };
  const bool began_on =
      std::any_of(remedy->settings.begin(), remedy->settings.end(), is_in_original);
  for (const Settings& settings : remedy->settings) {
    for (const auto& [name, value] : settings) {
      const ParameterInfo* info = find_setting(protocol, name);
      if (info == nullptr) continue;
      const std::int64_t other = info->usual != value ? info->usual : info->low;
      set_setting(scenario.setup, *info, began_on ? other : setting_value(original, *info));
    }
  }
  return scenario;
}

}  // namespace netsplit
