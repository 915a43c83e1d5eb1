// A workload: client requests that are drawn from the seed instead of being listed.
//
// The drawn requests are ordinary entries of the setup's schedule, so the engine, the searches and
// the window need not know about workloads. The setup keeps its workload in order to draw again for
// another seed, and to be written back in its short form. Once a drawn request has been edited or
// removed, the workload no longer applies and the requests count as listed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/rng.h"
#include "core/run/setup.h"

namespace netsplit {

// Limits on one workload: the mean number of its requests, and the shortest mean interval.
inline constexpr std::int64_t random_requests_max = 20'000;
inline constexpr Time request_interval_min_us = 100;

// The argument's value in the request that follows `requests_before` others of its kind.
std::string draw_argument(const RandomArgument& argument, std::int64_t requests_before, Rng& rng);

std::int64_t mean_request_count(const RandomRequests& entry);

// Changes the end of the run. Workload entries that lasted until the old end last until the new
// one. Errors: the workload would exceed random_requests_max.
Status set_until(Setup& setup, Time until_us);

// Sets the schedule to `listed` and the requests that the workload yields for the setup's seed.
void set_schedule(Setup& setup, std::vector<Input> listed);

// The schedule without the drawn requests; nothing if there is no workload that still applies.
std::optional<std::vector<Input>> listed_entries(const Setup& setup);

// Changes the seed, and draws the workload's requests again.
void set_seed(Setup& setup, std::uint64_t seed);

}  // namespace netsplit
