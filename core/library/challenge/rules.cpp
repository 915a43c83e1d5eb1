#include "core/library/challenge/rules.h"

#include <algorithm>

#include "core/base/error_text.h"
#include "core/base/lists.h"
#include "core/library/challenge/answer.h"
#include "core/library/challenge/editable_code.h"
#include "core/library/challenge/moves.h"
#include "core/library/library.h"
#include "core/programs/recording/recording.h"
#include "core/run/input_words.h"
#include "core/scenario/meters.h"
#include "core/scenario/registry.h"
#include "core/scenario/setup_json.h"

namespace netsplit::challenge {
namespace {

constexpr std::string_view polling_measure = "sent_with_next_poll";

const ProtocolInfo& protocol_info(const Setup& setup) { return *protocol_of(setup).value().info; }

Error unknown_at_key(const char* key, const std::string& name,
                     const std::vector<std::string>& known) {
  return Error{std::string("challenge.") + key + ": " + in_quotes(name) + " is unknown; " +
               expected_names(name, known)};
}

Status validate_workloads(const Scenario& scenario) {
  const std::vector<Setup>& workloads = scenario.challenge->workloads;
  for (std::size_t i = 0; i < workloads.size(); ++i) {
    const std::string place = "challenge.workloads[" + std::to_string(i) + "]: ";
    const Setup setup = with_workload(scenario, workloads[i]).setup;
    if (NodeIndex(setup.nodes).count() > challenge_nodes_max)
      return Error{place + "expected at most " + std::to_string(challenge_nodes_max) + " nodes"};
    if (!setup.script.empty() && setup.script.back().at_us > setup.until_us)
      return Error{place + "the schedule goes beyond \"until\"; raise it for this workload"};
    if (const auto session = make_session(setup); !session)
      return Error{place + session.error_phrase()};
  }
  return Done{};
}

Status validate_fix(const Scenario& scenario, const Session& session) {
  const Challenge& challenge = *scenario.challenge;
  const auto demands_progress = [&](const std::string& name) {
    const PropertyKind kind = find_named(session.properties(), name)->kind;
    return kind == PropertyKind::finally || kind == PropertyKind::sometimes;
  };
  if (std::none_of(challenge.properties.begin(), challenge.properties.end(), demands_progress)) {
    return Error{
        "challenge.properties: expected a liveness or reachability property among them, so that a "
        "protocol that does nothing fails"};
  }
  std::vector<std::string> measures = meter_names(session);
  measures.emplace_back(polling_measure);
  for (const ParameterInfo& info : session.protocol().parameters) measures.emplace_back(info.name);
  if (std::find(measures.begin(), measures.end(), challenge.cost->measure) == measures.end())
    return unknown_at_key("cost.measure", challenge.cost->measure, measures);
  const std::string code = scenario.setup.code.text ? *scenario.setup.code.text : "";
  const std::size_t regions = count_editable_regions(code);
  if (regions == 0 && challenge.parameters.empty()) {
    return Error{
        "challenge: the player can change nothing; list \"parameters\", or mark a part of a class "
        "with \"// BEGIN your code\" and \"// END your code\""};
  }
  if (const Phrase problem = forbidden_edit(code, code); !problem.empty())
    return Error{"code: " + problem.english()};
  const std::size_t given = challenge.solution ? challenge.solution->code.size() : 0;
  if (given == 0 || given == regions) return validate_workloads(scenario);
  return Error{"challenge.solution.code: expected one list of lines for each of the script's " +
               counted(regions, "editable region", "editable regions")};
}

Phrase forbidden_parameter(const Scenario& reference, const Setup& attempt) {
  for (const ParameterInfo& info : protocol_info(reference.setup).parameters) {
    const std::string name(info.name);
    const std::int64_t value = setting_value(attempt, info);
    const AllowedParameter* allowed = find_named(reference.challenge->parameters, name);
    if (value == setting_value(reference.setup, info) ||
        (allowed != nullptr &&
         std::find(allowed->values.begin(), allowed->values.end(), value) != allowed->values.end()))
      continue;
    return phrase("The challenge does not allow the parameter {} to be {}.",
                  {name, format_parameter(info, value)});
  }
  return {};
}

// The entries that the attempt adds to the reference's schedule, or nothing if it lacks one.
std::optional<std::vector<PlayedMove>> added_entries(const Setup& reference, const Setup& attempt) {
  std::vector<PlayedMove> added;
  auto own = reference.script.begin();
  for (std::size_t i = 0; i < attempt.script.size(); ++i) {
    if (own != reference.script.end() && *own == attempt.script[i])
      ++own;
    else
      added.push_back({attempt.script[i], i, {}});
  }
  if (own != reference.script.end()) return std::nullopt;
  return added;
}

// Takes one step. Returns false at the end of the run, or if the step was an illegal move.
bool step_with_moves(const Challenge& challenge, Session& session, Trace& trace,
                     std::vector<Input>& made, Replay& result) {
  PlayedMove* move = made.size() < result.moves.size() ? &result.moves[made.size()] : nullptr;
  const auto applied = static_cast<std::size_t>(session.script_applied());
  if (move == nullptr || move->index != applied || session.next_due_us() < move->input.at_us)
    return session.step(&trace);
  // The next step may be the move or an event of the same instant, so the state is examined first.
  move->text = {};
  for (const Input& legal : legal_moves(challenge, session, made)) {
    if (!is_same_move(legal, move->input)) continue;
    move->text = describe_input(legal, session, [](const Session& of, const MessageView& message) {
      return of.protocol().messages[message.kind].name;
    });
    made.push_back(legal);
    break;
  }
  const bool is_legal = !move->text.empty();
  const bool stepped = session.step(&trace);
  const bool was_applied = static_cast<std::size_t>(session.script_applied()) > applied;
  if (is_legal && !was_applied) made.pop_back();
  return stepped && (is_legal || !was_applied);
}

// Continues the run through its next burst of messages, so that a fix gains nothing by leaving its
// work to a poll after the end. A burst that never ends counts for as long as the run itself.
std::int64_t sent_with_next_poll(const Setup& setup, const SearchControl& control) {
  constexpr Time poll_interval_max_us = seconds(24 * 60 * 60);
  constexpr int silent_steps_max = 1'000;  // a loop may sleep and never send
  Setup longer = setup;
  longer.until_us += poll_interval_max_us;
  const std::unique_ptr<Session> run = make_session(longer).value();
  const auto step_until = [&](Time end_us) {
    return run->next_due_us() <= end_us && run->steps() < run_steps_max &&
           run->counters().bytes < run_bytes_max && !control.should_stop() && run->step(nullptr);
  };
  while (step_until(setup.until_us)) {
  }
  for (int i = 0; i < silent_steps_max && run->messages().empty(); ++i) {
    if (!step_until(longer.until_us)) break;
  }
  const Time burst_end_us = run->now_us() + setup.until_us;
  while (!run->messages().empty() && step_until(burst_end_us)) {
  }
  return static_cast<std::int64_t>(run->counters().sent);
}

void measure_cost(const Scenario& reference, const Session& session, const Trace& trace,
                  const SearchControl& control, Replay& result) {
  const CostLimit& cost = *reference.challenge->cost;
  const std::vector<Reading> readings = read_meters(session, trace);
  if (const Reading* meter = find_named(readings, cost.measure)) {
    if (!meter->fault.empty())
      result.rejection = phrase("The cost cannot be measured: {}", {meter->fault});
    result.score = meter->value;
    result.unit = meter->unit;
  } else if (cost.measure == polling_measure) {
    result.score = sent_with_next_poll(session.setup(), control);
    result.was_stopped = result.was_stopped || control.should_stop();
  } else {
    const ParameterInfo& info = *find_named(session.protocol().parameters, cost.measure);
    result.cost_is_parameter = true;
    result.score = setting_value(session.setup(), info);
    if (info.unit == Unit::time) result.unit = MeterUnit::time_us;
    if (info.unit == Unit::ppm) result.unit = MeterUnit::ppm;
  }
  const std::vector<Input>& schedule = reference.setup.script;
  std::int64_t requests = 0;
  for (const Input& input : schedule)
    requests += input.action == Action::request ? std::ssize(input.groups[0]) : 0;
  if (cost.per_request && requests > 0) result.score = (result.score + requests - 1) / requests;
}

void find_in_properties(const Challenge& challenge, const Session& session, Replay& result) {
  const std::vector<std::string>& names = challenge.properties;
  for (const PropertyState& state : session.properties()) {
    const bool is_error = state.name == "no_fault" && challenge.kind == ChallengeKind::fix_it;
    const bool is_judged = std::find(names.begin(), names.end(), state.name) != names.end();
    if (!(is_error || is_judged) || !is_finding(state, challenge.kind)) continue;
    const bool is_at_end = state.kind != PropertyKind::always &&
                           !(state.kind == PropertyKind::sometimes && state.witness.holds &&
                             state.standing == PropertyStatus::holds);
    const Time at_us = is_at_end ? session.setup().until_us : state.first_us;
    if (result.finding && result.finding_us <= at_us) continue;
    result.finding = state;
    result.finding_us = at_us;
  }
}

}  // namespace

Status validate(const Scenario& scenario) {
  if (!scenario.challenge) return Error{"the scenario has no \"challenge\" section"};
  if (is_recording(scenario.setup)) return Error{"challenge: a recording cannot be played"};
  if (scenario.setup.manual) return Error{"challenge: a challenge cannot use manual mode"};
  if (NodeIndex(scenario.setup.nodes).count() > challenge_nodes_max) {
    return Error{"challenge: a challenge can have at most " + std::to_string(challenge_nodes_max) +
                 " nodes"};
  }
  const Result<std::unique_ptr<Session>> session = make_session(scenario.setup);
  if (!session) return session.failure();
  if (scenario.challenge->kind == ChallengeKind::interview) return validate_interview(scenario);
  const bool breaks = scenario.challenge->kind == ChallengeKind::break_it;
  const std::vector<PropertyState>& properties = session.value()->properties();
  for (const std::string& name : scenario.challenge->properties) {
    if (find_named(properties, name) == nullptr)
      return unknown_at_key(breaks ? "property" : "properties", name, names_of(properties));
  }
  return breaks ? Status(Done{}) : validate_fix(scenario, *session.value());
}

Scenario as_it_was_set(const Scenario& attempt) {
  const bool has_original = !attempt.original.empty() && attempt.original.front().challenge;
  Scenario reference = has_original ? attempt.original.front() : attempt;
  std::erase_if(reference.setup.script, [](const Input& input) { return input.by_hand; });
  Challenge unanswered = *reference.challenge;
  unanswered.answered_impossible = false;
  unanswered.interview.answer = {};
  reference.challenge = share_challenge(std::move(unanswered));
  return reference;
}

Scenario reference_of(const Scenario& attempt) {
  const Scenario* built_in = find_scenario(attempt.id);
  return built_in != nullptr && built_in->challenge ? *built_in : as_it_was_set(attempt);
}

Scenario attempt_at(const Scenario& reference, Setup setup, bool answers_impossible) {
  Scenario attempt = reference;
  attempt.setup = std::move(setup);
  if (answers_impossible) {
    Challenge answered = *reference.challenge;
    answered.answered_impossible = true;
    attempt.challenge = share_challenge(std::move(answered));
  }
  if (reference_of(attempt).setup != reference.setup) attempt.original = {reference};
  return attempt;
}

Phrase forbidden_change(const Scenario& reference, const Setup& attempt) {
  const Setup& own = reference.setup;
  const bool breaks = reference.challenge->kind == ChallengeKind::break_it;
  if (attempt.protocol != own.protocol || attempt.nodes != own.nodes)
    return phrase("The protocol or the nodes differ from those of the challenge.");
  if (attempt.code != own.code) {
    if (breaks) return phrase("The script differs from that of the challenge.");
    const Phrase problem = forbidden_edit(*own.code.text, *attempt.code.text);
    if (!problem.empty() &&
        !forbidden_edit(without_witness_options(*own.code.text), *attempt.code.text).empty())
      return phrase("The script is not allowed: {}.", {problem});
    if (const Result<ProtocolEntry> loaded = protocol_of(attempt); !loaded)
      return phrase("The script is not allowed: {}.", {loaded.error()});
  }
  if (attempt.network != own.network || attempt.links != own.links)
    return phrase("The network differs from that of the challenge.");
  if (attempt.seed != own.seed || attempt.until_us != own.until_us || attempt.manual)
    return phrase("The seed, the length or the mode of the run differs from the challenge.");
  if (attempt.workload != own.workload ||
      (breaks ? !added_entries(own, attempt) : attempt.script != own.script))
    return phrase("The challenge's own schedule was changed.");
  return forbidden_parameter(reference, attempt);
}

Scenario with_workload(const Scenario& reference, const Setup& workload) {
  Scenario scenario = reference;
  scenario.setup = workload;
  scenario.setup.protocol = reference.setup.protocol;
  scenario.setup.code = reference.setup.code;
  scenario.setup.parameters = reference.setup.parameters;
  return scenario;
}

Replay replay(const Scenario& reference, const Setup& attempt, const SearchControl& control) {
  const Challenge& challenge = *reference.challenge;
  Replay result;
  result.rejection = forbidden_change(reference, attempt);
  if (!result.rejection.empty()) return result;
  const Result<std::unique_ptr<Session>> opened = make_session(attempt);
  if (!opened) return result.rejection = opened.error(), result;
  Session& session = *opened.value();
  result.moves = *added_entries(reference.setup, attempt);
  Trace trace;
  std::vector<Input> made;
  while (step_with_moves(challenge, session, trace, made, result)) {
    result.is_endless =
        session.steps() >= run_steps_max || session.counters().bytes >= run_bytes_max;
    result.was_stopped = control.should_stop();
    if (result.is_endless || result.was_stopped) break;
  }
  if (made.size() < result.moves.size() && !result.was_stopped) {
    const Input& move = result.moves[made.size()].input;
    result.rejection =
        phrase("Move {} ({} at {}) is not among the moves that the challenge allows at that time.",
               {made.size() + 1, enumerator_name_of(move.action), format_duration(move.at_us)});
    return result;
  }
  result.is_endless = result.is_endless || session.ending() == Ending::too_many_steps;
  find_in_properties(challenge, session, result);
  if (challenge.cost) measure_cost(reference, session, trace, control, result);
  for (const Input& move : made) result.score += is_free(move.action) ? 0 : 1;
  return result;
}

bool is_finding(const PropertyState& state, ChallengeKind kind) {
  const bool wants_it_reached =
      kind == ChallengeKind::break_it && state.kind == PropertyKind::sometimes;
  return state.standing == (wants_it_reached ? PropertyStatus::holds : PropertyStatus::violated);
}

Setup with_solution(const Scenario& reference, const ChallengeSolution& solution) {
  Setup setup = reference.setup;
  for (Input move : solution.moves) {
    // A move that counts steps comes before the schedule's entries of the same instant.
    const auto is_later = [&](const Input& entry) {
      return entry.at_us > move.at_us ||
             (entry.at_us == move.at_us && move.after_step >= 0 && !entry.by_hand);
    };
    const auto place = std::find_if(setup.script.begin(), setup.script.end(), is_later);
    move.by_hand = true;
    setup.script.insert(place, move);
  }
  for (const auto& [name, value] : solution.parameters) set_parameter_value(setup, name, value);
  if (!solution.code.empty()) {
    setup.code.text =
        std::make_shared<const std::string>(with_regions(*setup.code.text, solution.code));
  }
  return setup;
}

std::optional<std::int64_t> par_of(const Scenario& reference) {
  const std::optional<ChallengeSolution>& solution = reference.challenge->solution;
  if (!solution) return std::nullopt;
  const Replay played = replay(reference, with_solution(reference, *solution));
  return played.rejection.empty() ? std::optional(played.score) : std::nullopt;
}

Phrase score_text(ChallengeKind kind, MeterUnit unit, std::int64_t score) {
  if (kind == ChallengeKind::fix_it) return format_reading(unit, score);
  const auto count = static_cast<std::uint64_t>(score);
  if (kind == ChallengeKind::interview) return plural(count, "{} step", "{} steps");
  return plural(count, "{} move", "{} moves");
}

void set_parameter_value(Setup& setup, const std::string& name, std::int64_t value) {
  std::erase_if(setup.parameters, [&](const auto& one) { return one.first == name; });
  setup.parameters.emplace_back(name, value);
  normalise_parameters(setup.parameters, protocol_info(setup));
}

}  // namespace netsplit::challenge
