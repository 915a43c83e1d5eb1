// Something that can happen to a design in reality, but that its scenario or a part leaves out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/run/fault_model.h"
#include "core/run/setup.h"

namespace netsplit {

struct Variation {
  enum class Kind : std::uint8_t {
    start_time,
    long_wait,
    second_call,
    spacing,
    timeout,
    expiry,
    late_call,
    clock_skew,
    server_error,
    jitter,
    simplification
  };
  // What it means if a property fails under the variation.
  enum class Consequence : std::uint8_t {
    violation,   // the runs are those of the design as written
    workload,    // the design holds as written, but fails with this workload
    assumption,  // the pass relies on an assumption about the environment
  };
  Kind kind{};
  Phrase what;               // "a server error from payments"
  std::string setting = {};  // the code that would try it; empty if there is none
  Consequence consequence = Consequence::assumption;
  Phrase assumption = {};      // "payments never returns a server error"
  std::string statement = {};  // the code that would rule it out

  // Every case runs without faults. The first cases also get single faults, and the very first gets
  // random runs.
  struct Effort {
    std::size_t cases_with_faults = 12;
    std::uint64_t faults_per_case = 300;  // if there are several cases
    std::uint64_t random_runs = 300;
  };
  Effort effort = {};
  // The setups to search, with the most promising first. Empty if `verify` cannot try it.
  std::vector<Setup> cases = {};
  std::optional<check::FaultModel> fault_model = {};  // if it differs from the scenario's
  // The setups without the moved calls. A case agrees with one of them until its first moved call.
  std::vector<Setup> backgrounds = {};
  Time first_fault_us = 0;     // a case shares the steps before this time with the background
  Phrase gap = {};             // a part of it that no search can afford
  bool is_irrelevant = false;  // no run has a deadline that a call could meet
  bool is_forecast = false;    // its runs skip the repetitions of their loops
  Time deadline_us = 0;        // the length of the one timer that it is about, if any
};

}  // namespace netsplit
