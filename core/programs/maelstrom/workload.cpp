// Every workload except kafka. In these, an operation is one request and one response.
#include "core/programs/maelstrom/workload.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "core/base/lists.h"

namespace netsplit::maelstrom {
namespace {

class EchoWorkload final : public Workload {
 public:
  Invocation generate(Rng& rng) override {
    return {"echo", text("Please echo " + std::to_string(rng.below(128)))};
  }
  ClientStep begin(const Invocation& invocation, ClientState&) override {
    return send_request(body("echo", {{"echo", invocation.value}}));
  }
  ClientStep resume(const Invocation&, const Value& response, ClientState&) override {
    return completed_with(*response.find("echo"));
  }
};

class UniqueIdsWorkload final : public Workload {
 public:
  Invocation generate(Rng&) override { return {"generate", {}}; }
  ClientStep begin(const Invocation&, ClientState&) override {
    return send_request(body("generate"));
  }
  ClientStep resume(const Invocation&, const Value& response, ClientState&) override {
    return completed_with(*response.find("id"));
  }
};

// Sets and counters: updates, reads of the whole state, and a final read by every client.
class ConvergentWorkload final : public Workload {
 public:
  struct Shape {
    const char* update;    // the type of the request
    const char* argument;  // the request's field
    const char* state;     // the field of a read's response
    bool is_set;
    std::int64_t delta_min;  // of a counter
  };
  explicit ConvergentWorkload(Shape shape) : shape_(shape) {}

  Invocation generate(Rng& rng) override {
    for (;;) {
      if (rng.below(2) == 0) return {"read", {}};
      const std::int64_t argument = shape_.is_set ? next_element_++ : rng.between(-5, 4);
      if (argument >= shape_.delta_min) return {shape_.update, integer(argument)};
    }
  }
  ClientStep begin(const Invocation& invocation, ClientState&) override {
    if (invocation.function == "read") return send_request(body("read"));
    return send_request(body(shape_.update, {{shape_.argument, invocation.value}}));
  }
  ClientStep resume(const Invocation& invocation, const Value& response, ClientState&) override {
    if (invocation.function != "read") return completed_with(invocation.value);
    const Value& state = *response.find(shape_.state);
    return completed_with(state.kind == Value::Kind::nil ? list({}) : state);
  }
  std::optional<Invocation> final_operation(const ClientState&, std::int32_t count) const override {
    return count == 0 ? std::optional(Invocation{"read", {}, true}) : std::nullopt;
  }

 private:
  Shape shape_;
  std::int64_t next_element_ = 0;
};

// Values are [key value]. As in Maelstrom, a key stays in use, so that it outlives changes of
// leader. Each unknown outcome makes its history harder to check, so after several of them the
// writes move to a new key. That tends to happen during an outage, which is just when data gets
// lost, so every second read goes back to an old key.
class RegisterWorkload final : public Workload {
 public:
  explicit RegisterWorkload(const TestOptions& options)
      : keys_(std::max<std::int64_t>(1, options.concurrency / (2 * std::ssize(options.nodes)))) {}

  Invocation generate(Rng& rng) override {
    const Value key = integer(rng.between(0, keys_ - 1));
    const Value first = integer(rng.below(5));
    const Value second = integer(rng.below(5));
    const std::uint32_t choice = rng.below(6);
    if (choice < 3) return {"read", list({key, {}})};
    if (choice == 3) return {"write", list({key, first})};
    return {"cas", list({key, list({first, second})})};
  }
  Invocation adapted(Invocation planned) override {
    std::int64_t& key = planned.value.items[0].integer;
    while (is_retired(key)) key += keys_;
    if (planned.function != "read" || ++read_count_ % 2 == 0) return planned;
    std::vector<std::int64_t> old_keys;
    std::copy_if(written_keys_.begin(), written_keys_.end(), std::back_inserter(old_keys),
                 [&](std::int64_t written) { return is_retired(written); });
    if (!old_keys.empty()) key = old_keys[read_count_ / 2 % old_keys.size()];
    return planned;
  }
  void note_outcome(const Invocation& invocation, Outcome outcome) override {
    const std::int64_t key = invocation.value.items[0].integer;
    if (outcome == Outcome::unknown) ++unknown_outcomes_[key];
    if (outcome == Outcome::ok && invocation.function == "write") written_keys_.insert(key);
  }
  ClientStep begin(const Invocation& invocation, ClientState&) override {
    Value request = body(invocation.function, {{"key", invocation.value.items[0]}});
    const Value& argument = invocation.value.items[1];
    if (invocation.function == "write") add_field(request, "value", argument);
    if (invocation.function == "cas") {
      add_field(request, "from", argument.items[0]);
      add_field(request, "to", argument.items[1]);
    }
    return send_request(std::move(request));
  }
  ClientStep resume(const Invocation& invocation, const Value& response, ClientState&) override {
    if (invocation.function != "read") return completed_with(invocation.value);
    return completed_with(list({invocation.value.items[0], *response.find("value")}));
  }

