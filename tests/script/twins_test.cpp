// Protocols that are written in both languages: under every scenario of the library they give the
// same run, event by event, show the same and are judged alike.
#include <doctest/doctest.h>

#include <algorithm>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "core/library/share_link.h"
#include "core/scenario/lessons/highlights.h"
#include "core/scenario/lessons/lesson_reader.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/sweep/fault_injection.h"
#include "tests/protocols/raft_churn.h"
#include "tests/script/twin.h"

namespace netsplit::script::test::twins_test {
namespace {

using Lines = std::vector<std::string>;

template <class... Parts>
std::string line(const Parts&... parts) {
  std::ostringstream text;
  ((text << parts << ' '), ...);
  return text.str();
}

std::string joined(const Lines& lines) {
  std::string text;
  for (const std::string& one : lines) text.append(one).append("; ");
  return text;
}

Lines sorted(Lines lines) {
  std::sort(lines.begin(), lines.end());
  return lines;
}

// Fields by name, each with how it is drawn: their order is each language's own.
std::string fields_of(const Row& row) {
  if (row.text == "nobody" || row.text == "none") return "null";
  if (row.children.empty() && row.text.empty()) return "{}";
  if (row.children.empty()) return row.text + "/" + std::to_string(static_cast<int>(row.hint));
  Lines fields;
  for (const Row& field : row.children) fields.push_back(field.name + ": " + fields_of(field));
  return "{" + joined(sorted(std::move(fields))) + "}";
}

Lines declared_by(const ProtocolInfo& info) {
  Lines lines{line(info.title, info.sentence, info.tells_effects,
                   info.history ? static_cast<int>(*info.history) : -1)};
  for (const auto& one : info.messages) lines.push_back(line("message", one.name));
  for (const auto& one : info.timers) lines.push_back(line("timer", one.name, one.lease));
  for (const auto& one : info.requests)
    lines.push_back(line("request", one.name, joined(one.arguments), joined(one.roles)));
  for (const auto& one : info.roles)
    lines.push_back(line("role", one.name, static_cast<int>(one.shape)));
  lines = sorted(lines);
  for (const auto& one : info.meters)
    lines.push_back(line(one.name, one.sentence, static_cast<int>(one.unit)));
  for (const auto& one : info.parameters) {
    lines.push_back(line(one.name, one.sentence, static_cast<int>(one.unit), one.low, one.high,
                         one.usual, joined(one.choices)));
  }
  return lines;
}

Lines outcome_of(const Session& session) {
  Lines lines;
  for (const PropertyState& one : session.properties()) {
    if (one.name == "no_fault" && one.standing == PropertyStatus::holds) continue;
    lines.push_back(line(one.name, one.sentence, static_cast<int>(one.kind),
                         static_cast<int>(one.standing), one.first_event, one.witness.why,
                         one.witness.measured));
    for (const NodeId id : one.witness.nodes) lines.back() += line(session.node_name(id));
    for (const EventIndex event : one.witness.events) lines.back() += line(event);
  }
  lines = sorted(lines);
  for (std::int64_t i = 0; i < std::ssize(session.protocol().meters); ++i)
    lines.push_back(line("meter", i, session.meter(i)));
  for (const OperationRecord& one : session.history())
    lines.push_back(
        line(session.describe_operation(one), session.describe_answer(one), one.result));
  const std::int32_t some = std::min(session.node_count(), 8);
  for (std::int32_t a = 0; a < some; ++a)
    for (std::int32_t b = 0; b < a; ++b)
      lines.push_back(line("linked", a, b, session.linked(NodeId{a}, NodeId{b})));
  return lines;
}

// Of each event when, who, what, why and what it holds; after each step what its node shows.
Lines story_of(const Setup& setup) {
  const Result<std::unique_ptr<Session>> made = make_session(setup);
  REQUIRE_MESSAGE(made.ok(), (made.ok() ? "" : made.error()));
  Session& session = *made.value();
  Trace trace(session.node_count(), 1 << 16);
  Lines lines = declared_by(session.protocol());
  for (EventIndex told = 0; session.step(&trace);) {
    NodeId acted = nobody;
    for (; told < trace.size(); ++told) {
      const netsplit::Event& event = trace[told];
      lines.push_back(line(event.at_us, event.node.value, event.peer.value,
                           static_cast<int>(event.kind), event_label(session, event),
                           fields_of(session.describe_payload(event)), event.cause));
      acted = event.node;
    }
    if (acted == nobody) continue;
    const NodeView node = session.node(acted);
    lines.push_back(line(node.name, node.caption, fields_of(node.state)));
  }
  REQUIRE(trace.size() > 0);
  for (const std::string& one : outcome_of(session)) lines.push_back(one);
  return lines;
}

void compare(const Scenario& scenario) {
  const Lines compiled = story_of(scenario.setup);
  const Lines script = story_of(twin_of(scenario).setup);
  const auto [one, other] =
      std::mismatch(compiled.begin(), compiled.end(), script.begin(), script.end());
  CHECK((one == compiled.end() ? "the end" : *one) == (other == script.end() ? "the end" : *other));
}

template <class Visit>
void each_with_a_twin(Visit visit) {
  run_scripts();
  for (const char* protocol : {"lease_lock", "two_phase_commit", "raft", "gossip"}) {
    int found = 0;
    for (const Scenario& scenario : library()) {
      if (scenario.setup.protocol != protocol) continue;
      CAPTURE(scenario.id);
      visit(scenario);
      ++found;
    }
    CHECK(found > 0);
  }
}

constexpr const char* one_of_each[] = {"lock-gc-pause", "2pc-cooperative", "raft-figure-8-broken",
                                       "gossip-mail"};

}  // namespace

TEST_CASE("twins: one scenario of each is the same run in every build") {
  run_scripts();
  for (const char* id : one_of_each) compare(*find_scenario(id));
}

TEST_CASE("twins: no difference is found in any scenario") { each_with_a_twin(compare); }

TEST_CASE("twins: nor is one found in any scenario under random faults") {
  std::uint64_t seed = 0;
  each_with_a_twin([&](Scenario scenario) {
    const std::unique_ptr<Session> session = make_session(scenario.setup).value();
    if (scenario.setup.manual || session->node_count() > 100) return;
    const check::FaultPlan plan = check::plan_faults(*session, check::all_faults);
    scenario.setup = check::with_faults(scenario.setup, plan, ++seed);
    scenario.setup.until_us = std::min(scenario.setup.until_us, plan.storm_us + seconds(2));
    CAPTURE(seed);
    compare(scenario);
  });
}

TEST_CASE("twins: nor while Raft's servers come, go and resign") {
  run_scripts();
  namespace raft = netsplit::test::raft_churn;
  for (const char* parameters : raft::mixtures) compare(raft::churn(parameters));
  compare(raft::churn(R"("no_op": false, "reads": "read_index", "changes": "single")"));
  compare(raft::churn(R"("election_restriction": false, "pre_vote": true)"));
  compare(raft::first_entry_adds_a_server());
}

TEST_CASE("twins: opened as code, a lesson fits into a link and can be played by its reader") {
  each_with_a_twin([](const Scenario& scenario) {
    ShareLink link;
    link.scenario = twin_of(scenario);
    link.scenario.id.clear();  // it is carried whole
    remove_view_highlights(link.scenario.lesson);
    const Result<std::string> text = encode_share_link(link);
    const Result<ShareLink> read = text ? decode_share_link(text.value()) : Error{text.error()};
    REQUIRE_MESSAGE(read.ok(), (read.ok() ? "" : read.error()));
    const Scenario& opened = read.value().scenario;
    CHECK(opened.expect == scenario.expect);
    CHECK(opened.lesson == link.scenario.lesson);
    CHECK(opened.stagings == scenario.stagings);
    const auto flaws = lesson_flaws(opened);
    CHECK((flaws ? joined(flaws.value()) : flaws.error()) == "");
  });
}

TEST_CASE("twins: each runs as a file by itself") {
  run_scripts();
  for (const std::string id : one_of_each) {
    CAPTURE(id);
    const auto own = scenario_of_script(*twin_of(*find_scenario(id)).setup.code.text, "twin.js");
    REQUIRE_MESSAGE(own.ok(), (own.ok() ? "" : own.error()));
    const std::unique_ptr<Session> session = make_session(own.value().setup).value();
    while (session->step(nullptr)) {
    }
    for (const PropertyState& one : session->properties()) {
      const bool lies = one.name == "no_stale_write" || one.name == "one_believer";
      CHECK_MESSAGE(one.standing == (lies ? PropertyStatus::violated : PropertyStatus::holds),
                    one.name);
    }
  }
}

TEST_CASE("twins: a check meets as many states, and finds the same") {
  run_scripts();
  const auto found_in = [](const Setup& setup) {
    check::CheckOptions options;
    options.expiries = 2;
    options.limits.states_max = 20'000;
    options.limits.stop_at_violation = false;
    const check::CheckReport report = explore_setup(setup, options).value();
    CHECK(report.exploration.stop == check::Stop::complete);
    Lines lines{line(report.exploration.distinct)};
    for (const check::CheckedProperty& one : report.properties)
      if (one.name != "no_fault") lines.push_back(line(one.name, static_cast<int>(one.standing)));
    return joined(sorted(lines));
  };
  for (const std::string id : {"lock-gc-pause", "2pc-commit"}) {
    const Scenario& compiled = *find_scenario(id);
    const Setup script =
        scenario_of_script(*twin_of(compiled).setup.code.text, "twin.js").value().setup;
    Setup same = script;
    same.protocol = compiled.setup.protocol;
    same.code = {};
    CHECK(found_in(script) == found_in(same));
  }
}

}  // namespace netsplit::script::test::twins_test
