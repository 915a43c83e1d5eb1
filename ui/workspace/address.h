// The addresses of the screens, which docs/window-commands.md lists. An address starts with "#".
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "ui/workspace/screen.h"

namespace netsplit::ui {

inline constexpr std::string_view home_address = "#/";
inline constexpr std::string_view history_address = "#/history";

std::string address_of_catalogue(CatalogueSection section);

// The screen on which a plain share link opens.
ScreenKind screen_of_link(const ShareLink& link);
// The share link, preceded by the screen's name unless the link alone clearly opens that screen.
// Errors: the link is too long, even without its view.
Result<std::string> address_of_link(ScreenKind screen, ShareLink link);
// The screen that such an address names, even if a mail program has wrapped or escaped it.
std::optional<ScreenKind> screen_named_in(std::string_view text);

// "#/lab/v1.abc" has the screen `lab` and the rest "v1.abc". "#lock-fenced/3" has no screen.
struct ParsedAddress {
  std::optional<ScreenKind> screen;
  std::string_view rest;
  bool is_experiment = false;  // the rest is "ID" or "ID/PAGE"
};
// Errors: the address starts with "#/", but names no screen.
Result<ParsedAddress> parse_address(std::string_view address);
// The page in "ID/PAGE"; 0 if there is none.
std::size_t page_in_address(std::string_view address);
// The empty name is the first section. Errors: there is no such section.
Result<CatalogueSection> catalogue_section_named(std::string_view name);

}  // namespace netsplit::ui
