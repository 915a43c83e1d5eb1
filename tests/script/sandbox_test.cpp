// The sandbox's two walls: the child's rights, and the checks on what it hands back.
#include <doctest/doctest.h>

#if defined(__linux__) && !defined(__EMSCRIPTEN__)
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <functional>
#include <thread>

#include "core/base/platform/platform.h"
#include "core/script/sandbox/call_cache.h"
#include "core/script/sandbox/child_channel.h"
#include "core/script/sandbox/untrusted_interpreter.h"
#include "tests/script/small_world.h"

namespace netsplit::script::test::sandbox_test {
namespace {

using Misbehaviour = std::function<void(Surroundings&, Node&)>;

class Misbehaving final : public Interpreter {
 public:
  Misbehaving(Declaration declaration, Misbehaviour act)
      : declaration_(std::move(declaration)), act_(std::move(act)) {}
  const Declaration& declaration() const override { return declaration_; }
  std::optional<Fault> handle(Surroundings&& around, Node& node, const Happening&) override {
    act_(around, node);
    return std::nullopt;
  }
  Verdict judge(Surroundings&&, std::size_t) override { return holds(); }
  Measure read_meter(Surroundings&&, std::size_t) override { return {}; }
  Measure stopwatch_runs(Surroundings&&, std::size_t, NodeId) override { return {}; }
  ViewsJson views(Surroundings&&) override { return {}; }
  std::string caption(Surroundings&&, const Node&) override { return {}; }
  std::optional<std::string> describe(Surroundings&&, const OperationRecord&, bool) override {
    return {};
  }

 private:
  Declaration declaration_;
  Misbehaviour act_;
};

std::string outcome_of(const Misbehaviour& act) {
  SmallWorld world(doing(""));
  world.script =
      std::get<0>(untrusted(std::make_unique<Misbehaving>(world.script->declaration(), act)));
  return in_short(world.call("Go"));
}

class CountingSocket final : public platform::Connection {
 public:
  CountingSocket(int descriptor, int& sends) : descriptor_(descriptor), sends_(sends) {}
  ~CountingSocket() override { close(descriptor_); }
  bool send(std::string_view bytes) override {
    ++sends_;
    return write(descriptor_, bytes.data(), bytes.size()) == std::ssize(bytes);
  }
  bool receive_more(std::string& bytes) override {
    std::array<char, 100> part{};
    const ssize_t count = read(descriptor_, part.data(), part.size());
    if (count > 0) bytes.append(part.data(), static_cast<std::size_t>(count));
    return count > 0;
  }

 private:
  int descriptor_;
  int& sends_;
};

// A thread takes the place of the child process.
class ChannelWorld : public SmallWorld {
 public:
  explicit ChannelWorld(const std::string& source) : SmallWorld(source) {
    std::array<int, 2> ends{};
    REQUIRE(socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0);
    child_ = std::thread([ends] {
      int sends = 0;
      FrameSocket parent(std::make_unique<CountingSocket>(ends[1], sends));
      serve_parent(parent);
    });
    auto socket = std::make_unique<FrameSocket>(std::make_unique<CountingSocket>(ends[0], sends_));
    script = std::get<0>(read_remotely(channel_to(std::move(socket)), source));
    script = std::get<0>(untrusted(std::move(script)));
  }
  ~ChannelWorld() {
    script.reset();
    child_.join();
  }

  int round_trips_of_handler(int node) {
    sends_ = 0;
    CHECK(in_short(call("Go", no_fields(), node)) == "none");
    return sends_;
  }

