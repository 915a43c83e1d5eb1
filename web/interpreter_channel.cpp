#include "web/interpreter_channel.h"

#include <cstddef>
#include <string>
#include <utility>

#include <emscripten.h>

#include "core/library/embedded.h"
#include "core/script/engine/script_protocols.h"
#include "core/script/wire/remote_interpreter.h"
#include "web/interpreter_calls.h"

EM_JS(int, js_has_interpreter, (), { return !!Module.interpreter; });
EM_JS(std::size_t, js_scripted_bytes, (), { return Module.scripted ? Module.scripted.length : 0; });
EM_JS(void, js_copy_scripted, (char* into), { HEAPU8.set(Module.scripted, into); });

namespace netsplit::web {
namespace {

bool interpreter_missed = false;

}  // namespace

void connect_interpreter() {
  script::run_scripts([](std::string_view source) -> script::Interpreter::OrFault {
    if (js_has_interpreter() != 0) return script::read_remotely(call_interpreter, source);
    interpreter_missed = true;
    return script::Fault{0, 0, "the interpreter is not loaded"};
  });
}

bool interpreter_was_missed() { return std::exchange(interpreter_missed, false); }

}  // namespace netsplit::web

// They come with the interpreter, and are missed as it is.
std::string_view netsplit::embedded_scripted() {
  static std::string all;
  if (!all.empty()) return all;
  all.resize(js_scripted_bytes());
  if (all.empty()) {
    web::interpreter_missed = true;
  } else {
    js_copy_scripted(all.data());
  }
  return all;
}
