// The kafka workload. A client is assigned keys, polls them, commits what it has polled, sends
// messages, and sometimes crashes. At the end every client polls all keys from the start.
#include <algorithm>

#include "core/programs/maelstrom/workload.h"

namespace netsplit::maelstrom {
namespace {

Value offsets_object(const std::map<std::string, std::int64_t>& offsets,
                     std::size_t keys_max = SIZE_MAX) {
  Value map = object({});
  for (auto at = offsets.begin(); at != offsets.end() && keys_max-- > 0; ++at)
    add_field(map, at->first, integer(at->second));
  return map;
}

// The highest offset of each key in a poll's response.
std::map<std::string, std::int64_t> highest_offsets(const Value& messages) {
  std::map<std::string, std::int64_t> highest;
  for (std::size_t i = 0; i + 1 < messages.items.size(); i += 2) {
    for (const Value& pair : messages.items[i + 1].items) {
      std::int64_t& offset = highest[messages.items[i].text];
      offset = std::max(offset, pair.items[0].integer);
    }
  }
  return highest;
}

class KafkaWorkload final : public Workload {
 public:
  explicit KafkaWorkload(const TestOptions& options) : keys_(options) {}

  Invocation generate(Rng& rng) override {
    if (rng.below(500) == 0) return {"crash", {}};
    if (rng.below(8) == 0) {
      std::map<std::int64_t, Value> keys;
      for (std::int64_t left = rng.between(1, 4); left > 0; --left) {
        const std::int64_t key = keys_.key_to_read(rng);
        keys[key] = text(std::to_string(key));
      }
      Value names = list({});
      for (const auto& [key, name] : keys) names.items.push_back(name);
      return {"assign", names};
    }
    if (rng.below(2) == 0) return poll(false);
    const auto [key, message] = keys_.next_write(rng);
    return {"send", list({list({keyword("send"), text(std::to_string(key)), integer(message)})})};
  }

  ClientStep begin(const Invocation& invocation, ClientState& client) override {
    if (invocation.function == "crash") {
      client = {};
      return {{}, Outcome::unknown, {}};
    }
    if (invocation.function == "poll") {
      // A node that returns short pages needs thousands of final polls, so these name few keys.
      const std::size_t keys_max = client.is_paging ? 16 : SIZE_MAX;
      return send_request(body("poll", {{"offsets", offsets_object(client.offsets, keys_max)}}));
    }
    if (invocation.function == "send") {
      const std::vector<Value>& call = invocation.value.items[0].items;
      return send_request(body("send", {{"key", call[1]}, {"msg", call[2]}}));
    }
    if (invocation.final) return assign(invocation, client);
    return send_request(body("list_committed_offsets", {{"keys", invocation.value}}));
  }

  ClientStep resume(const Invocation& invocation, const Value& response,
                    ClientState& client) override {
    if (invocation.function == "poll") return resume_poll(invocation, response, client);
    if (invocation.function == "assign") return assign(invocation, client);
    const Value* const offset = response.find("offset");
    Value result = invocation.value;
    std::vector<Value>& call = result.items[0].items;
    std::int64_t& highest = acknowledged_[call[1].text];
    highest = std::max(highest, offset->integer);
    call[2] = list({*offset, call[2]});
    return completed_with(std::move(result));
  }

  std::optional<Invocation> final_operation(const ClientState& client,
                                            std::int32_t count) const override {
    if (count == 0) return Invocation{"crash", {}, true};
    if (count > 1 || acknowledged_.empty())
      return client.offsets.empty() ? std::nullopt : std::optional(poll(true));
    Value keys = list({});
    for (const auto& [key, highest] : acknowledged_) keys.items.push_back(text(key));
    return Invocation{"assign", keys, true};
  }

 private:
  static Invocation poll(bool final) { return {"poll", list({list({keyword("poll")})}), final}; }

  // As in Maelstrom, a newly assigned key is polled from offset 0, whatever was committed.
  static ClientStep assign(const Invocation& invocation, ClientState& client) {
    std::map<std::string, std::int64_t> offsets;
    for (const Value& key : invocation.value.items) offsets[key.text] = client.offsets[key.text];
    client.offsets = std::move(offsets);
    return completed_with(invocation.value);
  }

  // A final poll drops the keys that it has read to their end.
  ClientStep resume_poll(const Invocation& invocation, const Value& response,
                         ClientState& client) const {
    const bool is_committed = type_of(response) != "poll_ok";
    if (!is_committed) client.polled = *response.find("msgs");
    const std::map<std::string, std::int64_t> highest = highest_offsets(client.polled);
    if (!is_committed && !highest.empty())
      return send_request(body("commit_offsets", {{"offsets", offsets_object(highest)}}));
    ClientStep step = completed_with(list({list({keyword("poll"), client.polled})}));
    for (const auto& [key, offset] : highest) {
      if (invocation.final && !client.offsets.contains(key)) continue;
      std::int64_t& next = client.offsets[key];
      step.made_progress = step.made_progress || offset >= next;
      next = std::max(next, offset + 1);
      if (invocation.final && offset >= acknowledged_.at(key)) client.offsets.erase(key);
    }
    client.is_paging = invocation.final && step.made_progress;
    return step;
  }

  KeyPool keys_;
  std::map<std::string, std::int64_t> acknowledged_;  // the highest offset of a send, by key
};

}  // namespace

std::unique_ptr<Workload> make_kafka_workload(const TestOptions& options) {
  return std::make_unique<KafkaWorkload>(options);
}

}  // namespace netsplit::maelstrom
