# Tests, by folder. Each test file is one ctest entry, named by its path and labelled with its folder.
#
#   tests/core, protocols, scenarios, script, ui   doctest; all but protocols and ui also in wasm under Node
#   tests/core/compile_fail                        must not compile, or only with a warning, for the reason each gives
#   tests/fuzz                                     one program per file: libFuzzer in preset asan, else a short replay
#   tests/cli, desktop, docs, packaging            *_test.sh, which gets the path of the program it tests
#   tests/maelstrom                                the same, for `netsplit test`, with the node programs beside them
#   tests/parts                                    *_test.mjs: small designs, run by the program that NETSPLIT names
#   tests/challenges                               the same, for the grades of wrong and correct fixes
#   tests/designs                                  the same, for a sample of the mutants of correct designs
#   tests/web                                      *_test.mjs: the page in a real browser (preset web)
#   tests/sources                                  *_test.mjs, which gets the build folder
#   tests/bench                                    netsplit-bench, not a test
#
# The tests in tests/slow.txt also get the label `slow`. Targets quick_tests and slow_tests build what each kind needs.

add_custom_target(quick_tests ALL)
add_custom_target(slow_tests ALL)
set(slow_list ${PROJECT_SOURCE_DIR}/tests/slow.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${slow_list})
file(STRINGS ${slow_list} slow_names REGEX "^[a-z][^ ]*$")
file(STRINGS ${slow_list} slow_phrases REGEX "^[a-z][^ ]* ")

# Sets `tier` to quick or slow for the test.
function(netsplit_tier_of name)
  set(tier quick PARENT_SCOPE)
  foreach(slow IN LISTS slow_names)
    if(name STREQUAL slow OR (slow MATCHES "/$" AND name MATCHES "^${slow}"))
      set(tier slow PARENT_SCOPE)
    endif()
  endforeach()
endfunction()

# netsplit_test(name tier target command...): a ctest entry that needs `target` built ("-" for none).
function(netsplit_test name tier target)
  add_test(NAME ${name} COMMAND ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  string(REGEX MATCH "^[a-z]+" folder ${name})
  set_tests_properties(${name} PROPERTIES LABELS "${folder};${tier}")
  if(NOT target STREQUAL "-")
    add_dependencies(${tier}_tests ${target})
  endif()
endfunction()

# Adds a line to tests.txt, from which `./dev test PATTERN` learns what to build and which ctest entry to run.
function(netsplit_list_test name tier target entry)
  set_property(GLOBAL APPEND_STRING PROPERTY netsplit_test_list "${name} ${tier} ${target} ${entry}\n")
endfunction()

# netsplit_program_test(name target command...): a test that is run as a whole, in the tier that tests/slow.txt says.
function(netsplit_program_test name target)
  netsplit_tier_of(${name})
  netsplit_test(${name} ${tier} ${target} ${ARGN})
  netsplit_list_test(${name} ${tier} ${target} ${name})
endfunction()

# Stands in for tests that cannot run on this machine, so that ctest and `./dev test` report them.
function(netsplit_skipped_test name reason)
  netsplit_program_test(${name} - ${CMAKE_COMMAND} -E echo "SKIPPED: ${reason}")
  set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION SKIPPED)
endfunction()

# Node gets the real file system and a generous stack; natively there is nothing to do.
function(netsplit_runs_in_node target)
  if(EMSCRIPTEN)
    target_link_options(${target} PRIVATE
      -sNODERAWFS=1 -sALLOW_MEMORY_GROWTH=1 -sEXIT_RUNTIME=1 -sENVIRONMENT=node)
  endif()
endfunction()

# netsplit_shell_tests(folder target program launcher...): each tests/FOLDER/*_test.sh gets the program's path.
function(netsplit_shell_tests folder target program)
  file(GLOB scripts CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/${folder}/*_test.sh)
  foreach(script IN LISTS scripts)
    cmake_path(GET script STEM name)
    netsplit_program_test(${folder}/${name} ${target} ${ARGN} bash ${script} ${program})
    set_tests_properties(${folder}/${name} PROPERTIES SKIP_RETURN_CODE 77)
  endforeach()
endfunction()

find_program(NODE NAMES node nodejs NO_CACHE)
if(NODE)
  foreach(name letter_case_test hidden_functions_test)
    netsplit_program_test(sources/${name} - ${NODE} tests/sources/${name}.mjs ${PROJECT_BINARY_DIR})
  endforeach()
else()
  netsplit_skipped_test(sources/all "these tests need Node")
endif()

include(cmake/doctests.cmake)
if(EMSCRIPTEN)
  include(cmake/web_tests.cmake)
else()
  include(cmake/native_tests.cmake)
endif()
include(cmake/bench.cmake)

get_property(test_list GLOBAL PROPERTY netsplit_test_list)
file(WRITE ${PROJECT_BINARY_DIR}/tests.txt "${test_list}")
