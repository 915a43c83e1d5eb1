#include "core/verify/variations/assumption_variations.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/run/design_info.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/script_file.h"
#include "core/verify/evidence.h"

namespace netsplit {
namespace {

using check::FaultKind;

constexpr Time tried_skew_us = seconds(5);

std::string quoted_duration(Time length_us) { return "\"" + format_duration(length_us) + "\""; }

// Something that a real system does and its part does not. The part reports the name with
// noteSimplification() when a run depends on the difference.
struct Simplification {
  std::string_view name;
  Phrase what;
  bool affects_safety = true;  // false if the real system only drops work
  // The option that lifts the simplification, with its value as JSON and its default as code.
  std::string option = {};
  std::string lifted = {};
  std::string usual = {};
  Phrase assumption = {};
  bool is_relied_on = false;  // the code is known to depend on the difference
  Variation::Consequence consequence = Variation::Consequence::assumption;
};

std::vector<Simplification> simplifications_of(const std::string& node) {
  return {
      {"row order", phrase("rows of {} in another order than by id", {node}), true, "rowOrder",
       "\"any\"", "\"id\"", phrase("{} returns rows in the order of their ids", {node})},
      {"whole batch", phrase("a batch of {} that arrives in several parts", {node}), true, "splits",
       "true", "false", phrase("a batch of {} arrives as a whole", {node})},
      {"failed batch",
       phrase("a failed batch of {} that the consumer commits on close() or its next poll()",
              {node}),
       true, "commitsFailed", "true", "false",
       phrase("no consumer of {} commits a batch whose handler has failed", {node})},
      {"endless webhook", phrase("a webhook that {} stops repeating", {node}), false,
       "webhookAttempts", "2", "Infinity",
       phrase("{} repeats a webhook until it succeeds", {node})},
      {"idempotent email", phrase("a provider behind {} that ignores idempotency keys", {node}),
       true, "idempotencyKeys", "false", "true",
       phrase("the provider behind {} honours idempotency keys", {node})},
      {.name = "fresh heap",
       .what = phrase("requests that share a process"),
       .option = "process",
       .lifted = "\"shared\"",
       .usual = "\"fresh\"",
       .consequence = Variation::Consequence::violation},
      {"durable commit",
       phrase("a crash of {} that loses commits, as with synchronous_commit = off", {node})},
      {"fenced primary", phrase("an old primary of {} that serves after a failover", {node})},
      {"cache failover", phrase("a failover of {} that loses its latest writes", {node})},
      {"queue retention", phrase("a message that outlasts the retention period of {}", {node}),
       false},
      {.name = "uuid order",
       .what = phrase("the other orders of the random UUIDs by which {} sorts its rows", {node}),
       .is_relied_on = true},
      {"fixed uuid",
       phrase("other values of the UUIDs from {}, in case the code sorts or parses them", {node})},
  };
}

bool clocks_always_agree(const Exercised& exercised) {
  const Setup& setup = exercised.scenario.setup;
  const auto is_skewed = [](const NodeGroup& group) {
    return group.clock.drift_ppm != 0 || group.clock.offset_us != 0;
  };
  const auto moves_clock = [](const Input& entry) {
    return entry.action == Action::clock_step || entry.action == Action::clock_drift;
  };
  const check::FaultSet clock_kinds = set_of(FaultKind::clock_step, FaultKind::clock_drift);
  return (possible_kinds(exercised.rules) & clock_kinds) == 0 &&
         std::none_of(setup.nodes.begin(), setup.nodes.end(), is_skewed) &&
         std::none_of(setup.script.begin(), setup.script.end(), moves_clock);
}

// A read cannot fail with a server error.
bool was_asked_for_effect(const Exercised& exercised, NodeId provider) {
  const std::vector<std::string>& reads =
      exercised.initial.protocol().design->part_of(exercised.initial.node_role(provider))->reads;
  for (const auto& [site, call] : exercised.coverage.calls) {
    if (std::count(reads.begin(), reads.end(), site.second) > 0) continue;
    for (const auto& [caller, callee] : call.routes) {
      if (callee == provider) return true;
    }
  }
  return false;
}

class AssumptionLister {
 public:
  explicit AssumptionLister(const Exercised& exercised)
      : exercised_(exercised),
        run_(exercised.initial),
        own_(exercised.scenario.setup),
        declared_(declared_design(exercised.scenario, exercised.initial)) {}

