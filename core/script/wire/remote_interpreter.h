// An interpreter that is a program of its own, as in the page, whose first visit does without it.
// This is the engine's end; interpreter_service.h is the other.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/script/interpreter.h"

namespace netsplit::script {

// Hands a call to the other program and returns its answer; nothing when that program broke down,
// and another takes its place. What it asks meanwhile goes to answer_interpreter.
using Channel = std::function<std::string(std::string_view call)>;

Interpreter::OrFault read_remotely(Channel channel, std::string_view source);

// The answer is empty if the callback is unknown, or if this thread is not running a script.
std::string answer_interpreter(std::string_view call);

}  // namespace netsplit::script
