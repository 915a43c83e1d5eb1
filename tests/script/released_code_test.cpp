// Sweep files and checkpoints identify a script by its text. The library's scripts must keep the
// identity of their release, or the files saved then no longer resume.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>

#include "core/base/hash.h"
#include "core/run/code_identity.h"
#include "tests/script/experiments.h"

namespace netsplit::test::released_code_test {
namespace {

struct Released {
  std::string path;
  std::uint64_t hash;
};

Code code_of(const std::string& text) { return {std::make_shared<const std::string>(text)}; }

std::string text_of(const std::filesystem::path& file) {
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return text.str();
}

std::string identity_of(const std::string& text) { return *identifying_code(code_of(text)).text; }

// Empty without Git's history.
std::string last_released_text(const std::string& path) {
  const auto copy = std::filesystem::temp_directory_path() / "netsplit-released-script.js";
  const std::string command =
      "git -C \"" NETSPLIT_SOURCE_DIR "\" show cc55f1f:" + path + " >\"" + copy.string() + "\"";
  return std::system(command.c_str()) == 0 ? text_of(copy) : "";
}

// The rows of core/run/reworded_lines.inc that would give `text` the identity of `released`.
std::string missing_rows(const std::string& text, const std::string& released) {
  std::istringstream lines(identity_of(text));
  std::istringstream released_lines(identity_of(released));
  std::string rows;
  std::string line;
  std::string released_line;
  while (std::getline(lines >> std::ws, line) &&
         std::getline(released_lines >> std::ws, released_line)) {
    if (line != released_line)
      rows += "{0x" + format_hash(code_hash(line)) + ", R\"js(" + released_line + ")js\"},\n";
  }
  return rows;
}

}  // namespace

// The hashes are those of the files at commit acec769, which had no views. For the corrected
// scripts and for lease_lock.js they are those of the identifying code at commit cc55f1f.
TEST_CASE("released code: the library's scripts have their released identity") {
  const Released scripts[] = {
      {"core/protocols/lease_lock.js", 0x1f8c93da88769323},
      {"scenarios/9-next/causal.js", 0xb652be850fda5e3b},
      {"scenarios/9-next/escrow.js", 0xbf9109db36e66ef5},
      {"scenarios/9-next/generals.js", 0x175b7d14ff98358f},
      {"scenarios/9-next/isolation.js", 0x1d220865c766bf06},
      {"scenarios/9-next/retries.js", 0x9197e2d5f6cec9c4},
      {"scenarios/9-next/sessions.js", 0xfaadf53de3cb4a7f},
      {"scenarios/9-next/snapshot.js", 0x2e25e33178b96590},
      {"scenarios/9-next/swim.js", 0x06d1f18c867ae764},
      {"scenarios/9-next/tombstones.js", 0x0cb3e338cc7dc632},
      {"scenarios/9-next/transactional_log.js", 0x14bfa829094ba5a7},
      {"scenarios/9-next/true_time.js", 0x80a3b86781e3ace1},
  };
  for (const Released& released : scripts) {
    CAPTURE(released.path);
    const std::string text = text_of(NETSPLIT_SOURCE_DIR "/" + released.path);
    CHECK(text.find("export const views") != std::string::npos);
    if (code_hash(identity_of(text)) == released.hash) continue;
    FAIL_CHECK(
        "The text outside the views has changed. If lines were only reworded, keep their "
        "number and indentation, and add to core/run/reworded_lines.inc:\n"
        << missing_rows(text, last_released_text(released.path))
        << "If the behaviour was corrected, put this hash here and into corrected_scripts "
           "in core/run/code_identity.cpp: 0x"
        << format_hash(code_hash(identity_of(text))));
  }
}

TEST_CASE("released code: a rewording changes the identity, and an edit of the views does not") {
  const std::string released = *experiment("retry-storm").setup.code.text;
  const auto replaced = [&](const std::string& from, const std::string& to) {
    return std::string(released).replace(released.find(from), from.size(), to);
  };
  CHECK(identity_of(replaced("\"Retry budget\"", "\"Budget\"")) == identity_of(released));
  const std::string rows = missing_rows(replaced("that were retried", "sent again"), released);
  CHECK(std::count(rows.begin(), rows.end(), '\n') == 1);
  CHECK(rows.find("Queries that were sent a second time.") != std::string::npos);
}

TEST_CASE("released code: the corrected scripts are known as such") {
  for (const char* id : {"byzantine-four", "failure-suspicion-swim", "global-snapshot-markers",
                         "session-guarantees-kept"})
    CHECK(was_corrected(experiment(id).setup.code));
  CHECK_FALSE(was_corrected(experiment("causal-order").setup.code));
}

}  // namespace netsplit::test::released_code_test
