// The library: the scenarios that every build carries, read once.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "core/scenario/scenario.h"

namespace netsplit {

// Those whose protocols are compiled, by chapter and order.
std::span<const Scenario> library();

// What is listed and searched: the same, and after them those whose protocols are scripts. Of these
// it has only the head: id, title, chapter, order and summary. No script is read for it.
std::span<const Scenario> catalogue();

// The built-in challenges, which are not in the catalogue: first "break it" and then "fix it", each
// in rising difficulty. As in the catalogue, a challenge with a script has only its head.
std::span<const Scenario> challenges();

// The heads of the interview problems, which are challenges of a kind of their own.
std::span<const Scenario> interview_problems();

// The playgrounds, which are not in the catalogue either, in the order of their topics.
std::span<const Scenario> playgrounds();

// The playgrounds on which the course's lessons end. They are not among playgrounds().
std::span<const Scenario> closing_stages();

// Small scenarios with one idea each, made to be embedded. They are not listed anywhere. A design
// among them has only its head.
std::span<const Scenario> figure_scenarios();

// The id of a built-in challenge begins with "break-" or "fix-", because a head has no kind.
inline bool is_fix_it(std::string_view challenge_id) { return challenge_id.starts_with("fix-"); }

// As the catalogue, the challenges or the problems have it; null when there is none of that id.
const Scenario* find_listed(std::string_view id);

// Each collection but the catalogue is the folder of that name in scenarios/.
enum class Collection : std::uint8_t {
  catalogue,
  challenges,
  interview,
  playgrounds,
  closing,
  figures
};

// What is wrong with embedded scenarios that could not be read; empty in a sound build.
std::span<const std::string> library_errors(Collection collection = Collection::catalogue);

// The whole of it; one with a script is read when it is first asked for. Null when there is none of
// that id, or this program cannot run its script.
const Scenario* find_scenario(std::string_view id);

// Whether it is built in, and its script is among those that the page has yet to fetch.
bool awaits_script(std::string_view id);

}  // namespace netsplit
