#include "ui/screens/challenge/challenge_page.h"

#include <algorithm>
#include <array>
#include <sstream>

#include "core/library/challenge/moves.h"
#include "core/library/challenge_map.h"
#include "core/library/library.h"
#include "core/run/event_text.h"
#include "core/run/input_words.h"
#include "core/scenario/meters.h"
#include "ui/screens/challenge/attempt_choice.h"
#include "ui/screens/challenge/challenge_commands.h"
#include "ui/screens/challenge/challenge_messages.h"
#include "ui/screens/challenge/rules_and_reasons.h"
#include "ui/text/strings.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

struct ToolLook {
  const char* label;
  Icon icon;
};

// In the order of move_actions.
constexpr ToolLook tool_looks[] = {
    {translatable("Drop"), Icon::drop},        {translatable("Duplicate"), Icon::duplicate},
    {translatable("Delay"), Icon::delay},      {translatable("Alter"), Icon::pen},
    {translatable("Pause"), Icon::pause_bars}, {translatable("Crash"), Icon::cross},
    {translatable("Cut"), Icon::scissors},     {translatable("Isolate"), Icon::isolate},
    {translatable("Set clock"), Icon::clock},  {translatable("Clock drift"), Icon::clock}};
static_assert(std::size(tool_looks) == std::size(move_actions));

class ChallengeText {
 public:
  ChallengeText(const Workspace& workspace, const ChallengePlay& play)
      : workspace_(workspace), play_(play), rules_(play_.rules()) {}

  ChallengePage page() {
    page_.goal = said(rules_.goal);
    if (!is_solved(workspace_, play_)) page_.summary = said(play_.reference.summary);
    page_.moves_heading = play_.breaks() ? t("Moves") : t("Faults in this run");
    page_.is_at_start = workspace_.timeline->cursor_us() == 0;
    add_position();
    add_last_event();
    page_.is_solved = is_own_success();
    if (asks_for_reason(workspace_, play_))
      add_reasons();
    else
      add_result();
    if (play_.breaks())
      add_moves();
    else
      add_fix();
    for (std::size_t i = 0; i < play_.hints_shown && !is_solved(workspace_, play_); ++i)
      page_.hints.push_back(said(rules_.hints[i]));
    add_earlier_work();
    add_options();
    add_pane();
    add_main_buttons();
    return std::move(page_);
  }

 private:
  std::string said(std::string_view text) const {
    return std::string(translated(play_.reference, text));
  }
  std::string score(std::int64_t value) const {
    return translated(challenge::score_text(rules_.kind, play_.replay.unit, value));
  }
  // A message is named as on the stage, without the fields that the challenge hides.
  std::string sentence(const Event& event) const {
    const Session& session = workspace_.session();
    const bool is_lost = event.kind == EventKind::lost;
    if (!is_lost && event.kind != EventKind::deliver)
      return translated(event_phrase(session, event));
    const std::string label = stage_label(workspace_, event.label, session.describe_payload(event));
    const std::string node = session.node_name(event.node);
    const std::string peer = session.node_name(event.peer);
    return is_lost ? t("{} from {} to {} is lost", {label, node, peer})
                   : t("{} receives {} from {}", {node, label, peer});
  }
  std::string cost_name() const {
    const CostLimit& cost = *rules_.cost;
    std::string measure = meter_name(cost.measure);
    if (cost.measure == "sent") measure = t("messages");
    if (cost.measure == "sent_with_next_poll") measure = t("messages, including the next poll");
    return cost.per_request ? t("{} per request", {measure}) : measure;
  }
  bool is_own_success() const {
    return is_solved(workspace_, play_) && !play_.is_of_solution &&
           !asks_for_reason(workspace_, play_);
  }

  static std::string value_label(const ParameterInfo& info, std::int64_t value) {
    const std::string text = format_parameter(info, value);
    const bool is_word = info.unit == Unit::flag || info.unit == Unit::choice;
    return is_word ? translated_name(text) : with_decimal_sign(text);
  }

  void add_position() {
    page_.position = play_.breaks() ? t("Break it") : t("Fix it");
    if (const CourseUnit* unit = unit_of_challenge(play_.reference.id))
      page_.position += " · " + std::string(translated(unit->title));
  }

