#include "ui/accessibility.h"

#include <algorithm>
#include <cmath>

#include "core/base/hash.h"
#include "core/run/event_text.h"
#include "core/run/faulty_property.h"
#include "core/scenario/workload_json.h"
#include "ui/analysis/handler_calls.h"
#include "ui/diagrams/network/card_layout.h"
#include "ui/outline_mirror.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t listed_max = 200;
constexpr EventIndex events_listed = 30;

void write_properties(JsonBuilder& out, const Workspace& workspace) {
  const auto& ahead = workspace.timeline->head().properties();
  const auto& here = workspace.session().properties();
  out.key("properties").open('[');
  for (std::size_t i = 0; i < here.size(); ++i) {
    const PropertyState& state = here[i];
    out.open('{').key("name").text(state.name).key("sentence").text(translated(state.sentence));
    out.key("kind").text(enumerator_name_of(state.kind));
    out.key("standing").text(enumerator_name_of(state.standing));
    out.key("why").text(translated(state.witness.why_phrase()));
    if (state.first_event != no_event)
      out.key("event").number(state.first_event).key("at_us").number(state.first_us);
    out.key("ahead").text(enumerator_name_of((i < ahead.size() ? ahead[i] : state).standing));
    out.close('}');
  }
  out.close(']');
}

// The requests that the node's menu offers in the lab.
void write_requests(JsonBuilder& out, const Workspace& workspace, NodeId node) {
  const Session& session = workspace.session();
  const bool is_offered = workspace.screen->kind() == ScreenKind::lab &&
                          !workspace.is_recording() &&
                          session.node_condition(node) == Condition::up;
  const std::string& role =
      session.protocol().roles[static_cast<std::size_t>(session.node_role(node))].name;
  out.key("requests").open('[');
  for (const RequestInfo& request : session.protocol().requests) {
    if (!is_offered || std::count(request.roles.begin(), request.roles.end(), role) == 0) continue;
    out.open('{').key("name").text(request.name).key("label");
    out.text(t("Request to {}: {}", {session.node_name(node), translated_name(request.name)}));
    out.close('}');
  }
  out.close(']');
}

void write_network(JsonBuilder& out, const Workspace& workspace) {
  const WorldSnapshot& moment = workspace.moment;
  const Session& session = workspace.session();
  out.key("nodes").open('[');
  for (std::size_t i = 0;
       i < std::min({moment.nodes.size(), workspace.network.nodes.size(), listed_max}); ++i) {
    const NodeShown& node = moment.nodes[i];
    const NodeId id{static_cast<std::int32_t>(i)};
    out.open('{').key("name").text(node.name.empty() ? session.node_name(id) : node.name);
    out.key("role").text(
        session.protocol().roles[static_cast<std::size_t>(session.node_role(id))].name);
    out.key("condition").text(enumerator_name_of(node.condition)).key("caption").text(node.caption);
    if (const viz::Cell* state = workspace.views.state_of(id))
      out.key("state").text(cell_text(*state, 0));
    out.key("card").text(card_text(card_of(workspace, id), workspace.elapsed_us()));
    if (i < workspace.network.cards.size())
      out.key("w")
          .pixels(workspace.network.cards[i].w)
          .key("h")
          .pixels(workspace.network.cards[i].h);
    out.key("drift_ppm").number(node.drift_ppm).key("wall_error_us").number(node.wall_error_us);
    out.key("ntp").flag(node.ntp).key("waiting").number(node.waiting);
    write_requests(out, workspace, id);
    out.key("selected")
        .flag(workspace.selected_node == id)
        .at(workspace.network.nodes[i])
        .close('}');
  }
  out.close(']').key("links").open('[');
  for (std::size_t i = 0; i < std::min(moment.links.size(), listed_max); ++i) {
    const LinkShown& link = moment.links[i];
    if (i >= workspace.network.links.size()) break;
    out.open('{')
        .key("from")
        .text(session.node_name(link.a))
        .key("to")
        .text(session.node_name(link.b));
    out.key("state").text(link.cut_ab && link.cut_ba   ? "cut"
                          : link.cut_ab || link.cut_ba ? "one_way"
                                                       : "open");
    out.at(workspace.network.links[i]).close('}');
  }
  out.close(']').key("islands").open('[');
  for (const Island& island : moment.islands) out.text(island.caption);
  out.close(']').key("manual").flag(workspace.manual());
  out.key("messages").open('[');
  for (std::size_t i = 0;
       i < std::min({moment.messages.size(), workspace.network.messages.size(), listed_max}); ++i) {
    const MessageView& message = moment.messages[i];
    out.open('{').key("id").number(static_cast<std::int64_t>(message.id));
    out.key("label").text(moment.message_text(session, i));
    out.key("from")
        .text(session.node_name(message.from))
        .key("to")
        .text(session.node_name(message.to));
    out.key("status")
        .text(enumerator_name_of(message.status))
        .at(workspace.network.messages[i].at)
        .close('}');
  }
  out.close(']');
}

