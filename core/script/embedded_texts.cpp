#include "core/script/embedded_texts.h"

#include "core/base/escape.h"

namespace netsplit::script {

std::string text_to_begin_with(std::string_view protocol, std::string_view file) {
  if (const std::string_view text = template_text(protocol); !text.empty())
    return "// @ts-check\n/// <reference path=\"./netsplit.d.ts\" />\n" + std::string(text);
  std::string text(starter_text());
  const std::string word = shell_quoted(file);  // the starter's comments show commands
  for (std::size_t at = 0; (at = text.find("FILE", at)) != std::string::npos; at += word.size())
    text.replace(at, 4, word);
  return text;
}

}  // namespace netsplit::script
