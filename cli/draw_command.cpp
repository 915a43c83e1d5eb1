// `netsplit draw`: the network at a moment, the space-time diagram or the sequence diagram.
#include <algorithm>
#include <cstdio>

#include "cli/commands.h"
#include "cli/common.h"
#include "cli/output_file.h"
#include "cli/story.h"
#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/picture/system_fonts.h"
#include "core/report/explanation_text.h"
#include "core/scenario/registry.h"
#include "core/search/found_scenario.h"
#include "ui/run_picture.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::cli {
namespace {

constexpr std::uint64_t steps_at_once = 20'000;
constexpr std::int64_t frames_max = 9'999;

struct Plan {
  Time at_us = -1;  // -1: where the link looked, or the end
  ui::PicturePart part = ui::PicturePart::both;
  ui::Theme theme = ui::Theme::light;
  float width = 1200, height = 800;
  float scale = 2;
  bool png = false;
  bool is_sequence = false;
  bool is_text = false;     // Mermaid or Markdown
  std::int64_t frames = 0;  // 0: one picture
};

Result<std::pair<float, float>> size_of(const std::string& text) {
  int width = 0;
  int height = 0;
  char rest = 0;
  if (std::sscanf(text.c_str(), "%dx%d%c", &width, &height, &rest) == 2 && width >= 200 &&
      height >= 150 && width <= 4096 && height <= 4096)
    return std::pair{static_cast<float>(width), static_cast<float>(height)};
  return Error{"--size " + text + ": expected WIDTHxHEIGHT, from 200x150 to 4096x4096"};
}

Result<Plan> plan_of(const DrawWords& words) {
  Plan plan;
  if (!words.at.empty()) {
    const Result<Time> at = parse_duration(words.at);
    if (!at) return Error{"--at: " + at.error()};
    plan.at_us = std::max<Time>(at.value(), 0);
  }
  const std::vector<std::string> kinds{"network", "space-time", "both", "sequence"};
  if (std::find(kinds.begin(), kinds.end(), words.what) == kinds.end())
    return Error{"--what \"" + words.what + "\": " + expected_names(words.what, kinds)};
  const std::vector<std::string> themes{"light", "dark"};
  if (std::find(themes.begin(), themes.end(), words.theme) == themes.end())
    return Error{"--theme \"" + words.theme + "\": " + expected_names(words.theme, themes)};
  plan.theme = words.theme == "light" ? ui::Theme::light : ui::Theme::dark;
  if (words.what == "space-time") {
    plan.part = ui::PicturePart::space_time;
    plan.height = 420;
  } else if (words.what == "network") {
    plan.part = ui::PicturePart::network;
    plan.height = 600;
  }
  if (!words.size.empty()) {
    const auto size = size_of(words.size);
    if (!size) return size.failure();
    plan.width = size.value().first;
    plan.height = size.value().second;
  }
  // A picture that is told its size has that many pixels.
  plan.scale = words.size.empty() ? 2.f : 1.f;
  plan.png = words.out.ends_with(".png");
  plan.is_sequence = words.what == "sequence";
  plan.is_text = words.out.ends_with(".mmd") || words.out.ends_with(".md");
  if (!plan.is_sequence && (plan.is_text || !words.property.empty()))
    return Error{(plan.is_text ? "-o " + words.out : "--property") + ": requires --what sequence"};
  if (plan.is_sequence && !words.frames.empty())
    return Error{"--frames cannot be combined with --what sequence"};
  if (plan.is_sequence && !plan.png && !plan.is_text && !words.out.ends_with(".svg") &&
      words.out != "-")
    return Error{"-o " + words.out + ": expected a name that ends in .svg, .png, .mmd or .md"};
  if (!plan.png && !plan.is_text && !words.out.ends_with(".svg") && words.out != "-")
    return Error{"-o " + words.out + ": expected a name that ends in .svg or .png, or - for SVG"};
  if (!words.frames.empty()) {
    const auto frames = parse_integer(words.frames, 2, frames_max);
    if (!frames || words.out == "-") {
      return Error{"--frames " + words.frames + ": expected a number from 2 to " +
                   std::to_string(frames_max) + ", and a file name after -o"};
    }
    plan.frames = frames.value();
  }
  return plan;
}

Result<std::string> bytes_of(const picture::Picture& drawn, const Plan& plan) {
  if (!plan.png) return picture::to_svg(drawn);
  const auto pixels = picture::paint(drawn, picture::paintable_scale(drawn, plan.scale));
  if (!pixels) return pixels.failure();
  return picture::to_png(pixels.value());
}

// To the moment asked for (-1: where the link looked, or the end), which may be millions of steps
// away. Errors: the run was stopped before it by its limit of steps.
Status go_to(Timeline& timeline, Time at_us, const std::optional<ShareLink>& link) {
  const bool is_asked_for = at_us >= 0;
  const Time until_us = timeline.session().setup().until_us;
  if (at_us > until_us) {
    note("--at " + format_duration(at_us) + ": the run ends at " + format_duration(until_us) +
         ", so that time is drawn; increase the scenario's \"until\" for a longer run");
  }
  if (!is_asked_for) at_us = link ? link->cursor_us : until_us;
  while (!timeline.run_ahead_to(at_us, steps_at_once)) {
  }
  const Session& head = timeline.head();
  if (head.ending() == Ending::too_many_steps && (head.now_us() < at_us)) {
    return Error{"the run was stopped at " + format_duration(head.now_us()) + ", before the " +
                 (is_asked_for ? "requested time" : "end") + ": the limit is " +
                 limit_advice(head) + ", or --at to draw an earlier time"};
  }
  if (!is_asked_for && !link) at_us = head.now_us();
  timeline.seek_time(at_us);
  if (!is_asked_for && link && link->cursor_step >= 0)
    timeline.seek_step(static_cast<std::uint64_t>(link->cursor_step));
  return Done{};
}

// An SVG is set by who shows it.
void note_missing_letters(const Plan& plan) {
  if (plan.png && !picture::missing_letters().empty()) note(picture::missing_letters());
}

// "run.png" is "run-0007.png" as the seventh.
std::string frame_name(const std::string& out, std::int64_t number) {
  std::string digits = std::to_string(number);
  digits.insert(0, 4 - std::min<std::size_t>(digits.size(), 4), '0');
  return out.substr(0, out.size() - 4) + "-" + digits + out.substr(out.size() - 4);
}

// From the beginning to where the window looks, as far apart as they are long.
int draw_frames(ui::Workspace& window, const Plan& plan, const std::string& out) {
  const Time end_us = window.timeline->cursor_us();
  for (std::int64_t i = 0; i < plan.frames; ++i) {
    window.timeline->seek_time(end_us / (plan.frames - 1) * i);
    window.refresh();
    const auto bytes = bytes_of(ui::run_picture(window, plan.part, plan.width, plan.height), plan);
    if (!bytes) return refuse(bytes.error());
    Result<OutputFile> file = OutputFile::open("-o", frame_name(out, i + 1));
    if (!file) return refuse(file.error());
    Status written = file.value().write(bytes.value());
    if (written) written = file.value().finish();
    if (!written) return refuse(written.error());
  }
  note_missing_letters(plan);
  return as_expected;
}

Result<std::string> sequence_bytes(ui::Workspace& window, const Plan& plan,
                                   const DrawWords& words) {
  const std::string& property = window.sequence.property = snake_case(words.property);
  const Explanation explanation = ui::explanation_of(window);
  if (!property.empty() && explanation.property != property) {
    std::vector<std::string> violated;
    for (const PropertyState& state : window.timeline->head().properties()) {
      if (state.standing == PropertyStatus::violated) violated.emplace_back(state.name);
    }
    return Error{"--property " + words.property + ": the run does not violate it" +
                 (violated.empty() ? "" : "; " + expected_names(property, violated))};
  }
  if (words.out.ends_with(".mmd")) return mermaid_text(explanation);
  if (!plan.is_text) return bytes_of(ui::sequence_picture(window, explanation, plan.width), plan);
  const Result<std::string> link = link_to(window.scenario);
  return markdown_text(explanation, window.scenario.title, link ? words.page + link.value() : "");
}

}  // namespace

