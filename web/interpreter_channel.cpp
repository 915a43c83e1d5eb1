#include "web/interpreter_channel.h"

#include <cstddef>
#include <string>
#include <utility>

#include <emscripten.h>

#include "core/library/embedded.h"
#include "core/script/engine/script_protocols.h"
#include "core/script/wire/remote_interpreter.h"

EM_JS(int, js_has_interpreter, (), { return !!Module.interpreter; });
EM_JS(std::size_t, js_call_interpreter, (const char* bytes, std::size_t size),
      { return Module.interpreter.call(HEAPU8, bytes, size); });
EM_JS(void, js_answer_interpreter, (const char* bytes, std::size_t size),
      { Module.interpreter.put(HEAPU8, bytes, size); });
EM_JS(void, js_take_from_interpreter, (char* into), { Module.interpreter.take(HEAPU8, into); });
EM_JS(std::size_t, js_scripted_bytes, (), { return Module.scripted ? Module.scripted.length : 0; });
EM_JS(void, js_copy_scripted, (char* into), { HEAPU8.set(Module.scripted, into); });

namespace netsplit::web {
namespace {

bool interpreter_missed = false;

std::string said_by_interpreter(std::size_t size) {
  std::string bytes(size, '\0');
  js_take_from_interpreter(bytes.data());
  return bytes;
}

std::string call_interpreter(std::string_view call) {
  return said_by_interpreter(js_call_interpreter(call.data(), call.size()));
}

}  // namespace

void connect_interpreter() {
  script::run_scripts([](std::string_view source) -> script::Interpreter::OrFault {
    if (js_has_interpreter() != 0) return script::read_remotely(call_interpreter, source);
    interpreter_missed = true;
    return script::Fault{0, 0, "the interpreter is not loaded"};
  });
}

bool interpreter_was_missed() { return std::exchange(interpreter_missed, false); }

extern "C" EMSCRIPTEN_KEEPALIVE void interpreter_asks(std::size_t size) {
  const std::string answer = script::answer_interpreter(said_by_interpreter(size));
  js_answer_interpreter(answer.data(), answer.size());
}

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
