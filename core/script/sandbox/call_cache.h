// Remembers what the sandbox's child did, so that the parent can repeat a call without the child.
//
// A call is a function of its arguments and of what it reads (core/script/interpreter.h). The cache
// is therefore a decision tree: an inner node names the next read, and its result selects a branch.
// A lookup makes the same reads as the script would, which matters because the engine tracks them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/base/fields.h"
#include "core/script/wire/remote_interpreter.h"

namespace netsplit::script {

// A callback that changes nothing, and its result. Both are encoded as in wire.h.
struct EngineRead {
  std::string callback;
  std::string result;
  FIELDS(callback, result)
};

struct CallOutcome {
  std::vector<std::string> effects;  // the callbacks without a result, in order
  std::string answer;
};

class CallCache {
 public:
  // Appends the reads that it makes to `reads`. Returns null on a miss; any other pointer is valid
  // until the next `add`.
  const CallOutcome* find(std::string_view call, const Channel& engine,
                          std::vector<EngineRead>& reads) const;

  // Empties the cache first if it is full.
  void add(std::string_view call, const std::vector<EngineRead>& reads, CallOutcome outcome);

 private:
  struct Entry {
    std::uint64_t id = 0;
    std::string next_read;  // empty in a leaf
    CallOutcome outcome;    // only in a leaf
  };
  Entry& add_entry(std::string key, std::string_view next_read);

  // The key is the parent's id and the result of its read, or 0 and the call.
  std::unordered_map<std::string, Entry> entries_;
  std::uint64_t last_id_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace netsplit::script
