// The sentence that says what the result on the design screen is about, and how far to trust it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ui/screens/design/design_loop.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

struct DesignNotice {
  Icon icon{};
  ImU32 ink = 0;
  std::string title;
  std::string text = {};
  std::string_view button = {};  // the label; empty if there is no button
  std::string_view command = {};
};

// What became of the finding in the current code. Empty without a finding, or before any edit.
std::optional<DesignNotice> replay_notice(const Workspace& workspace, const DesignLoop& loop);
// The notice above the steps. Empty while a finding speaks for itself.
std::optional<DesignNotice> steps_notice(const Workspace& workspace, const DesignLoop& loop);

float notice_height(const Workspace& workspace, const DesignNotice& notice, float width);
void notice_card(Workspace& workspace, Column& column, const DesignNotice& notice);

}  // namespace netsplit::ui
