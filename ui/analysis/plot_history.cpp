#include "ui/analysis/plot_history.h"

#include <algorithm>

namespace netsplit::ui {
namespace {

constexpr std::size_t plot_samples_max = 600;
// Work is counted in steps of a compiled protocol.
constexpr std::int64_t plot_work_per_frame = 3'000;
constexpr std::int64_t script_slowdown = 15;
constexpr std::int64_t work_of_sample = 20;
constexpr std::int64_t steps_per_meter_work = 100;

}  // namespace

bool PlotHistory::advance(const Timeline& timeline, std::span<const std::string> chosen_views,
                          std::span<const PlottedValue> plotted) {
  if (timeline.is_open_ended()) follow_window(timeline);
  if (replay_ == nullptr) replay_ = timeline.at(0);
  const std::int64_t factor = replay_->setup().code.text != nullptr ? script_slowdown : 1;
  for (std::int64_t work = 0; work < plot_work_per_frame; work += factor) {
    // Sample the last state of an instant, if it lasts until a sample is due.
    const Time next_us = replay_->next_due_us();
    if (!sampled_ && next_us > replay_->now_us() && next_us >= next_sample_us_) {
      viz::Views views = replay_->views(nullptr, chosen_views);
      add_reader_plots(*replay_, timeline.trace(), plotted, views);
      take_sample(views);
      // Reading the meters walks through the clients' history, which grows with the run.
      if (!plotted.empty())
        work += static_cast<std::int64_t>(replay_->steps()) / steps_per_meter_work;
      work += factor * (work_of_sample + replay_->node_count() / 8);
    }
    if (replay_->steps() >= timeline.cursor_step() || !replay_->step(nullptr)) return true;
    sampled_ = false;
  }
  return false;
}

// Only the recent past of an open-ended run is plotted, at a constant resolution.
void PlotHistory::follow_window(const Timeline& timeline) {
  const Time from_us = std::max<Time>(0, timeline.cursor_us() - live_plot_window_us);
  if (replay_ == nullptr || from_us < first_us_ ||
      replay_->now_us() < from_us - live_plot_window_us) {
    clear();
    first_us_ = std::max<Time>(0, from_us - live_plot_window_us / 4);
    replay_ = timeline.at(first_us_);
  }
  timeline.adopt_end(*replay_);
  spacing_us_ = 2 * live_plot_window_us / Time{plot_samples_max};
  if (sample_count_ < plot_samples_max * 3 / 4) return;
  first_us_ = std::max(first_us_, from_us - live_plot_window_us / 8);
  sample_count_ = 0;
  for (auto& [name, samples] : series_) {
    const auto kept = std::partition_point(
        samples.begin(), samples.end(), [&](const Sample& one) { return one.at_us <= first_us_; });
    if (kept != samples.begin()) samples.erase(samples.begin(), kept - 1);
    sample_count_ = std::max(sample_count_, samples.size());
  }
}

void PlotHistory::take_sample(const viz::Views& views) {
  const Time now_us = replay_->now_us();
  for (const viz::DataView& view : views.all) {
    if (view.kind != viz::Kind::plot) continue;
    for (const viz::Row& row : view.rows) {
      if (row.cells.empty()) continue;
      series_[{view.title, row.label}].push_back(
          {now_us, row.cells[0].value, row.cells[0].rate_ppm});
    }
  }
  sampled_ = true;
  if (++sample_count_ > plot_samples_max) thin_out();
  next_sample_us_ = now_us + spacing_us_;
}

void PlotHistory::thin_out() {
  spacing_us_ = std::max(spacing_us_ * 2, 2 * replay_->now_us() / Time{plot_samples_max} + 1);
  sample_count_ = 0;
  for (auto& [name, samples] : series_) {
    // Keep the last sample of each interval, because its value carries over into the next.
    std::size_t kept = 0;
    for (std::size_t i = 0; i < samples.size(); ++i) {
      const bool last = i + 1 == samples.size() ||
                        samples[i + 1].at_us / spacing_us_ != samples[i].at_us / spacing_us_;
      if (i == 0 || last) samples[kept++] = samples[i];
    }
    samples.resize(kept);
    sample_count_ = std::max(sample_count_, kept);
  }
}

std::span<const PlotHistory::Sample> PlotHistory::samples(const Key& series) const {
  const auto found = series_.find(series);
  return found == series_.end() ? std::span<const Sample>() : found->second;
}

}  // namespace netsplit::ui
