#include "web/browser_fonts.h"

#include <algorithm>

#include <emscripten.h>

#include "core/report/picture/lettering.h"

// Answers the advance; `box` gets left, top, width and height.
EM_JS(float, js_measure_letters, (const char* text, int bytes, int font, float size, int* box), {
  return netsplit.measure_letters(UTF8ToString(text, bytes), font, size, HEAP32.subarray(box >> 2));
});
EM_JS(void, js_paint_letters, (int width, int height, void* cover),
      { netsplit.paint_letters(width, height, HEAPU8.subarray(cover)); });

namespace netsplit::web {
namespace {

bool set_by_browser(std::string_view text, picture::Font font, float size, bool painted,
                    picture::Lettering& out) {
  int box[4];
  out.advance = js_measure_letters(text.data(), static_cast<int>(text.size()),
                                   static_cast<int>(font), size, box);
  if (!painted) return true;
  out.left = box[0];
  out.top = box[1];
  out.width = std::min(box[2], picture::Lettering::side_max);
  out.height = std::min(box[3], picture::Lettering::side_max);
  out.cover.resize(static_cast<std::size_t>(out.width) * static_cast<std::size_t>(out.height));
  js_paint_letters(out.width, out.height, out.cover.data());
  return true;
}

}  // namespace

void use_browser_fonts() { picture::use_typesetter(set_by_browser); }

}  // namespace netsplit::web
