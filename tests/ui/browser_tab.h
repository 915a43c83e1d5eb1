// A browser tab without a browser, and what a visitor in another browser sees of its links.
#pragma once

#include <doctest/doctest.h>

#include <cmath>
#include <memory>
#include <string>
#include <utility>

#include "core/script/embedded_texts.h"
#include "core/script/engine/script_protocols.h"
#include "tests/ui/harness.h"
#include "ui/workspace/address_history.h"
#include "ui/workspace/jobs_at_once.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

inline bool has_trial(nlohmann::json state) {
  return state["trial"].is_string() && !state["trial"].get<std::string>().empty();
}

// A browser tab: the window, its history, its storage, and an editor that hands over templates.
class BrowserTab {
 public:
  BrowserTab(float width, float height, const std::string& address = "#/", bool is_figure = false,
             std::shared_ptr<Jobs> jobs = std::make_shared<JobsAtOnce>())
      : width_(width), height_(height), is_figure_(is_figure), jobs_(std::move(jobs)) {
    script::run_scripts();
    load(address);
  }

  Harness& window() { return *window_; }
  Workspace& workspace() { return window_->app->workspace(); }
  std::string screen() { return window_->seen()["screen"]; }
  std::string address() {
    window_->app->leave();
    return workspace().last_link;
  }

  void command(const std::string& text) {
    window_->app->command(text);
    settle();
  }
  void back() {
    history_->back();
    settle();
  }
  void forward() {
    history_->forward();
    settle();
  }
  void reload() {
    const std::string shown = address();
    window_->app->keep();
    load(shown);
  }
  void load(const std::string& address) {
    history_.reset();
    window_.reset();
    window_ = std::make_unique<Harness>(width_, height_, [this](Host& host) {
      host.kept = storage_;
      host.keep = [this](const std::string& text) { storage_ = text; };
      host.jobs = jobs_;
      host.edit_code = [this](const std::string& what) { editor_request_ = what; };
    });
    history_ = std::make_unique<AddressHistory>(workspace());
    if (is_figure_) window_->app->command("embed:figure");
    REQUIRE(window_->app->open_address(address).ok());
    workspace().last_link.clear();  // a browser knows its address, but this history has to be told
    workspace().changed();
    settle();
  }
  void settle() {
    if (editor_request_.starts_with("begin:")) {
      const std::string source = script::text_to_begin_with(editor_request_.substr(6), "mine.js");
      REQUIRE(window_->app->change_code(source, CodeChange::begun).ok());
    }
    editor_request_.clear();
    window_->frames(2);
    while (window_->app->seeking()) window_->frames();
  }
  // Waits until no transition, search or replay is left.
  void rest() {
    const auto is_busy = [&] {
      return window_->app->seeking() || window_->app->checking() ||
             (!is_page(workspace().screen->kind()) && workspace().screen->is_moving(workspace()));
    };
    window_->frames(3, 0.2);
    for (int frame = 0; is_busy(); ++frame) {
      REQUIRE(frame < 3000);
      window_->frames(1, 0.1);
    }
    window_->frames(3, 0.2);
  }
  // Presses Share, and closes the dialog.
  std::string share() {
    window_->copied.clear();
    REQUIRE(window_->press("share"));
    settle();
    CHECK(window_->seen()["overlay"] == "share");
    window_->key(ImGuiKey_Escape);
    return window_->copied;
  }
  const std::string& storage() const { return storage_; }

 private:
  float width_;
  float height_;
  bool is_figure_;
  std::shared_ptr<Jobs> jobs_;
  std::string storage_;
  std::string editor_request_;
  std::unique_ptr<Harness> window_;
  std::unique_ptr<AddressHistory> history_;
};

// While this object exists, new tabs share nothing with the existing one, which must not be used.
class OtherBrowser {
 public:
  OtherBrowser() { ImGui::SetCurrentContext(nullptr); }
  ~OtherBrowser() {
    ImGui::SetCurrentContext(first_);
    load_fonts(1);
  }
  OtherBrowser(const OtherBrowser&) = delete;
  OtherBrowser& operator=(const OtherBrowser&) = delete;

 private:
  ImGuiContext* first_ = ImGui::GetCurrentContext();
};

