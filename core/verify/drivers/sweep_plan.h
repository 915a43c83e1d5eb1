// How a sweep is requested and planned, for both the command line and the window.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/search/sweep/sweep.h"

namespace netsplit {

struct SweepRequest {
  std::vector<std::string> properties;  // empty for the claimed ones that are expected to hold
  check::SeedRange seeds{1, 10'000};
  check::FaultSet faults = check::all_faults;
  bool vary_script = false;
  bool ignores_model = false;
  FIELDS(properties, seeds, faults, vary_script, ignores_model)
};

// The blocks whose number leaves index - 1 when divided by count.
struct Shard {
  std::uint32_t index = 1;
  std::uint32_t count = 1;
  bool has(std::uint64_t block) const { return block % count == index - 1; }
  friend bool operator==(const Shard&, const Shard&) = default;
};

struct SweepHeader {
  std::string scenario;        // its id or title, for the reader
  std::uint64_t run_hash = 0;  // of all in the scenario that a run depends on but the seed
  // How the protocol behaved (check::Sweep::behaviour); files of before do not say it.
  std::optional<std::uint64_t> behaviour;
  std::vector<std::string> properties;  // all that the protocol has
  std::vector<std::string> sometimes;   // those of them that must be seen at some time
  std::vector<std::string> judged;
  std::vector<std::string> faults;
  bool vary_script = false;            // the script's own faults are moved and repeated too
  std::string fault_model;             // in words; empty when the scenario states none
  std::vector<std::string> modelled;   // the judged properties that need that model
  std::vector<std::string> unclaimed;  // not judged, because the scenario does not claim them
  check::SeedRange seeds;
  Shard shard;
  friend bool operator==(const SweepHeader&, const SweepHeader&) = default;
};

// Whether both are of the same runs, whatever the protocol makes of them.
bool of_same_runs(const SweepHeader& a, const SweepHeader& b);

// Without the behaviour.
SweepHeader sweep_header(const Scenario& scenario, const check::Sweep& sweep,
                         const check::SeedRange& seeds, const Shard& shard);

struct SweepPlan {
  Scenario scenario;
  check::Sweep sweep;
  SweepHeader header;
};
// Errors: those of check::Sweep::make.
Result<SweepPlan> plan_sweep(Scenario scenario, const SweepRequest& request,
                             const Shard& shard = {}, const SearchControl& control = {});

// "partition,crash", "all", "none". Errors: the nearest kind there is.
Result<check::FaultSet> parse_faults(std::string_view text);
std::vector<std::string> fault_names(check::FaultSet faults);

}  // namespace netsplit
