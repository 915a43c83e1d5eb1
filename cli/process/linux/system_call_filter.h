// The seccomp filters that make a traced program stop at system calls. They are no sandbox.
#pragma once

#include <linux/filter.h>

#include <cstdint>
#include <vector>

namespace netsplit::process {

using Filter = std::vector<sock_filter>;

// Stops at these calls, except at a short write to descriptor 1 or 2. Of the calls fcntl and ioctl,
// it stops only at those that can set O_NONBLOCK.
Filter filter_for(const std::vector<std::uint32_t>& calls);

// Added to the first filter, this one removes the exception for short writes.
Filter every_write_filter();

}  // namespace netsplit::process
