// The interpreter of scripts as a program of its own, which interpreter.js beside it runs. The
// three functions below are all that it can reach of the world.
#include <cstddef>
#include <string>
#include <string_view>

#include <emscripten.h>

#include "core/script/wire/interpreter_service.h"

extern "C" {
// Hands bytes to the engine as the answer to its call, or as a call, of whose answer it returns the
// size.
__attribute__((import_module("engine"), import_name("answer"))) void engine_answer(
    const char* bytes, std::size_t size);
__attribute__((import_module("engine"), import_name("call"))) std::size_t engine_call(
    const char* bytes, std::size_t size);
// Copies what the engine said last.
__attribute__((import_module("engine"), import_name("take"))) void engine_take(char* into);
}

namespace {

std::string taken(std::size_t size) {
  std::string bytes(size, '\0');
  if (size > 0) engine_take(bytes.data());
  return bytes;
}

}  // namespace

extern "C" EMSCRIPTEN_KEEPALIVE void serve(std::size_t size) {
  static netsplit::script::InterpreterService service(
      [](std::string_view call) { return taken(engine_call(call.data(), call.size())); });
  const std::string answer = service.answer(taken(size));
  engine_answer(answer.data(), answer.size());
}
