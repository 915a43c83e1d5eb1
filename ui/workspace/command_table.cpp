// The table of commands, by subject.
#include <vector>

#include "core/library/library.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/command_actions.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/lesson_commands.h"
#include "ui/workspace/live_commands.h"
#include "ui/workspace/sharing.h"
#include "ui/workspace/work_file.h"

namespace netsplit::ui {
namespace {

using namespace actions;  // NOLINT(google-build-using-namespace): a table names many
using Shift = Key::Shift;

constexpr Key on(ImGuiKey key, Shift shift = Shift::either, bool repeats = false) {
  return {.key = key, .shift = shift, .repeats = repeats};
}
constexpr Key with_control(ImGuiKey key, Shift shift = Shift::either) {
  return {.key = key, .control = true, .shift = shift};
}

// For the released commands that have nothing left to do.
Status do_nothing(Workspace& /*workspace*/, std::string_view /*argument*/) { return Done{}; }

// The list of keys names only the first and the last digit.
constexpr Command digit(std::string_view number) {
  const int value = number[0] - '0';
  return {.name = "number",
          .argument = number,
          .act = indexed<press_number>,
          .keys = {Key{.key = static_cast<ImGuiKey>(ImGuiKey_0 + value),
                       .on_pad = static_cast<ImGuiKey>(ImGuiKey_Keypad0 + value)}},
          .key_does = value == 1 || value == 9 ? translatable("Go to a key moment") : nullptr};
}

constexpr Command tool_command(std::string_view tool, ImGuiKey key, Icon icon, Text title,
                               Text tip) {
  return {.name = "select_tool",
          .argument = tool,
          .act = select_tool,
          .needs_simulation = tool != "select",
          .keys = {on(key)},
          .icon = icon,
          .title = title,
          .group = translatable("Tool: {}"),
          .tip = tip,
          .key_does = title};
}

constexpr Command editor_section(std::string_view section, Text title) {
  return {.name = "edit",
          .argument = section,
          .act = edit,
          .needs_simulation = section != "lesson",
          .title = title,
          .group = translatable("Edit: {}")};
}

const Command playback_commands[] = {
    {.name = "toggle_play",
     .act = play_or_stop,
     .keys = {on(ImGuiKey_Space)},
     .icon = Icon::play,
     .title = translatable("Play"),
     .key_does = translatable("Play or pause")},
    {.name = "play",
     .act = [](Workspace& w, std::string_view) -> Status { return w.play(true), Done{}; }},
    {.name = "pause",
     .act = [](Workspace& w, std::string_view) -> Status { return w.play(false), Done{}; }},
    {.name = "step_back",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.sequence.is_open ? go_to_sequence_step(w, "back") : (w.step_back(), Done{});
     },
     .keys = {on(ImGuiKey_LeftArrow, Shift::without, true)},
     .icon = Icon::step_back,
     .title = translatable("Step back one event"),
     .key_does = translatable("Step back or forward one event")},
    {.name = "step",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.sequence.is_open ? go_to_sequence_step(w, "next") : (w.step(), Done{});
     },
     .keys = {on(ImGuiKey_RightArrow, Shift::without, true)},
     .icon = Icon::step,
     .title = translatable("Step forward one event"),
     .key_does = translatable("Step back or forward one event")},
    {.name = "home",
     .act = to_start,
     .keys = {on(ImGuiKey_Home, Shift::without)},
     .icon = Icon::restart,
     .title = translatable("Go to the start of the run"),
     .key_does = translatable("Go to the start or the end")},
    {.name = "restart", .act = to_start},
    {.name = "end",
     .act = plain<&Workspace::to_end>,
     .keys = {on(ImGuiKey_End)},
     .title = translatable("Go to the end of the run"),
     .key_does = translatable("Go to the start or the end")},
    {.name = "faster",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.set_speed(w.speed * 1.25), Done{};
     },
     .keys = {on(ImGuiKey_UpArrow, Shift::without, true)},
     .key_does = translatable("Play faster or slower")},
    {.name = "slower",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.set_speed(w.speed / 1.25), Done{};
     },
     .keys = {on(ImGuiKey_DownArrow, Shift::without, true)},
     .key_does = translatable("Play faster or slower")},
    {.name = "seek", .act = numbered<seek>},
    {.name = "seek_step", .act = numbered<seek_step>},
    {.name = "speed", .act = numbered<set_speed>},
    {.name = "rewind", .act = actions::rewind},
    {.name = "share",
     .act = plain<&Workspace::share>,
     .icon = Icon::share,
     .title = translatable("Share"),
     .views = in_all_views},
    {.name = "record", .act = record, .views = in_all_views},
};

