#include "core/library/challenge/answer.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <utility>

#include "core/base/error_text.h"
#include "core/library/challenge/interview_mistakes.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"

namespace netsplit::challenge {
namespace {

template <class Item>
const Item* find_by_id(const std::vector<Item>& items, std::string_view id) {
  const auto found =
      std::find_if(items.begin(), items.end(), [&](const Item& item) { return item.id == id; });
  return found == items.end() ? nullptr : &*found;
}

// Each name is that of a lane, a step, or an option as "STEP:OPTION".
bool has_any_of(std::span<const PlacedStep> steps, const std::vector<std::string>& names) {
  return std::any_of(steps.begin(), steps.end(), [&](const PlacedStep& one) {
    return std::any_of(names.begin(), names.end(), [&](const std::string& name) {
      return name == one.lane->id || name == one.step->id || name == one.entry();
    });
  });
}

std::vector<std::string> split_at(std::string_view text, char separator) {
  std::vector<std::string> parts;
  std::istringstream stream{std::string(text)};
  for (std::string part; std::getline(stream, part, separator);) parts.push_back(part);
  return parts;
}

std::size_t indentation_of(std::string_view line) {
  return std::min(line.find_first_not_of(" \t"), line.size());
}

// The comment that ends a line of the template, such as "// from round 2".
struct TemplateMarker {
  enum class Kind : std::uint8_t { none, from_round, until_round, with, steps_of };
  Kind kind{};
  std::string argument;
  std::string code;  // the rest of the line
};

TemplateMarker marker_of(const std::string& line) {
  using enum TemplateMarker::Kind;
  constexpr std::pair<TemplateMarker::Kind, std::string_view> markers[] = {
      {from_round, "// from round "},
      {until_round, "// until round "},
      {with, "// with "},
      {steps_of, "// steps of "}};
  for (const auto& [kind, words] : markers) {
    const std::size_t at = line.rfind(words);
    if (at == line.npos) continue;
    const std::string argument = line.substr(at + words.size());
    return {kind, argument.substr(0, argument.find_last_not_of(" \t") + 1),
            line.substr(0, line.find_last_not_of(" \t", at - 1) + 1)};
  }
  return {none, {}, line};
}

// The last line of the block that this line opens, or the line itself.
std::size_t end_of_block(const std::vector<std::string>& lines, std::size_t first) {
  const std::size_t depth = indentation_of(lines[first]);
  const auto is_inside = [&](std::size_t i) {
    return i < lines.size() && (lines[i].empty() || indentation_of(lines[i]) > depth);
  };
  std::size_t last = first;
  while (is_inside(last + 1)) ++last;
  const bool has_closer =
      last > first && last + 1 < lines.size() && lines[last + 1].find_first_of("})]") == depth;
  while (!has_closer && lines[last].empty()) --last;
  return has_closer ? last + 1 : last;
}

class DesignWriter {
 public:
  DesignWriter(std::span<const PlacedStep> steps, std::size_t round)
      : steps_(steps), round_(std::to_string(round)) {}

  Result<AnswerDesign> write(const std::string& source) && {
    const std::vector<std::string> lines = split_at(source, '\n');
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const TemplateMarker marker = marker_of(lines[i]);
      if (marker.kind == TemplateMarker::Kind::steps_of)
        add_lane(marker.argument, indentation_of(lines[i]));
      else if (applies(marker))
        add_line(0, marker.code);
      else
        i = end_of_block(lines, i);
    }
    Result<Scenario> scenario = scenario_of_script(code_, {});
    if (!scenario) return scenario.failure();
    Result<std::unique_ptr<Session>> run = make_session(scenario.value().setup);
    if (!run) return run.failure();
    return AnswerDesign{std::move(scenario).value(), std::move(numbers_), std::move(run).value()};
  }

 private:
  // A round has one digit, so the texts compare as the numbers do.
  bool applies(const TemplateMarker& marker) const {
    using enum TemplateMarker::Kind;
    if (marker.kind == from_round) return round_ >= marker.argument;
    if (marker.kind == until_round) return round_ <= marker.argument;
    return marker.kind == none || has_any_of(steps_, split_at(marker.argument, ' '));
  }

  void add_line(std::size_t indentation, const std::string& line) {
    if (line.empty() && code_.ends_with("\n\n")) return;  // a block was left out
    code_ += std::string(indentation, ' ') + line + "\n";
    ++line_count_;
  }

