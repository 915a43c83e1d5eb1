# The doctest files, built in two ways. For a full run they are compiled in batches into two programs, doctests-quick
# and doctests-slow. `./dev test PATTERN` names the matching files in NETSPLIT_SELECTED_TESTS, and they are compiled one by
# one into doctests-selected, which `ctest -C selected` runs.
set(NETSPLIT_SELECTED_TESTS scenarios/golden_test CACHE STRING "The test files of doctests-selected, such as ui/lab_test")

function(netsplit_test_options target)
  target_link_libraries(${target} PUBLIC netsplit_maelstrom netsplit_core netsplit_doctest netsplit_json netsplit_zlib)
  set_target_properties(${target} PROPERTIES NETSPLIT_EXCEPTIONS ON)
  # An assertion then compiles to one call. An exception in it fails the whole test case.
  target_compile_definitions(${target} PRIVATE DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
  if(NETSPLIT_SANITIZE)
    return()
  elseif(target MATCHES "slow|support" AND NOT EMSCRIPTEN)
    netsplit_runs_seldom(${target})
  else()  # optimising these tests would take longer than running them
    target_compile_options(${target} PRIVATE -O0 -g0)
  endif()
endfunction()

# netsplit_doctest_program(target libraries source...)
function(netsplit_doctest_program target libraries)
  add_executable(${target} EXCLUDE_FROM_ALL ${ARGN})
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/doctests)
  netsplit_test_options(${target})
  target_link_libraries(${target} PRIVATE doctest_main test_support ${libraries})
  # Of several copies of an inline function or a template, the linker keeps the first. These objects come before the
  # tests' own, or the product would run the tests' unoptimised copies and take twice as long.
  foreach(part engine search protocols history formats verdicts)
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:netsplit_${part}>)
  endforeach()
  if(netsplit_ui IN_LIST libraries)
    foreach(part netsplit_picture netsplit_drawing netsplit_ui test_state_parser)
      target_sources(${target} PRIVATE $<TARGET_OBJECTS:${part}>)
    endforeach()
  endif()
  netsplit_runs_in_node(${target})
  if(EMSCRIPTEN)
    target_link_options(${target} PRIVATE -O1)
  endif()
endfunction()

add_library(doctest_main OBJECT tests/main.cpp)
netsplit_test_options(doctest_main)

# A run has the same trace in every build. So the sanitized and wasm builds skip the tests that only examine many runs.
set(folders core scenarios script protocols ui)
set(skipped_files "^$")
set(skipped_cases)
if(NETSPLIT_SANITIZE OR EMSCRIPTEN)
  list(REMOVE_ITEM folders protocols)
  set(skipped_files "^(core/(broken_nodes|timed_model|source_rules|commuting_steps|published_counts|event_queue|history_property)\
|scenarios/(sweep_file|looks|remedies)|script/(small_setups|remedies|library_sweep|generated_protocols|verify_generated)\
|ui/(translated_runs|library_views))_test$")
  set(skipped_cases "*000 seeds*,fuzzer: many runs*,*own run violates*,*searches agree*,*found in any scenario*,*played by its reader*,\
*every lesson stays*,drawing: in every scenario*,window: every scenario*,picture: every scenario*,title: every experiment*,\
text layout: every experiment*,timed reductions: *every experiment*,design reductions: generated*,*three transactions that*,\
design reductions: *duplicate*,explanation: *every experiment*")
endif()
# ./dev test --matrix sets the variable. Without it, the sanitizers skip the tests that mainly search compiled protocols,
# and run only two tests of the window.
if(NETSPLIT_SANITIZE AND NOT "$ENV{NETSPLIT_REPETITIONS}")
  string(APPEND skipped_files "|^(core/(checkpoint|test_verdicts|doomed_states|symmetry|widening|phold)\
|scenarios/(check|compare|fault_injection|fault_model|generators|lesson|library|meters|playgrounds|random_requests|shrink\
|sweep|sweep_driver|undecided_sweep|varied_script)\
|script/(challenge_library|challenge_rules|coverage|experiments|finding_replay|fuzzer|lesson_rules|other_schedules\
|search_control|twins))_test$")
  string(APPEND skipped_cases ",variations: *if and only if*,proof audit: *generated design*")
endif()
if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
  string(APPEND skipped_files "|^script/sandbox_test$")
  if(NOT EMSCRIPTEN)
    netsplit_skipped_test(script/sandbox_test "this test needs Linux")
  endif()
endif()
set(script_libraries netsplit_script_wire netsplit_script netsplit_threads)
if(EMSCRIPTEN)
  list(REMOVE_ITEM folders ui)