 private:
  bool is_retired(std::int64_t key) const {
    constexpr std::int32_t unknown_outcomes_max = 14;
    const auto count = unknown_outcomes_.find(key);
    return count != unknown_outcomes_.end() && count->second >= unknown_outcomes_max;
  }

  std::int64_t keys_;  // written at a time
  std::size_t read_count_ = 0;
  std::set<std::int64_t> written_keys_;
  std::map<std::int64_t, std::int32_t> unknown_outcomes_;  // by key
};

class TransactionWorkload final : public Workload {
 public:
  TransactionWorkload(const TestOptions& options, const char* write)
      : keys_(options), length_max_(options.max_txn_length), write_(write) {}

  Invocation generate(Rng& rng) override {
    std::vector<Value> steps;
    for (std::int64_t left = rng.between(1, length_max_); left > 0; --left) {
      if (rng.below(2) == 0) {
        steps.push_back(list({keyword("r"), integer(keys_.key_to_read(rng)), {}}));
      } else {
        const auto [key, value] = keys_.next_write(rng);
        steps.push_back(list({keyword(write_), integer(key), integer(value)}));
      }
    }
    return {"txn", list(std::move(steps))};
  }
  ClientStep begin(const Invocation& invocation, ClientState&) override {
    return send_request(body("txn", {{"txn", invocation.value}}));
  }
  ClientStep resume(const Invocation& invocation, const Value& response, ClientState&) override {
    const std::vector<Value>& steps = response.find("txn")->items;
    Value result = invocation.value;
    for (std::size_t i = 0; i < steps.size(); ++i) result.items[i].items[2] = steps[i].items[2];
    return completed_with(std::move(result));
  }

 private:
  KeyPool keys_;
  std::int64_t length_max_;
  const char* write_;
};

template <class Kind, class... Arguments>
std::unique_ptr<Workload> new_workload(const Arguments&... arguments) {
  return std::make_unique<Kind>(arguments...);
}

std::unique_ptr<Workload> convergent(ConvergentWorkload::Shape shape) {
  return new_workload<ConvergentWorkload>(shape);
}

}  // namespace

const std::vector<WorkloadInfo>& workloads() {
  using Options = const TestOptions&;
  static const std::vector<WorkloadInfo> all{
      {"broadcast", "broadcast",
       [](Options) {
         return convergent({"broadcast", "message", "messages", true, 0});
       }},
      {"echo", "echo", [](Options) { return new_workload<EchoWorkload>(); }},
      {"g-counter", "counter",
       [](Options) {
         return convergent({"add", "delta", "value", false, 0});
       }},
      {"g-set", "set-full",
       [](Options) {
         return convergent({"add", "element", "value", true, 0});
       }},
      {"kafka", "log", make_kafka_workload},
      {"lin-kv", "key-value",
       [](Options options) { return new_workload<RegisterWorkload>(options); }},
      {"pn-counter", "counter",
       [](Options) {
         return convergent({"add", "delta", "value", false, -5});
       }},
      {"txn-list-append", "list-append",
       [](Options options) { return new_workload<TransactionWorkload>(options, "append"); }},
      {"txn-rw-register", "rw-register",
       [](Options options) { return new_workload<TransactionWorkload>(options, "w"); }},
      {"unique-ids", "unique-ids", [](Options) { return new_workload<UniqueIdsWorkload>(); }},
  };
  return all;
}

const WorkloadInfo& workload_info(const TestOptions& options) {
  const WorkloadInfo* found = find_named(workloads(), options.workload);
  NETSPLIT_ASSERT(found != nullptr);
  return *found;
}

std::unique_ptr<Workload> make_workload(const TestOptions& options) {
  return workload_info(options).make(options);
}

KeyPool::KeyPool(const TestOptions& options) : writes_max_(options.max_writes_per_key) {
  while (next_key_ < options.key_count) slots_.push_back({next_key_++, 0});
}

KeyPool::Slot& KeyPool::pick(Rng& rng) {
  std::size_t position = 0;
  while (rng.below(2) == 0) ++position;
  return slots_[position % slots_.size()];
}

std::pair<std::int64_t, std::int64_t> KeyPool::next_write(Rng& rng) {
  Slot& slot = pick(rng);
  if (slot.writes == writes_max_) slot = {next_key_++, 0};
  return {slot.key, ++slot.writes};
}

}  // namespace netsplit::maelstrom
