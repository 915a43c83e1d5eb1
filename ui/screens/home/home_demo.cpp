#include "ui/screens/home/home_demo.h"

#include <string>
#include <utility>

#include "core/base/assert.h"
#include "core/library/library.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::string_view home_playground = "play-fencing";

std::string home_invitation(bool touch) {
  const std::string_view scene =
      t("Two clients take turns with a lock, and each write to storage carries the lock's "
        "numbered token.");
  const std::string_view advice = touch ? t("Pause the lock holder, or tap a link to cut it.")
                                        : t("Pause the lock holder, or click a link to cut it.");
  return std::string(scene) + " " + std::string(advice);
}

}  // namespace

HomeDemo::HomeDemo(const Workspace& window) {
  figure_.make_screen = window.make_screen;
  figure_.embedded = figure_.is_figure = true;
  figure_.reduced_motion = window.reduced_motion;
  figure_.host.restart_figure = [this] { restart(); };
  figure_.host.open_url = [this](const std::string& /*url*/) { opens_full_size_ = true; };
  restart();
}

void HomeDemo::restart() {
  const Status opened = figure_.open_scenario(home_playground);
  NETSPLIT_ASSERT(opened.ok());
}

void HomeDemo::advance(const Workspace& window, double dt_s) {
  if (window.reduced_motion && !figure_.reduced_motion) figure_.play(false);
  figure_.reduced_motion = window.reduced_motion;
  // Every restart opens the library's playground, whose diagram would take room from the cards.
  figure_.scenario.playground->picture.clear();
  figure_.scenario.summary = home_invitation(window.touch);
  if (std::exchange(window_generation_, window.generation()) != window.generation())
    figure_.refresh();
  figure_.advance(dt_s);
}

void HomeDemo::draw(Workspace& window, const Rect& rect, std::string_view title) {
  figure_.touch = window.touch;
  figure_.figure_text.title = title;
  figure_.while_drawing([&] {
    std::swap(figure_.controls, window.controls);
    figure_.screen->draw(figure_, rect);
    std::swap(figure_.controls, window.controls);
  });
  if (std::exchange(opens_full_size_, false)) open_full_size(window);
}

void HomeDemo::as_playground(FunctionRef<void(Workspace&)> use) {
  const Scenario& listed = *find_scenario(home_playground);
  Scenario& shown = figure_.scenario;
  std::string picture = std::exchange(shown.playground->picture, listed.playground->picture);
  std::string summary = std::exchange(shown.summary, listed.summary);
  FigureText text = std::exchange(figure_.figure_text, {});
  figure_.screen_title = translated(listed, listed.title);
  use(figure_);
  shown.playground->picture = std::move(picture);
  shown.summary = std::move(summary);
  figure_.figure_text = std::move(text);
}

void HomeDemo::open_full_size(Workspace& window) {
  std::string address;
  as_playground([&](const Workspace& playground) { address = playground.address(); });
  const auto open = [&window, address] {
    Status opened = window.open_address(address);
    window.last_link.clear();  // the address did not come from the host, which must learn it
    window.changed();
    return opened;
  };
  window.after_drawing([&window, open] {
    if (window.defers_opening(open)) return;
    if (const Status opened = open(); !opened) window.say_toast(opened.error_phrase(), Tone::bad);
  });
}

bool HomeDemo::is_moving() const {
  return figure_.is_playing() || figure_.pending_seek || figure_.screen->is_moving(figure_) ||
         figure_.toast.is_shown(figure_.now_s);
}

void HomeDemo::write_state(JsonBuilder& out) {
  const Session& session = figure_.session();
  out.key("home").open('{').key("playing").flag(figure_.is_playing());
  out.key("time_us").number(figure_.timeline->cursor_us()).key("nodes").open('[');
  for (NodeId node{0}; node.value < session.node_count(); ++node.value) {
    out.open('{').key("name").text(session.node_name(node));
    out.key("state").text(session.node_state_name(node));
    out.key("condition").text(enumerator_name_of(session.node_condition(node))).close('}');
  }
  out.close(']');
  figure_.screen->write_mirror(out, figure_);
  out.close('}');
}

}  // namespace netsplit::ui
