// Which isolation levels does a history of transactions rule out? Judged as Elle does (Kingsbury
// and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB 2020).
//
// Lists that are appended to tell the order of their versions: each is the next one's beginning.
// Registers tell less: nothing comes first, and whoever reads a version and writes another one has
// replaced it. From the orders follows which transaction depends on which; a cycle is an anomaly,
// named after its edges (Adya 1999), and it is its own proof. Others show in single reads.
#pragma once

#include <string>
#include <vector>

#include "core/history/finding.h"
#include "core/history/transactions/transaction_history.h"

namespace netsplit::check {

struct TransactionJudgement {
  std::vector<HistoryFinding> anomalies;  // the worst first
  std::vector<std::string> excluded;      // isolation levels, the weakest first
  std::vector<Phrase> notes;              // what is odd and excludes nothing
  HistoryWarnings warnings;               // whatever the level
  // What the checks had to work with.
  bool has_foreign_read = false;      // a read returned another transaction's write
  bool has_write_order = false;       // the order of two transactions' writes is known
  std::int64_t missed_own_write = 0;  // the line of the first transaction that did; else 0
};

// Errors: a value that is written twice to one key, with its line. `where` names the file.
// Cost: linear in what was read and written, but for histories that are full of cycles.
Result<TransactionJudgement> judge_transactions(const TransactionHistory& history,
                                                const std::string& where);

// Why it means little that the history satisfies `level`. Requires: the level is not excluded.
std::vector<Phrase> reservations_about(const TransactionJudgement& judgement,
                                       const std::string& level);

}  // namespace netsplit::check
