// Async handlers behave like ordinary JavaScript, although every await saves and restores them.
#include <doctest/doctest.h>

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "core/run/script_bundle.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/check/check.h"
#include "tests/script/small_world.h"

namespace netsplit::script::test::async_test {
namespace {

constexpr std::string_view server = R"js(
export class Server {
  served = 0;
  Echo(ctx, from, { value }) { this.served += 1; return value; }
  async Slow(ctx, from, { value, time }) { await ctx.sleep(time); this.served += 1; return value; }
  Refuse() { throw new Failure("refused"); }
  async Relay(ctx) { await ctx.call(null, "Echo", { value: 1 }, { timeout: "100ms" }); }
  Served() { return this.served; }
}
)js";

// The body of the client's start handler begins at line 3. Its result becomes the caption.
std::string script_with(std::string_view body, std::string_view schedule = {}) {
  return "export class Client { result = null; data = { rows: new Map(), list: [] };\n"
         "  async main(ctx) { const { s } = ctx.parts, pause = () => ctx.sleep('1ms');\n" +
         std::string(body) + R"js(
  }
  async start(ctx) { this.result = JSON.stringify(await this.main(ctx)); }
  restart() { this.result = "restarted"; }
  static requests = { edit: {} };
  edit() { (this.data.moved = this.data.rows.get(1)).n += 10; this.data.rows.delete(1); }
  caption() { return this.result; }
})js" + std::string(server) +
         "export const scenario = { nodes: { c: Client, s: Server }, until: '1min', script: [" +
         std::string(schedule) + "] };";
}

Setup setup_of(std::string_view source) {
  run_scripts();
  const Result<Scenario> scenario = scenario_of_script(source, "async.js");
  REQUIRE_MESSAGE(scenario.ok(), (scenario.ok() ? "" : scenario.error()));
  return scenario.value().setup;
}

// The client's result, or the error of a handler. Every step runs on a copy of the session.
std::string outcome_of_source(std::string_view source) {
  std::unique_ptr<Session> run = make_session(setup_of(source)).value();
  while (run->step(nullptr)) run = run->clone();
  for (const PropertyState& property : run->properties())
    if (property.standing == PropertyStatus::violated) return property.witness.why;
  CHECK(run->warnings().empty());
  return run->node(NodeId{0}).caption;
}

std::string outcome_of(std::string_view body, std::string_view schedule = {}) {
  return outcome_of_source(script_with(body, schedule));
}

}  // namespace

TEST_CASE(
    "async: a call returns the handler's value, fails, or times out with an unknown outcome") {
  CHECK(outcome_of("return [await s.Echo({ value: 1 }), await s.Echo({ value: { a: [null] } }),"
                   "await s.Slow({ value: 'x', time: '1s' })];") == R"([1,{"a":[null]},"x"])");
  const std::string attempt = "const of = (call) => call.catch((f) => [f.code, f.unknown]);";
  CHECK(outcome_of(attempt + "return of(s.Refuse());") == R"(["refused",false])");
  CHECK(outcome_of(attempt + "return of(s.Relay());") == R"(["timeout",true])");
  CHECK(outcome_of(attempt + "const late = await of(s.Slow({ value: 1, time: '4s' }));"
                             "const next = await s.Slow({ value: 2, time: '2s' });"
                             "return [late, next, await s.Served()];") ==
        R"([["timeout",true],2,2])");
}

