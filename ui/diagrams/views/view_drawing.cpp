#include "ui/diagrams/views/view_drawing.h"

#include <algorithm>

#include "ui/toolkit/cells.h"

namespace netsplit::ui::views {
namespace {

constexpr float condition_sign_css = 14;

Icon condition_sign(Condition condition) {
  if (condition == Condition::up) return Icon::none;
  return condition == Condition::paused ? Icon::pause_bars : Icon::cross;
}

}  // namespace

Time Subject::elapsed_us() const { return scene.elapsed_us(); }

std::size_t Subject::row_count() const {
  const std::size_t all = view().rows.size();
  return all <= rows_max + 1 ? all : rows_max;  // the line that counts the rest takes a row
}

std::vector<const viz::Row*> Subject::rows() const {
  std::vector<const viz::Row*> kept;
  kept.reserve(view().rows.size());
  for (const viz::Row& row : view().rows) kept.push_back(&row);
  if (kept.size() == row_count()) return kept;
  const auto rank = [](const viz::Row* row) {
    const auto has = [&](viz::Status status) {
      return row->status == status ||
             std::any_of(row->cells.begin(), row->cells.end(),
                         [&](const viz::Cell& cell) { return cell.status == status; });
    };
    if (row->total) return 3;
    return has(viz::Status::bad) ? 2 : has(viz::Status::warning) ? 1 : 0;
  };
  std::size_t surplus = kept.size() - rows_max;
  for (int dropped = 0; surplus > 0; ++dropped) {
    for (const viz::Row*& row : kept) {
      if (surplus == 0 || row == nullptr || rank(row) != dropped) continue;
      row = nullptr;
      --surplus;
    }
  }
  std::erase(kept, nullptr);
  return kept;
}

float Subject::label_width() const {
  float widest = 0;
  for (const viz::Row* row : rows()) {
    const float sign = row->node != nobody ? px(condition_sign_css) : 0;
    widest = std::max(widest, draw::text_width(Type::strong, row->label) + sign);
  }
  return widest;
}

Condition Subject::condition(const viz::Row& row) const {
  return row.node == nobody ? Condition::up : scene.session().node_condition(row.node);
}

void Subject::draw_label(Surface surface, const Rect& rect, const viz::Row& row) const {
  const Palette& p = palette();
  const Icon sign = condition_sign(condition(row));
  const Type type = row.node != nobody || row.total ? Type::strong : Type::body;
  draw::text_in(surface, rect, type, cells::ink(row.status, sign == Icon::none ? p.text : p.muted),
                row.label);
  if (sign == Icon::none) return;
  const float x = std::min(rect.x + draw::text_width(type, row.label), rect.right()) + px(8);
  draw_icon(surface, sign, {x, rect.center().y}, px(10), p.muted);
}

}  // namespace netsplit::ui::views
