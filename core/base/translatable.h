// Marks the labels in tables, so that tests/ui/phrases_test.cpp finds them in the sources.
#pragma once

namespace netsplit {

// A literal that is stored in a table, and that the window passes to t() later.
constexpr const char* translatable(const char* english) { return english; }

}  // namespace netsplit
