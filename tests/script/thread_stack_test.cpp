// A script can reach the interpreter's stack limit on any of our threads, even where the system's
// default stack is smaller than that limit.
#ifndef __EMSCRIPTEN__
#include "core/search/threads/thread.h"
#include "tests/script/small_world.h"

namespace netsplit::script::test::thread_stack_test {

TEST_CASE("script: a stack overflow on a thread is an error of the script, and not a crash") {
#ifdef __GLIBC__  // Use the default of macOS.
  pthread_attr_t original, small;
  REQUIRE(pthread_getattr_default_np(&original) == 0);
  REQUIRE(pthread_attr_init(&small) == 0);
  REQUIRE(pthread_attr_setstacksize(&small, 512 * 1024) == 0);
  REQUIRE(pthread_setattr_default_np(&small) == 0);
#endif
  std::string error;
  {
    const Thread thread([&] {
      SmallWorld world(doing("JSON.parse('['.repeat(100000));"));
      error = in_short(world.call("Go"));
    });
    CHECK(thread.started());
  }
  CHECK_MESSAGE(error.find("nested too deeply") != error.npos, error);
#ifdef __GLIBC__
  pthread_setattr_default_np(&original);
  pthread_attr_destroy(&original);
  pthread_attr_destroy(&small);
#endif
}

}  // namespace netsplit::script::test::thread_stack_test
#endif
