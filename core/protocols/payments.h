// Payments in a partition: correct and refused, or served and wrong.
//
// Three branches of a bank keep the same accounts, and any of them may be asked for a payment. When
// the network splits, each way of going on has its price:
//
// - totals: each branch pays if its own copy covers it, and the copies are reconciled later, the
//   later total of an account winning. Nobody is refused; half of a payment is overwritten, and
//   money comes from nothing or goes nowhere.
// - entries: what is exchanged are payments, and merging loses none. All the money is there, and
//   yet two branches may each have spent the same last coin: no merge alone keeps a limit. (Escrow
//   does, by refusing: each branch gets a share beforehand, and spends no more than that.)
// - majority: a payment is an entry in the log of one branch, the primary, and is done when a
//   majority has stored it. Who is out of touch refuses. Never wrong, and not always there.
//
// Source: Gilbert and Lynch, "Brewer's conjecture and the feasibility of consistent, available,
// partition-tolerant web services" (2002); Bailis et al., "Coordination avoidance in database
// systems" (VLDB 2014), for which limits need coordination; escrow, which does it beforehand:
// O'Neil, "The escrow transactional method" (TODS 1986), between replicas Balegas et al. (SRDS
// 2015). Simplified: the primary is always the first branch (elections: raft.h) and sends its whole
// log; a branch is its own client.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/payments/branch.h"
#include "core/protocols/payments/properties.h"
#include "core/protocols/payments/views.h"

namespace netsplit::payments {

struct Protocol {
  using Message = payments::Message;
  using Timer = payments::Timer;
  using Request = payments::Request;
  using Node = std::variant<Branch>;
  using Params = payments::Params;
  static constexpr std::string_view name = "payments";
  static constexpr std::string_view title = "Payments";
  static constexpr std::string_view sentence =
      "Bank branches either accept payments locally and reconcile later, or commit each payment on "
      "a majority.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        choice_parameter<&Params::mode>(
            "mode",
            "How payments are replicated. With totals, branches pay locally and the last written "
            "balance wins. With entries, branches pay locally and merge their payments. With "
            "majority, a majority of branches must store each payment."),
        time_parameter<&Params::exchange_us>(
            "exchange", milliseconds(1), hours(1),
            "Interval at which branches replicate their state to each other."),
        time_parameter<&Params::patience_us>(
            "patience", milliseconds(1), hours(1),
            "Timeout in majority mode. A branch refuses payments if it has not heard from the "
            "primary for this long. The primary refuses payments if it has not heard from a "
            "majority."),
        time_parameter<&Params::give_up_us>("give_up", milliseconds(1), hours(10),
                                            "How long a branch waits for a payment to commit "
                                            "before it reports an unknown outcome."),
        flag_parameter<&Params::save>("save",
                                      "A branch persists each payment before it acknowledges it. "
                                      "If off, a crash loses the branch's payments."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    using enum PropertyKind;
    return {
        {"conserved",
         "Money is conserved: at each branch, the balances always add up to their initial total.",
         always, conserved<Protocol>},
        {"never_overdrawn", "No account balance is ever negative.", always,
         never_overdrawn<Protocol>},
        {"payments_counted",
         "Every branch eventually counts each acknowledged payment exactly once.", finally,
         payments_counted<Protocol>},
        {"converged", "Convergence: all branches eventually show the same balances.", finally,
         converged<Protocol>},
        {"all_answered",
         "Every payment request eventually completes, possibly with an unknown outcome.", finally,
         all_answered<Protocol>},
        {"available", "Availability: every payment succeeds.", budget, all_went_well<Protocol>},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {{"money_wrong", MeterUnit::count,
             "Money created or lost, plus overdrafts, at the branch with the largest error.",
             money_wrong<Protocol>}};
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static std::string describe(const OperationRecord& record, NodeNames) {
    const Operation& pay = record.operation;
    return "pay " + std::to_string(pay.argument) + " from " + std::to_string(pay.key) + " to " +
           std::to_string(pay.expected);
  }
};

}  // namespace netsplit::payments
