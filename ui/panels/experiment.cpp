// What a scenario offers beside its run: its summary, its lesson, its key moments and its
// successor.
#include <cstddef>
#include <string>
#include <string_view>

#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t staging_keys_max = 9;

void key_moments(Workspace& workspace, Column& column) {
  if (workspace.scenario.stagings.empty()) return;
  column.skip(6);
  column.heading(t("Key moments"));
  for (std::size_t i = 0; i < workspace.scenario.stagings.size(); ++i) {
    const Staging& staging = workspace.scenario.stagings[i];
    const std::string key = i < staging_keys_max && !workspace.touch ? std::to_string(i + 1) : "";
    command_row(workspace, column, "staging." + std::to_string(i),
                {.icon = staging.then.empty() ? Icon::play : Icon::branch,
                 .label = translated(workspace.scenario, staging.title),
                 .key = key,
                 .left = true,
                 .type = Type::caption},
                "stage:" + std::to_string(i));
  }
}

}  // namespace

void command_row(Workspace& workspace, Column& column, std::string_view name,
                 const ButtonLook& look, std::string_view command) {
  const bool is_large = workspace.touch || workspace.places.form == Form::narrow;
  const Rect row = column.take(button_height(look, column.width(), px(is_large ? 44 : 30)));
  if (button(workspace.controls, name, row, look)) workspace.command(command);
  column.skip(6);
}

void lesson_button(Workspace& workspace, Column& column) {
  if (workspace.scenario.lesson.empty()) return;
  command_row(workspace, column, "learn",
              {.icon = Icon::play, .label = t("Open the lesson"), .loud = true}, "learn");
  column.skip(4);
}

void experiment_panel(Workspace& workspace, Column& column) {
  const Scenario& scenario = workspace.scenario;
  lesson_button(workspace, column);
  const std::string_view text = workspace.lesson.left
                                    ? t("You changed this run. The lesson describes the original.")
                                    : translated(scenario, scenario.summary);
  if (!text.empty()) {
    column.paragraph(Type::body, mix(palette().muted, palette().text, 0.6f), text);
    column.skip(6);
  }
  if (workspace.lesson.left) {
    command_row(workspace, column, "lesson.back",
                {.icon = Icon::undo, .label = t("Back to the original")}, "lesson_back");
  }
  key_moments(workspace, column);
  if (const Scenario* next = find_listed(scenario.next)) {
    column.skip(6);
    column.heading(t("Next in the library"));
    command_row(workspace, column, "next",
                {.icon = Icon::step,
                 .label = translated(*next, next->title),
                 .left = true,
                 .type = Type::caption},
                "open:" + next->id);
  }
  column.skip(10);
}

}  // namespace netsplit::ui
