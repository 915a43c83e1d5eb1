// Each anomaly of a Kafka-style log, beside a history that differs in one point and is valid.
#include <doctest/doctest.h>

#include <string>

#include "tests/core/history_lines.h"

namespace netsplit::test::log_anomalies_test {
namespace {

std::string txn(const std::string& process, const std::string& ending, const std::string& parts) {
  return edn({process + " invoke txn [[:poll]]", process + " " + ending + " txn [" + parts + "]"});
}
std::string poll(const std::string& process, const std::string& messages) {
  return txn(process, "ok", "[:poll {" + messages + "}]");
}
std::string three_sent() {
  return txn("0", "ok", "[:send 1 [0 7]] [:send 1 [1 8]] [:send 1 [2 9]]");
}
std::string all_polled() { return poll("9", "1 [[0 7] [1 8] [2 9]]"); }

}  // namespace

TEST_CASE("log: messages must be polled, and a position survives a new assignment") {
  const std::string sent = txn("0", "ok", "[:send 1 [0 7]]") + done("1", "assign", "[1]");
  const std::string polled = poll("1", "1 [[0 7]]");
  CHECK(outcome(sent + poll("1", "")) == "invalid: unseen");
  CHECK(outcome(txn("0", "ok", "[:send 1 7]") + poll("1", "")) == "invalid: unseen");
  CHECK(outcome(sent + polled) == "valid");
  CHECK(outcome(sent + polled + done("1", "assign", "[1 2]") + polled) ==
        "invalid: nonmonotonic-poll");
  CHECK(outcome(sent + polled + done("1", "assign", "[2]") + done("1", "assign", "[1]") + polled) ==
        "valid");
  CHECK(outcome(done("1", "assign", "[1]") + done("1", "poll", "[[:poll]]", "[[:poll {}]]")) ==
        "unknown");
}

TEST_CASE("log: a subscriber may be rebalanced between operations, but not inside one") {
  const std::string start = three_sent() + all_polled() + done("1", "subscribe", "[1]");
  CHECK(outcome(start + poll("1", "1 [[0 7]]") + poll("1", "1 [[2 9]]")) == "valid");
  CHECK(outcome(start + poll("1", "1 [[0 7] [2 9]]")) == "invalid: poll-skip");
  CHECK(outcome(start + done("1", "assign", "[1]") + poll("1", "1 [[0 7]]") +
                poll("1", "1 [[2 9]]")) == "invalid: poll-skip");
}

TEST_CASE("log: a client's sends go forward") {
  const std::string polled = poll("9", "1 [[0 7] [1 8]]");
  const std::string later = txn("0", "ok", "[:send 1 [1 8]]");
  CHECK(outcome(later + txn("0", "ok", "[:send 1 [0 7]]") + polled) ==
        "invalid: nonmonotonic-send");
  CHECK(outcome(later + txn("1", "ok", "[:send 1 [0 7]]") + polled) == "valid");
  // The poll gives the offsets that the indeterminate transaction never learnt.
  CHECK(outcome(txn("0", "info", "[:send 1 8] [:send 1 7]") + polled) ==
        "invalid: nonmonotonic-send");
  CHECK(outcome(txn("0", "info", "[:send 1 7] [:send 1 8]") + polled) == "valid");
  CHECK(outcome(txn("0", "info", "[:send 1 8]") + txn("0", "ok", "[:send 1 [0 7]]") + polled) ==
        "valid");
}

TEST_CASE("log: an indeterminate transaction is committed once one of its messages is polled") {
  const std::string unsure = txn("0", "info", "[:send 1 [0 7]] [:send 2 [0 5]]");
  const std::string proof = poll("2", "2 [[0 5]]");
  const std::string same_offset = txn("1", "ok", "[:send 1 [0 8]]") + poll("3", "1 [[0 8]]");
  CHECK(outcome(unsure + same_offset) == "valid");
  CHECK(outcome(unsure + same_offset + proof) == "invalid: inconsistent-offset");
  const std::string next_offset = txn("1", "ok", "[:send 1 [1 8]]") + poll("3", "1 [[1 8]]");
  CHECK(outcome(unsure + next_offset) == "valid");
  CHECK(outcome(unsure + next_offset + proof) == "invalid: lost-write");
}

TEST_CASE("log: an aborted transaction rewinds its polls, which must still be correct") {
  const std::string start = three_sent() + all_polled() + poll("1", "1 [[0 7]]");
  for (const char* ending : {"fail", "info"}) {
    const std::string aborted = start + txn("1", ending, "[:poll {1 [[1 8]]}]");
    CHECK(outcome(aborted + poll("1", "1 [[1 8]]")) == "valid");
    CHECK(outcome(aborted + poll("1", "1 [[2 9]]")) == "invalid: poll-skip");
    CHECK(outcome(start + txn("1", ending, "[:poll {1 [[2 9]]}]")) == "invalid: poll-skip");
    CHECK(outcome(start + txn("2", ending, "[:poll {1 [[5 9]]}]")) == "invalid: duplicate");
  }
}

TEST_CASE("log: only committed messages are polled") {
  CHECK(outcome(txn("0", "fail", "[:send 1 [0 7]]") + poll("1", "1 [[0 7]]")) ==
        "invalid: aborted-read");
  CHECK(outcome(txn("0", "fail", "[:send 1 7]") + txn("0", "ok", "[:send 1 [0 7]]") +
                poll("1", "1 [[0 7]]")) == "valid");
  CHECK(outcome(txn("0", "ok", "[:send 1 [0 7]] [:poll {1 [[0 7]]}]")) ==
        "invalid: precommitted-read");
  CHECK(outcome(poll("1", "1 [[0 7]]")) == "invalid: unexpected");
  CHECK(outcome(poll("1", "1 [[0 7]]") + txn("0", "ok", "[:send 1 [0 7]]")) ==
        "invalid: future-read");
  const std::string both = edn({"0 invoke txn [[:send 1 7]]", "1 invoke txn [[:send 2 8]]",
                                "0 ok txn [[:send 1 [0 7]] [:poll {2 [[0 8]]}]]"});
  CHECK(outcome(both + edn({"1 ok txn [[:send 2 [0 8]] [:poll {1 [[0 7]]}]]"})) == "invalid: G1c");
  CHECK(outcome(both + edn({"1 ok txn [[:send 2 [0 8]]]"}) + poll("2", "1 [[0 7]]")) == "valid");
}

TEST_CASE("log: the sends of two transactions may interleave") {
  CHECK(outcome(txn("0", "ok", "[:send 1 [0 7]] [:send 1 [2 9]]") +
                txn("1", "ok", "[:send 1 [1 8]]") + all_polled()) == "valid");
}

}  // namespace netsplit::test::log_anomalies_test
