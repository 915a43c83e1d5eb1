// A workload generates operations, and translates each into the requests of Maelstrom's protocol
// (jepsen-io/maelstrom, doc/workloads.md).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/programs/maelstrom/plan.h"
#include "core/run/operation.h"

namespace netsplit::maelstrom {

// What a client remembers. Until the final phase, it forgets everything when an operation's outcome
// is unknown.
struct ClientState {
  std::map<std::string, std::int64_t> offsets;  // the next offset to poll, by key
  Value polled;                                 // the messages whose offsets are being committed
  bool is_paging = false;                       // its last final poll made progress
};

// The next thing that a client does for an operation: send a request, or complete the operation.
struct ClientStep {
  std::optional<Value> request;
  Outcome outcome = Outcome::ok;
  Value result;
  bool made_progress = false;  // a poll has advanced the client's position
};

inline ClientStep send_request(Value request) { return {std::move(request), Outcome::pending, {}}; }
inline ClientStep completed_with(Value result) { return {{}, Outcome::ok, std::move(result)}; }

class Workload {
 public:
  virtual ~Workload() = default;

  virtual Invocation generate(Rng& rng) = 0;
  // The operation to invoke for a planned one, given the outcomes so far.
  virtual Invocation adapted(Invocation planned) { return planned; }
  virtual void note_outcome(const Invocation& /*invocation*/, Outcome /*outcome*/) {}

  virtual ClientStep begin(const Invocation& invocation, ClientState& client) = 0;
  // Requires: check_response() accepts the response.
  virtual ClientStep resume(const Invocation& invocation, const Value& response,
                            ClientState& client) = 0;

  // A client's next operation after the faults have ended and the nodes have had time to recover.
  // `count` is the number of final operations that the client has invoked.
  virtual std::optional<Invocation> final_operation(const ClientState& /*client*/,
                                                    std::int32_t /*count*/) const {
    return std::nullopt;
  }
};

struct WorkloadInfo {
  std::string name;
  std::string model;  // as `netsplit judge --model` takes it
  std::unique_ptr<Workload> (*make)(const TestOptions&);
};

const std::vector<WorkloadInfo>& workloads();
// Both require that the options name a known workload.
const WorkloadInfo& workload_info(const TestOptions& options);
std::unique_ptr<Workload> make_workload(const TestOptions& options);

// The keys in use. Low positions are chosen more often, so that operations conflict, and a key is
// replaced after its last write.
class KeyPool {
 public:
  explicit KeyPool(const TestOptions& options);

  std::int64_t key_to_read(Rng& rng) { return pick(rng).key; }
  // A key, and a value that has not been written to it.
  std::pair<std::int64_t, std::int64_t> next_write(Rng& rng);

 private:
  struct Slot {
    std::int64_t key = 0, writes = 0;
  };
  Slot& pick(Rng& rng);

  std::vector<Slot> slots_;
  std::int64_t next_key_ = 0;
  std::int64_t writes_max_;
};

std::unique_ptr<Workload> make_kafka_workload(const TestOptions& options);

}  // namespace netsplit::maelstrom
