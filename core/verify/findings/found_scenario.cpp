#include "core/verify/findings/found_scenario.h"

#include <algorithm>
#include <utility>

#include "core/library/share_link_check.h"
#include "core/programs/recording/recording.h"
#include "core/run/faults/fault_rules.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/verify/drivers/headless_run.h"

namespace netsplit {
namespace {

Result<std::string> first_violated(const Scenario& scenario, const SearchControl& control) {
  const Result<std::unique_ptr<Session>> run = make_session(scenario.setup);
  if (!run) return run.failure();
  if (!finish_run(*run.value(), control)) return Error{phrase("the search stopped early")};
  for (const PropertyState& state : run.value()->properties()) {
    if (state.standing == PropertyStatus::violated && state.kind != PropertyKind::sometimes)
      return std::string(state.name);
  }
  return Error{phrase("this run violates no property, so there is nothing to shrink")};
}

// A finding has no fault model of its own, but its script may declare one.
std::optional<check::FaultModel> model_behind(const Scenario& scenario) {
  if (scenario.fault_model || scenario.setup.code.text == nullptr) return scenario.fault_model;
  const Result<Scenario> declared = scenario_of_script(*scenario.setup.code.text, {});
  return declared ? declared.value().fault_model : std::nullopt;
}

// Removing a restart or a heal, or moving a fault, can make an outage longer than the model allows.
void keep_inside_model(check::ShrinkPlan& plan, const check::FaultModel& model, const Setup& run) {
  plan.allows = [widened = check::FaultRules(model, run).model_for_shrinking(run)](
                    const Setup& candidate, const Counters& counters) {
    Setup without_faults = candidate;
    without_faults.script.clear();
    Setup outages = candidate;
    std::erase_if(outages.script, [](const Input& entry) { return is_message_move(entry.action); });
    return !check::FaultRules(widened, without_faults).exceeded_by(outages, counters);
  };
}

}  // namespace

Result<std::vector<std::string>> judged_properties(const Scenario& scenario) {
  const Result<std::unique_ptr<Session>> session = make_session(scenario.setup);
  if (!session) return session.failure();
  const Result<std::vector<JudgedProperty>> known = judge(scenario, *session.value());
  if (!known) return known.failure();
  std::vector<std::string> names;
  for (const JudgedProperty& property : known.value()) {
    const bool may_be_violated =
        property.expected == PropertyStatus::violated || property.expected == PropertyStatus::open;
    if (property.state.kind != PropertyKind::sometimes && !may_be_violated &&
        is_claimed(scenario, property.state.name))
      names.emplace_back(property.state.name);
  }
  return names;
}

Scenario without_model(Scenario scenario) {
  scenario.claims.clear();
  scenario.fault_model.reset();
  return scenario;
}

Result<std::string> link_to(const Scenario& scenario) {
  const Result<HeadlessRun> ran = run_headless(scenario, {}, 1);
  if (!ran) return ran.failure();
  ShareLink link;
  link.scenario = scenario;
  add_run_hash(link, *ran.value().session);
  return encode_share_link(link);
}

constexpr const char* shrunk_title_middle = ": a short run that breaks “";

std::string shrunk_title(const Scenario& original, const std::string& property) {
  constexpr std::size_t name_bytes_max = 60;  // a scenario's title has a maximum length
  std::string name = original.id.empty() ? protocol_label(original.setup) : original.title;
  if (name.empty() || name.size() > name_bytes_max || is_shrunk_title(name)) name = "A scenario";
  return name + shrunk_title_middle + words(property) + "”";
}

// Files that earlier releases have saved have the second form.
bool is_shrunk_title(std::string_view title) {
  return title.find(shrunk_title_middle) != title.npos || title.starts_with("Shrunk run of ");
}

Result<FoundScenario> found_scenario(const Scenario& original, const Setup& setup,
                                     const std::string& title, bool ends_early) {
  FoundScenario found;
  // The lesson and its moments are those of another run.
  found.scenario.title = title;
  found.scenario.setup = setup;
  const Result<HeadlessRun> ran = run_headless(found.scenario, {}, 1);
  if (!ran) return ran.failure();
  const Session& session = *ran.value().session;
  for (const Position& position : original.positions) {
    if (session.find_node(position.node) != nobody) found.scenario.positions.push_back(position);
  }
  for (const PropertyState& state : session.properties()) {
    if (state.standing != PropertyStatus::violated || state.kind == PropertyKind::sometimes)
      continue;
    const bool is_premature = ends_early && state.kind != PropertyKind::always;
    found.scenario.expect.push_back(
        {std::string(state.name), is_premature ? PropertyStatus::open : PropertyStatus::violated});
  }
  found.trace_hash = session.trace_hash();
  found.properties = session.properties();
  ShareLink link;
  link.scenario = found.scenario;
  add_run_hash(link, session);
  const Result<std::string> text = encode_share_link(link);
  if (text) {
    found.link = text.value();
  } else {
    found.no_link = text.error();
  }
  return found;
}

Result<ShrunkScenario> shrink_scenario(const Scenario& scenario, std::string property,
                                       const SearchControl& control,
                                       const check::OnShrink& on_shrink) {
  if (is_recording(scenario.setup)) return recording_is_fixed();
  if (property.empty()) {
    Result<std::string> first = first_violated(scenario, control);
    if (!first) return first.failure();
    property = std::move(first).value();
  }
  check::ShrinkPlan plan = check::plan_for_scenario();
  plan.control = control;
  if (const auto model = model_behind(scenario); model && model->covers(property))
    keep_inside_model(plan, *model, scenario.setup);
  Result<check::Shrunk> shrunk =
      check::shrink(scenario.setup, property, make_session, plan, on_shrink);
  if (!shrunk) return shrunk.failure();
  const Setup& setup = shrunk.value().setup;
  Result<FoundScenario> found = found_scenario(scenario, setup, shrunk_title(scenario, property),
                                               setup.until_us < scenario.setup.until_us);
  if (!found) return found.failure();
  return ShrunkScenario{std::move(property), std::move(shrunk).value(), std::move(found).value()};
}

}  // namespace netsplit
