#include "ui/screens/catalogue/library_sections.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/library/catalogue_topics.h"
#include "core/library/challenge/rules.h"
#include "core/library/library.h"
#include "core/library/topics.h"
#include "ui/panels/playground_cards.h"
#include "ui/screens/catalogue/course_progress.h"
#include "ui/screens/catalogue/own_sections.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

CatalogueTile scenario_tile(const std::string& control_prefix, const Scenario& scenario) {
  return {.control = control_prefix + scenario.id,
          .title = std::string(translated(scenario, scenario.title)),
          .hint = translated(scenario, scenario.summary),
          .open = command_action("learn:" + scenario.id)};
}

std::string solved_text(const Scenario& listed, const SolvedChallenge& solved) {
  if (solved.par < 0) return std::string(t("Shown to be impossible"));
  const bool fixes = is_fix_it(listed.id);
  const auto score = [&](std::int64_t value) {
    return translated(challenge::score_text(fixes ? ChallengeKind::fix_it : ChallengeKind::break_it,
                                            solved.unit, value));
  };
  return fixes ? t("Cost {} · par {}", {score(solved.score), score(solved.par)})
               : t("{} · par {}", {score(solved.score), solved.par});
}

std::vector<CatalogueTile> lesson_tiles(const SavedSession& saved,
                                        std::span<const CourseStep> lessons) {
  std::vector<CatalogueTile> tiles;
  for (const CourseStep& step : lessons) {
    if (const Scenario* lesson = find_listed(step.scenario))
      tiles.push_back(experiment_tile(saved, *lesson));
  }
  return tiles;
}

std::vector<CatalogueTile> challenge_tiles(const SavedSession& saved, const CatalogueTopic& topic) {
  std::vector<CatalogueTile> tiles;
  tiles.reserve(topic.challenges.size());
  for (const Scenario* listed : topic.challenges) tiles.push_back(challenge_tile(saved, *listed));
  return tiles;
}

std::string reading_progress(const SavedSession& saved, std::span<const CourseStep> lessons) {
  if (lessons.empty()) return {};
  return t("{} of {} read", {lessons_read(saved, lessons), lessons.size()});
}

std::string solving_progress(const SavedSession& saved, const CatalogueTopic& topic) {
  if (topic.challenges.empty()) return {};
  const auto is_solved = [&](const Scenario* one) { return saved.solution_of(one->id) != nullptr; };
  const auto solved = std::count_if(topic.challenges.begin(), topic.challenges.end(), is_solved);
  return t("{} of {} solved", {solved, topic.challenges.size()});
}

void toggle_fold(std::set<std::string>& unfolded, const std::string& control) {
  if (unfolded.erase(control) == 0) unfolded.insert(control);
}

// A phone folds each topic behind its heading, so that all topics fit on one screen. Returns
// whether the topic's contents are shown.
bool topic_heading(CataloguePage& page, const CatalogueTopic& topic, const std::string& control,
                   std::set<std::string>& unfolded) {
  const SavedSession& saved = page.workspace.saved;
  std::string progress = reading_progress(saved, topic.lessons);
  if (!progress.empty() && !topic.challenges.empty()) progress += " · ";
  progress += solving_progress(saved, topic);
  if (progress.empty()) {
    const auto is_read = [&](const Scenario* one) { return saved.has_read(one->id); };
    const auto read = std::count_if(topic.experiments.begin(), topic.experiments.end(), is_read);
    progress = t("{} of {} read", {read, topic.experiments.size()});
  }
  const bool folds = page.workspace.places.form == Form::narrow;
  const Rect row = page.heading(t(topic.title), progress, folds ? px(26) : 0);
  if (!folds) return true;
  Controls& controls = page.workspace.controls;
  if (touch_area(controls, control, row).pressed) toggle_fold(unfolded, control);
  const bool is_unfolded = unfolded.contains(control);
  controls.describe(control, t(topic.title), {}, is_unfolded);
  draw_icon(ImGui::GetWindowDrawList(), is_unfolded ? Icon::chevron_down : Icon::chevron_right,
            {row.x + px(9), row.y + px(20)}, px(14), palette().muted);
  return is_unfolded;
}

// Adds the experiment's tile. If others are folded under it, the tile has a button that lists them.
void add_with_variants(CataloguePage& page, const Scenario& experiment,
                       std::set<std::string>& unfolded, std::vector<CatalogueTile>& tiles) {
  const std::size_t main = tiles.size();
  tiles.push_back(experiment_tile(page.workspace.saved, experiment));
  const std::string control = "catalogue.variants." + experiment.id;
  const bool is_unfolded = unfolded.contains(control);
  const std::string title = tiles[main].title;
  const std::vector<const Scenario*> variants = variants_of(experiment.id);
  if (variants.empty()) return;
  tiles[main].buttons_width = page.target_size() + px(6);
  tiles[main].draw_buttons = [&page, &unfolded, control, title, is_unfolded](const Rect& room) {
    Controls& controls = page.workspace.controls;
    if (button(controls, control, {room.x, room.y, room.h, room.h},
               {.icon = Icon::branch, .tip = t("Variants"), .plain = true, .on = is_unfolded}))
      toggle_fold(unfolded, control);
    controls.describe(control, title + ": " + std::string(t("Variants")), {}, is_unfolded);
  };
  if (!is_unfolded) return;
  for (const Scenario* variant : variants) {
    tiles.push_back(experiment_tile(page.workspace.saved, *variant));
    tiles.back().about = t("Variant of: {}", {title});
    tiles.back().icon = Icon::branch;
  }
}

