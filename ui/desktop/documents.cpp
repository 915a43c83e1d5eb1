#include "ui/desktop/documents.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "core/base/platform/files.h"
#include "core/library/library.h"
#include "core/library/share_link.h"
#include "core/scenario/script_file.h"
#include "core/script/sandbox/sandbox.h"
#include "ui/desktop/unsaved_work.h"
#include "ui/screens/history/open_history.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// "v1.…", alone or as the fragment of a URL, whose "#" may have been escaped.
bool has_share_link(std::string_view text) {
  for (std::size_t at = text.find('v'); at != text.npos; at = text.find('v', at + 1)) {
    const std::string_view before = text.substr(0, at);
    const std::size_t end = text.find_first_not_of("0123456789", at + 1);
    if ((at == 0 || before.ends_with('#') || before.ends_with("%23") || screen_named_in(text)) &&
        end != text.npos && end > at + 1 && text[end] == '.')
      return true;
  }
  return false;
}

// Returns "ID" or "ID/PAGE" if the text is the page's address of a lesson, and otherwise "".
// The part from "#" on, if the text is the address of a screen or a lesson, and otherwise nothing.
std::string screen_in_address(const std::string& text) {
  const std::size_t mark = text.find('#');
  if (mark == text.npos || (mark > 0 && !text.starts_with("http"))) return {};
  const std::string address = text.substr(mark);
  const Result<ParsedAddress> parsed = parse_address(address);
  return parsed && (parsed.value().screen || parsed.value().is_experiment) ? address : "";
}

Result<Scenario> scenario_in_argument(const std::string& argument) {
  if (!platform::exists(argument) && has_share_link(argument)) {
    const Result<ShareLink> link = decode_share_link(argument);
    if (!link) return link.failure();
    return link.value().scenario;
  }
  const Result<std::string> text = FollowedFile(argument).read();
  if (!text) return text.failure();
  return parse_scenario(text.value(), argument);
}

}  // namespace

Documents::Documents(App& app, Prompts& prompts, FileChooser& chooser, Settings& settings)
    : app_(app),
      workspace_(app.workspace()),
      prompts_(prompts),
      chooser_(chooser),
      settings_(settings),
      current_(workspace_.document) {}

// Brings the open document up to date with the workspace.
Documents::Document& Documents::document() {
  const bool is_new = !document_ || current_ != workspace_.document;
  if (is_new) document_.emplace(Document{});
  Document& open = *document_;
  const std::tuple now{workspace_.generation(), workspace_.link_due_s,
                       workspace_.stage.is_simplified};
  if (std::exchange(compared_at_, now) == now && !is_new) return open;
  if (std::exchange(current_, workspace_.document) != current_) {
    broken_file_ = {};
    prompts_.show_error({});
  }
  std::optional<Scenario> work = work_shown(workspace_);
  if (is_new) open.work = open.saved = work ? *work : workspace_.edited();
  if (work) open.work = std::move(*work);
  open.is_unsaved = has_changes(open.saved, open.work, !open.file.path().empty());
  return open;
}

bool Documents::shows(ScreenKind kind) const { return workspace_.screen->kind() == kind; }

bool Documents::shows_start() const {
  return shows(ScreenKind::home) || shows(ScreenKind::catalogue);
}

void Documents::report_outdated(Document& open) {
  open.is_outdated = true;
  prompts_.show_error(t("{} has changed on disk. Open it again to see the changes.",
                        {file_name(open.file.path())}));
}

void Documents::mark_as_unsaved() {
  document().saved = {};
  compared_at_ = {};
}

FollowedFile& Documents::shown_file() {
  return shows(ScreenKind::history) ? history_file_ : document().file;
}

std::string Documents::document_name() {
  if (!document().file.path().empty()) return file_name(document().file.path());
  const Scenario& scenario = workspace_.scenario;
  return std::string(scenario.title.empty() ? t("Untitled") : translated(scenario, scenario.title));
}

