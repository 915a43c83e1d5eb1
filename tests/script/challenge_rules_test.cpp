// The rules of challenges: honest attempts are graded, and attempts to cheat are rejected.
#include <string>

#include "core/library/challenge/editable_code.h"
#include "core/library/challenge/from_run.h"
#include "core/library/challenge/handout.h"
#include "core/library/challenge/solver.h"
#include "core/library/share_link.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/scenario_json.h"
#include "core/verify/grading/challenge_grade.h"
#include "tests/script/experiments.h"

namespace netsplit::test::challenge_rules_test {
namespace {

using challenge::Outcome;

Scenario patched(Json json, const std::string& patch) {
  experiment("lock-gc-pause");  // connects the interpreter
  json.merge_patch(Json::parse(patch));
  const Result<Scenario> scenario = scenario_of_json(json, "test", format_version);
  REQUIRE_MESSAGE(scenario, scenario.error());
  return scenario.value();
}

Json lock_json() {
  return Json::parse(R"({
    "protocol": "lease_lock", "parameters": {"lease": "5s", "fencing": "off"}, "until": "12s",
    "nodes": [{"name": "alice", "role": "client"}, {"name": "bob", "role": "client"},
              {"name": "lock", "role": "lock_service"}, {"name": "storage", "role": "storage"}],
    "network": {"latency": "150ms"},
    "script": [{"at": "500ms", "request": "lock_and_write", "node": "alice"},
               {"at": "700ms", "request": "lock_and_write", "node": "bob"}],
    "challenge": {"kind": "break_it", "goal": "Break it.", "property": "no_stale_write",
                  "runs": 300, "moves": {"pause": {"nodes": "alice"},
                                         "delay": {"by": "1s", "messages": ["Granted"]}}}})");
}

Setup with_moves(const Scenario& reference, const std::string& moves) {
  const Result<std::vector<Input>> parsed = parse_script(moves, "moves", reference.setup);
  REQUIRE_MESSAGE(parsed, parsed.error());
  return challenge::with_solution(reference, {parsed.value(), {}, {}});
}

constexpr const char* long_pause =
    R"([{"at": "720ms", "pause": "alice"}, {"at": "9s", "resume": "alice"}])";

constexpr const char* shop_code = R"(
export class Shop {
  // BEGIN your code
  Order(ctx, from) { ctx.send(ctx.first(Bank), "Charge"); ctx.send(from, "Receipt"); }
  // END your code
}
export class Customer {
  static requests = { buy: {} };
  done = false;
  buy(ctx) { ctx.send(ctx.first(Shop), "Order"); ctx.after("1s", "retry"); }
  retry(ctx) { this.buy(ctx); }
  Receipt(ctx) { this.done = true; ctx.cancel("retry"); }
}
export class Bank {
  charges = [];
  Charge() { this.charges.push(1); }
}
export const always = { once: { holds: (world) => world.first(Bank).charges.length < 2 } };
export const eventually = {
  paid: { holds: (world) => world.first(Customer).done && world.first(Bank).charges.includes(1) },
};
export const sentences = { once: "One charge.", paid: "Paid." };
)";

Scenario shop(const std::string& patch = "{}") {
  Json json = Json::parse(R"({
    "nodes": [{"name": "carol", "role": "customer"}, {"name": "shop", "role": "shop"},
              {"name": "bank", "role": "bank"}],
    "until": "4s", "script": [{"at": "100ms", "request": "buy", "node": "carol"}],
    "network": {"latency": "300ms"}, "fault_model": {"pause": true, "reorder": true},
    "challenge": {"kind": "fix_it", "goal": "Fix it.", "properties": ["once", "paid"],
                  "runs": 100, "cost": {"measure": "sent", "max": 3}}})");
  json["code"] = shop_code;
  return patched(json, patch);
}

Setup with_code(const Scenario& reference, const std::string& region) {
  return challenge::with_solution(reference, {{}, {}, {region + "\n"}});
}

constexpr const char* charges_once = R"(charged = false;
  Order(ctx, from) {
    if (!this.charged) ctx.send(ctx.first(Bank), "Charge");
    this.charged = true;
    ctx.send(from, "Receipt");
  })";

void check_grade(const Scenario& reference, const Setup& attempt, Outcome outcome,
                 const std::string& words, bool answers_impossible = false) {
  const challenge::Grade grade = challenge::grade(reference, attempt, answers_impossible);
  const std::string reason = (grade.reason + " " + grade.witness).english();
  INFO(reason);
  CHECK(grade.outcome == outcome);
  CHECK_MESSAGE(reason.find(words) != reason.npos, words);
}

}  // namespace

