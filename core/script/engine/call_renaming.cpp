#include "core/script/engine/call_renaming.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/call_fields.h"
#include "core/base/encode.h"
#include "core/base/packed.h"

namespace netsplit::script {
namespace {

// Copies a packed value, and replaces its call numbers. It searches for the hidden names instead of
// parsing the value: no string of the script contains them, and a snapshot encodes text otherwise.
template <class Replace>
class NumberRewriter {
 public:
  NumberRewriter(std::string_view packed, Replace replace) : packed_(packed), replace_(replace) {}

  bool append_to(std::string& bytes) {
    writer_.bytes = std::move(bytes);
    bool ok = true;
    // The # is the third byte of a hidden name, after its length and the underscore.
    for (std::size_t at = 2; ok && (at = packed_.find('#', at)) != std::string_view::npos; ++at) {
      if (packed_[at - 1] != '_') continue;
      reader_ = ByteReader(packed_.substr(at - 2));
      const std::string_view name = reader_.text();
      if (name == call_fields::call || name == call_fields::numbers) {
        ok = name == call_fields::call ? rewrite_call() : rewrite_counters();
        at = position();
      } else {
        ok = name != call_fields::route && name != call_fields::callee;
      }
    }
    bytes = std::move(writer_.bytes);
    bytes += packed_.substr(copied_);
    return ok;
  }

 private:
  std::size_t position() const {
    return packed_.size() - static_cast<std::size_t>(reader_.remaining());
  }
  bool reads(PackedKind kind) { return reader_.integer() == static_cast<std::uint64_t>(kind); }
  NodeId read_node() { return NodeId{static_cast<std::int32_t>(unzigzag(reader_.integer()))}; }

  bool read_number(CallNumbers::Number& number) {
    if (!reads(PackedKind::integer)) return false;
    writer_.bytes += packed_.substr(copied_, position() - copied_);
    number.value = unzigzag(reader_.integer());
    copied_ = position();
    return reader_.ok() && number.value >= 0 && number.value <= INT32_MAX;
  }

  bool write_number(std::optional<std::int64_t> value) {
    if (value) writer_.integer(zigzag(*value));
    return value.has_value();
  }

  // Hidden fields are sorted by name, so the callee or the route follows the number.
  bool rewrite_call() {
    CallNumbers::Number number;
    if (!read_number(number)) return false;
    const std::string_view next = reader_.text();
    if (next == call_fields::slot) return number.value == 0 && write_number(0);  // a sleep
    number.is_own = next == call_fields::callee;
    const bool has_peer = number.is_own || (next == call_fields::route && reads(PackedKind::list) &&
                                            reader_.integer() == 2);
    if (!has_peer || !reads(PackedKind::node)) return false;
    number.peer = read_node();
    return write_number(replace_(number));
  }

  bool rewrite_counters() {
    if (!reads(PackedKind::map)) return false;
    for (std::uint64_t left = reader_.integer(); left > 0; --left) {
      if (!reads(PackedKind::node)) return false;
      CallNumbers::Number number{.is_own = true, .peer = read_node(), .is_counter = true};
      if (!read_number(number) || !write_number(replace_(number))) return false;
    }
    return true;
  }

  std::string_view packed_;
  Replace replace_;
  ByteReader reader_{std::string_view()};
  ByteWriter writer_;
  std::size_t copied_ = 0;
};

}  // namespace

bool CallNumbers::abstract(std::string_view packed, std::string& key) {
  const auto index_of = [&](const Number& number) -> std::int64_t {
    numbers_.reserve(8);
    auto same = std::find_if(numbers_.begin(), numbers_.end(), [&](const Number& known) {
      return known.is_own == number.is_own && known.peer == number.peer &&
             known.value == number.value;
    });
    if (same == numbers_.end()) same = numbers_.insert(same, number);
    if (number.is_counter) same->is_counter = true;
    return same - numbers_.begin();
  };
  return NumberRewriter(packed, index_of).append_to(key);
}

std::optional<std::int64_t> CallNumbers::counterpart(const Number& number,
                                                     const CallNumbers& other) const {
  if (other.numbers_.size() != numbers_.size()) return std::nullopt;
  std::optional<std::int64_t> copied;
  std::int64_t counter = 0;
  std::int64_t other_counter = 0;
  for (std::size_t i = 0; i < numbers_.size(); ++i) {
    const Number& known = numbers_[i];
    if (known.is_own != number.is_own || known.peer != number.peer) continue;
    if (known.value == number.value) copied = other.numbers_[i].value;
    if (!known.is_counter) continue;
    counter = known.value;
    other_counter = other.numbers_[i].value;
  }
  if (!number.is_own || number.value <= counter) return copied;
  // Only a tampered response can have a number that is yet to be given.
  if (copied || number.value > INT32_MAX) return std::nullopt;
  return other_counter + (number.value - counter);
}

bool CallNumbers::rename(std::string_view packed, std::optional<NodeId> receiver,
                         const CallNumbers& other, std::string& renamed) const {
  const auto replace = [&](const Number& number) {
    // The rewriter reads a message as its receiver would.
    return counterpart(receiver ? Number{!number.is_own, *receiver, number.value} : number, other);
  };
  renamed.clear();
  renamed.reserve(packed.size());
  return NumberRewriter(packed, replace).append_to(renamed);
}

bool CallNumbers::rename(Observation& observation, const CallNumbers& other) const {
  using Kind = Observation::Kind;
  constexpr std::array of_calls{Kind::call_sent,      Kind::request_handled,
                                Kind::response_sent,  Kind::late_response,
                                Kind::call_succeeded, Kind::call_refused,
                                Kind::call_timed_out, Kind::default_timeout_used};
  if (std::find(of_calls.begin(), of_calls.end(), observation.kind) == of_calls.end()) return true;
  const bool is_own =
      observation.kind != Kind::request_handled && observation.kind != Kind::response_sent;
  const auto number = counterpart({is_own, observation.peer, observation.number}, other);
  if (number) observation.number = *number;
  return number.has_value();
}

}  // namespace netsplit::script
