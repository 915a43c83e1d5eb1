# netsplit_add_programs(NAME header...): the command line as NAME and, where there is one, the window as NAME-desktop, with
# the protocols of these headers beside Netsplit's. They are compiled once, by the target NAME-protocols.
# For other projects (docs/protocols-cpp.md): this file is installed, and knows only the targets netsplit::*.
function(netsplit_add_programs program)
  if(NOT ARGN)
    message(FATAL_ERROR "netsplit_add_programs(${program}) names no header: netsplit_add_programs(my-netsplit echo.h)")
  endif()
  if(NOT TARGET netsplit::cli)
    message(FATAL_ERROR "netsplit_add_programs needs Netsplit's command line: a native build, with CLI11 installed.")
  endif()
  get_target_property(taken netsplit::netsplit NETSPLIT_PROTOCOLS)
  set(sources)
  foreach(header IN LISTS ARGN)
    cmake_path(ABSOLUTE_PATH header NORMALIZE)
    cmake_path(GET header STEM name)
    if(NOT EXISTS "${header}")
      message(FATAL_ERROR "There is no file ${header}")
    elseif(NOT name MATCHES "^[a-z][a-z0-9_]*$")
      message(FATAL_ERROR "A protocol is named like its header, in small letters, digits and _: rename ${header}")
    elseif(name IN_LIST taken)
      message(FATAL_ERROR "There is a protocol \"${name}\" already: rename ${header}, its namespace and its name.")
    endif()
    list(APPEND taken ${name})
    set(source "${CMAKE_CURRENT_BINARY_DIR}/${program}-protocols/${name}.cpp")
    file(CONFIGURE OUTPUT "${source}" @ONLY CONTENT [[
#include "@header@"
#include "core/scenario/own_protocol.h"
#include "core/scenario/protocol_entry.h"

static_assert(netsplit::@name@::Protocol::name == "@name@", "a protocol is named like its header");
static const bool added_@name@ =
    netsplit::add_own_protocol(&netsplit::protocol_entry<netsplit::@name@::Protocol>);
]])
    list(APPEND sources "${source}")
  endforeach()
  add_library(${program}-protocols OBJECT ${sources})
  target_link_libraries(${program}-protocols PUBLIC netsplit::netsplit)

  add_executable(${program})
  target_link_libraries(${program} PRIVATE ${program}-protocols netsplit::cli)
  if(TARGET netsplit::desktop)
    find_package(glfw3 3.3 QUIET)
    find_package(OpenGL QUIET)
  endif()
  if(TARGET netsplit::desktop AND TARGET glfw AND TARGET OpenGL::GL)
    add_executable(${program}-desktop)
    target_link_libraries(${program}-desktop PRIVATE ${program}-protocols netsplit::desktop)
  else()
    message(STATUS "${program}-desktop is left out: it needs GLFW 3.3 and OpenGL, here and where Netsplit was built.")
  endif()
endfunction()
