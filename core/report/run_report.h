// The report of one run, for people and for other programs.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/library/share_link_check.h"
#include "core/run/session.h"
#include "core/scenario/scenario.h"
#include "core/verify/drivers/headless_run.h"

namespace netsplit {

// The first line of a report: "lock-gc-pause: A paused client …  (lease_lock, seed 7)". The
// protocol is omitted if it would repeat the title. `detail` may be empty.
std::string report_heading(const Scenario& scenario, const std::string& detail = {});

// The indented description of a property or parameter, with a line break. Empty if the description
// only repeats the name, as the default description in a JavaScript protocol does.
std::string description_line(std::string_view name, std::string_view description,
                             std::size_t indent = 4);

// "name (safety): status", then the description and the witness `why`, if there are any.
std::string property_lines(std::string_view name, PropertyKind kind, const std::string& status,
                           std::string_view description, const std::string& why);

// One line for each kind of property: "✓ Properties that hold (safety): a, b".
std::string lines_by_kind(const std::string& label,
                          const std::vector<const PropertyState*>& properties);

// One event with all its stamps as one line of JSON, without a line break. docs/output-formats.md.
// Requires: the trace keeps the event.
std::string event_json(const Session& session, const Trace& trace, EventIndex index);

// The whole judgement as one JSON document. docs/output-formats.md.
std::string report_json(const Scenario& scenario, const HeadlessRun& run, const std::string& link,
                        const std::optional<Comparison>& compared = std::nullopt);

}  // namespace netsplit
