// How the user has arranged the lab. The app keeps this between visits, because opening another run
// or the code editor replaces the screen. Only the lab and the design screen see it.
#pragma once

#include <cstdint>
#include <optional>

#include "ui/workspace/screen.h"

namespace netsplit::ui {

// The tabs below the network on a phone.
enum class Sheet : std::uint8_t { time, overview, inspect, check, data };

struct LabState {
  Sheet sheet = Sheet::overview;
  bool details_open = false;  // the right column lists all properties, parameters and costs
  bool drawer_open = false;   // a medium window shows the right column beside the left column
  bool check_open = false;    // the right column shows the checks
  bool legend_open = false;
  float left_share = 1, time_share = 1, right_share = 1;  // of the default size; 0 is collapsed
  Section section = Section::parameters;                  // of the scenario editor
  // The document whose scenario editor was open when the user left the lab.
  std::optional<std::uint64_t> edited_document;
  std::optional<std::uint64_t> viewed_document;  // to which the diagram's zoom and lines belong
};

}  // namespace netsplit::ui
