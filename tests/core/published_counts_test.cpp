// The explorer against the state counts that others have published for the same specifications:
// distinct states, generated states (initial ones included), and levels. Every count is exact. Each
// model's broken twin is caught, by a shortest way.
//
// Counts: TLC on the modules of github.com/tlaplus/Examples; stateright on its own examples. TLC
// reports 10 levels for EWD840; breadth first there are 9, the initial one included.
#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>
#include <set>
#include <vector>

#include "core/search/explorer/explorer.h"
#include "tests/models/ewd840.h"
#include "tests/models/increment_lock.h"
#include "tests/models/lamport_mutex.h"
#include "tests/models/paxos.h"
#include "tests/models/paxos_commit.h"
#include "tests/models/paxos_register.h"
#include "tests/models/token_ring.h"
#include "tests/models/transaction_commit.h"
#include "tests/models/two_phase.h"

namespace netsplit::test::published_counts_test {

using namespace netsplit::models;
using check::Exploration;

namespace {

template <class M>
Exploration explore(const M& model) {
  return check::Explorer<M>(model).run();
}

template <class M>
void check_counts(const M& model, std::uint64_t distinct, std::uint64_t generated,
                  std::uint32_t depth) {
  const Exploration result = explore(model);
  CHECK(result.distinct == distinct);
  CHECK(result.generated == generated);
  CHECK(result.depth == depth);
  CHECK(result.stop == check::Stop::complete);
  for (const check::Finding& finding : result.findings) {
    CHECK_MESSAGE(finding.standing == PropertyStatus::holds, finding.name);
  }
}

// The property is violated, and no shorter way leads there.
template <class M>
void check_caught(const M& twin, std::uint32_t depth, std::size_t property = 0) {
  const Exploration result = explore(twin);
  REQUIRE(result.findings[property].standing == PropertyStatus::violated);
  CHECK(result.findings[property].depth == depth);
}

// Managers sorted by their state alone, not by all that is known of each: two states that differ by
// a symmetry may keep different representatives.
TwoPhase::State sorted_by_state(const TwoPhase& model, const TwoPhase::State& s) {
  std::vector<int> order(static_cast<std::size_t>(model.n));
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin(), order.end(),
                   [&](int a, int b) { return TwoPhase::manager(s, a) < TwoPhase::manager(s, b); });
  TwoPhase::State t;
  t.sent = static_cast<std::uint16_t>(s.sent & ~0xfffu);
  for (int i = 0; i < model.n; ++i) {
    const int from = order[static_cast<std::size_t>(i)];
    TwoPhase::set_manager(t, i, TwoPhase::manager(s, from));
    t.sent = static_cast<std::uint16_t>(t.sent | (s.sent >> from & 1u) << i);
    t.prepared_seen =
        static_cast<std::uint16_t>(t.prepared_seen | (s.prepared_seen >> from & 1u) << i);
  }
  return t;
}

}  // namespace

TEST_CASE("published counts: atomic commitment") {
  check_counts(TransactionCommit{}, 34, 94, 7);
  check_counts(TwoPhase{8}, 1'745'408, 18'507'778, 26);
  check_counts(PaxosCommit{}, 1'321'761, 16'959'159, 28);
}

TEST_CASE("published counts: Paxos, whole and with symmetry") {
  check_counts(Paxos{2}, 3'921, 23'563, 17);
  check_counts(Paxos{3}, 185'369, 1'361'380, 25);
  check_counts(Paxos{2, true}, 443, 2'697, 17);
}

TEST_CASE("published counts: a register kept by Paxos, with the clients' history") {
  check_counts(PaxosRegister{2}, 16'668, 32'971, 21);
  check_counts(PaxosRegister{3}, 1'194'428, 2'420'477, 28);
}

TEST_CASE("published counts: mutual exclusion, rings and a lock") {
  check_counts(LamportMutex{}, 724'274, 2'729'079, 61);
  check_counts(Ewd840{}, 302, 2'001, 9);
  check_counts(TokenRing{}, 46'656, 248'832, 1);
  check_counts(IncrementLock{2}, 17, 17, 9);
  check_counts(IncrementLock{3}, 61, 61, 13);
  check_counts(IncrementLock{4}, 257, 257, 17);
}

TEST_CASE("published counts: 665 states of a symmetric two-phase commit are not its orbits") {
  // Published for 5 and 7 interchangeable managers. They come out depth first, when a state counts
  // as seen by a representative that is not the same for all of its orbit, and the search goes on
  // from the state itself. The orbits are 314 for 5: see the explorer's own tests.
  const auto depth_first = [](const TwoPhase& model) {
    const auto key = [](const TwoPhase::State& s) {
      return std::uint64_t{s.managers} << 32 | std::uint64_t{s.prepared_seen} << 16 |
             std::uint64_t{s.sent};
    };
    std::uint64_t generated = 0;
    std::set<std::uint64_t> seen;
    std::vector<TwoPhase::State> open;
    const auto visit = [&](const TwoPhase::State& s) {
      ++generated;
      if (seen.insert(key(sorted_by_state(model, s))).second) open.push_back(s);
    };
    model.initial(visit);
    while (!open.empty()) {
      const TwoPhase::State s = open.back();
      open.pop_back();
      model.next(s, visit);
    }
    return std::pair(std::uint64_t{seen.size()}, generated);
  };
  CHECK(depth_first(TwoPhase{5}).first == 665);
  CHECK(depth_first(TwoPhase{7}) == std::pair(std::uint64_t{3'346}, std::uint64_t{28'182}));
}

TEST_CASE("published counts: the models' broken twins are caught") {
  Paxos paxos{2};
  paxos.forgets = true;
  check_caught(paxos, 12);
  PaxosCommit commit;
  commit.hasty = true;
  check_caught(commit, 16);
  PaxosRegister put_and_get;
  put_and_get.forgets = true;
  check_caught(put_and_get, 17);
  LamportMutex mutex;
  mutex.ignores_ties = true;
  check_caught(mutex, 12);
  Ewd840 termination;
  termination.stays_white = true;
  check_caught(termination, 5);
  IncrementLock lock;
  lock.locks = false;
  check_caught(lock, 2, 1);
}

}  // namespace netsplit::test::published_counts_test
