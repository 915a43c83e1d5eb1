// The design screen: Verify opens its finding, each edit replays it, and a pass says what it
// covers.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "core/script/embedded_texts.h"
#include "core/script/engine/script_protocols.h"
#include "tests/ui/drawn_text.h"
#include "tests/ui/harness.h"
#include "ui/panels/checks.h"
#include "ui/workspace/jobs_at_once.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::design_screen_test {
namespace {

std::string replaced(std::string source, std::string_view before, std::string_view after) {
  REQUIRE(source.find(before) != source.npos);
  return source.replace(source.find(before), before.size(), after);
}

std::string checkout() { return std::string(script::template_text("checkout")); }

std::string fixed_checkout() {
  return replaced(checkout(), "payments.charge(order, 50)",
                  "payments.charge(order, 50, { idempotencyKey: order })");
}

std::int64_t line_of(const std::string& source, std::string_view text) {
  const auto end = source.begin() + static_cast<std::ptrdiff_t>(source.find(text));
  return 1 + std::count(source.begin(), end, '\n');
}

struct Designer : Harness {
  explicit Designer(float width = 1366, float height = 768, bool has_editor = true)
      : Harness(width, height, [=](Host& host) {
          host.jobs = std::make_shared<JobsAtOnce>();
          if (has_editor) host.edit_code = [](const std::string&) {};
        }) {
    script::run_scripts();
    REQUIRE(app->open_file(checkout(), "checkout.js"));
    app->command("check_set:seconds=1");
    settle();
  }

