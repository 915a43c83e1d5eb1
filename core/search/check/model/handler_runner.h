// A protocol's handlers as a check sees them: what one event makes of a node, in parts that are
// told apart by the hash of their content.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/encode.h"
#include "core/run/input.h"
#include "core/run/operation.h"
#include "core/run/property.h"
#include "core/run/session.h"
#include "core/search/check/checked_protocol.h"
#include "core/search/check/model/choice_enumeration.h"
#include "core/search/check/model/client_history.h"
#include "core/search/check/model/node_state.h"
#include "core/search/check/model/permutation.h"
#include "core/sim/view.h"

namespace netsplit::check {

// A node by itself: its state with all that belongs to it.
struct HashedNodeState {
  std::shared_ptr<const NodeState> content;
  std::uint64_t key = 0;         // hash of the content and of which node it is
  std::uint64_t state_hash = 0;  // of the role's fields alone, which properties see
  NodeId node;
  Condition condition = Condition::up;
  Failed failed = Failed::no;
  std::uint32_t lines = 0;           // of the script for this node, that have happened
  std::uint32_t timers = 0;          // how many run
  std::vector<std::uint32_t> due;    // the places of those that may run out next
  std::vector<std::uint32_t> spent;  // of those that might, but have done so as often as they may
  std::int64_t content_bytes = 0;    // roughly

  std::int64_t bytes_elsewhere() const {
    return content_bytes + static_cast<std::int64_t>((due.size() + spent.size()) * sizeof(due[0]));
  }
};

// A message on its way.
struct Envelope {
  NodeId from;
  NodeId to;
  Content content;                 // of the protocol's type of messages
  std::uint64_t key = 0;           // hash of all the above
  bool in_order = false;           // its link lets none overtake another
  std::int64_t content_bytes = 0;  // roughly

  std::int64_t bytes_elsewhere() const { return content_bytes; }
};

// A line of the script that may happen at any moment after those before it at the same node; also
// where it has no effect, as a request to a node that is down.
struct ScriptedRequest {
  Action action{};    // request, join or leave
  Input input;        // for this node alone
  Content request;    // null where its name or an argument does not fit
  bool back = false;  // of a join: the node was there before
};

inline bool has_effect(const ScriptedRequest& line, Condition condition) {
  if (line.action == Action::request) return condition == Condition::up;
  return (line.action == Action::join) == (condition == Condition::absent);
}

// What happens to a node.
enum class Cause : std::uint8_t {
  start,
  message,
  timer,
  line,
  crash,
  restart,
  again,  // a timer runs out that is not counted: only what leaves the node as it was
};

// The ways an event can go.
struct Outcomes {
  struct One {
    std::vector<std::uint32_t> choices;  // what choose(n) gave
    HashedNodeState node;
    std::vector<Envelope> sends;
    std::vector<HistoryEffect> history;
    std::vector<std::uint64_t> timers_set;  // the hashes of their content
  };
  std::vector<One> list;  // no two that come to the same
  bool read_a_clock = false;
  bool cut_short = false;     // there were more ways than outcomes_max
  bool changes_node = false;  // of `again`: there are ways that do, and are not in the list
  bool sends_after_work = false;
};

// Two ways that come to the same have the same bytes.
std::string comes_to(const Outcomes::One& way);

// Asks the protocol's properties about one state after another.
class Judge {
 public:
  // Both must outlive the judge.
  Judge(const CheckedProtocol& protocol, const Topology& topology, const void* params);
  // `nodes` by number. All must outlive the questions about them.
  void look_at(std::span<const HashedNodeState* const> nodes,
               std::span<const Envelope* const> letters, const Records& history,
               const Facts& facts);
  // What a property looked at.
  struct Asked {
    bool more = false;      // than a check has
    bool messages = false;  // in flight
  };
  Verdict judge(std::size_t property, Asked& asked);
  bool reads_operation_details(std::size_t property, const Verdict& verdict) const {
    return check::reads_operation_details(protocol_, property, moment_, verdict);
  }

