#include "core/script/engine/script_info.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/run/setup.h"

namespace netsplit::script {

ProtocolInfo info_of(const Declaration& declaration) {
  ProtocolInfo info;
  info.name = script_protocol;
  info.title = declaration.title;
  info.sentence = declaration.sentence;
  for (const auto& role : declaration.roles)
    info.roles.push_back({snake_case(role.name), role.shape});
  const auto is_built_in = [&](const std::string& name) {
    const std::vector<std::string>& all = declaration.built_in_events;
    return std::find(all.begin(), all.end(), name) != all.end();
  };
  for (const std::string& message : declaration.messages)
    info.messages.push_back({message, is_built_in(message)});
  for (const auto& timer : declaration.timers)
    info.timers.push_back({snake_case(timer.name), timer.lease, {}, is_built_in(timer.name)});
  for (const auto& request : declaration.requests) {
    RequestInfo made{snake_case(request.name), {}, {}};
    if (const auto arguments = packed_tree(request.arguments.bytes))
      made.arguments = arguments->names;
    for (const std::uint16_t role : request.roles) made.roles.push_back(info.roles[role].name);
    info.requests.push_back(std::move(made));
  }
  for (const auto& one : declaration.parameters) {
    info.parameters.push_back(
        {one.name, one.sentence, one.unit, one.low, one.high, one.usual, one.choices});
  }
  for (const auto& meter : declaration.meters)
    info.meters.push_back({meter.name, meter.unit, meter.sentence});
  info.history = declaration.history;
  info.tells_effects = declaration.tells_effects;
  info.scenario = declaration.scenario;
  return info;
}

}  // namespace netsplit::script
