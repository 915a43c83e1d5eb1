// WebAssembly cannot start processes, and the hosts for child processes need POSIX.
#include "cli/process/hosts.h"

namespace netsplit::process {

Status check_processes() {
#if defined(__EMSCRIPTEN__)
  return Error{
      "\"netsplit test\" starts programs, which the npm package cannot do; use the native "
      "netsplit binary"};
#else
  return Error{
      "\"netsplit test\" does not run on Windows; install WSL with \"wsl --install\", and run the "
      "Linux build of netsplit there"};
#endif
}

std::unique_ptr<maelstrom::NodeHost> real_time_host(const Program&) { return nullptr; }

}  // namespace netsplit::process
