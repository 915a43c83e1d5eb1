// Lets the handler cache reuse a step whose awaited calls merely have other numbers.
//
// A handler normally never sees these numbers. The runtime only copies them, compares them for
// equality, and increments the counter of a callee. Two steps whose numbers are equal in the same
// places therefore have the same result, up to a renaming. Calls with callbacks do show their
// numbers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/search/threads/probe.h"

namespace netsplit::script {

// The distinct numbers in the state and the event of one step, in the order of their appearance.
class CallNumbers {
 public:
  struct Number {
    bool is_own = false;  // the node has made the call, rather than received it
    NodeId peer;
    std::int64_t value = 0;
    bool is_counter = false;  // it is the last number that the node has given to this peer
    friend bool operator==(const Number&, const Number&) = default;
  };

  // Appends a packed value to `key`, with each number replaced by its index. Returns false if the
  // value has a call that is not awaited.
  bool abstract(std::string_view packed, std::string& key);

  // These turn a result of this step into that of the step `other`, which has the same key. They
  // return false if the origin of a number is uncertain, which does not depend on `other`.
  // `receiver` is that of a message that the step has sent; a state has none.
  bool rename(std::string_view packed, std::optional<NodeId> receiver, const CallNumbers& other,
              std::string& renamed) const;
  bool rename(Observation& observation, const CallNumbers& other) const;

  friend bool operator==(const CallNumbers&, const CallNumbers&) = default;

 private:
  std::optional<std::int64_t> counterpart(const Number& number, const CallNumbers& other) const;

  std::vector<Number> numbers_;
};

}  // namespace netsplit::script
