# Netsplit: one core, shown by a window (desktop and browser), judged by a command line.
#
# Sources are assigned to targets by folder, so a new file needs no line here. docs/building.md describes the presets.
cmake_minimum_required(VERSION 4.4)
project(netsplit VERSION 0.7.0 LANGUAGES C CXX
  DESCRIPTION "A deterministic laboratory for distributed systems")

option(NETSPLIT_REQUIRE_CLI "Fail when the command line cannot be built" ${PROJECT_IS_TOP_LEVEL})
set(NETSPLIT_WERROR OFF CACHE STRING "Treat warnings in our own code as errors: ON, OFF, or AUTO for the compilers that CI uses")
option(NETSPLIT_FUZZ "Build tests/fuzz with libFuzzer instead of the replay driver (clang only)" OFF)
option(NETSPLIT_PORTABLE "Link zlib, GLFW and the C++ runtime into the programs" OFF)
option(NETSPLIT_SYSTEM_DIALOGS "Give the desktop app the system's file dialogs, which needs the sources of SDL" OFF)
set(NETSPLIT_SANITIZE "" CACHE STRING "Sanitizers for everything, e.g. address,undefined")

set(oldest_gcc 16)
if(CMAKE_CROSSCOMPILING)  # conda-forge has no newer compilers for Windows and arm64
  set(oldest_gcc 15)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS oldest_gcc)
  message(FATAL_ERROR "GCC ${oldest_gcc} or newer is needed, and ${CMAKE_CXX_COMPILER} is version ${CMAKE_CXX_COMPILER_VERSION}. "
    "Put a newer one first on PATH, or name it in CC and CXX, and delete ${CMAKE_BINARY_DIR}.")
endif()
set(CMAKE_C_STANDARD 23)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are no modules, and the scan would preprocess every source twice
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(NETSPLIT_GENERATED ${PROJECT_BINARY_DIR}/generated)
if(PROJECT_IS_TOP_LEVEL)
  include(CTest)
else()  # another project has fetched this one, for protocols of its own
  set(BUILD_TESTING OFF)
endif()

include(cmake/flags.cmake)
include(cmake/batches.cmake)
include(cmake/dependencies.cmake)
include(cmake/embed.cmake)
include(cmake/protocols.cmake)