  void add_last_event() {
    const Timeline& timeline = *workspace_.timeline;
    const Trace& trace = timeline.trace();
    if (workspace_.session().now_us() == 0) return;
    const EventIndex first = trace.first_after_step(timeline.cursor_step() - 1);
    if (first >= trace.first() && first < trace.first_after_step(timeline.cursor_step()))
      page_.last_event = sentence(trace[first]);
  }

  void add_result() {
    ChallengeResult result;
    if (!play_.rejection.empty()) {
      result = {Tone::bad,
                std::string(t("The opened attempt breaks the rules.")),
                translated(play_.rejection),
                {}};
    } else if (play_.shows_code_error) {
      result = {Tone::bad,
                std::string(t("Your code has an error, so it was not tested.")),
                translated(play_.code_error),
                {}};
    } else if (play_.job.is_running()) {
      result.heading = t("Searching…");
      result.text = play_.breaks()
                        ? t("The model checker is exploring every run with the allowed faults.")
                        : t("The fuzzer and the model checker are looking for a violation.");
      if (!play_.breaks() || play_.percent_graded > 0)
        result.heading += " " + std::to_string(play_.percent_graded) + " %";
    } else if (const std::optional<JobResult>& searched = play_.searched) {
      result = {Tone::bad, translated(searched->headline), {}, {}};
      for (const JobFinding& finding : searched->findings) {
        result.text = translated(finding.why);
        result.details = translated(finding.remark);
      }
      if (play_.has_penalty && result.text.empty()) result.text = penalty_note();
    } else if (is_solved(workspace_, play_)) {
      const Phrase moves = challenge::score_text(rules_.kind, {}, play_.score());
      result.heading =
          translated(play_.has_penalty ? phrase("Broken in {}, including {} penalty moves.",
                                                {moves, penalty_moves})
                                       : phrase("Broken in {}.", {moves}));
      result.text = translated(play_.replay.finding->witness.why_phrase());
    } else if (play_.is_of_solution) {
      result.heading = t("The solution");
      result.text = play_.breaks() ? t("Watch the moves, and then try them yourself.")
                                   : t("This fix passes the test. Your own attempt is unchanged.");
    } else if (play_.breaks() && is_at_end(workspace_)) {
      result = {Tone::bad,
                std::string(t("The run ended without reaching the goal.")),
                std::string(t("Undo a move, go back in time, or ask for a hint.")),
                {}};
    } else {
      return;
    }
    if (is_solved(workspace_, play_)) {
      result.tone = play_.is_of_solution ? Tone::plain : Tone::good;
      if (play_.is_of_solution)
        result.heading = t("The solution");
      else if (play_.par)
        result.heading += " " + t("Par is {}.", {score(*play_.par)});
      if (!play_.breaks()) result.text = t("Measure of cost: {}.", {cost_name()});
      const std::string explanation = said(rules_.explanation);
      result.details = explanation + (explanation.empty() || result.details.empty() ? "" : "\n\n") +
                       result.details;
    }
    page_.result = std::move(result);
  }

  void add_reasons() {
    const std::span<const ImpossibilityReason> reasons = impossibility_reasons(play_.reference.id);
    if (play_.reason) {
      page_.result = {Tone::bad,
                      std::string(t("That is not the reason.")),
                      said(reasons[*play_.reason].rebuttal),
                      {}};
    } else if (play_.searched) {
      page_.result = {Tone::good,
                      translated(play_.searched->headline),
                      std::string(t("Choose the reason to complete the challenge.")),
                      {}};
    }
    page_.prompt = t("Why is it impossible?");
    for (std::size_t i = 0; i < reasons.size(); ++i) {
      if (play_.reason != i)
        page_.targets.push_back(
            challenge_button("reason=" + std::to_string(i + 1), said(reasons[i].text)));
    }
  }

  std::string penalty_note() const {
    return translated(
        play_.has_penalty
            ? phrase("Your wrong “It's impossible” adds {} penalty moves to your score.",
                     {penalty_moves})
            : phrase("A wrong “It's impossible” permanently adds {} moves to your score for this "
                     "challenge.",
                     {penalty_moves}));
  }

