#include "core/script/engine/reference_runs.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string_view>
#include <utility>

#include "core/base/node_semantics.h"
#include "core/script/engine/script_session.h"

namespace netsplit::script {
namespace {

constexpr std::size_t reference_runs_max = 20'000;
constexpr std::uint64_t reference_steps_max = 50'000;
constexpr Time request_distance_us = seconds(10);

Setup reference_setup(Setup setup, std::string_view key) {
  const auto take_word = [&] {
    const std::string_view word = key.substr(0, key.find(' '));
    key.remove_prefix(std::min(word.size() + 1, key.size()));
    return word;
  };
  const bool is_like_node = has_node_semantics(setup.defaults);
  setup.defaults = std::string(reference_default).append(take_word()).append("\"}");
  if (is_like_node) add_node_semantics(setup.defaults);
  for (Time at_us = milliseconds(100); !key.empty(); at_us += request_distance_us) {
    const std::string_view pair = take_word();
    NodeId node = nobody;
    std::from_chars(pair.data(), pair.data() + pair.size(), node.value);
    Input& request = setup.script.emplace_back(on_nodes(Action::request, at_us, {node}));
    request.name = "submit";
    request.arguments = {{"value", std::string(pair.substr(pair.find(':') + 1))}};
  }
  setup.until_us = hours(24 * 7);
  return setup;
}

// JSON from the property, or else the text of an error.
std::string outcome_of_run(const Setup& setup, std::size_t property) {
  const ProbeScope unobserved(nullptr);
  const Result<std::unique_ptr<Session>> made = ScriptSession::make(setup);
  if (!made) return made.error();
  auto& run = static_cast<ScriptSession&>(*made.value());
  while (run.steps() < reference_steps_max && run.step_unrecorded()) {
  }
  if (run.steps() >= reference_steps_max) return "a run without faults does not end";
  const Verdict errors = run.judge_now(run.script().declaration().properties.size());
  return errors.holds ? run.judge_now(property).why : errors.why;
}

}  // namespace

bool add_reference_run(ReferenceRuns& runs, const std::string& key, std::size_t property) {
  std::string outcome = outcome_of_run(reference_setup(runs.setup, key), property);
  const std::lock_guard lock(runs.guard);
  if (runs.outcomes.size() >= reference_runs_max) return false;
  runs.outcomes.emplace(key, std::move(outcome));
  return true;
}

}  // namespace netsplit::script
