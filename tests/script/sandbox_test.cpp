// The sandbox's two walls: the child's rights, and the checks on what it hands back.
#include <doctest/doctest.h>

#if defined(__linux__) && !defined(__EMSCRIPTEN__)
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <functional>

#include "core/platform/platform.h"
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

}  // namespace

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
