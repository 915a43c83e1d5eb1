// Judging recorded files from their bytes to the verdict, as `netsplit judge` does.
#include <benchmark/benchmark.h>

#include <fstream>
#include <string>

#ifdef __GLIBC__
#include <malloc.h>
#endif

#include "core/report/judged_history.h"
#include "tests/bench/processor_time.h"
#include "tests/bench/recorded_file.h"
#include "tests/bench/yardsticks.h"

namespace netsplit::bench {
namespace {

// What the program held at most since `forget_peak`, in MiB; 0 where the system does not say.
double peak_mib() {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with("VmHWM:")) return std::stod(line.substr(6)) / 1024;
  }
  return 0;
}
void forget_peak() {
#ifdef __GLIBC__
  malloc_trim(0);  // the memory that earlier benchmarks have freed would count too
#endif
  std::ofstream("/proc/self/clear_refs") << "5";
}

void measure(benchmark::State& state, const std::string& text) {
  double taken_ms = 0;
  double peak = 0;
  for (auto _ : state) {
    forget_peak();
    const double begun_ms = processor_ms();
    const Result<JudgedHistory> judged = judge_file(text, "file", {});
    taken_ms += processor_ms() - begun_ms;
    peak = peak_mib();
    if (!judged || judged.value().ruling != check::Ruling::linearizable)
      state.SkipWithError("the ruling is wrong");
  }
  state.counters["seconds"] = taken_ms / 1'000 / static_cast<double>(state.iterations());
  state.counters["MiB"] = peak;
}

void registers(benchmark::State& state) {
  measure(state, RecordedFile(static_cast<std::int32_t>(state.range(0)),
                              static_cast<std::int32_t>(state.range(1)))
                     .registers());
}
void repeated(benchmark::State& state) {
  measure(state, RecordedFile(10'000, 50).registers(static_cast<std::uint32_t>(state.range(0))));
}
void lists(benchmark::State& state) {
  measure(state, RecordedFile(static_cast<std::int32_t>(state.range(0)), 20).lists());
}

BENCHMARK(registers)
    ->Name("judge/file")
    ->Args({100'000, 5})
    ->Args({100'000, 50})
    ->Args({1'000'000, 30})
    ->Repetitions(3)
    ->Iterations(1)
    ->Unit(benchmark::kMillisecond);
BENCHMARK(repeated)
    ->Name("judge/repeated")
    ->Arg(100)
    ->Repetitions(3)
    ->Iterations(1)
    ->Unit(benchmark::kMillisecond);
BENCHMARK(lists)
    ->Name("judge/lists")
    ->Arg(100'000)
    ->Repetitions(3)
    ->Iterations(1)
    ->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace netsplit::bench
