# The page in a real browser (tests/web/*_test.mjs, by Node's test runner with playwright-core), and the npm package.

# The driver is installed by the first test run; later runs see that it is there and stay off the network.
set(folder ${PROJECT_SOURCE_DIR}/tests/web)
add_test(NAME web/driver COMMAND ${CMAKE_COMMAND} -D NPM=${NPM} -P ${PROJECT_SOURCE_DIR}/cmake/npm_ci.cmake
  WORKING_DIRECTORY ${folder})
set_tests_properties(web/driver PROPERTIES LABELS web FIXTURES_SETUP web_driver)

file(GLOB scripts CONFIGURE_DEPENDS ${folder}/*_test.mjs)
foreach(script IN LISTS scripts)
  cmake_path(GET script STEM name)
  netsplit_program_test(web/${name} site ${NODE} --test --test-reporter=spec ${script})
  set_tests_properties(web/${name} PROPERTIES WORKING_DIRECTORY ${folder} FIXTURES_REQUIRED web_driver
    ENVIRONMENT NETSPLIT_SITE=${NETSPLIT_SITE})
endforeach()
# The longest ones begin first, so that both processors are busy until the end.
set_tests_properties(web/design_test web/learn_test web/visitors_test PROPERTIES COST 100)

if(TARGET npm_package)
  netsplit_shell_tests(npm npm_package ${NETSPLIT_NPM_TARBALL})
endif()
