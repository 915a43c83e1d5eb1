// What a script must not do is refused where it is written, with what to write instead.
#include "tests/script/small_world.h"

namespace netsplit::script::test::refusals_test {
namespace {

void check_source(std::string_view source, std::string_view expected) {
  CAPTURE(source);
  const std::string found = in_short(fault_of(source));
  CHECK_MESSAGE(found.starts_with(expected), found);
}

}  // namespace

TEST_CASE("script: values that cannot be kept are refused by the handler's line and the field") {
  check_fault("this.n = 0.5;",
              "2:3 Server.n is 0.5: numbers in state and messages must be integers");
  check_fault("this.n = 0 / 0;", "2:3 Server.n is NaN");
  check_fault("this.n = 2 ** 60;", "2:3 Server.n is too large");
  check_fault("this.n = () => 1;", "2:3 Server.n is a function");
  check_fault("this.n = [1, undefined];", "2:3 Server.n[1] is undefined: use null");
  check_fault("this.n = { a: [{ b: Symbol() }] };", "2:3 Server.n.a[0].b is a symbol");
  check_fault("this.n = new Set([[1]]);", "2:3 Server.n is a Set or Map whose keys are objects");
  check_fault("this.n = new (class A { x = 1 })();", "2:3 Server.n is a class instance");
  check_fault("this.n = []; this.n.push(this.n);", "2:3 Server.n[0][0]");
  check_fault("this.n = '\\ud83d';", "2:3 Server.n is a string with an unpaired surrogate");
  check_fault("ctx.send(from, 'Go', { a: message.b });", "3:9 Go.a is undefined");
}

TEST_CASE("script: misspelt names are refused with the one that was meant") {
  check_fault("ctx.send(from, \"Goo\");", "3:21 there is no message Goo: did you mean Go?");
  check_fault("ctx.after(\"1s\", \"agian\");", "3:22 there is no timer agian: did you mean again?");
  check_fault("ctx.after('1s', 'Go');", "3:22 the method Go is not a timer");
  check_fault("ctx.sned(from, \"Go\");", "3:9 ctx has no sned: did you mean send?");
  check_fault("ctx.first(Sever);", "3:15 there is no Sever: did you mean Server?");
  check_fault("this.agian(ctx);", "3:10 Server has no agian: did you mean again?");
  check_fault("this.m = 1;", "3:10 Server has no m");
  check_fault("this.disk.nxt = 1;", "3:15 disk has no nxt: did you mean next?");
  check_fault("from.foo();", "3:10 from.foo is not a function");
  check_fault("ctx.after(\"5 sec\", \"again\");", "3:9 \"5 sec\" is not a duration");
  check_fault("ctx.chance('200%');", "3:9 the probability is 200%");
  check_fault("ctx.send('one', 'Go');", "3:9 the receiver is one: expected a node");
  check_fault("ctx.complete(1, 'good');", "3:9 the outcome is good");
}

TEST_CASE("script: there is no time, no chance and no code but what the engine knows of") {
  check_fault("new Date();", "3:9 Date objects are not supported");
  check_fault("this.n = Math.random();", "3:19 Math.random is not deterministic: use ctx.chance(");
  check_fault("this.n = Math.sin(1);", "3:19 Math.sin cannot be used");
  check_fault("eval('1');", "3:5 eval is not supported");
  check_fault("Promise.resolve(1);", "3:5 in an async handler, use await ctx.sleep");
  check_fault("(() => 1).constructor('return 1')();", "3:");
  for (const char* name : {"WeakRef", "FinalizationRegistry", "Function"})
    check_fault(std::string(name) + ";", "3:5 ");
}

TEST_CASE("script: a fact that nobody establishes is refused, unless names are computed") {
  const std::string asks = "export const always = { p(world) { world.facts('decded'); } };";
  check_source(doing("ctx.establish('decided', 1);") + asks,
               "7:49 no handler establishes the fact decded: did you mean decided?");
  check_source(doing("") + asks,
               "7:49 no handler establishes the fact decded: call ctx.establish(");
  for (const std::string name :
       {"'decded'", "'dec' + 'ded'", "`dec${message.rest}`", "message.name"})
    CHECK(Interpreter::read(doing("ctx.establish(" + name + ", 1);") + asks).index() == 0);
}

TEST_CASE("script: an exception is a fault with its own text") {
  check_fault("throw new Error('my own');", "3:15 my own");
  check_fault("throw 'text';", "2:3 text");
  check_fault("null.x;", "3:10 cannot read property 'x' of null");
}

TEST_CASE(
    "script: what the language allows and a protocol must not do is refused when it is read") {
  check_source("export class A { X() {} }\nlet count = 0;",
               "2:1 global variables are not allowed: make count a field");
  check_source("export class A {\n  #n = 0; }",
               "2:3 #n is private, and private fields are not saved");
  check_source("export class A {\n  async *X() {} }", "2:3 async generators and for await are not");
  check_source("export class A { n = 1; }\nconst big = 10n;",
               "2:13 BigInt is not supported, and numbers are exact up to 2^53");
  check_source("import x from 'y';\nexport class A { }", "1:16 cannot import \"y\": expected");
  check_source("export class A { n = 0;\n  bar = 0.5; }", "2:3 A.bar is 0.5");
  check_source("export class A {\n  static shape = 'srver'; }", "2:10 there is no shape \"srver\"");
  check_source("export class A {\n  name = 1; }",
               "2:3 properties use this name for the node's own name");
  check_source("export class A {\n  static requests = { go: {} }; }",
               "2:10 A declares the request go");
  check_source("export class A { }\nexport const alwais = {};",
               "2:14 unknown export alwais: did you mean always?");
  check_source("export class A { }\nexport const parameters = { x: null };",
               "2:29 the parameter x must be");
  check_source("const it = [1].values(); export class A { }", "0:0 a global iterator");
  check_source("export class A { X() {\n", "2:1 the source ends too early");
  check_source("export class A { X() { 1 + ; } }", "1:28 unexpected token");
  check_source("export class A {}\nconst always = { p() {} };", "2:1 always is not exported");
  check_source("export class A {}\nexport const rules = { p() {} };", "2:14 unknown export rules");
  check_source("export const title = 'x';", "1:1 a protocol needs at least one role");
  check_source("for (;;) {}\nexport class A { }", "1:1 this takes more than 5 million steps");
  check_source(std::string(std::size_t{2} << 20, ' '), "1:1 a script must be at most 1 MiB long");
}

}  // namespace netsplit::script::test::refusals_test