  void settle() {
    frames(5, 0.2);  // longer than a pause in typing
    while (app->seeking()) frames();
  }
  void clicks(std::string_view control) {
    REQUIRE_MESSAGE(press(control), control);
    settle();
  }
  void does(std::string_view command) {
    app->command(command);
    settle();
  }
  void types(const std::string& source) {
    REQUIRE(app->change_code(source, CodeChange::typed));
    settle();
  }
  std::string design(const char* key) const { return seen()["design"][key]; }
  bool marks(std::string_view kind, std::int64_t line) const {
    const nlohmann::json all = seen()["code"]["marks"];
    return std::any_of(all.begin(), all.end(), [&](const nlohmann::json& mark) {
      return mark["kind"] == kind && mark["line"] == line;
    });
  }
  static bool draws(std::string_view words) {
    const std::vector<DrawnText> texts = TextReader::read_frame();
    return std::any_of(texts.begin(), texts.end(),
                       [&](const DrawnText& drawn) { return drawn.text.contains(words); });
  }
};

TEST_CASE("design: the run of code with an error is never called the last working version") {
  const std::string endless = replaced(checkout(), "const paid =", "for (;;); const paid =");
  std::string address;
  {
    Designer designer;
    designer.clicks("check");
    designer.types(endless);
    CHECK(designer.draws("last working version"));
    CHECK(designer.seen()["sequence"]["property"] == "charged_at_most_once");
    address = designer.app->workspace().address();
  }
  Designer reloaded;
  REQUIRE(reloaded.app->open_address(address));
  reloaded.settle();
  CHECK(reloaded.draws("It throws even without faults"));
  CHECK_FALSE(reloaded.draws("last working version"));
  CHECK(!reloaded.app->change_code(endless + "(", CodeChange::typed));
  reloaded.settle();
  CHECK(reloaded.draws("has an error too"));
}

TEST_CASE("design: Verify opens the finding, which stays through edits until the fix passes") {
  Designer designer;
  CHECK(designer.draws("Not verified yet"));
  designer.clicks("check");
  CHECK(designer.design("replay") == "as_found");
  CHECK(designer.seen()["sequence"]["property"] == "charged_at_most_once");
  const std::int64_t charge = line_of(checkout(), "await payments.charge");
  CHECK(designer.marks("fault", charge));

  // The steps do not disappear before the replay, and the mark moves with its line.
  REQUIRE(designer.app->change_code("// a comment\n" + checkout(), CodeChange::typed));
  designer.frames();
  CHECK(designer.draws("Replaying the run"));
  CHECK(designer.seen()["sequence"]["property"] == "charged_at_most_once");
  CHECK(designer.marks("fault", charge + 1));
  designer.settle();
  CHECK(designer.design("replay") == "still_fails");
  CHECK(designer.design("verdict") == "outdated");
  CHECK(designer.marks("fault", charge + 1));

  designer.types(fixed_checkout());
  CHECK(designer.design("replay") == "now_passes");
  CHECK(designer.design("shows") == "steps");
  CHECK(designer.draws("This is only one run"));
  CHECK_FALSE(designer.marks("fault", charge));
  designer.clicks("design:comparison");
  CHECK(designer.draws("Before: fails"));
  designer.clicks("comparison.back");

  designer.clicks("check");
  CHECK(designer.design("shows") == "verdict");
  CHECK(designer.design("verdict") == "current");
  CHECK(designer.draws("Done: proved"));
  CHECK_FALSE(designer.draws("What was tried"));
  designer.clicks("design:details");
  CHECK(designer.draws("What was tried"));
  CHECK_FALSE(designer.draws("Search longer"));
  CHECK(designer.marks("tried", charge));

  designer.types(fixed_checkout() + "// a comment\n");
  CHECK(designer.draws("Not verified: the design has changed"));
  CHECK_FALSE(designer.draws("Done: proved"));
  CHECK_FALSE(designer.marks("tried", charge));
  designer.types(checkout());
  CHECK(designer.design("shows") == "steps");
  CHECK(designer.seen()["sequence"]["property"] == "charged_at_most_once");
}

TEST_CASE("design: a wrong fix still fails, and code that no longer charges does not pass") {
  Designer designer;
  designer.clicks("check");
  designer.types(replaced(checkout(), "payments.charge(order, 50)",
                          "payments.charge(order, 50, { idempotencyKey: ctx.uniqueId() })"));
  CHECK(designer.design("replay") == "still_fails");
  designer.types(replaced(checkout(), "await payments.charge(order, 50)", "true"));
  CHECK(designer.design("replay") == "still_fails");
  CHECK(designer.seen()["sequence"]["property"] == "confirmed_orders_are_charged");
  designer.types(replaced(checkout(), "const paid = await payments.charge(order, 50)",
                          "const paid = true; throw new Failure('closed')"));
  CHECK(designer.design("replay") == "no_longer_applies");
  CHECK(designer.draws("The run no longer applies"));
}

TEST_CASE("design: a variation's run opens like a finding, and does not put the verdict in doubt") {
  Designer designer;
  const std::string one_key =
      replaced(checkout(), "payments.charge(order, 50)",
               "payments.charge(order, 50, { idempotencyKey: 1 }).catch((failure) => {"
               " if (failure.unknown) throw failure; return true; })");
  designer.types(one_key);
  designer.clicks("check");
  CHECK(designer.design("shows") == "verdict");
  CHECK(designer.draws("Not done"));
  designer.clicks("check.open.3");
  CHECK(designer.seen()["sequence"]["property"] == "confirmed_orders_are_charged");
  CHECK(designer.draws("There is a further call"));
  designer.clicks("design:verdict");
  CHECK(designer.draws("Not done"));

  designer.types(replaced(one_key, "Client.with({", "Client.with({ calls: 1,"));
  CHECK(designer.design("replay") == "no_longer_applies");
  designer.clicks("check");
  CHECK(designer.draws("Done: proved"));
}

TEST_CASE("design: a finding marks the service's racing read, and not the client's call") {
  Designer designer;
  const std::string source = R"(import { Client, Database, design } from "netsplit/parts";
export class App {
  async Add(ctx) {
    const { n } = await ctx.parts.db.get("t", 1);
    await ctx.parts.db.update("t", 1, { n: n + 1 });
  }
}
export const scenario = design({ app: App, db: Database.with({ tables: { t: [{ id: 1, n: 0 }] } }),
  user: Client.with({ calls: 2, every: "1ms", call: ({ app }) => app.Add({}) }) });
export const always = {
  counted({ parts: { db, user } }) {
    if (db.row("t", 1).n < user.confirmed.length) return "Lost.";
  },
};
)";
  designer.types(source);
  designer.clicks("check");
  CHECK(designer.marks("fault", line_of(source, "db.get")));
  CHECK_FALSE(designer.marks("fault", line_of(source, "app.Add")));
}