  void add_lane(const std::string& lane, std::size_t indentation) {
    std::vector<std::string> closers;
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      const auto [own_lane, step, option] = steps_[i];
      if (own_lane->id != lane) continue;
      const std::string text = step_sentence(step->text, option->text);
      add_line(indentation + 2 * closers.size(), "// " + std::to_string(i + 1) + ". " + text);
      std::string code = option->code;
      if (!step->closes.empty()) {
        NETSPLIT_ASSERT(!closers.empty());
        code = closers.back();
        closers.pop_back();
      }
      for (const std::string& line : split_at(code, '\n')) {
        add_line(indentation + 2 * closers.size(), line);
        numbers_[line_count_] = i + 1;
      }
      if (!option->close.empty()) closers.push_back(option->close);
    }
  }

  std::span<const PlacedStep> steps_;
  std::string round_;
  std::string code_;
  std::int64_t line_count_ = 0;
  StepNumbers numbers_;
};

Phrase quoted_step_names(const Interview& problem, const std::vector<std::string>& ids) {
  Phrase names;
  for (const std::string& id : ids) {
    const InterviewStep& step = *find_by_id(problem.steps, id.substr(0, id.find(':')));
    Phrase name = phrase("“{}”", {supplied(step.name)});
    if (const StepOption* option = find_by_id(step.options, id.substr(id.find(':') + 1));
        option != nullptr && id.contains(':'))
      name = phrase("{} with the choice “{}”", {name, supplied(option->text)});
    names = names.empty() ? name : phrase("{} or {}", {names, name});
  }
  return names;
}

const InterviewStep* closer_of(const Interview& problem, const InterviewStep& opener) {
  const auto found =
      std::find_if(problem.steps.begin(), problem.steps.end(),
                   [&](const InterviewStep& one) { return one.closes == opener.id; });
  return found == problem.steps.end() ? nullptr : &*found;
}

// The steps from `first` to `end` are those of one lane.
OrderProblem lane_order_problem(const Interview& problem, std::span<const PlacedStep> steps,
                                std::size_t first, std::size_t end) {
  std::vector<PlacedStep> visible;  // a block hides its values from the steps after it
  std::vector<std::pair<std::size_t, std::size_t>> blocks;  // the opener, and visible.size() there
  for (std::size_t i = first; i < end; ++i) {
    const auto [lane, step, option] = steps[i];
    if (!step->closes.empty()) {
      if (blocks.empty() || steps[blocks.back().first].step->id != step->closes) {
        return {i + 1, phrase("Step {} has nothing to finish. Put {} before it.",
                              {i + 1, quoted_step_names(problem, {step->closes})})};
      }
      if (blocks.back().first + 1 == i) {
        return {i + 1,
                phrase("There is nothing between steps {} and {}. Move the steps that belong "
                       "together between them.",
                       {i, i + 1})};
      }
      visible.resize(std::min(visible.size(), blocks.back().second));
      blocks.pop_back();
    }
    if (!option->after.empty() && !has_any_of(visible, option->after)) {
      const Phrase needed = quoted_step_names(problem, option->after);
      if (has_any_of(steps.subspan(first, i - first), option->after)) {
        return {i + 1,
                phrase("Step {} needs {}, whose effect has ended by then. Move step {} earlier.",
                       {i + 1, needed, i + 1})};
      }
      return {i + 1, phrase("Step {} needs {} to come before it.", {i + 1, needed})};
    }
    const std::string& undone = step->undoes;
    std::erase_if(visible, [&](const PlacedStep& one) { return one.step->id == undone; });
    if (!option->close.empty()) blocks.emplace_back(i, visible.size());
    visible.push_back(steps[i]);
  }
  if (blocks.empty()) return {};
  const std::size_t opener = blocks.back().first;
  const InterviewStep* closer = closer_of(problem, *steps[opener].step);
  return {opener + 1, phrase("Step {} is never finished. Put {} after it.",
                             {opener + 1, quoted_step_names(problem, {closer->id})})};
}