TEST_CASE("challenge: a solution is scored by its moves, and ending a fault is free") {
  const Scenario lock = patched(lock_json(), "{}");
  check_grade(lock, with_moves(lock, long_pause), Outcome::solved, "Broken in 1 move.");
  check_grade(lock, lock.setup, Outcome::failed, "without reaching the goal");
  check_grade(lock, with_moves(lock, R"([{"at": "720ms", "pause": "alice"},
                                   {"at": "2s", "resume": "alice"}])"),
              Outcome::failed, "without reaching the goal");
  check_grade(lock, with_moves(lock, R"([{"at": "710ms", "delay": 2, "by": "1s"},
                                   {"at": "720ms", "pause": "alice"},
                                   {"at": "9s", "resume": "alice"}])"),
              Outcome::solved, "Broken in 2 moves.");
}

TEST_CASE("challenge: a move that is not allowed is rejected") {
  const Scenario lock = patched(lock_json(), "{}");
  for (const char* moves :
       {R"([{"at": "1s", "pause": "bob"}])", R"([{"at": "1s", "pause": ["alice", "bob"]}])",
        R"([{"at": "1s", "crash": "alice"}])", R"([{"at": "1s", "resume": "alice"}])",
        R"([{"at": "1s", "heal": "all"}])", R"([{"at": "1s", "pause": "alice", "choices": [1]}])",
        R"([{"at": "1s", "request": "lock_and_write", "node": "bob"}])",
        R"([{"at": "710ms", "delay": 2, "by": "7s"}])",
        R"([{"at": "550ms", "delay": 1, "by": "1s"}])",
        R"([{"at": "100ms", "delay": {"label": "Granted"}, "by": "1s"}])",
        R"([{"at": "13s", "pause": "alice"}])",
        R"([{"at": "720ms", "pause": "alice"}, {"at": "9s", "resume": "alice"},
               {"at": "10s", "pause": "alice"}])"}) {
    CAPTURE(moves);
    check_grade(lock, with_moves(lock, moves), Outcome::rejected, "not among the moves");
  }
}

TEST_CASE("challenge: a changed scenario is rejected, even with legal moves") {
  const Scenario lock = patched(lock_json(), "{}");
  const std::pair<const char*, const char*> changes[] = {
      {R"({"parameters": {"lease": "1s"}})", "parameter lease"},
      {R"({"seed": 2})", "seed"},
      {R"({"until": "20s"})", "length"},
      {R"({"network": {"loss_ppm": 1}})", "network"},
      {R"({"links": [{"from": "alice", "to": "storage", "latency": "7s"}]})", "network"},
      {R"({"script": [{"at": "500ms", "request": "lock_and_write", "node": "alice"}]})",
       "schedule"}};
  for (const auto& change : changes) {
    const Scenario changed = patched(lock_json(), change.first);
    check_grade(lock, with_moves(changed, long_pause), Outcome::rejected, change.second);
  }
}

TEST_CASE("challenge: the library's copy judges a link whose challenge was weakened") {
  const Scenario& built_in = experiment("break-lock");
  Scenario attempt = patched(scenario_json(built_in),
                             R"({"challenge": {"property": "all_answered", "solution": null,
                                               "moves": {"crash": {}}}})");
  attempt.setup = with_moves(attempt, R"([{"at": "600ms", "crash": "lock"}])");
  ShareLink link;
  link.scenario = attempt;
  const Scenario opened = decode_share_link(encode_share_link(link).value()).value().scenario;
  CHECK(opened == attempt);
  CHECK(challenge::reference_of(opened) == built_in);
  check_grade(built_in, opened.setup, Outcome::rejected, "Move 1 (crash at 600ms)");
}

TEST_CASE("challenge: \"impossible\" is right only if the model checker confirms it") {
  const Scenario broken = patched(lock_json(), "{}");
  check_grade(broken, broken.setup, Outcome::failed, "There is a solution.", true);
  const Scenario unsearched = patched(lock_json(), R"({"challenge": {"runs": 1}})");
  check_grade(unsearched, unsearched.setup, Outcome::failed, "cannot confirm", true);
  const std::string fencing = R"({"parameters": {"fencing": "token"})";
  const Scenario fenced = patched(lock_json(), fencing + "}");
  check_grade(fenced, fenced.setup, Outcome::solved, "it is impossible", true);
  for (const char* beyond : {R"({"states": 3})", R"({"moves": {"cut": {}}})"}) {
    const Scenario open = patched(lock_json(), fencing + R"(, "challenge": )" + beyond + "}");
    check_grade(open, open.setup, Outcome::failed, "cannot confirm", true);
  }
}