void write_diagram(JsonBuilder& out, const Workspace& workspace) {
  const TimeView& view = workspace.time_view;
  out.key("diagram").open('{').key("axis").text(view.axis == Axis::real ? "real" : "logical");
  out.key("from").number(std::llround(view.from)).key("to").number(std::llround(view.to));
  out.key("lines").open('[');
  // Between two frames the order may still be that of a run with more nodes.
  for (std::size_t i = 0; i < std::min(view.order.size(), listed_max); ++i) {
    if (view.order[i].value < workspace.session().node_count())
      out.text(workspace.session().node_name(view.order[i]));
  }
  out.close(']').key("event").number(workspace.selected_event);
  if (const EventPair& pair = workspace.compared_events;
      pair.first == workspace.selected_event && workspace.views.can_compare(pair)) {
    out.key("comparison")
        .text(vector_order_text(*workspace.views.stamp_of(pair.first),
                                *workspace.views.stamp_of(pair.second)));
  }
  out.key("past")
      .number(workspace.cone.past_count())
      .key("future")
      .number(workspace.cone.future_count());
  out.close('}');
  const WhatIf& what_if = workspace.what_if;
  if (what_if.asked()) {
    out.key("what_if").open('{').key("running").flag(what_if.running() ||
                                                     what_if.to_verify() != nullptr);
    out.key("tried").number(static_cast<std::int64_t>(what_if.tried()));
    out.key("saves").flag(what_if.saves()).key("found").open('[');
    for (const WhatIf::Finding& finding : what_if.findings())
      out.text(what_if.change(finding.change).words);
    out.close(']').close('}');
  }
  const BranchComparison& comparison = workspace.comparison;
  if (comparison.done()) {
    out.key("comparison").open('{').key("equal").flag(!comparison.result().difference);
    out.key("event").number(comparison.result().event);
    out.key("a").text(comparison.result().in_a).key("b").text(comparison.result().in_b);
    out.key("verdicts").open('[');
    for (const auto& verdicts : comparison.result().verdicts) out.text(verdicts.property);
    out.close(']').close('}');
  }
}

void write_views(JsonBuilder& out, const Scene& scene) {
  const Time elapsed_us = scene.elapsed_us();
  out.key("views").open('[');
  for (const viz::DataView& view : scene.views.shown().all) {
    out.open('{').key("kind").text(enumerator_name_of(view.kind)).key("title").text(view.title);
    out.key("lines").open('[');
    for (const std::string& line : view_lines(view, elapsed_us)) out.text(line);
    out.close(']').close('}');
  }
  out.close(']');
}

