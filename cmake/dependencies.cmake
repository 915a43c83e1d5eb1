# What the project borrows. Nothing of it is committed.
#
# Natively, libraries come from the system, unless NETSPLIT_PORTABLE is set. For the browser, header-only libraries are linked out of the system's
# include folder one by one (all of /usr/include would shadow Emscripten's own headers), and the rest is compiled
# from source. Dear ImGui is compiled from source everywhere: see fetch.cmake for where sources come from.
include(cmake/fetch.cmake)

# --- Header-only libraries --------------------------------------------------------------------------------------
# netsplit_header_only(TARGET folder probe): TARGET sees <folder/probe> and nothing else of the system's headers.
function(netsplit_header_only target folder probe)
  find_path(${target}_ROOT ${folder}/${probe} NO_CMAKE_FIND_ROOT_PATH
    PATHS /usr/include /usr/local/include /opt/homebrew/include)
  if(NOT ${target}_ROOT)
    return()
  endif()
  set(links ${CMAKE_BINARY_DIR}/headers/${target})
  file(MAKE_DIRECTORY ${links})
  file(CREATE_LINK ${${target}_ROOT}/${folder} ${links}/${folder} SYMBOLIC)
  add_library(${target} INTERFACE)
  target_include_directories(${target} SYSTEM INTERFACE ${links})
endfunction()

netsplit_header_only(netsplit_json nlohmann json.hpp)
netsplit_header_only(netsplit_doctest doctest doctest.h)
if(TARGET netsplit_doctest AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 22)
  target_compile_options(netsplit_doctest INTERFACE -Wno-c2y-extensions -Wno-cpp)  # doctest 2.4 uses __COUNTER__ and <ciso646>
endif()
if(NOT TARGET netsplit_json)
  message(FATAL_ERROR "nlohmann/json.hpp was not found: install nlohmann-json (Debian: nlohmann-json3-dev).")
endif()
if(BUILD_TESTING AND NOT TARGET netsplit_doctest)
  message(FATAL_ERROR
    "doctest/doctest.h was not found: install doctest (Debian: doctest-dev) or configure with -DBUILD_TESTING=OFF.")
endif()

