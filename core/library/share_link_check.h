// What a link says of its run, and whether a run is that one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/phrase.h"
#include "core/library/share_link.h"
#include "core/run/session.h"

namespace netsplit {

// Writes into the link how the session's run went so far: hash, steps, events, marks.
void add_run_hash(ShareLink& link, const Session& session);

enum class Reproduction : std::uint8_t { reproduced, so_far, differs };

struct Comparison {
  Reproduction outcome{};
  // Where it differs: the first event that is not the link's is one of these, counted from 0;
  // no_event when the link holds no marks. Each mark may agree by chance (PrefixHashes): then the
  // two are too late.
  EventIndex not_before = no_event;
  EventIndex not_after = no_event;
  Phrase sentence;  // for the reader, the same wherever links are opened
};

// Requires: the link has a hash; the session has made link.hash_steps steps, or fewer when its run
// is over, or when the rest shall not be compared.
Comparison compare_with_link(const ShareLink& link, const Session& session);

// Replays the link's run, for at most `steps_max` steps. Nothing when the link has no hash, or when
// its scenario cannot run.
std::optional<Comparison> replay_link(const ShareLink& link, std::uint64_t steps_max);

}  // namespace netsplit
