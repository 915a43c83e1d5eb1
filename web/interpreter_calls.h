// Calls to the interpreter's WebAssembly module, for the page, its Workers and the npm package.
// web/interpreter/interpreter.js carries the bytes.
#pragma once

#include <string>
#include <string_view>

namespace netsplit::web {

// A script::Channel to `Module.interpreter`. Requires: that interpreter has been started.
std::string call_interpreter(std::string_view call);

}  // namespace netsplit::web
