# The page: build/web/site is a complete static site, to be served from any host under any path.
netsplit_sources(web_sources web)

set(NETSPLIT_SITE ${CMAKE_BINARY_DIR}/site)
set(NETSPLIT_SITE_URL "$ENV{NETSPLIT_SITE_URL}" CACHE STRING "The URL at which the site is published, for the images of link previews")
string(REGEX REPLACE "([^/])$" "\\1/" site_url "${NETSPLIT_SITE_URL}")
if(site_url AND NOT site_url MATCHES "^https?://[^\"<> ?#]+$")
  message(FATAL_ERROR "NETSPLIT_SITE_URL is ${NETSPLIT_SITE_URL}; expected a URL such as https://example.org/netsplit/")
endif()
set(page_link_options
  -sFILESYSTEM=0 -sALLOW_MEMORY_GROWTH=1
  -sEXPORTED_RUNTIME_METHODS=ccall
  -sDYNAMIC_EXECUTION=0  # the page's security policy allows no eval
  $<IF:$<CONFIG:Debug>,-sASSERTIONS=2;-sSTACK_OVERFLOW_CHECK=2,-sASSERTIONS=0>)

# wasm-opt makes the programs a tenth smaller and takes most of the linking time. A page served locally can do without.
option(NETSPLIT_WASM_OPT "Run wasm-opt on the page's programs" ON)
# netsplit_wasm_opt(target option...)
function(netsplit_wasm_opt target)
  if(NETSPLIT_WASM_OPT AND NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
    target_link_options(${target} PRIVATE ${ARGN})
  else()
    target_link_options(${target} PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O1>)
  endif()
endfunction()
# Functions that are alike compress better than one large one that has taken them in.
set(compressible -sBINARYEN_EXTRA_PASSES=--one-caller-inline-max-function-size=45,--traps-never-happen)

# The window. It shares the core with the Worker, except for the searches.
# WebGL2 straight from the canvas: web/page.h says why not GLFW.
add_executable(netsplit-web ${web_sources} ${imgui_SOURCE}/backends/imgui_impl_opengl3.cpp)
set_source_files_properties(${imgui_SOURCE}/backends/imgui_impl_opengl3.cpp PROPERTIES
  COMPILE_OPTIONS "-Oz;-w;-include;${PROJECT_SOURCE_DIR}/web/owned_context.h"
  OBJECT_DEPENDS ${PROJECT_SOURCE_DIR}/web/owned_context.h)
set_target_properties(netsplit-web PROPERTIES
  OUTPUT_NAME netsplit RUNTIME_OUTPUT_DIRECTORY ${NETSPLIT_SITE} CXX_EXTENSIONS ON)  # EM_JS needs extensions
target_include_directories(netsplit-web SYSTEM PRIVATE ${imgui_SOURCE}/backends)
set(remote_scripts netsplit_script_engine netsplit_script_wire)
target_link_libraries(netsplit-web PRIVATE netsplit_ui ${remote_scripts})
target_compile_options(netsplit-web PRIVATE -Oz)
target_link_options(netsplit-web PRIVATE ${page_link_options} -sENVIRONMENT=web
  -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2)
netsplit_wasm_opt(netsplit-web -Os ${compressible})
if(NOT NETSPLIT_WASM_OPT AND NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
  # conda-forge's Emscripten brings only the C library with assertions. The first page need not wait for another one.
  target_link_options(netsplit-web PRIVATE -sASSERTIONS=1)
endif()
target_link_options(netsplit-web PRIVATE -sMALLOC=emmalloc -sJS_MATH=1)  # the browser's mathematics: only drawing has floating point

# What works on long jobs, in a Worker: no window, loaded when the first job begins. It has its own scenarios, for links
# and commands that name one.
add_executable(netsplit-worker web/worker/worker_main.cpp web/interpreter_channel.cpp web/interpreter_calls.cpp)
set_target_properties(netsplit-worker PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${NETSPLIT_SITE} CXX_EXTENSIONS ON)
target_link_libraries(netsplit-worker PRIVATE ${remote_scripts} netsplit_core)
target_link_options(netsplit-worker PRIVATE ${page_link_options} -sENVIRONMENT=worker)
netsplit_wasm_opt(netsplit-worker -O2)

# The interpreter of scripts, loaded with the first one: a program without Emscripten's JavaScript.
add_executable(netsplit-interpreter web/interpreter/interpreter_main.cpp)
set_target_properties(netsplit-interpreter PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${NETSPLIT_SITE} SUFFIX .wasm CXX_EXTENSIONS ON)
target_link_libraries(netsplit-interpreter PRIVATE netsplit_script_wire netsplit_script_interpreter)
target_link_options(netsplit-interpreter PRIVATE --no-entry -sSTANDALONE_WASM=1 -sERROR_ON_UNDEFINED_SYMBOLS=0
  -sWARN_ON_UNDEFINED_SYMBOLS=0 -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=512MB)
netsplit_wasm_opt(netsplit-interpreter -Os ${compressible})

# The editor of scripts, loaded when it is opened: CodeMirror from npm and our part, in one file.
find_program(NPM npm REQUIRED NO_CMAKE_FIND_ROOT_PATH)
file(GLOB editor_files CONFIGURE_DEPENDS web/editor/*.* core/protocols/*.js scenarios/11-designs/*.js
  core/script/starter.js core/script/*.d.ts)
add_custom_command(OUTPUT ${NETSPLIT_SITE}/editor.js
  COMMAND ${CMAKE_COMMAND} -D NPM=${NPM} -P ${PROJECT_SOURCE_DIR}/cmake/npm_ci.cmake
  COMMAND ${NODE} bundle.mjs ${NETSPLIT_SITE}/editor.js
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/web/editor DEPENDS ${editor_files} VERBATIM)

# Everything else the site consists of is copied as it is. Whoever hosts the page passes on the licences with it.
file(GLOB site_files CONFIGURE_DEPENDS web/*.js web/worker/*.js web/interpreter/*.js
  web/*.css web/*.svg web/*.png web/*.ico web/*.webmanifest web/*.txt)
set(copied)
foreach(file LICENSE packaging/NOTICES.txt ${site_files})
  cmake_path(ABSOLUTE_PATH file BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
  cmake_path(GET file FILENAME name)
  if(name STREQUAL "LICENSE")
    set(name LICENSE.txt)  # hosts show it instead of offering it for download
  endif()
  add_custom_command(OUTPUT ${NETSPLIT_SITE}/${name}
    COMMAND ${CMAKE_COMMAND} -E copy ${file} ${NETSPLIT_SITE}/${name} DEPENDS ${file} VERBATIM)
  list(APPEND copied ${NETSPLIT_SITE}/${name})
endforeach()
netsplit_write_scenarios(page_scenarios ${NETSPLIT_SITE}/scenarios.txt)
netsplit_write_scenarios(page_scripted ${NETSPLIT_SITE}/scripted.txt)
netsplit_write_translations(page_translations ${NETSPLIT_SITE}/german.txt)
list(APPEND copied ${NETSPLIT_SITE}/scenarios.txt ${NETSPLIT_SITE}/scripted.txt ${NETSPLIT_SITE}/german.txt)
# shell.html becomes index.html, and service.js.in service.js, once everything they name is there.
set(write_index ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D SITE=${NETSPLIT_SITE} -D URL=${site_url})
set(index_script -P ${PROJECT_SOURCE_DIR}/web/index.cmake)
add_custom_command(OUTPUT ${NETSPLIT_SITE}/service.js BYPRODUCTS ${NETSPLIT_SITE}/index.html
  COMMAND ${write_index} ${index_script}
  DEPENDS shell.html web/index.cmake web/service.js.in web/german.json netsplit-web netsplit-worker netsplit-interpreter
    ${copied} ${NETSPLIT_SITE}/editor.js VERBATIM)
# `./dev run` serves the page after first_screen, and then builds scripts, app and site (web/dev_server.mjs).
add_custom_target(copied_files DEPENDS ${copied})
add_custom_target(first_screen COMMAND ${write_index} -D UNFINISHED=ON ${index_script} VERBATIM)
add_dependencies(first_screen copied_files netsplit-web)
add_custom_target(editor DEPENDS ${NETSPLIT_SITE}/editor.js)
add_custom_target(scripts)
add_dependencies(scripts editor netsplit-interpreter)
add_custom_target(app DEPENDS ${NETSPLIT_SITE}/service.js)
add_dependencies(app copied_files editor)
# The lessons as static pages and the still pictures, written by another program under Node. Linking with -O1 skips wasm-opt.
add_executable(netsplit-learn-pages web/tool/learn_main.cpp)
target_link_libraries(netsplit-learn-pages PRIVATE netsplit_learn netsplit_script)
target_link_options(netsplit-learn-pages PRIVATE -O1 -sENVIRONMENT=node -sNODERAWFS=1 -sEXIT_RUNTIME=1 -sASSERTIONS=0
  -sALLOW_MEMORY_GROWTH=1)
add_custom_command(OUTPUT ${NETSPLIT_SITE}/learn/index.html
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${NETSPLIT_SITE}/learn ${NETSPLIT_SITE}/stills
  COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} --require ${PROJECT_SOURCE_DIR}/web/tool/forbid_clock.cjs
    $<TARGET_FILE:netsplit-learn-pages> ${NETSPLIT_SITE} ${site_url}
  COMMAND ${CMAKE_COMMAND} -E copy ${PROJECT_SOURCE_DIR}/ui/learn/learn.css ${PROJECT_SOURCE_DIR}/ui/learn/search.js
    ${NETSPLIT_SITE}/learn
  DEPENDS netsplit-learn-pages web/tool/forbid_clock.cjs ui/learn/learn.css ui/learn/search.js
  COMMENT "Writing the lessons as static pages" VERBATIM)
# The manual and the essay. The manual's pages link to the interfaces of scripts, which it includes as text.
file(GLOB_RECURSE manual_files CONFIGURE_DEPENDS docs/*.* web/manual/assets/*.* web/manual/templates/*.* core/script/*.d.ts)
add_custom_command(OUTPUT ${NETSPLIT_SITE}/docs/pagefind/pagefind.js
  COMMAND ${CMAKE_COMMAND} -D NPM=${NPM} -P ${PROJECT_SOURCE_DIR}/cmake/npm_ci.cmake
  COMMAND ${NODE} build.mjs ${NETSPLIT_SITE} ${site_url}
  DEPENDS ${manual_files} CONTRIBUTING.md web/manual/build.mjs web/manual/pages.mjs web/manual/package-lock.json
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/web/manual COMMENT "Writing the manual" VERBATIM)
add_custom_target(manual DEPENDS ${NETSPLIT_SITE}/docs/pagefind/pagefind.js)
add_custom_target(site ALL DEPENDS ${NETSPLIT_SITE}/learn/index.html)
add_dependencies(site app manual)
