#include "ui/analysis/run_views.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <map>
#include <utility>

#include "core/base/names.h"
#include "core/explain/call_cards.h"
#include "core/scenario/meters.h"
#include "ui/analysis/message_label.h"
#include "ui/analysis/snapshot.h"
#include "ui/analysis/state_tables.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

std::string signed_duration(Time duration_us) {
  if (duration_us == 0) return "0 ms";
  return (duration_us > 0 ? "+" : "−") + without_zeros(duration_text(std::abs(duration_us)));
}

std::string with_status_word(const std::string& text, viz::Status status) {
  const std::array<std::string_view, 5> words{"", "", t("ok"), t("warning"), t("wrong")};
  const std::string_view word = words[static_cast<std::size_t>(status)];
  return word.empty() ? text : text + " (" + std::string(word) + ")";
}

// What stands before a cell in the text form: its column's heading, or its index in a log.
std::string heading_of(const viz::DataView& view, const viz::Row& row, std::size_t cell) {
  if (view.kind == viz::Kind::log)
    return std::to_string(row.first_index + static_cast<std::int64_t>(cell)) + " = ";
  const bool headed = cell + 1 < view.columns.size() && !view.columns[cell + 1].empty();
  return headed ? view.columns[cell + 1] + " " : "";
}

std::string shown_name(const ShownNames& names, const std::string& text) {
  const auto name = names.find(text);
  return name == names.end() ? text : translated_view_text(name->second);
}

// `names` are translated, and take precedence over the `titles` of nodes, which are not.
Phrase with_shown_names(const Phrase& source, const ShownNames& names, const ShownNames& titles) {
  const std::string english = source.english();
  if (names.contains(english)) return shown_name(names, english);
  if (source.arguments().empty() && titles.contains(english)) return titles.at(english);
  std::vector<Phrase> arguments;
  for (const Phrase& argument : source.arguments())
    arguments.push_back(with_shown_names(argument, names, titles));
  return {source.kind(), source.text(), std::move(arguments)};
}

// "alice" and "proxy_team" are words, whereas "s1" and "a" are symbols.
bool is_plain_word(std::string_view name) {
  return name.size() > 2 && name.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == name.npos;
}

// More digits would flicker while the run plays.
std::string running_duration(Time duration_us) {
  if (duration_us >= hours(2)) return std::to_string((duration_us + minutes(30)) / hours(1)) + " h";
  if (duration_us >= seconds(1)) duration_us = (duration_us + 50'000) / 100'000 * 100'000;
  if (duration_us >= milliseconds(1)) duration_us = duration_us / 1'000 * 1'000;
  return without_zeros(duration_text(duration_us));
}

// A part's tables are shown only once they have more rows than its card has lines.
void drop_repeating_tables(const Session& session, viz::Views& views) {
  constexpr std::size_t cards_max = 9;  // more cards may not fit
  if (views.cards.size() > cards_max) return;
  for (const viz::Card& card : views.cards) {
    const auto is_own_table = [&, name = session.node_name(card.node)](const viz::DataView& view) {
      return view.owner == card.node && (view.title == name || view.title.starts_with(name + "."));
    };
    std::ptrdiff_t rows = 0;
    for (const viz::DataView& view : views.all)
      rows += is_own_table(view) ? std::ssize(view.rows) : 0;
    if (rows <= card.lines) std::erase_if(views.all, is_own_table);
  }
}

}  // namespace

std::vector<std::string*> texts_of(viz::Views& views) {
  std::vector<std::string*> texts;
  for (viz::DataView& view : views.all) {
    texts.insert(texts.end(), {&view.title, &view.note, &view.key});
    for (std::string& column : view.columns) texts.push_back(&column);
    for (viz::Group& group : view.groups) texts.push_back(&group.label);
    for (viz::Row& row : view.rows) {
      if (row.node == nobody) texts.push_back(&row.label);
      for (viz::Cursor& cursor : row.cursors) texts.push_back(&cursor.label);
      texts.push_back(&row.note);
      for (viz::Cell& cell : row.cells) texts.push_back(&cell.text);
    }
  }
  for (viz::Card& card : views.cards) {
    if (card.value) texts.push_back(&card.value->text);
    for (viz::Cell& item : card.items) texts.push_back(&item.text);
  }
  for (viz::NodeState& state : views.states) texts.push_back(&state.cell.text);
  for (viz::Mark& mark : views.marks) texts.insert(texts.end(), {&mark.label, &mark.sentence});
  for (viz::Bar& bar : views.bars) texts.insert(texts.end(), {&bar.label, &bar.sentence});
  return texts;
}

