#include "cli/interrupt.h"

#include <array>
#include <csignal>
#include <cstdlib>

namespace netsplit::cli {
namespace {

#if defined(_WIN32)
constexpr std::array handled_signals{SIGINT, SIGTERM};
#else
constexpr std::array handled_signals{SIGINT, SIGTERM, SIGHUP};
#endif

volatile std::sig_atomic_t received = 0;

extern "C" void on_told(int signal) {
  received = signal;
  std::signal(signal, SIG_DFL);
}

}  // namespace

Interruptible::Interruptible() {
  for (const int signal : handled_signals) {
    // Under nohup, and in the background of a script, some are not to be heard.
    if (std::signal(signal, on_told) == SIG_IGN) std::signal(signal, SIG_IGN);
  }
}

Interruptible::~Interruptible() {
  for (const int signal : handled_signals) {
    if (std::signal(signal, SIG_DFL) == SIG_IGN) std::signal(signal, SIG_IGN);
  }
}

bool is_interrupted() { return received != 0; }

void end_as_interrupted() {
  std::signal(received, SIG_DFL);
  std::raise(received);
  std::abort();
}

}  // namespace netsplit::cli
