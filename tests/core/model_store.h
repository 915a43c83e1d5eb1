// A store for every workload of `netsplit test`. Its nodes share their memory and handle each
// request atomically, so it is correct unless it is given a defect.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tests/core/scripted_nodes.h"

namespace netsplit::maelstrom::scripted {

// The first five affect every fourth request that changes something.
enum class Defect : std::uint8_t {
  loses,        // acknowledges the update, and drops it
  invents,      // also applies an update that nobody requested
  duplicates,   // applies the update again a second later
  delays,       // acknowledges the update, and applies it a second later
  lies,         // applies the update, and reports a definite error
  reorders,     // returns lists in reverse order
  stays_local,  // each node has its own data
  forgets,      // loses all data when a node restarts
  misshapes,    // puts its results into a field of the wrong name
  none,
};

class ModelStore {
 public:
  ModelStore(std::string workload, Defect defect)
      : workload_(std::move(workload)), defect_(defect) {}

  std::optional<Value> operator()(const Request& request) {
    if (request.type == "init" && request.now_us > milliseconds(100) && defect_ == Defect::forgets)
      data_.clear();
    if (request.type == "init" || request.type == "topology") return std::nullopt;
    Data& data = data_[defect_ == Defect::stays_local ? request.node : 0];
    while (!postponed_.empty() && postponed_.begin()->first <= request.now_us)
      apply(data, postponed_.extract(postponed_.begin()).mapped());

    updates_.clear();
    Value response = execute(data, request);
    const Defect defect = !updates_.empty() && ++update_count_ % 4 == 0 ? defect_ : Defect::none;
    for (const Update& update : updates_) {
      if (defect == Defect::loses || defect == Defect::delays) data[update.key].pop_back();
      if (defect == Defect::invents) apply(data, {update.key, integer(1'000'000 + ++invented_)});
      if (defect == Defect::duplicates || defect == Defect::delays)
        postponed_.emplace(request.now_us + seconds(1), update);
    }
    if (request.type == "echo" && defect == Defect::loses) return std::nullopt;
    if (request.type == "echo" && defect == Defect::invents) response.items[3] = text("surprise");
    if (defect == Defect::lies) return error_with(11);
    if (defect_ == Defect::misshapes && response.items.size() > 2 && type_of(response) != "error")
      response.items[2] = text("result");
    return response;
  }

 private:
  // Every kind of object is the list of the values that were written to it.
  using Data = std::map<std::string, std::vector<Value>>;
  struct Update {
    std::string key;
    Value value;
  };

  static void apply(Data& data, const Update& update) { data[update.key].push_back(update.value); }
  void write(Data& data, const std::string& key, const Value& value) {
    apply(data, updates_.emplace_back(Update{key, value}));
  }
  Value in_order(std::vector<Value> values) const {
    if (defect_ == Defect::reorders) std::reverse(values.begin(), values.end());
    return list(std::move(values));
  }

  Value execute(Data& data, const Request& request) {
    if (workload_ == "lin-kv") return on_register(data, request);
    if (workload_ == "kafka") return on_log(data, request);
    if (request.type == "txn") return on_transaction(data, request);
    if (request.type == "read") return on_read(data[""], request);
    if (request.type == "generate") {
      write(data, "", {});
      return request.ok({{"id", integer(std::ssize(data[""]))}});
    }
    write(data, "", request.body.items[3]);  // the field after "type"
    return request.type == "echo" ? request.ok({{"echo", request["echo"]}}) : request.ok();
  }

  Value on_read(const std::vector<Value>& values, const Request& request) const {
    if (!workload_.ends_with("-counter"))
      return request.ok({{workload_ == "broadcast" ? "messages" : "value", in_order(values)}});
    std::int64_t sum = 0;
    for (const Value& delta : values) sum += delta.integer;
    return request.ok({{"value", integer(sum)}});
  }

  Value on_register(Data& data, const Request& request) {
    const std::string key = json_text(request["key"]);
    if (request.type != "write" && data[key].empty()) return error_with(20);
    if (request.type == "read") return request.ok({{"value", in_order(data[key]).items.back()}});
    if (request.type == "cas" && data[key].back().integer != request["from"].integer)
      return error_with(22);
    write(data, key, request[request.type == "cas" ? "to" : "value"]);
    return request.ok();
  }

  Value on_transaction(Data& data, const Request& request) {
    Value steps = request["txn"];
    for (Value& step : steps.items) {
      const std::string key = json_text(step.items[1]);
      if (step.items[0].text != "r") {
        write(data, key, step.items[2]);
      } else if (!data[key].empty()) {
        const Value all = in_order(data[key]);
        step.items[2] = workload_ == "txn-list-append" ? all : all.items.back();
      }
    }
    return request.ok({{"txn", steps}});
  }

  Value on_log(Data& data, const Request& request) {
    if (request.type == "send") {
      write(data, request["key"].text, request["msg"]);
      return request.ok({{"offset", integer(std::ssize(data[request["key"].text]) - 1)}});
    }
    Value by_key = object({});
    if (request.type == "list_committed_offsets") {
      for (const Value& key : request["keys"].items) {
        const std::vector<Value>& commits = data["committed " + key.text];
        if (!commits.empty()) add_field(by_key, key.text, commits.back());
      }
      return request.ok({{"offsets", by_key}});
    }
    const std::vector<Value>& offsets = request["offsets"].items;
    for (std::size_t i = 0; i < offsets.size(); i += 2) {
      const std::string& key = offsets[i].text;
      if (request.type != "poll") data["committed " + key] = {offsets[i + 1]};
      std::vector<Value> pairs;
      for (std::int64_t at = offsets[i + 1].integer; at < std::ssize(data[key]); ++at)
        pairs.push_back(list({integer(at), data[key][static_cast<std::size_t>(at)]}));
      add_field(by_key, key, in_order(std::move(pairs)));
    }
    return request.type == "poll" ? request.ok({{"msgs", by_key}}) : request.ok();
  }

  std::string workload_;
  Defect defect_;
  std::map<std::int32_t, Data> data_;  // by node
  std::vector<Update> updates_;        // of the current request
  std::multimap<Time, Update> postponed_;
  std::int64_t update_count_ = 0, invented_ = 0;
};

}  // namespace netsplit::maelstrom::scripted