 private:
  const CheckedProtocol& protocol_;
  Moment moment_;
};

// Of what a part holds: its type, and its fields with their values.
struct InWords {
  std::string_view type;
  Row content;
};

class HandlerRunner {
 public:
  // `params`: the protocol's. `repeats`: how often a timer of a node may run out.
  HandlerRunner(const CheckedProtocol& protocol, std::shared_ptr<const Topology> topology,
                Content params, std::uint32_t repeats)
      : protocol_(protocol),
        types_(*protocol.types),
        topology_(std::move(topology)),
        params_(std::move(params)),
        repeats_(repeats) {}

  const CheckedProtocol& protocol() const { return protocol_; }
  std::unique_ptr<Judge> judge() const {
    return std::make_unique<Judge>(protocol_, *topology_, params_.get());
  }

  // Of the same nodes and parameters.
  std::unique_ptr<WorldBase> world(const Setup& setup) const {
    return protocol_.world(topology_, params_.get(), setup);
  }

  HashedNodeState absent(NodeId node) const;  // has not joined
  // The node where no timer has run out yet.
  HashedNodeState counted_anew(const HashedNodeState& node) const;
  Envelope letter_of(NodeId from, NodeId to, Content message) const;
  Content request_of(const Input& input) const;

  // May be called by several threads at the same time. `place` is the timer's; `letter` and `line`
  // are what comes, where that is the cause.
  struct Coming {
    Cause cause{};
    std::uint32_t place = 0;
    const Envelope* letter = nullptr;
    const ScriptedRequest* line = nullptr;
  };
  Outcomes outcomes(const HashedNodeState& node, const Coming& coming,
                    const SearchControl* control) const;

  // The same of the nodes that a renaming puts in the place of others.
  HashedNodeState renamed(const HashedNodeState& node, const Permutation& renaming) const;
  Envelope renamed(const Envelope& letter, const Permutation& renaming) const;
  Operation renamed(Operation operation, const Permutation& renaming) const;
  // Where the timer at `place` is found in what the node becomes.
  std::uint32_t renamed_timer(const HashedNodeState& node, std::uint32_t place,
                              const HashedNodeState& other, const Permutation& renaming) const;
  bool same_request(const ScriptedRequest& own, const ScriptedRequest& other,
                    const Permutation& renaming) const;

  // Content as bytes. Reading gives false when that was not written by `write`.
  void write(const HashedNodeState& node, ByteWriter& writer) const;
  void write(const Envelope& letter, ByteWriter& writer) const;
  bool read(HashedNodeState& node, ByteReader& reader) const;  // knows which node it is
  bool read(Envelope& letter, ByteReader& reader) const;       // knows its ends

  InWords in_words(const HashedNodeState& node) const;
  InWords in_words(const Envelope& letter) const;
  InWords in_words_of_timer(const HashedNodeState& node, std::uint32_t place) const;

 private:
  struct Run;

  HashedNodeState part_of(NodeId node, NodeState local) const;
  void call(Run& run, const Happening& happening) const;
  void go_down(Run& run, Condition condition) const;
  void come_up(Run& run, Happening::Kind kind) const;
  void run_out(Run& run, std::uint32_t place, bool counted) const;
  void take_line(Run& run, const ScriptedRequest& line) const;
  void happen(Run& run, const Coming& coming) const;
  void set_timers(Run& run) const;
  Outcomes::One outcome(const HashedNodeState& node, const Coming& coming, Choices& choices,
                        Outcomes& all) const;
  bool is_unchanged(const HashedNodeState& node, const Outcomes::One& way) const;
  InWords words_of(const ValueType& type, const void* value) const;

  const CheckedProtocol& protocol_;
  const WorldTypes& types_;
  std::shared_ptr<const Topology> topology_;
  Content params_;
  std::uint32_t repeats_;
};

}  // namespace netsplit::check