int draw(const DrawWords& words) {
  const Result<Plan> plan = plan_of(words);
  if (!plan) return refuse(plan.error());
  Result<Source> source = open_source(words.scenario, words.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  const Status limited = limit_steps_to(words.steps);
  if (!limited) return refuse(limited.error());
  Result<Timeline> opened = Timeline::open(scenario.setup, make_session);
  if (!opened) return refuse(opened.error());
  Timeline timeline = std::move(opened).value();
  OutputFile file;
  if (words.out != "-" && plan.value().frames == 0) {
    Result<OutputFile> place = OutputFile::open("-o", words.out);
    if (!place) return refuse(place.error());
    file = std::move(place).value();
  }
  // A sequence diagram explains the whole run, whatever moment its link shows.
  const Status there = go_to(timeline, plan.value().at_us,
                             plan.value().is_sequence ? std::nullopt : source.value().link);
  if (!there) return refuse(there.error());

  picture::use_system_fonts();
  const ui::PictureContext context(plan.value().theme);
  ui::Workspace window;
  window.show_run(scenario, std::move(timeline));
  window.refresh();
  if (plan.value().frames > 0) return draw_frames(window, plan.value(), words.out);
  const Plan& how = plan.value();
  const Result<std::string> bytes =
      how.is_sequence ? sequence_bytes(window, how, words)
                      : bytes_of(ui::run_picture(window, how.part, how.width, how.height), how);
  if (!bytes) return refuse(bytes.error());
  note_missing_letters(plan.value());
  if (words.out == "-") {
    print(bytes.value());
    return as_expected;
  }
  // Pixels are nothing to print.
  Status written =
      plan.value().png ? file.write(bytes.value()) : file.write_or_print(bytes.value());
  if (written && plan.value().png) written = file.finish();
  return written ? as_expected : refuse(written.error());
}

}  // namespace netsplit::cli