void translate_views(viz::Views& views, const ShownNames& names, const ShownNames& titles) {
  std::map<std::string, const Phrase*> sources;
  for (const Phrase& source : views.phrases) sources.emplace(source.english(), &source);
  for (std::string* text : texts_of(views)) {
    const auto source = sources.find(*text);
    if (source != sources.end())
      *text = translated(with_shown_names(*source->second, names, titles));
    else
      *text = names.contains(*text) ? shown_name(names, *text) : translated_view_text(*text);
  }
}

void RunViews::refresh(const Timeline& timeline, std::uint64_t generation,
                       const std::vector<std::string>& chosen, const ShownNames& names) {
  const std::tuple run{generation, timeline.branch(), timeline.head().setup().script.size()};
  const std::tuple moment{timeline.cursor_step(), static_cast<int>(language()), has_translations()};
  const std::vector<AppliedInput>& inputs = timeline.journal().inputs();
  if (std::exchange(inputs_seen_, inputs.size()) != inputs.size() || run != run_)
    faults_ = fault_spans(inputs);
  const bool stale =
      std::exchange(plotted_changed_, false) || run != run_ || chosen != chosen_ || names != names_;
  if (stale) chosen_ = chosen;
  if (stale) names_ = names;
  if (stale) history_.clear();
  if (std::exchange(marked_, violated) != violated || stale || moment != moment_)
    compute(timeline, chosen);
  run_ = run;
  moment_ = moment;
  catching_up_ = has_plot() && !history_.advance(timeline, chosen, plotted_);
}

bool RunViews::has_plot() const {
  return std::any_of(shown_.all.begin(), shown_.all.end(),
                     [](const viz::DataView& view) { return view.kind == viz::Kind::plot; });
}

void RunViews::compute(const Timeline& timeline, const std::vector<std::string>& chosen) {
  shown_ = timeline.session().views(&timeline.trace(), chosen);
  const bool is_built_in = timeline.session().setup().code.text == nullptr;
  relies_on_cards_ =
      is_built_in ? std::count(chosen.begin(), chosen.end(), "cards") > 0 : !shown_.cards.empty();
  if (makes_state_tables && shown_.all.empty()) add_state_tables(shown_, timeline.session());
  if (makes_state_tables && explain::is_design(timeline.session())) {
    explain::mark_violation(timeline.session(), violated, shown_);
    drop_repeating_tables(timeline.session(), shown_);
  }
  const std::size_t declared = shown_.all.size();
  add_reader_plots(timeline.session(), timeline.trace(), plotted_, shown_);
  reader_plot_count_ = shown_.all.size() - declared;
  series_.assign(shown_.all.size(), {});
  titles_.clear();
  for (std::size_t i = 0; i < shown_.all.size(); ++i) {
    const viz::DataView& view = shown_.all[i];
    titles_.push_back(view.title);
    if (view.kind != viz::Kind::plot) continue;
    for (const viz::Row& row : view.rows) series_[i].emplace_back(view.title, row.label);
  }
  const Session& session = timeline.session();
  node_titles_.clear();
  capitalised_.clear();
  for (NodeId node{0}; node.value < std::min(session.node_count(), detailed_nodes_max);
       ++node.value) {
    const std::string name = session.node_name(node);
    if (is_built_in && is_plain_word(name)) capitalised_[name] = capitalized(words(name));
    node_titles_.push_back(shown_text(name));
  }
  translate_views(shown_, names_, capitalised_);
  for (const PlottedValue& value : plotted_) {
    for (std::size_t i = 0; i < reader_plot_count_; ++i) {
      if (series_[i].front().first == value.plot_key()) shown_.all[i].title = value.title();
    }
  }
}

void RunViews::set_plotted(const std::vector<PlottedValue>& values) {
  if (values == plotted_) return;
  plotted_ = values;
  plotted_changed_ = true;
}

