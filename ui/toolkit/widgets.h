// The window's own controls. Each is drawn from shapes, hit-tested by ImGui, and recorded by name
// with its rectangle, so that the page's mirror and the browser tests can find it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/toolkit/draw.h"
#include "ui/toolkit/icons.h"

namespace netsplit::ui {

struct Control {
  std::string name;
  Rect rect;
  bool enabled = true;
  bool stops = false;  // the keyboard can be here
  int layer = 0;       // 0 the window, 1 what floats over it, 2 a menu
};

enum class OutlineRole : std::uint8_t { button, field, title, heading, text };

// A control or a piece of text, as a screen reader presents it.
struct OutlineItem {
  OutlineRole role = OutlineRole::button;
  std::string name;  // of the control; empty for text
  std::string label;
  std::string detail;
  bool on = false;  // selected, or switched on
  bool enabled = true;
  int layer = 0;
};

// What can be pressed, filled anew every frame; and which of them has the keyboard. Tab goes on in
// the order of drawing, within the topmost layer; Enter presses.
struct Controls {
  std::vector<Control> list;
  std::vector<OutlineItem> outline;  // the described controls and texts, in the order of drawing
  int layer = 0;                     // of what is drawn now
  bool touch = false;                // fingers need larger targets
  std::string focus;                 // the control that has the keyboard; "" when none has
  // Gets the focus when a key press has removed or disabled the focused control. A view sets it
  // in each frame.
  std::string default_focus;

  void add(std::string_view name, const Rect& rect, bool enabled = true) {
    list.push_back({std::string(name), rect, enabled, false, layer});
  }
  // A control that the keyboard can reach; true when it was pressed by it in this frame.
  // Requires: inside an ImGui window.
  bool stop(std::string_view name, const Rect& rect, bool enabled = true);
  // The same for a text field. Returns true when the field should start to take text.
  bool field(std::string_view name, const Rect& rect, std::string_view label,
             std::string_view value);
  // Reports that this field has the text cursor, so that Tab continues from it.
  void note_typing(std::string_view name);

  // Puts the control that was added last into the outline, or replaces its description there.
  void describe(std::string_view name, std::string_view label, std::string_view detail = {},
                bool on = false);
  void add_text(OutlineRole role, std::string_view text);
  // The focused control. If it was not described, its label is the text that was drawn on it.
  std::optional<OutlineItem> focused_item() const;
  int top_layer() const;

  void begin_frame();
  // Replaces a lost focus, and draws the ring around the focused control.
  void end_frame();
  // False when there is none further; nothing has the keyboard then. Without a focused control,
  // it continues from the control that was last clicked or focused.
  bool move_focus(bool back);
  void focus_on(std::string_view name);
  // The control reacts in the next frame, whether or not it has the focus.
  void press(std::string_view name);

 private:
  const Control* find_stop(std::string_view name) const;

  std::string pressed_;          // by key or by a screen reader, in this frame
  std::string clicked_;          // or typed into, since the focus last moved
  std::string focus_text_;       // drawn on the focused control
  std::size_t focus_index_ = 0;  // in `list`, when the focused control was last drawn
  bool focus_pressed_ = false;   // the focused control was pressed since it got the focus
  bool keeps_typing_ = false;    // Tab has just left a text field
  bool revealed_ = true;         // the ring has been scrolled into view
};

struct ButtonLook {
  Icon icon = Icon::none;
  std::string_view label = {};
  std::string_view key = {};  // shown after the label, faintly
  std::string_view tip = {};
  std::string tip_key = {};  // the key that does the same, in a line of its own
  bool loud = false;         // the one filled button
  bool plain = false;        // no surface until hovered
  bool on = false;           // a chosen tab or tool
  bool enabled = true;
  bool left = false;  // label at the left edge; too long a one goes on in a second line
  Type type = Type::body;
};

// A button for little room, with a small label below its icon. Requires: inside an ImGui window.
bool stacked_button(Controls& controls, std::string_view name, const Rect& rect,
                    const ButtonLook& look);

// A transparent area that reacts. Requires: inside an ImGui window.
struct Touch {
  bool hovered = false, pressed = false, held = false, right = false;
};
Touch touch_area(Controls& controls, std::string_view name, const Rect& rect, bool enabled = true);

float button_width(const ButtonLook& look);
// How high one with its label at the left must be for the label to be read whole; at least `least`.
float button_height(const ButtonLook& look, float width, float least);
bool button(Controls& controls, std::string_view name, const Rect& rect, const ButtonLook& look);
// A line of text that is a link.
bool text_link(Controls& controls, std::string_view name, float x, float baseline, Type type,
               std::string_view label);

// A bubble near the mouse that says what an item does; what stands after a line feed is its key.
void tip(std::string_view text);
// A bubble of several paragraphs, shown at once.
struct TipLine {
  Type type;
  ImU32 color;
  std::string text;
};
void tip_lines(const std::vector<TipLine>& lines, float width_max);

// A region of the window: no frame, no title. A floating one lies above the others.
enum class Region : std::uint8_t { fixed, scrolls, floats, floats_and_scrolls };
void begin_region(const char* name, const Rect& rect, ImU32 background,
                  Region kind = Region::fixed);
void end_region();
// Ends a region that scrolls, whose contents end at `bottom`.
void end_scrolling_region(float bottom);

// If the popup is open, returns true; the caller then fills it and calls ImGui::EndPopup().
bool begin_popup(const char* name, float padding_css = 6);
// Escape closes the popup that is being drawn.
void close_on_escape();

// Stacks a panel's contents from top to bottom inside the current region.
class Column {
 public:
  Column(float x, float y, float width) : x_(x), y_(y), width_(width) {}
  float x() const { return x_; }
  float y() const { return y_; }
  float width() const { return width_; }
  void skip(float css) { y_ += px(css); }
  void advance(float pixels) { y_ += pixels; }
  Rect take(float height) {
    const Rect r{x_, y_, width_, height};
    y_ += height;
    return r;
  }
  void heading(std::string_view text, std::string_view aside = {});
  void paragraph(Type type, ImU32 color, std::string_view text, float indent = 0);
  // The same, indented behind an icon.
  void signed_paragraph(Icon icon, ImU32 icon_color, Type type, ImU32 color, std::string_view text);
  // What is drawn between the two lies on a card.
  void begin_card(ImU32 border = 0);
  void end_card();
  // A name and a value; returns its rectangle.
  Rect row(std::string_view name, std::string_view value, ImU32 ink, Type type = Type::mono,
           float name_share = 0.36f);

 private:
  float x_, y_, width_;
  float card_top_ = 0;
  std::ptrdiff_t card_item_ = 0;  // the first item of the card in a recorded screen
  ImU32 card_border_ = 0;
  ImDrawListSplitter splitter_;
};

// Places controls of one height side by side in a column, in as many rows as they need.
class Flow {
 public:
  Flow(Column& column, float height, float gap) : column_(column), height_(height), gap_(gap) {}

  Rect take(float width);

 private:
  Column& column_;
  float height_, gap_;
  Rect rest_;  // of the present row
};

}  // namespace netsplit::ui
