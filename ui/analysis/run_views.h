// The data views of a run at the cursor, in the window's language, and the history of their plots.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "core/run/data_view.h"
#include "core/run/timeline.h"
#include "ui/analysis/fault_spans.h"
#include "ui/analysis/plot_history.h"
#include "ui/analysis/reader_plots.h"

namespace netsplit::ui {

struct EventPair {
  EventIndex first = no_event;
  EventIndex second = no_event;
};

// A scenario's own words, in place of a node's name, a value or a whole text on a card.
using ShownNames = std::map<std::string, std::string>;

// Larger networks are drawn in the compact form.
inline constexpr std::int32_t card_nodes_max = 16;

class RunViews {
 public:
  // Recomputes the views when the run has moved, and lets the plots catch up by one frame's work.
  void refresh(const Timeline& timeline, std::uint64_t generation,
               const std::vector<std::string>& chosen, const ShownNames& names = {});
  bool makes_state_tables = false;  // for a protocol without views; set by the caller
  std::string violated;             // its cards turn red in a design; set by the caller
  bool catching_up() const { return catching_up_; }
  bool has_plot() const;
  // How far the plots are known.
  Time plotted_us() const { return catching_up_ ? history_.replayed_us() : never_us; }

  const viz::Views& shown() const { return shown_; }
  bool empty() const { return shown_.all.empty(); }
  // Where the view with this English title is in shown().all.
  std::optional<std::size_t> index_of(std::string_view title) const;
  bool is_leader(NodeId node) const;
  // The scenario has chosen the view "cards", or its script has cards. A simplified stage then
  // shows another view only where the scenario names it.
  bool relies_on_cards() const { return relies_on_cards_; }
  // Null if the protocol has no card for the node.
  const viz::Card* card_of(NodeId node) const;
  // Translated, with the names that the cards use.
  std::string shown_text(const Phrase& text) const;
  // The name on the node's card and time line. Requires: the node is below `detailed_nodes_max`.
  const std::string& title_of(NodeId node) const {
    return node_titles_[static_cast<std::size_t>(node.value)];
  }
  // What the protocol wants drawn in the node; null if it leaves that to the window.
  const viz::Cell* state_of(NodeId node) const;
  // The protocol's logical timestamp of an event; null if it has none.
  const viz::Cell* stamp_of(EventIndex event) const;
  // The event whose timestamp applies to `event`: itself, or the event that its node was handling
  // in that step. Returns no_event if there is none.
  EventIndex stamped_event(const Trace& trace, EventIndex event) const;
  // Whether these are two events that both have a vector clock.
  bool can_compare(const EventPair& events) const;
  // The history of shown().all[view].rows[row].
  std::span<const PlotHistory::Sample> samples(std::size_t view, std::size_t row) const;
  // The faults of the run, as far as it has been simulated.
  const std::vector<FaultSpan>& faults() const { return faults_; }

  // The values that the reader has chosen to plot. A change shows after the next refresh().
  const std::vector<PlottedValue>& plotted() const { return plotted_; }
  void set_plotted(const std::vector<PlottedValue>& values);
  bool is_plotted(const PlottedValue& value) const;
  void toggle_plot(const PlottedValue& value);
  // The reader's plots come first in shown().all.
  std::size_t reader_plot_count() const { return reader_plot_count_; }
  // Requires: view < reader_plot_count().
  void close_plot(std::size_t view);

 private:
  void compute(const Timeline& timeline, const std::vector<std::string>& chosen);

  std::vector<PlottedValue> plotted_;
  std::vector<std::string> chosen_;
  ShownNames names_;
  ShownNames capitalised_;  // the node names of a built-in protocol
  bool relies_on_cards_ = false;
  std::string marked_;  // the `violated` of shown_
  std::vector<std::string> node_titles_;
  bool plotted_changed_ = false;
  std::size_t reader_plot_count_ = 0;
  std::vector<std::vector<PlotHistory::Key>> series_;  // by view and row; empty except for plots
  std::vector<FaultSpan> faults_;
  std::size_t inputs_seen_ = 0;
  viz::Views shown_;
  std::vector<std::string> titles_;  // of shown_.all, in English
  PlotHistory history_;
  bool catching_up_ = false;
  std::tuple<std::uint64_t, BranchId, std::size_t> run_{0, -1, 0};  // generation, branch, inputs
  std::tuple<std::uint64_t, int, bool> moment_{0, -1, false};       // step, language, translations
};

// The mark reports a violation, or a violation that was prevented.
inline bool is_verdict(const viz::Mark& mark) {
  return mark.status == viz::Status::good || mark.status == viz::Status::bad;
}

// Every text of the views that a translation could replace.
std::vector<std::string*> texts_of(viz::Views& views);
void translate_views(viz::Views& views, const ShownNames& names = {},
                     const ShownNames& titles = {});

// A cell as it is read aloud or written in a table, `elapsed_us` after the last step.
std::string cell_text(const viz::Cell& cell, Time elapsed_us);
// An item of a card with its label, and the whole card as one line for screen readers.
std::string item_text(const viz::Cell& item, Time elapsed_us);
std::string card_text(const viz::Card& card, Time elapsed_us);
// How two vector clocks are ordered, in a sentence. Requires: they have the same size.
std::string vector_order_text(const viz::Cell& a, const viz::Cell& b);
// A value on a plot's axis, with its unit.
std::string plot_value_text(MeterUnit unit, double value, bool per_second);
// The text form of a view, for screen readers: one line for each row and group, then the note.
std::vector<std::string> view_lines(const viz::DataView& view, Time elapsed_us);

}  // namespace netsplit::ui