# Our sources directly in each named folder; with RECURSE also below it.
function(netsplit_sources out)
  cmake_parse_arguments(PARSE_ARGV 1 arg "RECURSE" "" "")
  set(mode GLOB)
  if(arg_RECURSE)
    set(mode GLOB_RECURSE)
  endif()
  list(TRANSFORM arg_UNPARSED_ARGUMENTS PREPEND ${PROJECT_SOURCE_DIR}/)
  list(TRANSFORM arg_UNPARSED_ARGUMENTS APPEND /*.cpp)
  file(${mode} files CONFIGURE_DEPENDS ${arg_UNPARSED_ARGUMENTS})
  list(SORT files)
  set(${out} ${files} PARENT_SCOPE)
endfunction()

# --- The core: no window, no files, no clock. One library, compiled once for each preset. --------------------------
# The page leaves the searches to its Worker, so in wasm the rest is a library of its own, which `./dev run` builds first.
set(window_core netsplit_core)
add_library(netsplit_core STATIC)
if(EMSCRIPTEN)
  set(window_core netsplit_window_core)
  add_library(netsplit_window_core STATIC)
  target_link_libraries(netsplit_core PUBLIC netsplit_window_core)
endif()
target_include_directories(${window_core} PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(${window_core} PUBLIC netsplit_flags PRIVATE netsplit_zlib)

# netsplit_core_part(name library source...): sources of the core that share their optimisation level.
function(netsplit_core_part name library)
  add_library(netsplit_${name} OBJECT ${ARGN})
  target_include_directories(netsplit_${name} PRIVATE ${PROJECT_SOURCE_DIR} ${NETSPLIT_GENERATED})
  target_link_libraries(netsplit_${name} PRIVATE netsplit_flags netsplit_json netsplit_zlib)
  target_sources(${library} PRIVATE $<TARGET_OBJECTS:netsplit_${name}>)
endfunction()

# Moves the files that the window calls from one list of sources to another. If the page's link lacks a symbol, add its file here.
function(netsplit_move_to_window from to)
  set(called "/(check/(call_numbers|check|fault_bounds|visible_data)|fuzz/node_comparison|verify/verify|findings/(model_gate|saved_finding)\
|drivers/(check_search|check_verdict|search_options|sweep_plan)|variations/run_differences\
|report/(compare|explanation_text|judged_history)|jobs/(fields_json|history_job|job_text))\\.cpp$")
  set(moved ${${from}})
  list(FILTER moved INCLUDE REGEX ${called})
  list(FILTER ${from} EXCLUDE REGEX ${called})
  list(APPEND ${to} ${moved})
  return(PROPAGATE ${from} ${to})
endfunction()

netsplit_instantiate_protocols(protocol_sources)
netsplit_sources(engine_sources core/base core/run core/run/faults core/run/trace core/sim core/history/linearizability)
list(APPEND engine_sources core/search/threads/probe.cpp)  # it starts no thread
netsplit_sources(search_sources RECURSE core/sim/activity core/search/explorer core/search/check core/search/sweep core/search/fuzz)
netsplit_sources(history_sources core/history core/history/transactions core/history/workloads)
netsplit_sources(format_sources RECURSE core/explain core/scenario core/library core/programs/recording)
netsplit_sources(verdict_sources RECURSE core/verify core/jobs)
netsplit_sources(report_sources core/report)
list(APPEND verdict_sources ${report_sources})
netsplit_move_to_window(search_sources engine_sources)
netsplit_move_to_window(verdict_sources format_sources)
netsplit_embed_scenarios(embedded_scenarios)

netsplit_core_part(protocols ${window_core} ${protocol_sources})
netsplit_core_part(engine ${window_core} ${engine_sources})
netsplit_core_part(history ${window_core} ${history_sources})
netsplit_core_part(formats ${window_core} ${format_sources} ${embedded_scenarios})
netsplit_core_part(search netsplit_core ${search_sources})
netsplit_core_part(verdicts netsplit_core ${verdict_sources})
foreach(target netsplit_formats netsplit_verdicts)
  netsplit_runs_seldom(${target})
  netsplit_optimise_lightly(${target})
endforeach()
netsplit_large_sources(netsplit_protocols 6)
netsplit_large_sources(netsplit_search 2)
if(NETSPLIT_SANITIZE)  # tests run millions of their steps
  set(optimised engine search)
  if("$ENV{NETSPLIT_REPETITIONS}")  # only the tests of ./dev test --matrix repay the time to optimise these
    list(APPEND optimised history protocols)
  endif()
  foreach(part IN LISTS optimised)
    target_compile_options(netsplit_${part} PRIVATE -O1)
  endforeach()
endif()
if(EMSCRIPTEN)  # every visitor downloads the protocols, and optimising them for speed doubles the build time
  target_compile_options(netsplit_protocols PRIVATE -Oz)
  target_compile_options(netsplit_history PRIVATE -Oz)
endif()
if(NETSPLIT_FUZZ)  # the decoders are fuzzed; protocols are not
  foreach(part engine search history formats verdicts)
    target_compile_options(netsplit_${part} PRIVATE -fsanitize=fuzzer-no-link)
  endforeach()
endif()

# --- The operating system. The page does not link it. -------------------------------------------------------------
if(WIN32)
  add_library(netsplit_platform STATIC core/base/platform/files.cpp core/base/platform/watched_files.cpp core/base/platform/windows.cpp)
  enable_language(RC)
  set(windows_resources ${NETSPLIT_GENERATED}/netsplit.rc)
  configure_file(packaging/windows/netsplit.rc.in ${windows_resources} @ONLY)
  set_source_files_properties(${windows_resources} PROPERTIES OBJECT_DEPENDS
    "${PROJECT_SOURCE_DIR}/packaging/windows/netsplit.manifest;${PROJECT_SOURCE_DIR}/packaging/windows/netsplit.ico")
else()
  add_library(netsplit_platform STATIC core/base/platform/files.cpp core/base/platform/watched_files.cpp core/base/platform/posix.cpp)
endif()
target_link_libraries(netsplit_platform PUBLIC netsplit_core)
netsplit_runs_seldom(netsplit_platform)
if(NOT EMSCRIPTEN)
  find_package(Threads REQUIRED)
  target_link_libraries(netsplit_platform PUBLIC Threads::Threads)
endif()

# --- Threads. WebAssembly can start none, so there the calling thread does all the work. ---------------------------
netsplit_sources(thread_sources core/search/threads)
list(FILTER thread_sources EXCLUDE REGEX "/probe\\.cpp$")
add_library(netsplit_threads STATIC ${thread_sources})
target_link_libraries(netsplit_threads PUBLIC netsplit_platform)

# --- Protocols in JavaScript. In the page the interpreter is a separate program, reached over the wire protocol. ---
# netsplit_script_library(name folder library...)
function(netsplit_script_library name folder)
  netsplit_sources(sources ${folder})
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PUBLIC ${ARGN})
  if(EMSCRIPTEN)
    target_compile_options(${name} PRIVATE -Oz)
  endif()
endfunction()
netsplit_script_library(netsplit_script_base core/script ${window_core})
netsplit_script_library(netsplit_script_engine core/script/engine netsplit_script_base)
netsplit_script_library(netsplit_script_interpreter core/script/interpreter netsplit_script_base)
netsplit_script_library(netsplit_script_wire core/script/wire netsplit_script_base)
netsplit_embed_script_texts(embedded_texts)
target_sources(netsplit_script_base PRIVATE ${embedded_texts})
set_target_properties(netsplit_script_base PROPERTIES UNITY_BUILD OFF)  # each program links only the parts it uses
set_target_properties(netsplit_script_wire PROPERTIES UNITY_BUILD OFF)
target_link_libraries(netsplit_script_engine PRIVATE netsplit_json)
target_link_libraries(netsplit_script_interpreter PRIVATE quickjs netsplit_json)
netsplit_optimise_for_tests(netsplit_script_interpreter)
add_library(netsplit_script INTERFACE)  # the engine with the interpreter in the same program
target_link_libraries(netsplit_script INTERFACE netsplit_script_engine netsplit_script_interpreter netsplit_core)
if(NOT EMSCRIPTEN)
  netsplit_script_library(netsplit_script_sandbox core/script/sandbox
    netsplit_script_wire netsplit_script_engine netsplit_script_interpreter netsplit_platform)
  target_link_libraries(netsplit_script_sandbox PRIVATE netsplit_json)
  target_link_libraries(netsplit_script INTERFACE netsplit_script_sandbox)
endif()

# --- Pictures of a run, for window and command line: no window, no graphics card. --------------------------------
netsplit_sources(picture_sources core/report/picture)
netsplit_embed_fonts(embedded_fonts)
add_library(netsplit_picture STATIC ${picture_sources} ${embedded_fonts})
target_include_directories(netsplit_picture SYSTEM PRIVATE ${imgui_SOURCE})  # imstb_truetype.h
target_link_libraries(netsplit_picture PUBLIC ${window_core} PRIVATE netsplit_zlib)
netsplit_runs_seldom(netsplit_picture)
# A program that draws links one of two typesetters for letters that the built-in fonts lack.
add_library(netsplit_no_typesetter STATIC core/report/picture/typesetter/none.cpp)
target_link_libraries(netsplit_no_typesetter PUBLIC netsplit_picture)
set(typesetter netsplit_no_typesetter)
if(UNIX AND NOT EMSCRIPTEN)
  set(typesetter netsplit_pango)
  add_library(netsplit_pango STATIC core/report/picture/typesetter/pango.cpp)
  target_link_libraries(netsplit_pango PUBLIC netsplit_picture PRIVATE ${CMAKE_DL_LIBS})
endif()

# --- The window: the same sources on the desktop and in the browser. --------------------------------------------
# netsplit_drawing ends with the diagrams, which the command line also draws. netsplit_ui adds the panels and the screens.
netsplit_sources(drawing_sources RECURSE ui/text ui/toolkit ui/analysis ui/workspace ui/diagrams)
netsplit_sources(screen_sources RECURSE ui/editor ui/panels ui/screens)
netsplit_sources(app_sources ui)
netsplit_embed_translations(embedded_translations)
netsplit_embed_json(embedded_rules ${NETSPLIT_RULES_AND_REASONS} netsplit::ui)
add_library(netsplit_drawing STATIC ${drawing_sources} ${embedded_translations})
target_link_libraries(netsplit_drawing PUBLIC netsplit_picture netsplit_script_base imgui PRIVATE netsplit_json)
add_library(netsplit_ui STATIC ${screen_sources} ${app_sources} ${embedded_rules})
target_link_libraries(netsplit_ui PUBLIC netsplit_drawing PRIVATE netsplit_json)
netsplit_large_sources(netsplit_ui 2)  # it is compiled last, and one batch would leave a core idle
# The lessons as static pages. A library of its own, so that the window does not carry it.
netsplit_sources(learn_sources ui/learn)
add_library(netsplit_learn STATIC EXCLUDE_FROM_ALL ${learn_sources})
target_link_libraries(netsplit_learn PUBLIC netsplit_ui)
foreach(target netsplit_drawing netsplit_ui netsplit_learn)
  netsplit_runs_seldom(${target})
  netsplit_optimise_lightly(${target})
endforeach()
if(EMSCRIPTEN)  # this small file visits every triangle of every frame
  set_source_files_properties(ui/toolkit/damage.cpp PROPERTIES COMPILE_OPTIONS -O2)
endif()
if(TARGET imgui_glfw AND TARGET netsplit_cli11)
  include(cmake/desktop.cmake)
endif()

include(cmake/maelstrom.cmake)
if(TARGET netsplit_cli11)
  include(cmake/cli.cmake)
endif()
if(EMSCRIPTEN)
  include(cmake/web.cmake)
endif()
if(EMSCRIPTEN AND TARGET netsplit)
  include(cmake/npm_package.cmake)
endif()

if(BUILD_TESTING)
  include(cmake/tests.cmake)
endif()
if(NETSPLIT_PORTABLE)
  include(cmake/portable_package.cmake)
  return()
endif()
include(cmake/library.cmake)
if(PROJECT_IS_TOP_LEVEL)
  include(cmake/package.cmake)
endif()