// The clients' last operations.
void write_operations(JsonBuilder& out, const Workspace& workspace) {
  constexpr std::size_t listed = 12;
  const Session& session = workspace.session();
  const std::vector<OperationRecord> history = session.history();
  out.key("operations").open('[');
  for (std::size_t i = history.size() - std::min(history.size(), listed); i < history.size(); ++i) {
    const OperationRecord& record = history[i];
    out.open('{').key("client").text(session.node_name(record.client));
    out.key("number")
        .number(record.number)
        .key("text")
        .text(translated_operation(session.describe_operation(record)));
    out.key("outcome").text(enumerator_name_of(record.outcome));
    out.key("answer").text(translated_operation(session.describe_answer(record))).close('}');
  }
  out.close(']');
}

void write_compared(JsonBuilder& out, const Workspace& workspace) {
  if (workspace.compared.empty() || workspace.stage.follows_lesson()) return;
  out.key("compare").open('{').key("runs").open('[');
  for (const std::string& name : workspace.compared_shown.names) out.text(name);
  out.close(']').key("rows").open('[');
  for (const ComparedShown::Row& row : workspace.compared_shown.rows) {
    out.open('{').key("name").text(row.name).key("sentence").text(row.sentence);
    out.key("differs").flag(row.differs).key("values").open('[');
    for (const ComparedShown::Cell& cell : row.cells) out.text(cell.text);
    out.close(']').close('}');
  }
  out.close(']').close('}');
}

void write_time(JsonBuilder& out, const Workspace& workspace) {
  const Timeline& timeline = *workspace.timeline;
  out.key("time_us")
      .number(timeline.cursor_us())
      .key("time")
      .text(clock_text(timeline.cursor_us()));
  // While a seek is on its way: where to.
  out.key("heading_us")
      .number(workspace.pending_seek ? workspace.pending_seek->to_us : timeline.cursor_us());
  out.key("heading").text(workspace.seek_text());
  out.key("until_us").number(workspace.session().setup().until_us);
  out.key("step").number(static_cast<std::int64_t>(timeline.cursor_step()));
  out.key("steps_known").number(static_cast<std::int64_t>(timeline.head().steps()));
  out.key("trace_hash").text(format_hash(timeline.head().trace_hash()));
  // As text too: a reader whose numbers are doubles loses the last digits of a large one.
  const std::uint64_t seed = workspace.session().setup().seed;
  out.key("seed")
      .number(static_cast<std::int64_t>(seed))
      .key("seed_text")
      .text(std::to_string(seed));
  write_diagram(out, workspace);
  out.key("branch").number(timeline.branch()).key("branches").open('[');
  for (const BranchInfo& info : timeline.branches()) {
    out.open('{')
        .key("id")
        .number(info.id)
        .key("parent")
        .number(info.parent)
        .key("name")
        .text(branch_name(info.name));
    out.key("fork_us").number(info.fork_us).close('}');
  }
  out.close(']').key("events").open('[');
  const Trace& trace = timeline.trace();
  const EventIndex last = trace.first_after_step(timeline.cursor_step());
  for (EventIndex i = std::max(trace.first(), last - events_listed); i < last; ++i) {
    out.open('{').key("index").number(i).key("at_us").number(trace[i].at_us);
    out.key("text").text(translated(event_phrase(workspace.session(), trace[i]))).close('}');
  }
  out.close(']').key("parameters").open('[');
  const auto& infos = workspace.session().protocol().parameters;
  for (std::size_t i = 0; i < infos.size(); ++i) {
    const std::int64_t value = workspace.session().parameter(static_cast<std::int64_t>(i));
    out.open('{')
        .key("name")
        .text(infos[i].name)
        .key("label")
        .text(translated_name(infos[i].name))
        .key("value")
        .text(format_parameter(infos[i], value));
    out.key("sentence").text(translated(infos[i].sentence)).close('}');
  }
  out.close(']');
}

