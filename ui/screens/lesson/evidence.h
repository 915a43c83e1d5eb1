// What a lesson's step points at besides the network: verdicts, fields, operations and costs. The
// lab has panels for these; the lesson view shows only the lines that the step names.
#pragma once

#include <string>
#include <vector>

#include "ui/toolkit/widgets.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

struct Evidence {
  std::string label;
  std::string value;
  Tone tone = Tone::plain;
  bool verdict = false;  // the value is a sentence
};

// For the step that is shown, at the cursor. Cost: the meters walk through the clients' history.
std::vector<Evidence> evidence_of(const Scene& scene);

void draw_evidence(const std::vector<Evidence>& lines, Column& column);
// How far draw_evidence() advances a column of this width.
float evidence_height(const std::vector<Evidence>& lines, float width);

}  // namespace netsplit::ui