std::string Documents::title() {
  const bool is_unsaved = document().is_unsaved;
  if (shows_start() && !is_unsaved) return "Netsplit";
  const std::string history = shows(ScreenKind::history) ? file_name(history_file_.path()) : "";
  if (!history.empty()) return history + " - Netsplit";
  return (is_unsaved ? "*" : "") + document_name() + " - Netsplit";
}

bool Documents::follows_files() {
  return !shown_file().path().empty() || !broken_file_.path().empty();
}

bool Documents::is_settled() {
  const Document& open = document();
  return open.is_unsaved ? may_discard_ : !open.file.path().empty();
}

// A challenge and its copy in the lab are one document, but each has its own copy of the script.
void Documents::follow_challenge(bool has_switched) {
  const bool shows_challenge = shows(ScreenKind::challenge);
  if (std::exchange(showed_challenge_, shows_challenge) == shows_challenge || has_switched) return;
  Document& open = document();
  if (shows_challenge) {
    if (open.file.path().ends_with(".js")) load(open.file, true);
  } else if (find_scenario(workspace_.scenario.id) != nullptr) {
    open.saved = open.work;  // the attempt at a built-in challenge is saved automatically
    compared_at_ = {};
  }
}

void Documents::update() {
  const bool has_switched = current_ != workspace_.document;
  document();
  follow_challenge(has_switched);
  // The workspace opens experiments by itself, and it skips a saved attempt whose code is refused.
  if (workspace_.toast.tone == Tone::bad &&
      asks_for_consent(workspace_.toast.text(), last_opening_))
    return;
  if (!has_switched || !shows(ScreenKind::challenge)) return;
  const SavedAttempt* latest = latest_own_attempt(workspace_.saved, workspace_.scenario.id);
  if (latest == nullptr) return;
  if (const Result<ShareLink> link = decode_share_link(latest->link); !link)
    asks_for_consent(link.error(), last_opening_);
}

bool Documents::asks_for_consent(const std::string& error, const Continuation& again) {
  // The sandbox's refusal is the only error that names this variable.
  if (!error.contains("NETSPLIT_TRUST_LINKS") || !script::link_code_needs_consent()) return false;
  workspace_.toast = {};
  const auto run = [again] {
    script::trust_link_code();
    if (again) again();
  };
  Prompt::Answer decline = cancel_answer();
  decline.act = script::decline_link_code;
  prompts_.ask(
      {std::string(t("Run JavaScript without a sandbox?")),
       std::string(
           t("A share link or a saved attempt contains JavaScript, and this system has no sandbox "
             "for it. Malicious code could exploit a bug in the interpreter and then do anything "
             "that you can do on this computer. Run it only if you trust its author. Your consent "
             "covers all links until you quit.")),
       {decline, {"trust", t("Run the code"), run}}});
  return true;
}

bool Documents::asks_to_save(const Continuation& again) {
  compared_at_ = {};
  if (may_discard_ || !document().is_unsaved) return false;
  const auto proceed = [this, again] {
    document().work = document().saved;  // in case the document stays open in another view
    compared_at_ = {};
    may_discard_ = true;
    again();
    may_discard_ = false;
  };
  const auto save_first = [this, proceed] {
    save(workspace_.file_stem() + ".json", write_scenario(document().work), proceed);
  };
  const std::vector<Phrase> name{document_name()};
  prompts_.ask(
      {translated(document().is_outdated
                      ? phrase("“{}” has changed on disk. Save your own changes as a copy?", name)
                      : phrase("Save your changes to “{}”?", name)),
       std::string(t("Your edits and injected faults are not in any file yet. "
                     "Save writes the run to a scenario file.")),
       {{"save", t("Save"), save_first}, {"discard", t("Discard"), proceed}, cancel_answer()}});
  return true;
}

bool Documents::defers_opening(const Continuation& again) {
  last_opening_ = again;
  return asks_to_save(again);
}

void Documents::report(const Phrase& error, const Continuation& again) {
  workspace_.toast = {};
  if (!asks_for_consent(error.english(), again)) prompts_.show_error(translated(error));
}

