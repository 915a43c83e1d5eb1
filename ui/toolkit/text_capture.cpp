#include "ui/toolkit/text_capture.h"

namespace netsplit::ui {
namespace {

Rect captured_area;
std::string* captured_text = nullptr;

}  // namespace

void begin_text_capture(const Rect& area, std::string& text) {
  captured_area = area.grown(1);
  captured_text = &text;
}

void end_text_capture() { captured_text = nullptr; }

void capture_text(ImVec2 place, std::string_view text) {
  if (captured_text == nullptr || text.empty() || !captured_area.contains(place)) return;
  if (!captured_text->empty()) *captured_text += ' ';
  *captured_text += text;
}

}  // namespace netsplit::ui
