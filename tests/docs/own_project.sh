# Extracts the example project of docs/protocols-cpp.md from the manual.

# block LANGUAGE PAGE: prints the page's first code block in that language.
block() { awk -v first='```'"$1" '/^```/ { if (inside) exit; inside = $0 == first; next } inside' "$2"; }

# write_own_project FOLDER
write_own_project() {
  block cpp docs/protocols-cpp.md >"$1/echo.h"
  block json docs/protocols-cpp.md >"$1/echo-lost.json"
  block cmake docs/protocols-cpp.md >"$1/CMakeLists.txt"
}
