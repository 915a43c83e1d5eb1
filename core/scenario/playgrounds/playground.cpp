#include "core/scenario/playgrounds/playground.h"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

const ParameterInfo& latency_setting() {
  static const ParameterInfo info{"network.latency",
                                  "Minimum time that a message takes to reach its receiver.",
                                  Unit::time,
                                  0,
                                  seconds(60),
                                  0,
                                  {}};
  return info;
}

const ParameterInfo& loss_setting() {
  static const ParameterInfo info{"network.loss",
                                  "Probability that the network loses a message.",
                                  Unit::ppm,
                                  0,
                                  1'000'000,
                                  0,
                                  {}};
  return info;
}

}  // namespace

const ParameterInfo* find_setting(const ProtocolInfo& protocol, std::string_view name) {
  for (const ParameterInfo& info : protocol.parameters) {
    if (info.name == name) return &info;
  }
  if (name == latency_setting().name) return &latency_setting();
  return name == loss_setting().name ? &loss_setting() : nullptr;
}

std::int64_t setting_value(const Setup& setup, const ParameterInfo& info) {
  if (&info == &latency_setting()) return setup.network.link.latency.base_us;
  if (&info == &loss_setting()) return setup.network.link.loss_ppm;
  for (const auto& [name, value] : setup.parameters) {
    if (name == info.name) return value;
  }
  return info.usual;
}

void set_setting(Setup& setup, const ParameterInfo& info, std::int64_t value) {
  if (&info == &latency_setting()) {
    setup.network.link.latency.base_us = value;
  } else if (&info == &loss_setting()) {
    setup.network.link.loss_ppm = value;
  } else {
    std::erase_if(setup.parameters, [&](const auto& entry) { return entry.first == info.name; });
    if (value != info.usual) setup.parameters.emplace_back(info.name, value);
  }
}

bool has_settings(const Setup& setup, const ProtocolInfo& protocol, const Settings& settings) {
  return std::all_of(settings.begin(), settings.end(), [&](const auto& setting) {
    const ParameterInfo* info = find_setting(protocol, setting.first);
    if (info == nullptr) return true;
    const Settings::value_type present{setting.first, setting_value(setup, *info)};
    return std::find(settings.begin(), settings.end(), present) != settings.end();
  });
}

void apply_settings(Setup& setup, const ProtocolInfo& protocol, const Settings& settings) {
  for (const auto& [name, value] : settings) {
    if (const ParameterInfo* info = find_setting(protocol, name)) set_setting(setup, *info, value);
  }
}

}  // namespace netsplit
