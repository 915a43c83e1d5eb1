// The network as one works with it: the drawing, and the tools that act on it. Its gestures are in
// canvas_gestures.cpp, menus in canvas_menu.cpp.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ui/network/drawing.h"
#include "ui/network/offer_row.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

struct Command;

// The room that the row of tools leaves for the Compare button; 0 if that button is elsewhere.
float compare_room_in_tool_row(const Scene& scene);

class Canvas : private NetworkDrawing {
 public:
  // Several canvases need several names.
  std::string region = "network";
  using NetworkDrawing::bare, NetworkDrawing::dims_rest, NetworkDrawing::large;
  using NetworkDrawing::corner, NetworkDrawing::head;

  void frame(Workspace& workspace, const Rect& rect);
  // The tools and hints that float over the network.
  void overlay(Workspace& workspace, const Rect& rect);
  // Where the legend and zoom buttons are.
  Rect view_bar(const Scene& scene, const Rect& rect) const;
  bool moving() const { return dragging_ != Drag::none; }

 private:
  enum class Drag : std::uint8_t { none, pan, node, knife, lasso, clock };
  enum class Menu : std::uint8_t { none, node, link, message, requests, island, clock, inbox };
  struct ViewButton {
    std::string_view name;
    const Command* command;
    ButtonLook look;
    float width;
  };
  static Offers offers_of(const Scene& scene);
  static Hit hit_of(const std::optional<NetworkTarget>& target);
  Hit hit(const Scene& scene, ImVec2 mouse) const;
  Gesture gesture() const;

  // Gestures.
  void act(Workspace& workspace, const Rect& rect);
  void zoom_by(float factor, ImVec2 about);
  void begin_drag(Scene& scene);
  void go_on_dragging(Workspace& workspace);
  void end_drag(Workspace& workspace);
  void press(Workspace& workspace, const Hit& at);
  void press_link(Workspace& workspace, const LinkShown& link);
  void press_with_partition_tool(Workspace& workspace, NodeId node, ImVec2 at);
  void press_waiting_message(Workspace& workspace, std::size_t index, ImVec2 anchor);
  void press_row(Workspace& workspace, const InboxRow& row);
  void finish_lasso(Workspace& workspace);
  void step_aside(const Scene& scene);
  void keep_places(Workspace& workspace);
  std::vector<NodeId> nodes_in_lasso(const Scene& scene) const;
  std::int64_t island_at(ImVec2 point) const;
  bool opens_island_of(const Scene& scene, NodeId node, bool by_key);
  std::int64_t drift_of_drag() const;
  void enter(Workspace& workspace, const NetworkTarget& target);
  void enter_selection(Workspace& workspace);
  void mark(Workspace& workspace, NodeId id);
  bool grant(Workspace& workspace);

  void draw_lasso(const Scene& scene) const;
  void draw_hints(const Scene& scene, const Rect& rect) const;
  void draw_long_seek(Workspace& workspace, const Rect& rect) const;
  void draw_narration(const Scene& scene, const Rect& rect) const;
  std::vector<ViewButton> view_buttons(const Scene& scene) const;
  void draw_view_buttons(Workspace& workspace, const Rect& rect);

  // canvas_actions.cpp
  static std::vector<std::string> requests_of(const Scene& scene, NodeId node);
  static void inject(Workspace& workspace, const Input& input);
  void draw_offer_row(Workspace& workspace);
  bool offers_new_nodes(const Scene& scene) const;
  void draw_node_bar(Workspace& workspace);

  // Menus and tips.
  void explain(Workspace& workspace);
  void node_tip(Workspace& workspace, NodeId id);
  void message_tip(Workspace& workspace, std::size_t index);
  void open_menu(Workspace& workspace, const Hit& at, ImVec2 anchor, bool by_key = false);
  void ask_for(Menu menu, ImVec2 anchor, bool by_key = false);
  void menus(Workspace& workspace);
  ImVec2 pivot_for(const Scene& scene) const;
  bool begin_menu(const Scene& scene);
  // One row; `less_css` is left free at its right.
  bool entry(Workspace& workspace, std::string_view name, Icon icon, std::string_view label,
             float less_css = 0);
  void node_menu(Workspace& workspace);
  void link_menu(Workspace& workspace);
  void message_menu(Workspace& workspace);
  void message_fields(Workspace& workspace, const MessageView& message);
  void delay_row(Workspace& workspace);
  void request_entries(Workspace& workspace);
  void requests_menu(Workspace& workspace);
  void island_menu(Workspace& workspace);
  void clock_menu(Workspace& workspace);
  void inbox_menu(Workspace& workspace);

  OfferRow row_;
  Drag dragging_ = Drag::none;
  bool moved_ = false;
  NodeId dragged_;
  ImVec2 pressed_at_;
  Hit pressed_on_;
  Hit hot_;
  bool hovered_ = false;
  std::vector<ImVec2> lasso_;

  Menu asked_ = Menu::none;  // to be opened in this frame
  Menu shown_ = Menu::none;  // the one that was opened last
  ImVec2 anchor_;
  ImVec2 pivot_;
  ImVec2 menu_size_{0, 0};   // of the one that was shown last
  std::int32_t focus_ = -1;  // the entry that Enter would take
  std::int32_t entries_ = 0;
  bool take_focused_ = false;
  NodeId menu_node_;
  std::int64_t menu_link_ = -1;
  std::int64_t menu_island_ = -1;
  MessageId menu_message_ = 0;
  Time delay_us_ = 0;
  std::string edited_;  // the field of the message that is being written
  char edit_[64] = "";
  bool edit_begun_ = false;
};

}  // namespace netsplit::ui
