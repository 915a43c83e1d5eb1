#include "ui/desktop/options.h"

#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>

#include "core/base/platform/platform.h"
#include "core/base/spelling.h"

namespace netsplit::ui {

// packaging/help_man.sh converts this text into the man page.
std::string_view desktop_usage() {
  return R"(Interactive simulator for distributed protocols

Usage: netsplit-desktop [OPTIONS] [SCENARIO]

The window shows a simulated run in which you can cut network links, pause or
crash nodes, and rewind time. Press ? for the keyboard shortcuts.

Arguments:
  SCENARIO  An id from "netsplit list", a share link, or a file that contains a
            scenario, a JavaScript protocol or a recorded history

Options:
  --finding FINDING    Show this counterexample, a file or a share link, and
                       replay it whenever the design in SCENARIO is saved
  --theme THEME        Use dark or light colours [default: dark]
  --language LANGUAGE  Use en or de [default: the system's language]
  --size WIDTHxHEIGHT  Size of the window [default: 1440x900]
  --scale FACTOR       Pixels per point [default: the monitor's scale]
  --page URL           Prefix share links with the address of the web app
                       [default: $NETSPLIT_PAGE, or as set under Share]
  --settings FOLDER    Store progress and recent files in FOLDER [default: the
                       user's settings; none with --screenshot or --mirror]
  --reduced-motion     Turn off all animation except the run itself
  --touch              Use larger controls for a touch screen
  --screenshot FILE    Save the window to FILE as PNG and exit
  --mirror             Print the window's contents as JSON and exit
  --at DURATION        With --screenshot or --mirror, first go to this simulated
                       time, such as 7.4s
  --do COMMAND         With --screenshot or --mirror, first run a command, such
                       as cut:alice,lock or seek:7400000; may be repeated
  -h, --help           Print this help

Examples:
  # Open a protocol, and reload it whenever the file is saved
  netsplit-desktop mine.js

  # Save a screenshot 7.4 seconds into a run
  netsplit-desktop lock-gc-pause --at 7.4s --screenshot lock.png

Exit status:
  0  The program ended normally
  1  The window cannot be opened, or the screenshot cannot be written
  2  An option is invalid, --screenshot or --mirror cannot open SCENARIO, or
     standard output cannot be written
)";
}

Result<Options> read_options(int argc, char** argv) {
  Options options;
  std::string size;
  CLI::App app;
  app.set_help_flag();
  app.allow_windows_style_options(false);
  app.add_option("--do", options.commands)->allow_extra_args(false);
  app.option_defaults()->take_last();
  app.add_option("SCENARIO", options.what);
  app.add_option("--finding", options.finding);
  app.add_option("--theme", options.theme);
  app.add_option("--language", options.language);
  app.add_option("--size", size);
  app.add_option("--scale", options.scale);
  app.add_option("--page", options.page)->envname("NETSPLIT_PAGE");
  app.add_option("--settings", options.settings);
  app.add_option("--screenshot", options.screenshot);
  app.add_option("--at", options.at);
  app.add_flag("--reduced-motion", options.reduced_motion);
  app.add_flag("--touch", options.touch);
  app.add_flag("--mirror", options.mirror);
  app.add_flag("-h,--help", options.help);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return Error{std::string(error.what()) + "; see netsplit-desktop --help"};
  }
  if (options.help) return options;
  if (app.count("--size") > 0 &&
      (std::sscanf(size.c_str(), "%dx%d", &options.width, &options.height) != 2 ||
       options.width < 200 || options.height < 200 || options.width > 8192 ||
       options.height > 8192))
    return Error{"--size takes WIDTHxHEIGHT, such as 1440x900, from 200 to 8192"};
  const std::string extension = std::filesystem::path(options.screenshot).extension().string();
  if (!extension.empty() && lower_case(extension) != ".png")
    return Error{"--screenshot writes PNG, so it takes a name that ends in .png"};
  if (app.count("--finding") > 0 && options.finding.empty())
    return Error{"--finding takes a file or a share link"};
  if (!options.finding.empty() && options.what.empty())
    return Error{"--finding also needs the design's file, as in: mine.js --finding bug.json"};
  if (!options.page.empty() && page_address_of(options.page).empty())
    return Error{"--page and NETSPLIT_PAGE take a URL, such as https://example.org/netsplit/"};
  if (options.settings.empty() && !options.is_headless())
    options.settings = platform::settings_folder();
  return options;
}

}  // namespace netsplit::ui
