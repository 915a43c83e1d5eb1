#include "ui/workspace/knobs.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/names.h"
#include "core/library/library.h"
#include "ui/analysis/message_label.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t derived_knobs_max = 3;

std::vector<std::int64_t> round_values_near(const ParameterInfo& info, std::int64_t original) {
  if (info.unit == Unit::ppm)
    return {0, 1'000, 10'000, 20'000, 50'000, 100'000, 200'000, 500'000, 800'000, 1'000'000};
  std::vector<std::int64_t> values{original, info.usual};
  if (info.unit != Unit::time && (info.unit != Unit::count || original <= 8)) {
    const std::int64_t last =
        info.unit == Unit::count ? std::max<std::int64_t>(original + 4, 8) : info.high;
    for (std::int64_t value = std::max<std::int64_t>(info.low, -8); value <= last; ++value)
      values.push_back(value);
    return values;
  }
  const std::int64_t middle = original > 0 ? original : seconds(1);
  for (std::int64_t power = 1; power / 10 <= middle && power < INT64_MAX / 100; power *= 10) {
    for (const std::int64_t value : {power, 2 * power, 5 * power}) {
      if (value * 10 >= middle && value / 10 <= middle) values.push_back(value);
    }
  }
  return values;
}

}  // namespace

std::string short_duration_text(Time duration_us) {
  const std::string text = format_time_for_people(duration_us);
  const bool is_in_seconds = duration_us >= seconds(1) && duration_us < minutes(1);
  return with_decimal_sign(is_in_seconds ? without_zeros(text) : text);
}

std::string percent_text(std::int64_t ppm) {
  const std::string decimals = std::to_string(ppm_per_percent + ppm % ppm_per_percent).substr(1);
  const std::string text = std::to_string(ppm / ppm_per_percent) + "." + decimals;
  return with_decimal_sign(without_zeros(text)) + " %";
}

std::string field_text(const ParameterInfo& info, std::int64_t value) {
  if (info.unit == Unit::ppm) return percent_text(value);
  if (info.unit == Unit::flag) return std::string(value != 0 ? t("on") : t("off"));
  return with_decimal_sign(format_parameter(info, value));
}

std::vector<Knob> key_knobs(const Scenario& scenario, const ProtocolInfo& protocol) {
  std::vector<Knob> knobs;
  if (scenario.playground) knobs = scenario.playground->knobs;
  std::erase_if(knobs,
                [&](const Knob& knob) { return find_setting(protocol, knob.name) == nullptr; });
  if (!knobs.empty()) return knobs;
  const auto add_where = [&](auto matters) {
    for (const ParameterInfo& info : protocol.parameters) {
      const bool is_listed = std::any_of(knobs.begin(), knobs.end(),
                                         [&](const Knob& knob) { return knob.name == info.name; });
      if (!is_listed && knobs.size() < derived_knobs_max && matters(info))
        knobs.push_back({std::string(info.name), {}, {}});
    }
  };
  add_where([&](const ParameterInfo& info) {
    return std::any_of(scenario.lesson.begin(), scenario.lesson.end(), [&](const LessonStep& step) {
      return step.wait && step.wait->parameter == info.name;
    });
  });
  // The library's copy keeps the list stable while the user changes values.
  const Scenario* listed = find_scenario(scenario.id);
  const Setup& setup = listed != nullptr ? listed->setup : scenario.setup;
  if (const Scenario* remedy = find_scenario(scenario.compare);
      remedy != nullptr && remedy->setup.protocol == setup.protocol) {
    add_where([&](const ParameterInfo& info) {
      return setting_value(setup, info) != setting_value(remedy->setup, info);
    });
  }
  add_where([&](const ParameterInfo& info) {
    return info.unit != Unit::time && setting_value(setup, info) != info.usual;
  });
  add_where([&](const ParameterInfo& info) { return setting_value(setup, info) != info.usual; });
  if (knobs.size() < 2) add_where([](const ParameterInfo&) { return true; });
  return knobs;
}

std::string knob_title(const Scenario& scenario, const Knob& knob) {
  return knob.label.empty() ? capitalized(translated_name(knob.name))
                            : std::string(translated(scenario, knob.label));
}

std::string knob_value_text(const ParameterInfo& info, std::int64_t value) {
  if (info.unit == Unit::choice) return translated_name(format_parameter(info, value));
  return info.unit == Unit::time && value != 0 ? short_duration_text(value)
                                               : field_text(info, value);
}

std::vector<std::int64_t> knob_values(const Knob& knob, const ParameterInfo& info,
                                      std::int64_t original, std::int64_t current) {
  std::vector<std::int64_t> values =
      knob.values.empty() ? round_values_near(info, original) : knob.values;
  std::erase_if(values, [&](std::int64_t value) { return value < info.low || value > info.high; });
  values.push_back(current);
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
  return values;
}

}  // namespace netsplit::ui
