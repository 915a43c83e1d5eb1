// The panel of checks, drawn into a column: the right one, the drawer, or the phone's sheet.
#pragma once

#include "ui/toolkit/widgets.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

struct VerdictSign {
  Icon icon;
  ImU32 ink;
};

// A pass that is out of date is not green.
VerdictSign verdict_sign(PropertyStatus standing, bool expected, bool is_sampled, bool is_outdated);
VerdictSign verdict_sign(const JobFinding& finding, bool is_outdated);
VerdictSign verdict_sign(const JobResult& result, bool is_outdated);
std::string headline_text(const Phrase& headline);

void checker_panel(Workspace& workspace, Column& column);
// The way to the panel that stands below the properties of one run.
void checks_link(Workspace& workspace, Column& column);
// What came out of the task that is shown; part of the panel.
void checker_results(Workspace& workspace, Column& column);

// A row for each property that is being verified, or will be, and has no verdict yet.
void pending_property_rows(Workspace& workspace, Column& column);

}  // namespace netsplit::ui