  void add_moves() {
    for (const challenge::PlayedMove& move : play_.replay.moves)
      page_.moves.push_back(clock_text(move.input.at_us, 2) + "  " +
                            workspace_.views.shown_text(move.text));
    if (play_.is_of_solution || is_solved(workspace_, play_) || is_at_end(workspace_)) return;
    const std::vector<Input> made = moves_made(workspace_, play_);
    for (const AllowedMove& allowed : rules_.moves) {
      const ToolLook& look =
          tool_looks[std::find(std::begin(move_actions), std::end(move_actions), allowed.action) -
                     std::begin(move_actions)];
      const std::int32_t left = challenge::moves_left(allowed, made);
      page_.tools.push_back(challenge_button(
          "tool=" + std::string(enumerator_name_of(allowed.action)),
          std::string(t(look.label)) + " × " + std::to_string(left), look.icon, left > 0));
      page_.tools.back().on = play_.tool == allowed.action;
    }
    const std::vector<Input> moves = possible_moves(workspace_, play_);
    const auto name_message = [&](const Session& session, const MessageView& message) {
      return stage_label(workspace_, message.kind, session.message_content(message.id));
    };
    for (std::size_t i = 0; i < moves.size(); ++i) {
      const Input& move = moves[i];
      if (play_.tool ? move.action != *play_.tool : !challenge::is_free(move.action)) continue;
      page_.targets.push_back(
          challenge_button("move=" + std::to_string(i),
                           translated(describe_input(move, workspace_.session(), name_message))));
    }
    if (play_.tool && page_.targets.empty())
      page_.prompt = is_message_move(*play_.tool)
                         ? t("No message that you may target is in flight. Step forward.")
                         : t("This move has no target now.");
    else if (play_.tool)
      page_.prompt = t("Choose a target:");
    else if (!page_.targets.empty())
      page_.prompt = t("You can end your fault at any time, for free:");
    else if (made.empty())
      page_.prompt = t("Step through the run, and choose a move at the right time.");
  }

  void add_parameter(const AllowedParameter& allowed, const ParameterInfo& info) {
    ChallengeParameter& row = page_.parameters.emplace_back();
    row.label = translated_name(info.name);
    row.sentence = translated(info.sentence);
    const std::int64_t current = setting_value(workspace_.session().setup(), info);
    for (const std::int64_t value : allowed.values) {
      row.values.push_back(challenge_button(
          "set=" + allowed.name + "=" + format_parameter(info, value), value_label(info, value)));
      row.values.back().on = value == current;
    }
  }

  void add_fix() {
    const Session& session = workspace_.session();
    for (const AllowedParameter& allowed : rules_.parameters) {
      for (const ParameterInfo& info : session.protocol().parameters) {
        if (info.name == allowed.name) add_parameter(allowed, info);
      }
    }
    for (const std::string& name : rules_.properties) {
      for (const PropertyState& state : session.properties()) {
        if (state.name == name) page_.requirements.emplace_back(translated(state.sentence));
      }
    }
    page_.requirements_heading = t("Requirements");
    page_.requirements.insert(page_.requirements.begin(),
                              t("The cost ({}) must not exceed {}. Yours is {}.",
                                {cost_name(), score(rules_.cost->max), score(play_.replay.score)}));
    if (play_.shown == ChallengePlay::Shown::counterexample &&
        play_.pane == ChallengePlay::Pane::network)
      add_faults();
  }

  void add_faults() {
    constexpr std::size_t listed_max = 6;
    constexpr std::array faults{EventKind::lost,    EventKind::pause,   EventKind::resume,
                                EventKind::crash,   EventKind::restart, EventKind::join,
                                EventKind::leave,   EventKind::clock,   EventKind::network,
                                EventKind::tampered};
    const Trace& trace = workspace_.timeline->trace();
    for (EventIndex i = trace.first(); i < trace.size() && page_.moves.size() < listed_max; ++i) {
      if (std::find(faults.begin(), faults.end(), trace[i].kind) != faults.end())
        page_.moves.push_back(clock_text(trace[i].at_us, 2) + "  " + sentence(trace[i]));
    }
  }