// Returns the first name that the problem uses but does not define, and where.
std::optional<Error> undefined_name(const Scenario& reference) {
  const Interview& problem = reference.challenge->interview;
  std::vector<std::string> lanes;
  std::vector<std::string> steps;
  std::vector<std::string> all;
  std::optional<Error> error;
  const auto check = [&](const std::string& place, const std::vector<std::string>& names,
                         const std::vector<std::string>& known) {
    for (const std::string& name : names) {
      if (error || std::ranges::contains(known, name)) continue;
      // A step without options has one with an empty id, which is nothing to suggest.
      std::vector<std::string> suggested = known;
      std::erase_if(suggested, [](const std::string& one) { return one.ends_with(':'); });
      error =
          Error{place + ": " + in_quotes(name) + " is unknown; " + expected_names(name, suggested)};
    }
  };
  lanes.reserve(problem.lanes.size());
  for (const InterviewLane& lane : problem.lanes) lanes.push_back(lane.id);
  for (const InterviewStep& step : problem.steps) {
    steps.push_back(step.id);
    for (const StepOption& option : step.options) all.push_back(step.id + ":" + option.id);
  }
  all.insert(all.end(), steps.begin(), steps.end());
  const std::vector<std::string> choices = all;
  all.insert(all.end(), lanes.begin(), lanes.end());
  for (const InterviewStep& step : problem.steps) {
    const std::string place = "challenge.steps: " + step.id;
    check(place, step.lanes, lanes);
    for (const std::string& other : {step.closes, step.undoes}) {
      if (!other.empty()) check(place, {other}, steps);
    }
    for (const StepOption& option : step.options) {
      check(place, option.after, choices);
      if (!error && !option.close.empty() && closer_of(problem, step) == nullptr)
        return Error{place + ": expected another step with \"closes\": " + in_quotes(step.id)};
    }
  }
  for (const InterviewRound& round : problem.rounds) {
    for (const TalkingPoint& point : round.say) {
      check("challenge.rounds: say", point.with, all);
      check("challenge.rounds: say", point.without, all);
    }
  }
  std::vector<std::string> marked_lanes;
  std::size_t number = 0;
  for (const std::string& line : split_at(*reference.setup.code.text, '\n')) {
    const std::string place = "code: line " + std::to_string(++number);
    const TemplateMarker marker = marker_of(line);
    if (marker.kind == TemplateMarker::Kind::with)
      check(place, split_at(marker.argument, ' '), all);
    else if (marker.kind == TemplateMarker::Kind::steps_of)
      marked_lanes.push_back(marker.argument);
    else if (marker.kind != TemplateMarker::Kind::none)
      check(place, {marker.argument}, split_at("1 2 3 4 5 6 7 8 9", ' '));
  }
  for (const std::string& lane : lanes) {
    if (std::count(marked_lanes.begin(), marked_lanes.end(), lane) != 1)
      return Error{"code: expected one line \"// steps of " + lane + "\""};
  }
  return error;
}

Status validate_round(const Scenario& reference, std::size_t number) {
  const Interview& problem = reference.challenge->interview;
  const InterviewRound& round = problem.rounds[number - 1];
  const Result<AnswerDesign> design = design_of_answer(reference, {number, round.solution});
  if (!design) return design.failure();
  std::set<std::string> exported;
  for (const PropertyState& state : design.value().initial->properties())
    exported.emplace(state.name);
  exported.erase("no_fault");
  for (const std::string& name : round.properties) {
    if (exported.erase(name) == 0) return Error{"the script has no property " + in_quotes(name)};
    if (!problem.requirements.contains(name))
      return Error{"expected a sentence for " + in_quotes(name) + " under \"requirements\""};
  }
  if (exported.empty()) return Done{};
  return Error{"expected " + in_quotes(*exported.begin()) +
               " under \"properties\", because the script has it in this round"};
}

// A call that one of the candidate's steps makes.
struct StepCall : ExplainedCall {
  const ExplainedStep* shown = nullptr;
  bool changes_data = false;
};

std::vector<StepCall> step_calls(const Explanation& run) {
  std::vector<StepCall> calls;
  std::map<std::size_t, std::size_t> latest;  // each handler's index in `calls`
  for (const ExplainedStep& step : run.steps) {
    if (step.kind != ExplainedStep::Kind::message || step.is_response || !step.sender_handler)
      continue;
    const std::size_t handler = *step.sender_handler;
    std::vector<ExplainedCall> own = step.calls;  // a whole transaction lists its commit first
    std::rotate(own.begin(), own.begin() + (own.empty() ? 0 : 1), own.end());
    for (const ExplainedCall& call : own) {
      const std::size_t reached = latest.contains(handler) ? calls[latest[handler]].step_number : 0;
      if (call.step_number <= reached && !call.is_commit) continue;
      latest[handler] = calls.size();
      calls.push_back({call, &step});
      // A commit has no line if the transaction is not awaited directly, as before a `.catch()`.
      calls.back().step_number = std::max(call.step_number, reached);
    }
    if (latest.contains(handler) && !step.changes.empty())
      calls[latest[handler]].changes_data = true;
  }
  return calls;
}

