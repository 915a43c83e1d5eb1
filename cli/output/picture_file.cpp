#include "cli/output/picture_file.h"

#include "cli/shared/common.h"
#include "core/base/spelling.h"
#include "core/report/picture/system_fonts.h"

namespace netsplit::cli {

std::string extension_of(const std::string& path) {
  const std::size_t dot = path.find_last_of("./\\");
  return dot == path.npos || path[dot] != '.' ? "" : lower_case(path.substr(dot));
}

Status save_picture(OutputFile& file, const std::string& path, const picture::Picture& drawn,
                    float scale) {
  if (extension_of(path) != ".png") return file.save_or_print(picture::to_svg(drawn));
  const Result<std::string> bytes = picture::to_png(drawn, scale);
  if (!bytes) return bytes.failure();
  return file.save(bytes.value());
}

void note_missing_letters(const std::string& path) {
  if (extension_of(path) == ".png" && !picture::missing_letters().empty())
    note(picture::missing_letters());
}

}  // namespace netsplit::cli
