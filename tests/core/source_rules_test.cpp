// The sources' own rules (docs/architecture.md, "What holds everywhere"), read off the sources.
// Natively only: in a browser there are none to read.
#ifndef __EMSCRIPTEN__
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

namespace netsplit::test::source_rules_test {
namespace {

namespace fs = std::filesystem;

struct Source {
  std::string path;                // from the top, with forward slashes
  std::vector<std::string> lines;  // as written
  std::vector<std::string> code;   // without comments and the content of strings
};

// Blanks comments and the insides of strings; `in_comment` runs on from line to line.
std::string code_of(const std::string& line, bool& in_comment) {
  std::string code;
  char quote = 0;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const std::string_view two = std::string_view(line).substr(i, 2);
    if (in_comment) {
      if (two == "*/") in_comment = false, ++i;
    } else if (quote != 0) {
      if (line[i] == '\\') {
        ++i;
      } else if (line[i] == quote) {
        quote = 0;
        code += line[i];
      }
    } else if (two == "//") {
      break;
    } else if (two == "/*") {
      in_comment = true;
      ++i;
    } else {
      const bool separator =
          line[i] == '\'' && i > 0 && std::isalnum(static_cast<unsigned char>(line[i - 1]));
      if ((line[i] == '"' || line[i] == '\'') && !separator) quote = line[i];
      code += line[i];
    }
  }
  return code;
}

Source read(const fs::path& file, const std::string& path) {
  Source source{path, {}, {}};
  std::ifstream stream(file);
  bool in_comment = false;
  for (std::string line; std::getline(stream, line);) {
    // An include names a file in quotes: that is not a string to blank.
    source.code.push_back(line.starts_with("#include") ? line : code_of(line, in_comment));
    source.lines.push_back(std::move(line));
  }
  return source;
}

const std::vector<Source>& sources() {
  static const std::vector<Source> all = [] {
    std::vector<Source> found;
    const fs::path top = NETSPLIT_SOURCE_DIR;
    for (const char* folder : {"core", "ui", "cli", "web", "tests"}) {
      if (!fs::exists(top / folder)) continue;
      for (auto at = fs::recursive_directory_iterator(top / folder);
           at != fs::recursive_directory_iterator(); ++at) {
        if (at->path().filename() == "node_modules") at.disable_recursion_pending();
        const std::string extension = at->path().extension().string();
        if (extension != ".h" && extension != ".cpp" && extension != ".inl") continue;
        found.push_back(read(at->path(), fs::relative(at->path(), top).generic_string()));
      }
    }
    return found;
  }();
  return all;
}

std::string where(const Source& source, std::size_t line) {
  return source.path + ":" + std::to_string(line + 1) + ": " + source.lines[line];
}

// The folders, from the ground up: a file includes its own folder and those on lower floors.
const std::vector<std::vector<std::string>>& floors() {
  static const std::vector<std::vector<std::string>> from_below = {
      {"core/base"},
      {"core/base/platform"},
      {"core/run/trace"},
      {"core/run"},
      {"core/run/faults"},
      {"core/sim"},
      {"core/sim/activity"},
      {"core/protocols", "core/history", "core/explain"},
      {"core/history/linearizability", "core/history/transactions"},
      {"core/history/workloads"},
      {"core/programs/recording"},
      {"core/search/explorer"},
      {"core/search/threads"},
      {"core/search/check", "core/search/sweep"},
      {"core/search/fuzz"},
      {"core/scenario"},
      {"core/library"},
      {"core/library/challenge"},
      {"core/verify"},
      {"core/report", "core/report/picture"},
      {"core/script", "core/jobs", "core/programs/maelstrom"},
      {"core/script/engine", "core/script/interpreter", "core/script/wire"},
      {"core/script/sandbox"},
      {"cli/process"},
      {"ui/text"},
      {"ui/toolkit"},
      {"ui/analysis"},
      {"ui/workspace"},
      {"ui/diagrams/network", "ui/diagrams/space_time", "ui/diagrams/history_chart", "ui/editor",
       "ui/diagrams/views", "ui/diagrams/sequence"},
      {"ui/diagrams"},
      {"ui/panels"},
      {"ui/screens/lesson", "ui/screens/catalogue"},
      {"ui/screens/challenge", "ui/screens/playground", "ui/screens/lab", "ui/screens/home",
       "ui/screens/history"},
      {"ui/screens/design", "ui/screens/interview"},
      {"ui"},
      {"ui/learn"},
      {"ui/desktop", "web", "cli"},
  };
  return from_below;
}

// The longest folder of `floors` that the path is in; empty for a file of none.
std::string folder_of(const std::string& path) {
  std::string found;
  for (const std::vector<std::string>& floor : floors()) {
    for (const std::string& folder : floor) {
      if (path.starts_with(folder + "/") && folder.size() > found.size()) found = folder;
    }
  }
  return found;
}

std::size_t floor_of(const std::string& folder) {
  const auto holds = [&](const std::vector<std::string>& floor) {
    return std::find(floor.begin(), floor.end(), folder) != floor.end();
  };
  return static_cast<std::size_t>(std::find_if(floors().begin(), floors().end(), holds) -
                                  floors().begin());
}

// What a run depends on is the same on every machine. Pictures are drawn from runs, and threads
// share work between them. The numbers of JavaScript are doubles, and its interpreter is not ours:
// there tests/script holds the hash of a run against every build.
bool decides_runs(const std::string& path) {
  return path.starts_with("core/") && !path.starts_with("core/report/picture/") &&
         !path.starts_with("core/search/threads/") && !path.starts_with("core/script/") &&
         !path.starts_with("core/base/platform/");
}

const std::regex include_pattern("^#include ([<\"])([^>\"]+)[>\"]");

// Calls visit(source, line, name, in quotes) for every include under the prefix.
template <class Visit>
void for_each_include(const std::string& prefix, Visit visit) {
  for (const Source& source : sources()) {
    if (!source.path.starts_with(prefix)) continue;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
      if (!source.code[i].starts_with("#include")) continue;
      std::smatch match;
      if (std::regex_search(source.code[i], match, include_pattern)) {
        visit(source, i, match[2].str(), match[1].str() == "\"");
      }
    }
  }
}

