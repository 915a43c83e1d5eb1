// This reads only as much of SVG as the icon uses: groups, rectangles, circles, and paths of
// straight lines.
#include "ui/desktop/window/icon.h"

#include <GLFW/glfw3.h>

#include <cstdint>
#include <cstdlib>
#include <sstream>
#include <string>
#include <vector>

#include "core/report/picture/picture.h"

namespace netsplit::ui {
namespace {

constexpr const char* icon_svg =
#include "icon_svg.inc"
    ;

// The rest of the tag, from the attribute's value on. Empty if the attribute is missing.
std::string attribute(const std::string& tag, const std::string& name) {
  const std::size_t at = tag.find(" " + name + "=\"");
  return at == tag.npos ? "" : tag.substr(at + name.size() + 3);
}

picture::Color svg_color(const std::string& value) {
  if (!value.starts_with('#')) return {0, 0};
  return {static_cast<std::uint32_t>(std::strtoul(value.c_str() + 1, nullptr, 16))};
}

// Each part of the path is one line: "M x y x y" or "M x y H x".
void add_lines(picture::Picture& icon, const std::string& path, const picture::Style& style) {
  std::istringstream parts(path);
  for (picture::Point from; parts.get() == 'M' && parts >> from.x >> from.y;) {
    picture::Point to = from;
    if (parts.get() == 'H')
      parts >> to.x;
    else
      parts >> to.x >> to.y;
    icon.line(from, to, style);
  }
}

picture::Picture icon_on(picture::Color ground) {
  picture::Picture icon;
  icon.width = icon.height = 64;
  icon.ground = ground;
  std::istringstream tags(icon_svg);
  std::string group;
  for (std::string tag; std::getline(tags, tag, '<');) {
    const auto value = [&](const char* name) { return attribute(tag + group, name); };
    const auto number = [&](const char* name) { return std::strtof(value(name).c_str(), nullptr); };
    const picture::Style style{svg_color(value("fill")), svg_color(value("stroke")),
                               number("stroke-width")};
    if (tag.starts_with("g ")) group = tag;
    if (tag.starts_with("path ")) add_lines(icon, value("d"), style);
    if (tag.starts_with("circle ")) icon.circle({number("cx"), number("cy")}, number("r"), style);
    if (tag.starts_with("rect "))
      icon.box({0, 0, number("width"), number("height")}, number("rx"), style);
  }
  return icon;
}

}  // namespace

void set_icon(GLFWwindow* window) {
  // A painted picture has no alpha channel. The difference between two grounds yields it.
  const Result<picture::Pixels> on_black = picture::paint(icon_on({0x000000}), 2);
  const Result<picture::Pixels> on_white = picture::paint(icon_on({0xFFFFFF}), 2);
  if (!on_black || !on_white) return;
  const std::vector<std::uint8_t>& rgb = on_black.value().rgb;
  std::vector<std::uint8_t> rgba;
  for (std::size_t i = 0; i < rgb.size(); i += 3) {
    const auto alpha = static_cast<std::uint8_t>(255 - (on_white.value().rgb[i] - rgb[i]));
    rgba.insert(rgba.end(), {rgb[i], rgb[i + 1], rgb[i + 2], alpha});
  }
  const GLFWimage image{on_black.value().width, on_black.value().height, rgba.data()};
  const GLFWerrorfun report = glfwSetErrorCallback(nullptr);  // lacking support is no error
  glfwSetWindowIcon(window, 1, &image);
  glfwSetErrorCallback(report);
}

}  // namespace netsplit::ui
