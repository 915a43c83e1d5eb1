// A protocol that is being written. The editor is the host's; this is what its text does to the
// run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace netsplit::ui {

struct Scene;
struct Workspace;

// The source of the open run's protocol; null where that is compiled.
const std::string* code_of(const Scene& scene);
// Whether the open run's protocol is compiled, and is there as a script too.
bool has_twin(const Scene& scene);
bool shows_code(const Scene& scene);
// A project's code is only listed, because only the command line can bundle it.
bool is_project(const Scene& scene);

enum class CodeChange : std::uint8_t {
  // The run is made anew up to the moment looked at. What was done to it stays, unless the scenario
  // in the source is what changed.
  typed,
  // The twin takes the place of the compiled protocol.
  forked,
  // Another protocol, under its own scenario.
  begun,
};
// Errors: what is wrong in the source, or does not fit the run; nothing changes then.
Status change_code(Workspace& workspace, const std::string& source, CodeChange change);

// A line "// fix: CODE" proposes a replacement for the line above it.
struct ProposedFix {
  std::string line;    // the replacement
  std::string source;  // with the replacement, and without the comment
};
std::optional<ProposedFix> proposed_fix(const std::string& source);

// Commands. `code` takes the name of a template, "close", or nothing for the open protocol.
Status write_code(Workspace& workspace, std::string_view what);
Status list_handler(Workspace& workspace, std::string_view handler);
Status go_to_event(Workspace& workspace, std::string_view number);

}  // namespace netsplit::ui
