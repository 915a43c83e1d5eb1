// The run that failed, beside the same faults in the edited code.
#pragma once

#include <memory>

#include "ui/diagrams/sequence/sequence_rows.h"
#include "ui/screens/design/design_state.h"

namespace netsplit::ui {

struct Workspace;

class ComparisonPage {
 public:
  // Returns true when the user leaves the page. Requires: the workspace shows the replayed run.
  bool frame(Workspace& workspace, const DesignFinding& finding, const Rect& rect);

 private:
  Setup explained_;  // the run of `before_`
  std::shared_ptr<const Explanation> before_;
  SequenceRows before_rows_;
  SequenceRows after_rows_;
  bool shows_before_ = false;  // a phone has room for only one of the two
};

}  // namespace netsplit::ui