TEST_CASE("design: a finding also marks the racing read of a part that the user has written") {
  Designer designer;
  const std::string source = R"(import { Client, Part, design, requester } from "netsplit/parts";
export class Store extends Part {
  n = 0;
  static connect(link) {
    const request = requester(link);
    return {
      get: () => request("Get", {}),
      put: (n) => request("Put", { n }),
    };
  }
  static signatures = { Get: () => ["n"], Put: ({ n }) => ["n", n] };
  Get() { return this.n; }
  Put(ctx, from, { n }) { this.n = n; }
}
export class App {
  async Add(ctx) {
    const n = await ctx.parts.store.get();
    await ctx.parts.store.put(n + 1);
  }
}
export const scenario = design({ app: App, store: Store,
  user: Client.with({ calls: 2, every: "1ms", call: ({ app }) => app.Add({}) }) });
export const always = {
  counted({ parts: { store, user } }) {
    if (store.n < user.confirmed.length) return "Lost.";
  },
};
)";
  designer.types(source);
  designer.clicks("check");
  CHECK(designer.marks("fault", line_of(source, "get: ()")));
}

TEST_CASE("design: a sampled pass offers a longer search") {
  Designer designer;
  designer.types(R"(import { Client, design } from "netsplit/parts";
export class Clock {
  last = 0;
  async Read(ctx) { this.last = ctx.wallClock(); }
}
export const scenario = design({
  user: [Client.with({ call: ({ clock }) => clock.Read({}) }), 2],
  clock: Clock,
});
export const always = {
  positive({ parts }) { if (parts.clock.last < 0) return "The time is negative."; },
};)");
  designer.clicks("check");
  CHECK(designer.draws("without a proof"));
  CHECK_FALSE(designer.draws("The design has one client"));
  designer.clicks("design:longer");
  designer.clicks("design:details");
  CHECK(designer.draws(" in 4.0 s"));
}

TEST_CASE("design: a typo neither hides nor replaces the finding") {
  Designer designer;
  designer.clicks("check");
  const std::string charge = "const paid = await payments.charge(order, 50);";
  for (const std::string& typo :
       {replaced(checkout(), "const saved", "const savd"),
        replaced(checkout(), "payments.charged", "payments.chargd"),
        replaced(checkout(), charge,
                 "const paid = await payments.charge(order, 50).catch(() => opps);")}) {
    CAPTURE(typo);
    designer.types(typo);
    designer.clicks("check");
    CHECK(designer.design("finding") == "charged_at_most_once");
    designer.types(checkout() + "\n");
    CHECK(designer.design("replay") == "still_fails");
  }
  designer.types(replaced(checkout(), "const saved", "const savd"));
  CHECK(designer.draws("The code has an error"));
  CHECK(designer.seen()["sequence"]["property"] == "charged_at_most_once");
}

TEST_CASE("design: a stray key keeps the result, and another design forgets it") {
  Designer designer;
  designer.clicks("check");
  designer.key(ImGuiKey_X);
  CHECK(designer.design("shows") == "steps");
  designer.types(std::string(script::template_text("stock")));
  CHECK(designer.design("finding").empty());
}

