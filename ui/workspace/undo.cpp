#include "ui/workspace/undo.h"

#include <utility>

namespace netsplit::ui {
namespace {

std::optional<UndoState> exchange(std::vector<UndoState>& from, std::vector<UndoState>& to,
                                  UndoState now) {
  if (from.empty()) return std::nullopt;
  to.push_back(std::move(now));
  UndoState found = std::move(from.back());
  from.pop_back();
  return found;
}

}  // namespace

void UndoStack::push(UndoState before) {
  typing_ = false;
  future_.clear();
  if (past_.size() == depth_max) past_.erase(past_.begin());
  past_.push_back(std::move(before));
}

void UndoStack::push_typed(UndoState before, bool lost) {
  if (lost || !typing_) push(std::move(before));
  typing_ = true;
}

std::optional<UndoState> UndoStack::undo(UndoState now) {
  typing_ = false;
  return exchange(past_, future_, std::move(now));
}
std::optional<UndoState> UndoStack::redo(UndoState now) {
  typing_ = false;
  return exchange(future_, past_, std::move(now));
}

}  // namespace netsplit::ui
