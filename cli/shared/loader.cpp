#include "cli/shared/loader.h"

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <random>
#include <sstream>
#include <system_error>

#include "cli/shared/common.h"
#include "cli/shared/loader_pipes.h"
#include "cli/shared/protected_files.h"
#include "core/base/escape.h"
#include "core/base/hash.h"
#include "core/base/platform/files.h"
#include "core/base/platform/platform.h"
#include "core/run/script_bundle.h"
#include "core/run/script_tokens.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/scenario.h"
#include "core/scenario/script_file.h"
#include "core/script/interpreter/project_answers.h"

namespace netsplit::cli {
namespace {

constexpr bool is_windows = std::filesystem::path::preferred_separator == '\\';

// Starts a shell that outlives this program, and then removes the folder if it is still there.
// The loader may still write a file meanwhile, so the removal is repeated if it fails.
void remove_after_exit(const std::string& folder) {
  if (is_windows) return;
  const std::string command =
      "(trap '' INT TERM HUP; folder=" + shell_quoted(folder) +
      R"(; sleep 0.2; while [ -d "$folder" ] && kill -0 $PPID; do sleep 0.2; done;)"
      R"( for attempt in 1 2 3 4 5; do rm -rf "$folder" && break; sleep 1; done))"
      " </dev/null >/dev/null 2>&1 &";
  (void)std::system(command.c_str());  // NOLINT(cert-env33-c): also works under Node
}

// A new folder that only this user can enter. It is removed with this object, or after a signal.
class LoaderFolder {
 public:
  LoaderFolder() {
    namespace fs = std::filesystem;
    std::random_device random;
    std::error_code error;
    const fs::path path = fs::temp_directory_path(error) /
                          ("netsplit-" + format_hash(std::uint64_t{random()} << 32 | random()));
    if (error) return;
    remove_after_exit(path.string());
    if (!fs::create_directory(path, error)) return;
    path_ = path;
    fs::permissions(path, fs::perms::owner_all, error);
  }
  ~LoaderFolder() {
    std::error_code ignored;
    if (exists()) std::filesystem::remove_all(path_, ignored);
  }
  LoaderFolder(const LoaderFolder&) = delete;
  LoaderFolder& operator=(const LoaderFolder&) = delete;

  bool exists() const { return !path_.empty(); }
  std::string file(std::string_view name) const { return (path_ / name).string(); }
  std::string quoted(std::string_view name) const {
    return is_windows ? "\"" + file(name) + "\"" : shell_quoted(file(name));
  }

 private:
  std::filesystem::path path_;
};

// The user's paths go into a file, so that no shell ever sees them. `on_input` receives each file
// that the loader has read, even if it has failed. With `connects`, a project stays connected.
Result<std::string> run_loader(Json request, const OnPath& on_input = protect_input,
                               bool connects = false) {
  const LoaderFolder folder;
  if (!folder.exists()) return Error{"no temporary folder can be created; check TMPDIR"};
  request["settings"] = platform::settings_folder();
  request["connects"] = connects;
  const std::string request_text = compact_json(request);
  std::vector<LoaderFile> files = loader_files();
  files.push_back({"request.json", request_text});
  files.push_back({"package.json", R"({"type": "module"})"});
  for (const auto& [path, text] : files) {
    std::error_code ignored;
    const std::filesystem::path file = folder.file(path);
    std::filesystem::create_directories(file.parent_path(), ignored);
    if (const Status written = platform::write_file(folder.file(path), text); !written)
      return written.failure();
  }
  // With exec, this program is the loader's parent, whose end serve_finding.mjs waits for.
  const std::string program = folder.quoted("real_code/main.mjs");
  std::string command = is_windows ? "node " + program : "exec node " + program + " $PPID 3>&2";
  command += " 2>" + folder.quoted("log");
  const std::string questions = folder.file("questions");
  const std::string answers = folder.file("answers");
  if (connects) {
    // If Ctrl-C ended the new process before it opened the pipes, this program would wait for ever.
    command = "mkfifo " + shell_quoted(questions) + " " + shell_quoted(answers) +
              " || exit; trap '' INT; " + command + " <" + shell_quoted(questions) + " >" +
              shell_quoted(answers) + " &";
  }
  // The limit of --memory is for the searches, and Node.js cannot even start within a low one.
  if (!is_windows) command = R"sh(ulimit -S -d "$(ulimit -H -d)"; )sh" + command;
  const int status = std::system(command.c_str());  // NOLINT(cert-env33-c): also works under Node
  if (platform::exists(folder.file("interrupted"))) platform::end_by_signal(SIGINT);
  std::shared_ptr<LoaderPipes> pipes;
  if (connects && status == 0) pipes = std::make_shared<LoaderPipes>(questions, answers);
  const Result<std::string> inputs = platform::read_file(folder.file("inputs"));
  std::istringstream lines(inputs ? inputs.value() : std::string());
  for (std::string line; std::getline(lines, line);) on_input(line);
  if (const Result<std::string> error = platform::read_file(folder.file("error")))
    return Error{error.value()};
  Result<std::string> output = platform::read_file(folder.file("output"));
  if (!output) {
    return Error{request["file"].get<std::string>() +
                 ": TypeScript and projects need Node.js 26 or newer, but \"node\" did not run; "
                 "install it from https://nodejs.org"};
  }
  if (pipes != nullptr && has_project(output.value())) {
    script::ProjectAnswers::connect(
        project_line(output.value(), "answers"),
        [pipes](std::string_view question) { return pipes->ask(question); });
  }
  return output;
}

bool imports_app(std::string_view text) {
  if (has_project(text) || !text.contains("netsplit/app")) return false;
  const SourceTokens tokens(text);
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (tokens.is_string(i) && tokens[i].text == "netsplit/app" && tokens.is(i - 1, {"from"}))
      return true;
  }
  return false;
}

bool needs_loader(const std::string& path, const std::string& text) {
  // A file without types needs no tools, whatever its name.
  return path != "-" && (imports_app(text) || (is_typescript(path) && !parse_scenario(text, path)));
}

}  // namespace

bool is_typescript(std::string_view path) {
  return path.ends_with(".ts") || path.ends_with(".mts");
}

Result<std::string> read_design_file(const std::string& path) {
  Result<std::string> text = read_input(path, project_bytes_max);
  if (!text || !needs_loader(path, text.value())) return text;
  return run_loader({{"command", "load"}, {"file", path}}, protect_input, !is_windows);
}

Result<std::string> test_file_for(const std::string& path, const std::string& route) {
  return run_loader({{"command", "new"}, {"file", path}, {"route", route}});
}

void visit_scenario_files(const std::string& path, const OnPath& on_file) {
  if (!platform::exists(path) || platform::is_device(path)) return;  // a pipe can be read only once
  const auto visit = [&](const std::string& file) {
    on_file(file);
    Result<std::string> text = platform::read_file(file, project_bytes_max);
    if (text && needs_loader(file, text.value()))
      (void)run_loader({{"command", "load"}, {"file", file}}, on_file);
    return text;
  };
  const Result<std::string> text = visit(path);
  if (!text) return;
  (void)with_script_beside(text.value(), path, [&](const std::string& name) {
    return visit((std::filesystem::path(path).parent_path() / name).string());
  });
}

Result<std::string> serve_finding(const std::string& design, std::string_view finding,
                                  const std::string& page) {
  return run_loader({{"command", "serve"}, {"file", design}, {"finding", finding}, {"page", page}});
}

}  // namespace netsplit::cli
