#include "core/script/sandbox/sandbox.h"

#include <atomic>
#include <cstdlib>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "core/base/platform/platform.h"
#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/script/sandbox/child_channel.h"
#include "core/script/sandbox/untrusted_interpreter.h"
#include "core/script/wire/remote_interpreter.h"

namespace netsplit::script {
namespace {

std::atomic<bool> has_seen_link_code{false};
std::atomic<bool> has_consent{false};

bool environment_trusts_links() {
  const char* trust = std::getenv("NETSPLIT_TRUST_LINKS");
  return trust != nullptr && std::string_view(trust) == "1";
}

class SourceSet {
 public:
  void add(std::string_view source) {
    const std::lock_guard lock(guard_);
    sources_.emplace(source);
  }
  bool contains(std::string_view source) {
    const std::lock_guard lock(guard_);
    return sources_.contains(source);
  }

 private:
  std::mutex guard_;
  std::set<std::string, std::less<>> sources_;
};

// The sources that were read before any code from a link. The engine reads a source again for each
// thread, and that must succeed even if the link's code has been refused.
SourceSet trusted_sources;
SourceSet refused_sources;

Interpreter::OrFault read_script(std::string_view source) {
  if (refused_sources.contains(source)) has_seen_link_code = true;
  if (!has_seen_link_code) trusted_sources.add(source);
  const bool is_trusted = trusted_sources.contains(source);
  if (!has_seen_link_code || environment_trusts_links()) return Interpreter::read(source);
  Result<std::unique_ptr<FrameSocket>> child = start_confined_child();
  if (!child && (is_trusted || has_consent)) return Interpreter::read(source);
  if (!child) {
    refused_sources.add(source);
    return Fault{0, 0,
                 "code from a link runs in a sandbox, which cannot be started here (" +
                     child.error() + "); if you trust the link, set NETSPLIT_TRUST_LINKS=1"};
  }
  Interpreter::OrFault read = read_remotely(channel_to(std::move(child).value()), source);
  return read.index() == 0 ? untrusted(std::get<0>(std::move(read))) : std::move(read);
}

}  // namespace

void serve_if_sandbox(int count, char** words) {
  if (count != 2 || words[1] != sandbox_argument) return;
  std::unique_ptr<platform::Connection> connection = platform::connection_to_parent();
  if (connection == nullptr) return;
  FrameSocket parent(std::move(connection));
  const Status dropped = platform::drop_rights();
  if (!parent.send(FrameSocket::Kind::answer, dropped ? "" : dropped.error()) || !dropped)
    std::_Exit(2);
  serve_parent(parent);
  std::_Exit(0);
}

void run_scripts_with_sandbox() {
  before_code_from_links([] {
    // The library reads its scripts only once, so they must not be refused with the link's code.
    if (link_code_needs_consent()) {
      for (const Scenario& listed : catalogue()) (void)find_scenario(listed.id);
      (void)playgrounds(), (void)closing_stages();
    }
    has_seen_link_code = true;
  });
  run_scripts(read_script);
}

bool link_code_needs_consent() {
  if (has_consent || environment_trusts_links()) return false;
  static const bool has_sandbox = start_confined_child().ok();
  return !has_sandbox;
}

void trust_link_code() { has_consent = true; }

void decline_link_code() {
  if (link_code_needs_consent()) has_seen_link_code = false;
}

}  // namespace netsplit::script
