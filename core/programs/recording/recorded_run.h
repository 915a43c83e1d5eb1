// Replays a recording as a session, so that the window can show it like a simulated run.
#pragma once

#include <memory>

#include "core/run/session.h"

namespace netsplit {

// Errors: names the first invalid event.
Result<std::unique_ptr<Session>> replay_recording(const Setup& setup);

}  // namespace netsplit