const Command lesson_commands[] = {
    {.name = "learn",
     .act =
         [](Workspace& w, std::string_view address) {
           return address.empty() ? w.show_run_on(ScreenKind::lesson) : w.open_lesson(address);
         },
     .icon = Icon::play,
     .title = translatable("Open the lesson view"),
     .views = in_all_views},
    {.name = "lesson_source",
     .act = [](Workspace& w, std::string_view) -> Status {
       const Scenario* listed = find_scenario(w.scenario.id);
       if (listed == nullptr || listed->takeaway.url.empty()) return Done{};
       if (w.host.open_url) return w.host.open_url(listed->takeaway.url), Done{};
       copy_to_clipboard(w, listed->takeaway.url, phrase("The address was copied."));
       return Done{};
     },
     .views = in_lesson},
    {.name = "lesson",
     .act = [](Workspace& w, std::string_view n) { return pass_to_lesson(w, "lesson", n); }},
    {.name = "lesson_next",
     .act = [](Workspace& w, std::string_view) { return pass_to_lesson(w, "lesson_next", {}); }},
    {.name = "lesson_previous",
     .act = [](Workspace& w,
               std::string_view) { return pass_to_lesson(w, "lesson_previous", {}); }},
    {.name = "lesson_restart",
     .act = [](Workspace& w, std::string_view) { return pass_to_lesson(w, "lesson_restart", {}); }},
    {.name = "lesson_show",
     .act = [](Workspace& w, std::string_view) { return pass_to_lesson(w, "lesson_show", {}); }},
    {.name = "answer",
     .act = [](Workspace& w, std::string_view n) { return pass_to_lesson(w, "answer", n); }},
    {.name = "lesson_back", .act = plain<&Workspace::show_original>},
    {.name = "read_on", .act = do_nothing, .views = in_all_views},
    {.name = "stage", .act = indexed<stage>},
    digit("1"),
    digit("2"),
    digit("3"),
    digit("4"),
    digit("5"),
    digit("6"),
    digit("7"),
    digit("8"),
    digit("9"),
};

const Command diagram_commands[] = {
    {.name = "time_zoom",
     .argument = "in",
     .act = zoom_time,
     .keys = {on(ImGuiKey_PageUp, Shift::without, true)},
     .key_does = translatable("Zoom the timeline in or out")},
    {.name = "time_zoom",
     .argument = "out",
     .act = zoom_time,
     .keys = {on(ImGuiKey_PageDown, Shift::without, true)},
     .key_does = translatable("Zoom the timeline in or out")},
    {.name = "time_pan",
     .argument = "left",
     .act = pan_time,
     .keys = {on(ImGuiKey_PageUp, Shift::with, true)},
     .key_does = translatable("Scroll the timeline")},
    {.name = "time_pan",
     .argument = "right",
     .act = pan_time,
     .keys = {on(ImGuiKey_PageDown, Shift::with, true)},
     .key_does = translatable("Scroll the timeline")},
    {.name = "time_fit",
     .act = [](Workspace& w, std::string_view) -> Status { return w.time_view.fit(), Done{}; },
     .keys = {on(ImGuiKey_Home, Shift::with)},
     .key_does = translatable("Fit the whole run in the diagram")},
    {.name = "time_axis", .act = choose_axis},
    {.name = "time_range", .act = show_range},
    {.name = "chart", .act = show_chart},
    {.name = "heartbeats", .act = show_heartbeats},
    {.name = "select", .act = select_node},
    {.name = "select_event", .act = select_event},
    {.name = "bad_event", .act = show_bad_event},
};

const Command analysis_commands[] = {
    {.name = "details", .act = show_details},
    {.name = "hide_line", .act = actions::on_line<&TimeView::hide>},
    {.name = "show_line", .act = actions::on_line<&TimeView::show>},
    {.name = "move_line", .act = move_line},
    {.name = "compare_events", .act = compare_events},
    {.name = "plot", .act = toggle_plot},
    {.name = "branch", .act = numbered<to_branch>},
    {.name = "name_branch", .act = name_branch},
    {.name = "delete_branch", .act = delete_branch},
    {.name = "compare_branches", .act = compare_branches},
    {.name = "show_verdict", .act = do_nothing},  // it opens the lab, which hides no verdict
    {.name = "event", .act = go_to_event, .views = in_challenge},
};

