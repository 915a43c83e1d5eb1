# The desktop app, `netsplit-desktop`.
add_library(netsplit_no_dialogs STATIC ui/desktop/dialogs/none.cpp)
target_link_libraries(netsplit_no_dialogs PUBLIC netsplit_core)
set(dialogs netsplit_no_dialogs)
if(TARGET netsplit_sdl)
  add_library(netsplit_sdl_dialogs STATIC ui/desktop/dialogs/sdl.cpp)
  target_link_libraries(netsplit_sdl_dialogs PUBLIC netsplit_core PRIVATE netsplit_sdl)
  set(dialogs netsplit_sdl_dialogs)
endif()

netsplit_sources(desktop_sources ui/desktop)
add_executable(netsplit-desktop ${desktop_sources})
target_link_libraries(netsplit-desktop PRIVATE netsplit_pango ${dialogs} netsplit_ui netsplit_script netsplit_threads imgui_glfw)