void Documents::open_guarded(const std::function<Status()>& open) {
  const auto again = [this, open] { open_guarded(open); };
  if (defers_opening(again)) return;
  if (const Status done = open(); !done) report(done.error_phrase(), again);
}

void Documents::open_argument(const std::string& argument) {
  const std::string address = screen_in_address(argument);
  const bool names_file = argument.ends_with(".js") || argument.ends_with(".json");
  if (names_file || (platform::exists(argument) && !platform::is_folder(argument)))
    return open_path(argument);
  if (!address.empty()) return open_guarded([this, address] { return app_.open_address(address); });
  if (has_share_link(argument) || argument.contains('#'))
    return open_guarded([this, argument] { return app_.open_link(argument); });
  if (argument.contains('.')) return open_path(argument);
  open_guarded([this, argument] { return app_.open_lesson(argument); });
}

void Documents::open_pasted(const std::string& text, const Continuation& opened) {
  const auto open_with = [&](const std::function<Status()>& open) {
    open_guarded([open, opened] {
      Status done = open();
      if (done && opened) opened();
      return done;
    });
  };
  const std::size_t first = std::min(text.find_first_not_of(" \t\r\n"), text.size());
  const std::string trimmed = text.substr(first, text.find_last_not_of(" \t\r\n") + 1 - first);
  const std::string address = screen_in_address(trimmed);
  if (trimmed.starts_with('{') || trimmed.starts_with("export ") || trimmed.contains("\nexport ")) {
    open_with([this, text] {
      history_file_ = {};
      return app_.open_file(text, t("Pasted text"));
    });
  } else if (!address.empty()) {
    open_with([this, address] { return app_.open_address(address); });
  } else if (has_share_link(trimmed)) {
    open_with([this, trimmed] { return app_.open_link(trimmed); });
  } else {
    workspace_.say_toast(phrase("The clipboard contains no share link, scenario or script."),
                         Tone::bad);
  }
}

void Documents::open_path(const std::string& path) { load(FollowedFile(path), false); }

void Documents::open_finding(const std::string& argument) {
  const auto open = [&]() -> Status {
    Result<Scenario> found = scenario_in_argument(argument);
    if (!found) return found.failure();
    const Code& code = workspace_.scenario.setup.code;
    if (!shows(ScreenKind::design) || found.value().setup.code != code)
      return Error{phrase("The finding is about other code. Verify the design again.")};
    found.value().setup.code = code;  // the user's own file needs no sandbox
    return open_found_run(workspace_, std::move(found).value(), file_name(document().file.path()));
  };
  if (const Status done = open(); !done)
    report(done.error_phrase(), [this, argument] { open_finding(argument); });
}

void Documents::open_recent(const std::string& path) {
  if (platform::exists(path)) return workspace_.after_drawing([this, path] { open_path(path); });
  prompts_.show_error(t("{} no longer exists, and was removed from the recent files.", {path}));
  settings_.set_recent(path, false);
}

void Documents::choose_and_open() {
  chooser_.choose(FileDialogKind::open, suggested_folder(),
                  [this](const std::string& path) { open_path(path); });
}

void Documents::reload_written_files() {
  if (prompts_.top() != nullptr) return;
  if (broken_file_.was_written())
    load(broken_file_, false);
  else if (!shows_start() && shown_file().was_written())
    load(shown_file(), true);
}

void Documents::load(FollowedFile file, bool keeps_place) {
  const Result<std::string> text = file.read();
  if (text && !keeps_place) settings_.set_recent(file.path(), true);
  const Status done = text ? show_file(file, text.value(), keeps_place) : text.failure();
  if (done) return;
  (file.path() == shown_file().path() ? shown_file() : broken_file_) = file;
  report(done.error_phrase(), [this, file, keeps_place] { load(file, keeps_place); });
}

