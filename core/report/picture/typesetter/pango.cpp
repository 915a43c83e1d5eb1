#include "core/report/picture/system_fonts.h"

#include <dlfcn.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <new>

#include "core/report/picture/lettering.h"

namespace netsplit::picture {
namespace {

struct SharedLibrary {
  void* handle = nullptr;
  bool is_whole = false;  // it has every function that was asked for
};

SharedLibrary open_pango() {
  // The font libraries can crash if an allocation fails while they are loaded or started. Trying
  // the memory first lets the new handler report a shortage instead.
  constexpr std::size_t start_up_bytes = 40 << 20;
  void* volatile probe = ::operator new(start_up_bytes);
  ::operator delete(probe);
  for (const char* name : {"libpangocairo-1.0.so.0", "libpangocairo-1.0.0.dylib",
                           "/opt/homebrew/lib/libpangocairo-1.0.0.dylib"}) {
    if (void* handle = dlopen(name, RTLD_LAZY)) return {handle, true};
  }
  return {};
}

template <class Signature>
class Function {
 public:
  Function(SharedLibrary& library, const char* name) {
    if (library.is_whole) address_ = reinterpret_cast<Signature*>(dlsym(library.handle, name));
    library.is_whole = address_ != nullptr;
  }
  template <class... Arguments>
  auto operator()(Arguments... arguments) const {
    return address_(arguments...);
  }

 private:
  Signature* address_ = nullptr;
};

// What is used of Pango 1.44 and later, and of the Cairo and GLib that it brings.
struct Pango {
  using Object = void*;
  using OnLog = void(const char*, int, const char*, void*);
  struct Extent {  // PangoRectangle
    int x = 0, y = 0, width = 0, height = 0;
  };
  static constexpr float units = 1024;    // PANGO_SCALE
  static constexpr int alpha_only = 2;    // CAIRO_FORMAT_A8
  static constexpr int fatal_errors = 7;  // G_LOG_LEVEL_ERROR, with both flags

  SharedLibrary library = open_pango();
  Function<int(const char*, std::ptrdiff_t, const char**)> g_utf8_validate{library,
                                                                           "g_utf8_validate"};
  Function<unsigned(const char*, int, OnLog*, void*)> g_log_set_handler{library,
                                                                        "g_log_set_handler"};
  Function<Object()> cairo_font_map_get_default{library, "pango_cairo_font_map_get_default"};
  Function<Object(Object)> font_map_create_context{library, "pango_font_map_create_context"};
  Function<void(Object, int)> context_set_round_glyph_positions{
      library, "pango_context_set_round_glyph_positions"};
  Function<Object(const char*)> font_description_from_string{library,
                                                             "pango_font_description_from_string"};
  Function<void(Object, double)> font_description_set_absolute_size{
      library, "pango_font_description_set_absolute_size"};
  Function<void(Object)> font_description_free{library, "pango_font_description_free"};
  Function<Object(Object)> layout_new{library, "pango_layout_new"};
  Function<void(Object, Object)> layout_set_font_description{library,
                                                             "pango_layout_set_font_description"};
  Function<void(Object, const char*, int)> layout_set_text{library, "pango_layout_set_text"};
  Function<int(Object)> layout_get_unknown_glyphs_count{library,
                                                        "pango_layout_get_unknown_glyphs_count"};
  Function<Object(Object, int)> layout_get_line_readonly{library, "pango_layout_get_line_readonly"};
  Function<void(Object, Extent*, Extent*)> layout_line_get_extents{library,
                                                                   "pango_layout_line_get_extents"};
  Function<void(Object, Extent*, Extent*)> layout_line_get_pixel_extents{
      library, "pango_layout_line_get_pixel_extents"};
  Function<void(Object, Object)> cairo_show_layout_line{library, "pango_cairo_show_layout_line"};
  Function<Object(std::uint8_t*, int, int, int, int)> cairo_image_surface_create_for_data{
      library, "cairo_image_surface_create_for_data"};
  Function<void(Object)> cairo_surface_destroy{library, "cairo_surface_destroy"};
  Function<Object(Object)> cairo_create{library, "cairo_create"};
  Function<void(Object, double, double)> cairo_move_to{library, "cairo_move_to"};
  Function<void(Object)> cairo_destroy{library, "cairo_destroy"};
};

std::string first_missing;

void note_missing(std::string_view text, std::string_view why) {
  if (first_missing.empty())
    first_missing = "\"" + std::string(text) + "\" cannot be painted: " + std::string(why);
}

// GLib ends the program when it gets no memory, or no thread for want of it.
void on_fatal_error(const char*, int, const char*, void*) { std::get_new_handler()(); }

Pango::Object new_layout(const Pango& pango) {
  if (std::get_new_handler() != nullptr)
    pango.g_log_set_handler("GLib", Pango::fatal_errors, on_fatal_error, nullptr);
  Pango::Object context = pango.font_map_create_context(pango.cairo_font_map_get_default());
  pango.context_set_round_glyph_positions(context, 0);  // a width is in proportion to the size
  return pango.layout_new(context);
}

void paint_line(const Pango& pango, Pango::Object line, Lettering& out) {
  Pango::Extent ink;
  pango.layout_line_get_pixel_extents(line, &ink, nullptr);
  if (ink.width <= 0 || ink.height <= 0) return;
  out.left = ink.x - 1;
  out.top = ink.y - 1;
  out.width =
      std::min((ink.width + 2 + 3) / 4 * 4, Lettering::side_max);  // Cairo's rows are whole words
  out.height = std::min(ink.height + 2, Lettering::side_max);
  out.cover.assign(static_cast<std::size_t>(out.width) * static_cast<std::size_t>(out.height), 0);
  Pango::Object surface = pango.cairo_image_surface_create_for_data(
      out.cover.data(), Pango::alpha_only, out.width, out.height, out.width);
  Pango::Object pen = pango.cairo_create(surface);
  pango.cairo_move_to(pen, -out.left, -out.top);
  pango.cairo_show_layout_line(pen, line);
  pango.cairo_destroy(pen);
  pango.cairo_surface_destroy(surface);
}

bool set_by_pango(std::string_view text, Font font, float size, bool painted, Lettering& out) {
  static const Pango pango;
  if (!pango.library.is_whole) {
    note_missing(text, "Pango is not installed (Debian: libpangocairo-1.0-0)");
    return false;
  }
  if (pango.g_utf8_validate(text.data(), std::ssize(text), nullptr) == 0) return false;
  static Pango::Object layout = new_layout(pango);
  Pango::Object description =
      pango.font_description_from_string(font == Font::mono     ? "JetBrains Mono,monospace"
                                         : font == Font::strong ? "Inter,sans-serif Semi-Bold"
                                                                : "Inter,sans-serif");
  pango.font_description_set_absolute_size(description, size * Pango::units);
  pango.layout_set_font_description(layout, description);
  pango.font_description_free(description);
  pango.layout_set_text(layout, text.data(), static_cast<int>(text.size()));
  if (pango.layout_get_unknown_glyphs_count(layout) > 0) {
    note_missing(text, "no font of this system has it (Debian: fonts-noto-core, fonts-noto-cjk)");
    return false;
  }
  Pango::Object line = pango.layout_get_line_readonly(layout, 0);
  Pango::Extent room;
  pango.layout_line_get_extents(line, nullptr, &room);
  out.advance = static_cast<float>(room.width) / Pango::units;
  if (painted) paint_line(pango, line, out);
  return true;
}

}  // namespace

void use_system_fonts() { use_typesetter(set_by_pango); }

const std::string& missing_letters() { return first_missing; }

}  // namespace netsplit::picture
