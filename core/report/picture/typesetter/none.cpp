// Stands in for pango.cpp in programs that cannot load Pango: the static Linux binary, the Windows
// programs and the WebAssembly command line.
#include "core/report/picture/lettering.h"
#include "core/report/picture/system_fonts.h"

namespace netsplit::picture {
namespace {

std::string first_missing;

bool report_missing(std::string_view text, Font, float, bool, Lettering&) {
  if (first_missing.empty()) {
    first_missing = "\"" + std::string(text) +
                    "\" cannot be painted: this build has Latin fonts only; write an SVG instead";
  }
  return false;
}

}  // namespace

void use_system_fonts() { use_typesetter(report_missing); }

const std::string& missing_letters() { return first_missing; }

}  // namespace netsplit::picture