// Asks about a race, in which a handler changes a node between another handler's read and its next
// step, or else about a change that two handlers both make. Empty if the run has neither.
Phrase concurrency_question(const Explanation& run) {
  const std::vector<StepCall> calls = step_calls(run);
  Phrase repetition;
  for (auto first = calls.begin(); first != calls.end(); ++first) {
    const ExplainedStep& own = *first->shown;
    const auto is_own = [&](const StepCall& call) {
      return call.shown->sender_handler == own.sender_handler;
    };
    const auto next = std::find_if(first + 1, calls.end(), is_own);
    for (auto other = first + 1; other != calls.end(); ++other) {
      const ExplainedStep& rival = *other->shown;
      if (!other->changes_data || rival.sender_handler == own.sender_handler) continue;
      // A transaction hides its changes, so its commit may also follow the handler's next step.
      const bool interrupts =
          std::any_of(other, calls.end(), is_own) && (other < next || other->is_commit);
      if (!first->changes_data && !first->is_uncommitted_write && interrupts &&
          (rival.node == own.node || rival.node == next->shown->node)) {
        const Phrase name = rival.sender == own.sender ? phrase("another handler")
                                                       : Phrase(run.nodes[rival.sender]);
        if (other->is_commit) {
          return phrase("What if {} commits only after {} has run step {}?",
                        {name, run.nodes[own.sender], first->step_number});
        }
        return phrase("What if {} runs step {} while {} is between steps {} and {}?",
                      {name, other->step_number, run.nodes[own.sender], first->step_number,
                       next->step_number});
      }
      if (run.decided_us && !other->is_commit && other->step_number == first->step_number &&
          rival.message.english() == own.message.english())
        repetition = phrase("What if step {} runs twice?", {other->step_number});
    }
  }
  return repetition;
}

}  // namespace

std::vector<PlacedStep> offered_steps(const Interview& problem, const InterviewLane& lane,
                                      std::size_t round) {
  std::vector<PlacedStep> offered;
  for (const InterviewStep& step : problem.steps) {
    const auto option = std::find_if(step.options.begin(), step.options.end(),
                                     [&](const StepOption& one) { return one.round <= round; });
    if (std::max(lane.round, step.round) <= round && option != step.options.end() &&
        std::count(step.lanes.begin(), step.lanes.end(), lane.id) > 0)
      offered.push_back({&lane, &step, &*option});
  }
  return offered;
}

std::string step_sentence(std::string_view step_text, std::string_view option_text) {
  std::string text(step_text);
  if (const std::size_t slot = text.find("{}"); slot != std::string::npos)
    text.replace(slot, 2, option_text);
  return text;
}

Result<std::vector<PlacedStep>> placed_steps(const Interview& problem, const Answer& answer) {
  if (answer.round < 1 || answer.round > problem.rounds.size())
    return Error{phrase("The problem has no round {}.", {answer.round})};
  for (const auto& [lane, entries] : answer.steps) {
    if (find_by_id(problem.lanes, lane) == nullptr)
      return Error{phrase("The problem has no lane “{}”.", {lane})};
  }
  std::vector<PlacedStep> placed;
  for (const InterviewLane& lane : problem.lanes) {
    if (!answer.steps.contains(lane.id)) continue;
    std::vector<PlacedStep> unused = offered_steps(problem, lane, answer.round);
    for (const std::string& entry : answer.steps.at(lane.id)) {
      const std::string id = entry.substr(0, entry.find(':'));
      const std::string choice = entry.substr(std::min(id.size() + 1, entry.size()));
      const auto step = std::find_if(unused.begin(), unused.end(),
                                     [&](const PlacedStep& one) { return one.step->id == id; });
      const StepOption* option =
          step == unused.end() ? nullptr : find_by_id(step->step->options, choice);
      if (option == nullptr || option->round > answer.round) {
        return Error{phrase("Round {} offers no further step “{}” for the lane “{}”.",
                            {answer.round, entry, lane.id})};
      }
      placed.push_back({&lane, step->step, option});
      unused.erase(step);
    }
  }
  return placed;
}

