// Pictures as files, whose extension chooses the format.
#pragma once

#include <string>

#include "cli/output/output_file.h"
#include "core/report/picture/picture.h"

namespace netsplit::cli {

// In lower case and with its dot, such as ".png". Empty if the file's name has no extension.
std::string extension_of(const std::string& path);

// PNG if the path ends in .png, with `scale` pixels to a CSS pixel, and otherwise SVG.
Status save_picture(OutputFile& file, const std::string& path, const picture::Picture& drawn,
                    float scale);

// Names the letters that no font could draw in a PNG. The viewer of an SVG has fonts of its own.
void note_missing_letters(const std::string& path);

}  // namespace netsplit::cli
