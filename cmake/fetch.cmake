# netsplit_fetch(NAME probe): sets NAME_SOURCE to a folder that holds NAME's sources (and the file `probe`).
#
# Looked for in this order: a folder the builder names (NETSPLIT_<NAME>_DIR, as a CMake or environment variable);
# the project's cache .cache/deps; the pinned upstream commit by git; Debian's source package.
#
# Both downloads are pinned: git by its commit, and Debian's package by the checksum of its upstream archive. A named folder
# or an old cache can hold anything, so NAME_STAMP checks the version of each library whose private interfaces we use.

set(NETSPLIT_CACHE ${PROJECT_SOURCE_DIR}/.cache/deps CACHE PATH "Where fetched sources are kept")

# NAME_DEBIAN is the suite, the source package and the checksum. Name a stable suite if one has the version, because testing
# moves on. NAME_STAMP is a file of the sources, and a regular expression that one of its lines must match.
set(imgui_VERSION 1.92.2b)
set(imgui_GIT https://github.com/ocornut/imgui.git 45acd5e0e82f4c954432533ae9985ff0e1aad6d5)
set(imgui_DEBIAN forky imgui e7bd201d56b5ee90d24d5dac85e5c12f98bdb95410252a62d27b7f89e4566d48)
set(imgui_STAMP imgui.h "^#define IMGUI_VERSION +\"${imgui_VERSION}\"")

set(zlib_VERSION 1.3.2)
set(zlib_GIT https://github.com/madler/zlib.git da607da739fa6047df13e66a2af6b8bec7c2a498)
set(zlib_DEBIAN forky zlib 7b6903eb019983987b7112eccf90f1703f1c6c0e0cede36564bf611d19ca579d)

set(benchmark_VERSION 1.9.1)
set(benchmark_GIT https://github.com/google/benchmark.git c58e6d0710581e3a08d65c349664128a8d9a2461)
set(benchmark_DEBIAN trixie benchmark 32131c08ee31eeff2c8968d7e874f3cb648034377dfc32a4c377fa8796d84981)

set(quickjs_VERSION 2025.04.26)
set(quickjs_GIT https://github.com/bellard/quickjs.git 19abf1888db5884a5758036ff6e7fa2b340acedc)
set(quickjs_DEBIAN trixie quickjs ec81da5b3249ed648dbc7df4a1654988910e66a118d9b71cb63534216efcfbbe)
set(quickjs_STAMP VERSION "^${quickjs_VERSION}$")  # each dot matches a hyphen

set(glfw_VERSION 3.4)
set(glfw_GIT https://github.com/glfw/glfw.git 7b6aead9fb88b3623e3b3725ebb42670cbe4c579)
set(glfw_DEBIAN trixie glfw3 c038d34200234d071fae9345bc455e4a8f2f544ab60150765d7704e08f3dac01)

set(sdl_VERSION 3.2.10)
set(sdl_GIT https://github.com/libsdl-org/SDL.git 877399b2b2cf21e67554ed9046410f268ce1d1b2)
set(sdl_DEBIAN trixie libsdl3 dede2b1f08d2a7c6c5ec558258de75c846c5e3ea5e5687f8b2f9d896c8467335)

# Leaves `folder` filled on success and absent otherwise. Without a network git gives up at once; on a bad one it
# gives up after a minute.
function(netsplit_fetch_git folder url commit)
  find_package(Git QUIET)
  if(NOT GIT_FOUND)
    return()
  endif()
  file(MAKE_DIRECTORY ${folder}.part)
  set(git ${GIT_EXECUTABLE} -C ${folder}.part -c advice.detachedHead=false)
  foreach(step "init -q" "fetch -q --depth 1 ${url} ${commit}" "checkout -q FETCH_HEAD")
    separate_arguments(step)
    execute_process(COMMAND ${CMAKE_COMMAND} -E env GIT_TERMINAL_PROMPT=0 ${git} ${step}
      RESULT_VARIABLE failed OUTPUT_QUIET ERROR_QUIET TIMEOUT 60)
    if(failed)
      file(REMOVE_RECURSE ${folder}.part)
      return()
    endif()
  endforeach()
  file(RENAME ${folder}.part ${folder})
endfunction()

function(netsplit_fetch_debian folder suite package sha256)
  find_program(APT_GET apt-get)
  if(NOT APT_GET OR NOT EXISTS /etc/debian_version)
    return()
  endif()
  execute_process(
    COMMAND bash ${PROJECT_SOURCE_DIR}/cmake/debian_source.sh ${folder} ${suite} ${package} ${sha256}
    ERROR_VARIABLE error ERROR_STRIP_TRAILING_WHITESPACE)
  set(debian_error "${error}" PARENT_SCOPE)
endfunction()

function(netsplit_refuse_sources name reason)
  string(TOUPPER ${name} upper)
  list(JOIN ${name}_GIT " at commit " upstream)
  message(FATAL_ERROR "Netsplit needs the sources of ${name} ${${name}_VERSION}, but ${reason}\n"
    "Check out ${upstream}, and name its folder with -DNETSPLIT_${upper}_DIR=FOLDER or in that environment variable.")
endfunction()

function(netsplit_check_version name folder file pattern)
  set(stamp "")
  if(EXISTS ${folder}/${file})
    file(STRINGS ${folder}/${file} stamp REGEX "${pattern}")
  endif()
  if(NOT stamp)
    netsplit_refuse_sources(${name} "${folder}/${file} does not name that version. No other version is known to work.")
  endif()
endfunction()

function(netsplit_fetch name probe)
  string(TOUPPER ${name} upper)
  set(NETSPLIT_${upper}_DIR "$ENV{NETSPLIT_${upper}_DIR}" CACHE PATH "A folder with the sources of ${name}")
  if(NOT NETSPLIT_${upper}_DIR)  # an earlier attempt may have cached an empty value
    set(NETSPLIT_${upper}_DIR "$ENV{NETSPLIT_${upper}_DIR}")
  endif()
  set(folder ${NETSPLIT_CACHE}/${name}-${${name}_VERSION})
  if(NETSPLIT_${upper}_DIR)
    set(folder ${NETSPLIT_${upper}_DIR})
  elseif(NOT EXISTS ${folder}/${probe})
    message(NOTICE "Fetching the sources of ${name} ${${name}_VERSION}")
    file(REMOVE_RECURSE ${folder})
    netsplit_fetch_git(${folder} ${${name}_GIT})
    if(NOT EXISTS ${folder}/${probe})
      netsplit_fetch_debian(${folder} ${${name}_DEBIAN})
    endif()
    if(NOT EXISTS ${folder}/${probe})
      netsplit_refuse_sources(${name} "neither git nor Debian could supply them. ${debian_error}")
    endif()
  endif()
  if(NOT EXISTS ${folder}/${probe})
    netsplit_refuse_sources(${name} "${folder} has no ${probe}.")
  elseif(${name}_STAMP)
    netsplit_check_version(${name} ${folder} ${${name}_STAMP})
  endif()
  set(${name}_SOURCE ${folder} PARENT_SCOPE)
endfunction()

# What is compiled from sources that are not ours: without our warnings, and source by source, as its authors do.
function(netsplit_borrowed target)
  target_compile_options(${target} PRIVATE -w)
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
endfunction()

# The same for sources that netsplit_fetch has found, and that have a CMake project of their own.
function(netsplit_borrowed_project name)
  set(CMAKE_UNITY_BUILD OFF)
  set(CMAKE_MESSAGE_LOG_LEVEL WARNING)
  add_subdirectory(${${name}_SOURCE} ${CMAKE_BINARY_DIR}/borrowed/${name} EXCLUDE_FROM_ALL SYSTEM)
endfunction()