bool RunViews::is_plotted(const PlottedValue& value) const {
  return std::find(plotted_.begin(), plotted_.end(), value) != plotted_.end();
}

void RunViews::toggle_plot(const PlottedValue& value) {
  if (std::erase(plotted_, value) == 0) plotted_.push_back(value);
  plotted_changed_ = true;
}

void RunViews::close_plot(std::size_t view) {
  const std::string& key = series_[view].front().first;
  std::erase_if(plotted_, [&](const PlottedValue& value) { return value.plot_key() == key; });
  plotted_changed_ = true;
}

std::optional<std::size_t> RunViews::index_of(std::string_view title) const {
  const auto found = std::find(titles_.begin(), titles_.end(), title);
  if (found == titles_.end()) return std::nullopt;
  return static_cast<std::size_t>(found - titles_.begin());
}

bool RunViews::is_leader(NodeId node) const {
  return std::find(shown_.leaders.begin(), shown_.leaders.end(), node) != shown_.leaders.end();
}

std::string RunViews::shown_text(const Phrase& text) const {
  return translated(with_shown_names(text, names_, capitalised_));
}

const viz::Card* RunViews::card_of(NodeId node) const {
  const auto found = std::find_if(shown_.cards.begin(), shown_.cards.end(),
                                  [&](const viz::Card& card) { return card.node == node; });
  return found == shown_.cards.end() ? nullptr : &*found;
}

const viz::Cell* RunViews::state_of(NodeId node) const {
  const auto found = std::find_if(shown_.states.begin(), shown_.states.end(),
                                  [&](const viz::NodeState& state) { return state.node == node; });
  return found == shown_.states.end() ? nullptr : &found->cell;
}

const viz::Cell* RunViews::stamp_of(EventIndex event) const {
  const auto found = std::find_if(shown_.stamps.begin(), shown_.stamps.end(),
                                  [&](const viz::Stamp& stamp) { return stamp.event == event; });
  return found == shown_.stamps.end() ? nullptr : &found->cell;
}

EventIndex RunViews::stamped_event(const Trace& trace, EventIndex event) const {
  for (EventIndex at = event; at >= trace.first() && trace[at].step == trace[event].step;
       at = trace[at].previous) {
    if (stamp_of(at) != nullptr) return at;
  }
  return no_event;
}

bool RunViews::can_compare(const EventPair& events) const {
  const viz::Cell* a = stamp_of(events.first);
  const viz::Cell* b = stamp_of(events.second);
  return events.first != events.second && a != nullptr && b != nullptr && !a->counts.empty() &&
         a->counts.size() == b->counts.size();
}

std::span<const PlotHistory::Sample> RunViews::samples(std::size_t view, std::size_t row) const {
  return history_.samples(series_[view][row]);
}

std::string cell_text(const viz::Cell& cell, Time elapsed_us) {
  using Kind = viz::Cell::Kind;
  const std::int64_t value = cell.value_after(elapsed_us);
  switch (cell.kind) {
    case Kind::number:
    case Kind::token:
      return std::to_string(value);
    case Kind::countdown:
      return value == 0 ? std::string(t("expired")) : running_duration(value);
    case Kind::stopwatch:
      return running_duration(value);
    case Kind::vector: {
      std::string text = "[";
      for (const std::int64_t count : cell.counts)
        text += (text.size() > 1 ? " " : "") + std::to_string(count);
      return text + "]";
    }
    case Kind::clock:
      return with_decimal_sign(format_wall_clock(value));
    case Kind::offset:
      return signed_duration(value);
    case Kind::text:
    case Kind::bar:
    case Kind::entry:
    case Kind::removed:
      break;
  }
  return cell.text;
}

std::string item_text(const viz::Cell& item, Time elapsed_us) {
  const std::string value = cell_text(item, elapsed_us);
  if (item.kind == viz::Cell::Kind::bar && value.empty())
    return t("{} of {}", {item.value, item.total});
  return item.text.empty() || item.text == value ? value : item.text + " " + value;
}

