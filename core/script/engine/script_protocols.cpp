#include "core/script/engine/script_protocols.h"

#include "core/scenario/registry.h"
#include "core/script/engine/script.h"

namespace netsplit::script {

void forget_idle_scripts() { Script::forget_idle(); }

void run_scripts(ReadInterpreter read) {
  Script::read_with(read);
  read_scripts_with([](const Setup& setup) -> Result<ProtocolEntry> {
    const auto script = Script::of(setup);
    if (!script) return script.failure();
    const check::CheckedProtocol& checked = script.value()->checked();
    return ProtocolEntry{checked.info, &checked};
  });
}

}  // namespace netsplit::script