const Command network_commands[] = {
    tool_command("select", ImGuiKey_V, Icon::pointer, translatable("Select"),
                 translatable("Select a node, a link or a message")),
    tool_command("cut", ImGuiKey_C, Icon::scissors, translatable("Cut"),
                 translatable("Select a link to cut or heal it, or drag across several links")),
    tool_command(
        "partition", ImGuiKey_L, Icon::lasso, translatable("Partition"),
        translatable(
            "Draw a line between nodes, or a loop around some. Select a partition to heal it")),
    tool_command(
        "pause", ImGuiKey_P, Icon::pause_bars, translatable("Pause"),
        translatable(
            "Pause a node, as a long garbage collection would. Select it again to resume it")),
    tool_command(
        "crash", ImGuiKey_X, Icon::cross, translatable("Crash"),
        translatable(
            "Crash a node: it loses its memory and keeps its disk. Select it again to restart it")),
    tool_command(
        "clock", ImGuiKey_K, Icon::clock, translatable("Clock"),
        translatable("Drag a node's clock to make it drift. Select the clock to step it or to "
                     "turn NTP on or off")),
    {.name = "manual",
     .argument = "toggle",
     .act = set_manual,
     .needs_simulation = true,
     .keys = {on(ImGuiKey_H)},
     .icon = Icon::hand,
     .title = translatable("Manual mode"),
     .tip = translatable("Manual mode: you deliver each message and fire each timer"),
     .key_does = translatable("Manual mode")},
    {.key_does = translatable("Open the menu of a node, link or message")},
    {.name = "next_node",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.select_next_node(false), Done{};
     },
     .keys = {on(ImGuiKey_N, Shift::without, true)},
     .key_does = translatable("Select the next node or message (Shift: previous)"),
     .views = in_playground},
    {.name = "previous_node",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.select_next_node(true), Done{};
     },
     .keys = {on(ImGuiKey_N, Shift::with, true)},
     .views = in_playground},
    {.name = "next_message",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.select_next_message(false), Done{};
     },
     .keys = {on(ImGuiKey_M, Shift::without, true)},
     .key_does = translatable("Select the next node or message (Shift: previous)"),
     .views = in_playground},
    {.name = "previous_message",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.select_next_message(true), Done{};
     },
     .keys = {on(ImGuiKey_M, Shift::with, true)},
     .views = in_playground},
    {.name = "press_selected",
     .act = press_selected,
     .keys = {Key{.key = ImGuiKey_Enter, .on_pad = ImGuiKey_KeypadEnter}},
     .key_does = translatable("Activate the focused item"),
     .views = in_playground},
    {.name = "zoom",
     .argument = "in",
     .act = zoom_network,
     .keys = {Key{.key = ImGuiKey_Equal, .repeats = true, .on_pad = ImGuiKey_KeypadAdd}},
     .icon = Icon::plus,
     .tip = translatable("Zoom in"),
     .key_does = translatable("Zoom the network in, out or to fit")},
    {.name = "zoom",
     .argument = "out",
     .act = zoom_network,
     .keys = {Key{.key = ImGuiKey_Minus, .repeats = true, .on_pad = ImGuiKey_KeypadSubtract}},
     .icon = Icon::minus,
     .tip = translatable("Zoom out"),
     .key_does = translatable("Zoom the network in, out or to fit")},
    {.name = "fit",
     .act = [](Workspace& w, std::string_view) -> Status { return w.fit_wanted = true, Done{}; },
     .keys = {Key{.key = ImGuiKey_0, .on_pad = ImGuiKey_Keypad0}},
     .icon = Icon::fit,
     .tip = translatable("Show the whole network"),
     .key_does = translatable("Zoom the network in, out or to fit")},
    {.name = "pan",
     .argument = "left",
     .act = pan_network,
     .keys = {on(ImGuiKey_LeftArrow, Shift::with, true)},
     .key_does = translatable("Pan the network")},
    {.name = "pan",
     .argument = "up",
     .act = pan_network,
     .keys = {on(ImGuiKey_UpArrow, Shift::with, true)},
     .key_does = translatable("Pan the network")},
    {.name = "pan",
     .argument = "right",
     .act = pan_network,
     .keys = {on(ImGuiKey_RightArrow, Shift::with, true)},
     .key_does = translatable("Pan the network")},
    {.name = "pan",
     .argument = "down",
     .act = pan_network,
     .keys = {on(ImGuiKey_DownArrow, Shift::with, true)},
     .key_does = translatable("Pan the network")},
    {.keys = {on(ImGuiKey_Tab)},
     .key_does = translatable("Focus the next control, node or message (Shift: previous)")},
    {.name = "let_go",
     .act = plain<&Workspace::let_go>,
     .keys = {on(ImGuiKey_Escape)},
     .key_does = translatable("Close or deselect"),
     .views = in_playground},
};

