// Files: what is open goes out as a scenario, and comes in again. The host has the disk,
// or a page its downloads.
#include <cctype>

#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/sharing.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

std::string file_stem_of(std::string_view title) {
  std::string stem;
  for (const char c : title) {
    const auto letter = static_cast<unsigned char>(c);
    if (std::isalnum(letter) != 0)
      stem += static_cast<char>(std::tolower(letter));
    else if (!stem.empty() && stem.back() != '-')
      stem += '-';
  }
  while (!stem.empty() && stem.back() == '-') stem.pop_back();
  return stem.empty() ? "scenario" : stem;
}

// The open run may be a finding or a replay beside the design that the screen is about.
std::string Workspace::file_stem() const {
  if (is_page(screen->kind()))
    return file_stem_of(screen_title.empty() ? "netsplit" : screen_title);
  if (!scenario.id.empty()) return scenario.id;
  const bool is_design = screen->kind() == ScreenKind::design;
  return file_stem_of(is_design ? request_for(*this, JobKind::verify).scenario.title
                                : scenario.title);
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

constexpr float exported_png_scale = 2;

void Workspace::save_picture(bool png) {
  const picture::Picture drawn = draw_picture();
  const std::string stem = file_stem();
  if (!png) return save_bytes(stem + ".svg", picture::to_svg(drawn));
  const Result<std::string> bytes = picture::to_png(drawn, exported_png_scale);
  if (!bytes) return say_toast(bytes.error_phrase(), Tone::bad);
  save_bytes(stem + ".png", bytes.value());
}

Status Workspace::copy_picture() {
  if (!host.copy_picture) return save_picture(true), Done{};
  const Result<std::string> bytes = picture::to_png(draw_picture(), exported_png_scale);
  if (!bytes) return bytes.failure();
  host.copy_picture(bytes.value());
  host.after_copy([this] { say_toast(phrase("Copied the picture."), Tone::good); });
  return Done{};
}

void Workspace::copy_scenario() {
  copy_to_clipboard(*this, write_scenario(screen->link(*this).scenario),
                    phrase("Copied the scenario as JSON."));
}

}  // namespace netsplit::ui
