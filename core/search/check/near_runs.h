// Runs near the scenario's own: as it is, but that one thing, or the seed, is different. Each is
// run in time, with clocks, cuts and all else that a state of the model does not have, and to its
// end.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/base/phrase.h"
#include "core/run/setup.h"
#include "core/search/check/checked_protocol.h"

namespace netsplit::check {

// How far a search has come. The runs always come in the same order, so a later search with more
// steps can skip the runs of an earlier one.
struct NearProgress {
  std::uint64_t runs = 0;
  std::uint64_t steps = 0;
};

struct NearRuns {
  std::uint64_t messages = 0;  // of the scenario's own run, that arrive
  bool lost = false;           // each of them never arrived …
  // … and each came late, behind so many of the things that meanwhile happened to its receiver;
  // `any`: behind any number of them.
  std::uint32_t places = 0;
  bool any = false;
  std::uint32_t seeds = 0;  // it was run with so many others; 0 also where nothing is drawn from it
  bool lines = false;       // each line of the script came at every other moment too
  std::uint64_t runs = 0;
  std::uint64_t steps = 0;  // up to the end of the last run
  // Runs that violate an *always* property which the scenario's own run does not, the first of
  // each.
  struct Found {
    std::size_t property = 0;
    Setup setup;
  };
  std::vector<Found> found;
};

// Asked after each run; false ends it.
using OnNearRun = std::function<bool()>;

// As far as so many steps go. The result counts the `earlier` runs, but may omit their violations.
// Requires: the setup is sound and not in manual mode.
NearRuns explore_near_runs(const CheckedProtocol& protocol, const Setup& setup,
                           std::uint64_t steps_max, const OnNearRun& on_run,
                           NearProgress earlier = {});

// "with any one of its 120 messages lost"; empty when there was not even that.
Phrase in_words(const NearRuns& near);

}  // namespace netsplit::check
