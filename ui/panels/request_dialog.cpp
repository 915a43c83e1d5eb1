// Asks for the arguments of a request before the request is made.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error_text.h"
#include "ui/analysis/request_trial.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

std::string argument_label(const std::string& name) {
  return field_name(name.ends_with("_us") ? name.substr(0, name.size() - 3) : name);
}

// The simulator's errors name the request and the argument as a scenario file does. The dialog
// has the request in its title, and shows the argument by its label.
Phrase in_dialog_words(const Phrase& error, const Input& request, const std::string& name) {
  if (error == Phrase("request." + request.name + ": ")) return {};
  std::vector<Phrase> parts;
  bool has_label = false;  // a later part with the same text is what the user has typed
  for (const Phrase& part : error.arguments()) {
    if (!has_label && part == quoted_phrase(name)) {
      parts.push_back(quoted_phrase(argument_label(name)));
      has_label = true;
    } else {
      parts.push_back(has_label ? part : in_dialog_words(part, request, name));
    }
  }
  return {error.kind(), error.text(), std::move(parts)};
}

// An argument that names a node starts with the first value that is offered for it.
void prepare_request(Workspace& workspace, RequestState& state) {
  Input& request = workspace.asked_request;
  state.node_choices.clear();
  for (auto& [name, value] : request.arguments) {
    std::vector<std::string> nodes = offered_nodes(*workspace.timeline, request, name);
    if (nodes.empty()) continue;
    value = nodes.front();
    state.node_choices[name] = std::move(nodes);
  }
  state.tried.reset();
  state.fields = {};
  state.fields.asked = "request.argument." + request.arguments.front().first;
  workspace.controls.focus_on(state.fields.asked);
}

void draw_argument_row(Workspace& workspace, RequestState& state, const std::string& name,
                       std::string& value, Column& column) {
  Inputs& fields = state.fields;
  const std::string control = "request.argument." + name;
  const bool is_duration = name.ends_with("_us");
  const std::string label = argument_label(name);
  column.paragraph(Type::strong, palette().text, label);
  column.skip(5);
  const Rect row = column.take(control_row_height(workspace));
  if (const auto found = state.node_choices.find(name); found != state.node_choices.end()) {
    const std::vector<std::string>& nodes = found->second;
    const auto shown =
        static_cast<std::size_t>(std::find(nodes.begin(), nodes.end(), value) - nodes.begin());
    std::vector<std::string> labels = nodes;
    if (labels.front().empty()) labels.front() = t("default");
    const std::size_t chosen = dropdown(workspace.controls, control, row, labels, shown);
    workspace.controls.describe(control, label + ": " + labels[chosen]);
    value = nodes[chosen];
  } else {
    std::string entered;
    if (text_field(
            workspace.controls, fields, control, row, value, entered, Type::mono,
            is_duration ? t("{}: a duration, such as 500ms", {label}) : t("{}: default", {label})))
      value = entered;
    if (fields.active == control) value = fields.typed;
    refusal(fields, control, column);
  }
  column.skip(10);
}

// Returns false if an argument is refused.
bool send_asked_request(Workspace& workspace, Inputs& fields) {
  Input request = workspace.asked_request;
  std::erase_if(request.arguments, [](const auto& argument) { return argument.second.empty(); });
  for (const auto& [name, value] : request.arguments) {
    Input sample = request;
    sample.arguments = {{name, value}};
    if (const Status known = workspace.session().check_input(sample); !known) {
      fields.refuse("request.argument." + name, value,
                    in_dialog_words(known.error_phrase(), request, name));
      return false;
    }
  }
  return workspace.apply(std::move(request));
}

}  // namespace

void request_overlay(Workspace& workspace, RequestState& state, float width, float height) {
  Input& request = workspace.asked_request;
  if (request.groups[0][0].value >= workspace.session().node_count()) {  // Undo has removed it
    workspace.overlay = Overlay::none;
    return;
  }
  const Dialog dialog = begin_dialog(workspace, "request",
                                     {px(360), std::max(px(200), state.height)}, {width, height});
  const std::string title = t("Request: {}", {translated_name(request.name)});
  draw::text_in(ImGui::GetWindowDrawList(), dialog.title, Type::title, palette().text, title);
  workspace.controls.add_text(OutlineRole::heading, title);
  if (dialog.appears) prepare_request(workspace, state);
  const bool is_entered =
      !state.fields.active.empty() && ImGui::IsKeyPressed(ImGuiKey_Enter, false);
  Column column(dialog.title.x, dialog.title.bottom() + px(8), dialog.title.w);
  for (auto& [name, value] : request.arguments)
    draw_argument_row(workspace, state, name, value, column);
  if (std::exchange(state.tried, request) != request)
    state.is_ignored = effect_of_request(*workspace.timeline, request) == RequestEffect::ignored;
  const std::string node = workspace.session().node_name(request.groups[0][0]);
  if (state.is_ignored) {
    const std::string note = t("{} would ignore this request in its present state.", {node});
    column.paragraph(Type::body, palette().orange, note);
    workspace.controls.add_text(OutlineRole::text, note);
    column.skip(10);
  }
  const std::string label = t("Send to {}", {node});
  const bool is_pressed =
      button(workspace.controls, "request.send", column.take(control_row_height(workspace)),
             {.label = label, .loud = !state.is_ignored, .enabled = !state.is_ignored});
  if ((is_pressed || is_entered) && !state.is_ignored &&
      send_asked_request(workspace, state.fields))
    workspace.overlay = Overlay::none;
  state.height = end_dialog(dialog, column.y());
}

}  // namespace netsplit::ui
