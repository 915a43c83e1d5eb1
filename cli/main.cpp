// The program `netsplit`: which command is run, and what it says when the words are wrong.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <sstream>

#include "cli/commands/commands.h"
#include "cli/maelstrom/test_command.h"
#include "cli/output/help.h"
#include "cli/shared/common.h"
#include "cli/shared/options.h"
#include "cli/version.h"
#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/base/platform/platform.h"
#include "core/library/library.h"
#include "core/script/engine/script_protocols.h"
#include "core/script/sandbox/sandbox.h"
#include "core/search/threads/thread.h"

namespace netsplit::cli {
namespace {

const CLI::App* chosen(const CLI::App& app) {
  const auto subcommands = app.get_subcommands();
  return subcommands.empty() ? nullptr : subcommands.front();
}

std::vector<std::string> command_names(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* sub : app.get_subcommands([](const CLI::App*) { return true; }))
    names.push_back(sub->get_name());
  return names;
}

std::string unknown_command(const CLI::App& app, const std::string& word) {
  return "there is no command \"" + word + "\"; " +
         expected_names(word, command_names(app)).english();
}

// One sentence for whatever the parser did not like.
std::string explain(const CLI::App& app, const CLI::ParseError& error,
                    const std::vector<std::string>& words) {
  const CLI::App* command = chosen(app);
  const CLI::App& about = command != nullptr ? *command : app;
  std::vector<std::string> flags;
  for (const CLI::Option* option : about.get_options()) {
    for (const std::string& name : option->get_lnames()) flags.push_back("--" + name);
  }
  const std::string owner =
      command != nullptr ? "\"netsplit " + command->get_name() + "\"" : "the program";
  const std::vector<std::string> extras = about.remaining(true);
  for (const std::string& extra : extras.empty() && command == nullptr ? words : extras) {
    const std::string name = extra.substr(0, extra.find('='));
    if (!name.starts_with("-") || name == "-") continue;
    return owner + " has no option \"" + name + "\"; " + expected_names(name, flags).english();
  }
  if (command == nullptr) return unknown_command(app, words.front());
  if (!extras.empty()) {
    return owner + " does not take \"" + extras.front() + "\"; \"netsplit " + command->get_name() +
           " --help\" shows what it takes";
  }
  if (error.get_name() == "RequiredError") {
    for (const CLI::Option* option : command->get_options()) {
      if (option->get_required() && option->count() == 0) {
        return owner + " needs " + usage_of(*option) + ": " + option->get_description();
      }
    }
  }
  if (error.get_name() == "ArgumentMismatch") {
    const CLI::Option* last = command->get_option_no_throw(words.back());
    if (last != nullptr && !last->get_positional() && last->get_items_expected_max() > 0)
      return words.back() + " needs a value: " + usage_of(*last);
  }
  return owner + ": " + error.what();
}

void describe(CLI::App& app, Commands& commands) {
  app.require_subcommand(1);
  app.set_version_flag("--version", version())->description("Print the version");
  set_help_page(
      app,
      {"A scenario consists of a protocol, its nodes, a network, and a schedule of requests "
       "and faults. Run \"netsplit help COMMAND\" or \"netsplit COMMAND --help\" for a "
       "command's options, examples and exact exit statuses.",
       {{"Create a protocol, and find out whether it is correct",
         {"netsplit new first.js", "netsplit verify first.js --time 2s"}},
        {"Simulate one run of a built-in scenario", {"netsplit run lock-gc-pause"}}},
       {{as_expected, "The command succeeded, and every verdict is as expected"},
        {not_as_expected, "A verdict is not as expected"},
        {bad_input, bad_input_help},
        {undecided, "The result is undecided (judge exits with 1 instead, and test with 2)"}}});
  for (const auto add :
       {add_verify_command, add_list_command, add_show_command, add_run_command,
        add_compare_command, add_check_command, add_judge_command, add_sweep_command,
        add_merge_command, add_fuzz_command, add_shrink_command, add_draw_command, add_link_command,
        add_unlink_command, add_grade_command, add_solve_command, add_new_command,
        add_completion_command, add_test_command})
    add(commands);
#if !defined(__EMSCRIPTEN__)  // in the npm package, `serve` serves the page
  add_serve_command(commands);
#endif
}

// --set and --property take the words that follow, up to a scenario: "--" tells CLI11 so.
std::vector<std::string> with_lists_ended(int count, char** words) {
  std::vector<std::string> all;
  std::string_view option;
  for (int i = 1; i < count; ++i) {
    const std::string_view word = words[i];
    if (word.starts_with("--")) {
      option = word.substr(0, word.find('='));
    } else if (words[i - 1] != option &&
               ((option == "--set" && word.find('=') >= word.find('#')) ||
                (option == "--property" &&
                 (all[0] == "sweep" || all[0] == "fuzz" || all[0] == "verify") &&
                 (word.find_first_of("-./#") != word.npos || find_scenario(word) != nullptr)))) {
      all.emplace_back("--");
      option = {};
    }
    all.emplace_back(word);
  }
  return {all.rbegin(), all.rend()};  // as CLI11 takes them
}

// "netsplit help run" means "netsplit run --help".
Result<std::vector<std::string>> words_to_parse(const CLI::App& app, int count, char** words) {
  if (count < 2 || std::string_view(words[1]) != "help") return with_lists_ended(count, words);
  const std::string command = count > 2 ? words[2] : "help";
  if (command == "help" || command.starts_with("-")) return std::vector<std::string>{"--help"};
  const std::vector<std::string> names = command_names(app);
  if (!std::ranges::contains(names, command)) return Error{unknown_command(app, command)};
  return std::vector<std::string>{"--help", command};  // CLI11 takes them in reverse order
}

int main_of(int count, char** words) {
  script::serve_if_sandbox(count, words);
  script::run_scripts_with_sandbox();
  CLI::App app("Deterministic simulation and model checking for distributed protocols", "netsplit");
  Commands commands(app);
  describe(app, commands);
  if (count < 2) {
    print(app.help());
    return bad_input;
  }
  Result<std::vector<std::string>> parsed = words_to_parse(app, count, words);
  if (!parsed) return refuse(parsed.error());
  try {
    app.parse(std::move(parsed).value());
  } catch (const CLI::Success& help) {
    std::ostringstream out;
    const int status = app.exit(help, out, out);
    print(out.str());
    return printed(status);
  } catch (const CLI::ParseError& error) {
    const int status =
        refuse(explain(app, error, std::vector<std::string>(words + 1, words + count)));
    return app.got_subcommand("test") ? test_bad_input : status;
  }
  return printed(commands.run());
}

}  // namespace
}  // namespace netsplit::cli

int main(int count, char** words) {
  netsplit::platform::prepare_process();
  int status = 0;
  netsplit::run_with_script_stack([&] { status = netsplit::cli::main_of(count, words); });
  return status;
}