void write_task(JsonBuilder& out, const Workspace& workspace, JobKind kind) {
  const CheckerTask& task = workspace.checker.task(kind);
  out.open('{').key("kind").text(job_names[static_cast<std::size_t>(kind)]);
  out.key("running").flag(task.job.is_running()).key("cancelled").flag(task.cancelled);
  out.key("stale").flag(task.result.has_value() && !is_of_this_run(workspace, kind));
  out.key("elapsed_ms").number(task.progress.elapsed_ms);
  out.key("done").number(static_cast<std::int64_t>(task.progress.done));
  out.key("total").number(static_cast<std::int64_t>(task.progress.total));
  out.key("frontier").number(static_cast<std::int64_t>(task.progress.frontier));
  out.key("depth").number(static_cast<std::int64_t>(task.progress.depth));
  out.key("failing").number(static_cast<std::int64_t>(task.progress.failing));
  out.key("error").text(translated(task.error));
  out.key("headline").text(task.result ? translated(task.result->headline) : "");
  out.key("coverage").open('[');
  if (task.result) {
    for (const CoverageLine& line : task.result->coverage)
      out.open('{')
          .key("label")
          .text(translated(line.label))
          .key("text")
          .text(translated(line.text))
          .close('}');
  }
  out.close(']').key("findings").open('[');
  if (task.result) {
    for (const JobFinding& one : task.result->findings) {
      out.open('{')
          .key("name")
          .text(one.name.english())
          .key("verdict")
          .text(translated(one.verdict));
      out.key("standing").text(enumerator_name_of(one.standing));
      out.key("expected").flag(one.expected).key("sentence").text(translated(one.sentence));
      out.key("why")
          .text(translated(joined(std::array{one.why, one.remark}, " ")))
          .key("opens")
          .flag(!one.scenario.empty());
      out.key("at_us").number(one.at_us).key("steps").open('[');
      for (const Phrase& step : one.steps) out.text(translated(step));
      out.close(']').key("changes").open('[');
      for (const Phrase& change : one.changes) out.text(translated(change));
      out.close(']').close('}');
    }
  }
  out.close(']').close('}');
}

void write_legend(JsonBuilder& out, const Workspace& workspace) {
  out.key("legend").open('{').key("open").flag(workspace.shows_panel(Panel::legend));
  out.key("parts").open('[');
  for (const LegendPart& part : workspace.legend.parts()) {
    out.open('{').key("title").text(part.title).key("rows").open('[');
    for (const LegendRow& row : part.rows) out.open('{').key("text").text(row.text).close('}');
    out.close(']').close('}');
  }
  out.close(']').close('}');
}

void write_checker(JsonBuilder& out, const Workspace& workspace) {
  out.key("checker").open('{').key("open").flag(workspace.shows_panel(Panel::checks));
  out.key("shown").text(job_names[static_cast<std::size_t>(workspace.checker.shown)]);
  out.key("found").flag(workspace.found_from() >= 0).key("tasks").open('[');
  for (std::size_t i = 0; i < job_kinds; ++i) write_task(out, workspace, static_cast<JobKind>(i));
  out.close(']').close('}');
}