OrderProblem order_problem(const Interview& problem, std::span<const PlacedStep> steps) {
  for (std::size_t first = 0, end = 0; first < steps.size(); first = end) {
    while (end < steps.size() && steps[end].lane == steps[first].lane) ++end;
    OrderProblem found = lane_order_problem(problem, steps, first, end);
    if (!found.why.empty()) return found;
  }
  return {};
}

Result<AnswerDesign> design_of_answer(const Scenario& reference, const Answer& answer) {
  const Interview& problem = reference.challenge->interview;
  const Result<std::vector<PlacedStep>> steps = placed_steps(problem, answer);
  if (!steps) return steps.failure();
  if (const Phrase why = order_problem(problem, steps.value()).why; !why.empty()) return Error{why};
  return DesignWriter(steps.value(), answer.round).write(*reference.setup.code.text);
}

Scenario with_answer(Scenario reference, Answer answer) {
  Challenge answered = *reference.challenge;
  answered.interview.answer = std::move(answer);
  reference.challenge = share_challenge(std::move(answered));
  return reference;
}

std::size_t step_count(const AnswerSteps& steps) {
  std::size_t count = 0;
  for (const auto& [lane, entries] : steps) count += entries.size();
  return count;
}

std::vector<std::string> talking_points(const InterviewRound& round,
                                        std::span<const PlacedStep> steps) {
  std::vector<std::string> sentences;
  for (const TalkingPoint& point : round.say) {
    if ((point.with.empty() || has_any_of(steps, point.with)) && !has_any_of(steps, point.without))
      sentences.push_back(point.text);
  }
  return sentences;
}

Phrase follow_up_question(const Explanation& run) {
  const Phrase general = phrase("How do your steps meet the requirement “{}”?", {run.requirement});
  // The run has no fault, so none of its events is the cause.
  if (run.misses_goal && !run.requirement.empty()) return general;
  std::vector<Phrase> events = run.brief_faults;
  const auto expiry = std::find_if(run.steps.begin(), run.steps.end(),
                                   [](const ExplainedStep& step) { return !step.expired.empty(); });
  if (expiry != run.steps.end()) events.push_back(phrase("“{}” expires", {expiry->expired}));
  if (!events.empty()) return phrase("What if {}?", {joined_with_and(events)});
  if (Phrase question = concurrency_question(run); !question.empty()) return question;
  if (run.requirement.empty()) return run.headline;  // the script has thrown an error
  return general;
}

Status validate_interview(const Scenario& reference) {
  if (reference.setup.code.text == nullptr)
    return Error{"challenge: an interview problem needs a script under \"code\""};
  const Setup& setup = reference.setup;
  if (reference.fault_model || setup.network != NetworkSpec{} || !setup.links.empty() ||
      !setup.script.empty() || setup.until_us != Setup{}.until_us || setup.seed != Setup{}.seed ||
      !setup.defaults.empty() || !setup.parameters.empty() || !reference.claims.empty() ||
      !reference.expect.empty()) {
    return Error{
        "challenge: an interview problem takes the settings of its runs, such as the faults and "
        "the "
        "network, from its script; move those keys into the options of design()"};
  }
  const Interview& problem = reference.challenge->interview;
  if (Status distinct = check_distinct_ids(problem); !distinct) return distinct;
  if (const std::optional<Error> error = undefined_name(reference)) return *error;
  for (std::size_t i = 0; i < problem.rounds.size(); ++i) {
    const Status valid = validate_round(reference, i + 1);
    if (valid) continue;
    // A solution whose order makes no sense may only be the symptom of a mistake in the steps.
    const auto solution = placed_steps(problem, {i + 1, problem.rounds[i].solution});
    const std::vector<std::string> mistakes = step_mistakes(problem);
    if (solution && !order_problem(problem, solution.value()).why.empty() && !mistakes.empty())
      return Error{mistakes.front()};
    return Error{"challenge.rounds[" + std::to_string(i) + "]: " + valid.error_phrase()};
  }
  return Done{};
}

}  // namespace netsplit::challenge
