// "What just happened": the faults of a run and their consequences, derived from its trace and its
// journal. Nothing here knows a particular protocol.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/phrase.h"
#include "core/run/timeline.h"
#include "ui/analysis/fault_spans.h"
#include "ui/analysis/lesson_detail.h"

namespace netsplit::ui {

struct FeedEntry {
  enum class Kind : std::uint8_t { fault, repair, state, failure, recovery, violation };
  Kind kind{};
  std::uint64_t step = 0;
  Time at_us = 0;
  Phrase sentence;
};

// A stretch of time during which a node was in a state other than its first.
struct StateSpan {
  NodeId node;
  std::string state;
  Time from_us = 0;
  Time to_us = never_us;
};

class Feed {
 public:
  // `second_us` is the simulated time that passes in a second of playback.
  // Cost: proportional to the events since the last call, unless the branch changed.
  void follow(const Timeline& timeline, std::uint64_t generation, Time second_us);

  // The last entries up to the cursor, oldest first. Violations are left to the caller. Messages
  // have the names that `detail` gives them.
  std::vector<FeedEntry> latest(const Timeline& timeline, std::size_t count,
                                const LessonDetail& detail = {});

  // Whether any node has invoked an operation.
  bool has_clients() const { return !clients_.empty(); }

  // In the order in which they begin.
  const std::vector<StateSpan>& state_spans() const { return spans_; }
  // Whether nodes of this role enter the state repeatedly without any fault, as a shard prepares.
  bool is_routine(const Session& session, NodeId node, const std::string& state) const;

 private:
  struct Item {
    FeedEntry entry;
    EventIndex event = no_event;  // its sentence is written when it is first shown
    NodeId node = nobody;         // that has entered `state`, if the item is about that
    std::string state = {};
  };
  struct Client {
    std::map<MessageId, Time> invoked_us;  // of its pending operations, by number
    bool failing = false;
    Time typical_us = 0;
    std::int64_t successes = 0;
  };
  struct NodeHistory {
    std::string first, state;
    bool has_open_span = false;
    std::map<std::string, std::int64_t> calm_entries;
  };
  void take_event(const Timeline& timeline, const Event& event);
  void take_completion(const Session& session, const Event& event);
  void take_change(const Session& session, const StateChange& change);

  std::vector<Item> items_;
  std::vector<StateSpan> spans_;
  std::map<NodeId, Client> clients_;
  std::map<NodeId, NodeHistory> nodes_;
  std::set<std::pair<std::int32_t, std::string>> routine_;  // by role
  std::vector<FaultSpan> faults_;
  std::size_t input_count_ = 0;  // from which faults_ was made
  std::optional<Time> last_fault_us_;
  Time second_us_ = 0;
  EventIndex first_event_ = 0;
  EventIndex next_event_ = 0;
  std::uint64_t generation_ = 0;
  BranchId branch_ = -1;
};

}  // namespace netsplit::ui