void ban_in_core(const std::regex& banned, const char* why) {
  for (const Source& source : sources()) {
    if (!decides_runs(source.path)) continue;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
      if (std::regex_search(source.code[i], banned)) FAIL_CHECK(why << ": " << where(source, i));
    }
  }
}

}  // namespace

TEST_CASE("sources: they are found, and the reader of code is not fooled by comments and strings") {
  CHECK(sources().size() > 50);
  bool in_comment = false;
  CHECK(code_of("a // double", in_comment) == "a ");
  CHECK(code_of("a /* double */ b", in_comment) == "a  b");
  CHECK(code_of("f(\"double \\\" long \", 'x') // c", in_comment) == "f(\"\", '') ");
  CHECK(code_of("1'000'000 + double_it", in_comment) == "1'000'000 + double_it");
  CHECK(code_of("/* begins", in_comment).empty());
  CHECK(in_comment);
  CHECK(code_of("ends */ code", in_comment) == " code");
}

TEST_CASE("sources: every file is in a folder that has its place, and includes point down") {
  for (const Source& source : sources()) {
    if (!source.path.starts_with("tests/"))
      CHECK_MESSAGE(!folder_of(source.path).empty(), source.path);
  }
  for_each_include(
      "", [](const Source& source, std::size_t line, const std::string& name, bool quoted) {
        const std::string from = folder_of(source.path);
        const std::string to = folder_of(name);  // none: a file beside it, or a library's
        if (from.empty() || !quoted || to.empty() || to == from) return;
        CHECK_MESSAGE(floor_of(to) < floor_of(from), where(source, line));
      });
}

