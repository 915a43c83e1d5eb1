# What the project borrows. Nothing of it is committed.
#
# Natively, libraries come from the system. For the browser, header-only libraries are linked out of the system's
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
if(NOT TARGET netsplit_json)
  message(FATAL_ERROR "nlohmann/json.hpp was not found: install nlohmann-json (Debian: nlohmann-json3-dev).")
endif()
if(BUILD_TESTING AND NOT TARGET netsplit_doctest)
  message(FATAL_ERROR
    "doctest/doctest.h was not found: install doctest (Debian: doctest-dev) or configure with -DBUILD_TESTING=OFF.")
endif()

# --- zlib -------------------------------------------------------------------------------------------------------
add_library(netsplit_zlib INTERFACE)
if(EMSCRIPTEN)
  netsplit_fetch(zlib zlib.h)
  file(GLOB zlib_sources ${zlib_SOURCE}/*.c)
  list(FILTER zlib_sources EXCLUDE REGEX "/gz[a-z]*\\.c$")  # files are not ours to read in a browser
  add_library(zlib STATIC ${zlib_sources})
  target_include_directories(zlib SYSTEM PUBLIC ${zlib_SOURCE})
  netsplit_borrowed(zlib)
  netsplit_runs_seldom(zlib)
  target_compile_definitions(zlib PRIVATE DYNAMIC_CRC_TABLE BUILDFIXED)  # tables are computed, not downloaded
  target_link_libraries(netsplit_zlib INTERFACE zlib)
else()
  find_package(ZLIB REQUIRED)
  target_link_libraries(netsplit_zlib INTERFACE ZLIB::ZLIB)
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
if(EMSCRIPTEN)
  target_compile_options(imgui PRIVATE -fno-rtti)
else()
  find_package(glfw3 3.3 QUIET)
  find_package(OpenGL QUIET)
endif()
if(TARGET glfw AND TARGET OpenGL::GL)
  add_library(imgui_glfw STATIC
    ${imgui_SOURCE}/backends/imgui_impl_glfw.cpp ${imgui_SOURCE}/backends/imgui_impl_opengl3.cpp)
  target_include_directories(imgui_glfw SYSTEM PUBLIC ${imgui_SOURCE}/backends)
  netsplit_borrowed(imgui_glfw)
  target_link_libraries(imgui_glfw PUBLIC imgui glfw OpenGL::GL ${CMAKE_DL_LIBS})
elseif(NOT EMSCRIPTEN)
  message(STATUS "netsplit-desktop is left out: GLFW 3.3 or OpenGL was not found (Debian: libglfw3-dev libgl-dev).")
endif()

# --- QuickJS, which runs protocols that are written as scripts ------------------------------------------------------
# Its main source is compiled within ours, which looks where its interface does not reach. What goes through an array
# without a call counts as steps there, so that one of a billion holes ends at the limit of an endless loop.
netsplit_fetch(quickjs quickjs.h)
set(quickjs_counted ${NETSPLIT_GENERATED}/quickjs/quickjs_counted.c)
file(READ ${quickjs_SOURCE}/quickjs.c text)
function(netsplit_patch_quickjs before after)
  string(REPLACE "${before}" "${after}" patched "${text}")
  if(patched STREQUAL text)
    message(FATAL_ERROR "These sources of QuickJS are not those of ${quickjs_VERSION}: no ${before}")
  endif()
  set(text "${patched}" PARENT_SCOPE)
endfunction()
foreach(function
    "static int JS_TryGetPropertyInt64(JSContext *ctx, JSValueConst obj, int64_t idx, JSValue *pval)|-1"
    "JSValue JS_GetPropertyUint32(JSContext *ctx, JSValueConst this_obj,
                             uint32_t idx)|JS_EXCEPTION"
    "static JSValue JS_GetPropertyInt64(JSContext *ctx, JSValueConst obj, int64_t idx)|JS_EXCEPTION")
  string(REGEX MATCH "^(.*)[|](.*)$" _ "${function}")
  netsplit_patch_quickjs("${CMAKE_MATCH_1}\n{"
    "${CMAKE_MATCH_1}\n{\n    if (js_poll_interrupts(ctx)) return ${CMAKE_MATCH_2};")
endforeach()
# So does what built-in functions and spreading go through; steps that were counted at once are carried over.
netsplit_patch_quickjs(".call = js_call_c_function" ".call = counted_call")
netsplit_patch_quickjs("sp[-2] = JS_NewInt32(ctx, pos);" "sp[-2] = JS_NewInt32(ctx, pos); count_elements(ctx, pos);")
netsplit_patch_quickjs("*plen = atom_count;" "*plen = atom_count; count_elements(ctx, 8 * atom_count);")
netsplit_patch_quickjs("ctx->interrupt_counter = JS_INTERRUPT_COUNTER_INIT;\n    if (rt->interrupt_handler) {"
  "while (ctx->interrupt_counter <= 0) {\n ctx->interrupt_counter += JS_INTERRUPT_COUNTER_INIT;\n if (rt->interrupt_handler)")
netsplit_patch_quickjs("unlikely(sp < rt->stack_limit)" "unlikely(sp < rt->stack_limit || calls_are_too_deep(rt))")
netsplit_patch_quickjs("val = JS_GetProperty(ctx, sp[-1], " "val = field_of(ctx, sp[-1], ")  # for speed
netsplit_patch_quickjs("#elif defined(EMSCRIPTEN)\n    return 0;\n" "")  # memory is counted in wasm too
file(CONFIGURE OUTPUT ${quickjs_counted} CONTENT "${text}" @ONLY)
add_library(quickjs STATIC core/script/quickjs_inside.c
  ${quickjs_SOURCE}/libregexp.c ${quickjs_SOURCE}/libunicode.c ${quickjs_SOURCE}/cutils.c ${quickjs_SOURCE}/dtoa.c)
target_include_directories(quickjs SYSTEM PUBLIC ${quickjs_SOURCE}
  PRIVATE ${PROJECT_SOURCE_DIR} ${NETSPLIT_GENERATED}/quickjs)
target_compile_definitions(quickjs PRIVATE _GNU_SOURCE CONFIG_VERSION="${quickjs_VERSION}"
  $<$<BOOL:${EMSCRIPTEN}>:EMSCRIPTEN>)
target_compile_options(quickjs PRIVATE $<IF:$<CONFIG:Debug>,-O1;-g0,-O3>)
if(EMSCRIPTEN)
  target_compile_options(quickjs PRIVATE -Os -finline-functions)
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
if(NOT EMSCRIPTEN)
  find_package(CLI11 QUIET)
  if(NOT TARGET CLI11::CLI11)
    message(STATUS "The program netsplit is left out: CLI11 was not found (Debian: libcli11-dev).")
  endif()
endif()
