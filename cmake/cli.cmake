# The command line: `netsplit`, natively and as WebAssembly for Node, and on Linux `netsplit-static`.
netsplit_sources(cli_sources cli cli/commands cli/output cli/shared)
set(version_source ${NETSPLIT_GENERATED}/version.cpp)
add_custom_target(netsplit_version
  COMMAND ${CMAKE_COMMAND} -D VERSION=${PROJECT_VERSION} -D OUT=${version_source} -P ${PROJECT_SOURCE_DIR}/cmake/version.cmake
  BYPRODUCTS ${version_source} COMMENT "Reading the commit" VERBATIM)
set_source_files_properties(${version_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # a commit recompiles only this

file(GLOB loader_files CONFIGURE_DEPENDS core/real_code/*.mjs core/real_code/package.json core/real_code/project/*
  core/real_code/comparison/* core/script/parts/comparison.js core/script/parts/generated_values.js
  core/script/parts/outcomes.js core/script/parts/part.js
  core/real_code/test_file/* core/real_code/process/*.*js core/real_code/process/*/*.js core/real_code/servers/*)
set(loader_source ${NETSPLIT_GENERATED}/embedded_loader.cpp)
add_custom_command(OUTPUT ${loader_source}
  COMMAND ${CMAKE_COMMAND} -D KIND=loader -D OUT=${loader_source} -D ROOT=${PROJECT_SOURCE_DIR}/core
    -D "FILES=${loader_files}" -P ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
  DEPENDS ${loader_files} ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake VERBATIM)
set_source_files_properties(${loader_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_executable(netsplit ${cli_sources} ${version_source} ${loader_source} ${windows_resources})
add_dependencies(netsplit netsplit_version)
netsplit_runs_seldom(netsplit)
netsplit_optimise_lightly(netsplit)
set_target_properties(netsplit PROPERTIES NETSPLIT_EXCEPTIONS ON)
set(cli_libraries netsplit_test_command netsplit_drawing netsplit_script netsplit_threads netsplit_cli11 netsplit_json)

if(EMSCRIPTEN)
  target_link_libraries(netsplit PRIVATE netsplit_no_typesetter ${cli_libraries})
  target_compile_options(netsplit PRIVATE -fwasm-exceptions)  # CLI11 needs exceptions and RTTI
  set_target_properties(netsplit PROPERTIES NETSPLIT_RTTI ON)
  # packaging/npm/node_host.mjs starts this module.
  target_link_options(netsplit PRIVATE -fwasm-exceptions -O1 -sENVIRONMENT=node -sNODERAWFS=1 -sEXIT_RUNTIME=1 -sASSERTIONS=0
    -sMODULARIZE=1 -sEXPORTED_RUNTIME_METHODS=FS,ENV -sALLOW_MEMORY_GROWTH=1)
  set_target_properties(netsplit PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/cli)
  return()
endif()
target_link_libraries(netsplit PRIVATE ${typesetter} ${cli_libraries})

# The same objects with the C and C++ runtimes and zlib linked in, so that it runs on any distribution.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT NETSPLIT_SANITIZE)
  add_executable(netsplit-static EXCLUDE_FROM_ALL $<TARGET_OBJECTS:netsplit>)
  add_dependencies(netsplit-static netsplit)
  target_link_libraries(netsplit-static PRIVATE netsplit_no_typesetter ${cli_libraries})
  target_link_options(netsplit-static PRIVATE -static -s)
  set_target_properties(netsplit-static PROPERTIES NETSPLIT_STATIC ON LINKER_LANGUAGE CXX)
endif()
