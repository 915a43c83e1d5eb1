// What all pages under learn/ share: the document around their content, and links to each other.
#pragma once

#include <string>
#include <string_view>

namespace netsplit::ui {

struct HtmlPage {
  std::string title;        // plain text
  std::string description;  // plain text, for search results and link previews
  std::string learn_path;   // from this page to learn/: "./" or "../"
  std::string style;        // CSS for this page alone
  std::string content;      // HTML
  std::string image;        // the URL of the image for link previews; may be empty
};

std::string html_document(const HtmlPage& page);

// Both escape `text`. An empty class is left out.
std::string html_element(std::string_view tag, std::string_view text,
                         std::string_view css_class = {});
std::string html_link(std::string_view address, std::string_view text,
                      std::string_view css_class = {});

// A preview needs an absolute URL, so the result is empty if `site` is. `site` ends with a slash.
std::string preview_image_url(std::string_view site, std::string_view still);

// A fragment identifier for a name: "CAP theorem" becomes "cap-theorem".
std::string html_anchor(std::string_view name);

}  // namespace netsplit::ui
