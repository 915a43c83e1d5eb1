// Where a handler would not end, or would take all there is.
#include "tests/script/small_world.h"

namespace netsplit::script::test::limits_test {

TEST_CASE("script: what a built-in function goes through counts as steps") {
  for (const std::string work : {"a.includes(undefined)", "s.indexOf('x')", "s.slice(1)"}) {
    SmallWorld world(
        doing("const a = Array.from({length: 8000}), s = 'x'.repeat(8000); "
              "for (let i = 0; i < 6000; ++i) " +
              work + ";"));
    const std::string fault = in_short(world.call("Go"));
    CHECK_MESSAGE(fault.find("this takes more than 5 million steps") != fault.npos, work);
  }
}

TEST_CASE("script: each limit has a name") {
  check_fault("for (;;) {}", "3:5 this takes more than 5 million steps");
  check_fault("const a = []; for (;;) a.push([1, 2, 3]);",
              "2:3 this needs more than 64 MiB of memory");
  check_fault("const f = () => f() + 1; f();", "3:21 calls are nested too deeply");
  check_fault("this.n = 'x'.repeat(2000000);", "2:3 Server.n is too large: a node's state");
  check_fault("this.n = 'x'; for (let i = 0; i < 40; i++) this.n = [this.n, this.n];",
              "2:3 Server.n[");
  check_fault("for (;;) ctx.send(from, 'Go');", "3:18 this handler sends and sets more than 10000");
  check_fault("this.n = new Array(4000000000);", "2:3 Server.n[0] is undefined");
  for (const char* walk : {"indexOf(1)", "join('')", "reverse()", "forEach(() => 1)"})
    check_fault("new Array(4000000000)." + std::string(walk) + ";",
                "3:27 this takes more than 5 million");
  check_fault("/(a*)*b/.test('a'.repeat(100));", "");
}

TEST_CASE("script: calls end at the same depth in every build") {
  SmallWorld world(doing("const f = () => { this.n += 1; f(); }; try { f(); } catch {}"));
  CHECK(in_short(world.call("Go")) == "none");
  CHECK(world.state().starts_with("199,"));  // and the handler
}

}  // namespace netsplit::script::test::limits_test
