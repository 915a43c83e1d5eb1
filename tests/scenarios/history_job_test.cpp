// A recorded history as a window gets it: all that it draws, and what an operation could have been
// answered.
#include "core/jobs/history_job.h"

#include <doctest/doctest.h>

#include <string>

#include "core/jobs/job.h"

namespace netsplit::test::history_job_test {

namespace {

const std::string file =
    "{:process 0, :type :invoke, :f :write, :value 1}\n"
    "{:process 0, :type :ok, :f :write, :value 1}\n"
    "{:process :nemesis, :type :info, :f :start-partition, :value nil}\n"
    "{:process 0, :type :invoke, :f :write, :value 2}\n"
    "{:process 1, :type :invoke, :f :read, :value nil}\n"
    "{:process 1, :type :ok, :f :read, :value 2}\n"
    "{:process :nemesis, :type :info, :f :stop-partition, :value nil}\n"
    "{:process 1, :type :invoke, :f :read, :value nil}\n"
    "{:process 1, :type :ok, :f :read, :value 1}\n"
    "{:process 0, :type :info, :f :write, :value 2}\n"
    "{:process 2, :type :invoke, :f :write, :value 5}\n"
    "{:process 2, :type :fail, :f :write, :value 5}\n";

Result<HistoryView> view_of(const HistoryRequest& request) {
  JobHelp help;
  help.now_ms = [] { return std::int64_t{0}; };
  help.tell = [](const std::string&) {};
  return parse_history_view(run_job(write_history_job(request), help));
}

}  // namespace

TEST_CASE("history job: the answer has what a window draws") {
  const Result<HistoryView> made = view_of({"stale.edn", {}, -1, file});
  REQUIRE_MESSAGE(made.ok(), (made.ok() ? "" : made.error()));
  const HistoryView& view = made.value();
  CHECK(view.model == "register");
  CHECK(view.ruling == check::Ruling::not_linearizable);
  CHECK(view.text.english().find("Not linearizable.\n5 operations, checked against") == 0);
  CHECK(view.lanes == std::vector<std::string>{"process 0", "process 1", "process 2"});
  REQUIRE(view.bars.size() == 5);
  CHECK(view.bars[0] == HistoryBar{0, 0, BarLook::ordered, 1, 2, 1, 1, "write 1"});
  CHECK(view.bars[1] == HistoryBar{0, 0, BarLook::unknown, 4, -1, 2, 4, "write 2"});
  CHECK(view.bars[3].look == BarLook::misfit);
  CHECK(view.bars[4].look == BarLook::failed);
  CHECK(view.misfits == std::vector<std::int32_t>{3});
  REQUIRE(view.faults.size() == 1);
  CHECK(view.faults[0].what == "partition");
  CHECK(view.faults[0].from == 3);
  CHECK(view.faults[0].to == 7);
}

TEST_CASE("history job: an operation is asked what it could have found") {
  const Result<HistoryView> first = view_of({"stale.edn", {}, 2, file});
  REQUIRE(first.ok());
  CHECK(first.value().text.english() ==
        "line 5, process 1: read 2. "
        "In a linearizable history, the value at that point would be one of 1, 2, depending on the "
        "order of concurrent operations.");
  const Result<HistoryView> second = view_of({"stale.edn", {}, 3, file, {3}});
  REQUIRE(second.ok());
  CHECK(second.value().text.english().find("could only be 2.") != std::string::npos);
}

TEST_CASE("history job: transactions are bars too, and one of them tells what it is part of") {
  const std::string transactions =
      "{:process 0, :type :invoke, :f :txn, :value [[:append :x 1]]}\n"
      "{:process 0, :type :fail, :f :txn, :value [[:append :x 1]]}\n"
      "{:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}\n"
      "{:process 1, :type :ok, :f :txn, :value [[:r :x [1]]]}\n";
  const Result<HistoryView> made = view_of({"txn.edn", {}, -1, transactions});
  REQUIRE_MESSAGE(made.ok(), (made.ok() ? "" : made.error()));
  const HistoryView& view = made.value();
  CHECK(view.model == "list-append");
  REQUIRE(view.bars.size() == 2);
  CHECK(view.bars[0].look == BarLook::misfit);
  CHECK(view.bars[0].to == 2);
  CHECK(view.bars[1].look == BarLook::misfit);
  CHECK(view.bars[1].label == "txn [[:r :x [1]]]");
  const Result<HistoryView> asked = view_of({"txn.edn", {}, 1, transactions, view.misfits});
  REQUIRE(asked.ok());
  CHECK(
      asked.value().text.english().find(
          "line 3, process 1: txn [[:r :x [1]]].\nThis operation is part of the anomaly \"G1a\"") ==
      0);
  CHECK_FALSE(view_of({"txn.edn", {}, 2, transactions}).ok());
}

TEST_CASE("history job: control characters, and invalid UTF-8 in a name, reach the window") {
  const std::string odd =
      "{:process 0, :type :invoke, :f :read, :value nil}\n"
      "{:process 0, :type :ok, :f :read, :value \"a\x01\"}\n";
  const Result<HistoryView> made = view_of({"\xff\x01.edn", {}, -1, odd});
  REQUIRE_MESSAGE(made.ok(), (made.ok() ? "" : made.error()));
  CHECK(made.value().bars.size() == 1);
  CHECK(view_of({"\xff.txt", {}, -1, "hello"}).error().find(".txt:1: unrecognized") == 3);
  CHECK(parse_history_view(R"({"error":"the Worker failed"})").error() == "the Worker failed");
}

TEST_CASE("history job: what cannot be read is an error, and no answer is too broken") {
  CHECK(view_of({"a.txt", {}, -1, "hello"}).error().find("a.txt:1: unrecognized") == 0);
  const char* const bad_bar =
      R"({"history":{"model":"set","text":"v0:0:","ruling":"linearizable","bars":[1]}})";
  for (const char* broken : {"", "[", "{}", "{\"history\":{}}", bad_bar})
    CHECK_FALSE(parse_history_view(broken).ok());
  CHECK_FALSE(parse_history_view(run_history_job("{\"history_job\":1,")).ok());
}

}  // namespace netsplit::test::history_job_test