  void add_earlier_work() {
    if (play_.is_of_solution) return;
    page_.is_shared = workspace_.attempts.is_shared();
    for (ChallengeButton& one : earlier_attempt_buttons(workspace_, !play_.has_changes()))
      page_.options.push_back(std::move(one));
    const SolvedChallenge* solved = workspace_.saved.solution_of(play_.reference.id);
    if (solved == nullptr || is_solved(workspace_, play_)) return;
    if (!page_.result && page_.is_at_start)
      page_.earlier_success = t("You have already solved this challenge.");
    // The answer "impossible" has no moves to show.
    if (!play_.breaks() || solved->score > 0)
      page_.options.push_back(challenge_button("accepted", t("Open my solution"), Icon::check));
  }

  void add_options() {
    std::vector<ChallengeButton>& options = page_.options;
    const bool has_hint = play_.hints_shown < rules_.hints.size();
    if (is_own_success()) {
      options.push_back(challenge_button("share", t("Copy solution link"), Icon::link));
      if (play_.par && *play_.par < play_.replay.score)
        options.push_back(challenge_button("solution", t("Show the solution")));
      if (has_editable_code(workspace_, play_) && workspace_.host.edit_code)
        options.push_back(code_button());
      if (!workspace_.saved.done.empty() && !workspace_.embedded)
        options.push_back(
            {"challenge.course", std::string(t("Continue the course")), "start:course"});
    }
    if (play_.is_of_solution || is_solved(workspace_, play_)) return;
    if (has_hint)
      options.push_back(challenge_button(
          "hint", play_.hints_shown == 0 ? t("Hint") : t("Another hint"), Icon::question));
    else if (rules_.solution || find_listed(play_.reference.id) != nullptr)
      options.push_back(challenge_button("solution", t("Show the solution")));
    if (play_.breaks() && !play_.has_penalty)
      options.push_back(challenge_button(
          "impossible", t("{} (+{} if wrong)", {t("It's impossible"), penalty_moves})));
    if (play_.breaks() && (!page_.result || page_.result->text != penalty_note()))
      page_.requirements.push_back(penalty_note());
    if (play_.has_changes())
      options.push_back(challenge_button("reset", t("Start over"), Icon::restart));
    if (has_editable_code(workspace_, play_) && !workspace_.host.edit_code)
      options.push_back(
          {"challenge.open", std::string(t("Open my edited script")), "open_file", Icon::folder});
  }

  // The challenge's `next`, or else the first unsolved challenge of this unit or a later one.
  std::string next_id() const {
    const auto is_open = [&](const std::string& id) {
      return id != play_.reference.id && workspace_.saved.solution_of(id) == nullptr;
    };
    const CourseUnit* unit = unit_of_challenge(play_.reference.id);
    const std::string& next = play_.reference.next;
    if (unit == nullptr || (!next.empty() && is_open(next))) return next;
    for (const ChallengeGroup& group : challenge_groups()) {
      for (const Scenario* one : group.challenges) {
        if (group.unit >= unit && is_open(one->id)) return one->id;
      }
    }
    return {};
  }

  ChallengeButton next_challenge() const {
    const std::string id = next_id();
    if (find_listed(id) == nullptr)
      return {"challenge.next", std::string(t("All challenges")), "start:challenges"};
    const bool is_its_fix =
        play_.breaks() && !play_.answers_impossible && is_fix_it(id) && id == play_.reference.next;
    return {"challenge.next", std::string(is_its_fix ? t("Now fix it") : t("Next challenge")),
            "learn:" + id};
  }

  void add_tab(ChallengePlay::Pane pane, const Phrase& label, Icon icon) {
    ChallengeButton tab =
        challenge_button("show=" + std::string(enumerator_name_of(pane)), translated(label), icon);
    tab.on = play_.pane == pane;
    tab.is_tab = true;
    page_.options.push_back(std::move(tab));
  }

  void add_pane() {
    using enum ChallengePlay::Pane;
    add_tab(network, phrase("Network"), Icon::branch);
    add_tab(messages, phrase("Messages"), Icon::deliver);
    if (play_.breaks()) add_tab(rules, phrase("Rules"), Icon::list);
    if (play_.counterexample) {
      const bool is_current = play_.shown == ChallengePlay::Shown::counterexample;
      page_.result_has_diagram = is_current && play_.searched && !play_.shows_code_error &&
                                 !play_.counterexample->property.empty();
      add_diagram(
          is_current ? phrase("Counterexample") : phrase("Counterexample, before your change"),
          play_.counterexample);
    } else if (play_.pane == messages && play_.messages) {
      add_diagram(phrase("The messages so far"), play_.messages);
    } else if (play_.pane == rules) {
      add_rules();
    }
  }