# --- zlib -------------------------------------------------------------------------------------------------------
add_library(netsplit_zlib INTERFACE)
if(CMAKE_CROSSCOMPILING OR NETSPLIT_PORTABLE)
  netsplit_fetch(zlib zlib.h)
  file(GLOB zlib_sources ${zlib_SOURCE}/*.c)
  list(FILTER zlib_sources EXCLUDE REGEX "/gz[a-z]*\\.c$")  # its functions for files are not used
  add_library(zlib STATIC ${zlib_sources})
  target_include_directories(zlib SYSTEM PUBLIC ${zlib_SOURCE})
  netsplit_borrowed(zlib)
  netsplit_runs_seldom(zlib)
  if(EMSCRIPTEN)  # tables are computed, not downloaded, which is not safe with threads
    target_compile_definitions(zlib PRIVATE DYNAMIC_CRC_TABLE BUILDFIXED)
  endif()
  target_link_libraries(netsplit_zlib INTERFACE zlib)
else()
  find_package(ZLIB REQUIRED)
  # A fully static program needs libz.a, which the linker finds by name.
  target_link_libraries(netsplit_zlib INTERFACE $<IF:$<BOOL:$<TARGET_PROPERTY:NETSPLIT_STATIC>>,z,ZLIB::ZLIB>)
endif()

# --- Dear ImGui: `imgui` knows no window; `imgui_glfw` adds the desktop's, the page has its own (web/page.h) --------
netsplit_fetch(imgui imgui.h)
add_library(imgui STATIC
  ${imgui_SOURCE}/imgui.cpp ${imgui_SOURCE}/imgui_draw.cpp
  ${imgui_SOURCE}/imgui_tables.cpp ${imgui_SOURCE}/imgui_widgets.cpp)
target_include_directories(imgui SYSTEM PUBLIC ${imgui_SOURCE})
target_compile_definitions(imgui PUBLIC
  IMGUI_DISABLE_OBSOLETE_FUNCTIONS IMGUI_DISABLE_DEMO_WINDOWS IMGUI_DISABLE_DEBUG_TOOLS
  IMGUI_DISABLE_DEFAULT_SHELL_FUNCTIONS
  ImDrawIdx=unsigned  # a panel may have more than 65535 vertices, and WebGL cannot offset indices
  $<$<BOOL:${EMSCRIPTEN}>:IMGUI_DISABLE_FILE_FUNCTIONS>)
netsplit_borrowed(imgui)
if(NETSPLIT_SANITIZE)  # its triangles are a third of a frame; what we hand it is still watched
  set_source_files_properties(${imgui_SOURCE}/imgui_draw.cpp PROPERTIES COMPILE_OPTIONS "-O1;-fno-sanitize=undefined")
endif()
netsplit_runs_seldom(imgui)
netsplit_optimise_lightly(imgui)
if(EMSCRIPTEN)
  target_compile_options(imgui PRIVATE -fno-rtti -fno-exceptions)
else()
  include(cmake/desktop_dependencies.cmake)
endif()

# --- QuickJS, which runs protocols that are written as scripts ------------------------------------------------------
# quickjs_snapshot.c includes quickjs_inside.c, which includes a patched copy of the main source. The patch gives the reason for
# each change.
netsplit_fetch(quickjs quickjs.h)
find_program(PATCH patch REQUIRED NO_CMAKE_FIND_ROOT_PATH)
set(quickjs_patch ${PROJECT_SOURCE_DIR}/core/script/interpreter/quickjs.patch)
set(quickjs_patched ${NETSPLIT_GENERATED}/quickjs/quickjs_patched.c)
# QuickJS's own folder must stay off the include path: where case is ignored, its file VERSION hides <version>.
file(GLOB quickjs_headers ${quickjs_SOURCE}/*.h)
file(COPY ${quickjs_headers} DESTINATION ${NETSPLIT_GENERATED}/quickjs)
add_custom_command(OUTPUT ${quickjs_patched}
  COMMAND ${PATCH} -f -s -F 0 -o ${quickjs_patched} -i ${quickjs_patch} ${quickjs_SOURCE}/quickjs.c
  DEPENDS ${quickjs_patch} ${quickjs_SOURCE}/quickjs.c COMMENT "Patching QuickJS ${quickjs_VERSION}" VERBATIM)
set_source_files_properties(${quickjs_patched} PROPERTIES HEADER_FILE_ONLY ON)
add_library(quickjs STATIC core/script/interpreter/quickjs_snapshot.c ${quickjs_patched}
  ${quickjs_SOURCE}/libregexp.c ${quickjs_SOURCE}/libunicode.c ${quickjs_SOURCE}/cutils.c ${quickjs_SOURCE}/dtoa.c)
target_include_directories(quickjs SYSTEM PUBLIC ${NETSPLIT_GENERATED}/quickjs PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_definitions(quickjs PRIVATE _GNU_SOURCE CONFIG_VERSION="${quickjs_VERSION}"
  $<$<BOOL:${EMSCRIPTEN}>:EMSCRIPTEN>)
target_compile_options(quickjs PRIVATE $<IF:$<CONFIG:Debug>,-O1;-g0,-O3>)
netsplit_optimise_for_tests(quickjs)
if(EMSCRIPTEN)
  target_compile_options(quickjs PRIVATE -Os)
endif()
if(NETSPLIT_SANITIZE)  # its numbers overflow as it means them to
  target_compile_options(quickjs PRIVATE -fno-sanitize=undefined)
  # Its heap is watched. With guards round each local, the stack would end before the count of calls does.
  target_compile_options(quickjs PRIVATE "$<IF:$<C_COMPILER_ID:GNU>,--param=asan-stack=0,SHELL:-mllvm -asan-stack=0>")
endif()
# What its header makes its constants of.
target_compile_options(quickjs INTERFACE $<$<CXX_COMPILER_ID:Clang,AppleClang>:-Wno-c99-extensions>)
netsplit_borrowed(quickjs)

# --- The command line's parser ----------------------------------------------------------------------------------
netsplit_header_only(netsplit_cli11 CLI CLI.hpp)
if(NOT TARGET netsplit_cli11 AND NETSPLIT_REQUIRE_CLI)
  message(FATAL_ERROR "CLI/CLI.hpp was not found: install CLI11 (Debian: libcli11-dev, Homebrew: cli11), or configure "
    "with -DNETSPLIT_REQUIRE_CLI=OFF to build without the command line and the desktop app.")
elseif(NOT TARGET netsplit_cli11)
  message(NOTICE "The programs netsplit and netsplit-desktop are left out: CLI11 was not found (Debian: libcli11-dev, Homebrew: cli11).")
endif()
