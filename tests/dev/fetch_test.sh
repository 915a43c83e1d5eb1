# CMake accepts only the pinned versions of QuickJS and Dear ImGui. Nothing is downloaded.
# shellcheck source=tests/cli/prelude.sh
. "$(dirname "$0")/../cli/prelude.sh"
unset NETSPLIT_QUICKJS_DIR NETSPLIT_IMGUI_DIR

# fetch NAME OPTION…: prints CMake's message on one line.
# shellcheck disable=SC2317  # `expect` calls it
fetch() {
  printf 'include("%s")\nnetsplit_fetch(%s %s.h)\n' "$PWD/cmake/fetch.cmake" "$1" "$1" >"$work/fetch.cmake"
  cmake "-DNETSPLIT_CACHE=$work" "${@:2}" -P "$work/fetch.cmake" 2>&1 | tr -s '\n ' ' '
  return "${PIPESTATUS[0]}"
}
netsplit=fetch
pinned() { sed -n "s/^set($1_VERSION \(.*\))/\1/p" cmake/fetch.cmake; }

cached=$work/quickjs-$(pinned quickjs)
mkdir "$cached"
touch "$cached/quickjs.h"
expect 1 quickjs
echo 2024-01-13 >"$cached/VERSION"
expect 1 quickjs
prints "needs the sources of quickjs $(pinned quickjs), but $cached/VERSION does not name that version"
pinned quickjs | tr . - >"$cached/VERSION"
expect 0 quickjs

expect 1 imgui "-DNETSPLIT_IMGUI_DIR=$work"
prints "has no imgui.h"
echo "#define IMGUI_VERSION   \"$(pinned imgui) WIP\"" >"$work/imgui.h"
expect 1 imgui "-DNETSPLIT_IMGUI_DIR=$work"
prints "does not name that version"
echo "#define IMGUI_VERSION   \"$(pinned imgui)\"" >"$work/imgui.h"
NETSPLIT_IMGUI_DIR=$work expect 0 imgui -DNETSPLIT_IMGUI_DIR=

exit "$((failures > 0))"
