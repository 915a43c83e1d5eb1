// Colours, type scale and spacing. All lengths in the window's code are CSS pixels passed through
// px(), so that one number, the scale, makes everything sharp at any density.
#pragma once

#include <cstdint>

#include <imgui.h>

#include "core/report/picture/picture.h"

namespace netsplit::ui {

enum class Theme : std::uint8_t { dark, light };

// Meaning colours follow Okabe and Ito, "Color universal design" (2008). In the light theme they
// are darkened until they read as text on white (4.5 : 1).
struct Palette {
  ImU32 ground, panel, raised, hover, line, strong_line, text, muted, faint;
  ImU32 sky, green, vermilion, orange, yellow, pink;
  ImU32 fill, on_fill;     // the one loud surface (play, share) and the text on it
  ImU32 node, link, grid;  // the network's own surfaces
  ImU32 shadow;
  ImU32 kinds[8];  // messages by kind
};

const Palette& palette();
Theme theme();
void apply_theme(Theme theme);

// Loads the embedded fonts for a pixel ratio, and scales the style. Call again, between two frames,
// when one of the two changes. Everything is drawn `zoom` times as large as usual.
void load_fonts(float density, float zoom = 1);
float scale();    // the two together
float density();  // pixels for each CSS pixel
inline float px(float css) { return css * scale(); }

// While it lives, px() and all type are larger by this factor. Zooms multiply.
class Zoom {
 public:
  explicit Zoom(float factor);
  ~Zoom();
  Zoom(const Zoom&) = delete;
  Zoom& operator=(const Zoom&) = delete;

 private:
  float outer_;
};
float unzoomed_scale();  // scale() outside of every Zoom

ImU32 with_alpha(ImU32 color, float alpha);
ImU32 mix(ImU32 a, ImU32 b, float t);

enum class Type : std::uint8_t {
  title,
  body,
  strong,
  caption,
  caption_strong,
  small,
  mono,
  mono_small
};

struct Face {
  ImFont* font;
  float size;    // as ImGui counts it: ascent plus descent
  float ascent;  // from the top of that box to the baseline
  float cap;     // height of a capital
  float line;    // distance of two baselines
};
Face face(Type type);

// The same type in a picture.
struct WrittenType {
  picture::Font font;
  float size_css;
};
WrittenType written_as(Type type);

}  // namespace netsplit::ui