TEST_CASE("async: saving at every await changes no result of the language") {
  for (const std::string_view body : {
           "let s = ''; for (let i = 0; i < 3; i++) { await p(); s += i; } return s;",
           "const fs = []; for (let i = 0; i < 3; i++) { fs.push(() => i); await p(); }"
           "return fs.map((f) => f());",
           "let n = 0; const add = () => ++n; await p(); add(); await p(); add(); return n;",
           "const make = () => { let n = 5; return () => n++; }; const f = make(); f();"
           "await p(); f(); await p(); return f();",
           "const log = []; try { try { await p(); throw new RangeError('x'); } finally {"
           "await p(); log.push('finally'); } } catch (e) { await p();"
           "log.push(e.message, e instanceof RangeError); } return log;",
           "const f = async () => { try { return 1; } finally { await p(); } }; return f();",
           "const out = []; for (const [k, v] of new Map([[2, 'b'], [1, 'a']])) { await p();"
           "out.push(k, v); } for (const c of 'a😀') { await p(); out.push(c); }"
           "for (const k in { y: 1, x: 2 }) { await p(); out.push(k); } return out;",
           "const set = new Set([1, 2, 3]), out = []; for (const n of set) { set.delete(n);"
           "await p(); set.delete(2); if (n === 1) set.add(0); out.push(n); } return out;",
           "function* g() { let x = yield 1; yield x; } const it = g(); it.next(); await p();"
           "return it.next(7).value;",
           "const a = { n: 1.5, big: 2 ** 40, z: -0, nan: NaN, u: undefined }; a.a = a;"
           "const b = [a, , a]; await p(); b[0].n++; return [b[2].n, a.a === a, a.big,"
           "Object.is(a.z, -0), a.nan !== a.nan, 'u' in a, 1 in b, Object.keys(a)];",
           "class A { constructor() { this.x = 1; } get y() { return this.x + 1; } }"
           "class B extends A { f() { return super.y; } } const b = new B(); await p();"
           "return [b.f(), new B().y, b instanceof A];",
           "const r = /a+/g; r.exec('aa-a'); const f = Math.max.bind(null, 4); await p();"
           "return [r.exec('aa-a').index, f(2)];",
           "const a = Object.freeze([1]), o = Object.freeze({ x: 1 }); await p();"
           "return [Object.isFrozen(a), Object.isFrozen(o)];",
           "const f = async (a, ...rest) => { await p(); return [a, rest]; }; return f(1, 2, 3);",
           "const f = async (n) => n === 0 ? p() : (await f(n - 1), n); return [1, await f(20), "
           "3];",
           "let done; const q = new Promise((resolve) => { done = resolve; }); await p(); done(1);"
           "await p(); done(2); return q.finally(p).then((n) => n + 1);",
           "return Promise.allSettled([p().then(() => 1), p().then(() => { throw 2; })]);",
       }) {
    CAPTURE(body);
    // A promise that is already resolved suspends nothing, so the first run saves nothing.
    const std::string plain = outcome_of("const p = async () => {}; {" + std::string(body) + "}");
    CHECK_FALSE(plain.starts_with("c, "));
    CHECK(outcome_of("const p = pause; {" + std::string(body) + "}") == plain);
  }
}

TEST_CASE("async: all, race, any and quorum wait for the right calls") {
  const std::string calls =
      "const after = (n) => s.Slow({ value: n, time: `${n}00ms` });"
      "const calls = () => [after(3), after(1), after(2)];";
  CHECK(outcome_of(calls + "return Promise.all(calls());") == "[3,1,2]");
  CHECK(outcome_of(calls + "return Promise.race(calls());") == "1");
  CHECK(outcome_of(calls + "return Promise.any([s.Refuse(), after(2)]);") == "2");
  CHECK(outcome_of(calls + "return ctx.quorum(2, [s.Refuse(), ...calls()]);") == "[1,2]");
  CHECK(outcome_of(calls + "return ctx.quorum(2, [s.Refuse(), s.Refuse(), after(1)])"
                           ".catch((f) => f.code);") == R"("no quorum")");
}

TEST_CASE("async: retry backs off, and repeats only unknown outcomes unless told otherwise") {
  const std::string start = "const times = []; const note = () => times.push(ctx.clock() / 1000);";
  CHECK(outcome_of(start + "await ctx.retry(() => { note(); throw new Failure('x', { unknown: "
                           "true }); }, { attempts: 4 }).catch(() => {}); return times;") ==
        "[0,500,1500,3500]");
  CHECK(outcome_of(start + "await ctx.retry(() => (note(), s.Refuse())).catch(() => {});"
                           "return times.length;") == "1");
  CHECK(outcome_of(start + "await ctx.retry(() => (note(), s.Refuse()), { when: () => true })"
                           ".catch(() => {}); return times.length;") == "3");
  // The first attempt may still take effect.
  CHECK(outcome_of(start + "return ctx.retry(() => note() === 1 ? s.Relay() : s.Refuse())"
                           ".catch((f) => [f.code, f.unknown]);") == R"(["refused",true])");
}

TEST_CASE("async: a variable shares its object with the fields, wherever other handlers move it") {
  const std::string_view edit = "{ at: '500ms', request: 'edit', node: 'c' }";
  CHECK(outcome_of("const row = { n: 1 }; this.data.rows.set(1, row); await ctx.sleep('1s');"
                   "row.n += 1; await pause(); return [row.n, this.data.moved.n];",
                   edit) == "[12,12]");
  // The Map is sorted at the first await, and the loop must still visit each key once. With
  // push(), this loop would get the warning about a Map's order.
  CHECK(outcome_of("for (const k of [3, 1, 2]) this.data.rows.set(k, {}); let seen = [];"
                   "for (const k of this.data.rows.keys()) { await pause(); seen = [...seen, k]; }"
                   "return seen;") == "[3,1,2]");
}

TEST_CASE("async: until admits one waiting function at a time") {
  CHECK(outcome_of("const { list } = this.data; let busy = false; const enter = async (n) => {"
                   "await ctx.until(() => !busy); busy = true; list.push(n); await pause();"
                   "list.push(-n); busy = false; }; await Promise.all([1, 2, 3].map(enter));"
                   "return list;") == "[1,-1,2,-2,3,-3]");
}

TEST_CASE("async: a crash discards the handlers in progress, and their responses") {
  CHECK(
      outcome_of("try { await s.Slow({ value: 1, time: '2s' }); } finally { this.result = 'ran'; }",
                 "{ at: '1s', crash: 'c' }, { at: '1500ms', restart: 'c' }") == "restarted");
}

