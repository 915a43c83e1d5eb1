#include "core/verify/variations/moved_calls.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>

#include "core/search/fuzz/script_coverage.h"
#include "core/search/fuzz/single_fault_stage.h"

namespace netsplit {
namespace {

constexpr std::size_t delays_per_path_max = 40;
constexpr std::size_t call_paths_max = 5;
constexpr std::uint64_t path_steps_max = 200;
constexpr std::uint64_t path_search_steps_max = 10'000;  // of the background
constexpr Time path_length_max_us = seconds(600);

}  // namespace

MovedCalls::MovedCalls(Move move, std::vector<Time> steps_us, RaceScale scale)
    : move_(std::move(move)),
      background_(move_(check::search_end_max_us)),
      scale_(scale),
      paths_{{0, std::move(steps_us)}} {
  background_.until_us = check::search_end_max_us;
}

void MovedCalls::find_other_paths(const Session& initial, const std::vector<Deadline>& deadlines,
                                  const SearchControl& control) {
  const Time first_us = paths_.front().steps_us.front();
  std::set<Time> starts_us;
  for (const Deadline& deadline : deadlines) {
    for (const Time step_us : {deadline.steps_us.front(), deadline.steps_us.back()}) {
      if (step_us > first_us) starts_us.insert(step_us + scale_.margin_us);
    }
  }
  const std::unique_ptr<Session> before = fuzz::continued_with(initial, background_);
  fuzz::ScriptCoverage reached;
  for (const Time start_us : starts_us) {
    while (before->next_due_us() < start_us) {
      if (before->steps() >= path_search_steps_max || control.should_stop_at(before->steps()) ||
          !before->step_unrecorded())
        return;
    }
    const Setup moved = move_(start_us - first_us);
    const StepWindow window{start_us + path_length_max_us, path_steps_max};
    const std::size_t known = reached.calls.size() + reached.handlers.size();
    step_times_us(*before, moved, window, control, &reached);
    if (reached.calls.size() + reached.handlers.size() == known) continue;
    CallPath path{start_us, steps_beyond_us(*before, moved, background_, window, control)};
    for (Time& step_us : path.steps_us) step_us -= start_us - first_us;
    const auto is_same = [&](const CallPath& other) { return other.steps_us == path.steps_us; };
    if (std::none_of(paths_.begin(), paths_.end(), is_same)) paths_.push_back(std::move(path));
    if (paths_.size() == call_paths_max) return;
  }
}

std::vector<Time> MovedCalls::delays_after_us(const std::vector<Deadline>& deadlines) const {
  std::vector<Time> delays_us;
  for (const Deadline& deadline : deadlines) {
    const Time delay_us = deadline.steps_us.back() - paths_.front().steps_us.front();
    if (delay_us > 0 && deadline.length_us > 0 && deadline.length_us < scale_.fault_us)
      delays_us.push_back(delay_us + scale_.margin_us);
  }
  return delays_us;
}

std::vector<Time> MovedCalls::racing_delays_us(const Deadline& deadline) const {
  const auto [margin_us, fault_us] = scale_;
  const std::vector<Time>& usual_us = paths_.front().steps_us;
  const Time lead_us = deadline.steps_us.front() - usual_us.front();
  std::vector<Time> delays_us{lead_us - fault_us * 9 / 10,
                              deadline.steps_us.front() - usual_us.back() - margin_us,
                              lead_us + margin_us, lead_us - fault_us / 2, lead_us - fault_us / 10};
  // A retry gets another answer than the first attempt only just before a stored deadline.
  if (deadline.is_stored) std::swap(delays_us[0], delays_us[1]);
  for (const CallPath& path : paths_) {
    if (path.from_us > deadline.steps_us.back() + margin_us) continue;
    append_spread(aligning_delays_us(deadline.steps_us, path.steps_us, margin_us),
                  delays_us.size() + delays_per_path_max, delays_us);
  }
  return delays_us;
}

std::vector<Time> MovedCalls::racing_delays_us(const std::vector<Deadline>& deadlines) const {
  std::vector<std::vector<Time>> by_deadline;
  std::size_t longest = 0;
  for (const Deadline& deadline : deadlines)
    longest = std::max(longest, by_deadline.emplace_back(racing_delays_us(deadline)).size());
  std::vector<Time> delays_us;
  for (std::size_t i = 0; i < longest; ++i) {
    for (const std::vector<Time>& some_us : by_deadline) {
      if (i < some_us.size() && some_us[i] > 0) delays_us.push_back(some_us[i]);
    }
  }
  return delays_us;
}

std::set<Time> aligning_delays_us(const std::vector<Time>& fixed_us,
                                  const std::vector<Time>& moved_us, Time margin_us) {
  std::set<Time> delays_us;
  for (const Time fixed : fixed_us) {
    for (const Time moved : moved_us) {
      if (fixed >= moved) delays_us.insert(fixed - moved + margin_us);
    }
  }
  return delays_us;
}

void append_spread(const std::set<Time>& values, std::size_t size_max, std::vector<Time>& to) {
  const std::vector<Time> sorted(values.begin(), values.end());
  for (std::size_t parts = 2; parts <= 2 * sorted.size(); parts *= 2) {
    for (std::size_t part = 1; part < parts && to.size() < size_max; part += 2) {
      const Time value = sorted[part * sorted.size() / parts];
      if (std::find(to.begin(), to.end(), value) == to.end()) to.push_back(value);
    }
  }
}

}  // namespace netsplit
