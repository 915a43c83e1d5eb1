// The views of every experiment in the library, in its own run and under random faults.
#include <doctest/doctest.h>

#include <algorithm>
#include <cctype>
#include <set>
#include <string>

#include "core/scenario/registry.h"
#include "core/sweep/fault_injection.h"
#include "tests/script/experiments.h"
#include "ui/analysis/run_views.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui::library_views_test {
namespace {

// Calls visit(views) before the first step, then at ever larger intervals, and at the end. Returns
// the run's trace hash.
template <class Visit>
std::uint64_t watch(const Setup& setup, const std::vector<std::string>& chosen, Visit visit) {
  const std::unique_ptr<Session> session = make_session(setup).value();
  Trace trace(session->node_count());
  std::uint64_t next_look = 0;
  do {
    if (session->steps() < next_look) continue;
    visit(session->views(&trace, chosen));
    next_look = session->steps() + 1 + session->steps() / 100;
  } while (session->steps() < 20'000 && session->step(&trace));
  visit(session->views(&trace, chosen));
  return session->trace_hash();
}

void check_sound(const viz::Views& views) {
  for (const viz::DataView& view : views.all)
    REQUIRE_MESSAGE(view.title != "Error in the views", view.note);
}

// A word of three or more letters that is not one of these names.
bool has_english(const std::string& text, const std::set<std::string>& names) {
  const auto in_word = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-'; };
  for (auto at = text.begin(); at != text.end();) {
    const auto end = std::find_if_not(at, text.end(), in_word);
    const std::string word(at, end);
    const bool letters = std::all_of(at, end, [](unsigned char c) { return std::isalpha(c) != 0; });
    if (letters && word.size() > 2 && !names.contains(word)) return true;
    at = std::find_if(end, text.end(), in_word);
  }
  return false;
}

}  // namespace

TEST_CASE("library views: every experiment has views, and they leave its run unchanged") {
  for (const Scenario& scenario : netsplit::test::all_experiments()) {
    INFO(scenario.id);
    std::size_t rows = 0;
    const std::uint64_t watched =
        watch(scenario.setup, scenario.views, [&](const viz::Views& views) {
          check_sound(views);
          for (const viz::DataView& view : views.all) rows += view.rows.size();
        });
    const std::unique_ptr<Session> alone = make_session(scenario.setup).value();
    while (alone->steps() < 20'000 && alone->step(nullptr)) {
    }
    CHECK(watched == alone->trace_hash());
    if (alone->node_count() <= viz::nodes_max) CHECK(rows > 0);
  }
}

TEST_CASE("library views: they survive random faults") {
  for (const Scenario& scenario : netsplit::test::all_experiments()) {
    INFO(scenario.id);
    const std::unique_ptr<Session> session = make_session(scenario.setup).value();
    if (session->node_count() > 100) continue;
    const check::FaultPlan plan = check::plan_faults(*session, check::all_faults);
    for (const std::uint64_t seed : {1, 2})
      watch(check::with_faults(scenario.setup, plan, seed), scenario.views, check_sound);
  }
}

TEST_CASE("library views: their texts are translated into German") {
  const std::string_view german = embedded_german().substr(embedded_german().find("\x1eviews\n"));
  std::set<std::string> lacking;
  set_language(Language::german);
  for (const Scenario& scenario : netsplit::test::all_experiments()) {
    const std::unique_ptr<Session> session = make_session(scenario.setup).value();
    std::set<std::string> names{"min", "EUR", "USD", "Saga"};  // the same in German
    for (std::int32_t i = 0; i < std::min(session->node_count(), 200); ++i)
      names.insert(session->node_name({i}));
    std::set<std::string> texts;
    watch(scenario.setup, scenario.views, [&](viz::Views views) {
      for (const std::string* text : texts_of(views)) texts.insert(*text);
    });
    for (const std::string& text : texts) {
      const bool listed = german.find("\n" + text + "\t") != std::string_view::npos;
      if (!listed && has_english(text, names) && translated_view_text(text) == text)
        lacking.insert(text);
    }
  }
  set_language(Language::english);
  std::string lines;
  for (const std::string& text : lacking) lines += "\n  \"" + text + R"(": "",)";
  CHECK_MESSAGE(lacking.empty(), "ui/text/german/views.json lacks:", lines);
}

}  // namespace netsplit::ui::library_views_test
