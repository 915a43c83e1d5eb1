#include "core/library/challenge/interview_mistakes.h"

#include <algorithm>
#include <map>

#include "core/base/error_text.h"

namespace netsplit::challenge {
namespace {

// A step with one of its options.
struct StepChoice {
  const InterviewStep* step = nullptr;
  const StepOption* option = nullptr;

  std::string name() const { return step->id + (option->id.empty() ? "" : ":" + option->id); }
  friend bool operator==(const StepChoice&, const StepChoice&) = default;
};

std::vector<StepChoice> choices_in_lane(const Interview& problem, const std::string& lane) {
  std::vector<StepChoice> choices;
  for (const InterviewStep& step : problem.steps) {
    if (!std::ranges::contains(step.lanes, lane)) continue;
    for (const StepOption& option : step.options) choices.push_back({&step, &option});
  }
  return choices;
}

// Whether `later` can follow `earlier`, and needs it or one of its alternatives.
bool is_prerequisite(const StepChoice& earlier, const StepChoice& later) {
  if (!later.step->closes.empty())
    return earlier.step->id == later.step->closes && !earlier.option->close.empty();
  return std::ranges::contains(later.option->after, earlier.step->id) ||
         std::ranges::contains(later.option->after, earlier.name());
}

// The choices whose prerequisites can be placed before them. A lane has each step only once, so one
// option of a step cannot come after another.
std::vector<StepChoice> placeable_choices(const std::vector<StepChoice>& offered) {
  std::vector<StepChoice> placeable;
  for (bool has_grown = true; has_grown;) {
    has_grown = false;
    for (const StepChoice& choice : offered) {
      const bool is_free = choice.step->closes.empty() && choice.option->after.empty();
      const auto enables = [&](const StepChoice& earlier) {
        return earlier.step != choice.step && is_prerequisite(earlier, choice);
      };
      if (std::ranges::contains(placeable, choice)) continue;
      if (!is_free && std::none_of(placeable.begin(), placeable.end(), enables)) continue;
      placeable.push_back(choice);
      has_grown = true;
    }
  }
  return placeable;
}

// Follows the prerequisites of a choice that cannot be placed, until they end or repeat. Returns
// nothing if the cause lies in another choice, which gets the message.
std::string why_not_placeable(const StepChoice& first, const std::vector<StepChoice>& offered,
                              const std::string& lane) {
  std::vector<StepChoice> path{first};
  std::string chain = in_quotes(first.name());
  while (true) {
    const StepChoice last = path.back();
    const auto next = std::find_if(offered.begin(), offered.end(), [&](const StepChoice& earlier) {
      return is_prerequisite(earlier, last);
    });
    if (next == offered.end()) break;
    chain += " after " + in_quotes(next->name());
    if (next->step == first.step)
      return "\"after\" forms a cycle, so none of these steps can come first: " + chain;
    if (std::ranges::contains(path, *next)) return {};
    path.push_back(*next);
  }
  if (path.size() > 1) return {};
  if (first.step->closes.empty())
    return "\"after\" names no step that the lane " + in_quotes(lane) + " offers";
  return "\"closes\" names " + in_quotes(first.step->closes) +
         ", which opens no block in the lane " + in_quotes(lane) +
         "; expected a step with \"close\"";
}

// Empty if an answer can use the choice in this lane, or if the mistake is in another step.
std::string mistake_in_lane(const Interview& problem, const StepChoice& choice,
                            const std::string& lane) {
  const std::vector<StepChoice> offered = choices_in_lane(problem, lane);
  if (!std::ranges::contains(placeable_choices(offered), choice))
    return why_not_placeable(choice, offered, lane);
  const auto closes_it = [&](const StepChoice& other) {
    return other.step->closes == choice.step->id;
  };
  if (choice.option->close.empty() || std::any_of(offered.begin(), offered.end(), closes_it))
    return {};
  return "no step of the lane " + in_quotes(lane) + " closes its block";
}

std::string mistake_in_undoes(const Interview& problem, const InterviewStep& step) {
  if (step.undoes.empty()) return {};
  if (step.undoes == step.id) return "\"undoes\" names the step itself; expected another step";
  for (const std::string& lane : step.lanes) {
    for (const StepChoice& other : choices_in_lane(problem, lane)) {
      if (other.step->id == step.undoes) return {};
    }
  }
  return "\"undoes\" names " + in_quotes(step.undoes) + ", which none of the step's lanes offers";
}

// `places` has the JSON path of each id so far.
Status add_distinct_id(std::map<std::string, std::string>& places, const std::string& id,
                       const std::string& list, std::size_t index) {
  const std::string place = list + "[" + std::to_string(index) + "]";
  const auto [known, is_new] = places.emplace(id, place);
  if (is_new) return Done{};
  return Error{place + ": the id " + in_quotes(id) + " is used twice, here and in " +
               known->second + "; expected a different id"};
}

}  // namespace

Status check_distinct_ids(const Interview& problem) {
  // Lanes and steps share their ids, because "with" can name either.
  std::map<std::string, std::string> places;
  for (std::size_t i = 0; i < problem.lanes.size(); ++i) {
    Status added = add_distinct_id(places, problem.lanes[i].id, "challenge.lanes", i);
    if (!added) return added;
  }
  for (std::size_t i = 0; i < problem.steps.size(); ++i) {
    const InterviewStep& step = problem.steps[i];
    Status added = add_distinct_id(places, step.id, "challenge.steps", i);
    const std::string options = "challenge.steps[" + std::to_string(i) + "].options";
    std::map<std::string, std::string> option_places;
    for (std::size_t k = 0; added && k < step.options.size(); ++k)
      added = add_distinct_id(option_places, step.options[k].id, options, k);
    if (!added) return added;
  }
  return Done{};
}

std::vector<std::string> step_mistakes(const Interview& problem) {
  std::vector<std::string> mistakes;
  const auto add = [&](const std::string& name, const std::string& mistake) {
    if (!mistake.empty()) mistakes.push_back("challenge.steps: " + name + ": " + mistake);
  };
  for (const InterviewStep& step : problem.steps) {
    for (const StepOption& option : step.options) {
      const StepChoice choice{&step, &option};
      // An option may be meant for only one of its step's lanes.
      const auto works_in = [&](const std::string& lane) {
        return mistake_in_lane(problem, choice, lane).empty();
      };
      if (std::none_of(step.lanes.begin(), step.lanes.end(), works_in))
        add(choice.name(), mistake_in_lane(problem, choice, step.lanes.front()));
    }
    add(step.id, mistake_in_undoes(problem, step));
  }
  return mistakes;
}

}  // namespace netsplit::challenge
