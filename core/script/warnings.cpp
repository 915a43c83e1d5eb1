#include "core/script/warnings.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace netsplit::script {

void Warnings::add(Fault warning) {
  constexpr std::size_t warnings_max = 100;
  const auto before = [](const Fault& a, const Fault& b) {
    return std::tie(a.line, a.column, a.text) < std::tie(b.line, b.column, b.text);
  };
  const std::lock_guard lock(guard_);
  const auto refutes = [&](const std::string& text) { return warning.text.starts_with(text); };
  if (std::any_of(refuted_.begin(), refuted_.end(), refutes)) return;
  const auto at = std::lower_bound(found_.begin(), found_.end(), warning, before);
  if (at != found_.end() && *at == warning) return;
  found_.insert(at, std::move(warning));
  if (found_.size() > warnings_max) found_.pop_back();
}

void Warnings::refute(const std::string& text) {
  constexpr std::size_t refuted_max = 1'000;
  const std::lock_guard lock(guard_);
  if (refuted_.size() < refuted_max) refuted_.insert(text);
  std::erase_if(found_, [&](const Fault& warning) { return warning.text.starts_with(text); });
}

std::vector<Fault> Warnings::all() const {
  const std::lock_guard lock(guard_);
  return found_;
}

}  // namespace netsplit::script
