// All protocols, and how a setup becomes a session. A new protocol is one header and one line in
// registry.cpp.
#pragma once

#include <memory>
#include <span>
#include <string_view>

#include "core/base/result.h"
#include "core/run/session.h"
#include "core/scenario/scenario.h"
#include "core/search/check/check.h"
#include "core/search/explorer/search_control.h"

namespace netsplit {

namespace check {
struct CheckedProtocol;  // core/search/check/checked_protocol.h
}

struct ProtocolEntry {
  const ProtocolInfo* info;
  const check::CheckedProtocol* checked;  // its sessions, and its side of a check
};

// In core/scenario/protocol_entry.h, instantiated by the build for each header in core/protocols.
template <class P>
const check::CheckedProtocol& protocol_entry();

std::span<const ProtocolEntry> protocols();

// Null when there is none of that name.
const ProtocolEntry* find_protocol(std::string_view name);

// Whether the protocol is a user's own: a script, or C++ that was added to the program.
bool is_own_protocol(const Setup& setup);

// How scripts are read, for programs that can run them (core/script/engine/script_protocols.h).
using ReadScript = Result<ProtocolEntry> (*)(const Setup& setup);
void read_scripts_with(ReadScript read);

// `announce_code_from_link` calls the hook, before any code from a share link is read.
void before_code_from_links(void (*hook)());
void announce_code_from_link();

// The setup's own: one of the above, or its script.
// Errors: there is none of that name, or what is wrong in the script, and where.
Result<ProtocolEntry> protocol_of(const Setup& setup);

// Errors: names the protocol, role, parameter, node or request that is not known, or the number
// that is out of range.
Result<std::unique_ptr<Session>> make_session(const Setup& setup);

// Explores every run of the setup.
// Errors: as make_session, and what a check cannot take.
Result<check::CheckReport> explore_setup(const Setup& setup, const check::CheckOptions& options,
                                         const SearchControl& control = {},
                                         const check::ReportProgress& on_progress = {});

}  // namespace netsplit
