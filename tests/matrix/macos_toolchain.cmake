# Cross-compiles for macOS on Apple silicon with Zig, which has Apple's C headers and libc++, but no frameworks.
set(CMAKE_SYSTEM_NAME Darwin)
set(CMAKE_SYSTEM_PROCESSOR arm64)
set(CMAKE_C_COMPILER zig cc -target aarch64-macos)
set(CMAKE_CXX_COMPILER zig c++ -target aarch64-macos)
foreach(language C CXX)
  set(CMAKE_${language}_FLAGS_INIT "-O0 -g0 -fno-sanitize=undefined")  # nothing runs the program
  set(CMAKE_${language}_ARCHIVE_CREATE "zig ar --format=darwin qcs <TARGET> <OBJECTS>")
  set(CMAKE_${language}_ARCHIVE_APPEND "zig ar --format=darwin qs <TARGET> <OBJECTS>")
  set(CMAKE_${language}_ARCHIVE_FINISH "")
endforeach()
set(CMAKE_INSTALL_NAME_TOOL false)  # CMake requires a name, and no shared library is built
set(CMAKE_INSTALL_LIBDIR lib CACHE PATH "")
set(CMAKE_PROJECT_netsplit_INCLUDE ${CMAKE_CURRENT_LIST_DIR}/macos_libraries.cmake)
