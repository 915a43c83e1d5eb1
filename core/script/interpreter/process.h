// Replays a finding that Netsplit 0.6.0 has saved. Such a file contains the project as a bundle,
// which runs as ordinary JavaScript in a QuickJS runtime of its own.
//
// The state of a process is the list of events that it has received. The heap is only a cache: it
// is restored from a snapshot, and the events are replayed.
#pragma once

#include <quickjs.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/base/result.h"
#include "core/script/interpreter/arena.h"

namespace netsplit::script {

class Process {
 public:
  // `code` is a JSON string. All threads and scripts with the same code share one process.
  static std::shared_ptr<Process> of(std::string_view code);

  explicit Process(std::string_view code) : code_(code) {}

  // Returns what the process does in response to the last event, as JSON.
  // Errors: the bundle cannot be loaded, or runs out of memory. Requires: there is an event.
  Result<std::string> respond(std::span<const std::string> events);

 private:
  struct Step {
    std::uint64_t id = 0;  // stands for the events up to this one
    std::string commands;
  };

  Status load();
  Result<std::string> deliver(const std::string& event);
  Result<std::string> call(const char* function, const std::string& argument);
  void begin_turn();
  void run_promise_jobs();
  Error failure();
  static JSValue cached_digest(JSContext* context, JSValueConst, int, JSValueConst* given);
  static int interrupt(JSRuntime* runtime, void* process);

  const std::string code_;
  std::mutex guard_;
  Arena arena_;
  JSContext* context_ = nullptr;
  JSValue entry_points_ = JS_UNDEFINED;
  std::string initial_heap_;         // empty until the bundle is loaded
  std::vector<std::string> events_;  // those that the heap has received
  bool is_heap_valid_ = false;
  std::int32_t interrupts_ = 0;
  std::unordered_map<std::string, Step> steps_;  // by the previous step's id and the event
  std::unordered_map<std::string, std::string> digests_;
  std::size_t cached_bytes_ = 0;
};

}  // namespace netsplit::script
