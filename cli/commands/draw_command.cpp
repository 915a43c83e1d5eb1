// `netsplit draw`: the network at a moment, the space-time diagram or the sequence diagram.
#include "cli/commands/draw_command.h"

#include <algorithm>
#include <cstdio>

#include "cli/commands/commands.h"
#include "cli/output/output_file.h"
#include "cli/output/picture_file.h"
#include "cli/output/run_text.h"
#include "cli/shared/common.h"
#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/library/challenge/handout.h"
#include "core/report/explanation_text.h"
#include "core/report/picture/system_fonts.h"
#include "core/scenario/registry.h"
#include "core/verify/findings/found_scenario.h"
#include "ui/diagrams/run_picture.h"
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
  bool has_size = false;  // the user has given it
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

Result<Plan> plan_of(const DrawOptions& options) {
  Plan plan;
  if (!options.at.empty()) {
    const Result<Time> at = parse_duration(options.at);
    if (!at) return Error{"--at: " + at.error()};
    plan.at_us = std::max<Time>(at.value(), 0);
  }
  const std::vector<std::string> kinds{"network", "space-time", "both", "sequence"};
  if (std::find(kinds.begin(), kinds.end(), options.what) == kinds.end())
    return Error{"--what \"" + options.what + "\": " + expected_names(options.what, kinds)};
  const std::vector<std::string> themes{"light", "dark"};
  if (std::find(themes.begin(), themes.end(), options.theme) == themes.end())
    return Error{"--theme \"" + options.theme + "\": " + expected_names(options.theme, themes)};
  plan.theme = options.theme == "light" ? ui::Theme::light : ui::Theme::dark;
  if (options.what == "space-time") {
    plan.part = ui::PicturePart::space_time;
    plan.height = 420;
  } else if (options.what == "network") {
    plan.part = ui::PicturePart::network;
    plan.height = 600;
  }
  if (!options.size.empty()) {
    const auto size = size_of(options.size);
    if (!size) return size.failure();
    plan.has_size = true;
    plan.width = size.value().first;
    plan.height = size.value().second;
  }
  // A picture that is told its size has that many pixels.
  plan.scale = options.size.empty() ? 2.f : 1.f;
  const std::string extension = extension_of(options.out);
  const bool is_picture = extension == ".svg" || extension == ".png" || options.out == "-";
  plan.is_sequence = options.what == "sequence";
  plan.is_text = extension == ".mmd" || extension == ".md";
  if (!plan.is_sequence && (plan.is_text || !options.property.empty()))
    return Error{(plan.is_text ? "-o " + options.out : "--property") +
                 ": requires --what sequence"};
  if (!plan.is_sequence && options.every_message)
    return Error{"--every-message: requires --what sequence"};
  if (plan.is_sequence && !options.frames.empty())
    return Error{"--frames cannot be combined with --what sequence"};
  if (plan.is_sequence && !is_picture && !plan.is_text)
    return Error{"-o " + options.out + ": expected a name that ends in .svg, .png, .mmd or .md"};
  if (!is_picture && !plan.is_text)
    return Error{"-o " + options.out + ": expected a name that ends in .svg or .png, or - for SVG"};
  if (!options.frames.empty()) {
    const auto frames = parse_integer(options.frames, 2, frames_max);
    if (!frames || options.out == "-") {
      return Error{"--frames " + options.frames + ": expected a number from 2 to " +
                   std::to_string(frames_max) + ", and a file name after -o"};
    }
    plan.frames = frames.value();
  }
  return plan;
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

picture::Picture drawn_run(ui::Workspace& window, const Plan& plan) {
  picture::Picture drawn = ui::run_picture(window, plan.part, plan.width, plan.height);
  if (plan.has_size && (drawn.width > plan.width || drawn.height > plan.height)) {
    note("--size: the picture was enlarged to " + std::to_string(static_cast<int>(drawn.width)) +
         "x" + std::to_string(static_cast<int>(drawn.height)) + ", so that every timestamp fits");
  }
  return drawn;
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
  // A video needs frames of one size, and the last frame has the most timestamps.
  const picture::Picture last = drawn_run(window, plan);
  for (std::int64_t i = 0; i < plan.frames; ++i) {
    window.jump_to_time(end_us / (plan.frames - 1) * i);
    window.refresh();
    picture::Picture drawn = ui::run_picture(window, plan.part, last.width, last.height);
    drawn.width = last.width;
    drawn.height = last.height;
    OutputFile file;
    Status written = file.open("-o", frame_name(out, i + 1));
    if (written) written = save_picture(file, out, drawn, plan.scale);
    if (!written) return refuse(written.error());
  }
  note_missing_letters(out);
  return as_expected;
}

Status save_sequence(OutputFile& file, ui::Workspace& window, const Plan& plan,
                     const DrawOptions& options) {
  const std::string& property = window.sequence.property = snake_case(options.property);
  window.sequence.shows_every_message = options.every_message;
  const Explanation explanation = ui::explanation_of(window);
  if (!property.empty() && explanation.property != property) {
    std::vector<std::string> violated;
    for (const PropertyState& state : window.timeline->head().properties()) {
      if (state.standing == PropertyStatus::violated) violated.emplace_back(state.name);
    }
    return Error{"--property " + options.property + ": the run does not violate it" +
                 (violated.empty() ? "" : "; " + expected_names(property, violated))};
  }
  if (!plan.is_text) {
    return save_picture(file, options.out, ui::sequence_picture(window, explanation, plan.width),
                        plan.scale);
  }
  if (extension_of(options.out) == ".mmd") return file.save_or_print(mermaid_text(explanation));
  const Result<std::string> link = link_to(challenge::without_solution(window.scenario));
  return file.save_or_print(
      markdown_text(explanation, window.scenario.title, link ? options.page + link.value() : ""));
}

}  // namespace

