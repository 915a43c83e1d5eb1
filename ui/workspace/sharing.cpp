// The address of the current screen: how it is derived, kept up to date in the host, and shared.
#include "ui/workspace/sharing.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "core/base/names.h"
#include "core/library/challenge/handout.h"
#include "core/library/share_link_check.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// A lesson and a challenge simulate their runs themselves, so their links have no hash.
Result<std::string> Workspace::encode_address(bool with_hash) const {
  if (arrival) return arrival->address;
  const bool has_text = !figure_text.empty() && !is_page(screen->kind());
  if (std::string name = screen->short_address(*this); !name.empty() && !has_text) return name;
  ShareLink link = screen->link(*this);
  // A link that is handed out has no solution. The window's own address keeps it, for a reload.
  if (with_hash) link.scenario = challenge::without_solution(std::move(link.scenario));
  if (!figure_text.title.empty()) link.view["title"] = figure_text.title;
  if (!figure_text.caption.empty()) link.view["caption"] = figure_text.caption;
  ScreenKind kind = screen->kind();
  if (with_hash && kind != ScreenKind::lesson && kind != ScreenKind::challenge &&
      link.scenario.setup == timeline->setup())
    add_run_hash(link, timeline->head());
  // Such a frame shows every run in the lab, which is no choice of the user's.
  if (shows_network_alone() && kind == ScreenKind::lab) kind = screen_of_link(link);
  return address_of_link(kind, std::move(link));
}

std::string Workspace::address() const {
  const Result<std::string> encoded = encode_address(false);
  return encoded ? encoded.value() : "#/" + std::string(enumerator_name_of(screen->kind()));
}

void Workspace::tell_link() {
  if (std::exchange(link_due_s, 1e18) > 1e17 || !open()) return;
  if (std::string now = address(); now != plain_address_ || last_link.empty()) {
    plain_address_ = last_link = std::move(now);
    if (host.link_changed) host.link_changed(last_link);
  }
  keep();
}

// Any input, seek or job may change what the screen shows, so the address is compared with the
// screen shortly after each.
void Workspace::follow_address() {
  constexpr double delay_s = 0.4;
  const bool is_busy = is_playing() || pending_seek || is_checking(*this) || screen->is_working();
  if (std::exchange(was_busy_, is_busy) && !is_busy) touched_s = now_s;
  if (!is_playing() && !pending_seek && touched_s > compared_s_ && now_s >= touched_s + delay_s) {
    compared_s_ = now_s;
    if (address() != plain_address_) link_due_s = now_s;
  }
  if (now_s >= link_due_s && !pending_seek) tell_link();
}

void Workspace::begin_arrival(ShareLink link) {
  const Result<std::string> text = address_of_link(screen->kind(), link);
  figure_text = {take_text(link.view, "title").value_or(""),
                 take_text(link.view, "caption").value_or("")};
  arrival = {text ? text.value() : address(), std::move(link.view)};
  continue_arrival();
}

// The host keeps the address that it has, with the run's hash, until the screen changes.
void Workspace::continue_arrival() {
  std::optional<Arrival> current =
      std::exchange(arrival, std::nullopt);  // restore() gives commands
  if (!current) return;
  if (screen->restore(*this, current->view))
    keep_address();
  else
    arrival = std::move(current);
}

void Workspace::cancel_arrival() {
  if (std::exchange(arrival, std::nullopt)) changed();
}

Result<std::string> Workspace::share_link() {
  const ScreenKind kind = screen->kind();
  // The receiver compares only this many steps, however often the run is shared.
  const std::uint64_t steps = timeline->head().steps();
  if (!is_live() && (kind == ScreenKind::lab || kind == ScreenKind::design))
    simulate_ahead(compared_steps_max - std::min(steps, compared_steps_max));
  return encode_address(true);
}

void Workspace::share() {
  if (is_drawing()) return after_drawing([this] { share(); });
  shared_link.clear();
  const ScreenKind kind = screen->kind();
  if (is_live() || (kind != ScreenKind::lab && kind != ScreenKind::design)) {
    share_is_ready = true;  // the link covers the run as far as it was played
    return hand_out_link();
  }
  PendingSeek goal = pending_seek.value_or(PendingSeek{});
  if (!pending_seek) {
    goal.to_us = timeline->cursor_us();
    goal.stays = true;
  }
  goal.shares = true;
  start_seek(std::move(goal));
  hand_out_link();
}

void Workspace::open_share_dialog() {
  share();
  overlay = Overlay::share;
}

void Workspace::hand_out_link() {
  if (!std::exchange(share_is_ready, false)) return;
  if (const std::optional<std::string> text = screen->shared_text()) {
    if (text->empty()) return say_toast(phrase("There is no result to copy."));
    return copy_to_clipboard(
        *this, *text, phrase("Copied the result. To share the history itself, send its file."));
  }
  Result<std::string> link = std::string();
  screen->with_shared_run(*this, [&](Workspace& shared) { link = shared.share_link(); });
  if (!link) return say_toast(link.error_phrase(), Tone::bad);
  shared_link = link.value();
  // The first screen keeps its own address, although it shares the run that it shows.
  last_link = screen->kind() == ScreenKind::home ? address() : shared_link;
  keep_address();
  keep();
  link_due_s = 1e18;  // the address must keep the hash that this link carries
  if (host.link_changed) host.link_changed(last_link);
  copy_link(shared_link);
}

std::string Workspace::url_of(std::string_view address) const {
  return (host.page_address ? host.page_address() : "") + std::string(address);
}

void copy_to_clipboard(Workspace& workspace, const std::string& text, const Phrase& confirmation) {
  Host& host = workspace.host;
  if (!host.copy_text) return workspace.say_toast(phrase("There is no clipboard."), Tone::bad);
  host.copied.clear();
  workspace.toast = {};  // it may confirm an earlier copy
  host.copy_text(text);
  host.after_copy([&workspace, text, confirmation] {
    workspace.host.copied = text;
    workspace.say_toast(confirmation, Tone::good);
  });
}

void Workspace::copy_link(const std::string& address) {
  const std::string url = url_of(address);
  copy_to_clipboard(*this, url,
                    url == address
                        ? phrase("Share link copied. To open it, paste it into a Netsplit window.")
                        : phrase("Share link copied."));
}

void Workspace::open_full_size() const {
  if (host.open_url) host.open_url(url_of(address()));
}

void Workspace::stop_filming() {
  if (std::exchange(filming, Filming::off) == Filming::off) return;
  host.record(false);
  say_toast(phrase("The video was saved to your downloads."), Tone::good);
}

}  // namespace netsplit::ui
