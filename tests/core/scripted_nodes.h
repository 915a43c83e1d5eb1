// Runs the tests of `netsplit test` against nodes that are functions, without starting a process.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/programs/maelstrom/shrink.h"
#include "core/programs/maelstrom/test_run.h"

namespace netsplit::maelstrom::scripted {

struct Request {
  std::int32_t node = 0;
  Time now_us = 0;
  std::string type;
  Value body;

  const Value& operator[](std::string_view field) const { return *body.find(field); }
  Value ok(Fields fields = {}) const { return maelstrom::body(type + "_ok", std::move(fields)); }
};

// Returns the body of the response, or nothing for silence. The node adds "in_reply_to" unless the
// body has that field.
using Handler = std::function<std::optional<Value>(const Request&)>;

inline Value error_with(std::int64_t code) { return body("error", {{"code", integer(code)}}); }

class Node final : public NodeProcess {
 public:
  Node(std::int32_t node, const Handler& handler) : node_(node), handler_(handler) {}

  NodeOutput run(Time now_us, std::string_view input) override {
    if (input.empty()) return {};
    const Value message = parse_value(input).value();
    const Request request{node_, now_us, type_of(*message.find("body")), *message.find("body")};
    std::optional<Value> response = handler_(request);
    if (request.type == "init" || request.type == "topology") response = request.ok();
    if (!response) return {};
    if (response->find("in_reply_to") == nullptr)
      add_field(*response, "in_reply_to", request["msg_id"]);
    NodeOutput output;
    output.out = json_text(object({{"src", *message.find("dest")},
                                   {"dest", *message.find("src")},
                                   {"body", *response}})) +
                 "\n";
    return output;
  }

 private:
  std::int32_t node_;
  const Handler& handler_;
};

class Host final : public NodeHost {
 public:
  explicit Host(Handler handler) : handler_(std::move(handler)) {}

  Result<std::unique_ptr<NodeProcess>> start(std::int32_t node, std::uint64_t) override {
    return std::unique_ptr<NodeProcess>(std::make_unique<Node>(node, handler_));
  }

 private:
  Handler handler_;
};

// The handler sees "init" and "topology" too, but the node answers them itself.
inline CheckedRun run_test(const TestOptions& options, std::uint64_t seed, Handler handler) {
  Host host(std::move(handler));
  CheckedRun run{run_plan(options, make_plan(options, seed), host), {}};
  run.results = results_of(run.journal, options);
  return run;
}

// "valid", "unknown", or the names of the anomalies, each followed by a space.
inline std::string outcome_of(const Results& results) {
  std::string names;
  for (const Anomaly& anomaly : results.anomalies) names += anomaly.name + " ";
  if (!names.empty()) return names;
  return results.validity == Validity::valid ? "valid" : "unknown";
}

}  // namespace netsplit::maelstrom::scripted