  std::vector<Variation> list() && {
    add_clock_skew();
    if (!declared_) return std::move(variations_);
    add_expiries();
    if (has_exact_latencies(own_, exercised_.rules)) {
      variations_.push_back({Variation::Kind::jitter, phrase("jitter or a delayed message"),
                             "faultModel: { reorder: true, … }"});
    }
    add_server_errors();
    add_simplifications();
    return std::move(variations_);
  }

 private:
  const DesignInfo::Part* part_at(NodeId node) const {
    return run_.protocol().design->part_of(run_.node_role(node));
  }

  // A script's own faultModel replaces the options of design() that change the default model.
  bool has_default_model() const {
    return declared_ && declared_->fault_model == exercised_.scenario.fault_model &&
           leaves_unstated(*run_.protocol().design, "faultModel");
  }
  bool may_vary(std::string_view option) const {
    return has_default_model() && leaves_unstated(*run_.protocol().design, option);
  }

  void add_clock_skew() {
    if (exercised_.coverage.wall_clock_readers.empty() || !clocks_always_agree(exercised_) ||
        (has_default_model() && !may_vary("clockSkew")))
      return;
    const std::string skew = quoted_duration(tried_skew_us);
    Variation& variation =
        variations_.emplace_back(Variation{Variation::Kind::clock_skew, phrase("clock skew")});
    variation.setting = "faultModel: { clockStep: { maxDuration: " + skew + " }, … }";
    if (!has_default_model()) return;
    variation.setting = "design(…, { clockSkew: " + skew + " })";
    variation.assumption = phrase("the clocks agree");
    variation.statement = "design(…, { clockSkew: 0 })";
    variation.cases = {own_};
    variation.fault_model = exercised_.scenario.fault_model;
    check::FaultBounds& steps =
        variation.fault_model->kinds[static_cast<std::size_t>(FaultKind::clock_step)].emplace();
    steps.max_duration_us = tried_skew_us;
    for (const NodeId node : exercised_.coverage.wall_clock_readers)
      steps.nodes.push_back(run_.node_name(node));
  }

  void add_longer_faults(Phrase what, Phrase assumption, Time length_us) {
    Variation& variation =
        variations_.emplace_back(Variation{Variation::Kind::expiry, std::move(what)});
    const std::string length = quoted_duration(length_us);
    variation.setting = "faultModel: { reorder: { maxDuration: " + length + " }, … }";
    if (!has_default_model()) return;
    variation.setting = "design(…, { longestFault: " + length + " })";
    variation.assumption = std::move(assumption);
    variation.statement =
        "design(…, { longestFault: " + quoted_duration(exercised_.longest_fault_us) + " })";
    variation.cases = {own_};
    variation.fault_model = exercised_.scenario.fault_model;
    for (std::optional<check::FaultBounds>& bounds : variation.fault_model->kinds) {
      const auto kind = static_cast<FaultKind>(&bounds - variation.fault_model->kinds.data());
      if (bounds && bounds->max_duration_us && kind != FaultKind::clock_step)
        bounds->max_duration_us = length_us;
    }
  }