TEST_CASE("design: an outdated pass gives way to a violation that needs no fault") {
  Designer designer;
  designer.types(fixed_checkout());
  designer.clicks("check");
  REQUIRE(designer.design("shows") == "verdict");
  designer.types(
      replaced(fixed_checkout(), "    return paid;", "    await payments.charge(order, 50);"));
  CHECK(designer.design("shows") == "steps");
  CHECK(designer.seen()["sequence"]["property"] == "charged_at_most_once");
}

TEST_CASE("design: a pass is green only with a property, and after every single fault") {
  const Designer designer;
  JobResult result;
  result.kind = JobKind::verify;
  result.standing = PropertyStatus::holds;
  result.outcome = VerifyOutcome::not_tested;
  CHECK(verdict_sign(result, false).ink == palette().orange);
  result.outcome = VerifyOutcome::sampled;
  CHECK(verdict_sign(result, false).ink == palette().green);
  result.outcome = VerifyOutcome::unfinished;
  CHECK(verdict_sign(result, false).ink == palette().orange);
}

TEST_CASE("design: a pass marks the call that never ran, and an error makes it outdated") {
  Designer designer;
  const std::string source =
      replaced(fixed_checkout(), "    return paid;",
               "    if (order < 0) await cache.delete(order);\n    return paid;");
  designer.types(source);
  designer.clicks("check");
  CHECK(designer.marks("not_run", line_of(source, "cache.delete")));
  CHECK(designer.draws("Not exercised: cache.delete"));
  CHECK_FALSE(designer.app->change_code(source + "(", CodeChange::typed));
  designer.clicks("check");
  CHECK(designer.design("verdict") == "outdated");
  CHECK(designer.draws("Not verified: the code has an error"));
  CHECK_FALSE(designer.draws("Done"));
}

TEST_CASE("design: a figure offers its fix only if the fix repairs the reader's code") {
  Designer designer(1000, 720);
  designer.does("embed:figure");
  REQUIRE(designer.app->open_address("#fig-snippet"));
  designer.does("check_set:seconds=5");  // each finding, and the first proof, needs one fault
  const std::string snippet = *designer.app->code();
  const auto verify = [&](const std::string& source) {
    designer.types(source);
    designer.clicks("check");
  };
  const auto reserving = [&](const std::string& refusal) {
    return replaced(snippet, "if (saved) return saved;",
                    "if (saved) return saved;\n"
                    "if (!await redis.set(`!${key}`, 1, { ifAbsent: true })) " +
                        refusal);
  };
  // A crash after the reservation leaves the order unpaid, whatever the shop then responds.
  for (const char* refusal :
       {"return 'pending';", "throw new Failure('busy', { unknown: true });"}) {
    CAPTURE(refusal);
    verify(reserving(refusal));
    CHECK(designer.design("finding") == "orders_are_paid");
    CHECK(designer.draws("The one-line fix does not pass in this version"));
    CHECK_FALSE(designer.draws("Apply the fix"));
  }
  bool has_restarted = false;
  designer.app->workspace().host.restart_figure = [&] { has_restarted = true; };
  designer.clicks("design:restart");
  CHECK(has_restarted);

  verify(replaced(snippet, "{ ttl: ", "{ ifAbsent: true, ttl: "));
  designer.clicks("design:fix");
  CHECK(designer.draws("Done: proved"));
  CHECK(designer.app->code()->find("ifAbsent") != std::string::npos);
}

TEST_CASE("design: an address reopens the finding, also after the edit that makes it pass") {
  Designer designer;
  const std::string own_address = designer.fragment;
  designer.clicks("check");
  const std::string finding_address = designer.fragment;
  designer.types(fixed_checkout());
  const std::string fixed_address = designer.fragment;
  const auto reopen = [&](const std::string& address) {
    designer.does("open:lock-gc-pause");
    REQUIRE(designer.app->open_address(address));
    designer.settle();
    CHECK(designer.design("shows") == "steps");
    CHECK_FALSE(
        is_shrunk_title(request_for(designer.app->workspace(), JobKind::verify).scenario.title));
    return designer.design("finding");
  };
  CHECK(reopen(own_address).empty());
  CHECK(reopen(fixed_address) == "charged_at_most_once");
  CHECK(designer.design("replay") == "now_passes");
  CHECK(reopen(finding_address) == "charged_at_most_once");
  designer.types(fixed_checkout());
  CHECK(designer.design("replay") == "now_passes");
}

