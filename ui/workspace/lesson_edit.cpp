#include "ui/workspace/lesson_edit.h"

#include <algorithm>
#include <charconv>
#include <memory>
#include <utility>

#include "core/scenario/lessons/lesson.h"
#include "core/scenario/lessons/lesson_reader.h"
#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

constexpr std::uint64_t ahead_steps_max = 200'000;
constexpr std::size_t suggested_most = 3;
// How one looks for the next change of a field.
constexpr Time looked_every_us = milliseconds(250);
constexpr int looked_most = 40;

void add_field_paths(const Row& row, const std::string& before, std::vector<std::string>& paths) {
  for (const Row& child : row.children) {
    if (child.hint == Hint::group)
      add_field_paths(child, before + child.name + ".", paths);
    else
      paths.push_back(before + child.name);
  }
}

std::string somewhere_else(const std::string& answer) {
  std::int64_t number = 0;
  const char* end = answer.data() + answer.size();
  const auto read = std::from_chars(answer.data(), end, number);
  const bool whole = read.ec == std::errc() && read.ptr == end && number < INT64_MAX;
  return whole ? std::to_string(number + 1) : std::string(t("something else"));
}

}  // namespace

void make_own(Scenario& scenario) {
  scenario.original.clear();
  if (scenario.id.empty()) return;
  scenario.id.clear();
  scenario.chapter.clear();
  scenario.order = 0;
  scenario.next.clear();
}

std::size_t insert_step(std::vector<LessonStep>& lesson, LessonStep step) {
  const auto at = std::find_if(lesson.begin(), lesson.end(),
                               [&](const LessonStep& other) { return other.at_us > step.at_us; });
  const auto place = at - lesson.begin();
  lesson.insert(at, std::move(step));
  return static_cast<std::size_t>(place);
}

std::size_t move_step(std::vector<LessonStep>& lesson, std::size_t index, bool up) {
  if (up ? index == 0 : index + 1 >= lesson.size()) return index;
  const std::size_t other = up ? index - 1 : index + 1;
  std::swap(lesson[index], lesson[other]);
  std::swap(lesson[index].at_us, lesson[other].at_us);
  std::swap(lesson[index].when, lesson[other].when);
  return other;
}

std::vector<std::string> field_paths(const Session& session, const std::string& node) {
  std::vector<std::string> paths;
  const NodeId id = session.find_node(node);
  if (id != nobody) add_field_paths(session.node(id).state, "", paths);
  return paths;
}

Result<std::string> ask_run(OpenRun& run, const LessonStep& step) {
  if (!run.simulate_to(step.reveal.at_us, ahead_steps_max))
    return Error{phrase("Simulating that far ahead takes too many steps. Choose an earlier time.")};
  return reveal_answer(*run.timeline, step).text;
}

Time change_after(OpenRun& run, const LessonStep& step, Time usual_us) {
  LessonStep then = step;
  then.reveal.at_us = step.at_us;
  const Result<std::string> now = ask_run(run, then);
  std::string last = now ? now.value() : std::string();
  for (int i = 0; now && i < looked_most; ++i) {
    then.reveal.at_us += looked_every_us;
    if (then.reveal.at_us > run.session().setup().until_us) break;
    const Result<std::string> said = ask_run(run, then);
    if (!said) break;
    if (said.value() == last && last != now.value() && last != "nobody") return then.reveal.at_us;
    last = said.value();
  }
  return usual_us;
}

Status find_answers(OpenRun& run, LessonStep& step) {
  step.answers.clear();
  step.explanations.clear();
  step.reveal.values.clear();
  const Result<std::string> truth = ask_run(run, step);
  if (!truth) return truth.failure();
  if (truth.value().empty()) {
    return Error{phrase("{} has no such field at {}.",
                        {step.reveal.node, duration_text(step.reveal.at_us)})};
  }
  step.answers.push_back(truth.value());
  const auto offer = [&](const std::string& answer) {
    const bool known =
        std::find(step.answers.begin(), step.answers.end(), answer) != step.answers.end();
    if (!answer.empty() && !known && step.answers.size() < suggested_most)
      step.answers.push_back(answer);
  };
  LessonStep other = step;
  other.reveal.at_us = std::min(step.at_us, step.reveal.at_us);
  offer(reveal_answer(*run.timeline, other).text);
  const std::int32_t count = std::min(run.session().node_count(), 12);
  // Of nodes the others of the same kind are the likely guesses.
  const NodeId meant = run.session().find_node(truth.value());
  for (std::int32_t i = 0; i < count && meant != nobody; ++i) {
    const NodeView node = run.session().node(NodeId{i});
    if (node.role == run.session().node(meant).role) offer(node.name);
  }
  for (std::int32_t i = 0; i < count; ++i) {
    other.reveal.node = run.session().node(NodeId{i}).name;
    for (const Time at_us : {step.reveal.at_us, step.at_us}) {
      other.reveal.at_us = at_us;
      if (const Result<std::string> answer = ask_run(run, other)) offer(answer.value());
    }
  }
  if (step.answers.size() == 1) step.answers.push_back(somewhere_else(step.answers.front()));
  // Its place must not tell which one is right.
  std::sort(step.answers.begin(), step.answers.end());
  return Done{};
}

}  // namespace netsplit::ui
