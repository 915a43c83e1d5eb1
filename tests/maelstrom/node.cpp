// A node for every workload, for the tests of `netsplit test`.   node WORKLOAD [VARIANT]
//
//   broadcast no-retry    sends each value once, so a partition loses it
//   broadcast batched     collects values and sends them through the first node
//   g-counter stale       reads seq-kv without first forcing a recent state
//   lin-kv SERVICE        forwards to this service instead of lin-kv
//   unique-ids counter    omits the node's name from its ids
//   unique-ids random     makes ids from everything that usually differs between runs
#include <poll.h>
#include <sys/random.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <map>
#include <memory>
#include <thread>

#include "core/programs/maelstrom/json.h"

namespace {

using namespace netsplit::maelstrom;
using Clock = std::chrono::steady_clock;
using Callback = std::function<void(const Value&)>;

const Value& at(const Value& map, std::string_view key) {
  static const Value missing;
  const Value* const field = map.find(key);
  return field != nullptr ? *field : missing;
}

class TestNode {
 public:
  TestNode(std::string workload, std::string variant)
      : workload_(std::move(workload)), variant_(std::move(variant)) {}

  void run() {
    const std::chrono::milliseconds period(variant_ == "batched" ? 200 : 500);
    std::string input;
    char buffer[1 << 16];
    for (Clock::time_point tick = Clock::now() + period;;) {
      std::fflush(stdout);
      pollfd in{STDIN_FILENO, POLLIN, 0};
      const auto left = std::chrono::ceil<std::chrono::milliseconds>(tick - Clock::now()).count();
      if (left <= 0 || ::poll(&in, 1, static_cast<int>(left)) == 0) {
        tick = Clock::now() + period;
        resend();
        continue;
      }
      const ssize_t count = ::read(STDIN_FILENO, buffer, sizeof buffer);
      if (count <= 0) return;
      input.append(buffer, static_cast<std::size_t>(count));
      for (std::size_t end = 0; (end = input.find('\n')) != input.npos; input.erase(0, end + 1))
        receive(parse_value(std::string_view(input).substr(0, end)).value());
    }
  }

 private:
  void send(const std::string& to, const Value& content) {
    std::puts(
        json_text(object({{"src", text(id_)}, {"dest", text(to)}, {"body", content}})).c_str());
  }
  void call(const std::string& to, Value content, Callback then) {
    add_field(content, "msg_id", integer(++message_id_));
    callbacks_[message_id_] = std::move(then);
    send(to, content);
  }

  void receive(const Value& message) {
    const Value& request = at(message, "body");
    if (const auto callback = callbacks_.extract(at(request, "in_reply_to").integer))
      return callback.mapped()(request);
    if (request.find("in_reply_to") != nullptr) return;  // a duplicate
    const std::string from = at(message, "src").text, type = type_of(request);
    const Callback respond = [this, from, id = at(request, "msg_id")](Value response) {
      add_field(response, "in_reply_to", id);
      send(from, response);
    };
    const auto ok = [=](Fields fields = {}) { respond(body(type + "_ok", std::move(fields))); };
    if (type == "init") {
      id_ = at(request, "node_id").text;
      for (const Value& node : at(request, "node_ids").items) nodes_.push_back(node.text);
      std::fprintf(stderr, "%s is ready\n", id_.c_str());
      return ok();
    }
    if (type == "topology") return ok();
    if (type == "echo") return ok({{"echo", at(request, "echo")}});
    if (type == "generate") return ok({{"id", text(new_id())}});
    if (type == "gossip") {
      for (const Value& update : at(request, "updates").items) learn(update, from);
      return ok();
    }
    if (workload_ == "broadcast" || workload_ == "g-set") return serve_set(request, ok);
    if (workload_.ends_with("counter")) return serve_counter(request, ok);
    if (workload_ == "kafka") return serve_log(request, ok);
    if (workload_ == "txn-rw-register") return ok({{"txn", run_on_registers(at(request, "txn"))}});
    if (workload_ == "txn-list-append") return run_on_lists(at(request, "txn"), ok);
    forward(request, respond);
  }

