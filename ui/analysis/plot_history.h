// The values that a run's plots had over time. A view gives only the present value of each series,
// so this class replays a copy of the run and samples the views along the way.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/run/data_view.h"
#include "core/run/timeline.h"
#include "ui/analysis/reader_plots.h"

namespace netsplit::ui {

// How much of an open-ended run a plot shows.
inline constexpr Time live_plot_window_us = seconds(60);

class PlotHistory {
 public:
  // The value holds, or changes at its rate, until the next sample.
  struct Sample {
    Time at_us = 0;
    std::int64_t value = 0;
    std::int64_t rate_ppm = 0;
  };

  // A plot's title and a series' label, both untranslated.
  using Key = std::pair<std::string, std::string>;

  void clear() { *this = {}; }
  // Samples up to the cursor, doing at most about one frame's worth of work. Samples beyond the
  // cursor are kept, so moving back and forth costs nothing. Returns false while it is behind.
  bool advance(const Timeline& timeline, std::span<const std::string> chosen_views,
               std::span<const PlottedValue> plotted);
  Time replayed_us() const { return replay_ != nullptr ? replay_->now_us() : 0; }
  // In order of time.
  std::span<const Sample> samples(const Key& series) const;

 private:
  void follow_window(const Timeline& timeline);
  void take_sample(const viz::Views& views);
  void thin_out();

  std::unique_ptr<Session> replay_;
  std::map<Key, std::vector<Sample>> series_;
  Time spacing_us_ = 0;  // the least time between two samples; grows with the run
  Time first_us_ = 0;    // from when on the samples are complete
  Time next_sample_us_ = 0;
  std::size_t sample_count_ = 0;
  bool sampled_ = false;  // the replay's present state is in the samples
};

}  // namespace netsplit::ui
