// The dialog that asks for the arguments of a request.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <tuple>

#include "core/scenario/registry.h"
#include "tests/ui/browser_tab.h"
#include "tests/ui/drawn_text.h"

namespace netsplit::ui::request_dialog_test {
namespace {

void activate(Harness& window, const std::string& name) {
  REQUIRE_MESSAGE(!Harness::named(window.seen()["controls"], name).is_null(), name);
  window.app->press(name);
  window.frames(3);
}

bool has_text(const Harness& window, std::string_view text) {
  return window.app->mirror().contains(text);
}

// Makes the request with the arguments that the dialog presets, and undoes it again. Returns false
// if the window refuses, because the node would ignore the request.
bool check_preset_request(BrowserTab& tab, NodeId node, const RequestInfo& request) {
  Workspace& workspace = tab.workspace();
  const std::string name = workspace.session().node_name(node);
  INFO(workspace.session().protocol().name, " ", name, " ", request.name);
  const std::unique_ptr<Session> before = workspace.session().clone();
  workspace.toast = {};
  tab.command("ask:" + name + "," + request.name);
  if (!request.arguments.empty()) activate(tab.window(), "request.send");
  const Session& after = workspace.session();
  if (after.steps() == before->steps()) {
    CHECK(has_text(tab.window(), name + " would ignore this request"));
    tab.window().key(ImGuiKey_Escape);
    return false;
  }
  CHECK((after.events() > before->events() + 1 ||
         brief(after.node(node).state) != brief(before->node(node).state) ||
         after.timers().size() != before->timers().size()));
  tab.command("undo");
  return true;
}

}  // namespace

TEST_CASE("request: the dialog offers the nodes for an argument that is a node") {
  BrowserTab tab(1366, 768, "#play-diagram");
  tab.command("lab");
  Harness& window = tab.window();
  for (const char* control : {"node.anna", "action.requests", "menu.request.tell",
                              "request.argument.peer", "request.argument.peer.1", "request.send"})
    activate(window, control);
  const Input made = tab.workspace().timeline->setup().script.back();
  CHECK(made.name == "tell");
  CHECK(made.arguments == decltype(made.arguments){{"peer", "carl"}});
  CHECK(window.seen()["overlay"] == "none");
}

TEST_CASE("request: the dialog refuses a wrong value, and a command needs no dialog") {
  BrowserTab tab(1366, 768, "#/");
  tab.command("open:lock-gc-pause");
  Harness& window = tab.window();
  const auto made_by_hand = [&] {
    std::string values;
    for (const Input& input : tab.workspace().timeline->setup().script) {
      if (input.by_hand) values += input.arguments.at(0).second + ";";
    }
    return values;
  };
  activate(window, "node.bob");
  activate(window, "action.request.lock_and_write");
  window.type("long");
  window.key(ImGuiKey_Enter);
  CHECK(window.seen()["overlay"] == "request");
  CHECK(made_by_hand().empty());
  window.frames(3);  // the dialog grows by the refusal
  REQUIRE(window.enter("request.argument.work_us", "3s"));
  CHECK(window.seen()["overlay"] == "none");
  tab.command("request:alice,lock_and_write,work_us=2s");
  CHECK(made_by_hand() == "3s;2s;");
}

TEST_CASE("request: the preset peer is one to which the request sends a message") {
  BrowserTab tab(1366, 768, "#play-diagram");
  tab.command("lab");
  const std::uint64_t sent = tab.workspace().session().counters().sent;
  tab.command("ask:anna,tell");
  activate(tab.window(), "request.send");
  CHECK(tab.workspace().session().counters().sent == sent + 1);
}

TEST_CASE("request: an error names the argument by its label") {
  BrowserTab tab(1366, 768);
  for (const auto& [id, request, argument, error] :
       {std::tuple{"play-raft", "ada,write_value", "value", "\"value\": expected a whole number"},
        std::tuple{"lock-gc-pause", "bob,lock_and_write", "work_us", "\"work\": "}}) {
    for (const std::string& command : {"open:" + std::string(id), std::string("lab"),
                                       std::string("pause"), "ask:" + std::string(request)})
      tab.command(command);
    REQUIRE(tab.window().enter("request.argument." + std::string(argument), "many"));
    tab.window().frames(3);
    std::string drawn;
    for (const DrawnText& text : TextReader::read_frame()) {
      if (text.window == "request") drawn += text.text + " ";
    }
    CHECK_MESSAGE(drawn.contains(error), drawn);
    CHECK_FALSE(drawn.contains("request."));
    CHECK_FALSE(drawn.contains('_'));
    tab.window().key(ImGuiKey_Escape);
    tab.window().key(ImGuiKey_Escape);
  }
}

TEST_CASE("request: each request of each protocol has an effect, or the window says why not") {
  BrowserTab tab(1366, 768);
  int made = 0;
  int refused = 0;
  for (const ProtocolEntry& protocol : protocols()) {
    if (protocol.info->requests.empty()) continue;
    for (const std::string& command :
         {"free_play:" + protocol.info->name, std::string("pause"), std::string("seek:3000000")})
      tab.command(command);
    const ProtocolInfo info = tab.workspace().session().protocol();
    REQUIRE(info.name == protocol.info->name);
    for (const RequestInfo& request : info.requests) {
      const Session& session = tab.workspace().session();
      NodeId node{0};
      const auto handles = [&] {
        const std::string& role =
            info.roles[static_cast<std::size_t>(session.node_role(node))].name;
        return std::count(request.roles.begin(), request.roles.end(), role) > 0 &&
               session.node_condition(node) == Condition::up;
      };
      while (node.value < session.node_count() && !handles()) ++node.value;
      if (node.value == session.node_count()) continue;
      ++(check_preset_request(tab, node, request) ? made : refused);
    }
  }
  CHECK(made >= 30);
  CHECK(refused > 0);
}

}  // namespace netsplit::ui::request_dialog_test
