// The lesson's part of the window's JSON mirror (ui/accessibility.h).
#pragma once

#include <functional>
#include <span>
#include <string>

#include "ui/screens/lesson/next_action.h"
#include "ui/toolkit/json_builder.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

// Adds the member "lesson" to the open object, if the scenario has a lesson or there is a page.
// A screen that shows the lesson page by page adds the page's keys through `write_page`.
void write_lesson(JsonBuilder& out, const Scene& scene,
                  const std::function<void()>& write_page = {});
void write_lesson_page(JsonBuilder& out, const Scene& scene, const NextAction& next,
                       std::span<const std::string> stage_text = {});

}  // namespace netsplit::ui