  std::string new_id() {
    const std::string count = std::to_string(++id_count_);
    if (variant_ != "random") return variant_ == "counter" ? count : id_ + "-" + count;
    std::uint64_t random = 0;
    std::thread([&] { random = ::getentropy(&random, sizeof random) == 0 ? random : 0; }).join();
    const std::chrono::nanoseconds wall = std::chrono::system_clock::now().time_since_epoch();
    return std::to_string(random) + "-" + std::to_string(::getpid()) + "-" +
           std::to_string(wall.count());
  }

  // Replication: an update is sent to each peer until the peer acknowledges it.
  void learn(const Value& update, const std::string& from) {
    if (!updates_.emplace(json_text(update), update).second) return;
    if (workload_ == "txn-rw-register") install(update);
    const bool is_own = from == id_, is_batched = variant_ == "batched";
    for (const std::string& peer : nodes_) {
      const bool is_target = is_batched ? id_ == nodes_[0] || peer == nodes_[0] : is_own;
      if (!is_target || peer == id_ || peer == from) continue;
      if (variant_ != "no-retry") unacknowledged_[peer][json_text(update)] = Clock::now();
      if (!is_batched) gossip(peer, list({update}));
    }
  }
  void gossip(const std::string& peer, const Value& updates) {
    call(peer, body("gossip", {{"updates", updates}}), [this, peer, updates](const Value&) {
      for (const Value& update : updates.items) unacknowledged_[peer].erase(json_text(update));
    });
  }
  void resend() {
    const auto overdue = Clock::now() - std::chrono::milliseconds(variant_ == "batched" ? 0 : 400);
    for (const auto& [peer, sent] : unacknowledged_) {
      Value updates = list({});
      for (const auto& [key, time] : sent) {
        if (time <= overdue) updates.items.push_back(updates_[key]);
      }
      if (!updates.items.empty()) gossip(peer, updates);
    }
  }

  using Reply = std::function<void(Fields)>;

  void serve_set(const Value& request, const Reply& ok) {
    const bool is_broadcast = workload_ == "broadcast";
    if (type_of(request) != "read") {
      const Value& element = at(request, is_broadcast ? "message" : "element");
      std::fprintf(stderr, "adding %s\n", json_text(element).c_str());
      learn(element, id_);
      return ok({});
    }
    Value all = list({});
    for (const auto& [key, update] : updates_) all.items.push_back(update);
    ok({{is_broadcast ? "messages" : "value", all}});
  }

  // An update is [Lamport time, node, transaction], and the latest write of a key wins.
  void install(const Value& update) {
    const std::pair stamp{update.items[0].integer, update.items[1].text};
    lamport_ = std::max(lamport_, stamp.first);
    for (const Value& step : update.items[2].items) {
      auto& [written_at, value] = registers_[step.items[1].integer];
      if (step.items[0].text == "w" && stamp >= written_at)
        written_at = stamp, value = step.items[2];
    }
  }
  Value run_on_registers(Value transaction) {
    std::map<std::int64_t, Value> written;
    for (Value& step : transaction.items) {
      const std::int64_t key = step.items[1].integer;
      if (step.items[0].text == "w") written[key] = step.items[2];
      step.items[2] = written.contains(key) ? written[key] : registers_[key].second;
    }
    if (!written.empty()) learn(list({integer(++lamport_), text(id_), transaction}), id_);
    return transaction;
  }

  // Replaces a value in a service by compare-and-set, and retries after a conflict.
  void update(const std::string& service, const std::string& key,
              const std::function<Value(const Value&)>& change, const Callback& then) {
    call(service, body("read", {{"key", text(key)}}), [=, this](const Value& response) {
      const Value old = at(response, "value");
      Value yes = integer(1);
      yes.kind = Value::Kind::boolean;
      const Fields swap{
          {"key", text(key)}, {"from", old}, {"to", change(old)}, {"create_if_not_exists", yes}};
      call(service, body("cas", swap), [=, this](const Value& result) {
        type_of(result) == "cas_ok" ? then(old) : update(service, key, change, then);
      });
    });
  }

