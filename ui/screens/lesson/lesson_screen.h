// The lesson screen: the stage, one step in large type, Back and Next.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "ui/screens/lesson/design_stage.h"
#include "ui/screens/lesson/lesson_stage.h"
#include "ui/screens/lesson/lesson_storyline.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

// Requires: the open scenario has a lesson.
class LessonScreen : public Screen {
 public:
  LessonScreen(to::Lesson where, LessonBookmark& bookmark)
      : Screen(ScreenKind::lesson), first_page_(where.page), bookmark_(bookmark) {}

  void enter(Workspace& workspace) override;
  void leave(Workspace& workspace) override;
  void advance(Workspace& workspace, double dt_s) override;
  void draw(Workspace& workspace, const Rect& window) override;
  std::optional<Status> command(Workspace& workspace, std::string_view name,
                                std::string_view argument) override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;
  std::string short_address(const Workspace& workspace) const override;
  ShareLink link(const Workspace& workspace) const override;
  bool restore(Workspace& workspace, LinkView& view) override;
  bool is_moving(const Workspace& workspace) const override;
  bool is_seeking(const Workspace& workspace) const override;
  bool has_own_keys() const override { return true; }

 private:
  bool is_rewound(const Scene& scene) const;
  void focus_question(const Scene& scene, Controls& controls);
  void draw_text(Workspace& workspace, const Rect& rect, bool compact);
  void draw_stage(Workspace& workspace, const Rect& rect);

  std::optional<std::size_t> first_page_;
  LessonBookmark& bookmark_;
  LessonStoryline storyline_;
  LessonStage stage_;
  DesignStage design_stage_;
  float text_height_ = 0;  // of the last frame's text, in pixels
  std::optional<std::size_t> scrolled_for_page_;
  bool asks_ = false;  // the last frame showed a question
};

}  // namespace netsplit::ui
