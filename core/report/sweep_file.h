// What a sweep writes down, as JSON lines (docs/output-formats.md): a header, then block by block
// the seeds that fail and the block itself. A block's line is the last of it, so that a file that
// ends anywhere holds whole blocks and a rest to be done again. The files of all shards merge into
// the one that a single whole run writes, byte for byte.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/verify/drivers/sweep_plan.h"

namespace netsplit {

// Each with a line break at the end of each line.
std::string header_text(const SweepHeader& header);
std::string block_text(const SweepHeader& header, const check::SweptBlock& block);

struct SweepFile {
  std::string where;  // the file's name
  SweepHeader header;
  std::vector<check::SweptBlock> blocks;  // as they stand in the file
  std::size_t sound_bytes = 0;            // up to the end of the last whole block
  bool ends_in_line = true;               // false: … which lacks its line break
};

// Lines after the last whole block, also a torn one, are left out. A last line that lacks its break
// alone is not torn.
// Errors: the line, what was found and what was expected.
Result<SweepFile> parse_sweep_file(std::string_view text, std::string_view where);

// Of any shards, in any order; what is there twice must be the same. The behaviour stands in the
// outcome when every file says it.
// Errors: which file is of another sweep or behaviour, which block differs between which files,
// which seeds are missing. Requires: at least one file.
Result<SweepFile> merge_sweep_files(const std::vector<SweepFile>& files);

}  // namespace netsplit
