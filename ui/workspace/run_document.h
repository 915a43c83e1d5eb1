// A run as a document: its scenario, its timeline with all branches, and undo.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ui/workspace/playback.h"
#include "ui/workspace/undo.h"

namespace netsplit::ui {

// What a partition keeps apart: both ways, what those inside say, what they are told, or each of
// them from everyone.
enum class Apart : std::uint8_t { both_ways, not_heard, deaf, each_alone };

struct RunDocument : Playback {
  UndoStack undo_stack;  // of this document alone
  // Identifies what the user has opened. Editing its code keeps the number.
  std::uint64_t document = 0;
  // The last run that the user has left although no address could hold it, for Back.
  struct UnaddressedRun {
    std::uint64_t document = 0;
    UndoState work;
  };
  std::optional<UnaddressedRun> unaddressed_run;

  // Replaces the run, and everything that was derived from it or selected in it.
  void load(const Scenario& what, Timeline run);
  // One frame of seeking or playing. The caller advances the window's clock.
  void advance_run(double dt_s);

  void switch_branch(BranchId id);
  void name_branch(BranchId id, std::string name);
  void delete_branch(BranchId id);
  // Adds the run as a branch, and compares the open branch with it. The cursor stays where it is.
  Status compare_with_new_branch(Scenario other, std::string name);
  // To the event that decided a violated property, with its causal past shaded.
  void show_bad_event(std::size_t property);
  void ask_what_if(std::size_t property);
  // The changed run as a branch, at the time given.
  void try_change(const WhatIf::Change& change, Time at_us);
  // Back to the run from which a counterexample was opened.
  void leave_found();

  // add_input() as a step that can be undone; the functions below only build inputs. A fault ends
  // after `for_us`, unless that is 0. Returns false if the input is refused; a toast says why.
  // While the run is being drawn, the input waits and the result is true.
  bool apply(Input input, Time for_us = 0);
  // Several inputs as one step. Returns false if all are refused.
  bool apply_all(std::vector<Input> inputs, Time for_us = 0);
  void cut_link(NodeId a, NodeId b, bool cut);
  void heal_all();
  void toggle_pause(NodeId id);
  void toggle_crash(NodeId id);
  void isolate(NodeId id);
  void partition(const std::vector<NodeId>& inside, Apart apart);
  void heal_around(const std::vector<NodeId>& inside);  // every link that leads in or out
  void step_clock(NodeId id, Time by_us);
  void set_drift(NodeId id, std::int64_t ppm);
  void set_ntp(NodeId id, bool on);
  void on_message(Action action, MessageId id);
  void delay_message(MessageId id, Time by_us);
  bool alter_message(MessageId id, const std::string& field, const std::string& text);
  void fire_timer(NodeId id, std::size_t at);  // of the node's timers, in the session's order
  // Makes the request, or opens the dialog that asks for its arguments.
  void ask(NodeId id, const std::string& request);

  // Restarts in manual mode, where the reader delivers each message and fires each timer.
  void set_manual(bool on);
  // Where a node stands, in thousandths of the network's width and height; kept in the scenario.
  void move_node(NodeId id, ImVec2 place);

  // Replaces the run by a run of this setup, and shows `at_us` in it, by default the same time.
  Status vary(const Setup& setup, std::optional<Time> at_us = {});
  void set_seed(std::uint64_t seed);
  // Requires: `info` is one of the open protocol's parameters, or comes from find_setting().
  void set_parameter(const ParameterInfo& info, std::int64_t value);

  // What is open, with the setup of the branch that is shown: what an edit starts from.
  Scenario edited() const;
  // A run of the changed scenario, as a branch of its own, looked at where one looked before.
  // Errors: what does not fit; nothing changes then.
  Status edit(Scenario changed);

 protected:
  void continue_questions();
  Status restart_with(const Setup& setup);
  void keep_scenario();
  void take_scenario();
  UndoState work() const;
  void own_scenario(Scenario own);
};

}  // namespace netsplit::ui
