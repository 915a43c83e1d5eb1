// The library's experiments, read whole, for tests that have the interpreter.
#pragma once

#include <doctest/doctest.h>

#include <string_view>
#include <vector>

#include "core/library/library.h"
#include "core/script/engine/script_protocols.h"

namespace netsplit::test {

inline const Scenario& experiment(std::string_view id) {
  [[maybe_unused]] static const bool scripts_run = (script::run_scripts(), true);
  const Scenario* whole = find_scenario(id);
  REQUIRE_MESSAGE(whole != nullptr, "netsplit run on its file says why it cannot be read: ", id);
  return *whole;
}

inline std::vector<Scenario> all_experiments() {
  std::vector<Scenario> all;
  for (const Scenario& listed : catalogue()) all.push_back(experiment(listed.id));
  return all;
}

inline std::vector<Scenario> scripted_experiments() {
  std::vector<Scenario> all;
  for (const Scenario& head : catalogue().subspan(library().size()))
    all.push_back(experiment(head.id));
  return all;
}

}  // namespace netsplit::test
