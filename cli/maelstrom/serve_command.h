// `netsplit serve`: lists the results of earlier tests, and opens one.
#pragma once

#include <string>

namespace netsplit::cli {

struct ServeWords {
  std::string run;  // a number of the list, "latest" or a folder; empty to list the runs
  std::string store = "store";
  std::string port, host;  // Maelstrom's options, which have no effect
};

int serve(const ServeWords& words);

}  // namespace netsplit::cli