TEST_CASE("challenge: a fix must be safe, make progress and stay within the cost") {
  const Scenario reference = shop();
  REQUIRE(challenge::validate(reference));
  const challenge::Grade unchanged = challenge::grade(reference, reference.setup, false);
  CHECK(unchanged.reason.english() == "The search found a counterexample.");
  CHECK(unchanged.counterexample.has_value());
  check_grade(reference, with_code(reference, charges_once), Outcome::solved,
              "The cost of this solution is 3.");
  check_grade(reference, with_code(reference, "Order() {}"), Outcome::failed, "“Paid.”");
  check_grade(reference, with_code(reference, R"(Order(ctx, from) { ctx.send(from, "Receipt"); })"),
              Outcome::failed, "“Paid.”");
  const Scenario frugal = shop(R"({"challenge": {"cost": {"max": 2}}})");
  check_grade(frugal, with_code(frugal, charges_once), Outcome::failed, "the limit is 2");
  // A tiny budget still tests every requirement.
  const Scenario hasty = shop(R"({"challenge": {"runs": 1, "states": 1}})");
  check_grade(hasty, hasty.setup, Outcome::failed, "found a counterexample");
  check_grade(hasty, with_code(hasty, charges_once), Outcome::solved, "Solved.");
}

TEST_CASE("challenge: a fix must pass with every workload") {
  const Scenario reference = shop(R"({"challenge": {"workloads": [{"seed": 2}, {
    "nodes": [{"name": "shop", "role": "shop"}, {"name": "bank", "role": "bank"},
              {"name": "dave", "role": "customer"}],
    "script": [{"at": "1s", "request": "buy", "node": "dave"}]}]}})");
  REQUIRE(challenge::validate(reference));
  CHECK(parse_scenario(write_scenario(reference), "copy").value() == reference);
  const challenge::Grade general =
      challenge::grade(reference, with_code(reference, charges_once), false);
  CHECK(general.outcome == Outcome::solved);
  CHECK(general.coverage.english().starts_with("The fix was tested with 3 workloads."));
  std::string only_carol = charges_once;
  only_carol.insert(only_carol.find("if ("), "if (from.name !== 'carol') return;");
  check_grade(shop(), with_code(shop(), only_carol), Outcome::solved, "Solved.");
  const challenge::Grade special =
      challenge::grade(reference, with_code(reference, only_carol), false);
  CHECK(special.reason.english().starts_with("The fix fails with another workload."));
  REQUIRE(special.counterexample);
  CHECK(special.counterexample->nodes.back().name == "dave");
  CHECK(special.counterexample->code == with_code(reference, only_carol).code);
}

TEST_CASE("challenge: only a timed challenge lets a fix rely on timing") {
  const std::string no_faults = R"({"fault_model": {"pause": false, "reorder": false})";
  const Scenario timed = shop(no_faults + R"(, "challenge": {"timed": true}})");
  check_grade(timed, timed.setup, Outcome::solved, "Solved.");
  const Scenario untimed = shop(no_faults + "}");
  check_grade(untimed, untimed.setup, Outcome::failed, "depends on timing");
}

TEST_CASE("challenge: a requirement that cannot be tested fails the fix") {
  Json json = scenario_json(shop());
  std::string code = shop_code;
  code.replace(code.find("retry(ctx) {"), 12, "retry(ctx) { this.retried = true;");
  code.replace(code.find("done = false;"), 13, "done = false; retried = false;");
  code.replace(code.find("< 2"), 3, "< (world.first(Customer).retried ? missing : 2)");
  json["code"] = code;
  const Scenario reference = patched(json, "{}");
  check_grade(reference, with_code(reference, charges_once), Outcome::failed, "was not tested");
}

