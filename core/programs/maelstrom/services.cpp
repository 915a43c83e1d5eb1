#include "core/programs/maelstrom/services.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace netsplit::maelstrom {
namespace {

constexpr std::int64_t timeout_code = 0, not_supported_code = 10, crash_code = 13,
                       missing_key_code = 20, precondition_code = 22;

Value error_body(std::int64_t code, const std::string& explanation) {
  return body("error", {{"code", integer(code)}, {"text", text(explanation)}});
}

Value field_or_null(const Value& request, std::string_view name) {
  const Value* const field = request.find(name);
  return field != nullptr ? *field : Value{};
}

struct KeyEffect {
  Value response;
  std::optional<Value> new_value;
};

// A read, write or cas of a key that holds `current`, or is missing if that is null.
KeyEffect apply_to_key(const Value& request, const Value* current) {
  const std::string type = type_of(request);
  if (type == "write") return {body("write_ok"), field_or_null(request, "value")};
  const bool creates = type == "cas" && field_or_null(request, "create_if_not_exists").integer != 0;
  if (current == nullptr && !creates)
    return {error_body(missing_key_code, "key does not exist"), {}};
  if (type == "read") return {body("read_ok", {{"value", *current}}), {}};
  const Value expected = field_or_null(request, "from");
  if (current != nullptr && check::written(*current) != check::written(expected)) {
    return {error_body(precondition_code, "current value " + check::shown(*current) + " is not " +
                                              check::shown(expected)),
            {}};
  }
  return {body("cas_ok"), field_or_null(request, "to")};
}

}  // namespace

std::string_view error_name(std::int64_t code) {
  static const std::map<std::int64_t, std::string_view> names{{0, "timeout"},
                                                              {1, "node-not-found"},
                                                              {10, "not-supported"},
                                                              {11, "temporarily-unavailable"},
                                                              {12, "malformed-request"},
                                                              {13, "crash"},
                                                              {14, "abort"},
                                                              {20, "key-does-not-exist"},
                                                              {21, "key-already-exists"},
                                                              {22, "precondition-failed"},
                                                              {30, "txn-conflict"}};
  const auto found = names.find(code);
  return found != names.end() ? found->second : std::string_view();
}

bool is_definite_error(std::int64_t code) {
  return !error_name(code).empty() && code != timeout_code && code != crash_code;
}

Value Services::handle(Service service, std::int32_t caller, const Value& request) {
  const std::string type = type_of(request);
  if (service == Service::lin_tso) {
    if (type == "ts") return body("ts_ok", {{"ts", integer(next_timestamp_++)}});
    return error_body(not_supported_code, "expected a request of type ts");
  }
  if (type != "read" && type != "write" && type != "cas")
    return error_body(not_supported_code, "expected a request of type read, write or cas");
  const std::string key = check::written(field_or_null(request, "key"));
  if (service == Service::seq_kv) return handle_sequential(caller, key, request);
  if (service == Service::lww_kv) return handle_eventual(key, request);
  const auto stored = linearizable_.find(key);
  KeyEffect effect =
      apply_to_key(request, stored != linearizable_.end() ? &stored->second.value : nullptr);
  if (effect.new_value) linearizable_[key].value = std::move(*effect.new_value);
  return effect.response;
}

Value Services::latest_response(Service service, const Value& request) const {
  const std::string key = check::written(field_or_null(request, "key"));
  const Version* latest = nullptr;
  if (service == Service::seq_kv) {
    const auto found = versions_.find(key);
    if (found != versions_.end() && !found->second.empty()) latest = &found->second.back();
  } else {
    for (const Store& replica : replicas_) {
      const auto found = replica.find(key);
      if (found != replica.end() && (latest == nullptr || found->second.stamp > latest->stamp))
        latest = &found->second;
    }
  }
  return apply_to_key(request, latest != nullptr ? &latest->value : nullptr).response;
}

// A request runs on a random recent state that is not older than the last one its caller saw. If
// the request would change that state, it runs on the latest state instead.
Value Services::handle_sequential(std::int32_t caller, const std::string& key,
                                  const Value& request) {
  constexpr std::int64_t states_kept = 32;
  std::vector<Version>& versions = versions_[key];
  const auto value_in = [&](std::int64_t state) -> const Value* {
    const auto found = std::find_if(versions.rbegin(), versions.rend(),
                                    [&](const Version& version) { return version.stamp <= state; });
    return found != versions.rend() ? &found->value : nullptr;
  };
  std::int64_t& seen = state_seen_by_[caller];
  seen = rng_.between(std::max(seen, latest_state_ - states_kept + 1), latest_state_);
  const Value* const past = value_in(seen);
  KeyEffect effect = apply_to_key(request, past);
  if (!effect.new_value ||
      (past != nullptr && check::written(*past) == check::written(*effect.new_value)))
    return effect.response;
  effect = apply_to_key(request, value_in(latest_state_));
  seen = ++latest_state_;
  if (effect.new_value) versions.push_back({seen, std::move(*effect.new_value)});
  if (std::ssize(versions) > states_kept) versions.erase(versions.begin());
  return effect.response;
}

// Before each request one random replica may merge the other's writes, and a random one responds.
Value Services::handle_eventual(const std::string& key, const Value& request) {
  const std::uint32_t source = rng_.below(2);
  if (const std::uint32_t target = rng_.below(2); target != source) {
    for (const std::string& written_key : std::exchange(unmerged_keys_[source], {})) {
      const Version& theirs = replicas_[source][written_key];
      Version& ours = replicas_[target][written_key];
      if (ours.stamp < theirs.stamp) ours = theirs;
    }
    replica_clocks_[target] = std::max(replica_clocks_[target], replica_clocks_[source]);
  }
  const std::uint32_t replica = rng_.below(2);
  Store& store = replicas_[replica];
  const auto stored = store.find(key);
  KeyEffect effect = apply_to_key(request, stored != store.end() ? &stored->second.value : nullptr);
  if (effect.new_value) {
    // The replica's number breaks ties between Lamport timestamps.
    store[key] = {2 * ++replica_clocks_[replica] + replica, std::move(*effect.new_value)};
    unmerged_keys_[replica].push_back(key);
  }
  return effect.response;
}

}  // namespace netsplit::maelstrom
