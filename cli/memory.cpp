#include "cli/memory.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <new>

#if !defined(_WIN32)
#include <sys/resource.h>
#include <unistd.h>
#endif

#include "cli/common.h"
#include "core/threads/threads.h"

namespace netsplit::cli {
namespace {

#if defined(__SANITIZE_ADDRESS__)
[[maybe_unused]] constexpr bool has_address_sanitizer = true;
#elif defined(__has_feature)
[[maybe_unused]] constexpr bool has_address_sanitizer = __has_feature(address_sanitizer);
#else
[[maybe_unused]] constexpr bool has_address_sanitizer = false;
#endif

char sentence[160] = "netsplit: out of memory; try a smaller run\n";

// Called when nothing is left, so that it takes nothing.
[[noreturn]] void on_no_memory() {
#if defined(_WIN32)
  std::fputs(sentence, stderr);
#else
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, sentence, std::strlen(sentence));
#endif
  std::_Exit(bad_input);
}

// The number in a file that holds nothing else; 0 where there is none.
std::int64_t number_in(const char* path) {
  std::FILE* file = std::fopen(path, "rb");
  if (file == nullptr) return 0;
  long long number = 0;
  if (std::fscanf(file, "%lld", &number) != 1) number = 0;
  std::fclose(file);
  return number;
}

}  // namespace

std::int64_t machine_memory() {
#if defined(_SC_PHYS_PAGES)
  std::int64_t bytes = std::int64_t{::sysconf(_SC_PHYS_PAGES)} * ::sysconf(_SC_PAGESIZE);
  for (const char* limit :
       {"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"}) {
    const std::int64_t own = number_in(limit);
    if (own > 0) bytes = std::min(bytes, own);
  }
  return std::max<std::int64_t>(bytes, 0);
#else
  return 0;
#endif
}

std::int64_t resident_memory() {
  std::FILE* file = std::fopen("/proc/self/status", "rb");
  if (file == nullptr) return 0;
  long long kib = 0;
  char line[256];
  while (std::fgets(line, sizeof line, file) != nullptr &&
         std::sscanf(line, "VmRSS: %lld", &kib) != 1) {
  }
  std::fclose(file);
  return kib << 10;
}

void keep_to_memory(std::int64_t bytes, bool asked_for, [[maybe_unused]] std::int64_t on_top) {
  std::set_new_handler(on_no_memory);
  if (bytes <= 0) return;
  std::snprintf(sentence, sizeof sentence,
                asked_for ? "netsplit: --memory %lldMiB: memory limit exceeded; raise the limit or "
                            "try a smaller run\n"
                          : "netsplit: out of memory (%lldMiB available); try a smaller run\n",
                static_cast<long long>(bytes >> 20));
#if defined(__linux__)
  if (has_address_sanitizer) return;  // it reserves terabytes, which count as data
  // Data alone: of programs and libraries more is mapped than used. So it is of the threads'
  // stacks, which count as data.
  rlimit stack{};
  rlimit limit{};
  if (::getrlimit(RLIMIT_DATA, &limit) != 0 || ::getrlimit(RLIMIT_STACK, &stack) != 0) return;
  const rlim_t stacks = static_cast<rlim_t>(machine_threads()) *
                        (stack.rlim_cur == RLIM_INFINITY ? rlim_t{8} << 20 : stack.rlim_cur);
  limit.rlim_cur = std::min(limit.rlim_cur, static_cast<rlim_t>(bytes + on_top) + stacks);
  ::setrlimit(RLIMIT_DATA, &limit);
#endif
}

}  // namespace netsplit::cli