// What an editor shows in the code.
void write_code_marks(JsonBuilder& out, const Workspace& scene) {
  const Session& session = scene.session();
  const Trace& trace = scene.timeline->trace();
  const EventIndex chosen =
      scene.selected_event != no_event ? scene.selected_event : session.events() - 1;
  const bool has_editor = scene.stage.has_code_editor;
  out.key("code").open('{').key("shown").flag(has_editor);
  out.key("is_from_link").flag(scene.has_code_from_link());
  out.key("run").number(static_cast<std::int64_t>(scene.generation()));
  out.key("beside_result").flag(scene.stage.is_code_beside_result).key("marks").open('[');
  for (const CodeMark& mark : scene.stage.code_marks) {
    out.open('{').key("line").number(mark.line).key("kind").text(enumerator_name_of(mark.kind));
    out.key("text").text(mark.text).close('}');
  }
  out.close(']');
  out.key("ran").text(handler_at(session, trace, chosen)).key("waiting").open('[');
  for (std::int32_t id = 0; has_editor && id < std::min(session.node_count(), 100); ++id) {
    for (const std::int64_t line : session.suspended(NodeId{id}).lines) out.number(line);
  }
  out.close(']').key("faults").open('[');
  for (const PropertyState& state : scene.timeline->head().properties()) {
    const bool thrown = state.name == "no_fault" && state.standing == PropertyStatus::violated;
    if (!thrown && !is_faulty(state.witness)) continue;
    out.open('{')
        .key("why")
        .text(state.witness.why)
        .key("event")
        .number(thrown ? state.first_event : no_event);
    out.key("at").text(duration_text(state.first_us)).close('}');
  }
  for (std::int64_t i = 0; has_editor && i < std::ssize(session.protocol().meters); ++i) {
    const std::string fault = scene.timeline->head().meter_fault(i);
    if (!fault.empty())
      out.open('{').key("why").text(fault).key("event").number(no_event).close('}');
  }
  const HandlerCalls calls = calls_of(session, trace, scene.listed_handler);
  out.close(']').key("warnings").open('[');
  if (has_editor) {
    for (const std::string& warning : session.warnings()) out.text(warning);
  }
  out.close(']')
      .key("output")
      .text(output_at(trace, chosen))
      .key("listed")
      .text(scene.listed_handler)
      .key("count")
      .number(calls.count);
  out.key("calls").open('[');
  for (const EventIndex event : calls.listed) {
    out.open('{').key("event").number(event).key("at").text(duration_text(trace[event].at_us));
    out.key("node").text(session.node_name(trace[event].node));
    out.key("now").flag(trace[event].step == session.steps()).close('}');
  }
  out.close(']').close('}');
}

// Chooses the parts of the web app's text view. A lesson's closing stage counts as the lesson,
// although its screen is a playground.
std::string_view text_view_kind(const Workspace& workspace) {
  if (workspace.stage.follows_lesson()) return "lesson";
  return workspace.screen->kind() == ScreenKind::challenge ? "challenge" : "lab";
}

}  // namespace

void write_live_state(JsonBuilder& out, Workspace& workspace) {
  out.key("live").open('{').key("open_ended").flag(workspace.is_live());
  out.key("at_violation").flag(is_paused_at_violation(workspace));
  out.key("chart").text(workspace.shows_clients_chart() ? "clients" : "space_time");
  for (const Action generator : {Action::traffic, Action::chaos}) {
    const Rate rate = rate_at_cursor(workspace, generator);
    out.key(enumerator_name_of(generator));
    out.text(!can_generate(workspace, generator) ? "" : rate.is_on() ? rate_text(rate) : "off");
  }
  const auto write_button = [&](std::string_view label, std::string_view command,
                                const std::string& argument, bool is_on) {
    out.open('{').key("label").text(label).key("command").text(command);
    out.key("argument").text(argument).key("on").flag(is_on).close('}');
  };
  out.key("buttons").open('[');
  const std::optional<Playground>& playground = workspace.scenario.playground;
  for (std::size_t i = 0; playground && i < playground->suggestions.size(); ++i) {
    write_button(translated(workspace.scenario, playground->suggestions[i].title), "suggestion",
                 std::to_string(i), workspace.live.plan.awaits(i));
  }
  for (const Action generator : {Action::traffic, Action::chaos}) {
    if (!can_generate(workspace, generator)) continue;
    write_button(action_word(generator), enumerator_name_of(generator), {},
                 rate_at_cursor(workspace, generator).is_on());
  }
  write_button(t("Sequence diagram"), "sequence", {}, workspace.sequence.is_open);
  out.close(']').key("feed_title").text(t("What just happened"));
  out.key("feed").open('[');
  for (const FeedLine& line : feed_lines(workspace, 8)) out.text(line.time + " " + line.text);
  out.close(']').close('}');
}

