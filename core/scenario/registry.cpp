#include "core/scenario/registry.h"

#include <algorithm>
#include <array>
#include <vector>

#include "core/base/error_text.h"
#include "core/base/hash.h"
#include "core/programs/recording/recorded_run.h"
#include "core/programs/recording/recording.h"
#include "core/run/code_identity.h"
#include "core/scenario/own_protocol.h"
#include "core/search/check/run_check.h"
#include "declared_protocols.h"  // by the build, from the names of the headers

namespace netsplit {
namespace {

Error no_such_protocol(const std::string& name) {
  std::vector<std::string> names;
  for (const ProtocolEntry& known : protocols()) names.push_back(known.info->name);
  return Error{unknown_name(phrase("protocol"), name, names)};
}

// All that an exploration depends on; not its limits, which only say where it stops.
std::uint64_t identity_of(const Setup& setup, const check::CheckOptions& options) {
  Scenario scenario;
  scenario.setup = setup;
  scenario.setup.code = identifying_code(setup.code);
  // Older checkpoints lack this. A resumed check notices a handler that now crashes its node.
  scenario.setup.restart_after_us.reset();
  Hasher hasher;
  hasher.text(write_scenario(scenario));
  hasher.integer(options.faults.drops);
  hasher.integer(options.faults.duplicates);
  hasher.integer(options.faults.crashes);
  hasher.integer(options.repeats);
  hasher.integer(options.symmetry ? 1 : 0);
  hasher.integer(options.limits.stop_at_violation ? 1 : 0);
  for (const std::string& name : options.expected_violations) hasher.text(name);
  if (options.down_at_once != check::faults_max) hasher.integer(options.down_at_once);
  for (const NodeId node : options.never_crash)
    hasher.integer(static_cast<std::uint64_t>(node.value));
  if (!options.never_restart.empty()) hasher.text("permanent crashes");
  return hasher.digest();
}

ReadScript read_script_of = nullptr;
void (*code_from_link_hook)() = nullptr;

template <class P>
ProtocolEntry entry_of() {
  const check::CheckedProtocol& checked = protocol_entry<P>();
  return {checked.info, &checked};
}

std::vector<OwnProtocol>& own_protocols() {
  static std::vector<OwnProtocol> added;
  return added;
}

std::vector<ProtocolEntry> with_own_protocols(std::span<const ProtocolEntry> ours) {
  std::vector<ProtocolEntry> all;
  for (const OwnProtocol own : own_protocols()) all.push_back({own().info, &own()});
  all.insert(all.end(), ours.begin(), ours.end());
  return all;
}

}  // namespace

bool is_own_protocol(const Setup& setup) {
  const std::vector<OwnProtocol>& added = own_protocols();
  return setup.code.text != nullptr ||
         std::any_of(added.begin(), added.end(),
                     [&](OwnProtocol own) { return own().info->name == setup.protocol; });
}

bool add_own_protocol(OwnProtocol protocol) {
  own_protocols().push_back(protocol);
  return true;
}

std::span<const ProtocolEntry> protocols() {
  // clang-format off
  static const std::array entries{
      entry_of<idempotency::Protocol>(),
      entry_of<lease_lock::Protocol>(),
      entry_of<clocks::Protocol>(),
      entry_of<paxos::Protocol>(),
      entry_of<multi_paxos::Protocol>(),
      entry_of<raft::Protocol>(),
      entry_of<quorum_register::Protocol>(),
      entry_of<replicated_store::Protocol>(),
      entry_of<anti_entropy::Protocol>(),
      entry_of<heartbeats::Protocol>(),
      entry_of<payments::Protocol>(),
      entry_of<vector_conflict::Protocol>(),
      entry_of<lamport_mutex::Protocol>(),
      entry_of<two_phase_commit::Protocol>(),
      entry_of<three_phase_commit::Protocol>(),
      entry_of<saga::Protocol>(),
      entry_of<paxos_commit::Protocol>(),
      entry_of<gossip::Protocol>(),
      entry_of<partitioned_log::Protocol>(),
      entry_of<group_transfer::Protocol>(),
      entry_of<remote_call::Protocol>(),
      entry_of<page_load::Protocol>(),
      entry_of<secure_channel::Protocol>(),
      entry_of<state_sync::Protocol>(),
      entry_of<replica_fanout::Protocol>(),
      entry_of<name_service::Protocol>(),
      entry_of<rolling_upgrade::Protocol>(),
      entry_of<policy_rollout::Protocol>(),
  };
  // clang-format on
  static const std::vector<ProtocolEntry> all = with_own_protocols(entries);
  return all;
}

const ProtocolEntry* find_protocol(std::string_view name) {
  for (const ProtocolEntry& known : protocols()) {
    if (known.info->name == name) return &known;
  }
  return nullptr;
}

void read_scripts_with(ReadScript read) { read_script_of = read; }

void before_code_from_links(void (*hook)()) { code_from_link_hook = hook; }

void announce_code_from_link() {
  if (code_from_link_hook != nullptr) code_from_link_hook();
}

Result<ProtocolEntry> protocol_of(const Setup& setup) {
  if (setup.code.text != nullptr) {
    if (is_recording(setup)) return ProtocolEntry{&recording_info(), nullptr};
    if (read_script_of != nullptr) return read_script_of(setup);
    return Error{"code: this program cannot run JavaScript protocols"};
  }
  if (const ProtocolEntry* known = find_protocol(setup.protocol)) return *known;
  return no_such_protocol(setup.protocol);
}

Result<std::unique_ptr<Session>> make_session(const Setup& setup) {
  const Result<ProtocolEntry> known = protocol_of(setup);
  if (known && is_recording(setup)) return replay_recording(setup);
  return known ? known.value().checked->session(setup) : known.failure();
}

Result<check::CheckReport> explore_setup(const Setup& setup, const check::CheckOptions& options,
                                         const SearchControl& control,
                                         const check::ReportProgress& on_progress) {
  const Result<ProtocolEntry> known = protocol_of(setup);
  if (!known) return known.failure();
  if (is_recording(setup)) return recording_is_fixed();
  check::CheckOptions own = options;
  if (options.keeper != nullptr) own.identity = identity_of(setup, options);
  return check::check_world(*known.value().checked, setup, std::move(own), control, on_progress);
}

}  // namespace netsplit
