# Sets `emscripten_root` to the folder of Emscripten 4 or newer, or to nothing. `cmake -P` prints that folder.
# It looks on PATH, then in $EMSDK, and then where ./dev installs its own (toolchains.sh).
cmake_minimum_required(VERSION 4.4)

function(netsplit_emscripten_root out em_config)
  execute_process(COMMAND ${em_config} EMSCRIPTEN_ROOT OUTPUT_VARIABLE ${out} OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  return(PROPAGATE ${out})
endfunction()

function(netsplit_is_current_emscripten result em_config)
  netsplit_emscripten_root(root ${em_config})
  set(version "")
  if(EXISTS ${root}/emscripten-version.txt)
    file(READ ${root}/emscripten-version.txt version)
    string(REGEX MATCH "[0-9.]+" version "${version}")
  endif()
  if(NOT version VERSION_GREATER_EQUAL 4)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

find_program(em_config em-config
  PATHS $ENV{EMSDK}/upstream/emscripten ${CMAKE_CURRENT_LIST_DIR}/../.cache/toolchains/emscripten
  VALIDATOR netsplit_is_current_emscripten NO_CMAKE_SYSTEM_PATH NO_CMAKE_FIND_ROOT_PATH)
set(emscripten_root "")
if(em_config)
  netsplit_emscripten_root(emscripten_root ${em_config})
endif()
if(CMAKE_SCRIPT_MODE_FILE)
  execute_process(COMMAND ${CMAKE_COMMAND} -E echo "${emscripten_root}")
endif()
