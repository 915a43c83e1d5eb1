// Lets a search watch what a script does inside its handlers and properties. A probe only
// observes, so a run is the same without it.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/fields.h"
#include "core/base/ids.h"

namespace netsplit {

// What the timed model's reductions assume that a script does not do. `peer` is the node concerned.
enum class Precondition : std::uint8_t {
  no_clock_read,
  no_call_number_read,
  no_transaction_id_read,
  no_node_identified,
  no_wait_for_condition,
  only_states_read,  // by properties
  stateless_service,
  built_in_part,
  plain_schedule,  // it has only requests, and no link is FIFO
};

// Scripts pass these names to netsplitHost.remark.
enum class Remark : std::uint8_t {
  masked_cause,   // another cause has a difference in a run that the named property is about
  no_effect,      // the text names a request, and the lookup that found no row
  fresh_process,  // the text is the number of irregular deliveries in a run
  long_lived_process,
  assumption,  // about a table, where the project does not say
  reused_key,  // the text names the provider that has refused a request for that reason
  no_proof,    // the text says why the searches may miss runs of a real server
  // A project's code that a pass must include. The text is a name, and a remark in parentheses.
  expected_code,
  reached_code,
};

struct Observation {
  // async_runtime.js uses the names of the kinds up to `delay_ended`.
  enum class Kind : std::uint8_t {
    // The stages of an awaited call. `peer` is the other node, and `number` the call's number.
    call_sent,  // `text` is the request's name
    request_handled,
    response_sent,
    late_response,
    call_succeeded,
    call_refused,
    call_timed_out,
    // ctx.until(). `number` counts the node's waits for a condition, from the oldest.
    condition_awaited,
    condition_met,
    // A helper such as atMostOnce. `number` is the property's index, and `text` names the selector.
    helper_created,
    selected_nothing,
    selected_something,
    default_timeout_used,  // by the call `number` to `peer`, which has just been sent
    delay_ended,           // a part's timer has released a message that was never delivered before
    // The script's own code has done something, at the offset `value` of the source.
    call_site_reached,    // without calling a part there
    call_number_read,     // in a simulated run too
    precondition_failed,  // only in a model check; `number` is a Precondition
    constant_saved,       // an array, a Map or a Set, which comes back as a copy
    constant_compared,    // with a copy of such a constant
    // A handler has used an order of keys or a shared object, and saving a state preserves neither.
    saving_may_matter,
    saving_mattered,    // with the semantics of Node.js; `text` is the warning, with its place
    constant_changed,   // likewise
    differs_from_node,  // with any semantics
    // Nothing handles a Failure, so the node crashes. `value` is the offset at which this step has
    // created the Failure, or else 0. `number` is 1 if a call has failed in this step.
    failure_unhandled,
    remark,               // for the report; `number` is a Remark
    simplification_used,  // `text` is its name in assumption_variations.cpp

    handler_ran,  // `number` counts the protocol's messages, then its timers, then its requests
    timer_set,    // `number` is the timer's kind
    timeout_set,  // the same for the timeout of an awaited call
    line_printed,
    wall_clock_read,
    operation_succeeded,
  };
  Kind kind{};
  NodeId peer = nobody;
  std::int64_t number = 0;
  // The offset of a call in the source, or 0 if no user code made it; the length of a timer.
  std::int64_t value = 0;
  std::string text = {};
  FIELDS(kind, peer, number, value, text)
};

class Probe {
 public:
  virtual ~Probe() = default;
  // `node` runs the handler, and is nobody for a property. A script from a link may have forged
  // any member of the observation.
  virtual void observe(NodeId node, const Observation& observation) = 0;
};

// Sends this thread's observations to the probe, which may be null, until the end of the scope.
// The probe belongs to the thread because the model checkers call handlers without a session.
class ProbeScope {
 public:
  explicit ProbeScope(Probe* probe);
  ~ProbeScope();
  ProbeScope(const ProbeScope&) = delete;
  ProbeScope& operator=(const ProbeScope&) = delete;

  // Passes an observation on to the probe that this scope has replaced.
  void forward(NodeId node, const Observation& observation) const;

 private:
  Probe* outer_;
};

void notify_probe(NodeId node, const Observation& observation);

}  // namespace netsplit