// The screen, moment, comparison and selection. This reads only the mirror and never a link, so it
// can tell what a link omits.
inline nlohmann::json scene_of(BrowserTab& tab) {
  nlohmann::json seen = tab.window().seen();
  const std::string screen = seen["screen"];
  nlohmann::json scene{{"screen", screen}};
  if (screen == "home" || screen == "catalogue") return scene;
  if (tab.window().app->code() != nullptr) scene["code"] = *tab.window().app->code();
  for (const char* key : {"page", "compare", "sequence", "parameters", "seed"})
    scene[key] = seen[key];
  if (screen == "design") {
    const std::string replay = seen["design"]["replay"];
    scene["design"] = seen["design"]["shows"];
    if (scene["design"] != "run") scene["replay"] = replay == "still_fails" ? "as_found" : replay;
    if (scene["design"] == "verdict") return {scene["code"], seen["design"]["verdict"]};
    if (scene["design"] != "run") return scene;
  }
  scene["time"] = seen["time_us"];
  scene["events"] = seen["events"];
  scene["event"] = seen["diagram"]["event"];
  if (screen == "lab") scene["lesson_step"] = seen["lesson"]["step"];
  if (screen != "lesson" && screen != "challenge")
    scene["node"] = tab.workspace().selected_node.value;
  if (seen.contains("run_status")) scene["status"] = seen["run_status"];
  if (screen == "playground") scene["status"] = seen["playground"]["status"];
  scene["trial"] = seen["playground"]["trial"];
  if (has_trial(seen["playground"])) scene["headline"] = seen["playground"]["headline"];
  for (const char* key : {"shown", "result", "solved"}) scene[key] = seen["challenge"][key];
  return scene;
}

// The axis, range and lines of the lab's space-time diagram; null if that is not on the screen. The
// default range of a live run depends on the window's width.
inline nlohmann::json diagram_of(BrowserTab& tab) {
  const nlohmann::json seen = tab.window().seen();
  if (Harness::named(seen["controls"], "scrubber").is_null()) return {};
  nlohmann::json diagram{{"heartbeats", tab.workspace().shows_heartbeats()}};
  for (const char* key : {"axis", "lines"}) diagram[key] = seen["diagram"][key];
  const TimeView& view = tab.workspace().time_view;
  if (tab.workspace().is_live() && std::abs(view.width() - view.live_width) < 1) return diagram;
  for (const char* key : {"from", "to"}) diagram[key] = seen["diagram"][key];
  return diagram;
}

inline bool has_selected_step(BrowserTab& tab) {
  const SequenceState& sequence = tab.workspace().sequence;
  return sequence.explanation && sequence.row < sequence.explanation->steps.size();
}

// A figure starts before its author's faults, and stops at the shared time. A replay that the
// author has interrupted would continue to its verdict.
inline void play_authors_faults(BrowserTab& figure, const nlohmann::json& sent) {
  constexpr int frames_max = 3000;
  if (figure.workspace().live.stop_us == never_us || figure.workspace().is_playing()) return;
  if (figure.workspace().live.is_replaying) {
    figure.command("seek:" + sent["time"].dump());
    return figure.rest();
  }
  for (int frame = 0; figure.workspace().live.stop_us != never_us; ++frame) {
    REQUIRE(frame < frames_max);
    if (!figure.workspace().is_playing()) figure.command("play");
    figure.window().frames(1, 0.1);
  }
  figure.rest();
}

// Shares the tab's screen, and opens the link and the figure in another browser of this size.
inline void check_shared(BrowserTab& tab, float width, float height) {
  tab.rest();
  nlohmann::json before = scene_of(tab);
  const std::string link = tab.share();
  INFO("the link is ", link);
  const nlohmann::json sent = scene_of(tab);
  // Share simulates the rest of the run, which may reveal a violation.
  if (before.contains("status") && sent["status"] == "A violation follows")
    before["status"] = sent["status"];
  CHECK(before == sent);
  if (tab.screen() == "home") {
    CHECK(link == "#play-fencing");
    return;
  }
  CHECK(tab.address() == link);
  const nlohmann::json sent_diagram = diagram_of(tab);
  const bool sends_step = has_selected_step(tab);
  const OtherBrowser other;
  for (const bool is_figure : {false, true}) {
    CAPTURE(is_figure);
    BrowserTab receiver(is_figure ? 720 : width, is_figure ? 600 : height, link, is_figure);
    if (!link.starts_with("#play-") && !link.starts_with("#try-")) receiver.rest();
    if (is_figure) play_authors_faults(receiver, sent);
    nlohmann::json received = scene_of(receiver);
    if (is_figure && received.contains("node") && received["node"] == nobody.value)
      received["node"] = sent["node"];  // a figure that starts earlier selects no node
    if (is_figure && !sends_step && has_selected_step(receiver) && received.contains("sequence") &&
        received["sequence"].is_object())
      received["sequence"]["row"] = sent["sequence"]["row"];  // it begins at the first fault
    if (!link.contains("v1.") && sent["screen"] == "playground")
      received = received["screen"] == "playground" ? sent : received;  // it plays at once
    CHECK_MESSAGE(nlohmann::json::diff(sent, received).empty(),
                  nlohmann::json::diff(sent, received).dump().substr(0, 600), " in ",
                  sent.dump().substr(0, 300));
    const std::string toast = receiver.window().seen()["toast"];
    CHECK_MESSAGE(
        (toast.empty() || (!is_figure && receiver.window().seen()["toast_tone"] != "bad")), toast);
    if (is_figure) CHECK(receiver.storage().empty());
    if (is_figure || sent_diagram.is_null()) continue;
    receiver.window().press("tab.time");  // on a phone
    CHECK(diagram_of(receiver) == sent_diagram);
  }
}

}  // namespace netsplit::ui
