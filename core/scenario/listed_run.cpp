#include "core/scenario/listed_run.h"

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/run/generator_switch.h"
#include "core/run/random_requests.h"
#include "core/scenario/registry.h"

namespace netsplit {

Status list_generated_inputs(Scenario& scenario) {
  Setup& setup = scenario.setup;
  if (!has_switch(setup)) return Done{};
  const Result<std::unique_ptr<Session>> made = make_session(setup);
  if (!made) return made.failure();
  Session& session = *made.value();
  std::vector<Input> listed;
  std::int64_t steps_removed = 0;
  std::int64_t generated = 0;
  for (std::int64_t applied = 0; session.step_unrecorded(); applied = session.script_applied()) {
    const Input* input = session.last_generated();
    if (input != nullptr && ++generated > random_requests_max) {
      return Error{"Traffic and Chaos generate more than " + std::to_string(random_requests_max) +
                   R"( inputs in this run, which is too many to search; lower a rate or "until")"};
    }
    if (session.script_applied() > applied)
      input = &setup.script[static_cast<std::size_t>(applied)];
    if (input == nullptr) continue;
    if (is_switch(*input)) {
      ++steps_removed;
      continue;
    }
    listed.push_back(*input);
    if (input->after_step >= 0)
      listed.back().after_step = static_cast<std::int64_t>(session.steps()) - 1 - steps_removed;
  }
  setup.script = std::move(listed);
  setup.workload.clear();
  scenario.playground.reset();
  return Done{};
}

}  // namespace netsplit