std::string card_text(const viz::Card& card, Time elapsed_us) {
  std::string line;
  const auto append = [&](const viz::Cell& cell) {
    std::string part = item_text(cell, elapsed_us);
    if (cell.kind == viz::Cell::Kind::entry && cell.total == 0 && cell.status != viz::Status::muted)
      part += " (" + std::string(t("not committed")) + ")";
    if (cell.kind == viz::Cell::Kind::removed) part = t("{} (struck through)", {part});
    if (!part.empty()) line += (line.empty() ? "" : "; ") + with_status_word(part, cell.status);
  };
  if (card.token != 0) append(t("token {}", {card.token}));
  if (card.value) append(*card.value);
  for (const viz::Cell& item : card.items) append(item);
  return line;
}

std::string vector_order_text(const viz::Cell& a, const viz::Cell& b) {
  if (a.counts == b.counts) return t("Both events have the vector {}.", {cell_text(a, 0)});
  const auto at_most = [](const viz::Cell& low, const viz::Cell& high) {
    return std::equal(low.counts.begin(), low.counts.end(), high.counts.begin(), std::less_equal());
  };
  if (at_most(b, a))
    return t("{} happens before {}: none of its entries is larger.",
             {cell_text(b, 0), cell_text(a, 0)});
  return t(at_most(a, b) ? "{} happens before {}: none of its entries is larger."
                         : "{} and {} are concurrent: each is larger in some entry.",
           {cell_text(a, 0), cell_text(b, 0)});
}

std::string plot_value_text(MeterUnit unit, double value, bool per_second) {
  const std::int64_t whole = std::llround(std::abs(value));
  std::string text = without_zeros(format_reading(unit, whole));
  const std::int64_t tenths = std::llround(std::abs(value) * 10);
  if (unit == MeterUnit::count && tenths < 100 && tenths % 10 != 0)
    text = std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
  if (tenths == 0) text = "0";
  return (value < 0 && tenths != 0 ? "−" : "") + with_decimal_sign(text) + (per_second ? "/s" : "");
}

std::vector<std::string> view_lines(const viz::DataView& view, Time elapsed_us) {
  constexpr std::size_t rows_read_max = 30;
  constexpr std::size_t cells_read_max = 32;
  std::vector<std::string> lines;
  for (std::size_t r = view.rows.size() - std::min(view.rows.size(), rows_read_max);
       r < view.rows.size(); ++r) {
    const viz::Row& row = view.rows[r];
    std::string line = with_status_word(row.label, row.status);
    if (row.backward && line.empty()) line = t("undo");
    const char* separator = line.empty() ? "" : ": ";
    const auto append = [&](const std::string& part) {
      line += std::exchange(separator, view.kind == viz::Kind::steps ? " → " : ", ") + part;
    };
    for (std::size_t i = row.cells.size() - std::min(row.cells.size(), cells_read_max);
         i < row.cells.size(); ++i) {
      const viz::Cell& cell = row.cells[i];
      std::string text = cell_text(cell, elapsed_us);
      if (view.kind == viz::Kind::plot) {
        text = plot_value_text(view.unit, static_cast<double>(cell.value_after(elapsed_us)), false);
        if (row.per_second) text = t("{} in total", {text});
      } else if (cell.kind == viz::Cell::Kind::bar && text.empty()) {
        text = std::to_string(cell.value) + "/" + std::to_string(cell.total);
      } else if (view.kind == viz::Kind::log && cell.kind == viz::Cell::Kind::entry &&
                 cell.total == 0) {
        text += " (" + std::string(t("not committed")) + ")";
      }
      if (!text.empty()) append(heading_of(view, row, i) + with_status_word(text, cell.status));
    }
    for (const viz::Cursor& cursor : row.cursors)
      append(t("{} at index {}", {with_status_word(cursor.label, cursor.status), cursor.index}));
    if (!row.note.empty()) append(row.note);
    lines.push_back(std::move(line));
  }
  for (const viz::Group& group : view.groups) {
    std::string line = with_status_word(group.label, group.status);
    const char* separator = ": ";
    for (const std::size_t member : group.rows)
      line += std::exchange(separator, ", ") + view.rows[member].label;
    lines.push_back(std::move(line));
  }
  if (!view.note.empty()) lines.push_back(view.note);
  return lines;
}

}  // namespace netsplit::ui
