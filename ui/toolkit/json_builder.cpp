#include "ui/toolkit/json_builder.h"

#include <cmath>
#include <utility>
#include <vector>

#include "core/base/assert.h"
#include "core/scenario/json_reader.h"
#include "ui/toolkit/theme.h"

namespace netsplit::ui {

struct JsonBuilder::Document {
  Json root = Json::object();
  std::vector<Json*> open;  // outermost first; only the last one grows, so the pointers stay valid
  std::string key;

  Json& add(Json value) {
    if (open.empty()) return root = std::move(value);
    Json& parent = *open.back();
    return parent.is_array() ? parent.emplace_back(std::move(value))
                             : parent[key] = std::move(value);
  }
};

JsonBuilder::JsonBuilder() : document_(std::make_unique<Document>()) {}
JsonBuilder::~JsonBuilder() = default;

JsonBuilder& JsonBuilder::open(char bracket) {
  Json& opened = document_->add(bracket == '{' ? Json::object() : Json::array());
  // An ordered object copies all of its members each time it outgrows its capacity.
  if (opened.is_object())
    opened.get_ref<Json::object_t&>().reserve(document_->open.empty() ? 64 : 16);
  document_->open.push_back(&opened);
  return *this;
}

JsonBuilder& JsonBuilder::close(char bracket) {
  NETSPLIT_ASSERT(!document_->open.empty());
  NETSPLIT_ASSERT(document_->open.back()->is_object() == (bracket == '}'));
  document_->open.pop_back();
  return *this;
}

JsonBuilder& JsonBuilder::key(std::string_view name) {
  document_->key = name;
  return *this;
}

JsonBuilder& JsonBuilder::text(std::string_view value) {
  document_->add(std::string(value));
  return *this;
}

JsonBuilder& JsonBuilder::number(std::int64_t value) {
  document_->add(value);
  return *this;
}

JsonBuilder& JsonBuilder::flag(bool value) {
  document_->add(value);
  return *this;
}

JsonBuilder& JsonBuilder::pixels(float value) {
  document_->add(std::round(static_cast<double>(value / density()) * 10) / 10);
  return *this;
}

std::string JsonBuilder::dump() const {
  NETSPLIT_ASSERT(document_->open.empty());
  return compact_json(document_->root);
}

}  // namespace netsplit::ui
