// `netsplit verify --open`: shows a counterexample in the desktop app or in a browser.
#include <filesystem>

#include "cli/verification.h"
#include "core/base/platform/files.h"
#include "core/base/platform/platform.h"

namespace netsplit::cli {
namespace {

// With the design's file, the app replays the finding on each save. Under --set, that file is not
// the scenario that was verified.
std::vector<std::string> desktop_arguments(const VerifyOptions& options, const Verification& done,
                                           const std::string& link) {
  if (!done.what.ends_with(".js") || !platform::exists(done.what) || !options.set.empty())
    return {link};
  std::error_code ignored;
  return {std::filesystem::absolute(done.what, ignored).string(), "--finding", link};
}

}  // namespace

void open_finding(const VerifyOptions& options, const Verification& done) {
  const FoundScenario& found = done.first_finding(options)->counterexample->found;
  if (found.link.empty()) {
    return note("--open: the finding has no share link (" + found.no_link +
                "); save it with --out, and open that file");
  }
  if (options.page.empty() &&
      platform::start_desktop_app(desktop_arguments(options, done, found.link)))
    return note("opening the finding in the desktop app");
  const std::string page = options.page_address();
  if (page.empty()) {
    return note(
        "--open: there is no netsplit-desktop or no display; to use a browser, give the address of "
        "the web app with --page URL or NETSPLIT_PAGE");
  }
  const Status opened = platform::open_in_browser(page + found.link);
  note(opened ? "opening the finding at " + page : "--open: " + opened.error());
}

}  // namespace netsplit::cli
