# netsplit-bench, from tests/bench: built by `./dev bench`, and without optimisation by `./dev test --slow`.
netsplit_sources(bench_sources tests/bench)
if(NOT bench_sources)
  return()
endif()
if(EMSCRIPTEN)
  option(NETSPLIT_BENCH "Fetch Google Benchmark's sources and offer netsplit-bench in wasm" OFF)
  if(NOT NETSPLIT_BENCH)
    return()
  endif()
  netsplit_fetch(benchmark include/benchmark/benchmark.h)
  file(GLOB benchmark_sources ${benchmark_SOURCE}/src/*.cc)
  list(FILTER benchmark_sources EXCLUDE REGEX "/benchmark_main\\.cc$")
  add_library(benchmark STATIC EXCLUDE_FROM_ALL ${benchmark_sources})
  target_include_directories(benchmark SYSTEM PUBLIC ${benchmark_SOURCE}/include)
  target_compile_definitions(benchmark PUBLIC BENCHMARK_STATIC_DEFINE
    PRIVATE HAVE_STD_REGEX HAVE_STEADY_CLOCK BENCHMARK_VERSION="${benchmark_VERSION}")
  netsplit_borrowed(benchmark)
  # Its processor's time is the clock's on the wall in wasm; ours, from tests/bench/processor_time.cpp, is not.
  set_source_files_properties(${benchmark_SOURCE}/src/timers.cc PROPERTIES
    COMPILE_DEFINITIONS emscripten_get_now=netsplit_processor_ms)
  add_library(benchmark::benchmark ALIAS benchmark)
else()
  find_package(benchmark QUIET)
  if(NOT benchmark_FOUND)
    message(STATUS "netsplit-bench is left out: Google Benchmark was not found (Debian: libbenchmark-dev).")
    return()
  endif()
endif()
add_executable(netsplit-bench EXCLUDE_FROM_ALL ${bench_sources})
if(CMAKE_BUILD_TYPE STREQUAL "Debug")  # CI checks only that it builds
  target_compile_options(netsplit-bench PRIVATE -O0)
  foreach(source IN LISTS bench_sources)  # the window and the protocols each have a type LinkView
    file(STRINGS ${source} window_headers REGEX "^#include \"(tests/)?ui/")
    if(window_headers)
      set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
  endforeach()
else()  # what is measured is compiled alone
  set_target_properties(netsplit-bench PROPERTIES UNITY_BUILD OFF)
endif()
target_link_libraries(netsplit-bench PRIVATE netsplit_ui netsplit_script netsplit_json benchmark::benchmark)
if(NOT EMSCRIPTEN)
  target_link_libraries(netsplit-bench PRIVATE netsplit_threads)  # what `netsplit check` works with
endif()
netsplit_runs_in_node(netsplit-bench)
if(EMSCRIPTEN)  # what `./dev bench` runs: the program under Node
  list(JOIN CMAKE_CROSSCOMPILING_EMULATOR " " node)
  file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/netsplit-bench.sh
    CONTENT "exec ${node} $<TARGET_FILE:netsplit-bench> \"$@\"\n")
endif()
