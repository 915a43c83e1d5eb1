// The data views of a run at the cursor, in the window's language, and the history of their plots.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "core/run/data_view.h"
#include "core/run/timeline.h"
#include "ui/analysis/plot_history.h"

namespace netsplit::ui {

class RunViews {
 public:
  // Recomputes the views when the run has moved, and lets the plots catch up by one frame's work.
  void refresh(const Timeline& timeline, std::uint64_t generation,
               const std::vector<std::string>& chosen);
  bool catching_up() const { return catching_up_; }
  // How far the plots are known.
  Time plotted_us() const { return catching_up_ ? history_.replayed_us() : never_us; }

  const viz::Views& shown() const { return shown_; }
  bool empty() const { return shown_.all.empty(); }
  bool is_leader(NodeId node) const;
  // The protocol's logical timestamp of an event; null if it has none.
  const viz::Cell* stamp_of(EventIndex event) const;
  // The history of shown().all[view].rows[row].
  std::span<const PlotHistory::Sample> samples(std::size_t view, std::size_t row) const;

 private:
  viz::Views original_;  // untranslated; plots are looked up by these titles
  viz::Views shown_;
  PlotHistory history_;
  bool catching_up_ = false;
  std::tuple<std::uint64_t, BranchId, std::size_t> run_{0, -1, 0};  // generation, branch, inputs
  std::tuple<std::uint64_t, int, bool> moment_{0, -1, false};       // step, language, translations
};

// Every text of the views that a translation could replace.
std::vector<std::string*> texts_of(viz::Views& views);

// A cell as it is read aloud or written in a table, `elapsed_us` after the last step.
std::string cell_text(const viz::Cell& cell, Time elapsed_us);
// How two vector clocks are ordered, in a sentence. Empty if they are equal or not vectors.
std::string vector_order_text(const viz::Cell& a, const viz::Cell& b);
// A value on a plot's axis, with its unit.
std::string plot_value_text(MeterUnit unit, double value, bool per_second);
// The text form of a view, for screen readers: one line for each row, then the note.
std::vector<std::string> view_lines(const viz::DataView& view, Time elapsed_us);

}  // namespace netsplit::ui
