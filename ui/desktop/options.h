// The desktop app's command line.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/library/page_address.h"

namespace netsplit::ui {

struct Options {
  std::string what;
  std::string finding;  // a file or share link with a counterexample to the design in `what`
  std::string screenshot;
  std::string at;
  std::string theme;
  std::string language;
  std::string page;
  std::string settings;  // the folder; empty if nothing is remembered
  std::vector<std::string> commands;
  int width = 1440;
  int height = 900;
  float scale = 0;  // 0: the monitor's
  bool help = false;
  bool mirror = false;
  bool reduced_motion = false;
  bool touch = false;

  bool is_headless() const { return mirror || !screenshot.empty(); }
};

std::string_view desktop_usage();

// Also takes the defaults from the environment.
Result<Options> read_options(int argc, char** argv);

}  // namespace netsplit::ui