void topic_contents(CataloguePage& page, const CatalogueTopic& topic, const std::string& control,
                    std::set<std::string>& unfolded) {
  const SavedSession& saved = page.workspace.saved;
  std::vector<CatalogueTile> tiles;
  tiles.reserve(topic.experiments.size());
  for (const Scenario* playground : topic.playgrounds)
    tiles.push_back(playground_tile(saved, *playground));
  page.group(t("Playgrounds"), tiles);
  tiles.clear();
  for (const CourseStep& step : topic.lessons)
    add_with_variants(page, *find_listed(step.scenario), unfolded, tiles);
  page.group(t("Lessons"), tiles);
  page.group(t("Challenges"), challenge_tiles(saved, topic));

  const bool folds = !topic.playgrounds.empty() || !topic.lessons.empty();
  if (folds) {
    const std::string label = translated(
        plural(topic.experiments.size(), "{} further experiment", "{} further experiments"));
    const bool is_unfolded = unfolded.contains(control);
    if (page.row_button(control, {.icon = is_unfolded ? Icon::chevron_down : Icon::chevron_right,
                                  .label = label,
                                  .plain = true,
                                  .on = is_unfolded}))
      toggle_fold(unfolded, control);
    if (!is_unfolded) return;
  }
  tiles.clear();
  for (const Scenario* experiment : topic.experiments)
    add_with_variants(page, *experiment, unfolded, tiles);
  page.grid(tiles);
}

void course_completed(CataloguePage& page) {
  page.paragraph(t("You have read the whole course."));
  const auto verify = [](Workspace& workspace) {
    workspace.command("learn", course().back().scenario);
    workspace.command("verify", {});
  };
  const CatalogueTile tile{
      .control = "start.search",
      .title = std::string(t("Find a bug on your own")),
      .about = std::string(t("Verify a design: search its runs for a violation under faults.")),
      .open = verify,
      .icon = Icon::branch,
      .is_suggested = true};
  page.grid({&tile, 1}, 1);
}

}  // namespace

CatalogueTile playground_tile(const SavedSession& saved, const Scenario& playground) {
  CatalogueTile tile = scenario_tile("start.", playground);
  tile.about = tile.hint.substr(0, tile.hint.find(". "));
  tile.playground = &playground;
  const std::size_t goals = playground.playground->goals.size();
  const std::size_t met = saved_goal_count(saved, playground);
  if (met > 0) tile.about += " · " + t("{} of {} goals met", {met, goals});
  tile.is_done = met > 0 && met == goals;
  return tile;
}

CatalogueTile experiment_tile(const SavedSession& saved, const Scenario& experiment) {
  CatalogueTile tile = scenario_tile("scenario.", experiment);
  tile.is_done = saved.has_read(experiment.id);
  tile.icon = Icon::play;
  if (const CourseStep* step = find_in_course(experiment.id)) {
    tile.number = static_cast<std::size_t>(step - course().data()) + 1;
    tile.control = "start.lesson." + std::to_string(tile.number - 1);
    tile.hint = translated(step->learned);
    tile.is_suggested = step == first_unread_lesson(saved);
  }
  return tile;
}

CatalogueTile challenge_tile(const SavedSession& saved, const Scenario& challenge) {
  CatalogueTile tile = scenario_tile("start.challenge.", challenge);
  const bool fixes = is_fix_it(challenge.id);
  tile.about = fixes ? t("Fix it") : t("Break it");
  tile.icon = fixes ? Icon::pencil : Icon::scissors;
  tile.icon_color = fixes ? palette().sky : palette().orange;
  if (const SolvedChallenge* solved = saved.solution_of(challenge.id)) {
    tile.about += " · " + solved_text(challenge, *solved);
    tile.is_done = true;
  }
  return tile;
}

CatalogueTile interview_tile(const SavedSession& saved, const Scenario& problem) {
  CatalogueTile tile = scenario_tile("start.challenge.", problem);
  tile.about = tile.hint.substr(0, tile.hint.find(". "));
  tile.icon = Icon::question;
  tile.icon_color = palette().sky;
  if (const SolvedChallenge* solved = saved.solution_of(problem.id)) {
    const Phrase steps = challenge::score_text(ChallengeKind::interview, {}, solved->score);
    tile.about = t("{} · par {}", {translated(steps), solved->par});
    tile.is_done = true;
  }
  return tile;
}

