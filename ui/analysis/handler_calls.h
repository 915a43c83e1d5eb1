// Which handler an event ran, and at which events a handler ran.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/run/session.h"

namespace netsplit::ui {

// Role and handler as files name them: "lock_service.Acquire", "client.give_up". Of what a handler
// did, such as a send, it is that handler. Empty where none ran.
std::string handler_at(const Session& session, const Trace& trace, EventIndex event);

// What that handler printed with console.log.
std::string_view output_at(const Trace& trace, EventIndex event);

struct HandlerCalls {
  std::int64_t count = 0;
  std::vector<EventIndex> listed;  // some dozens, around the step that is looked at
};
// `handler` may be several with commas between, as of roles that inherit one method.
HandlerCalls calls_of(const Session& session, const Trace& trace, const std::string& handler);

}  // namespace netsplit::ui