 private:
  std::thread child_;
  int sends_ = 0;
};

}  // namespace

TEST_CASE("sandbox: a handler takes one round trip, and a repeated handler takes none") {
  ChannelWorld world(doing(R"(ctx.send(ctx.self, "Go"); ctx.after("1s", "again");)"));
  CHECK(world.round_trips_of_handler(0) > 1);  // the parent learns what to prefetch
  const std::string sent = world.sent();
  CHECK(world.round_trips_of_handler(1) == 1);
  CHECK(world.sent().starts_with("Go to two"));
  CHECK(world.round_trips_of_handler(0) == 0);
  CHECK(world.sent() == sent);
}

TEST_CASE("sandbox: a handler that reads a clock or starts an operation is not cached") {
  for (const char* body : {"ctx.clock();", "ctx.wallClock();", "ctx.invoke('read');"}) {
    ChannelWorld world(doing(body));
    world.round_trips_of_handler(0);
    CHECK(world.round_trips_of_handler(0) == 2);
  }
}

TEST_CASE("sandbox: the cache repeats a call only if every read has the same result") {
  CallCache cache;
  const auto find = [&](const char* a, const char* b) {
    std::vector<EngineRead> reads;
    const Channel engine = [&](std::string_view read) { return read == "a" ? a : b; };
    const CallOutcome* found = cache.find("call", engine, reads);
    return (found != nullptr ? found->answer : "miss") + " after " + std::to_string(reads.size());
  };
  cache.add("call", {{"a", "1"}, {"b", "1"}}, {{}, "both"});
  cache.add("call", {{"a", "0"}}, {{}, "only a"});
  CHECK(find("1", "1") == "both after 2");
  CHECK(find("1", "0") == "miss after 2");
  CHECK(find("0", "1") == "only a after 1");

  cache.add("call", {{"b", "1"}}, {{}, "only b"});
  CHECK(find("1", "0") == "miss after 1");  // the branch for a = 0 must not serve b = 0
  CHECK(find("1", "1") == "only b after 1");

  for (int i = 0; i < 100; ++i) cache.add(std::to_string(i), {}, {{}, std::string(60'000, 'x')});
  CHECK(find("1", "1") == "miss after 0");
}

TEST_CASE("sandbox: without its rights a process can open neither a file nor a socket") {
  const pid_t child = fork();
  if (child == 0) {
    const auto is_refused = [](int result) { return result < 0 && errno == EPERM; };
    const bool could_open = open("/dev/null", O_RDONLY) >= 0;
    const bool is_confined = could_open && platform::drop_rights().ok() &&
                             is_refused(open("/dev/null", O_RDONLY)) &&
                             is_refused(socket(AF_UNIX, SOCK_STREAM, 0));
    syscall(SYS_exit_group, is_confined ? 0 : 1);
  }
  int status = -1;
  REQUIRE(waitpid(child, &status, 0) == child);
  CHECK(status == 0);
}

TEST_CASE("sandbox: invalid values from the child become a fault of the script") {
  const std::vector<Misbehaviour> invalid = {
      [](Surroundings& around, Node&) {
        around.send(NodeId{3}, {0, no_fields()});
      },
      [](Surroundings& around, Node&) {
        around.send(NodeId{1}, {7, no_fields()});
      },
      [](Surroundings& around, Node&) {
        around.send(NodeId{1}, {0, {"\xff"}});
      },
      [](Surroundings& around, Node&) {
        around.set_timer({7, no_fields()}, 1, 1);
      },
      [](Surroundings& around, Node&) { around.choose(0); },
      [](Surroundings& around, Node&) { around.state(NodeId{0}); },
      [](Surroundings& around, Node&) { around.name(NodeId{-5}); },
      [](Surroundings&, Node& node) { node.kind = 9; },
      [](Surroundings&, Node& node) { node.content.bytes = "\xff"; }};
  for (const Misbehaviour& act : invalid)
    CHECK(outcome_of(act) == "0:0 the sandboxed interpreter sent invalid data");
  CHECK(outcome_of([](Surroundings& around, Node&) {
          around.send(NodeId{1}, {0, no_fields()});
        }) == "none");

  Declaration declaration = SmallWorld(doing("")).script->declaration();
  declaration.links.push_back({0, 5});
  CHECK(untrusted(std::make_unique<Misbehaving>(declaration, nullptr)).index() == 1);
}

}  // namespace netsplit::script::test::sandbox_test
#endif
