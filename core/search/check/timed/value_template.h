// Only the equality of call numbers, timer slots and transaction ids matters (../call_numbers.h).
// The timed model therefore stores a value as a template, which numbers them in the order of their
// first mention, and a list of names. A loop then repeats the same templates and handler calls.
#pragma once

#include <cstdint>
#include <vector>

#include "core/search/check/call_numbers.h"
#include "core/search/check/timed/reductions.h"
#include "core/search/check/timed/timed_state.h"

namespace netsplit::check {

// In a template, a Database counts its transactions from here, so that an id can be recognized in
// any value. quickjs_snapshot_values.inc knows this range too.
inline constexpr std::int64_t first_transaction_id = 8'420'913'577'000'000;
inline constexpr std::int64_t transaction_ids = 1'000'000;

// The template of a node state, a message or a timer.
struct StoredValue {
  Content content;
  std::uint64_t content_hash = 0;
  std::int64_t bytes = 0;
  std::uint64_t symmetric_hash = 0;  // the same whichever instance of a service the value mentions
  bool shows_numbers = false;        // it has a call with callbacks, whose number is not hidden

  bool fields_name_instance = false;  // apart from the addresses of calls

  // These describe a message or timer, whose first name is its own call or slot.
  CallRole role = CallRole::none;
  std::uint64_t is_read_at = 0;  // a bit for each part at which this request changes nothing
  bool ends_wait = false;        // it is the response to an awaited call, its timeout, or a sleep

  // These describe a node state.
  std::uint16_t awaited = 0;    // a bit for each name that is one of the node's open calls or slots
  std::uint16_t swappable = 0;  // a bit for each name that can change places with the one before it
  bool is_suspended = false;
  bool has_objects = false;       // which a suspended handler could share with the fields
  std::uint64_t fields_hash = 0;  // without the suspended handlers

  std::int64_t bytes_elsewhere() const { return bytes; }
};

// The numbers that stand for local names during one handler call. Templates have their counters
// reset, and the given names get large numbers, so each small number is a new name.
class Numbering {
 public:
  explicit Numbering(std::size_t given, bool is_reversed = false)
      : given_(given), is_reversed_(is_reversed) {}

  std::size_t size() const { return given_ + issued_.size(); }
  std::int64_t number_of(std::size_t name) const;
  // `counter` tells apart the new names that have the same number.
  std::size_t name_of(std::int64_t number, std::uint64_t counter);

 private:
  std::size_t given_;
  bool is_reversed_;
  std::vector<std::pair<std::int64_t, std::uint64_t>> issued_;
};

// The value that has these local names.
Content instantiate(const ValueType& type, const StoredValue& stored, const Names& names,
                    const Numbering& numbering);

class TemplateMaker {
 public:
  // `holder` is the node that has or receives the value.
  TemplateMaker(const ValueType& type, Content content, NodeId holder, const ReductionPlan& plan,
                Numbering& numbering);

  // False if the value has too many names.
  bool is_faithful() const { return is_faithful_; }
  std::uint64_t content_hash() const { return stored_.content_hash; }
  const Names& names() const { return names_; }
  // Requires: this is the first call.
  StoredValue describe(bool is_node_state);

 private:
  std::size_t index_of(std::size_t name);

  const ValueType& type_;
  const ReductionPlan& plan_;
  StoredValue stored_;
  Names names_;
  bool is_faithful_ = true;
};

}  // namespace netsplit::check
