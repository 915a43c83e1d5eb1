#include "ui/learn/practice_links.h"

#include <span>
#include <string_view>

#include "core/base/escape.h"
#include "core/library/course.h"
#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "ui/learn/html.h"

namespace netsplit::ui {
namespace {

// Only compiled protocols are compared, because two scripts may have the same name.
const Scenario* first_with_protocol(std::span<const Scenario> all, const Scenario& lesson) {
  if (find_protocol(lesson.setup.protocol) == nullptr) return nullptr;
  for (const Scenario& one : all) {
    if (one.setup.protocol == lesson.setup.protocol) return &one;
  }
  return nullptr;
}

std::string practice_link(const Scenario& target, std::string_view kind, std::string_view title) {
  return "<a href=\"../../#" + xml_escaped(target.id) + "\">" + html_element("small", kind) +
         xml_escaped(title) + "</a>\n";
}

}  // namespace

std::string practice_html(const Scenario& lesson) {
  const CourseStep* step = find_in_course(lesson.id);
  const Scenario* stage = step != nullptr ? find_scenario(closing_stage_of(*step)) : nullptr;
  const Scenario* playground = first_with_protocol(playgrounds(), lesson);
  const Scenario* challenge =
      step != nullptr ? find_listed(step->challenge) : first_with_protocol(challenges(), lesson);
  std::string links;
  if (stage != nullptr)
    links += practice_link(*stage, "Live simulation", stage->playground->exercise->prompt.title);
  else if (playground != nullptr)
    links += practice_link(*playground, "Playground", playground->title);
  if (challenge != nullptr) links += practice_link(*challenge, "Challenge", challenge->title);
  if (links.empty()) return {};
  return "<section id=\"practice\">\n" + html_element("h2", "Try it yourself") +
         "<div class=\"practice\">\n" + links + "</div>\n</section>\n";
}

}  // namespace netsplit::ui
