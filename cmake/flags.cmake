# Compiler flags for our own code, as one interface target. Third-party code does not link it.
#
# A run must be the same byte for byte everywhere, so nothing here may change what a program computes: no
# -ffast-math, no -march=native.

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()
# Debug still runs the simulator's long tests: -O1 keeps them quick. Debug information lengthens the build, so a debugger
# needs -DCMAKE_CXX_FLAGS=-g.
# An optimiser takes three times as long over what a sanitizer makes of a source: then only engine and protocols are
# optimised.
if(NETSPLIT_SANITIZE)
  set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g1")
else()
  set(CMAKE_CXX_FLAGS_DEBUG -O1)
endif()

if(EMSCRIPTEN)  # -O3 makes the download larger and the build longer
  set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
endif()

if(EMSCRIPTEN)
  add_link_options(-sSTACK_SIZE=4MB -Wno-version-check)  # the warning is about the Binaryen of toolchains.sh
endif()

# What runs once for a file, a button or a frame, and not for each step of a run: small where it is downloaded, compiled
# quickly where it is only tested.
function(netsplit_runs_seldom target)
  if(EMSCRIPTEN)
    target_compile_options(${target} PRIVATE -Oz)
  elseif(CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT NETSPLIT_SANITIZE)
    target_compile_options(${target} PRIVATE -Og)
  endif()
endfunction()

# For code that no simulation or search spends its time in. In a native release build, -O3 would mainly lengthen its compilation.
function(netsplit_optimise_lightly target)
  if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT EMSCRIPTEN)
    target_compile_options(${target} PRIVATE -O1)
  endif()
endfunction()

# For the code in which the slow tests spend most of their time: -O2 saves more there than it takes to compile.
function(netsplit_optimise_for_tests target)
  if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT NETSPLIT_SANITIZE AND NOT EMSCRIPTEN)
    target_compile_options(${target} PRIVATE -O2)
  endif()
endfunction()

# GCC spends a tenth of its time collecting garbage. A batch that never does so needs up to 3 GB.
cmake_host_system_information(RESULT machine QUERY TOTAL_PHYSICAL_MEMORY NUMBER_OF_LOGICAL_CORES)
list(JOIN machine " / " division)
math(EXPR megabytes_per_core "${division}")
if(PROJECT_IS_TOP_LEVEL AND megabytes_per_core GREATER 6000)
  add_compile_options($<$<COMPILE_LANG_AND_ID:CXX,GNU>:--param=ggc-min-heapsize=2097152>)
endif()

find_program(CCACHE ccache)
if(CCACHE AND NOT EMSCRIPTEN)  # emcc takes it through EM_COMPILER_WRAPPER: see toolchain-emscripten.cmake
  set(CMAKE_C_COMPILER_LAUNCHER ${CCACHE})
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
endif()

if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT NETSPLIT_SANITIZE)
  find_program(GOLD ld.gold)  # links a test program several times faster than the default linker
  if(GOLD)
    add_link_options(-fuse-ld=gold)
  endif()
elseif(NETSPLIT_SANITIZE)
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=lld NETSPLIT_HAS_LLD)
  add_link_options($<$<BOOL:${NETSPLIT_HAS_LLD}>:-fuse-ld=lld>)
endif()

if(WIN32)
  add_link_options(-Wl,--stack,8388608)  # the main thread runs scripts: see thread_stack_bytes in core/base/platform/platform.h
endif()
if(NETSPLIT_PORTABLE AND WIN32)
  add_link_options(-static)
elseif(NETSPLIT_PORTABLE AND NOT APPLE)
  add_link_options(-static-libstdc++ -static-libgcc)
  set(CMAKE_SKIP_RPATH ON)
elseif(PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_link_options(-static-libstdc++ -static-libgcc)  # the packages also run where the C++ runtime is older than GCC 16's
endif()
if(CMAKE_SYSTEM_PROCESSOR MATCHES "aarch64|arm64")  # a fused multiply-add would round a script's numbers differently
  add_compile_options(-ffp-contract=off)
endif()

# By itself, Clang would take the distribution's libstdc++, which may be older than that of the default compiler.
if(NETSPLIT_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  execute_process(COMMAND c++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE)
  execute_process(COMMAND c++ -print-file-name=libstdc++.so OUTPUT_VARIABLE libstdcxx OUTPUT_STRIP_TRAILING_WHITESPACE)
  file(REAL_PATH "${libstdcxx}" libstdcxx)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  cmake_path(GET libstdcxx PARENT_PATH runtime_folder)
  add_compile_options(--gcc-install-dir=${gcc_folder})
  add_link_options(--gcc-install-dir=${gcc_folder} -L${runtime_folder} LINKER:-rpath,${runtime_folder})
endif()

if(NETSPLIT_SANITIZE)
  # A null pointer is caught when it is used; to check for it, and for alignment, at each use costs a quarter of the time.
  add_compile_options(-fsanitize=${NETSPLIT_SANITIZE} -fno-sanitize=null,alignment,object-size,vptr
    -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_compile_options(-fdebug-prefix-map=${PROJECT_BINARY_DIR}=.)  # ccache can then share objects with line numbers
  add_link_options(-fsanitize=${NETSPLIT_SANITIZE})
endif()

# CI keeps the code free of warnings from GCC 16, Clang 22 and Emscripten 4.0.9, which has Clang 21.
# Another compiler's warnings must not stop a user's build.
if(NETSPLIT_WERROR STREQUAL "AUTO" AND NOT "${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU 16|Clang 22|Clang 21)\\.")
  set(NETSPLIT_WERROR OFF)
endif()

file(RELATIVE_PATH relative_source_dir ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})  # as ccache passes it to the compiler
add_library(netsplit_flags INTERFACE)
target_compile_options(netsplit_flags INTERFACE
  -fmacro-prefix-map=${PROJECT_SOURCE_DIR}/= -fmacro-prefix-map=${relative_source_dir}=  # messages name files as the repository does
  -Wall -Wextra -Wpedantic -Wnon-virtual-dtor -Woverloaded-virtual
  -Wno-invalid-offsetof # every compiler we know gives the offset in any struct without virtual bases
  $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>
  $<$<BOOL:${NETSPLIT_WERROR}>:-Werror>
  # Our code throws nothing, and compiles faster without the code for unwinding. Only CLI11 and doctest need exceptions.
  $<$<NOT:$<BOOL:$<TARGET_PROPERTY:NETSPLIT_EXCEPTIONS>>>:-fno-exceptions>
  $<$<AND:$<BOOL:${EMSCRIPTEN}>,$<NOT:$<BOOL:$<TARGET_PROPERTY:NETSPLIT_RTTI>>>>:-fno-rtti>)
target_compile_definitions(netsplit_flags INTERFACE $<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)