// A module is a header together with its source file. Other folders let a module's implementation
// use helpers that include the module's header.
TEST_CASE("sources: the modules of recordings and of the platform form no dependency cycle") {
  const auto module_of = [](const std::string& path) { return path.substr(0, path.rfind('.')); };
  std::map<std::string, std::set<std::string>> uses;
  for (const char* folder : {"core/programs/recording/", "core/base/platform/"}) {
    for_each_include(folder, [&](const Source& source, std::size_t, const std::string& name, bool) {
      if (name.starts_with(folder) && module_of(name) != module_of(source.path))
        uses[module_of(source.path)].insert(module_of(name));
    });
  }
  REQUIRE(uses.contains("core/programs/recording/recorded_run"));
  // Repeatedly removing the modules that use no remaining module stops only at a cycle.
  const auto is_leaf = [&](const auto& entry) {
    return std::none_of(entry.second.begin(), entry.second.end(),
                        [&](const std::string& used) { return uses.contains(used); });
  };
  while (!uses.empty()) {
    const auto leaf = std::find_if(uses.begin(), uses.end(), is_leaf);
    REQUIRE_MESSAGE(leaf != uses.end(), uses.begin()->first << " leads to a dependency cycle");
    uses.erase(leaf);
  }
}

TEST_CASE("sources: only protocols and what judges their states see the simulator") {
  const std::set<std::string> inner = {"core/sim",
                                       "core/protocols",
                                       "core/history/linearizability",
                                       "core/search/check",
                                       "core/script",
                                       "core/script/engine",
                                       "core/script/interpreter",
                                       "core/script/wire",
                                       "core/search/fuzz",
                                       "core/programs/recording",
                                       "core/sim/activity",
                                       "core/explain"};
  for_each_include(
      "", [&](const Source& source, std::size_t line, const std::string& name, bool quoted) {
        const std::string from = folder_of(source.path);
        if (from.empty() || !quoted || folder_of(name) != "core/sim") return;
        CHECK_MESSAGE(inner.contains(from), where(source, line));
      });
}

TEST_CASE("sources: only core/base/platform and the process tracer include the system's headers") {
  const std::regex system("(sys|linux|mach-o)/.*|(unistd|fcntl|pthread|spawn|windows|io)\\.h");
  for_each_include("", [&](const Source& source, std::size_t line, const std::string& name, bool) {
    const std::string folder = folder_of(source.path);
    if (folder.empty() || folder == "core/base/platform" || folder == "cli/process") return;
    if (source.path != "core/base/large_array.cpp")
      CHECK_MESSAGE(!std::regex_match(name, system), where(source, line));
    if (decides_runs(source.path))
      CHECK_MESSAGE(!name.starts_with("core/base/platform/"), where(source, line));
  });
}

TEST_CASE("sources: of the window only the desktop's own files use threads") {
  for_each_include(
      "ui/", [](const Source& source, std::size_t line, const std::string& name, bool) {
        const bool of_threads = name.starts_with("core/search/threads/") || name == "thread" ||
                                name == "mutex" || name == "atomic" || name == "condition_variable";
        if (of_threads) CHECK_MESSAGE(source.path.starts_with("ui/desktop/"), where(source, line));
      });
}

TEST_CASE("sources: the page links neither std::format nor std::print, which are large") {
  for (const char* folder : {"core/", "ui/", "web/"}) {
    for_each_include(folder,
                     [](const Source& source, std::size_t line, const std::string& name, bool) {
                       if (name == "format" || name == "print")
                         CHECK_MESSAGE(source.path.starts_with("ui/desktop/"), where(source, line));
                     });
  }
}

// A recorded screen, such as a saved picture, lacks every shape that bypasses Surface.
TEST_CASE("sources: only Surface and the preview of a picture draw on an ImDrawList") {
  const std::regex drawing(
      "(->|\\.)(Add(Line|Rect|Quad|Triangle|Circle|Ngon|Ellipse|Text|Bezier|Poly|Con|Image)|Path|"
      "Prim)\\w*\\(");
  const std::set<std::string> open = {"ui/toolkit/surface.cpp", "ui/toolkit/picture_preview.cpp"};
  for (const Source& source : sources()) {
    if (!source.path.starts_with("ui/")) continue;
    const bool draws = std::ranges::any_of(
        source.code, [&](const std::string& line) { return std::regex_search(line, drawing); });
    CHECK_MESSAGE(draws == open.contains(source.path), source.path);
  }
}

