#include "core/run/setup.h"

namespace netsplit {

Code without_views(const Code& code) {
  if (code.text == nullptr) return code;
  constexpr std::string_view end_mark = "\n};\n";
  const std::size_t begin =
      code.text->find("\n/** @type {Views} */\nexport const views = (world) => {\n");
  const std::size_t end = code.text->find(end_mark, begin);
  if (end == std::string::npos) return code;
  std::string rest = *code.text;
  return {std::make_shared<const std::string>(rest.erase(begin, end + end_mark.size() - begin))};
}

}  // namespace netsplit
