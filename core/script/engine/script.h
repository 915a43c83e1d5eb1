// A protocol that was written as a script, and all that sessions, checks and panels ask of a
// protocol. There is one for each source, until it is forgotten: what it declares is pointed to
// from everywhere.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <variant>

#include "core/script/declaration.h"
#include "core/script/engine/kinds.h"
#include "core/script/engine/script_protocols.h"
#include "core/script/interpreter.h"
#include "core/script/warnings.h"
#include "core/search/check/checked_protocol.h"
#include "core/sim/world_session.h"

namespace netsplit::script {

class Script : public std::enable_shared_from_this<Script> {
 public:
  // Faults: what is wrong in the source, and where.
  static std::variant<std::shared_ptr<const Script>, Fault> of(const std::string& source);
  // Of a setup that has a source. Errors: the fault in one sentence.
  static Result<std::shared_ptr<const Script>> of(const Setup& setup);

  // As script_protocols.h says.
  static void read_with(ReadInterpreter read);
  static void forget_idle();

  Script(const Script&) = delete;
  Script& operator=(const Script&) = delete;

  const Declaration& declaration() const { return declaration_; }
  const check::CheckedProtocol& checked() const { return checked_; }
  const SessionRules& rules() const { return rules_; }
  const WorldTypes& types() const { return types_; }

  // The first call after saving may have mattered also compares this run with Node.js.
  std::vector<std::string> warnings(const Setup& setup) const;

  // The calling thread's own.
  Interpreter& interpreter() const;

  // Errors: the first that the script does not have, or what does not fit.
  Result<Parameters> parameters(const Setup& setup) const;

  // A handler's fault as a fact about its node, which the property `no_fault` reads: so it is
  // judged, found and shrunk like anything else that goes wrong.
  Fact fact_of(const Fault& fault) const;
  // After the script's own properties come `no_fault`, and `linearizable` where its clients share
  // an object.
  Verdict judge(std::size_t property, const RunView& view) const;
  // Evaluates one of the script's own properties, after making the reference runs that it needs.
  Verdict evaluate(std::size_t property, const RunView& view, Reading* read = nullptr,
                   Routine* routine = nullptr) const;

 private:
  Script(std::string source, Declaration declaration);
  check::CheckedProtocol checked_protocol() const;
  Verdict judge_faults(const RunView& view) const;
  ReferenceRuns* references_for(const Setup& setup) const;

  std::string source_;
  Declaration declaration_;
  Kinds<Node> nodes_;
  Kinds<Event> messages_;
  Kinds<Event> timers_;
  Kinds<Event> requests_;
  std::unique_ptr<bool[]> leases_;  // by timer
  WorldTypes types_;
  ProtocolInfo info_;
  SessionRules rules_;
  check::CheckedProtocol checked_;
  mutable Warnings warnings_;
  mutable std::once_flag compared_with_node_;
  const bool may_need_references_;
  mutable std::mutex references_guard_;
  mutable std::list<ReferenceRuns> references_;  // for each set of nodes and parameters
  mutable std::mutex faults_guard_;
  mutable std::map<std::int64_t, Fault> faults_;  // by the hash of their text
};

// "line 3, column 9: there is no message Grantd; did you mean Granted?"
std::string in_words(const Fault& fault);

}  // namespace netsplit::script
