# The npm package: the command line as WebAssembly, the built site, and the launcher in packaging/npm.
netsplit_script_library(netsplit_npm_sandbox packaging/npm netsplit_script_wire netsplit_script)
target_sources(netsplit_npm_sandbox PRIVATE core/script/sandbox/untrusted_interpreter.cpp web/interpreter_calls.cpp)
target_link_libraries(netsplit_npm_sandbox PRIVATE netsplit_json)
set_target_properties(netsplit_npm_sandbox PROPERTIES CXX_EXTENSIONS ON)  # EM_JS needs extensions
target_link_libraries(netsplit PRIVATE netsplit_npm_sandbox)

set(NETSPLIT_NPM_TARBALL ${CMAKE_BINARY_DIR}/packages/netsplit-${PROJECT_VERSION}.tgz)
set(stage ${CMAKE_BINARY_DIR}/npm)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS core/real_code/package.json)
file(READ core/real_code/package.json loader_package)
string(JSON NETSPLIT_LOADER_DEPENDENCIES GET "${loader_package}" dependencies)
configure_file(packaging/npm/package.json.in ${NETSPLIT_GENERATED}/package.json @ONLY)
file(GLOB launcher CONFIGURE_DEPENDS packaging/npm/*.mjs packaging/npm/README.md)
set(files ${launcher} ${NETSPLIT_GENERATED}/package.json ${PROJECT_SOURCE_DIR}/web/serve.mjs ${PROJECT_SOURCE_DIR}/LICENSE
  ${PROJECT_SOURCE_DIR}/packaging/NOTICES.txt)
add_custom_command(OUTPUT ${NETSPLIT_NPM_TARBALL}
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${stage}
  COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/packages
  COMMAND ${CMAKE_COMMAND} -E copy_directory ${NETSPLIT_SITE} ${stage}/site
  COMMAND ${CMAKE_COMMAND} -E copy ${files} $<TARGET_FILE:netsplit> $<TARGET_FILE_DIR:netsplit>/netsplit.wasm ${stage}
  COMMAND ${NPM} pack --loglevel=error --pack-destination ${CMAKE_BINARY_DIR}/packages ${stage}
  DEPENDS ${files} netsplit site ${NETSPLIT_SITE}/service.js ${NETSPLIT_SITE}/learn/index.html ${NETSPLIT_SITE}/docs/pagefind/pagefind.js
  COMMENT "Packing the npm package" VERBATIM)
add_custom_target(npm_package DEPENDS ${NETSPLIT_NPM_TARBALL})
