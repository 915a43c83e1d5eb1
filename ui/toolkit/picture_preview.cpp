#include "ui/toolkit/picture_preview.h"

#include <algorithm>
#include <cfloat>
#include <string>

#include "ui/toolkit/host_letters.h"

namespace netsplit::ui {
namespace {

ImU32 screen_color(picture::Color color) {
  return IM_COL32(color.rgb >> 16 & 255, color.rgb >> 8 & 255, color.rgb & 255,
                  static_cast<int>(std::clamp(color.alpha, 0.f, 1.f) * 255));
}

}  // namespace

void draw_picture_preview(ImDrawList* list, const picture::Picture& picture, const Rect& rect) {
  const float by = std::min(rect.w / picture.width, rect.h / picture.height);
  const ImVec2 from{rect.x + (rect.w - picture.width * by) / 2, rect.y};
  const auto at = [&](picture::Point p) { return ImVec2(from.x + p.x * by, from.y + p.y * by); };
  const ImVec2 corner = at({picture.width, picture.height});
  list->AddRectFilled(from, corner, screen_color(picture.ground), px(4));
  list->PushClipRect(from, corner, true);
  for (const picture::Item& item : picture.items) {
    const picture::Box clip = item.clip < 0 ? picture::Box{0, 0, picture.width, picture.height}
                                            : picture.clips[static_cast<std::size_t>(item.clip)];
    list->PushClipRect(at({clip.x, clip.y}), at({clip.right(), clip.bottom()}), true);
    const ImU32 fill = screen_color(item.style.fill);
    const ImU32 stroke = screen_color(item.style.stroke);
    const float line = std::max(item.style.width * by, 0.5f);
    switch (item.kind) {
      case picture::Item::Kind::path:
        for (const picture::Point& point : item.points) list->PathLineTo(at(point));
        if (item.closed && item.style.fill.alpha > 0) list->PathFillConcave(fill);
        list->PathClear();
        for (const picture::Point& point : item.points) list->PathLineTo(at(point));
        list->PathStroke(stroke, item.closed ? ImDrawFlags_Closed : ImDrawFlags_None, line);
        break;
      case picture::Item::Kind::circle:
        if (item.style.fill.alpha > 0)
          list->AddCircleFilled(at(item.points[0]), item.radius * by, fill);
        list->AddCircle(at(item.points[0]), item.radius * by, stroke, 0, line);
        break;
      case picture::Item::Kind::box: {
        const ImVec2 low = at({item.box.x, item.box.y});
        const ImVec2 high = at({item.box.right(), item.box.bottom()});
        if (item.style.fill.alpha > 0) list->AddRectFilled(low, high, fill, item.radius * by);
        list->AddRect(low, high, stroke, item.radius * by, 0, line);
        break;
      }
      case picture::Item::Kind::text: {
        const Face f = face(item.font == picture::Font::mono     ? Type::mono
                            : item.font == picture::Font::strong ? Type::strong
                                                                 : Type::body);
        const float size = std::max(item.size * by * 1.2f, 2.f);
        const std::string glyphs(as_glyphs(item.text));
        const float w = f.font->CalcTextSizeA(size, FLT_MAX, 0, glyphs.c_str()).x;
        ImVec2 place = at(item.points[0]);
        place.x -= item.anchor == picture::Anchor::start    ? 0
                   : item.anchor == picture::Anchor::middle ? w / 2
                                                            : w;
        list->AddText(f.font, size, {place.x, place.y - size * 0.8f}, fill, glyphs.c_str());
        break;
      }
    }
    list->PopClipRect();
  }
  list->PopClipRect();
  list->AddRect(from, corner, palette().line, px(4));
}

}  // namespace netsplit::ui
