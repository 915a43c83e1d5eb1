// A script's declaration as panels, files and errors know a protocol (core/run/protocol_info.h).
#pragma once

#include "core/run/protocol_info.h"
#include "core/script/declaration.h"

namespace netsplit::script {

// Points into the declaration.
ProtocolInfo info_of(const Declaration& declaration);

}  // namespace netsplit::script
