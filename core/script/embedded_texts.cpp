#include "core/script/embedded_texts.h"

namespace netsplit::script {

std::string text_to_begin_with(std::string_view protocol, std::string_view file) {
  if (const std::string_view text = template_text(protocol); !text.empty())
    return "// @ts-check\n/// <reference path=\"./netsplit.d.ts\" />\n" + std::string(text);
  std::string text(starter_text());
  for (std::size_t at = 0; (at = text.find("FILE", at)) != std::string::npos; at += file.size())
    text.replace(at, 4, file);
  return text;
}

}  // namespace netsplit::script
