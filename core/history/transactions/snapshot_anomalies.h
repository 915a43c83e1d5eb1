// Anomalies that are found by comparing what transactions read, without the dependency graph.
#pragma once

#include <optional>

#include "core/history/finding.h"
#include "core/history/transactions/transaction_history.h"
#include "core/history/transactions/version_orders.h"

namespace netsplit::check {

// A transaction saw one write of another and missed a second one. Read atomic isolation forbids
// this (Bailis et al., "Scalable Atomic Visibility with RAMP Transactions", 2014).
std::optional<HistoryFinding> find_fractured_read(const TransactionHistory& history,
                                                  const WriteTable& writes);

// Real time puts each of two versions of a register before the other.
std::optional<HistoryFinding> find_version_conflict(const TransactionHistory& history,
                                                    const WriteTable& writes);

}  // namespace netsplit::check
