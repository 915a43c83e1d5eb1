// The program of a Worker, which worker.js beside it runs: one job, told once what to do, saying
// how far it is.
#include <cstdint>
#include <string>

#include <emscripten.h>

#include "core/jobs/job.h"
#include "web/interpreter_channel.h"

#ifdef EM_JS_DEPS
EM_JS_DEPS(worker, "$UTF8ToString");
#endif
EM_JS(void, js_tell, (const char* news, int over),
      { postMessage({text : UTF8ToString(news), over : !!over}); });

EM_JS(int, js_request_bytes, (), { return Module.request.length; });
EM_JS(void, js_take_request, (char* into), {
  HEAPU8.set(Module.request, into);
  Module.request = null;
});

extern "C" EMSCRIPTEN_KEEPALIVE void worker_run() {
  std::string request(static_cast<std::size_t>(js_request_bytes()), '\0');
  js_take_request(request.data());
  netsplit::web::connect_interpreter();
  netsplit::JobHelp help;
  help.now_ms = [] { return static_cast<std::int64_t>(emscripten_get_now()); };
  help.tell = [](const std::string& text) { js_tell(text.c_str(), 0); };
  js_tell(netsplit::run_job(request, help).c_str(), 1);
}

int main() {}