void write_sequence_state(JsonBuilder& out, const Workspace& workspace) {
  const SequenceState& sequence = workspace.sequence;
  if (!sequence.is_open || !sequence.explanation) return;
  const Explanation& explanation = *sequence.explanation;
  out.key("sequence").open('{').key("property").text(explanation.property);
  out.key("faults").text(translated(explanation.faults));
  out.key("row").number(static_cast<std::int64_t>(sequence.row)).key("rows").open('[');
  const std::vector<Phrase> sentences = timed_sentences(explanation);
  const std::vector<Phrase> changes = joined_changes(explanation);
  for (std::size_t i = 0; i < sentences.size(); ++i)
    out.text(translated(joined(std::array{sentences[i], changes[i]}, ". ")));
  if (!explanation.property.empty()) out.text(translated(explanation.headline));
  out.close(']').close('}');
}

void write_ui_state(JsonBuilder& out, const Workspace& workspace) {
  out.key("open").flag(workspace.open());
  out.key("playing")
      .flag(workspace.is_playing())
      .key("speed_ppm")
      .number(std::llround(workspace.speed * 1e6));
  out.key("tool").text(tool_names[static_cast<std::size_t>(workspace.stage.tool)]);
  out.key("theme").text(theme() == Theme::dark ? "dark" : "light");
  out.key("language").text(languages[static_cast<std::size_t>(language())].code);
  out.key("form").text(enumerator_name_of(workspace.places.form));
  out.key("screen").text(enumerator_name_of(workspace.screen->kind()));
  out.key("is_page").flag(is_page(workspace.screen->kind()));
  out.key("title").text(workspace.screen_title);
  out.key("view").text(text_view_kind(workspace));
  const bool toasting = workspace.toast.is_shown(workspace.now_s);
  out.key("toast").text(toasting ? workspace.toast.text() : "");
  out.key("toast_tone").text(enumerator_name_of(workspace.toast.tone));
  out.key("overlay").text(enumerator_name_of(workspace.overlay));
  const EditorStatus editor = workspace.screen->editor_status(workspace);
  out.key("editing").text(editor.section);
  out.key("focus").text(workspace.controls.focus);
  write_outline(out, workspace);
  out.key("text_size").text(workspace.text_size == TextSize::large ? "large" : "usual");
  out.key("refused").open('[');
  for (const auto& [name, sentence] : editor.refused)
    out.open('{').key("name").text(name).key("sentence").text(sentence).close('}');
  out.close(']');
  out.key("unavailable").open('[');
  for (const Command& command : commands()) {
    if (command.act != nullptr && !is_available(workspace, command)) out.text(call_of(command));
  }
  out.close(']');
  out.key("link").text(workspace.last_link);
  out.key("told_in").text(has_translations() ? languages[static_cast<std::size_t>(language())].code
                                             : "en");
  out.key("scenario")
      .open('{')
      .key("id")
      .text(workspace.scenario.id)
      .key("title")
      .text(translated(workspace.scenario, workspace.scenario.title));
  out.key("chapter")
      .text(translated(workspace.scenario, workspace.scenario.chapter))
      .key("summary")
      .text(translated(workspace.scenario, workspace.scenario.summary))
      .close('}');
  write_time(out, workspace);
  write_compared(out, workspace);
  write_properties(out, workspace);
  write_network(out, workspace);
  write_views(out, workspace);
  write_operations(out, workspace);
  write_checker(out, workspace);
  if (code_of(workspace) != nullptr) write_code_marks(out, workspace);
  write_legend(out, workspace);
  out.key("controls").open('[');
  for (const Control& control : workspace.controls.list) {
    out.open('{').key("name").text(control.name).at(control.rect.min());
    out.key("w")
        .pixels(control.rect.w)
        .key("h")
        .pixels(control.rect.h)
        .key("enabled")
        .flag(control.enabled)
        .close('}');
  }
  out.close(']');
}

}  // namespace netsplit::ui
