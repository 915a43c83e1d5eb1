// Pictures as inline SVG that follows the reader's colour scheme. Unlike picture::to_svg, which
// writes a file that stands alone, it moves all styling into the page's style sheet.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "core/report/picture/picture.h"

namespace netsplit::ui {

// One drawing in both themes. Many of its colours are blends of the palette's, so the two are
// compared item by item. The description is that of `light`.
struct ThemedPicture {
  picture::Picture light, dark;
};

// Writes the figures of one page. Their ids are unique, and later figures refer to earlier ones.
class FigureWriter {
 public:
  // Empty space above and below the drawing is cropped.
  // Requires: both themes have the same shapes in the same order.
  std::string svg(const ThemedPicture& picture);
  // The CSS rules for all figures written so far.
  std::string style_sheet() const;

 private:
  std::string class_of(const picture::Item& light, const picture::Item& dark);
  std::string path_element(const std::string& data, const std::string& style);
  std::string paint(picture::Color light, picture::Color dark);

  std::map<std::string, std::size_t> classes_;                         // by their declarations
  std::map<std::pair<std::string, std::string>, std::size_t> colors_;  // by light and dark value
  std::map<std::string, std::size_t> paths_;                           // by their data
  std::size_t clip_count_ = 0;
};

}  // namespace netsplit::ui