  void add_expiries() {
    if (has_default_model() && !may_vary("longestFault")) return;
    const Time fault_us = exercised_.longest_fault_us;
    const std::vector<LongTimer> timers = long_timers(exercised_, fault_us);
    for (const LongTimer& timer : timers) {
      const Phrase what = phrase("a fault that outlasts {}", {timer.name});
      if (timer.length_us < exercised_.affordable_fault_us) {
        // A fault that outlasts the next timer too could blame the wrong one.
        const auto next = std::find_if(timers.begin(), timers.end(), [&](const LongTimer& other) {
          return other.length_us > timer.length_us + timer.length_us / 10;
        });
        add_longer_faults(
            what, phrase("no fault outlasts {}", {timer.name}),
            std::min(2 * timer.length_us, next == timers.end() ? never_us : next->length_us));
        variations_.back().deadline_us = timer.length_us;
        continue;
      }
      const Time shorter_us = std::clamp(fault_us / 2, seconds(1), seconds(30));
      variations_.push_back({.kind = Variation::Kind::expiry,
                             .what = what,
                             .setting = quoted_duration(shorter_us),
                             .gap = phrase("{}, which is too long to search; shorten it to {}",
                                           {what, quoted_duration(shorter_us)}),
                             .deadline_us = timer.length_us});
    }
    // A deadline that is stored as data sets no timer, so its length is unknown.
    if (timers.empty() && !exercised_.coverage.wall_clock_readers.empty() && fault_us > 0 &&
        fault_us < std::min(hours(1), exercised_.affordable_fault_us)) {
      add_longer_faults(phrase("a fault of over {}, in case the code stores a longer deadline",
                               {format_duration(fault_us)}),
                        phrase("no fault outlasts a deadline that the code stores"), hours(1));
    }
  }

  void add_option(Variation::Kind kind, NodeId node, const Simplification& one) {
    Variation variation{kind, one.what, {}, one.consequence};
    if (one.is_relied_on) variation.gap = one.what;
    if (!one.option.empty()) {
      if (part_at(node) == nullptr || !leaves_unstated(*part_at(node), one.option)) return;
      variation.setting = ".with({ " + one.option + ": " + one.lifted + " })";
      variation.statement = ".with({ " + one.option + ": " + one.usual + " })";
      variation.assumption = one.assumption;
      variation.cases = {with_default(own_, run_.node_name(node) + "." + one.option, one.lifted)};
    }
    variations_.push_back(std::move(variation));
  }

  void add_server_errors() {
    for (NodeId node{0}; node.value < run_.node_count(); ++node.value) {
      if (part_at(node) == nullptr || !was_asked_for_effect(exercised_, node)) continue;
      const std::string name = run_.node_name(node);
      add_option(Variation::Kind::server_error, node,
                 {{},
                  phrase("a server error from {}", {name}),
                  true,
                  "errors",
                  "true",
                  "false",
                  phrase("{} never returns a server error", {name})});
    }
  }

  void add_simplifications() {
    const auto& properties = run_.properties();
    const bool has_liveness =
        std::any_of(properties.begin(), properties.end(),
                    [](const auto& one) { return one.kind == PropertyKind::finally; });
    for (const auto& [name, node] : exercised_.coverage.simplifications) {
      if (node == nobody) continue;
      for (const Simplification& one : simplifications_of(run_.node_name(node))) {
        if (one.name == name && (one.affects_safety || has_liveness))
          add_option(Variation::Kind::simplification, node, one);
      }
    }
  }

  const Exercised& exercised_;
  const Session& run_;
  const Setup& own_;
  std::optional<Scenario> declared_;
  std::vector<Variation> variations_;
};

}  // namespace

std::vector<Variation> assumption_variations(const Exercised& exercised) {
  return AssumptionLister(exercised).list();
}

std::optional<Scenario> declared_design(const Scenario& scenario, const Session& initial) {
  const DesignInfo* design = initial.protocol().design;
  if (design == nullptr || design->parts.empty()) return std::nullopt;
  Result<Scenario> declared = scenario_of_script(*scenario.setup.code.text, {});
  return declared ? std::optional(std::move(declared).value()) : std::nullopt;
}

Setup with_default(Setup setup, const std::string& key, const std::string& value) {
  Json defaults = setup.defaults.empty() ? Json::object() : Json::parse(setup.defaults);
  defaults[key] = Json::parse(value);
  setup.defaults = compact_json(defaults);
  return setup;
}

}  // namespace netsplit
