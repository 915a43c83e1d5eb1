// Files and links: what is open goes out as a scenario, and comes in again. The host has the disk,
// or a page its downloads.
#include <algorithm>
#include <cctype>
#include <utility>

#include "core/library/share_link_check.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/challenge_commands.h"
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
  save_bytes(file_stem() + ".json", write_scenario(shared_scenario()));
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
  if (const std::string address = lesson_address(); !address.empty()) {
    saved.work = address;
  } else {  // A run that no link holds is saved as the file that opens it.
    const Result<std::string> link = encode_share_link(link_of_run());
    saved.work = link ? link.value() : write_scenario(shared_scenario());
  }
  host.keep(write_saved_session(saved));
}

void Workspace::copy_scenario() {
  if (!host.copy_text) return;
  host.copy_text(write_scenario(shared_scenario()));
  say_toast(phrase("Copied the scenario as JSON."), Tone::good);
}

Scenario Workspace::shared_scenario() const {
  return challenge.open ? shared_attempt(*this) : edited();
}

ShareLink Workspace::link_of_run() const {
  ShareLink link;
  link.scenario = shared_scenario();
  if (challenge.open && challenge.shown != ChallengePlay::Shown::attempt) {
    link.cursor_step = 0;
    return link;
  }
  link.compared = compared;
  link.cursor_us = timeline->cursor_us();
  const bool at_step = timeline->cursor_us() == session().now_us();
  link.cursor_step = at_step ? static_cast<std::int64_t>(timeline->cursor_step()) : -1;
  return link;
}

Result<std::string> Workspace::share_link() {
  if (challenge.open) return encode_share_link(link_of_run());
  // Not further than who opens the link compares, however often it is shared.
  const std::uint64_t steps = timeline->head().steps();
  if (!is_live()) timeline->run_ahead(compared_steps_max - std::min(steps, compared_steps_max));
  ShareLink link = link_of_run();
  add_run_hash(link, timeline->head());
  return encode_share_link(link);
}

void Workspace::share() {
  if (is_live()) {  // the link covers the run as far as it was played
    share_is_ready_ = true;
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
  if (!std::exchange(share_is_ready_, false)) return;
  const Result<std::string> link = share_link();
  if (!link) return say_toast(link.error_phrase(), Tone::bad);
  last_link = link.value();
  keep();
  link_due_s = 1e18;  // the address must keep the hash that this link carries
  if (host.link_changed) host.link_changed(link.value());
  if (host.copy_text) host.copy_text(link.value());
  say_toast(host.copy_text ? phrase("Share link copied. It reproduces this exact run.")
                           : phrase("The share link is in the address bar."),
            Tone::good);
}

}  // namespace netsplit::ui
