// The services that nodes may call (jepsen-io/maelstrom, doc/services.md): three key-value stores
// of different consistency, and a timestamp oracle.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/rng.h"
#include "core/programs/maelstrom/json.h"

namespace netsplit::maelstrom {

enum class Service : std::uint8_t { lin_kv, seq_kv, lww_kv, lin_tso };
inline constexpr std::array<std::string_view, 4> service_names{"lin-kv", "seq-kv", "lww-kv",
                                                               "lin-tso"};

// The name of one of the protocol's error codes, such as "key-does-not-exist". Empty if the code
// is not defined.
std::string_view error_name(std::int64_t code);
// Whether an error means that the operation did not take effect and never will.
bool is_definite_error(std::int64_t code);

class Services {
 public:
  explicit Services(Rng rng) : rng_(rng) {}

  // Returns the body of the response, without "in_reply_to".
  Value handle(Service service, std::int32_t caller, const Value& request);
  // The response that the latest state of seq-kv or lww-kv would give. Changes nothing.
  Value latest_response(Service service, const Value& request) const;

 private:
  struct Version {
    std::int64_t stamp = 0;
    Value value;
  };
  using Store = std::map<std::string, Version>;  // by the key's EDN

  Value handle_sequential(std::int32_t caller, const std::string& key, const Value& request);
  Value handle_eventual(const std::string& key, const Value& request);

  Rng rng_;
  Store linearizable_;
  std::map<std::string, std::vector<Version>> versions_;  // of seq-kv, by key, oldest first
  std::int64_t latest_state_ = 0;
  std::map<std::int32_t, std::int64_t> state_seen_by_;
  std::array<Store, 2> replicas_;  // of lww-kv
  std::array<std::vector<std::string>, 2> unmerged_keys_;
  std::array<std::int64_t, 2> replica_clocks_{};
  std::int64_t next_timestamp_ = 0;
};

}  // namespace netsplit::maelstrom
