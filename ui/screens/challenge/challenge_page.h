// What the challenge screen says and offers, as text. The screen draws it, and the mirror repeats
// it for screen readers.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/explain/explanation.h"
#include "ui/toolkit/icons.h"
#include "ui/workspace/run_state.h"

namespace netsplit::ui {

struct ChallengePlay;
struct Workspace;

struct ChallengeButton {
  std::string name;
  std::string label;
  std::string command;  // "name:argument"
  Icon icon = Icon::none;
  bool enabled = true;
  bool on = false;
  bool is_tab = false;  // an option that chooses the pane, and is drawn above it
};

// The control "challenge.VERB", which gives the command "challenge:VERB".
ChallengeButton challenge_button(const std::string& verb, std::string_view label,
                                 Icon icon = Icon::none, bool enabled = true);

struct ChallengeParameter {
  std::string label;
  std::string sentence;
  std::vector<ChallengeButton> values;
};

struct ChallengeResult {
  Tone tone = Tone::plain;
  std::string heading;
  std::string text;
  std::string details;  // the explanation, and what the searches covered
};

struct ChallengePage {
  std::string position;  // "Break it · Consensus"
  std::string goal;
  std::string summary;
  std::string earlier_success;  // empty unless the player has solved the challenge before
  std::string last_event;
  bool is_at_start = false;
  bool is_solved = false;
  bool is_shared = false;  // the attempt on the stage came from a link
  std::optional<ChallengeResult> result;
  std::vector<ChallengeButton> tools;
  std::string prompt;
  std::vector<ChallengeButton> targets;  // of the chosen tool, the free repairs, or the reasons
  std::string moves_heading;
  std::vector<std::string> moves;  // or the faults of a counterexample
  std::vector<ChallengeParameter> parameters;
  std::string requirements_heading;       // empty if they are a remark on the options
  std::vector<std::string> requirements;  // of a fix, or the penalty of a break-it challenge
  std::vector<std::string> hints;
  std::vector<ChallengeButton> options;
  std::vector<ChallengeButton> main_buttons;  // the last one is the main action

  std::string pane_title;
  std::shared_ptr<const Explanation> diagram;  // the counterexample, or the messages so far
  std::vector<std::string> pane_lines;         // the diagram's steps, or the protocol's rules
  bool result_has_diagram = false;  // the diagram ends with the violation that the result reports
  bool lines_are_code = false;
};

ChallengePage challenge_page(const Workspace& workspace, const ChallengePlay& play);

}  // namespace netsplit::ui