const Command input_commands[] = {
    {.name = "cut", .act = on_link_of<true>},
    {.name = "heal", .act = on_link_of<false>},
    {.name = "heal_all",
     .act = plain<&Workspace::heal_all>,
     .title = translatable("Heal all cuts")},
    {.name = "heal_around", .act = heal_around},
    {.name = "partition", .act = on_part<Apart::both_ways>},
    {.name = "not_heard", .act = on_part<Apart::not_heard>},
    {.name = "deaf", .act = on_part<Apart::deaf>},
    {.name = "each_alone", .act = on_part<Apart::each_alone>},
    {.name = "pause_node", .act = on_node<Action::pause>},
    {.name = "resume_node", .act = on_node<Action::resume>},
    {.name = "crash_node", .act = on_node<Action::crash>},
    {.name = "restart_node", .act = on_node<Action::restart>},
    {.name = "isolate", .act = on_node<Action::isolate>},
    {.name = "clock_step", .act = step_clock},
    {.name = "clock_drift", .act = set_drift},
    {.name = "ntp", .act = set_ntp},
    {.name = "drop", .act = on_sent<Action::drop>},
    {.name = "duplicate", .act = on_sent<Action::duplicate>},
    {.name = "deliver", .act = on_sent<Action::deliver>},
    {.name = "delay", .act = on_sent<Action::delay>},
    {.name = "request", .act = send_request},
    {.name = "traffic", .act = switch_traffic},
    {.name = "chaos", .act = switch_chaos},
    {.name = "suggestion", .act = suggest},
    {.name = "parameter", .act = set_parameter},
};

const Command variation_commands[] = {
    {.name = "seed", .act = numbered<set_seed>},
    {.name = "compare",
     .act = [](Workspace& w, std::string_view what) { return w.compare_with(what); }},
    {.name = "what_if", .act = on_property<ask_what_if>},
    {.name = "alter", .act = alter_message},
    {.name = "fire", .act = fire_timer},
    {.name = "ask",
     .act = [](Workspace& w, std::string_view argument) -> Status {
       const auto [name, request] = actions::parts_of(argument);
       const Result<NodeId> node = node_called(w, name);
       if (!node) return node.failure();
       w.ask(node.value(), std::string(request));
       return Done{};
     }},
    {.name = "edit_parameter", .act = edit_parameter},
    {.name = "handler", .act = list_handler, .views = in_challenge},
};

const Command editing_commands[] = {
    {.name = "edit",
     .act = edit,
     .keys = {with_control(ImGuiKey_E)},
     .icon = Icon::pencil,
     .title = translatable("Edit this run"),
     .key_does = translatable("Edit this run"),
     .in_palette = false},
    editor_section("parameters", translatable("Parameters")),
    editor_section("network", translatable("Network")),
    editor_section("nodes", translatable("Nodes")),
    editor_section("script", translatable("Schedule")),
    editor_section("lesson", translatable("Lesson")),
    editor_section("run", translatable("Run")),
    {.name = "lesson_add",
     .act = plain<&Workspace::add_lesson_step>,
     .keys = {on(ImGuiKey_T)},
     .icon = Icon::plus,
     .title = translatable("Add a step to the lesson here"),
     .key_does = translatable("Add a step to the lesson here")},
    {.name = "undo",
     .act = plain<&Workspace::undo>,
     .keys = {with_control(ImGuiKey_Z, Shift::without)},
     .icon = Icon::undo,
     .title = translatable("Undo"),
     .key_does = translatable("Undo"),
     .views = in_playground | in_challenge},
    {.name = "redo",
     .act = plain<&Workspace::redo>,
     .keys = {with_control(ImGuiKey_Y), with_control(ImGuiKey_Z, Shift::with)},
     .icon = Icon::redo,
     .title = translatable("Redo"),
     .key_does = translatable("Redo"),
     .views = in_playground},
};