  void add_diagram(const Phrase& title, std::shared_ptr<const Explanation> diagram) {
    page_.pane_title = translated(title);
    std::vector<std::string>& lines = page_.pane_lines;
    for (const ExplainedStep& step : diagram->steps) {
      std::string line = std::to_string(lines.size() + 1) + ". " + translated(step.sentence);
      const Phrase details = joined(step_details(*diagram, step), "; ");
      if (!details.empty()) line += " · " + translated(details);
      lines.push_back(std::move(line));
    }
    if (!diagram->property.empty())
      lines.push_back(translated(joined(std::array{diagram->headline, diagram->faults}, " ")));
    page_.diagram = std::move(diagram);
  }

  // A challenge that is not built in shows its script, or describes its protocol and parameters.
  void add_rules() {
    page_.pane_title = t("The rules of the protocol");
    std::vector<std::string>& lines = page_.pane_lines;
    const ProtocolInfo& protocol = workspace_.session().protocol();
    for (const std::string& rule : protocol_rules(play_.reference, protocol))
      lines.push_back(said(rule));
    if (!lines.empty()) return;
    if (const std::string* code = code_of(workspace_)) {
      page_.lines_are_code = true;
      std::istringstream source(*code);
      for (std::string line; std::getline(source, line);) lines.push_back(line);
      return;
    }
    lines.emplace_back(translated(protocol.sentence));
    for (const ParameterInfo& info : protocol.parameters) {
      const std::int64_t value = setting_value(play_.reference.setup, info);
      lines.push_back(translated_name(info.name) + " = " + value_label(info, value) + ": " +
                      std::string(translated(info.sentence)));
    }
  }

  ChallengeButton code_button() const {
    if (workspace_.stage.has_code_editor)
      return {"challenge.code", std::string(t("Hide the code")), "code:close"};
    return {"challenge.code",
            std::string(workspace_.host.edit_code ? t("Edit the code") : t("Save the script")),
            "code"};
  }

  void add_main_buttons() {
    std::vector<ChallengeButton>& buttons = page_.main_buttons;
    const ChallengeButton back =
        challenge_button("back", t("Back"), Icon::none, workspace_.timeline->cursor_us() > 0);
    if (play_.job.is_running()) {
      buttons = {challenge_button("cancel", t("Cancel"))};
    } else if (is_solved(workspace_, play_) && !play_.is_of_solution) {
      buttons = {challenge_button("reset", t("Start over")), next_challenge()};
      buttons.back().enabled = is_own_success();
    } else if (play_.is_of_solution) {
      if (!play_.breaks()) buttons.push_back(challenge_button("test", t("Test it")));
      buttons.push_back(challenge_button("attempt", t("Back to my attempt")));
    } else if (play_.breaks()) {
      buttons = {challenge_button("undo", t("Undo"), Icon::none, !play_.replay.moves.empty()), back,
                 challenge_button("step", t("Step"), Icon::none, !is_at_end(workspace_))};
    } else {
      if (has_editable_code(workspace_, play_)) buttons.push_back(code_button());
      buttons.push_back(challenge_button("test", t("Test my fix")));
      // The last button is the primary one, and there is no fix to test yet.
      if (!workspace_.stage.has_code_editor && play_.attempt == play_.reference.setup)
        std::reverse(buttons.begin(), buttons.end());
    }
  }

  const Workspace& workspace_;
  const ChallengePlay& play_;
  const Challenge& rules_;
  ChallengePage page_;
};

}  // namespace

ChallengeButton challenge_button(const std::string& verb, std::string_view label, Icon icon,
                                 bool enabled) {
  return {"challenge." + verb, std::string(label), "challenge:" + verb, icon, enabled};
}

ChallengePage challenge_page(const Workspace& workspace, const ChallengePlay& play) {
  return ChallengeText(workspace, play).page();
}

}  // namespace netsplit::ui