TEST_CASE("sources: in the window, only the frame budget and the desktop host read a clock") {
  const std::regex clock_use(
      "#include <(chrono|ctime|time\\.h)>|\\b(chrono|real_time|clock_gettime|gettimeofday|"
      "glfwGetTime|emscripten_get_now)\\b|::now\\(|\\bstd::(time|clock)\\(");
  for (const Source& source : sources()) {
    if (!source.path.starts_with("ui/") || source.path.starts_with("ui/desktop/")) continue;
    const auto use = std::ranges::find_if(
        source.code, [&](const std::string& line) { return std::regex_search(line, clock_use); });
    const bool reads_clock = use != source.code.end();
    CHECK_MESSAGE(reads_clock == (source.path == "ui/analysis/frame_budget.h"), source.path);
  }
}

TEST_CASE(
    "sources: a protocol includes the simulator's public headers, its own parts and shared ones, "
    "the standard library, nothing else") {
  const std::set<std::string> open = {"core/sim/protocol.h",   "core/sim/view.h",
                                      "core/sim/oracles.h",    "core/sim/stale_reads.h",
                                      "core/base/mergeable.h", "core/base/text_difference.h",
                                      "core/sim/data_views.h"};
  const std::string top = "core/protocols/";
  for_each_include(top, [&](const Source& source, std::size_t line, const std::string& name,
                            bool quoted) {
    // core/protocols/raft.h and core/protocols/raft/server.h are both of raft.
    const std::string of = source.path.substr(top.size());
    const std::string own = top + of.substr(0, of.find_first_of("./")) + "/";
    const bool shared = name.starts_with(top + "parts/");
    if (quoted)
      CHECK_MESSAGE((open.contains(name) || shared || name.starts_with(own)), where(source, line));
  });
}

TEST_CASE("sources: what runs, checks and judges uses no third-party code") {
  const std::set<std::string> open = {"core/scenario", "core/library", "core/report",
                                      "core/verify",   "core/jobs",    "core/programs/maelstrom"};
  for_each_include("core/", [&](const Source& source, std::size_t line, const std::string& name,
                                bool quoted) {
    if (!decides_runs(source.path) || open.contains(folder_of(source.path))) return;
    // The one exception: it asks the system for large pages, which no result can show.
    if (source.path == "core/base/large_array.cpp" && name == "sys/mman.h") return;
    const bool standard = !quoted && name.find('/') == std::string::npos && !name.ends_with(".h");
    CHECK_MESSAGE((quoted || standard), where(source, line));
    if (quoted) CHECK_MESSAGE(name.starts_with("core/"), where(source, line));
  });
}

TEST_CASE("sources: what decides a run knows no threads, files, clocks or foreign randomness") {
  const std::set<std::string> banned = {"random",
                                        "chrono",
                                        "thread",
                                        "mutex",
                                        "atomic",
                                        "future",
                                        "condition_variable",
                                        "unordered_map",
                                        "unordered_set",
                                        "fstream",
                                        "filesystem",
                                        "iostream",
                                        "ctime",
                                        "cmath",
                                        "cfloat",
                                        "regex"};
  for_each_include("core/",
                   [&](const Source& source, std::size_t line, const std::string& name, bool) {
                     if (!decides_runs(source.path)) return;
                     CHECK_MESSAGE(!banned.contains(name), where(source, line));
                   });
}

