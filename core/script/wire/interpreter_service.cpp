#include "core/script/wire/interpreter_service.h"

#include <optional>
#include <utility>

#include "core/script/wire/wire.h"

namespace netsplit::script {
namespace {

// For one call, during which parameters and the count of nodes stay as they are.
class RemoteSurroundings final : public Surroundings {
  using S = Surroundings;

  template <auto method, class... Arguments>
  auto ask(const Arguments&... arguments) {
    using Returned = std::decay_t<decltype((this->*method)(arguments...))>;
    constexpr std::size_t number = wire::Callbacks::number<method>();
    const std::string answer = engine_(wire::bytes(number, arguments...));
    if constexpr (!std::is_void_v<Returned>) {
      ByteReader in(answer);
      return wire::take<Returned>(in);
    }
  }

 public:
  explicit RemoteSurroundings(const Channel& engine) : engine_(engine) {}

  std::string name(NodeId id) override { return ask<&S::name>(id); }
  std::int32_t node_count() override {
    if (node_count_ == 0) node_count_ = ask<&S::node_count>();
    return node_count_;
  }
  NodeId first_of(std::int32_t role) override { return ask<&S::first_of>(role); }
  std::vector<NodeId> nodes_of(std::int32_t role) override { return ask<&S::nodes_of>(role); }
  const Parameters& params() override {
    if (!parameters_) parameters_ = ask<&S::params>();
    return *parameters_;
  }

  NodeId self() override { return ask<&S::self>(); }
  void send(NodeId to, Event message) override { ask<&S::send>(to, message); }
  void set_timer(Event timer, Time low_us, Time high_us) override {
    ask<&S::set_timer>(timer, low_us, high_us);
  }
  void cancel_timer(Event timer) override { ask<&S::cancel_timer>(timer); }
  std::uint32_t choose(std::uint32_t n) override { return ask<&S::choose>(n); }
  bool chance(std::int64_t ppm) override { return ask<&S::chance>(ppm); }
  void work(Time duration_us) override { ask<&S::work>(duration_us); }
  void sync() override { ask<&S::sync>(); }
  Time monotonic() override { return ask<&S::monotonic>(); }
  Time wall_clock() override { return ask<&S::wall_clock>(); }
  std::uint32_t invoke(const Operation& operation) override { return ask<&S::invoke>(operation); }
  void complete(std::uint32_t number, Outcome outcome, std::int64_t result) override {
    ask<&S::complete>(number, outcome, result);
  }
  void took_effect(NodeId client, std::int64_t key) override { ask<&S::took_effect>(client, key); }
  void establish(const Fact& fact) override { ask<&S::establish>(fact); }
  void print(const std::string& line) override { ask<&S::print>(line); }
  void warn(const Fault& warning) override { ask<&S::warn>(warning); }
  void refute_warning(const std::string& text) override { ask<&S::refute_warning>(text); }
  void observe(const Observation& observation) override { ask<&S::observe>(observation); }

  const Node& state(NodeId id) override { return state_ = ask<&S::state>(id); }
  Condition condition(NodeId id) override { return ask<&S::condition>(id); }
  std::optional<std::string> reference_outcome(const std::string& key) override {
    return ask<&S::reference_outcome>(key);
  }
  bool is_model_state() override { return ask<&S::is_model_state>(); }
  Time now_us() override { return ask<&S::now_us>(); }
  std::vector<OperationRecord> history() override { return ask<&S::history>(); }
  std::vector<EstablishedFact> facts(const std::string& name) override {
    return ask<&S::facts>(name);
  }
  std::vector<EstablishedFact> contradiction(const std::string& name) override {
    return ask<&S::contradiction>(name);
  }
  std::vector<MessageInFlight> messages() override { return ask<&S::messages>(); }
  std::optional<std::vector<RecentStep>> recent_steps() override { return ask<&S::recent_steps>(); }

 private:
  const Channel& engine_;
  std::int32_t node_count_ = 0;
  std::optional<Parameters> parameters_;
  Node state_;
};

std::string handled(Interpreter& script, const Channel& engine, ByteReader& in) {
  auto node = wire::take<Node>(in);
  Happening happening;
  wire::get(in, happening.kind);
  wire::get(in, happening.from);
  const bool has_content = wire::take<bool>(in);
  const auto content = wire::take<Event>(in);
  if (has_content) happening.content = &content;
  const std::optional<Fault> fault = script.handle(RemoteSurroundings(engine), node, happening);
  return wire::bytes(true, node, fault);
}

}  // namespace

std::string InterpreterService::answer(std::string_view call) {
  using wire::bytes, wire::Call, wire::take;
  ByteReader in(call);
  const auto what = take<Call>(in);
  const auto number = take<std::int64_t>(in);
  if (what == Call::read) {
    Interpreter::OrFault read = Interpreter::read(in.text());
    if (const Fault* fault = std::get_if<Fault>(&read)) return bytes(false, *fault);
    scripts_[number] = std::get<0>(std::move(read));
  }
  const auto found = scripts_.find(number);
  if (found == scripts_.end()) return bytes(false);
  Interpreter& script = *found->second;
  switch (what) {
    case Call::read:
      return bytes(true, script.declaration());
    case Call::handle:
      return handled(script, engine_, in);
    case Call::judge:
      return bytes(true, script.judge(RemoteSurroundings(engine_), take<std::size_t>(in)));
    case Call::read_meter:
      return bytes(true, script.read_meter(RemoteSurroundings(engine_), take<std::size_t>(in)));
    case Call::stopwatch_runs: {
      const auto meter = take<std::size_t>(in);
      return bytes(true,
                   script.stopwatch_runs(RemoteSurroundings(engine_), meter, take<NodeId>(in)));
    }
    case Call::views:
      return bytes(true, script.views(RemoteSurroundings(engine_)));
    case Call::caption:
      return bytes(true, script.caption(RemoteSurroundings(engine_), take<Node>(in)));
    case Call::describe: {
      const auto record = take<OperationRecord>(in);
      return bytes(true, script.describe(RemoteSurroundings(engine_), record, take<bool>(in)));
    }
    case Call::narrate:
      return bytes(true, script.narrate(RemoteSurroundings(engine_), take<NarrationQuery>(in)));
    case Call::forget:
      scripts_.erase(found);
  }
  return bytes(false);
}

}  // namespace netsplit::script
