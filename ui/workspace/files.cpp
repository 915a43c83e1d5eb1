// Files and links: what is open goes out as a scenario, and comes in again. The host has the disk,
// or a page its downloads.
#include <algorithm>
#include <cctype>
#include <utility>

#include "core/library/share_link_check.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

std::string Workspace::file_stem() const {
  if (!scenario.id.empty()) return scenario.id;
  std::string stem;
  for (const char c : scenario.title) {
    const auto letter = static_cast<unsigned char>(c);
    if (std::isalnum(letter) != 0)
      stem += static_cast<char>(std::tolower(letter));
    else if (!stem.empty() && stem.back() != '-')
      stem += '-';
  }
  while (!stem.empty() && stem.back() == '-') stem.pop_back();
  return stem.empty() ? "scenario" : stem;
}

void Workspace::ask_for_file() {
  if (host.choose_file) return host.choose_file();
  say_toast(phrase("Drop a file on the window to open it."));
}

void Workspace::save_bytes(const std::string& name, const std::string& bytes) {
  if (!host.save_file) return;
  const Result<std::string> place = host.save_file(name, bytes);
  if (!place) return say_toast(place.error_phrase(), Tone::bad);
  if (!place.value().empty()) say_toast(phrase("Saved as {}.", {place.value()}), Tone::good);
}

void Workspace::save_scenario() {
  save_bytes(file_stem() + ".json", write_scenario(screen->link(*this).scenario));
}

static Result<std::string> png_of(const picture::Picture& drawn) {
  const auto pixels = picture::paint(drawn, picture::paintable_scale(drawn, 2));
  return pixels ? picture::to_png(pixels.value()) : pixels.failure();
}

void Workspace::save_picture(bool png) {
  const picture::Picture drawn = draw_run(*this);
  const std::string stem = file_stem();
  if (!png) return save_bytes(stem + ".svg", picture::to_svg(drawn));
  const Result<std::string> bytes = png_of(drawn);
  if (!bytes) return say_toast(bytes.error_phrase(), Tone::bad);
  save_bytes(stem + ".png", bytes.value());
}

Status Workspace::copy_picture() {
  if (!host.copy_picture) return save_picture(true), Done{};
  const Result<std::string> bytes = png_of(draw_run(*this));
  if (!bytes) return bytes.failure();
  host.copy_picture(bytes.value());
  say_toast(phrase("Copied the picture."), Tone::good);
  return Done{};
}

void Workspace::merge_progress_of_other_tabs() {
  if (const auto other = read_saved_session(host.kept_now ? host.kept_now() : ""))
    saved.merge_progress(other.value());
}

void Workspace::keep() {
  if (!host.keep || embedded) return;
  note_finished_lesson();
  merge_progress_of_other_tabs();
  if (!is_page(screen->kind())) {
    saved.work = screen->address(*this);
    // A run that no link holds is saved as the file that opens it.
    const ParsedAddress parsed = parse_address(saved.work).value();
    if (parsed.screen && parsed.rest.empty())
      saved.work = write_scenario(screen->link(*this).scenario);
  }
  host.keep(write_saved_session(saved));
}

void Workspace::copy_scenario() {
  if (!host.copy_text) return;
  host.copy_text(write_scenario(screen->link(*this).scenario));
  say_toast(phrase("Copied the scenario as JSON."), Tone::good);
}

void Workspace::copy_address() {
  if (!host.copy_text) return say_toast(phrase("The share link is in the address bar."));
  host.copy_text((host.page_address ? host.page_address() : "") + screen->address(*this));
  say_toast(phrase("The address was copied."), Tone::good);
}

Result<std::string> Workspace::share_link() {
  if (ShareLink attempt = screen->link(*this); attempt.scenario.challenge)
    return encode_share_link(attempt);
  // Not further than who opens the link compares, however often it is shared.
  const std::uint64_t steps = timeline->head().steps();
  if (!is_live()) simulate_ahead(compared_steps_max - std::min(steps, compared_steps_max));
  ShareLink link = screen->link(*this);
  add_run_hash(link, timeline->head());
  return encode_share_link(link);
}

void Workspace::share() {
  if (is_live()) {  // the link covers the run as far as it was played
    share_is_ready = true;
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

void Workspace::hand_out_link() {
  if (!std::exchange(share_is_ready, false)) return;
  const Result<std::string> link = share_link();
  if (!link) return say_toast(link.error_phrase(), Tone::bad);
  shared_link = link.value();
  last_link = address_of_link(screen->kind(), screen_of_link(screen->link(*this)), shared_link);
  keep();
  link_due_s = 1e18;  // the address must keep the hash that this link carries
  if (host.link_changed) host.link_changed(last_link);
  if (host.copy_text) host.copy_text(link.value());
  say_toast(host.copy_text ? phrase("Share link copied. It reproduces this exact run.")
                           : phrase("The share link is in the address bar."),
            Tone::good);
}

}  // namespace netsplit::ui
