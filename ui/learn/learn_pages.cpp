#include "ui/learn/learn_pages.h"

#include <algorithm>
#include <utility>

#include "core/base/escape.h"
#include "core/library/course.h"
#include "core/library/glossary.h"
#include "core/library/topics.h"
#include "ui/diagrams/run_picture.h"
#include "ui/learn/article.h"
#include "ui/learn/html.h"

namespace netsplit::ui {
namespace {

using Lessons = std::vector<const Scenario*>;

constexpr std::size_t term_lessons_max = 3;

struct LearnContents {
  std::string site;
  Lessons course;
  std::vector<Lessons> chapters;  // none is empty
};

LearnContents contents_of(std::span<const Scenario* const> experiments) {
  LearnContents contents;
  for (const CourseStep& step : course()) {
    for (const Scenario* scenario : experiments) {
      if (scenario->id == step.scenario) contents.course.push_back(scenario);
    }
  }
  std::vector<Lessons>& chapters = contents.chapters;
  for (const Scenario* scenario : experiments) {
    if (scenario->lesson.empty() && !folded_under(scenario->id).empty()) continue;
    const auto found = std::find_if(chapters.begin(), chapters.end(), [&](const Lessons& chapter) {
      return chapter.front()->chapter == scenario->chapter;
    });
    (found == chapters.end() ? chapters.emplace_back() : *found).push_back(scenario);
  }
  return contents;
}

// "5 Fencing" is called "Fencing".
std::string chapter_name(const Scenario& scenario) {
  const std::string& chapter = scenario.chapter;
  return chapter.substr(std::min(chapter.find_first_not_of("0123456789 "), chapter.size()));
}

std::string unit_anchor(const CourseUnit& unit) { return "unit-" + html_anchor(unit.title); }

// A lesson of the course leads on through the course, and any other through its chapter.
ArticlePlace article_place(const Scenario& scenario, const Lessons& chapter,
                           const Lessons& course) {
  const bool in_course = std::find(course.begin(), course.end(), &scenario) != course.end();
  const Lessons& list = in_course ? course : chapter;
  const auto at = std::find(list.begin(), list.end(), &scenario);
  ArticlePlace place{chapter_name(scenario), html_anchor(chapter_name(scenario))};
  for (const CourseUnit& unit : course_units()) {
    const auto is_this = [&](const CourseStep& step) { return step.scenario == scenario.id; };
    if (std::none_of(unit.lessons.begin(), unit.lessons.end(), is_this)) continue;
    place.label = "Lesson " + std::to_string(at - list.begin() + 1) + " of " +
                  std::to_string(list.size()) + " \u00B7 " + std::string(unit.title);
    place.index_anchor = unit_anchor(unit);
  }
  if (at != list.begin()) place.previous = *(at - 1);
  if (at + 1 != list.end()) place.next = *(at + 1);
  place.ends_course = in_course && place.next == nullptr;
  return place;
}

// Returns an empty string if none of the unit's lessons has an article.
Result<std::string> unit_html(const CourseUnit& unit, const Lessons& course, FigureWriter& writer) {
  const Scenario* first = nullptr;
  std::string items;
  for (const CourseStep& step : unit.lessons) {
    const auto at = std::find_if(course.begin(), course.end(),
                                 [&](const Scenario* one) { return one->id == step.scenario; });
    if (at == course.end()) continue;
    if (first == nullptr) first = *at;
    items += "<li value=\"" + std::to_string(at - course.begin() + 1) + "\">" +
             html_link((*at)->id + "/", (*at)->title) + html_element("p", step.learned) + "</li>\n";
  }
  if (first == nullptr) return std::string();
  const Result<std::string> cover = lesson_cover(*first, writer);
  if (!cover) return cover.failure();
  return R"(<section class="unit" id=")" + unit_anchor(unit) + "\">\n" +
         html_element("h3", unit.title) + "<div class=\"stage\">" + cover.value() +
         "</div>\n<ol class=\"course\">\n" + items + "</ol>\n</section>\n";
}

// search.js reveals the field, so that a reader without JavaScript sees no dead control.
constexpr std::string_view search_html = R"(<div id="search" role="search" hidden>
<label>Search the lessons <input type="search" placeholder="quorum, Kafka, race condition"></label>
<p role="status"></p><ul class="chapter"></ul>
</div>
<script type="module" src="search.js"></script>
)";

// The search matches these words as well as the title.
std::string search_keywords(const Scenario& lesson) {
  std::string words = lesson.id + " " + chapter_name(lesson) + " " + lesson.takeaway.used_in;
  for (const LessonStep& step : lesson.lesson) {
    for (const std::string& term : step.terms) words += " " + term;
  }
  return words;
}