void learn_section(CataloguePage& page) {
  const SavedSession& saved = page.workspace.saved;
  std::vector<CatalogueTile> tiles{{.control = "start.essay",
                                    .title = std::string(t("Read the essay")),
                                    .about = std::string(t("Why distributed systems are hard")),
                                    .open = command_action("essay"),
                                    .icon = Icon::external},
                                   {.control = "start.lessons",
                                    .title = std::string(t("All lessons of the course")),
                                    .about = reading_progress(saved, course()),
                                    .open = command_action("start:course"),
                                    .icon = Icon::list},
                                   {.control = "start.topics",
                                    .title = std::string(t("All experiments")),
                                    .about = std::string(t("By topic, including famous failures")),
                                    .open = command_action("start:topics"),
                                    .icon = Icon::search}};
  if (const CourseStep* step = first_unread_lesson(saved)) {
    CatalogueTile next = experiment_tile(saved, *find_listed(step->scenario));
    const bool has_begun = lessons_read(saved, course()) > 0;
    next.control = "start.course";
    next.about =
        std::exchange(next.title, has_begun ? t("Continue the course") : t("Start the course"));
    tiles.insert(tiles.begin() + 1, std::move(next));
  }
  page.column.skip(8);
  page.grid(tiles, page.column.width() < px(1160) ? 2 : 4);
  page.heading(t("Playgrounds"));
  playground_cards(page.workspace, page.column);
}

std::size_t topics_section(CataloguePage& page, std::set<std::string>& unfolded,
                           std::optional<std::size_t> wanted) {
  std::size_t in_view = 0;
  for (std::size_t i = 0; i < catalogue_topics().size(); ++i) {
    const float top = page.column.y() - ImGui::GetWindowPos().y;
    if (wanted == i) ImGui::SetScrollFromPosY(top, 0);
    if (top < px(120)) in_view = i;
    const CatalogueTopic& topic = catalogue_topics()[i];
    const std::string control = "catalogue.topic." + std::to_string(i);
    if (!topic_heading(page, topic, control, unfolded)) continue;
    topic_contents(page, topic, control + ".more", unfolded);
    page.column.skip(20);
  }
  return in_view;
}

void course_section(CataloguePage& page) {
  const SavedSession& saved = page.workspace.saved;
  if (first_unread_lesson(saved) == nullptr) course_completed(page);
  for (const CourseUnit& unit : course_units()) {
    page.heading(translated(unit.title), reading_progress(saved, unit.lessons));
    std::vector<CatalogueTile> tiles = lesson_tiles(saved, unit.lessons);
    for (CatalogueTile& tile : tiles) tile.about = std::exchange(tile.hint, {});
    page.grid(tiles);
    page.column.skip(14);
  }
  page.heading(translated(after_course().name));
  static const std::vector<const Scenario*> further = scenarios_of(after_course());
  std::vector<CatalogueTile> tiles;
  for (const Scenario* experiment : further) {
    tiles.push_back(experiment_tile(saved, *experiment));
    tiles.back().control = "start.further." + experiment->id;
  }
  page.grid(tiles);
}

void challenges_section(CataloguePage& page, std::span<const ShareLink> linked) {
  const SavedSession& saved = page.workspace.saved;
  std::vector<CatalogueTile> problems;
  for (const Scenario& problem : interview_problems())
    problems.push_back(interview_tile(saved, problem));
  const auto solved = std::count_if(problems.begin(), problems.end(),
                                    [](const CatalogueTile& tile) { return tile.is_done; });
  page.heading(t("Interview problems"), t("{} of {} solved", {solved, problems.size()}));
  page.paragraph(
      t("Build an answer from steps, without code. Netsplit finds a run that breaks "
        "your answer, or proves the answer right."));
  page.grid(problems);
  page.column.skip(14);
  linked_challenges(page, linked);
  page.heading(t("Challenges"));
  page.paragraph(std::string(t("Break it")) + ": " +
                 std::string(t("You are the network. Reach the goal in as few moves as you can; "
                               "par is the best known score.")));
  page.paragraph(std::string(t("Fix it")) + ": " +
                 std::string(t("Change parameters or code. A fuzzer, which injects random faults, "
                               "and a model checker test your fix.")));
  if (page.row_button(
          "start.export",
          {.icon = Icon::save, .label = t("Export progress"), .enabled = !saved.solved.empty()}))
    page.chosen = command_action("challenge:export");
  for (const CatalogueTopic& topic : catalogue_topics()) {
    if (topic.challenges.empty()) continue;
    page.heading(t(topic.title), solving_progress(saved, topic));
    page.grid(challenge_tiles(saved, topic));
    page.column.skip(14);
  }
}

}  // namespace netsplit::ui
