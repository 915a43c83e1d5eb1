// Carries the wire protocol between the parent and the sandbox's child. A round trip costs more
// than most handlers do, so the two ends avoid round trips in three ways:
//
// 1. The child does not wait for a callback that has no result.
// 2. The parent sends the results of likely reads with the call.
// 3. The parent repeats known calls from a CallCache.
//
// This layer trusts nothing: untrusted_interpreter.h checks cached and fresh values alike.
#pragma once

#include <memory>

#include "core/script/sandbox/child_process.h"
#include "core/script/wire/remote_interpreter.h"

namespace netsplit::script {

// A child that has crashed is replaced for the next call.
Channel channel_to(std::unique_ptr<FrameSocket> child);

// Answers calls until the parent is gone. Ends the process if that happens during a callback.
void serve_parent(FrameSocket& parent);

}  // namespace netsplit::script
