// The desktop app's files, questions and settings, with real files but without a window system.
#include "ui/desktop/desktop.h"
#include "core/base/platform/files.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <random>

#include "core/library/library.h"
#include "core/script/embedded_texts.h"
#include "core/script/engine/script_protocols.h"
#include "tests/ui/harness.h"
#include "ui/workspace/jobs_at_once.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::desktop_test {
namespace {

namespace fs = std::filesystem;

// A temporary folder, which is the working directory while it exists.
struct Folder {
  fs::path before = fs::current_path();
  fs::path path = fs::temp_directory_path() / std::to_string(std::random_device()());
  Folder() {
    fs::create_directory(path);
    fs::current_path(path);
    script::run_scripts();
  }
  ~Folder() {
    fs::current_path(before);
    fs::remove_all(path);
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
};

// Every write gets a later time, however coarse the file system's clock is.
void put(const std::string& path, const std::string& text) {
  static auto time = fs::file_time_type::clock::now();
  REQUIRE(platform::write_file(path, text));
  fs::last_write_time(path, time += std::chrono::seconds(2));
}

std::string text_of(const std::string& path) { return platform::read_file(path).value(); }

std::string protocol_with_caption(const std::string& expression) {
  std::string source(script::starter_text());
  const std::string_view caption = "\"waits for an answer\"";
  return source.replace(source.find(caption), caption.size(), expression);
}

std::string scenario_titled(const std::string& title) {
  Scenario scenario;
  scenario.title = title;
  scenario.setup = find_scenario("lock-gc-pause")->setup;
  return write_scenario(scenario);
}

struct Window : Harness {
  std::vector<FileDialogResult> dialogs;
  std::shared_ptr<Desktop> desktop;