TEST_CASE("design: a run that was broken by hand stops at its violation, and becomes the finding") {
  Designer designer;
  designer.clicks("design:run");
  CHECK(designer.seen()["code"]["beside_result"] == false);
  for (const char* command :
       {"seek:310000", "cut:payments,shop", "seek:600000", "heal_all", "speed:50000000", "play"})
    designer.does(command);
  while (designer.seen()["playing"] == true) designer.frames(1, 0.1);
  CHECK(designer.seen()["live"]["at_violation"] == true);
  CHECK(designer.node("payments")["card"] ==
        "charge id=1, amount=50 (wrong); again: charge id=1, amount=50 (wrong)");
  designer.clicks("design:result");
  CHECK(designer.design("finding") == "charged_at_most_once");
  designer.types(fixed_checkout());
  CHECK(designer.design("replay") == "now_passes");
}

TEST_CASE(
    "design: a command for the network shows the lab, and faults without harm can be undone") {
  Designer designer;
  const auto has_cut = [&] {
    const std::vector<Input> schedule = designer.app->workspace().edited().setup.script;
    return std::any_of(schedule.begin(), schedule.end(),
                       [](const Input& entry) { return entry.action == Action::cut; });
  };
  designer.does("cut:shop,cache");
  CHECK(designer.design("shows") == "run");
  designer.clicks("design:result");
  CHECK(designer.seen()["toast"].get<std::string>().starts_with("The scenario in the code"));
  CHECK_FALSE(has_cut());
  designer.does("undo");
  CHECK(designer.design("shows") == "run");
  CHECK(has_cut());
}

TEST_CASE("design: a phone shows the result in one line above the code, and its tabs stay put") {
  Designer designer(390, 844);
  const auto tab_y = [&](std::string_view name) {
    return Harness::named(designer.seen()["controls"], name)["y"].get<double>();
  };
  const double y = tab_y("tab.code");
  designer.clicks("check");
  CHECK(designer.app->code_place().w == 0);
  CHECK(tab_y("tab.code") == y);
  designer.clicks("tab.code");
  designer.types(fixed_checkout());
  CHECK(designer.app->code_place().h > 700);
  CHECK(designer.draws("The run that failed now passes"));
  designer.clicks("design:run");
  const double lab_y = tab_y("tab.check");
  designer.clicks("tab.check");
  CHECK(tab_y("tab.check") == lab_y);
}

TEST_CASE("design: a host without an editor lists the code") {
  Designer designer(1366, 768, false);
  CHECK(designer.app->code_place().w == 0);
  CHECK(designer.draws("const saved = await cache.get(order);"));
}

TEST_CASE("design: a project's files are listed, without an editor and without its bundle") {
  Designer designer;
  const std::string project = checkout() +
                              "\n//# sources:\n//# file: app/route.ts\nconst own: number = 1;"
                              "\n//# project: {}\n//# process: \"bundled\"\n";
  REQUIRE(designer.app->open_file(project, "hook.js"));
  designer.settle();
  CHECK(designer.app->code_place().w == 0);
  for (const char* text : {"app/route.ts", "const own: number = 1;", "read-only"})
    CHECK(designer.draws(text));
  CHECK_FALSE(designer.draws("bundled"));
  for (const DrawnText& drawn : TextReader::read_frame()) CHECK(drawn.text != "Verify");
  CHECK_FALSE(designer.draws("cache.get(order)"));
}

}  // namespace
}  // namespace netsplit::ui::design_screen_test
