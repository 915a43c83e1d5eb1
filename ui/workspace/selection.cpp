// Selecting nodes and messages with the keyboard.
#include <algorithm>
#include <string>
#include <vector>

#include "ui/text/strings.h"
#include "ui/workspace/playback.h"

namespace netsplit::ui {

void Playback::select_next_node(bool back) {
  const std::int32_t count = session().node_count();
  const std::int32_t from = selected_node == nobody ? (back ? 0 : -1) : selected_node.value;
  selected_node = NodeId{(from + (back ? count - 1 : 1)) % count};
  selected_message = 0;
}

void Playback::select_next_message(bool back) {
  const std::vector<MessageView>& messages = moment.messages;
  if (messages.empty()) return say_toast(phrase("No messages are in flight."));
  const auto now = std::find_if(messages.begin(), messages.end(), [&](const MessageView& each) {
    return each.id == selected_message;
  });
  const std::size_t count = messages.size();
  const std::size_t from = now == messages.end() ? (back ? 0 : count - 1)
                                                 : static_cast<std::size_t>(now - messages.begin());
  selected_message = messages[(from + (back ? count - 1 : 1)) % count].id;
  play(false);  // it must not arrive before something is done about it
}

void Playback::let_go() {
  if (!marked.empty() || selected_message != 0) {
    marked.clear();
    selected_message = 0;
  } else if (pending_seek) {
    pending_seek.reset();
  } else if (selected_event != no_event) {
    selected_event = no_event;
  } else {
    selected_node = nobody;
  }
}

}  // namespace netsplit::ui
