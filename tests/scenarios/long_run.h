// A protocol's experiment as a run of any length, for comparing the cost of two lengths.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "core/library/library.h"

namespace netsplit::test {

// The protocol's first experiment with requests, or else its first, without its faults. The
// requests are repeated `rounds` times.
inline Setup long_run(const std::string& protocol, std::int64_t rounds) {
  constexpr std::int32_t few_nodes = 100;
  const auto is_request = [](const Input& input) { return input.action == Action::request; };
  Setup setup;
  for (const Scenario& scenario : library()) {
    const Setup& one = scenario.setup;
    if (one.protocol != protocol || one.nodes.front().count > few_nodes) continue;
    const bool has_requests = std::any_of(one.script.begin(), one.script.end(), is_request);
    if (setup.protocol.empty() || has_requests) setup = one;
    if (has_requests) break;
  }
  const std::vector<Input> script = std::move(setup.script);
  setup.script.clear();
  for (std::int64_t round = 0; round < rounds; ++round) {
    for (Input input : script) {
      if (!is_request(input)) continue;
      input.at_us += round * setup.until_us;
      setup.script.push_back(std::move(input));
    }
  }
  setup.until_us *= rounds;
  return setup;
}

}  // namespace netsplit::test