else()
  netsplit_sources(desktop_parts ui/desktop)  # these need no window system
  add_library(test_desktop_parts STATIC ${desktop_parts})
  target_link_libraries(test_desktop_parts PUBLIC netsplit_ui netsplit_script netsplit_threads)
  netsplit_test_options(test_desktop_parts)
  set(ui_libraries netsplit_ui netsplit_learn test_desktop_parts)
  # The window's tests spend much of their time in the JSON library, which is not what they test.
  add_library(test_state_parser OBJECT tests/ui/state_parser/state_parser.cpp)
  target_link_libraries(test_state_parser PRIVATE netsplit_flags netsplit_json)
  target_include_directories(test_state_parser PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(test_state_parser PRIVATE -O2 -fno-sanitize=all)
endif()

list(TRANSFORM folders PREPEND tests/)
netsplit_sources(test_sources ${folders})
set(support_sources ${test_sources})
list(FILTER support_sources EXCLUDE REGEX "_test\\.cpp$")
list(REMOVE_ITEM test_sources ${support_sources})
if(NETSPLIT_SANITIZE AND NOT "$ENV{NETSPLIT_REPETITIONS}")
  list(FILTER test_sources EXCLUDE REGEX "/tests/ui/[^/]*$")
  list(APPEND test_sources ${PROJECT_SOURCE_DIR}/tests/ui/random_controls_test.cpp
    ${PROJECT_SOURCE_DIR}/tests/ui/every_menu_test.cpp)
endif()
add_library(test_support STATIC ${support_sources})
netsplit_test_options(test_support)
set_source_files_properties(tests/core/source_rules_test.cpp tests/script/coverage_test.cpp tests/script/released_code_test.cpp
  tests/ui/commands_test.cpp tests/ui/phrases_test.cpp PROPERTIES
  COMPILE_DEFINITIONS NETSPLIT_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# netsplit_doctest(name tier target option...): the same test cases, in the tier's program and in doctests-selected.
function(netsplit_doctest name tier target)
  netsplit_test(${name} ${tier} ${target} ${target} --no-colors=true ${ARGN})
  add_test(NAME ${name}.selected COMMAND doctests-selected --no-colors=true ${ARGN} CONFIGURATIONS selected
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${name} ${name}.selected PROPERTIES FAIL_REGULAR_EXPRESSION "test cases: +0 ")
  netsplit_list_test(${name} ${tier} doctests-selected ${name}.selected)
endfunction()

# Sets `slow_cases` to a doctest filter for the slow test cases of a file; empty if it has none.
function(netsplit_slow_cases_of name source)
  file(READ ${source} text)
  string(REGEX MATCHALL "TEST_CASE[^{]*" titles "${text}")
  string(REGEX REPLACE "\"[ \n]+\"" "" titles "${titles}")  # a title may be split over lines
  set(patterns)
  foreach(line IN LISTS slow_phrases)
    string(REGEX MATCH "^([^ ]+) +\"(.+)\"$" _ "${line}")
    set(phrase "${CMAKE_MATCH_2}")
    string(FIND "${titles}" "${phrase}" at)
    if(at GREATER_EQUAL 0 AND name MATCHES "^${CMAKE_MATCH_1}")
      list(APPEND patterns "*${phrase}*")
    endif()
  endforeach()
  list(JOIN patterns "," patterns)
  set(slow_cases "${patterns}" PARENT_SCOPE)
endfunction()

set(all_libraries ${ui_libraries} ${script_libraries})
set(tiers quick slow)
if(EMSCRIPTEN OR NETSPLIT_SANITIZE)
  set(tiers slow)
endif()
foreach(tier IN LISTS tiers)
  netsplit_doctest_program(doctests-${tier} "${all_libraries}")
  netsplit_large_sources(doctests-${tier} 2)
endforeach()

set(selected_libraries)
set(selected_sources)
foreach(source IN LISTS test_sources)
  file(RELATIVE_PATH path ${PROJECT_SOURCE_DIR}/tests ${source})
  string(REGEX REPLACE "\\.cpp$" "" name ${path})
  file(STRINGS ${source} native_only REGEX "^#ifndef __EMSCRIPTEN__" LIMIT_COUNT 1)
  if(name MATCHES "${skipped_files}" OR (EMSCRIPTEN AND native_only))
    continue()
  endif()
  if(name IN_LIST NETSPLIT_SELECTED_TESTS)
    string(REGEX MATCH "^[a-z]+" folder ${name})
    list(APPEND selected_libraries ${${folder}_libraries})
    list(APPEND selected_sources ${source})
  endif()

  netsplit_tier_of(${name})
  if(NOT tier IN_LIST tiers)  # in wasm, `./dev test` runs scenarios/golden_test alone; the rest compiles too slowly
    set(tier slow)
  endif()
  set(file --source-file=*tests/${path})
  set(excluded ${skipped_cases})
  netsplit_slow_cases_of(${name} ${source})
  if(slow_cases AND tier STREQUAL "quick" AND NOT skipped_cases)
    netsplit_doctest(${name}.slow slow doctests-quick ${file} "--test-case=${slow_cases}")
    set(excluded ${slow_cases})
  endif()
  list(TRANSFORM excluded PREPEND --test-case-exclude=)
  target_sources(doctests-${tier} PRIVATE ${source})
  netsplit_doctest(${name} ${tier} doctests-${tier} ${file} ${excluded})
endforeach()
if(NETSPLIT_SANITIZE AND NOT "$ENV{NETSPLIT_REPETITIONS}")  # preset dev compares more generated designs
  set_tests_properties(script/design_reductions_test PROPERTIES ENVIRONMENT NETSPLIT_DESIGNS=3)
endif()
list(REMOVE_DUPLICATES selected_libraries)
netsplit_doctest_program(doctests-selected "${selected_libraries}" ${selected_sources})
set_target_properties(doctests-selected PROPERTIES UNITY_BUILD OFF)