TEST_CASE("sources: nothing in core differs from machine to machine") {
  ban_in_core(std::regex("\\b(float|double)\\b"), "floating point");
  ban_in_core(std::regex("\\bunordered_(map|set)\\b"), "a container whose order is not ours");
  ban_in_core(std::regex("\\bstd::(hash|shuffle|random_shuffle)\\b"), "not the same everywhere");
  ban_in_core(std::regex("(^|[^_A-Za-z0-9:])s?rand\\("), "not the same everywhere");
  ban_in_core(std::regex("\\btime\\((NULL|nullptr|0)\\)"), "the machine's clock");
  ban_in_core(std::regex("\\b(system_clock|steady_clock|random_device|mt19937)\\b"),
              "the machine's");
  ban_in_core(std::regex("(^|[^_A-Za-z0-9])long\\b"), "has another width in wasm");
  ban_in_core(std::regex("\\breinterpret_cast<std::(u?intptr_t|size_t)>"), "an address");
  ban_in_core(std::regex("\\bthread_local\\b"), "threads are the hosts' business");
}

TEST_CASE("sources: what is hashed or written has a fixed width") {
  const std::regex fields("\\bFIELDS\\(");
  const std::regex opening("\\bstruct \\w+ \\{");
  const std::regex loose(
      "^\\s*(std::)?(size_t|ptrdiff_t|wchar_t|int|unsigned|short)\\s+\\w+\\s*(=[^;]*)?;");
  for (const Source& source : sources()) {
    if (!source.path.starts_with("core/")) continue;
    // From a struct's opening line to the FIELDS that closes it.
    std::size_t opened = 0;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
      if (std::regex_search(source.code[i], opening)) opened = i;
      if (!std::regex_search(source.code[i], fields)) continue;
      for (std::size_t at = opened; at < i; ++at) {
        if (source.code[at].starts_with("    ")) continue;  // inside a function
        CHECK_MESSAGE(!std::regex_search(source.code[at], loose), where(source, at));
      }
    }
  }
}

TEST_CASE("sources: lines are at most 100 columns, without tabs and trailing spaces") {
  for (const Source& source : sources()) {
    for (std::size_t i = 0; i < source.lines.size(); ++i) {
      const std::string& line = source.lines[i];
      std::size_t columns = 0;
      for (const char c : line) columns += (static_cast<unsigned char>(c) & 0xc0) != 0x80 ? 1 : 0;
      if (columns > 100) FAIL_CHECK(columns << " columns: " << where(source, i));
      if (line.find('\t') != std::string::npos) FAIL_CHECK("a tab: " << where(source, i));
      if (!line.empty() && line.back() == ' ') FAIL_CHECK("trailing spaces: " << where(source, i));
      if (!line.empty() && line.back() == '\r')
        FAIL_CHECK("a carriage return: " << where(source, i));
    }
  }
}

TEST_CASE("sources: no loop walks through a part of what is gone by then") {
  // `for (… : window.seen()["nodes"])`: the part is kept, the whole is not (until C++23).
  const std::regex loop("for \\(.*: \\w+\\.seen\\(\\)\\[");
  for (const Source& source : sources()) {
    for (std::size_t i = 0; i < source.code.size(); ++i) {
      if (std::regex_search(source.code[i], loop)) FAIL_CHECK(where(source, i));
    }
  }
}

TEST_CASE("sources: nothing is left over") {
  // Spelt apart, so that this file does not find itself.
  const std::regex marker(
      "\\b(TO"
      "DO|FIX"
      "ME|XX"
      "X|HA"
      "CK)\\b|<<<<"
      "<<<|>>>>"
      ">>>");
  for (const Source& source : sources()) {
    for (std::size_t i = 0; i < source.lines.size(); ++i) {
      if (std::regex_search(source.lines[i], marker)) FAIL_CHECK(where(source, i));
    }
  }
}

TEST_CASE("sources: every header can be included twice") {
  for (const Source& source : sources()) {
    if (!source.path.ends_with(".h") || source.path.find("compile_fail") != std::string::npos)
      continue;
    bool once = false;
    for (const std::string& line : source.lines) once = once || line == "#pragma once";
    CHECK_MESSAGE(once, source.path);
  }
}

}  // namespace netsplit::test::source_rules_test
#endif