  void serve_counter(const Value& request, const Reply& ok) {
    if (type_of(request) == "add") {
      const std::int64_t delta = at(request, "delta").integer;
      return update(
          "seq-kv", "sum", [=](const Value& sum) { return integer(sum.integer + delta); },
          [=](const Value&) { ok({}); });
    }
    const Callback read = [=, this](const Value&) {
      call("seq-kv", body("read", {{"key", text("sum")}}), [=](const Value& response) {
        ok({{"value", integer(at(response, "value").integer)}});
      });
    };
    if (variant_ == "stale") return read({});
    call("seq-kv", body("write", {{"key", text(id_)}, {"value", integer(++id_count_)}}), read);
  }

  void serve_log(const Value& request, const Reply& ok) {
    const std::string type = type_of(request);
    if (type == "poll") return poll_keys(at(request, "offsets"), ok);
    if (type != "send") return ok({{"offsets", object({})}});
    const auto append = [message = at(request, "msg")](const Value& old) {
      Value log = list(old.items);
      log.items.push_back(message);
      return log;
    };
    update("lin-kv", at(request, "key").text, append, [=](const Value& old) {
      ok({{"offset", integer(std::ssize(old.items))}});
    });
  }
  void poll_keys(const Value& offsets, const Reply& ok) {
    if (offsets.items.empty()) return ok({{"msgs", object({})}});
    const auto found = std::make_shared<Value>(object({}));
    for (std::size_t i = 0; i < offsets.items.size(); i += 2) {
      const Value key = offsets.items[i];
      const auto first = static_cast<std::size_t>(offsets.items[i + 1].integer);
      const std::size_t total = offsets.items.size();
      call("lin-kv", body("read", {{"key", key}}), [=](const Value& response) {
        const std::vector<Value>& log = at(response, "value").items;
        Value pairs = list({});
        for (std::size_t offset = first; offset < log.size(); ++offset)
          pairs.items.push_back(list({integer(static_cast<std::int64_t>(offset)), log[offset]}));
        add_field(*found, key.text, pairs);
        if (found->items.size() == total) ok({{"msgs", *found}});
      });
    }
  }

  // The database is one list of appends.
  void run_on_lists(const Value& transaction, const Reply& ok) {
    const auto execute = [](const Value& old, Value& steps) {
      Value appends = list(old.items);
      for (Value& step : steps.items) {
        if (step.items[0].text == "append") {
          appends.items.push_back(step);
          continue;
        }
        step.items[2] = list({});
        for (const Value& append : appends.items) {
          if (append.items[1].integer == step.items[1].integer)
            step.items[2].items.push_back(append.items[2]);
        }
      }
      return appends;
    };
    const auto result = std::make_shared<Value>();
    update(
        "lin-kv", "appends", [=](const Value& old) { return execute(old, *result = transaction); },
        [=](const Value&) {
          ok({{"txn", *result}});
        });
  }

  void forward(const Value& request, const Callback& respond) {
    const auto without = [](const Value& map, std::string_view key) {
      Value rest = object({});
      for (std::size_t i = 0; i < map.items.size(); i += 2) {
        if (map.items[i].text != key) add_field(rest, map.items[i].text, map.items[i + 1]);
      }
      return rest;
    };
    call(variant_.empty() ? "lin-kv" : variant_, without(request, "msg_id"),
         [=](const Value& response) { respond(without(response, "in_reply_to")); });
  }

  std::string workload_, variant_, id_;
  std::vector<std::string> nodes_;
  std::int64_t message_id_ = 0, id_count_ = 0, lamport_ = 0;
  std::map<std::int64_t, Callback> callbacks_;
  std::map<std::string, Value> updates_;                                            // by their JSON
  std::map<std::string, std::map<std::string, Clock::time_point>> unacknowledged_;  // by peer
  std::map<std::int64_t, std::pair<std::pair<std::int64_t, std::string>, Value>> registers_;
};

}  // namespace

int main(int count, char** words) {
  TestNode(count > 1 ? words[1] : "", count > 2 ? words[2] : "").run();
}
