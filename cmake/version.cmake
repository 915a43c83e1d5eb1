# A build step (cmake -D VERSION=… -D OUT=… -P): writes the definition of cli/version.h, only when it has changed.
cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH root)
set(commit "$Format:%h$")  # `git archive` fills this in: see .gitattributes in this folder
if(EXISTS ${root}/.git)
  execute_process(COMMAND git -c safe.directory=${root} describe --always --dirty=-modified --exclude=*
    WORKING_DIRECTORY ${root} OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT commit MATCHES "^[0-9a-f]")
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT ${OUT} @ONLY CONTENT [[
#include "cli/version.h"

const char* netsplit::cli::version() { return "@VERSION@ (commit @commit@)"; }
]])
