// The stage of a design lesson: the step's functions beside the diagram of the calls so far.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "core/explain/explanation.h"
#include "ui/diagrams/sequence/sequence_rows.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

// Whether the lesson's current page has this stage. Everything below requires that.
bool has_design_stage(const Scene& scene);

// The calls up to the cursor, with the step's functions as the `code`. A violation is included only
// if the step highlights its property.
Explanation explain_design_step(const Scene& scene);

// Marks the line with this number, if there is one. Returns the height.
float draw_design_code(Surface surface, const std::vector<SourceLine>& code, int marked_line,
                       const Rect& area);

// The code and the calls as text, for a screen reader.
std::vector<std::string> design_step_text(const Explanation& explanation);

class DesignStage {
 public:
  // Returns the place that is left for the time line.
  Rect draw(const Scene& scene, Controls& controls, Rect rect);
  // As explain_design_step, but cached.
  const Explanation& explanation(const Scene& scene);

 private:
  float draw_code_panel(const Scene& scene, const Rect& room, bool is_stacked) const;

  std::shared_ptr<const Explanation> explanation_;
  // The run, its step, the lesson's page, and whether the run is playing.
  std::tuple<std::uint64_t, std::uint64_t, std::size_t, bool> explained_for_;
  SequenceRows::Focus focus_;
  SequenceRows rows_;
};

}  // namespace netsplit::ui
