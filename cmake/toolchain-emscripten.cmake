# Compiles to WebAssembly, with the Emscripten that find_emscripten.cmake chooses.
include(${CMAKE_CURRENT_LIST_DIR}/find_emscripten.cmake)
if(NOT emscripten_root)
  message(FATAL_ERROR "Emscripten 4 or newer was not found. Run ./dev run, which installs it, or activate an emsdk.")
endif()
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES em_config)
include(${emscripten_root}/cmake/Modules/Platform/Emscripten.cmake)

find_program(NODE NAMES node nodejs REQUIRED NO_CMAKE_FIND_ROOT_PATH NO_CACHE)  # follows a change of PATH
set(CMAKE_CROSSCOMPILING_EMULATOR ${NODE})

find_program(CCACHE ccache)
if(CCACHE)
  # Each clone installs its own copy of the compiler, so ccache must recognise it by its version.
  set_property(GLOBAL PROPERTY RULE_LAUNCH_COMPILE
    "${CMAKE_COMMAND} -E env EM_COMPILER_WRAPPER=${CCACHE} CCACHE_COMPILERCHECK=string:emscripten-${EMSCRIPTEN_VERSION}")
endif()
