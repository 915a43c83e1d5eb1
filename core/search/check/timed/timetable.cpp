#include "core/search/check/timed/timetable.h"

#include <algorithm>
#include <string>

#include "core/run/input_options.h"
#include "core/search/check/model/link_stages.h"
#include "core/sim/link_actions.h"
#include "core/sim/payload.h"

namespace netsplit::check {
namespace {

// The first feature of the setup that the timed check does not model, or null.
const char* unsupported_feature(const CheckedProtocol& protocol, const Setup& setup) {
  if (setup.manual) return "a scenario in manual mode, which has no timing";
  if (protocol.needs_trace) return "properties that read the trace of a single run";
  for (const NodeGroup& group : setup.nodes) {
    if (group.clock.ntp) return "clocks that NTP adjusts";
  }
  std::vector<LinkSpec> links{setup.network.link};
  for (const LinkException& exception : setup.links) links.push_back(exception.link);
  const std::size_t initial_links = links.size();
  bool has_cuts = false;
  for (const Input& input : setup.script) {
    has_cuts = has_cuts || reconfigures_links(input.action);
    if (input.action == Action::link) links.push_back(input.link);
    if (input.action == Action::clock_ntp) return "clocks that NTP adjusts";
    if (subject_of(input.action) == ActionSubject::disks) return "disk faults in the schedule";
    if (subject_of(input.action) == ActionSubject::generators) return "generated traffic or chaos";
    if (input.action == Action::alter) return "messages that are altered in flight";
    if (input.action == Action::fire || input.action == Action::deliver)
      return "a schedule that fires a timer or delivers a message early";
    if (is_immediate(input)) return "a schedule with an immediate request";
    if (input.message.id != 0) return "a schedule that refers to a message by its number";
  }
  for (const LinkSpec& link : links) {
    if (link.bytes_per_second != 0) return "links with limited bandwidth";
    if (link.fifo && setup.network.on_cut == OnCut::hold && has_cuts)
      return "FIFO links that hold messages while they are cut";
    if (link.tamper_ppm != 0) return "messages that are altered in flight";
    if (link.fifo && links.size() > initial_links) return "changes to the settings of FIFO links";
  }
  return nullptr;
}

}  // namespace

bool reconfigures_links(Action action) { return subject_of(action) == ActionSubject::links; }

bool targets_message(Action action) {
  return action == Action::drop || action == Action::duplicate || action == Action::delay;
}

Result<Timetable> Timetable::make(const CheckedProtocol& protocol, const Setup& setup,
                                  const Topology& topology) {
  if (const char* feature = unsupported_feature(protocol, setup)) {
    return Error{std::string("the timed check does not model ") + feature +
                 "; use the untimed check, a sweep or the fuzzer"};
  }
  Timetable table;
  table.until_us_ = setup.until_us;
  for (const NodeGroup& group : setup.nodes)
    table.groups_.insert(table.groups_.end(), static_cast<std::size_t>(group.count), group);
  table.clock_entries_.resize(table.groups_.size());
  table.entries_end_.resize(table.groups_.size());
  table.links_.push_back(std::make_shared<const LinkTable>(links_of(setup, topology.node_count())));
  Rng random_cuts(setup.seed, 3, 0);  // the stream that a simulated run uses
  for (const Input& input : setup.script) {
    if (input.at_us > setup.until_us) break;
    if (reconfigures_links(input.action)) {
      auto links = std::make_shared<LinkTable>(*table.links_.back());
      change_links(*links, input, random_cuts);
      table.entries_.push_back({input, nullptr});
      table.links_.push_back(std::move(links));
      continue;
    }
    if (targets_message(input.action))
      table.message_entries_.push_back(static_cast<std::uint32_t>(table.entries_.size()));
    Entry entry{input, nullptr};
    if (input.action == Action::request) {
      const auto request = make_value(protocol.types->request);
      const Status made = make_named(*protocol.types->request.schema, request.get(), input.name,
                                     input.arguments, topology.names());
      if (!made) return made.failure();
      entry.request = request;
    }
    for (const NodeId node : input.groups.empty() ? std::vector{nobody} : input.groups.front()) {
      if (node != nobody) entry.input.groups = {{node}};
      if (input.action == Action::clock_step || input.action == Action::clock_drift) {
        table.clock_entries_[static_cast<std::size_t>(node.value)].push_back(
            static_cast<std::uint32_t>(table.entries_.size()));
      }
      table.entries_.push_back(entry);
      if (node != nobody)
        table.entries_end_[static_cast<std::size_t>(node.value)] = table.entries_.size();
      table.links_.push_back(table.links_.back());
      entry.continues = true;
    }
  }
  return table;
}

std::span<const std::uint32_t> Timetable::message_entries(std::uint32_t position) const {
  const auto first = std::lower_bound(message_entries_.begin(), message_entries_.end(), position);
  return std::span(message_entries_)
      .subspan(static_cast<std::size_t>(first - message_entries_.begin()));
}

Time Timetable::healed_at(std::uint32_t position, NodeId from, NodeId to) const {
  for (; position < entries_.size(); ++position) {
    if (!links(position + 1).is_cut(from, to)) return entries_[position].input.at_us;
  }
  return until_us_ + 1;
}

Clock Timetable::clock(NodeId node, std::int64_t drift_ppm, std::uint32_t position) const {
  ClockSpec spec = group_of(node).clock;
  spec.drift_ppm = drift_ppm;
  Clock clock(spec);
  for (const std::uint32_t entry : clock_entries(node)) {
    if (entry >= position) break;
    const Input& input = entries_[entry].input;
    if (input.action == Action::clock_step) {
      clock.step(input.at_us, input.duration_us);
    } else {
      clock.set_drift(input.at_us, input.ppm);
    }
  }
  return clock;
}

bool Timetable::has_clock_entries() const {
  return std::any_of(clock_entries_.begin(), clock_entries_.end(),
                     [](const std::vector<std::uint32_t>& entries) { return !entries.empty(); });
}

bool Timetable::changes_rate(NodeId node, std::uint32_t position) const {
  return std::any_of(
      clock_entries(node).begin(), clock_entries(node).end(), [&](std::uint32_t entry) {
        return entry >= position && entries_[entry].input.action == Action::clock_drift;
      });
}

Time Timetable::true_time_of(NodeId node, std::int64_t drift_ppm, std::uint32_t position,
                             Time monotonic_us) const {
  Time due_us = clock(node, drift_ppm, position).true_time_of(monotonic_us);
  for (const std::uint32_t entry : clock_entries(node)) {
    const Input& input = entries_[entry].input;
    if (entry < position || input.action != Action::clock_drift) continue;
    if (due_us <= input.at_us) break;
    due_us = std::max(input.at_us, clock(node, drift_ppm, entry + 1).true_time_of(monotonic_us));
  }
  return due_us;
}

}  // namespace netsplit::check
