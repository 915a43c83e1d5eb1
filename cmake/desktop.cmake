# The desktop app, `netsplit-desktop`.
add_library(netsplit_no_dialogs STATIC ui/desktop/dialogs/none.cpp)
target_link_libraries(netsplit_no_dialogs PUBLIC netsplit_core)
set(dialogs netsplit_no_dialogs)
if(TARGET netsplit_sdl)
  add_library(netsplit_sdl_dialogs STATIC ui/desktop/dialogs/sdl.cpp)
  target_link_libraries(netsplit_sdl_dialogs PUBLIC netsplit_core PRIVATE netsplit_sdl)
  set(dialogs netsplit_sdl_dialogs)
  # SDL 3.2.10 refers to its virtual joystick even when joysticks are turned off, and then does not link.
  target_compile_definitions(SDL3-static PRIVATE SDL_VIRTUAL_JoystickDriver=SDL_DUMMY_JoystickDriver)
endif()

netsplit_sources(desktop_sources ui/desktop ui/desktop/window)
add_executable(netsplit-desktop WIN32 ${desktop_sources} ${windows_resources})
target_link_libraries(netsplit-desktop PRIVATE ${typesetter} ${dialogs} netsplit_ui netsplit_script netsplit_threads
  netsplit_cli11 imgui_glfw)
set_source_files_properties(ui/desktop/window/options.cpp PROPERTIES COMPILE_OPTIONS -fexceptions)  # for CLI11
netsplit_runs_seldom(netsplit-desktop)
netsplit_optimise_lightly(netsplit-desktop)

# ui/desktop/window/icon.cpp includes the page's icon as a string literal.
file(READ web/icon.svg icon)
file(CONFIGURE OUTPUT ${NETSPLIT_GENERATED}/icon/icon_svg.inc CONTENT "R\"svg(@icon@)svg\"" @ONLY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS web/icon.svg)
target_include_directories(netsplit-desktop PRIVATE ${NETSPLIT_GENERATED}/icon)
