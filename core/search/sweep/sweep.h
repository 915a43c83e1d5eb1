// A search through seeds: each is one run of a scenario under faults of its own
// (core/search/sweep/fault_injection.h), judged by all of the protocol's properties.
//
// What a seed yields depends on the scenario and the seed alone. Seeds are taken in blocks, blocks
// in any order and at the same time; who puts the blocks in order has the same answer on one
// thread, on many, and from several machines.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.h"
#include "core/base/result.h"
#include "core/run/session.h"
#include "core/search/explorer/search_control.h"
#include "core/search/sweep/fault_injection.h"

namespace netsplit::check {

using MakeSession = std::function<Result<std::unique_ptr<Session>>(const Setup&)>;

// How a property of the swept protocol counts.
struct SweptProperty {
  std::string_view name;
  PropertyKind kind{};
  bool judged = true;        // a seed fails when one of these is violated
  std::size_t place = 0;     // among all of the protocol's
  bool needs_model = false;  // it is judged only in seeds inside the fault model
};

struct Violation {
  std::int32_t property = 0;  // index into Sweep::properties()
  std::uint64_t step = 0;
  Time at_us = 0;
  friend bool operator==(const Violation&, const Violation&) = default;
};

struct FailingSeed {
  std::uint64_t seed = 0;
  std::vector<Violation> violations;  // of judged properties, at least one
  friend bool operator==(const FailingSeed&, const FailingSeed&) = default;
};

// What became of `runs` consecutive seeds.
struct SweptBlock {
  std::uint64_t index = 0;
  std::uint64_t runs = 0;
  std::uint64_t steps = 0;
  // By property: in how many of the runs it was violated; of a *sometimes*, never seen.
  std::vector<std::uint64_t> violated;
  std::vector<FailingSeed> failing;  // by seed
  std::uint64_t undecided = 0;       // runs that the step limit cut off before they failed
  std::uint64_t outside = 0;         // runs whose faults exceed the fault model
  std::vector<std::uint64_t> violated_outside = {};  // the part of `violated` in those runs
  friend bool operator==(const SweptBlock&, const SweptBlock&) = default;
};

inline constexpr std::uint64_t seeds_per_block = 100;

// The seeds first .. last, both included.
struct SeedRange {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
  std::uint64_t blocks() const { return (last - first) / seeds_per_block + 1; }
  std::uint64_t first_of(std::uint64_t block) const { return first + block * seeds_per_block; }
  std::uint64_t runs_of(std::uint64_t block) const {
    return std::min(seeds_per_block - 1, last - first_of(block)) + 1;
  }
  FIELDS(first, last)
};

// How each of the protocol's properties counts in a search that judges those in `judged`.
// Errors: there is no property of a name, or it is a reachability property.
Result<std::vector<SweptProperty>> swept_properties(const std::vector<PropertyState>& states,
                                                    const std::vector<std::string>& judged,
                                                    const std::optional<FaultModel>& model);

class Sweep {
 public:
  // `judged` names the properties whose violation makes a seed fail; with `vary_script`, the faults
  // of the setup's own script are moved and repeated too.
  // Errors: the setup is not sound or is in manual mode; there is no property of a name, or it is
  // a *sometimes*, which no single run can violate; the control stops the scenario's own run.
  static Result<Sweep> make(const Setup& setup, const std::vector<std::string>& judged,
                            FaultSet faults, const MakeSession& make_session,
                            bool vary_script = false,
                            const std::optional<FaultModel>& model = std::nullopt,
                            const SearchControl& control = {});

  const std::vector<SweptProperty>& properties() const { return properties_; }
  const FaultPlan& plan() const { return plan_; }
  const FaultModel* model() const { return model_ ? &model_->model() : nullptr; }

  // The same sweep, told by these properties alone: as it was before the protocol had others.
  // Nothing when one of them is none of the sweep's.
  std::optional<Sweep> told_by(const std::vector<std::string>& properties,
                               const std::vector<std::string>& judged) const;

  // The run of a seed, as a scenario has it.
  Setup setup_of(std::uint64_t seed, FaultSet* drawn = nullptr) const;

  // What the first seeds come to, event by event, as one number: another once the protocol was
  // corrected.
  std::uint64_t behaviour() const;

  // May be called from several threads at once. A block that the control stops has no runs.
  SweptBlock run_block(const SeedRange& seeds, std::uint64_t block,
                       const SearchControl& control = {}) const;

 private:
  // Requires: a fault model.
  bool leaves_model(std::uint64_t seed, const Setup& run, const Counters& counters) const;

  Setup setup_;
  MakeSession make_session_;
  FaultPlan plan_;
  std::optional<FaultRules> model_;
  std::vector<SweptProperty> properties_;
  std::shared_ptr<const Session> session_;  // at its first moment
};

}  // namespace netsplit::check
