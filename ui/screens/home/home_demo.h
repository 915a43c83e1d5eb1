// The live scene of the first screen: the playground of locks, shown as a figure of the essay is.
// It has a workspace of its own, so that playing with it does not replace the user's work.
#pragma once

#include <cstdint>
#include <string_view>

#include "ui/toolkit/json_builder.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

class HomeDemo {
 public:
  explicit HomeDemo(const Workspace& window);
  HomeDemo(const HomeDemo&) = delete;
  HomeDemo& operator=(const HomeDemo&) = delete;

  void advance(const Workspace& window, double dt_s);
  // Draws regions of its own, and records its controls in the window. A `title` replaces that of
  // the playground.
  void draw(Workspace& window, const Rect& rect, std::string_view title);

  // Calls `use` while the run has the title, the summary and the diagram of the library's
  // playground, as the receiver of its link will see it.
  void as_playground(FunctionRef<void(Workspace&)> use);

  bool is_moving() const;
  void write_state(JsonBuilder& out);

 private:
  void restart();
  // Continues the run in the window, on the screen of the playground.
  void open_full_size(Workspace& window);

  Workspace figure_;
  std::uint64_t window_generation_ = 0;  // a change of language begins a new one
  bool opens_full_size_ = false;
};

}  // namespace netsplit::ui
