// An input in words, as the label of a button or of a mark in a diagram.
#pragma once

#include <functional>
#include <string>

#include "core/base/phrase.h"
#include "core/run/session.h"

namespace netsplit {

using MessageNamer = std::function<std::string(const Session&, const MessageView&)>;

// "Pause alice", "Drop Write". With a namer, a message in flight is named with its sender and its
// receiver.
Phrase describe_input(const Input& input, const Session& session,
                      const MessageNamer& name_message = {});

// "Pause", "Drop". This form suits a place that already shows the input's target.
Phrase describe_input_briefly(const Input& input, const Session& session);

// The input heals the links between one node and several others.
bool is_reconnection(const Input& input);

}  // namespace netsplit
