// A protocol from another repository, registered beside ours. netsplit_add_programs
// (cmake/add_programs.cmake) writes the source that does so.
#pragma once

namespace netsplit {

namespace check {
struct CheckedProtocol;  // core/search/check/checked_protocol.h
}

// protocol_entry<P> of core/scenario/protocol_entry.h. It is not called before main.
using OwnProtocol = const check::CheckedProtocol& (*)();

// Always true, for a constant to be initialised with. Requires: main has not begun.
bool add_own_protocol(OwnProtocol protocol);

}  // namespace netsplit
