// Erased disks and unsynced writes: what they do to a node, and when the searches inject them.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "core/run/random_requests.h"
#include "core/scenario/registry.h"
#include "core/search/fuzz/fuzzer.h"
#include "core/search/sweep/sweep.h"
#include "tests/script/experiments.h"

namespace netsplit::test::disk_faults_test {
namespace {

constexpr const char* store_source = R"js(
export const parameters = { sync: false };
export class Server {
  static requests = { store: { value: 0 } };
  disk = { value: 0 };
  bootedFresh = false;
  start() { this.bootedFresh = true; }
  restart() {}
  store(ctx, { value }) {
    this.disk.value = value;
    if (ctx.parameters.sync) ctx.sync();
    ctx.establish("acknowledged", value);
  }
}
export const always = {
  durable(world) {
    const { value } = world.first(Server).disk;
    if (world.facts("acknowledged").some(({ key }) => key > value)) return `The disk has ${value}.`;
  },
};
export const sometimes = {
  firstBootAgain(world) {
    const server = world.first(Server);
    const hasWritten = world.facts("acknowledged").length > 0;
    return server.bootedFresh && server.disk.value === 0 && hasWritten && "Yes.";
  },
};
export const scenario = {
  nodes: { db: Server }, until: "6s",
  script: [{ at: "1s", request: "store", node: "db", arguments: { value: 1 } },
           { at: "3s", request: "store", node: "db", arguments: { value: 2 } }, FAULTS],
  parameters: { sync: SYNC }, MODEL
};
)js";

Result<Scenario> store(const std::string& faults, bool sync, const std::string& model = "") {
  experiment("write-skew");  // starts the interpreter
  std::string source = store_source;
  source.replace(source.find("FAULTS"), 6, faults);
  source.replace(source.find("SYNC"), 4, sync ? "true" : "false");
  source.replace(source.find("MODEL"), 5, model.empty() ? "" : "faultModel: " + model);
  return parse_scenario(source, "store.js");
}

PropertyState verdict(const Setup& setup, std::string_view property) {
  const std::unique_ptr<Session> session = make_session(setup).value();
  while (session->step(nullptr)) {
  }
  const std::vector<PropertyState>& states = session->properties();
  const auto found = std::find_if(states.begin(), states.end(),
                                  [&](const PropertyState& one) { return one.name == property; });
  REQUIRE(found != states.end());
  return *found;
}

// What the disk holds when it has lost an acknowledged write; empty if it never has.
std::string loss(const std::string& faults, bool sync) {
  const PropertyState state = verdict(store(faults, sync).value().setup, "durable");
  return state.standing == PropertyStatus::violated ? state.witness.why : "";
}

bool fuzzer_finds_loss(const Scenario& scenario) {
  const fuzz::Options options{{"durable"}, scenario.fault_model, 1, 300};
  return fuzz::search(scenario.setup, options, make_session, {}).value().finding.has_value();
}

std::size_t failing_seeds(const Scenario& scenario, check::FaultSet kinds = check::all_faults) {
  const Result<check::Sweep> sweep = check::Sweep::make(scenario.setup, {"durable"}, kinds,
                                                        make_session, false, scenario.fault_model);
  return sweep.value().run_block({1, 200}, 0).failing.size();
}

}  // namespace

TEST_CASE("disk faults: a crash loses only the buffered writes that were not synced") {
  const std::string buffer = R"({ at: "2s", bufferWrites: "db" }, )";
  const std::string crash = R"({ at: "4s", crash: "db" })";
  CHECK(loss(crash, false).empty());
  CHECK(loss(buffer, false).empty());
  CHECK(loss(buffer + crash, false) == "The disk has 1.");
  CHECK(loss(buffer + crash, true).empty());
  CHECK(loss(buffer + R"({ at: "3.5s", flushWrites: "db" }, )" + crash, false).empty());
  CHECK(loss(buffer + R"({ at: "4s", leave: "db" })", false).empty());
}

TEST_CASE("disk faults: a wipe erases synced writes too, and the node boots as a new one") {
  const std::string wipe = R"({ at: "4s", wipe: "db" }, { at: "5s", restart: "db" })";
  CHECK(loss(wipe, true) == "The disk has 0.");
  CHECK(loss(R"({ at: "3.5s", crash: "db" }, )" + wipe, true) == "The disk has 0.");
  CHECK(verdict(store(wipe, true).value().setup, "first_boot_again").standing ==
        PropertyStatus::holds);
}

TEST_CASE("disk faults: a C++ protocol that never syncs loses a committed entry") {
  Setup setup = experiment("raft-disk-kept").setup;
  CHECK(verdict(setup, "leader_completeness").standing == PropertyStatus::holds);
  std::vector<Input> schedule = setup.script;
  schedule.push_back(on_nodes(Action::buffer_writes, 0, {NodeId{1}}));
  set_schedule(setup, schedule);
  CHECK(verdict(setup, "leader_completeness").standing == PropertyStatus::violated);
}

TEST_CASE("disk faults: the searches inject them only on request") {
  for (const char* model : {"", "{ others: true }", "{ crash: true }"}) {
    CAPTURE(model);
    CHECK_FALSE(fuzzer_finds_loss(store("", false, model).value()));
    CHECK(failing_seeds(store("", false, model).value()) == 0);
  }
  CHECK(failing_seeds(store("", false).value(), check::disk_faults) > 0);
  const std::string unsynced = "{ others: true, unsyncedWrites: true }";
  CHECK(fuzzer_finds_loss(store("", false, unsynced).value()));
  CHECK(failing_seeds(store("", false, unsynced).value()) > 0);
  CHECK_FALSE(fuzzer_finds_loss(store("", true, unsynced).value()));
  CHECK(failing_seeds(store("", true, unsynced).value()) == 0);
  const std::string lost = "{ others: true, lostDisk: true }";
  CHECK(fuzzer_finds_loss(store("", true, lost).value()));
  CHECK(failing_seeds(store("", true, lost).value()) > 0);
}

TEST_CASE("disk faults: a fault model bounds them, and must allow crashes") {
  CHECK_FALSE(
      fuzzer_finds_loss(store("", true, "{ crash: true, lostDisk: { maxCount: 0 } }").value()));
  CHECK_FALSE(
      fuzzer_finds_loss(store("", true, "{ crash: { maxCount: 0 }, lostDisk: true }").value()));
  const Result<Scenario> refused = store("", true, "{ lostDisk: true }");
  REQUIRE_FALSE(refused);
  CHECK(refused.error().find("must also allow \"crash\"") != std::string::npos);
}

}  // namespace netsplit::test::disk_faults_test
