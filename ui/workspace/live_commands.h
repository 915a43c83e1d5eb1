// The commands of a live run, and those that choose what the lab shows.
#pragma once

#include <string_view>

#include "ui/workspace/workspace.h"

namespace netsplit::ui::actions {

Status switch_traffic(Workspace& w, std::string_view argument);
Status switch_chaos(Workspace& w, std::string_view argument);
Status suggest(Workspace& w, std::string_view argument);
Status rewind(Workspace& w, std::string_view argument);
Status show_details(Workspace& w, std::string_view argument);
Status show_chart(Workspace& w, std::string_view argument);
Status show_heartbeats(Workspace& w, std::string_view argument);

}  // namespace netsplit::ui::actions
