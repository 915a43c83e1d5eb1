// A handler is a function of state, event, choices and clocks: nothing else reaches the next call.
#include "tests/script/small_world.h"

namespace netsplit::script::test::purity_test {
namespace {

void check_fixed(std::string_view before, std::string_view body, std::string_view expected) {
  CAPTURE(before);
  CAPTURE(body);
  SmallWorld world(std::string(before) + doing(body));
  const std::string found = in_short(world.call("Go"));
  CHECK_MESSAGE(found.find(expected) != std::string::npos, found);
}

}  // namespace

TEST_CASE("script: the same call gives the same bytes, also after others ran") {
  SmallWorld world(doing(
      "this.n = [this.n, new Set(['b', 'a']), { x: from }]; ctx.send(from, 'Go', { n: this.n });"));
  const Node before = world.nodes[0];
  CHECK(in_short(world.call("Go")) == "none");
  const Node after = world.nodes[0];
  const std::string sent = world.sent();
  for (int i = 0; i < 3; ++i) CHECK(in_short(world.call("Go")) == "none");
  CHECK(world.nodes[0] != after);
  world.nodes[0] = before;
  CHECK(in_short(world.call("Go")) == "none");
  CHECK(world.nodes[0] == after);
  CHECK(world.sent() == sent);
}

TEST_CASE("script: nothing outside of the roles can be changed") {
  check_fixed("const list = [1]; ", "list.push(2);", "this object is read-only");
  check_fixed("const all = { a: { b: 1 } }; ", "all.a.b = 2;", "b is read-only");
  check_fixed("const map = new Map(); ", "map.set(1, 2);", "a global Map is read-only");
  check_fixed("const set = new Set([1]); ", "set.delete(1);", "a global Set is read-only");
  check_fixed("", "Server.count = 1;", "this object is read-only");
  check_fixed("", "Server.prototype.Go = 1;", "Go is read-only");
  check_fixed("", "Array.prototype.first = 1;", "this object is read-only");
  check_fixed("", "globalThis.count = 1;", "this object is read-only");
  check_fixed("", "ctx.count = 1;", "ctx has no count");
}

TEST_CASE("script: a variable that functions share is put back, and told of") {
  SmallWorld world("const counter = (() => { let n = 0; return () => ++n; })();\n" +
                   doing("this.n = counter();"));
  for (int i = 0; i < 2; ++i) {
    const std::string found = in_short(world.call("Go"));
    CHECK_MESSAGE(found.find("this changes a global variable") != std::string::npos, found);
    CHECK(packed_number_at(world.nodes[0].content.bytes, "n") == 0);
  }
  check_fixed("function helper() {} ", "helper = 5;", "this changes a global variable");
}

TEST_CASE("script: powers are the same everywhere") {
  SmallWorld world(doing("this.n = [2 ** 10, 3 ** 30, 16 ** 0.5, Math.pow(10, 15)];"));
  CHECK(in_short(world.call("Go")) == "none");
  CHECK(world.state() == "[1024 205891132094649 4 1000000000000000], 1");
}

}  // namespace netsplit::script::test::purity_test