TEST_CASE("async: mistakes are reported with their line, even if the script catches them") {
  const auto check_error = [](std::string_view body, std::string_view expected) {
    const std::string outcome = outcome_of(body);
    CHECK_MESSAGE(outcome.starts_with(expected), outcome);
  };
  check_error("await pause();\ntry { await s.Ecko(); } catch {}",
              "c, line 4, column 15: s has no Ecko: did you mean Echo?");
  check_error("await pause();\ntry { null.x; } catch {}", "c, line 4");
  check_error("await pause();\nthrow new Error('mine');", "c, line 4");
  check_error("\npause().then(() => { throw new Error('not awaited'); }); return 0;", "c, line 4");
  check_error("const bytes = new Uint8Array(1);\nawait pause();",
              "c, line 4: an object of the class Uint8Array cannot be kept across an await");
  check_error("await pause();\nthis.data.next = pause(); await pause();",
              "c, line 4: Client.data.next is a promise");
  check_error("await s.Echo({}, { timout: 1 });",
              "c, line 3, column 20: s.Echo has no option timout");
  check_error(
      "this.data.l = lock(); const m = this.data.l.extra = new Map([[1, 1]]);\n"
      "for (const key of m.keys()) await pause();",
      "c, line 4: a variable refers to an extra property");
  check_error("return s.Echo({ value: [] }).length;",
              "c, line 3, column 30: a call without await gives a promise, which has no length");
  CHECK(outcome_of("for (;;) { try { await (async () => { for (;;); })(); } catch {} }")
            .ends_with("is there an infinite loop?"));
  CHECK(outcome_of("for (;;) await null;").ends_with("is there an infinite loop?"));
}

TEST_CASE("async: what cannot be saved is refused when the script is loaded") {
  const auto refusal = [](const std::string& code) {
    return in_short(fault_of("export class A { async B() {} }\n" + code));
  };
  CHECK(refusal("await 1;").starts_with("2:1 await is allowed only in async functions"));
  CHECK(refusal("async function f(x) { for await (const y of x); }").starts_with("2:23 async gen"));
  CHECK(refusal("export const always = { async p() {} };").starts_with("2:31 a property reads"));
  CHECK(refusal("const p = new Promise(() => {}); export const f = () => p;")
            .ends_with("create it in the handler"));
  // A forged snapshot could jump to any bytecode.
  CHECK(refusal("export class C { '_#suspended' = ['']; }").ends_with("are reserved"));
}

TEST_CASE("async: an endless loop has a finite state space") {
  const Setup setup = setup_of(R"js(
export class Clock {
  hour = 0;
  async start(ctx) { for (;;) { await ctx.sleep("1h"); this.hour = (this.hour + 1) % 12; } }
})js");
  check::CheckOptions options;
  options.repeats = check::repeats_unbounded;
  const check::CheckReport report = explore_setup(setup, options).value();
  CHECK(report.exploration.stop == check::Stop::complete);
  CHECK(report.exploration.distinct <= 13);
}

TEST_CASE("imports: a bundle contains each file once, and errors name the file") {
  const std::map<std::string, std::string> files{
      {"lib/a.js",
       "import { two } from '../b.js';\nexport class A { n = 0; caption() { return this.n; }\n"
       "  start() { this.n = two; }\n  static requests = { go: {} };\n  go() { oops(); } }"},
      {"b.js", "import './lib/a.js';\nexport const two = 2;"}};
  const auto bundle = [&](const std::string& schedule) {
    return with_imported_files(
        "// import \"./commented.js\"\nimport {\n  A,\n} from \"./lib/a.js\";\n"
        "export const scenario = { nodes: { a: A }, script: [" +
            schedule + "] };",
        [&](const std::string& path) { return Result<std::string>(files.at(path)); });
  };
  CHECK(bundled_files(bundle("").value()).size() == 2);
  CHECK(outcome_of_source(bundle("").value()) == "2");
  CHECK(outcome_of_source(bundle("{ at: '1s', request: 'go', node: 'a' }").value())
            .ends_with("lib/a.js:5: there is no oops (line 11, column 10 of the bundle)"));
}

TEST_CASE("imports: the interpreter reads no file, and names what is missing") {
  CHECK(in_short(fault_of("import './CMakeLists.js';\nexport class A {}"))
            .starts_with("1:9 cannot import \"./CMakeLists.js\": the script has no line"));
  CHECK(in_short(fault_of("import { Cach } from 'netsplit/parts';\nexport class A {}")) ==
        "1:10 netsplit/parts has no Cach: did you mean Cache?");
  CHECK(in_short(fault_of("import { Cache } from 'netsplit/parts';\nexport class A {}"))
            .starts_with("1:24 a script with parts must list its nodes"));
  CHECK(in_short(fault_of("export class A { B() { import('x'); } }")).starts_with("1:24 import()"));
}

}  // namespace netsplit::script::test::async_test