  explicit Window(const std::string& argument = "", bool has_dialogs = false,
                  const std::string& finding = "") {
    Options options;
    options.finding = finding;
    options.what = argument;
    options.settings = "settings";
    Host host;
    host.jobs = std::make_shared<JobsAtOnce>();
    host.reduced_motion = true;
    const auto show = [this, has_dialogs](FileDialogKind, const std::string&, const auto& done) {
      if (!has_dialogs) return done(Error{"no dialogs"});
      dialogs.push_back(done);
    };
    desktop = std::make_shared<Desktop>(options, host, show);
    app = std::shared_ptr<App>(desktop, &desktop->app());
    draw_frame = [this](double dt_s) {
      desktop->poll();
      desktop->frame(dt_s);
    };
    (void)desktop->start(options);
    settle();
  }
  void settle() {
    frames(10);
    while (app->seeking()) frames();
  }
  void does(std::string_view command) {
    app->command(command);
    settle();
  }
  void strike(ImGuiKey which) {
    key(which);
    settle();
  }
  void submit(std::string_view path = {}) {
    type(path);
    strike(ImGuiKey_Enter);
  }
  void paste(const std::string& text) {
    ImGui::SetClipboardText(text.c_str());
    control_key(ImGuiKey_V);
    settle();
  }
  void answer(std::string_view name) {
    const std::vector<Control>& controls = desktop->prompts().controls().list;
    const auto control = std::ranges::find(controls, name, &Control::name);
    REQUIRE_MESSAGE(control != controls.end(), name);
    const ImVec2 at = control->rect.center();
    click(at.x, at.y);
    settle();
  }
  void close() {
    desktop->request_close();
    settle();
  }
  std::string question() const {
    return desktop->prompts().top() == nullptr ? "" : desktop->prompts().top()->title;
  }
  std::string error() const { return desktop->prompts().error(); }
  std::string title() const { return desktop->title(); }
  std::string shown() const { return app->workspace().scenario.title; }
  bool is_unsaved() const { return title().starts_with('*'); }
};

}  // namespace

TEST_CASE("desktop: saving a second protocol as code does not overwrite the first") {
  const Folder folder;
  Window window("lock-gc-pause");
  window.does("lab");
  window.strike(ImGuiKey_J);
  window.submit();
  CHECK(window.title() == "mine.js - Netsplit");
  const std::string edited = text_of("mine.js") + "// edited\n";
  put("mine.js", edited);
  window.does("open:2pc-commit");
  window.strike(ImGuiKey_J);
  window.submit();
  CHECK(text_of("mine.js") == edited);
  CHECK(window.title() == "mine-2.js - Netsplit");
}

TEST_CASE("desktop: no way of saving replaces a file without a confirmation") {
  const Folder folder;
  put("old.svg", "precious");
  SUBCASE("a typed path, with Enter held down") {
    Window window("lamport");
    window.does("save_picture:svg");
    window.type("old.svg");
    ImGui::GetIO().AddKeyEvent(ImGuiKey_Enter, true);
    window.frames(60);
    CHECK(window.question() == "Replace old.svg?");
    window.strike(ImGuiKey_Enter);
    window.strike(ImGuiKey_Enter);
    CHECK(window.question().empty());
    CHECK(text_of("old.svg") == "precious");
  }
  SUBCASE("the system's dialog") {
    Window window("lamport", true);
    window.does("save_picture:svg");
    window.control_key(ImGuiKey_O);
    window.settle();
    REQUIRE(window.dialogs.size() == 1);
    window.dialogs[0](std::string("old.svg"));
    window.settle();
    CHECK(text_of("old.svg") == "precious");
    window.answer("replace");
    CHECK(text_of("old.svg").starts_with("<svg"));
  }
}

TEST_CASE("desktop: the window closes while a file dialog is open") {
  const Folder folder;
  FileDialogResult late;
  {
    Window window("", true);
    REQUIRE(window.press("start.open"));
    window.settle();
    late = window.dialogs.at(0);
    window.close();
    CHECK(window.desktop->is_closed());
  }
  late(std::string("too late"));
}

TEST_CASE("desktop: pasting opens links, addresses, scenarios and scripts, and nothing else") {
  const Folder folder;
  Window window("lamport");
  const std::string lamport = window.shown();
  const std::string link = window.app->workspace().share_link().value();
  window.paste("\n" + scenario_titled("Pasted"));
  CHECK(window.title() == "Pasted - Netsplit");
  window.paste(" https://example.org/lab/" + link + "\n");
  CHECK(window.shown() == lamport);
  window.paste("// as in " + link + "\n" + std::string(script::starter_text()));
  CHECK(window.shown() == "My protocol");
  window.paste("https://example.org/lab/#lamport/2");
  CHECK(window.app->workspace().lesson.page == 2);
  for (const char* other : {"", " \n", "a shopping list"}) {
    window.app->tell("");
    window.paste(other);
    CHECK(window.app->workspace().toast.text().starts_with("The clipboard contains no"));
  }
  window.does("palette");
  window.paste(scenario_titled("Typed"));
  CHECK(window.shown() == lamport);
}

TEST_CASE("desktop: an argument is a file even if its name looks like a link") {
  const Folder folder;
  put("take #v1.2.json", scenario_titled("Numbered"));
  std::string link;
  {
    Window window("take #v1.2.json");
    CHECK(window.title() == "take #v1.2.json - Netsplit");
    link = window.app->workspace().share_link().value();
  }
  CHECK(Window("https://example.org/" + link).title() == "Numbered - Netsplit");
  const Window wrong("no-such-experiment");
  CHECK(wrong.app->workspace().screen->kind() == ScreenKind::home);
  CHECK(wrong.error().starts_with("there is no scenario"));
}

TEST_CASE("desktop: Share copies a URL once the site's address is known, and remembers it") {
  const Folder folder;
  {
    Window window("lamport");
    window.does("lab");
    window.does("share");
    CHECK(std::string(ImGui::GetClipboardText()).starts_with("#v1."));
    CHECK(window.app->workspace().toast.text().find("paste it") != std::string::npos);
    REQUIRE(window.press("share"));
    window.settle();
    REQUIRE(window.enter("share.page", "https://example.org/lab/#old"));
    window.settle();
    CHECK(std::string(ImGui::GetClipboardText()).starts_with("https://example.org/lab/#v1."));
  }
  Window next("lamport");
  next.does("share");
  CHECK(std::string(ImGui::GetClipboardText()) == "https://example.org/lab/#lamport");
}

TEST_CASE("desktop: a file is reloaded only while the window shows it") {
  const Folder folder;
  put("a.json", scenario_titled("First"));
  Window window;
  SUBCASE("opened with Ctrl O") {
    window.control_key(ImGuiKey_O);
    window.settle();
    window.submit("a.json");
  }
  SUBCASE("dropped") {
    window.desktop->drop("a.json");
    window.settle();
  }
  window.does("seek:1000000");
  put("a.json", scenario_titled("Second"));
  window.settle();
  CHECK(window.shown() == "Second");
  CHECK(window.app->workspace().timeline->cursor_us() == 1'000'000);
  window.does("open:lamport");
  put("a.json", scenario_titled("Third"));
  window.settle();
  CHECK(window.app->workspace().scenario.id == "lamport");
}

TEST_CASE("desktop: each save of a design replays its finding, also one from the command line") {
  const Folder folder;
  std::string source(script::template_text("checkout"));
  put("shop.js", source);
  const auto await = [](Window& window, std::string_view replay) {
    while (window.seen()["design"]["replay"].get<std::string>().empty()) window.settle();
    CHECK(window.seen()["design"]["replay"] == replay);
  };
  std::string link;
  {
    Window window("shop.js");
    window.does("check_set:seconds=1");
    window.does("verify");
    await(window, "as_found");
    link = window.app->workspace().share_link().value();
  }
  Window window("shop.js", false, link);
  await(window, "as_found");
  put("shop.js", "// a comment\n" + source);
  window.settle();
  await(window, "still_fails");
  source.insert(source.find("50);\n    await cache") + 2, ", { idempotencyKey: order }");
  put("shop.js", source);
  window.settle();
  await(window, "now_passes");
  CHECK(window.title() == "shop.js - Netsplit");
}

TEST_CASE("desktop: saving an imported file reloads the script, and keeps the injected faults") {
  const Folder folder;
  put("words.js", "export const word = \"waits\";\n");
  put("mine.js", "import { word } from \"./words.js\";\n" + protocol_with_caption("word"));
  Window window("mine.js");
  REQUIRE(window.error() == "");
  window.does("seek:200000");
  window.does("cut:alice,server");
  window.does("seek:1000000");
  put("words.js", "export const word = \"is patient\";\n");
  window.settle();
  CHECK(window.node("alice")["caption"] == "is patient");
  CHECK(window.title() == "*mine.js - Netsplit");
  CHECK(window.question().empty());
}

TEST_CASE("desktop: an error in a file stays, with its line, until a fix is saved") {
  const Folder folder;
  const std::string broken = "\nexport class {";
  put("mine.js", broken);
  Window window("mine.js");
  window.frames(30, 0.25);
  CHECK_MESSAGE(window.error().starts_with("mine.js: code: line 2"), window.error());
  put("mine.js", protocol_with_caption("'fixed'"));
  window.settle();
  CHECK(window.error().empty());
  CHECK(window.title() == "mine.js - Netsplit");
  put("mine.js", broken);
  window.settle();
  CHECK(window.error().starts_with("mine.js: code: line 2"));
  window.answer("dismiss");
  CHECK(window.error().empty());
  put("mine.js", protocol_with_caption("'fixed again'"));
  window.settle();
  CHECK(window.app->code()->find("fixed again") != std::string::npos);
}

TEST_CASE("desktop: unsaved work is not replaced without a question") {
  const Folder folder;
  put("a.json", scenario_titled("Mine"));
  Window window("a.json");
  window.does("cut:bob,storage");
  REQUIRE(window.is_unsaved());
  const std::string asked = "Save your changes to “a.json”?";
  for (const char* command : {"open:lamport", "learn:lamport", "free_play:raft"}) {
    window.does(command);
    CHECK(window.question() == asked);
    window.strike(ImGuiKey_Space);  // presses Save, and must not reach the run
    window.strike(ImGuiKey_Escape);
    CHECK(window.title() == "*a.json - Netsplit");
    CHECK_FALSE(window.app->workspace().is_playing());
  }
  put("a.json", scenario_titled("Changed elsewhere"));
  window.settle();
  window.answer("cancel");
  window.paste("#lamport");
  window.answer("cancel");
  REQUIRE(window.title() == "*a.json - Netsplit");

  window.close();
  CHECK(window.question().starts_with("“a.json” has changed on disk"));
  window.answer("save");
  window.submit("no/such/folder.json");
  CHECK(window.error().find(": cannot be written: ") != std::string::npos);
  CHECK_FALSE(window.desktop->is_closed());
  window.close();
  window.answer("save");
  window.submit("b.json");
  CHECK(window.desktop->is_closed());
  CHECK(parse_scenario(text_of("b.json"), "b.json").value() == window.app->workspace().edited());
}

TEST_CASE("desktop: watching, reading and playing a built-in challenge are not unsaved work") {
  const Folder folder;
  Window window("lock-gc-pause/3");
  for (const char* command : {"lab", "end", "seed:5", "open:play-raft", "seek:130000000",
                              "free_play:gossip", "seek:130000000", "open:break-lock", "end"}) {
    window.does(command);
    CHECK_MESSAGE(!window.is_unsaved(), command);
  }
  window.does("open:lock-gc-pause");
  window.does("cut:bob,storage");
  CHECK(window.is_unsaved());
  window.does("undo");
  window.close();
  CHECK(window.desktop->is_closed());
}

TEST_CASE("desktop: reading the lesson of every experiment leaves no unsaved work") {
  const Folder folder;
  Window window;
  for (const Scenario& scenario : netsplit::catalogue()) {
    window.does("learn:" + scenario.id + "/99");
    window.does("lab");
    REQUIRE_MESSAGE(!window.is_unsaved(), scenario.id);
  }
}

TEST_CASE("desktop: a history covers unsaved work without a question, and is followed too") {
  const Folder folder;
  const std::string write = "{:process 0 :type :invoke :f :write :value 1}\n";
  put("h.edn", write);
  Window window("lock-gc-pause");
  window.does("cut:bob,storage");
  window.desktop->drop("h.edn");
  window.settle();
  CHECK(window.title() == "h.edn - Netsplit");
  put("h.edn", "");
  window.settle();
  CHECK(window.error().starts_with("h.edn"));
  window.strike(ImGuiKey_Escape);
  CHECK(window.is_unsaved());
}

TEST_CASE("desktop: the next start offers recent files, and drops one that is missing") {
  const Folder folder;
  for (const char* name : {"a.json", "b.json"}) {
    put(name, scenario_titled(name));
    Window(name).close();
  }
  fs::remove("b.json");
  Window window;
  CHECK_FALSE(window.press("start.continue"));
  REQUIRE(window.press("start.recent.0"));
  CHECK(window.error().find("b.json no longer exists") != std::string::npos);
  REQUIRE(window.press("start.recent.0"));
  CHECK(window.title() == "a.json - Netsplit");
}

TEST_CASE("desktop: progress and the last lesson outlast the window, and another window's too") {
  const Folder folder;
  {
    Window window("lamport/99");
    SavedSession other;
    other.done = {"vector"};
    fs::create_directory("settings");
    put("settings/session", write_saved_session(other));
    window.close();
  }
  Window().close();
  Window window;
  CHECK(window.app->workspace().saved.has_read("lamport"));
  CHECK(window.app->workspace().saved.has_read("vector"));
  REQUIRE(window.press("start.continue"));
  CHECK(window.app->workspace().scenario.id == "lamport");
}

TEST_CASE("desktop: unsaved work is saved as a copy if its file has changed on disk") {
  const Folder folder;
  put("mine.json", scenario_titled("First"));
  Window window("mine.json");
  window.does("cut:bob,storage");
  put("mine.json", scenario_titled("Edited"));
  window.settle();
  CHECK(window.question().find("has changed on disk") != std::string::npos);
  window.answer("save");
  window.submit();
  CHECK(text_of("mine.json") == scenario_titled("Edited"));
  CHECK(window.shown() == "Edited");
  CHECK(window.error().empty());
  CHECK(text_of("first.json").find("cut") != std::string::npos);
}

TEST_CASE("desktop: a second write with the same time and size is reloaded") {
  const Folder folder;
  put("mine.json", scenario_titled("Aaa"));
  // Only recent files are compared by content. This one stays recent, however slow the test is.
  const fs::file_time_type time = fs::last_write_time("mine.json") + std::chrono::hours(1);
  fs::last_write_time("mine.json", time);
  Window window("mine.json");
  put("mine.json", scenario_titled("Bbb"));
  fs::last_write_time("mine.json", time);
  window.settle();
  CHECK(window.shown() == "Bbb");
}

TEST_CASE("desktop: work that a crash left behind survives other files, and is still unsaved") {
  const Folder folder;
  put("mine.json", scenario_titled("First"));
  {
    Window crashing("mine.json");
    crashing.does("cut:bob,storage");
    crashing.app->keep();
  }
  for (const char* other : {"mine.json", "lock-fenced"}) Window(other).close();
  Window window;
  REQUIRE(window.press("start.continue"));
  window.settle();
  CHECK(window.title() == "*First - Netsplit");
  window.close();
  window.answer("discard");
  CHECK(read_saved_session(text_of("settings/session")).value().work.empty());
}

TEST_CASE("desktop: a window does not undo the theme that another window has chosen") {
  const Folder folder;
  Window window;
  SavedSession other;
  other.theme = "light";
  fs::create_directory("settings");
  put("settings/session", write_saved_session(other));
  window.close();
  CHECK(read_saved_session(text_of("settings/session")).value().theme == "light");
}

TEST_CASE("desktop: a challenge's script is still followed after a visit to the lab") {
  const Folder folder;
  Window window("fix-lamport-clock");
  window.does("code");
  window.submit("fix");
  REQUIRE(window.title().starts_with("fix.js"));
  const std::string starter = text_of("fix.js");
  const auto set_clock = [&](const std::string& value) {
    const std::string_view field = "clock = 0";
    put("fix.js",
        std::string(starter).replace(starter.find(field), field.size(), "clock = " + value));
    window.settle();
  };
  set_clock("55");
  window.does("lab");
  CHECK_FALSE(window.is_unsaved());
  set_clock("77");
  window.does("challenge:attempt");
  CHECK(window.question().empty());
  REQUIRE(window.app->workspace().screen->kind() == ScreenKind::challenge);
  CHECK(window.title() == "fix.js - Netsplit");
  CHECK(window.app->code()->find("clock = 77") != std::string::npos);
  put("fix.js", text_of("fix.js") + "\n(");
  window.settle();
  CHECK(!window.error().empty());
}

TEST_CASE("desktop: a damaged session is set aside") {
  const Folder folder;
  fs::create_directory("settings");
  put("settings/session.unreadable", "earlier");
  put("settings/session", "netsplit 2 half");
  Window window("lamport");
  CHECK(window.error().find("session.unreadable-2") != std::string::npos);
  window.close();
  CHECK(text_of("settings/session.unreadable") == "earlier");
  CHECK(text_of("settings/session.unreadable-2") == "netsplit 2 half");
  CHECK(read_saved_session(text_of("settings/session")));
}

}  // namespace netsplit::ui::desktop_test
