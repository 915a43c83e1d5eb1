// The options of every command: their names, their help, and what was given.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "cli/challenge_commands.h"
#include "cli/commands.h"
#include "cli/maelstrom/serve_command.h"
#include "cli/maelstrom/test_command.h"

namespace netsplit::cli {

struct Arguments {
  RunOptions run;
  VerifyWords verify;
  CheckWords check;
  SweepWords sweep;
  FuzzWords fuzz;
  MergeWords merge;
  ShrinkWords shrink;
  JudgeWords judge;
  CompareWords compare;
  LinkOptions link;
  DrawWords draw;
  GradeOptions grade;
  SolveOptions solve;
  TestWords test;
  ServeWords serve;
  std::string shown;
  bool shown_as_json = false;
  std::vector<std::string> list_words;
  bool ids_only = false;
  bool playgrounds = false;
  bool coverage = false;
  bool challenges = false;
  std::string link_text;
  std::string new_file, new_from;
  std::string shell;
  std::string memory;  // of all commands that have no limit of their own within it
};

// What is parsed goes into `arguments`, which must outlive the parser.
void describe(CLI::App& app, Arguments& arguments);

}  // namespace netsplit::cli
