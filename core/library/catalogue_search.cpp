#include "core/library/catalogue_search.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/spelling.h"
#include "core/base/translatable.h"
#include "core/library/catalogue_topics.h"
#include "core/library/course.h"
#include "core/library/design_templates.h"
#include "core/library/fuzzy_match.h"
#include "core/library/library.h"
#include "core/library/topics.h"

namespace netsplit {
namespace {

struct EssayEntry {
  const char* title;
  std::string_view keywords;
  std::string_view section;
};

constexpr EssayEntry essay_entries[] = {
    {translatable("Why distributed systems are hard"),
     "essay article introduction overview fundamentals primer 8 eight fallacies setex", ""},
    {translatable("Explaining it in an interview"),
     "essay interview questions system design review", "explaining-it-in-an-interview"},
};

MatchGrade grade_of_experiment(const SearchHit& hit) {
  constexpr int good_rank_min = 20;
  constexpr int related_rank_min = 12;
  if (hit.rank >= good_rank_min) return MatchGrade::good;
  return hit.rank >= related_rank_min ? MatchGrade::related : MatchGrade::weak;
}

// These kinds introduce their topic, so they rank above an experiment that only mentions the query.
bool is_introduction(HitKind kind) {
  return kind == HitKind::essay || kind == HitKind::interview_problem ||
         kind == HitKind::playground;
}

class HitCollector {
 public:
  HitCollector(std::string_view query, const SearchLanguage& language)
      : query_(query), language_(language) {}

  void add_essay() {
    for (const EssayEntry& entry : essay_entries) {
      add_if_matching(
          hit_without_scenario(HitKind::essay, translatable("Essay"), entry.section, entry.title),
          std::string(entry.keywords));
    }
  }

  // The summary has the names by which candidates know a problem.
  void add_interview_problems() {
    for (const Scenario& problem : interview_problems()) {
      add_if_matching(
          hit_of(HitKind::interview_problem, translatable("Interview problem"), problem),
          words_of_scenario(problem) + " " + problem.summary);
    }
  }

  void add_of_topic(HitKind kind, const char* label, const CatalogueTopic& topic,
                    std::span<const Scenario* const> scenarios) {
    for (const Scenario* scenario : scenarios) {
      add_if_matching(hit_of(kind, label, *scenario), std::string(language_.label(topic.title)) +
                                                          " " + words_of_scenario(*scenario));
    }
  }

  // A folded experiment stands for itself only if the query is its id or its title.
  void add_experiments(std::span<const SearchHit> experiments) {
    std::set<const Scenario*> added;
    for (const SearchHit& found : experiments) {
      const Scenario& experiment = *found.scenario;
      const Scenario* main = find_listed(folded_under(experiment.id));
      const bool is_named =
          experiment.id == query_ || is_query(language_.text(experiment, experiment.title));
      const bool is_variant = main != nullptr && !is_named;
      const Scenario& listed = is_variant ? *main : experiment;
      if (added.insert(&listed).second) add_experiment(HitKind::experiment, listed, found);
      if (is_variant) add_experiment(HitKind::variant, experiment, found);
    }
  }

  void add_templates() {
    for (const DesignTemplate& source : design_templates) {
      add_if_matching(hit_without_scenario(HitKind::design_template, translatable("Template"),
                                           source.name, source.title),
                      {});
    }
  }

  // Hits of equal grade stay in the order in which they were added.
  std::vector<CatalogueHit> best_first() && {
    std::stable_sort(hits_.begin(), hits_.end(), [](const CatalogueHit& a, const CatalogueHit& b) {
      return a.grade > b.grade;
    });
    return std::move(hits_);
  }

 private:
  bool is_query(std::string_view title) const { return lower_case(title) == lower_case(query_); }

  std::string words_of_scenario(const Scenario& scenario) const {
    return scenario.id + " " + scenario.title + " " +
           std::string(language_.text(scenario, scenario.summary));
  }

  CatalogueHit hit_of(HitKind kind, const char* label, const Scenario& scenario) const {
    return {.kind = kind,
            .id = scenario.id,
            .title = std::string(language_.text(scenario, scenario.title)),
            .label = language_.label(label),
            .scenario = &scenario};
  }

  CatalogueHit hit_without_scenario(HitKind kind, const char* label, std::string_view id,
                                    const char* title) const {
    return {.kind = kind,
            .id = std::string(id),
            .title = std::string(language_.label(title)),
            .label = language_.label(label)};
  }

  void add_experiment(HitKind kind, const Scenario& experiment, const SearchHit& found) {
    const bool is_lesson = find_in_course(experiment.id) != nullptr;
    CatalogueHit hit = hit_of(kind, translatable(is_lesson ? "Lesson" : "Experiment"), experiment);
    hit.grade = is_query(hit.title) ? MatchGrade::whole_title : grade_of_experiment(found);
    hits_.push_back(std::move(hit));
  }

  void add_if_matching(CatalogueHit hit, const std::string& other_words) {
    hit.grade = grade_of_match(query_, hit.title, std::string(hit.label) + " " + other_words);
    if (hit.grade == MatchGrade::weak && is_introduction(hit.kind)) hit.grade = MatchGrade::related;
    if (hit.grade != MatchGrade::none) hits_.push_back(std::move(hit));
  }

  std::string_view query_;
  SearchLanguage language_;
  std::vector<CatalogueHit> hits_;
};

}  // namespace

MatchGrade grade_of_match(std::string_view query, std::string_view title,
                          std::string_view other_words) {
  constexpr int word_in_title_rank = 4;
  const int rank = match_rank(query, title, other_words);
  if (rank == 0) return MatchGrade::none;
  if (lower_case(title) == lower_case(query)) return MatchGrade::whole_title;
  return rank >= word_in_title_rank ? MatchGrade::good : MatchGrade::weak;
}

std::vector<CatalogueHit> search_built_in(std::string_view query,
                                          std::span<const SearchHit> experiments,
                                          const SearchLanguage& language) {
  if (query.find_first_not_of(' ') == query.npos) return {};
  HitCollector hits(query, language);
  hits.add_essay();
  hits.add_interview_problems();
  for (const CatalogueTopic& topic : catalogue_topics())
    hits.add_of_topic(HitKind::playground, translatable("Playground"), topic, topic.playgrounds);
  hits.add_experiments(experiments);
  for (const CatalogueTopic& topic : catalogue_topics())
    hits.add_of_topic(HitKind::challenge, translatable("Challenge"), topic, topic.challenges);
  hits.add_templates();
  return std::move(hits).best_first();
}

}  // namespace netsplit
