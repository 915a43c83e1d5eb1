// Lets a program run protocols that are scripts: their setups are then made, judged, checked and
// drawn as those of any other protocol.
#pragma once

#include <string_view>

#include "core/script/interpreter.h"

namespace netsplit::script {

using ReadInterpreter = Interpreter::OrFault (*)(std::string_view source);

// A program that names another way to read them is linked without QuickJS.
void run_scripts(ReadInterpreter read = Interpreter::read);

// For an editor, in which each keystroke makes another script: those that no run has and that were
// not asked for lately are let go. Requires: no other thread is at work.
void forget_idle_scripts();

}  // namespace netsplit::script
