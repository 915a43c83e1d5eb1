#include "web/interpreter_calls.h"

#include <cstddef>

#include <emscripten.h>

#include "core/script/wire/remote_interpreter.h"

EM_JS(std::size_t, js_call_interpreter, (const char* bytes, std::size_t size),
      { return Module.interpreter.call(HEAPU8, bytes, size); });
EM_JS(void, js_answer_interpreter, (const char* bytes, std::size_t size),
      { Module.interpreter.put(HEAPU8, bytes, size); });
EM_JS(void, js_take_from_interpreter, (char* into), { Module.interpreter.take(HEAPU8, into); });

namespace netsplit::web {
namespace {

std::string said_by_interpreter(std::size_t size) {
  std::string bytes(size, '\0');
  js_take_from_interpreter(bytes.data());
  return bytes;
}

}  // namespace

std::string call_interpreter(std::string_view call) {
  return said_by_interpreter(js_call_interpreter(call.data(), call.size()));
}

extern "C" EMSCRIPTEN_KEEPALIVE void interpreter_asks(std::size_t size) {
  const std::string answer = script::answer_interpreter(said_by_interpreter(size));
  js_answer_interpreter(answer.data(), answer.size());
}

}  // namespace netsplit::web