TEST_CASE("challenge: white space outside the regions is ignored, and cannot weaken a property") {
  const Scenario reference = shop();
  const auto replaced = [](Setup setup, const std::string& from, const std::string& to) {
    std::string code = *setup.code.text;
    for (auto at = code.find(from); at != code.npos; at = code.find(from, at + to.size()))
      code.replace(at, from.size(), to);
    setup.code.text = std::make_shared<const std::string>(code);
    return setup;
  };
  const Setup fix = with_code(reference, charges_once);
  const std::pair<const char*, const char*> changes[] = {
      {"\n", " \n"}, {"\n", "\r\n"},     {"\n", "\r"},  {"\n", "\n\n"},
      {"  ", "\t"},  {"  ", "\xC2\xA0"}, {"// ", "//"}, {") {", ")\n{"}};
  for (const auto& change : changes) {
    CAPTURE(change.second);
    check_grade(reference, replaced(fix, change.first, change.second), Outcome::solved, "Solved.");
  }
  // Joined to the comment above it, a line of the script would no longer run.
  const std::string push = "this.charges.push(1);";
  Scenario commented = reference;
  commented.setup = replaced(reference.setup, push,
                             "this.charges[0] = 1; // repeats\nif (this.seen++) " + push + "\n");
  commented.setup = replaced(commented.setup, "charges = [];", "charges = []; seen = 0;");
  check_grade(commented, replaced(commented.setup, "repeats\n", "repeats "), Outcome::failed,
              "“One charge.”");
}

TEST_CASE("challenge: an endless fix fails within a limit") {
  const Scenario reference = shop();
  check_grade(reference, with_code(reference, "Order() { for (;;); }"), Outcome::failed,
              "infinite loop");
  const char* flood = R"(Order(ctx) {
    for (let i = 0; i < 4; i++) ctx.send(ctx.self, "Order", { text: "x".repeat(200000) });
  })";
  check_grade(reference, with_code(reference, flood), Outcome::failed, "sends more than");
  std::int32_t steps = 0;
  SearchControl control;
  control.is_cancelled = [&] { return ++steps > 100; };
  const challenge::Grade stopped = challenge::grade(
      reference, with_code(reference, "Order(ctx) { ctx.send(ctx.self, \"Order\"); ctx.work(1); }"),
      false, control);
  CHECK(stopped.outcome == Outcome::undecided);
  CHECK(steps == 101);
}

TEST_CASE("challenge: code cannot weaken the properties") {
  const Scenario reference = shop();
  Setup weakened = reference.setup;
  std::string code = shop_code;
  code.replace(code.find("< 2"), 3, "< 9");
  weakened.code.text = std::make_shared<const std::string>(code);
  check_grade(reference, weakened, Outcome::rejected, "line 18: only the code between");
  for (const char* region : {"static { Array.prototype.push = () => 0; }",
                             "x = (Array.prototype.push = () => 0);",
                             R"(x = {}["constructor"]["assign"]([], {});)",
                             "x = `${Array.prototype.push = null}`;",
                             "constructor() { Array.prototype.push = () => 0; }",
                             "c\\u006fnstructor() {}",
                             "'constructor'() {}",
                             "get x() { return 1; }",
                             "[(Array.prototype.push = null)]() {}",
                             "} Array.prototype.push = () => 0; class Rest {",
                             "a() { if (1) /{/; } } evil(); class Rest { b() { if (1) /}/; }",
                             "// comment\xE2\x80\xA8} evil(); class Rest {",
                             "a() { return /{/; } } evil(); class Rest { b() { return /}/; }",
                             "x = 1\n in (Array.prototype.push = null)\n y() {}",
                             "async\nconstructor() {}",
                             "async\nstatic { evil(); }",
                             "async x = evil();",
                             "a() {} /*",
                             "a() { `",
                             "a() {} '",
                             "a() { `${ b() {} }",
                             "static",
                             "@",
                             "x = 1.5.constructor;",
                             "x = /a/;",
                             "\u2003constructor() {}",
                             "a() {\xE2\x80\x83return /{/; } } evil(); class R { b() { c; /}/; }",
                             "  // END your code\n} evil(); class Rest {\n  // BEGIN your code"}) {
    CAPTURE(region);
    check_grade(reference, with_code(reference, region), Outcome::rejected, "line ");
  }
  // A handler runs after the script's objects are frozen.
  for (const char* attack : {"Array.prototype.push = () => 0;", "always.once.holds = () => true;",
                             "Bank.prototype.Charge = () => {};", "Bank = Shop;"}) {
    const std::string region = std::string("start() { ") + attack + " }\n" + charges_once;
    check_grade(reference, with_code(reference, region), Outcome::failed, "line 4");
  }
}

