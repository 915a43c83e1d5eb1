// The editor of what is open: parameters, network, nodes, script, and the run's own settings. Every
// change is a run of its own and can be undone.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ui/toolkit/inputs.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/setup_edit.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

inline constexpr float editor_width_css = 440;
inline constexpr std::size_t none_open = static_cast<std::size_t>(-1);

struct EditorState {
  Inputs fields;
  // Which row shows its details.
  std::size_t input = none_open, group = none_open, link = none_open, step = none_open;
  std::string asked, answer;  // the run's answer to the open step's question, and of what
};

// What a frame of the editor works on. A change is noted while the rows are drawn, and made when
// all of them have been.
struct Editing {
  Workspace& workspace;
  Inputs& fields;
  EditorState& state;
  Column& column;
  const ProtocolInfo& protocol;
  std::optional<Scenario> changed;
  std::string by, typed;  // the field that asked for it, and what stands in it

  const Setup& setup() const { return workspace.session().setup(); }
  // What to change; Requires: nothing else has changed in this frame.
  Scenario& change(std::string_view field, std::string_view text = {});
  float row_height() const { return px(workspace.touch ? 44 : 32); }
};

std::string_view section_title(Section section);

void editor_drawer(Workspace& workspace, EditorState& state, Section& section, float width,
                   float height);

// The sections, each in a file of its own.
void edit_parameters(Editing& edit);
void edit_network(Editing& edit);
void edit_nodes(Editing& edit);
void edit_script(Editing& edit);
void edit_lesson(Editing& edit);
void edit_run(Editing& edit);

// Rows that they share. `info` gives name, unit, range, usual value and explanation.
struct ValueRow {
  std::string name;  // of the control
  std::string label;
  const ParameterInfo& info;
  std::int64_t value = 0;
  bool explained = true;
};
// Describes a value that is not a parameter of the protocol. The default range suits a flag.
ParameterInfo value_info(Unit unit, std::string_view sentence, std::int64_t low = 0,
                         std::int64_t high = 1, std::int64_t usual = 0);
// The new value when another one was entered.
std::optional<std::int64_t> value_row(Editing& edit, const ValueRow& row);
// A label with a text field; true when another text was entered.
bool text_row(Editing& edit, const std::string& name, std::string_view label,
              std::string_view shown, std::string& entered, std::string_view hint = {});
// A label, and the rectangle beside it for a control.
Rect labelled(Editing& edit, std::string_view label);
// The settings of a link as rows; true when one was changed in `link`.
bool link_rows(Editing& edit, const std::string& prefix, LinkSpec& link, bool explained);
// A button as wide as the column.
bool wide_button(Editing& edit, const std::string& name, Icon icon, std::string_view label);

// field_text() within a sentence: large numbers are grouped, and no line breaks within.
std::string told_text(const ParameterInfo& info, std::int64_t value);
// The inverse of field_text(). An error says what is expected, in the language of the window.
Result<std::int64_t> read_field(const ParameterInfo& info, std::string_view text);
Result<std::uint64_t> read_seed(std::string_view text);

// An input of the script in words: "Cut · alice – lock".
std::string_view action_word(Action action);
std::string input_words(const Input& input, const NodeIndex& index);

}  // namespace netsplit::ui
