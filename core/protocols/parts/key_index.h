// Finds the entries of one key, such as a transaction, in a log that only grows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace netsplit {

// It covers the beginning of the log, and the rest is scanned. A short log therefore needs no
// index, and a copy starts without one, which keeps the states of a check small.
template <class Entry, std::int64_t Entry::*key>
class KeyIndex {
 public:
  KeyIndex() = default;
  KeyIndex(const KeyIndex&) {}
  KeyIndex& operator=(const KeyIndex& other) {
    if (this == &other) return *this;
    positions_.clear();
    covered_ = 0;
    return *this;
  }
  ~KeyIndex() = default;

  // Call after appending.
  void extend(const std::vector<Entry>& entries) {
    constexpr std::size_t scanned_max = 32;
    if (entries.size() - covered_ <= scanned_max) return;
    for (; covered_ < entries.size(); ++covered_)
      positions_.emplace(entries[covered_].*key, covered_);
  }

  // visit(entry) for each entry of that key, in order.
  template <class Visit>
  void for_each(const std::vector<Entry>& entries, std::int64_t wanted, Visit visit) const {
    const auto found = positions_.equal_range(wanted);
    for (auto at = found.first; at != found.second; ++at) visit(entries[at->second]);
    for (std::size_t i = covered_; i < entries.size(); ++i) {
      if (entries[i].*key == wanted) visit(entries[i]);
    }
  }

 private:
  std::multimap<std::int64_t, std::size_t> positions_;
  std::size_t covered_ = 0;
};

}  // namespace netsplit
