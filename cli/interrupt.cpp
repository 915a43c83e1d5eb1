#include "cli/interrupt.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>

namespace netsplit::cli {
namespace {

#if defined(_WIN32)
constexpr std::array handled_signals{SIGINT, SIGTERM};
#else
constexpr std::array handled_signals{SIGINT, SIGTERM, SIGHUP};
#endif

volatile std::sig_atomic_t received = 0;
volatile std::sig_atomic_t is_deferring = 0;

// A signal handler may not allocate, so the paths have fixed places. An empty place is free.
using PathPlace = std::array<char, 4096>;
std::array<PathPlace, 8> temporary_files{};

void remove_temporary_files() {
  for (const PathPlace& path : temporary_files) {
    if (path[0] != 0) std::remove(path.data());
  }
}

extern "C" void on_told(int signal) {
  if (is_deferring != 0 && received == 0) {
    received = signal;
    std::signal(signal, on_told);
    return;
  }
  remove_temporary_files();
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

void handle_signals() {
  for (const int signal : handled_signals) {
    // Under nohup, and in the background of a script, some are not to be heard.
    if (std::signal(signal, on_told) == SIG_IGN) std::signal(signal, SIG_IGN);
  }
}

}  // namespace

Interruptible::Interruptible() {
  is_deferring = 1;
  handle_signals();
}

Interruptible::~Interruptible() { is_deferring = 0; }

bool is_interrupted() { return received != 0; }

void end_as_interrupted() {
  remove_temporary_files();
  std::signal(received, SIG_DFL);
  std::raise(received);
  std::abort();
}

void remove_on_signal(const std::string& path) {
  for (PathPlace& place : temporary_files) {
    if (place[0] != 0 || path.size() >= place.size()) continue;
    // The first character is written last, so that a handler never sees half a path.
    std::copy_n(path.c_str() + 1, path.size(), place.begin() + 1);
    std::atomic_signal_fence(std::memory_order_release);
    place[0] = path[0];
    return handle_signals();
  }
}

void keep_on_signal(const std::string& path) {
  for (PathPlace& place : temporary_files) {
    if (path == place.data()) place[0] = 0;
  }
}

}  // namespace netsplit::cli
