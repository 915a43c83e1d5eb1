// Reads the submissions in a CSV or TSV file, as a form or a learning platform exports it.
#pragma once

#include <string>
#include <vector>

#include "cli/commands/submissions.h"

namespace netsplit::cli {

// Whether a file without the extension of a table is one, as Excel's "Unicode Text" is, rather than
// the message of one student.
bool is_table_text(const std::string& text, const Scenario& reference);

// Names each row that it does not grade on standard error.
// Errors: the table has no column of links, or it is unclear which column holds the solutions.
Result<std::vector<Submission>> submissions_in_table(const std::string& path,
                                                     const std::string& text,
                                                     const Scenario& reference);

}  // namespace netsplit::cli
