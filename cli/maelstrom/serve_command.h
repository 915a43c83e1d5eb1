// `netsplit serve`: lists the results of earlier tests, and opens one.
#pragma once

#include <string>

namespace CLI {
class App;
}

namespace netsplit::cli {

struct ServeWords {
  std::string run;  // a number of the list, "latest" or a folder; empty to list the runs
  std::string store = "store";
  std::string port, host;  // Maelstrom's options, which have no effect
};

void describe_serve(CLI::App& app, ServeWords& words);
int serve(const ServeWords& words);

}  // namespace netsplit::cli
