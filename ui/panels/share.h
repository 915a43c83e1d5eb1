// The Share dialog of every screen: a link, a figure for another page, a picture and a video of
// what the screen shows.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>

#include "core/report/picture/picture.h"
#include "ui/panels/challenges.h"
#include "ui/toolkit/inputs.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

enum class SharePart : std::uint8_t { figure, picture, video, challenge };

struct ShareState {
  SharePart part = SharePart::figure;
  std::size_t theme = 0;   // the reader's or the window's, light, dark
  std::size_t width = 0;   // of the figure's preview: a laptop's column, a phone's
  std::size_t format = 0;  // SVG, PNG
  picture::Picture preview;
  // The part, theme, width, run and step that the preview shows.
  std::optional<std::tuple<SharePart, std::size_t, std::size_t, std::uint64_t, std::uint64_t>>
      previewed;
  Inputs fields;
  ChallengeMakerState maker;
  float height = 0;  // of the tallest part so far
};

void share_overlay(Workspace& workspace, ShareState& state, float width, float height);

}  // namespace netsplit::ui
