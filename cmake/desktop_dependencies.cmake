# The libraries of the desktop app. Defines `imgui_glfw` if the app can be built, and `netsplit_sdl` if it has file dialogs.

if(NETSPLIT_PORTABLE)  # every Linux desktop has libGL, but not libOpenGL
  set(OpenGL_GL_PREFERENCE LEGACY)
endif()
find_package(OpenGL QUIET)
if(NETSPLIT_PORTABLE AND TARGET OpenGL::GL)
  netsplit_fetch(glfw include/GLFW/glfw3.h)
  foreach(option BUILD_DOCS INSTALL BUILD_WAYLAND)  # a Wayland desktop runs the app through XWayland
    set(GLFW_${option} OFF CACHE BOOL "")
  endforeach()
  netsplit_borrowed_project(glfw)
else()
  find_package(glfw3 3.3 QUIET)
endif()
if(NOT TARGET glfw OR NOT TARGET OpenGL::GL)
  message(NOTICE "netsplit-desktop is left out: GLFW 3.3 or OpenGL was not found (Debian: libglfw3-dev libgl-dev).")
  return()
endif()

add_library(imgui_glfw STATIC
  ${imgui_SOURCE}/backends/imgui_impl_glfw.cpp ${imgui_SOURCE}/backends/imgui_impl_opengl3.cpp)
target_include_directories(imgui_glfw SYSTEM PUBLIC ${imgui_SOURCE}/backends)
target_compile_definitions(imgui_glfw PUBLIC $<$<PLATFORM_ID:Darwin>:GL_SILENCE_DEPRECATION>)
netsplit_borrowed(imgui_glfw)
target_link_libraries(imgui_glfw PUBLIC imgui glfw OpenGL::GL ${CMAKE_DL_LIBS})

# SDL opens the system's file dialogs. None of its other parts is built.
if(NETSPLIT_SYSTEM_DIALOGS)
  netsplit_fetch(sdl include/SDL3/SDL_dialog.h)
  foreach(option AUDIO VIDEO GPU RENDER CAMERA JOYSTICK HAPTIC HIDAPI POWER SENSOR DBUS IBUS LIBUDEV LIBURING SHARED
      TEST_LIBRARY)
    set(SDL_${option} OFF CACHE BOOL "")
  endforeach()
  set(SDL_STATIC ON CACHE BOOL "")
  set(SDL_UNIX_CONSOLE_BUILD ON)
  netsplit_borrowed_project(sdl)
  add_library(netsplit_sdl INTERFACE)
  target_include_directories(netsplit_sdl SYSTEM INTERFACE ${sdl_SOURCE}/include)
  target_link_libraries(netsplit_sdl INTERFACE SDL3::SDL3-static)
endif()
