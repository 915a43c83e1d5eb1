// Which transaction depends on which, by what was read, by the order of each client's own, and by
// what was over before something else began.
#pragma once

#include "core/history/transactions/dependency_graph.h"
#include "core/history/transactions/transaction_history.h"
#include "core/history/transactions/version_orders.h"

namespace netsplit::check {

// Sealed. Its first nodes are the transactions.
DependencyGraph dependencies_of(const TransactionHistory& history, const WriteTable& writes);

}  // namespace netsplit::check
