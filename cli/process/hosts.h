// Runs node programs as child processes. cmake/maelstrom.cmake chooses each platform's sources:
// `linux` has virtual time, `posix` has real time, and `unsupported` replaces what is missing.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/programs/maelstrom/node_host.h"

namespace netsplit::process {

struct Program {
  std::string path;  // absolute
  std::vector<std::string> arguments;
  std::string folder;  // the working directory
};

// Errors: why this build cannot start programs.
Status check_processes();
// Errors: why programs cannot run in virtual time here.
Status check_virtual_time();

// Requires: check_processes() succeeded.
std::unique_ptr<maelstrom::NodeHost> real_time_host(const Program& program);
// Requires: check_virtual_time() succeeded, and the calling thread has no other child processes.
// While the host exists, that thread must not start threads or processes of its own.
std::unique_ptr<maelstrom::NodeHost> virtual_time_host(const Program& program);

}  // namespace netsplit::process