const Command navigation_commands[] = {
    {.name = "palette",
     .act = toggle_overlay<Overlay::palette>,
     .keys = {with_control(ImGuiKey_K), Key{.sign = '/'}},
     .icon = Icon::search,
     .title = translatable("Find a command"),
     .key_does = translatable("Find a command"),
     .in_palette = false},
    {.name = "open", .act = [](Workspace& w, std::string_view id) { return w.open_scenario(id); }},
    {.name = "start", .act = show_start, .icon = Icon::play, .title = translatable("First screen")},
    {.name = "start", .argument = "learn", .act = show_start, .title = translatable("Learn")},
    {.name = "start", .argument = "practise", .act = show_start, .title = translatable("Practise")},
    {.name = "start", .argument = "build", .act = show_start, .title = translatable("Build")},
    {.name = "start",
     .argument = "free_play",
     .act = show_start,
     .icon = Icon::plus,
     .title = translatable("New run of any protocol")},
    {.name = "continue",
     .act = [](Workspace& w, std::string_view) -> Status {
       if (!w.can_restore_work()) return return_to_run(w, {});
       w.host.restore_work();
       return Done{};
     }},
    {.name = "back",
     .act = [](Workspace& w, std::string_view) -> Status {
       if (!w.host.go_back || w.embedded) return return_to_run(w, {});
       w.host.go_back();
       return Done{};
     }},
    {.name = "lab", .act = open_lab},
    {.name = "challenge", .act = return_to_challenge_or_export},
    {.name = "free_play", .act = play_freely},
    {.name = "code",
     .act = write_code,
     .needs_simulation = true,
     .keys = {on(ImGuiKey_J)},
     .icon = Icon::code,
     .title = translatable("Open as code"),
     .key_does = translatable("Open as code")},
    {.name = "code",
     .argument = "new",
     .act = write_code,
     .icon = Icon::plus,
     .title = translatable("New protocol")},
    {.name = "code",
     .argument = "lesson",
     .act = write_code,
     .icon = Icon::code,
     .title = translatable("Write your first protocol")},
    {.name = "library",
     .act = show_catalogue,
     .icon = Icon::search,
     .title = translatable("All experiments")},
    {.name = "open_file",
     .act = plain<&Workspace::ask_for_file>,
     .keys = {with_control(ImGuiKey_O)},
     .icon = Icon::folder,
     .title = translatable("Open a file"),
     .key_does = translatable("Open a file")},
    {.name = "save_work",
     .act = [](Workspace& w, std::string_view) -> Status { return save_work_file(w); },
     .icon = Icon::save,
     .title = translatable("Save all my work")},
    {.name = "restore_work",
     .act = plain<&Workspace::ask_for_file>,
     .icon = Icon::folder,
     .title = translatable("Restore my work")},
};

const Command export_commands[] = {
    {.name = "save",
     .act = plain<&Workspace::save_scenario>,
     .keys = {with_control(ImGuiKey_S)},
     .icon = Icon::save,
     .title = translatable("Save as a file"),
     .key_does = translatable("Save as a file")},
    {.name = "copy_scenario",
     .act = plain<&Workspace::copy_scenario>,
     .icon = Icon::duplicate,
     .title = translatable("Copy as JSON")},
    {.name = "save_picture",
     .argument = "svg",
     .act = save_picture,
     .icon = Icon::picture,
     .title = translatable("Save the picture as SVG")},
    {.name = "save_picture",
     .argument = "png",
     .act = save_picture,
     .icon = Icon::picture,
     .title = translatable("Save the picture as PNG")},
};

const Command explanation_commands[] = {
    {.name = "copy_picture",
     .act = [](Workspace& w, std::string_view) -> Status { return w.copy_picture(); },
     .icon = Icon::picture,
     .title = translatable("Copy the picture"),
     .views = in_lesson | in_playground | in_challenge},
    {.name = "copy_for_issue",
     .act = copy_for_issue,
     .icon = Icon::duplicate,
     .title = translatable("Copy for an issue")},
    {.name = "sequence",
     .act = show_sequence,
     .keys = {on(ImGuiKey_Q)},
     .icon = Icon::list,
     .title = translatable("Sequence diagram"),
     .key_does = translatable("Sequence diagram")},
    {.name = "every_message", .act = show_every_message},
    {.name = "sequence_step", .act = go_to_sequence_step},
    {.name = "legend",
     .act = [](Workspace& w, std::string_view) -> Status {
       return w.show_panel(Panel::legend, !w.shows_panel(Panel::legend)), Done{};
     },
     .keys = {on(ImGuiKey_D)},
     .icon = Icon::legend,
     .title = translatable("Legend"),
     .tip = translatable("Show what the shapes and symbols mean"),
     .key_does = translatable("Legend")},
};