// Replaces the open run's script, and keeps the user's faults and edits. False if they do not fit.
bool Documents::edit_code(const std::string& source) {
  if (app_.code() == nullptr || !is_javascript(source)) return false;
  const bool was_unsaved = document().is_unsaved;
  bool loses_work = false;
  if (was_unsaved && !shows(ScreenKind::challenge) &&
      (!with_script(document().work, source, &loses_work) || loses_work))
    return false;
  workspace_.toast = {};
  if (!app_.change_code(source, CodeChange::typed)) return false;
  Document& open = document();
  const Result<Scenario> saved = was_unsaved ? with_script(open.saved, source) : open.work;
  if (saved) open.saved = saved.value();
  compared_at_ = {};
  return true;
}

// Also succeeds if a question has postponed the opening.
Status Documents::show_file(const FollowedFile& file, const std::string& text, bool keeps_place) {
  const std::string name = file_name(file.path());
  if (!keeps_place || !edit_code(text)) {
    const FileKind kind = kind_of_file(text);
    // A file with an error replaces nothing, so it needs no question.
    if (kind == FileKind::scenario && document().is_unsaved) {
      if (const Result<Scenario> parsed = parse_scenario(text, name); !parsed)
        return parsed.failure();
    }
    const bool replaces_run = kind == FileKind::scenario || kind == FileKind::link;
    if (replaces_run && keeps_place && document().is_unsaved) report_outdated(document());
    if (replaces_run && asks_to_save([this, file, keeps_place] { load(file, keeps_place); }))
      return Done{};
    const Time at_us = workspace_.timeline->cursor_us();
    Status opened = app_.open_file(text, name);
    if (!opened || kind == FileKind::saved_work) return opened;
    if (keeps_place && replaces_run)
      workspace_.seek_time(std::min(at_us, workspace_.session().setup().until_us));
  }
  shown_file() = file;
  if (!shows(ScreenKind::history)) document().is_outdated = false;
  broken_file_ = {};
  prompts_.show_error({});
  return Done{};
}

std::string Documents::suggested_folder() {
  const std::string& path = shown_file().path();
  return (std::filesystem::path(path.empty() ? absolute_path("any") : path).parent_path() / "")
      .string();
}

std::string Documents::unused_name(const std::string& name) {
  const std::size_t dot = std::min(name.rfind('.'), name.size());
  std::string unused = name;
  for (int number = 2; platform::exists(suggested_folder() + unused); ++number)
    unused = name.substr(0, dot) + "-" + std::to_string(number) + name.substr(dot);
  return unused;
}

void Documents::save(const std::string& name, const std::string& bytes, const Continuation& then) {
  compared_at_ = {};
  const Scenario work = document().work;
  const bool is_work = name.ends_with(".json") && bytes == write_scenario(work);
  const std::string own_path = document().file.path();
  // A file with a script may only name that script, and saving over it would put a copy inside.
  const bool suggests_own =
      is_work && own_path.ends_with(".json") && app_.code() == nullptr && !document().is_outdated;
  const std::string suggestion = suggests_own ? own_path : suggested_folder() + unused_name(name);
  const bool is_script = name.ends_with(".js");
  const auto write = [=, this](const std::string& path) {
    if (const Status written = platform::write_file(path, bytes); !written)
      return prompts_.show_error(translated(written.error_phrase()));
    if (is_work || is_script) settings_.set_recent(absolute_path(path), true);
    if (is_script) load(FollowedFile(path), app_.code() != nullptr && *app_.code() == bytes);
    if (is_work) {
      document().saved = work;
      // The author of a script is still editing it, so the script stays the followed file.
      if (!own_path.ends_with(".js")) {
        document().file = FollowedFile(path);
        if (std::exchange(document().is_outdated, false)) prompts_.show_error({});
      }
      compared_at_ = {};
      workspace_.changed();
    }
    workspace_.say_toast(phrase("Saved as {}.", {path}), Tone::good);
    if (then) then();
  };
  chooser_.choose(FileDialogKind::save, suggestion, write);
}

}  // namespace netsplit::ui
