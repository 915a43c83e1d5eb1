// Sweep files and checkpoints identify a script by its text. The library's scripts must keep the
// identity of their release, or the files saved then no longer resume.
#include <doctest/doctest.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/run/code_identity.h"
#include "tests/script/experiments.h"

namespace netsplit::test::released_code_test {
namespace {

using Released = std::pair<std::string_view, std::uint64_t>;

// The numbers below are FNV-1a hashes of the files at commit acec769, which had no views.
void check_identity(const Code& code, const Released& released) {
  CAPTURE(released.first);
  REQUIRE(code.text != nullptr);
  const Code stripped = identifying_code(code);
  CHECK(code.text->find("export const views") != std::string::npos);
  std::uint64_t hash = 14695981039346656037U;
  for (const char c : *stripped.text)
    hash = (hash ^ static_cast<unsigned char>(c)) * 1099511628211U;
  CHECK_MESSAGE(hash == released.second, "the text outside the views has changed");
}

}  // namespace

TEST_CASE("released code: the library's scripts have their released identity") {
  for (const Released& released : {Released{"causal-order-kept", 0xb652be850fda5e3b},
                                   {"commit-wait-waited", 0x80a3b86781e3ace1},
                                   {"deleted-comes-back-tombstones", 0x0cb3e338cc7dc632},
                                   {"log-exactly-once-fenced", 0x14bfa829094ba5a7},
                                   {"payment-escrow-shares", 0xbf9109db36e66ef5},
                                   {"retry-storm-budget", 0x9197e2d5f6cec9c4},
                                   {"write-skew-serializable", 0x1d220865c766bf06}})
    check_identity(experiment(released.first).setup.code, released);
}

TEST_CASE("released code: the corrected scripts are known as such") {
  for (const char* id : {"byzantine-four", "failure-suspicion-swim", "global-snapshot-markers",
                         "session-guarantees-kept"})
    CHECK(was_corrected(experiment(id).setup.code));
  CHECK_FALSE(was_corrected(experiment("causal-order").setup.code));
}

}  // namespace netsplit::test::released_code_test
