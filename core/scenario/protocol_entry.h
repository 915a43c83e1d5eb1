// What the registry knows of a protocol: its description, and the engine made for it. The build
// instantiates it for each header in core/protocols in a file of its own (cmake/protocols.cmake),
// so that protocols are compiled side by side, and only those that changed. It includes no more of
// a check than what a protocol has to do with: registry.h would bring the rest.
#pragma once

#include "core/search/check/protocol_adapter.h"

namespace netsplit {

template <class P>
const check::CheckedProtocol& protocol_entry() {
  return check::checked_protocol<P>();
}

}  // namespace netsplit