// The list has the chapter's anchor, so that a link to the chapter unfolds it.
std::string folded_chapter_html(const Lessons& chapter) {
  const std::string name = chapter_name(*chapter.front());
  std::string out = "<details><summary>" + xml_escaped(name) + " <small>" +
                    std::to_string(chapter.size()) + (chapter.size() == 1 ? " lesson" : " lessons");
  out += R"(</small></summary><ul class="chapter" id=")" + html_anchor(name) + "\">\n";
  for (const Scenario* lesson : chapter) {
    out += "<li data-keywords=\"" + xml_escaped(search_keywords(*lesson)) + "\">" +
           html_link(lesson->id + "/", lesson->title) + "</li>\n";
  }
  return out + "</ul></details>\n";
}

Result<std::string> index_document(const LearnContents& contents) {
  const std::string title = "Distributed systems, one failure at a time";
  const std::string description =
      "Short illustrated lessons on network faults, partitions, idempotency, atomic commit, "
      "fencing, clocks and consensus. Each follows a simulated run that you can replay and change.";
  std::string out = html_element("h1", title) + html_element("p", description, "lead");
  out += search_html;
  out += "<p>To look something up, see " + html_link("#chapters", "all lessons by chapter") +
         " or " + html_link("glossary/", "the glossary") + ".</p>\n";
  out += "<h2 id=\"course\">The course</h2>\n";
  FigureWriter writer;
  for (const CourseUnit& unit : course_units()) {
    const Result<std::string> section = unit_html(unit, contents.course, writer);
    if (!section) return section.failure();
    out += section.value();
  }
  out += "<h2 id=\"chapters\">All lessons by chapter</h2>\n";
  for (const Lessons& chapter : contents.chapters) out += folded_chapter_html(chapter);
  return html_document({title, description, "./", writer.style_sheet(), out,
                        preview_image_url(contents.site, "home")});
}

bool explains_term(const Scenario& scenario, std::string_view term) {
  return std::any_of(scenario.lesson.begin(), scenario.lesson.end(), [&](const LessonStep& step) {
    return std::find(step.terms.begin(), step.terms.end(), term) != step.terms.end();
  });
}

// The first few lessons that explain the term, beginning with those of the course.
std::string term_lessons_html(std::string_view term, const LearnContents& contents) {
  Lessons found;
  const auto search = [&](const Lessons& lessons) {
    for (const Scenario* lesson : lessons) {
      if (found.size() < term_lessons_max && explains_term(*lesson, term) &&
          std::find(found.begin(), found.end(), lesson) == found.end())
        found.push_back(lesson);
    }
  };
  search(contents.course);
  for (const Lessons& chapter : contents.chapters) search(chapter);
  std::string out;
  for (const Scenario* lesson : found)
    out += "<li>" + html_link("../" + lesson->id + "/", lesson->title) + "</li>";
  return out.empty() ? out : "<ul>" + out + "</ul>";
}

std::string glossary_document(const LearnContents& contents) {
  const std::string title = "Glossary of distributed systems";
  const std::string description =
      "Short definitions of the field's terms, with links to the lessons that show them at work.";
  std::string initials;
  std::string entries;
  std::string initial;
  for (const GlossaryEntry& entry : glossary()) {
    const std::string anchor = html_anchor(entry.term);
    if (std::exchange(initial, anchor.substr(0, 1)) != anchor.substr(0, 1))
      initials += html_link("#" + anchor, initial);
    entries += "<div id=\"" + anchor + "\">" + html_element("dt", entry.term) + "<dd>" +
               xml_escaped(entry.definition) + term_lessons_html(entry.term, contents) +
               "</dd></div>\n";
  }
  return html_document({title, description, "../", "",
                        html_element("h1", title) + html_element("p", description, "lead") +
                            R"(<nav class="initials" aria-label="Initial letters">)" + initials +
                            "</nav>\n<dl class=\"glossary\">\n" + entries + "</dl>\n",
                        preview_image_url(contents.site, "home")});
}

}  // namespace

Result<std::vector<SiteFile>> learn_pages(std::span<const Scenario* const> experiments,
                                          std::string_view site) {
  const PictureContext context(Theme::light);
  LearnContents contents = contents_of(experiments);
  contents.site = site;
  std::vector<SiteFile> files;
  for (const Lessons& chapter : contents.chapters) {
    for (const Scenario* lesson : chapter) {
      ArticlePlace place = article_place(*lesson, chapter, contents.course);
      place.site = site;
      Result<std::string> article = lesson_article(*lesson, place);
      if (!article) return article.failure();
      for (const Scenario* variant : experiments) {
        if (variant->lesson.empty() && folded_under(variant->id) == lesson->id)
          files.push_back({"learn/" + variant->id + "/index.html", article.value()});
      }
      files.push_back({"learn/" + lesson->id + "/index.html", std::move(article).value()});
    }
  }
  files.push_back({"learn/glossary/index.html", glossary_document(contents)});
  Result<std::string> index = index_document(contents);
  if (!index) return index.failure();
  files.push_back({"learn/index.html", std::move(index).value()});
  return files;
}

}  // namespace netsplit::ui
