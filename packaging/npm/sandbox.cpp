// The npm package's implementation of sandbox.h. Each script gets its own instance of the page's
// interpreter module in place of a child process; sandbox.mjs starts the instances.
#include "core/script/sandbox/sandbox.h"

#include <cstdlib>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include <emscripten.h>

#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/script/sandbox/untrusted_interpreter.h"
#include "core/script/wire/remote_interpreter.h"
#include "web/interpreter_calls.h"

EM_JS(int, js_start_sandbox, (), { return Module.sandboxes.start(); });
EM_JS(void, js_select_sandbox, (int id), { Module.sandboxes.select(id); });
EM_JS(void, js_stop_sandbox, (int id), { Module.sandboxes.stop(id); });

namespace netsplit::script {
namespace {

bool has_seen_link_code = false;

class Sandbox {
 public:
  Sandbox() : id_(js_start_sandbox()) {}
  ~Sandbox() { js_stop_sandbox(id_); }
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;

  std::string call(std::string_view bytes) const {
    js_select_sandbox(id_);
    return web::call_interpreter(bytes);
  }

 private:
  int id_;
};

Interpreter::OrFault read_script(std::string_view source) {
  const char* trust = std::getenv("NETSPLIT_TRUST_LINKS");
  if (!has_seen_link_code || (trust != nullptr && std::string_view(trust) == "1"))
    return Interpreter::read(source);
  const auto sandbox = std::make_shared<Sandbox>();
  Interpreter::OrFault read =
      read_remotely([sandbox](std::string_view call) { return sandbox->call(call); }, source);
  return read.index() == 0 ? untrusted(std::get<0>(std::move(read))) : std::move(read);
}

}  // namespace

void serve_if_sandbox(int /*count*/, char** /*words*/) {}  // this program is never the sandbox

void run_scripts_with_sandbox() {
  before_code_from_links([] { has_seen_link_code = true; });
  run_scripts(read_script);
}

}  // namespace netsplit::script
