# The target `packages` of a build with NETSPLIT_PORTABLE: one file for the system that the build is for. Its name has no
# version, so that a link to the latest release can name it.
set(packages ${CMAKE_BINARY_DIR}/packages)
file(MAKE_DIRECTORY ${packages})
if(NOT TARGET netsplit-desktop AND TARGET netsplit-static)
  add_custom_target(packages
    COMMAND ${CMAKE_COMMAND} -E copy $<TARGET_FILE:netsplit-static> ${packages}/netsplit-linux-${CMAKE_SYSTEM_PROCESSOR}
    VERBATIM)
  return()
endif()

set(programs .)
if(WIN32)
  set(name netsplit-windows-${CMAKE_SYSTEM_PROCESSOR})
  set(archive cf ${packages}/${name}.zip --format=zip)
  find_file(MINGW_NOTICES copyright PATHS /usr/share/doc/mingw-w64-common NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH REQUIRED)
  install(FILES ${MINGW_NOTICES} DESTINATION . RENAME NOTICES-MinGW-w64.txt COMPONENT portable)
elseif(APPLE)
  set(name netsplit-macos-${CMAKE_SYSTEM_PROCESSOR})
  set(archive cf ${packages}/${name}.zip --format=zip)
  set(programs Netsplit.app/Contents/MacOS)
  configure_file(packaging/Info.plist.in ${NETSPLIT_GENERATED}/Info.plist @ONLY)
  install(FILES ${NETSPLIT_GENERATED}/Info.plist DESTINATION Netsplit.app/Contents COMPONENT portable)
  # An arm64 Mac starts only signed programs. This signature names no developer.
  set(sign COMMAND codesign --force --deep --sign - ${name}/Netsplit.app)
else()
  set(name netsplit-desktop-linux-${CMAKE_SYSTEM_PROCESSOR})
  set(archive czf ${packages}/${name}.tar.gz --format=gnutar)
  install(FILES packaging/netsplit.desktop DESTINATION . COMPONENT portable)
  install(FILES web/icon.svg DESTINATION . RENAME netsplit.svg COMPONENT portable)
endif()
install(TARGETS netsplit netsplit-desktop RUNTIME DESTINATION ${programs} COMPONENT portable)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")  # conda-forge's compiler adds its own folder to the library search path
  foreach(program netsplit netsplit-desktop)
    install(CODE "file(RPATH_REMOVE FILE \"\${CMAKE_INSTALL_PREFIX}/${program}\")" COMPONENT portable)
  endforeach()
endif()
install(FILES LICENSE DESTINATION . RENAME LICENSE.txt COMPONENT portable)
install(FILES packaging/NOTICES.txt DESTINATION . COMPONENT portable)

set(stage ${CMAKE_BINARY_DIR}/stage)
file(MAKE_DIRECTORY ${stage})
add_custom_target(packages
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${name}
  COMMAND ${CMAKE_COMMAND} --install ${CMAKE_BINARY_DIR} --component portable --strip --prefix ${stage}/${name}
  ${sign}
  COMMAND ${CMAKE_COMMAND} -E tar ${archive} ${name}
  WORKING_DIRECTORY ${stage} VERBATIM)
add_dependencies(packages netsplit netsplit-desktop)
