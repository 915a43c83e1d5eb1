#pragma once

namespace netsplit::cli {

// The release and the commit this program was built from, such as "0.2.0 (commit acec769)".
// cmake/version.cmake writes the definition.
const char* version();

}  // namespace netsplit::cli
