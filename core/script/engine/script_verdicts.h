// When a script's property need not be asked. It is a function of what it reads: where that is the
// same as before, so is its verdict.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <utility>
#include <vector>

#include "core/script/engine/script_world.h"

namespace netsplit::script {

// In a run: not while what it read after the last step stands as it was. `looks` are the view's.
Verdict judge_after_step(const ScriptWorld& world, std::size_t property, const RunView& view,
                         Looks& looks);

// In a check, most of whose states differ in messages and timers alone: not where it has read the
// same in another state, as told by a hash of 64 bits, like the states themselves. For all threads.
class CheckedVerdicts {
 public:
  explicit CheckedVerdicts(const Script& script);

  Verdict judge(std::size_t property, const Moment& moment);

 private:
  Verdict judge_own(std::size_t property, const Moment& moment);

  struct EverRead {
    std::atomic<std::uint64_t> roles{0};
    std::atomic<std::uint32_t> parts{0};
  };

  const Script& script_;
  std::vector<EverRead> read_;  // by property
  std::vector<std::atomic<std::uint64_t>>
      found_nothing_;  // hashes; a new one takes an old one's place
  std::mutex guard_;
  std::vector<std::pair<std::uint64_t, Verdict>> found_;  // likewise, with what was found
};

}  // namespace netsplit::script