int draw_command(const DrawOptions& options) {
  const Result<Plan> plan = plan_of(options);
  if (!plan) return refuse(plan.error());
  Result<Source> source = open_source(options.scenario, options.set);
  if (!source) return refuse(source.error());
  Scenario& scenario = source.value().scenario;
  Result<Timeline> opened = Timeline::open(scenario.setup, make_session);
  if (!opened) return refuse(opened.error());
  Timeline timeline = std::move(opened).value();
  OutputFile file;
  const Status writable = file.open("-o", plan.value().frames == 0 ? options.out : "");
  if (!writable) return refuse(writable.error());
  // A sequence diagram explains the whole run, whatever moment its link shows.
  const Status there = go_to(timeline, plan.value().at_us,
                             plan.value().is_sequence ? std::nullopt : source.value().link);
  if (!there) return refuse(there.error());

  picture::use_system_fonts();
  const ui::PictureContext context(plan.value().theme);
  ui::Workspace window;
  window.show_run(scenario, std::move(timeline));
  window.refresh();
  if (plan.value().frames > 0) return draw_frames(window, plan.value(), options.out);
  const Plan& how = plan.value();
  const Status written = how.is_sequence
                             ? save_sequence(file, window, how, options)
                             : save_picture(file, options.out, drawn_run(window, how), how.scale);
  if (!written) return refuse(written.error());
  note_missing_letters(options.out);
  return as_expected;
}

void add_draw_command(Commands& commands) {
  Command& command =
      commands.add("draw", "Draw a run's network, space-time diagram or sequence diagram");
  DrawOptions& options = command.runs(draw_command);
  command.scenario(options.scenario);
  command.text("-o,--out", "FILE", options.out,
               "Write to FILE, which ends in .svg or .png (- for SVG on standard output). A "
               "sequence diagram can also be Mermaid (.mmd) or Markdown (.md)");
  command.required();
  command.text("--at", "DURATION", options.at,
               "The simulated time to draw, such as 7.4s [default: the end of the run, or the "
               "time that a share link shows]");
  command.text("--what", "VIEW", options.what,
               "Draw network, space-time, both or sequence [default: both]");
  command.text("--property", "NAME", options.property,
               "Explain the violation of this property in the sequence diagram");
  command.flag(
      "--every-message", options.every_message,
      "List every message in the sequence diagram, instead of the calls or the main messages");
  command.text("--page", "URL", options.page,
               "Prefix the share link in Markdown with the address of the web app");
  command.text("--theme", "THEME", options.theme, "Use light or dark colours [default: light]");
  command.text("--size", "WIDTHxHEIGHT", options.size,
               "Size in pixels [default: 1200x800 for both views, 1200x600 for network, "
               "1200x420 for space-time; doubled for PNG]. A picture grows until every timestamp "
               "of a logical clock fits");
  command.steps(options.steps);
  command.text("--frames", "N", options.frames,
               "Draw N frames of an animation, from the start of the run to --at. For out.png "
               "the files are out-0001.png, out-0002.png and so on");
  command.set(options.set);
  command.memory_limit();
  command.help({"",
                {{"Draw a whole run", {"netsplit draw lock-gc-pause -o run.svg"}},
                 {"Draw only the network, 7.4 seconds into the run",
                  {"netsplit draw lock-gc-pause --at 7.4s --what network -o network.png"}},
                 {"Explain a violation in Markdown, for an issue",
                  {"netsplit draw lock-gc-pause --what sequence -o bug.md"}}},
                {{as_expected, "The picture was written, whatever the verdicts are"},
                 {bad_input,
                  "The input is invalid, a file cannot be read or written, or the run reached the "
                  "step limit before the time to draw"}}});
}

}  // namespace netsplit::cli