const Command check_commands[] = {
    {.name = "design",
     .act = [](Workspace&, std::string_view) -> Status {
       return Error{phrase("No design is open.")};
     }},
    {.name = "checks",
     .act = [](Workspace& w, std::string_view) -> Status { return toggle_checks(w), Done{}; }},
    {.name = "verify",
     .act = [](Workspace& w, std::string_view) -> Status { return toggle_verify(w), Done{}; },
     .keys = {on(ImGuiKey_I)},
     .icon = Icon::branch,
     .title = translatable("Verify"),
     .key_does = translatable("Verify")},
    {.name = "check", .act = on_check<start_check>},
    {.name = "check_show", .act = on_check<show_check>},
    {.name = "check_cancel", .act = on_check<cancel_check>},
    {.name = "check_command", .act = on_check<copy_check_command>},
    {.name = "check_set", .act = set_check},
    {.name = "check_open", .act = indexed<open_finding>},
    {.name = "check_share", .act = indexed<share_finding>},
    {.name = "check_save", .act = indexed<save_finding>},
    {.name = "check_shrink", .act = indexed<shrink_finding>},
    {.name = "check_moment", .act = indexed<show_finding>},
    {.name = "check_back", .act = plain<&Workspace::leave_found>},
};

const Command settings_commands[] = {
    {.name = "theme",
     .argument = "system",
     .act = choose_theme,
     .title = translatable("System"),
     .group = translatable("Theme")},
    {.name = "theme",
     .argument = "dark",
     .act = choose_theme,
     .title = translatable("Dark"),
     .group = translatable("Theme")},
    {.name = "theme",
     .argument = "light",
     .act = choose_theme,
     .title = translatable("Light"),
     .group = translatable("Theme")},
    {.name = "system_theme", .act = set_system_theme},
    {.name = "language", .act = choose_language},
    {.name = "reading", .act = do_nothing},
    {.name = "text_size",
     .argument = "usual",
     .act = choose_text_size,
     .title = translatable("Normal"),
     .group = translatable("Text size")},
    {.name = "text_size",
     .argument = "large",
     .act = choose_text_size,
     .title = translatable("Presenter"),
     .group = translatable("Text size")},
    {.name = "embed", .act = embed},
    {.name = "motion", .act = set_motion},
    {.name = "docs", .act = open_manual, .icon = Icon::question, .title = translatable("Manual")},
    {.name = "essay", .act = open_essay, .icon = Icon::external, .title = translatable("Essay")},
    {.name = "keys",
     .act = toggle_overlay<Overlay::keys>,
     .keys = {Key{.sign = '?'}},
     .icon = Icon::keyboard,
     .title = translatable("Keyboard shortcuts"),
     .key_does = translatable("Keyboard shortcuts")},
};

// A group's columns apply to all of its rows, in addition to what a row sets itself.
struct CommandGroup {
  std::span<const Command> rows;
  std::uint8_t views = 0;
  bool needs_simulation = false;
};

// The palette and the list of keys show the commands in this order.
const CommandGroup command_groups[] = {
    {.rows = playback_commands, .views = in_playground},
    {.rows = lesson_commands},
    {.rows = diagram_commands, .views = in_playground},
    {.rows = analysis_commands},
    {.rows = network_commands},
    {.rows = input_commands, .views = in_playground, .needs_simulation = true},
    {.rows = variation_commands, .needs_simulation = true},
    {.rows = editing_commands},
    {.rows = navigation_commands, .views = in_all_views},
    {.rows = export_commands, .views = in_lesson | in_playground | in_challenge},
    {.rows = explanation_commands},
    {.rows = check_commands, .needs_simulation = true},
    {.rows = settings_commands, .views = in_all_views},
};

std::vector<Command> all_commands() {
  std::vector<Command> all;
  for (const CommandGroup& group : command_groups) {
    for (Command row : group.rows) {
      row.views |= group.views;
      if (group.needs_simulation) row.needs_simulation = true;
      all.push_back(row);
    }
  }
  return all;
}

}  // namespace

std::span<const Command> commands() {
  static const std::vector<Command> all = all_commands();
  return all;
}

}  // namespace netsplit::ui
