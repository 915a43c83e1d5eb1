// The files of JavaScript that the build embeds.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace netsplit::script {

std::string_view prelude_text();   // prelude.js: what every protocol finds beside JavaScript itself
std::string_view starter_text();   // starter.js: what a new protocol begins with
std::string_view netsplit_text();  // netsplit.d.ts: the same for editors that complete and check
std::string_view async_runtime_text();
std::string_view named_nodes_text();
std::string_view narration_text();
// A file of core/script/parts, such as "cache.js".
std::string_view part_text(std::string_view file);

// The designs of scenarios/11-designs.
inline constexpr std::array<std::string_view, 7> designs{
    "checkout", "recharge", "webhooks", "stock", "mailing", "offsets", "early_job"};
// The compiled protocols that core/protocols has as scripts too.
inline constexpr std::array<std::string_view, 4> twins{"lease_lock", "two_phase_commit", "raft",
                                                       "gossip"};
// The script of a design or a twin; empty for any other name.
std::string_view template_text(std::string_view name);

// What a new file of that name holds: that template, or else the starter.
std::string text_to_begin_with(std::string_view protocol, std::string_view file);

}  // namespace netsplit::script