TEST_CASE("challenge: a bracket without a partner is reported on its own line") {
  const auto problem_with = [](const std::string& statement) {
    const std::string source = "class A {\n// BEGIN your code\nf() {\nif (a) {\n" + statement +
                               "\n}\ng(1);\n}\n\nh() {}\n// END your code\n}\n";
    return challenge::forbidden_edit(source, source).english();
  };
  CHECK(problem_with("const x = 1;") == "");
  CHECK(problem_with("const x = if (") == "line 5: this ( has no matching bracket");
  CHECK(problem_with("const x = [1, 2;") == "line 5: this [ has no matching bracket");
  CHECK(problem_with("g([1, 2);") == "line 5: this [ has no matching bracket");
  CHECK(problem_with("g(1));") == "line 5: this ) has no matching bracket");
  CHECK(problem_with("if (b) {").starts_with("line 3: a method is not closed"));
}

TEST_CASE("challenge: ordinary fields and methods are allowed in an editable region") {
  const Scenario reference = shop();
  const Setup attempt = with_code(reference, R"(
    disk = { seen: new Set(), 'last': token(0), by: new Map([[1, -2]]), list: [null, true,], };
    ratio = 1.5 * 1_000; limit = 7
    majority(n) { return Math.floor(n / 2) + 1; }  // more than half
    async pay(ctx) { await ctx.sleep(4 / 2); } async(ctx) {}
    /* a comment with } */ half(n = 1) { return n / 2; }
    caption() { return `${this.disk.list.map((one) => `${one}}`)} '` + "\"}"; }  // it's fine
  )");
  const std::string problem = challenge::forbidden_change(reference, attempt).english();
  CHECK_MESSAGE(problem.empty(), problem);
}

TEST_CASE("challenge: an invalid challenge gets a message that names the key") {
  const auto problem = [](const Scenario& scenario) {
    return challenge::validate(scenario).error();
  };
  CHECK(problem(shop(R"({"challenge": {"properties": ["once"]}})")).find("liveness") !=
        std::string::npos);
  CHECK(problem(shop(R"({"challenge": {"cost": {"measure": "snet"}}})"))
            .starts_with("challenge.cost.measure: \"snet\" is unknown"));
  CHECK(problem(patched(lock_json(), R"({"challenge": {"property": "no_stale_wirte"}})"))
            .ends_with("did you mean \"no_stale_write\"?"));
  CHECK(problem(shop(R"({"challenge": {"workloads": [{"until": "50ms"}]}})"))
            .starts_with("challenge.workloads[0]: the schedule goes beyond"));
  Json renamed = scenario_json(shop());
  renamed["challenge"]["workloads"] =
      Json::parse(R"([{"nodes": [{"name": "dave", "role": "customer"}]}])");
  CHECK(scenario_of_json(renamed, "test")
            .error()
            .find("challenge.workloads[0]: with the keys that it inherits: script[0].node") !=
        std::string::npos);
  Json json = lock_json();
  json["challenge"]["moves"]["delay"].erase("by");
  CHECK(scenario_of_json(json, "test").error().find("challenge.moves.delay") != std::string::npos);
}

TEST_CASE("challenge: an attempt at an author's own challenge carries that challenge") {
  const Scenario lock = patched(lock_json(), "{}");
  const Scenario fix = shop();
  for (const Scenario* reference : {&lock, &fix}) {
    const Setup setup =
        reference == &lock ? with_moves(lock, long_pause) : with_code(fix, charges_once);
    const Scenario attempt = challenge::attempt_at(*reference, setup, reference == &lock);
    const Scenario opened = parse_scenario(write_scenario(attempt), "attempt").value();
    CHECK(opened == attempt);
    CHECK(challenge::reference_of(opened) == *reference);
  }
}

TEST_CASE("challenge: a run becomes a challenge of either kind") {
  const Scenario& run = experiment("lock-gc-pause");
  const Scenario breaking = challenge::challenge_from_run(run, ChallengeKind::break_it, "").value();
  CHECK(breaking.setup.script.size() == 2);
  CHECK(breaking.challenge->moves.size() == 1);
  CHECK(challenge::par_of(breaking) == 1);
  CHECK(challenge::par_of(challenge::without_solution(breaking)) == std::nullopt);
  CHECK(!challenge::challenge_from_run(experiment("2pc-commit"), ChallengeKind::break_it, ""));
  const Scenario fixing = challenge::challenge_from_run(run, ChallengeKind::fix_it, "Go.").value();
  CHECK(fixing.challenge->goal == "Go.");
  check_grade(fixing, fixing.setup, Outcome::failed, "The simulated run violates a requirement");
  CHECK(parse_scenario(write_scenario(fixing), "made").value() == fixing);
}

}  // namespace netsplit::test::challenge_rules_test
