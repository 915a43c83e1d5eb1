#include <doctest/doctest.h>

#include "core/report/run_report.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/meters.h"
#include "core/script/engine/script_protocols.h"

namespace netsplit::test::message_delays_test {
namespace {

TEST_CASE("meters: message delays count queued messages, but not the heartbeats meanwhile") {
  script::run_scripts();
  Json json = Json::parse(R"({"netsplit": 2, "until": "3s",
    "nodes": [{"name": "alice", "role": "client"}, {"name": "server", "role": "server"},
              {"name": "backup", "role": "backup"}],
    "script": [{"at": "100ms", "request": "write", "node": "alice"}]})");
  json["code"] = R"(
    export class Client {
      static requests = { write: {} };
      operation = 0;
      write(ctx) {
        this.operation = ctx.invoke("write", { value: 1 });
        ctx.send(ctx.first(Server), "Write");
      }
      Done(ctx) { ctx.complete(this.operation, "ok"); }
    }
    export class Server {
      start(ctx) { this.beat(ctx); ctx.after("2s", "flush"); }
      beat(ctx) { ctx.send(ctx.first(Backup), "Ping"); ctx.after("30ms", "beat"); }
      Pong() {}
      Write() {}
      flush(ctx) { ctx.send(ctx.first(Backup), "Copy"); }
      Copied(ctx) { ctx.send(ctx.first(Client), "Done"); }
    }
    export class Backup {
      Ping(ctx, from) { ctx.send(from, "Pong"); }
      start(ctx) { ctx.after("2500ms", "flush"); }
      Copy() {}
      flush(ctx) { ctx.send(ctx.first(Server), "Copied"); }
    })";
  const Result<Scenario> scenario = parse_scenario(json.dump(), "test");
  REQUIRE_MESSAGE(scenario.ok(), scenario.error());
  const Result<HeadlessRun> run = run_headless(scenario.value());
  REQUIRE(run.ok());
  const Session& session = *run.value().session;
  CHECK(session.counters().delivered > 100);
  REQUIRE(session.history().size() == 1);
  CHECK_MESSAGE(message_delays(session.history()[0], run.value().trace) == 4,
                "Write, Copy, Copied, Done");
}

}  // namespace
}  // namespace netsplit::test::message_delays_test
