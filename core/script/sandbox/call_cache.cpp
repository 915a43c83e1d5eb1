#include "core/script/sandbox/call_cache.h"

#include <utility>

#include "core/script/wire/wire.h"

namespace netsplit::script {

const CallOutcome* CallCache::find(std::string_view call, const Channel& engine,
                                   std::vector<EngineRead>& reads) const {
  auto found = entries_.find(wire::bytes(0, call));
  while (found != entries_.end()) {
    const Entry& entry = found->second;
    if (entry.next_read.empty()) return &entry.outcome;
    reads.push_back({entry.next_read, engine(entry.next_read)});
    found = entries_.find(wire::bytes(entry.id, reads.back().result));
  }
  return nullptr;
}

void CallCache::add(std::string_view call, const std::vector<EngineRead>& reads,
                    CallOutcome outcome) {
  constexpr std::size_t bytes_max = 4 << 20;
  if (bytes_ > bytes_max) *this = {};
  std::string key = wire::bytes(0, call);
  for (const EngineRead& read : reads) {
    const Entry& entry = add_entry(std::move(key), read.callback);
    key = wire::bytes(entry.id, read.result);
  }
  bytes_ += outcome.answer.size();
  for (const std::string& effect : outcome.effects) bytes_ += sizeof(std::string) + effect.size();
  add_entry(std::move(key), {}).outcome = std::move(outcome);
}

CallCache::Entry& CallCache::add_entry(std::string key, std::string_view next_read) {
  const auto [found, is_new] = entries_.try_emplace(std::move(key));
  Entry& entry = found->second;
  // The child may read something else this time, for example for a warning that it gives only once.
  // A new id then makes the old branches unreachable.
  if (is_new || entry.next_read != next_read) {
    entry = {++last_id_, std::string(next_read), {}};
    bytes_ += sizeof(*found) + found->first.size() + next_read.size();
  }
  return entry;
}

}  // namespace netsplit::script
