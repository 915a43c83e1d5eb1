// Builds a JSON document one value at a time. The JSON library formats and escapes it; this class
// only keeps that library's large header out of the window's sources.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace netsplit::ui {

class JsonBuilder {
 public:
  JsonBuilder();
  ~JsonBuilder();

  // Starts an object ('{') or an array ('['), which `close` ends with the matching bracket.
  JsonBuilder& open(char bracket);
  JsonBuilder& close(char bracket);
  // Names the next value. Requires: an object is open.
  JsonBuilder& key(std::string_view name);

  // Bytes that are not valid UTF-8 become U+FFFD.
  JsonBuilder& text(std::string_view value);
  JsonBuilder& number(std::int64_t value);
  JsonBuilder& flag(bool value);
  // A length in device pixels, written in CSS pixels and rounded to a tenth.
  JsonBuilder& pixels(float value);
  JsonBuilder& at(ImVec2 point) { return key("x").pixels(point.x).key("y").pixels(point.y); }

  // The document, without white space. Requires: every object and array is closed.
  std::string dump() const;

 private:
  struct Document;
  std::unique_ptr<Document> document_;
};

}  // namespace netsplit::ui
