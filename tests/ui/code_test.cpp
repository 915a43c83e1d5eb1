// What the text of a protocol that is being written does to the run in the window.
#include <doctest/doctest.h>

#include "core/script/embedded_texts.h"
#include "core/script/engine/script_protocols.h"
#include "tests/ui/harness.h"

namespace netsplit::ui::code_test {
namespace {

std::string starter_with(std::string_view before, std::string_view after) {
  std::string source(script::starter_text());
  REQUIRE(source.find(before) != source.npos);
  for (std::size_t at = 0; (at = source.find(before, at)) != source.npos; at += after.size())
    source.replace(at, before.size(), after);
  return source;
}

const std::function<void(Host&)> add_editor = [](Host& host) {
  host.edit_code = [](const std::string&) {};
};

struct Writer : Harness {
  Writer() : Harness(1440, 900, add_editor) {
    script::run_scripts();
    REQUIRE(app->change_code(std::string(script::starter_text()), CodeChange::begun));
  }
  void does(std::initializer_list<std::string_view> commands) {
    for (const std::string_view command : commands) {
      app->command(command);
      settle();
    }
  }
  // Why it was refused.
  std::string types(const std::string& source) {
    const Status done = app->change_code(source, CodeChange::typed);
    settle();
    return done ? "" : done.error();
  }
  void settle() {
    do frames();
    while (app->seeking());
  }
};

TEST_CASE("code: what was done to the run stays while its handlers are changed") {
  Writer writer;
  writer.does({"seek:200000", "cut:alice,server", "seek:1000000"});
  CHECK(writer.types(starter_with("waits for an answer", "is patient")).empty());
  CHECK(writer.node("alice")["caption"] == "is patient");
  CHECK(writer.link("alice", "server")["state"] == "cut");
  CHECK(writer.seen()["time_us"] == 1'000'000);
  CHECK(writer.types(starter_with("server: Server", "bank: Server")).empty());
  CHECK(writer.link("alice", "bank")["state"] == "open");
  CHECK(writer.seen()["toast"].get<std::string>().starts_with("The scenario in the code"));
  writer.does({"undo"});
  CHECK(writer.node("alice")["caption"] == "is patient");
  writer.does({"undo"});
  CHECK(writer.node("alice")["caption"] != "is patient");
  CHECK(writer.link("alice", "server")["state"] == "cut");
}

TEST_CASE("code: what was done by hand stays while the scenario in the code is changed") {
  Writer writer;
  writer.does({"parameter:patience=2s", "seek:200000", "cut:alice,server", "seek:1000000"});
  const auto parameters = writer.seen().at("parameters");
  CHECK(writer.types(starter_with("server: Server", "server: Server, spare: Server")).empty());
  CHECK(writer.link("alice", "spare")["state"] == "open");
  CHECK(writer.link("alice", "server")["state"] == "cut");
  CHECK(writer.seen()["parameters"] == parameters);
}

TEST_CASE("code: what does not fit is refused with its place, and the run stands") {
  Writer writer;
  const std::string misspelt =
      "export class A {}\nexport const scenario = { nodes: { alice: A },\n"
      "script: [{ at: \"1s\", crash: \"alcie\" }] };";
  const std::string refusal = writer.types(misspelt);
  CHECK_MESSAGE(refusal.starts_with("code: line 3, column 30: "), refusal);
  CHECK(refusal.find("did you mean \"alice\"") != refusal.npos);
  writer.does({"parameter:patience=2s"});
  CHECK(writer.types(starter_with("patience", "delay")).starts_with("run: parameters"));
  CHECK(*writer.app->code() == script::starter_text());
}

TEST_CASE("code: a twin keeps the experiment's lesson until it is changed") {
  Writer writer;
  writer.does({"open:lock-gc-pause", "seek:3000000"});
  const auto compiled = writer.seen();
  const std::string twin(script::template_text("lease_lock"));
  REQUIRE(writer.app->change_code(twin, CodeChange::forked));
  writer.does({"code:close"});
  CHECK(writer.seen()["step"] == compiled["step"]);
  CHECK(writer.seen()["scenario"]["summary"] == compiled["scenario"]["summary"]);
  CHECK(writer.types(twin + "\n").empty());
  CHECK(writer.seen()["step"] == compiled["step"]);
  CHECK(writer.seen()["scenario"]["summary"] == "");
  for (const std::string_view name : script::twins)
    CHECK_FALSE(script::template_text(name).empty());
}

TEST_CASE("code: the editor gives way to what lies over the window") {
  Writer writer;
  writer.settle();
  CHECK(writer.app->code_place().w > 400);
  writer.does({"palette"});
  CHECK(writer.app->code_place().w == 0);
}

}  // namespace
}  // namespace netsplit::ui::code_test
