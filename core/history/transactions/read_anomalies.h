// What single reads show: a transaction that contradicts itself, reads of what failed or was never
// written, of the middle of another transaction, and updates that were lost.
#pragma once

#include <vector>

#include "core/history/finding.h"
#include "core/history/transactions/transaction_history.h"
#include "core/history/transactions/version_orders.h"

namespace netsplit::check {

struct ReadAnomalies {
  std::vector<HistoryFinding> findings;  // one for each name, with its first case
  HistoryWarnings warnings;
  std::int64_t missed_own_write = 0;  // the line of the first transaction that did; else 0
};

ReadAnomalies anomalies_of_reads(const TransactionHistory& history, const WriteTable& writes);

}  // namespace netsplit::check
