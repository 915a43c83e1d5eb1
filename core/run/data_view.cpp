#include "core/run/data_view.h"

#include <algorithm>
#include <utility>

namespace netsplit::viz {
namespace {

Cell cell_of(Cell::Kind kind, std::int64_t value, std::int64_t total = 0,
             std::int64_t rate_ppm = 0) {
  Cell cell;
  cell.kind = kind;
  cell.value = value;
  cell.total = total;
  cell.rate_ppm = rate_ppm;
  return cell;
}

}  // namespace

Cell::Cell() = default;
Cell::Cell(std::string words) : text(std::move(words)) {}
Cell::Cell(const char* words) : text(words) {}
Cell::Cell(const Cell&) = default;
Cell::Cell(Cell&&) noexcept = default;
Cell& Cell::operator=(const Cell&) = default;
Cell& Cell::operator=(Cell&&) noexcept = default;
Cell::~Cell() = default;

std::int64_t Cell::value_after(Time elapsed_us) const {
  // Whole seconds are scaled separately, so that the product stays within 64 bits.
  const std::int64_t later =
      value + elapsed_us / 1'000'000 * rate_ppm + elapsed_us % 1'000'000 * rate_ppm / 1'000'000;
  return kind == Kind::countdown ? std::max<std::int64_t>(later, 0) : later;
}

Cell number(std::int64_t value) { return cell_of(Cell::Kind::number, value); }

Cell token(Token issued) {
  return issued.value == 0 ? muted("–") : cell_of(Cell::Kind::token, issued.value);
}

Cell bar(std::int64_t value, std::int64_t total, std::string text) {
  Cell cell = cell_of(Cell::Kind::bar, value, total);
  cell.text = std::move(text);
  return cell;
}

Cell countdown(Time left_us, Time total_us) {
  return cell_of(Cell::Kind::countdown, left_us, total_us, -real_time_ppm);
}

Cell entry(std::int64_t term, std::string text, bool committed) {
  Cell cell = cell_of(Cell::Kind::entry, term, committed ? 1 : 0);
  cell.text = std::move(text);
  return cell;
}

Cell vector(std::vector<std::int64_t> counts) {
  Cell cell = cell_of(Cell::Kind::vector, 0);
  cell.counts = std::move(counts);
  return cell;
}

Cell clock(Time wall_us, std::int64_t rate_ppm) {
  return cell_of(Cell::Kind::clock, wall_us, 0, rate_ppm);
}

Cell offset(Time offset_us, std::int64_t rate_ppm) {
  return cell_of(Cell::Kind::offset, offset_us, 0, rate_ppm);
}

Cell stopwatch(Time elapsed_us, bool is_running) {
  return cell_of(Cell::Kind::stopwatch, elapsed_us, 0, is_running ? real_time_ppm : 0);
}

Cell removed(std::string text) {
  Cell cell = std::move(text);
  cell.kind = Cell::Kind::removed;
  return cell;
}

Cell with_status(Status status, Cell cell) {
  cell.status = status;
  return cell;
}
Cell muted(Cell cell) { return with_status(Status::muted, std::move(cell)); }
Cell good(Cell cell) { return with_status(Status::good, std::move(cell)); }
Cell warning(Cell cell) { return with_status(Status::warning, std::move(cell)); }
Cell bad(Cell cell) { return with_status(Status::bad, std::move(cell)); }

Row& Row::add(Cell cell) {
  cells.push_back(std::move(cell));
  return *this;
}

Row& DataView::row(std::string label, std::initializer_list<Cell> cells) {
  Row& added = rows.emplace_back();
  added.label = std::move(label);
  added.cells = cells;
  return added;
}

Row& DataView::row(NodeId node, std::initializer_list<Cell> cells) {
  Row& added = row(std::string(), cells);
  added.node = node;
  return added;
}

Row& DataView::series(std::string label, std::int64_t value) {
  return row(std::move(label), {number(value)});
}

Row& DataView::series(NodeId node, std::int64_t value) { return row(node, {number(value)}); }

void DataView::say(std::string sentence, Status status) {
  note = std::move(sentence);
  note_status = status;
}

std::string Views::text(Phrase words) { return phrases.emplace_back(std::move(words)).english(); }

DataView& Views::add(Kind kind, std::string title) {
  DataView& view = all.emplace_back();
  view.kind = kind;
  view.title = std::move(title);
  return view;
}

DataView& Views::table(std::string title, std::initializer_list<const char*> columns) {
  DataView& view = add(Kind::table, std::move(title));
  view.columns.assign(columns.begin(), columns.end());
  return view;
}

DataView& Views::plot(std::string title, MeterUnit unit) {
  DataView& view = add(Kind::plot, std::move(title));
  view.unit = unit;
  return view;
}

CardWriter::CardWriter(Views& views, NodeId node, std::int32_t lines)
    : views_(views), card_(views.cards.emplace_back()) {
  card_.node = node;
  card_.lines = lines;
}

void CardWriter::value(Cell cell) { card_.value = std::move(cell); }

void CardWriter::token(Token held) { card_.token = held.value; }

void CardWriter::switch_off() { card_.is_off = true; }

void CardWriter::item(Phrase words, Status status) {
  item(std::move(words), with_status(status, {}));
}

void CardWriter::item(Phrase label, Cell cell) {
  cell.text = views_.text(std::move(label));
  card_.items.push_back(std::move(cell));
}

void CardWriter::note(Phrase words) { item(std::move(words), Status::muted); }

void CardWriter::entry(Cell cell) { card_.items.push_back(std::move(cell)); }

bool is_unsaved(const Views& views, std::string_view role, std::string_view path) {
  return std::any_of(views.unsaved.begin(), views.unsaved.end(), [&](const UnsavedField& one) {
    return one.role == role && path.starts_with(one.path) &&
           (path.size() == one.path.size() || path[one.path.size()] == '.');
  });
}

void Views::saved_only_if(bool saved, const char* role, const char* path) {
  if (!saved) unsaved.push_back({role, path});
}

bool Views::wants(std::string_view name) {
  offered.emplace_back(name);
  return chosen.empty() || std::find(chosen.begin(), chosen.end(), name) != chosen.end();
}

}  // namespace netsplit::viz
