#include "ui/workspace/address.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "core/base/inspect.h"
#include "core/base/names.h"
#include "core/programs/recording/recording.h"
#include "ui/workspace/ways_in.h"

namespace netsplit::ui {
namespace {

template <class Enum>
std::optional<Enum> enumerator_called(std::string_view name) {
  const auto names = enumerator_names<Enum>();
  const auto found = std::find(names.begin(), names.end(), name);
  if (found == names.end()) return std::nullopt;
  return static_cast<Enum>(found - names.begin());
}

const WayIn* way_called(std::string_view name) {
  for (const WayIn& way : ways_in) {
    if (way.name == name) return &way;
  }
  return nullptr;
}

bool names_experiment(std::string_view text) {
  const std::string_view id = text.substr(0, text.find('/'));
  const std::string_view page = text.substr(std::min(text.size(), id.size() + 1));
  const bool starts_like_link = id.size() > 1 && id[0] == 'v' && id[1] >= '0' && id[1] <= '9';
  return !id.empty() && !starts_like_link &&
         id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == id.npos &&
         page.find_first_not_of("0123456789") == page.npos;
}

}  // namespace

std::string address_of_catalogue(CatalogueSection section) {
  if (const WayIn* way = way_containing(section); way != nullptr && way->section == section)
    return "#" + std::string(way->name);
  const std::string address = "#/catalogue";
  if (section == CatalogueSection::topics) return address;
  return address + "/" + std::string(enumerator_name_of(section));
}

ScreenKind screen_of_link(const ShareLink& link) {
  const Scenario& scenario = link.scenario;
  if (scenario.challenge) return ScreenKind::challenge;
  if (!link.names_moment() && scenario.setup.code.text != nullptr &&
      !is_recording(scenario.setup) && scenario.id.empty() && scenario.lesson.empty() &&
      !scenario.playground)
    return ScreenKind::design;
  if (!scenario.playground || !scenario.lesson.empty() || !link.compared.empty() ||
      scenario.setup.manual)
    return ScreenKind::lab;
  // The command line runs a playground to an end, but its link is about the playground itself.
  if (!link.names_moment()) return ScreenKind::playground;
  const bool is_finished = link.hash && !link.unfinished;
  return is_finished || scenario.playground->exercise ? ScreenKind::lab : ScreenKind::playground;
}

Result<std::string> address_of_link(ScreenKind screen, ShareLink link) {
  Result<std::string> text = encode_share_link(link);
  if (!text && !std::exchange(link.view, {}).empty()) text = encode_share_link(link);
  if (!text || (screen == screen_of_link(link) && screen != ScreenKind::design)) return text;
  return "#/" + std::string(enumerator_name_of(screen)) + "/" + text.value().substr(1);
}

std::optional<ScreenKind> screen_named_in(std::string_view text) {
  for (const std::string_view name : enumerator_names<ScreenKind>()) {
    for (const char* slash : {"/", "%2F"}) {
      if (text.contains(slash + std::string(name) + slash + "v1."))
        return enumerator_called<ScreenKind>(name);
    }
  }
  return std::nullopt;
}

Result<ParsedAddress> parse_address(std::string_view address) {
  if (address.starts_with('#')) address.remove_prefix(1);
  if (address.empty() || address == "/") return ParsedAddress{ScreenKind::home, {}};
  if (way_called(address) != nullptr) return ParsedAddress{ScreenKind::catalogue, address};
  if (!address.starts_with('/')) return ParsedAddress{{}, address, names_experiment(address)};
  address.remove_prefix(1);
  const std::string_view name = address.substr(0, address.find('/'));
  const std::optional<ScreenKind> screen = enumerator_called<ScreenKind>(name);
  if (!screen) return Error{phrase("There is no page \"{}\".", {name.substr(0, 60)})};
  return ParsedAddress{screen, address.substr(std::min(address.size(), name.size() + 1))};
}

std::size_t page_in_address(std::string_view address) {
  const std::size_t slash = address.find('/');
  if (slash == address.npos) return 0;
  const Result<std::int64_t> page = parse_integer(address.substr(slash + 1), 0, INT32_MAX);
  return page ? static_cast<std::size_t>(page.value()) : 0;
}

Result<CatalogueSection> catalogue_section_named(std::string_view name) {
  if (name.empty()) return CatalogueSection::topics;
  if (const WayIn* way = way_called(name)) return way->section;
  if (const auto section = enumerator_called<CatalogueSection>(name)) return *section;
  return Error{phrase("There is no page \"{}\".", {name.substr(0, 60)})};
}

}  // namespace netsplit::ui
