#include "ui/workspace/address_history.h"

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

AddressHistory::AddressHistory(Workspace& workspace) : workspace_(workspace) {
  Host& host = workspace.host;
  host.link_changed = [this](const std::string& address) { record(address); };
  host.other_run = [this] { starts_entry_ = !is_travelling_; };
  host.can_go_back = [this] { return current_ > 0; };
  host.go_back = [this] { back(); };
}

void AddressHistory::record(const std::string& address) {
  if (is_travelling_) return;  // this is the address of the screen that is being left
  if (entries_.empty()) entries_.push_back(address);
  if (starts_entry_ && address != entries_[current_]) entries_.resize(++current_ + 1);
  entries_[current_] = address;
  starts_entry_ = false;
}

void AddressHistory::back() {
  workspace_.flush_address();
  if (current_ > 0) travel_to(current_ - 1);
}

void AddressHistory::forward() {
  workspace_.flush_address();
  if (current_ + 1 < entries_.size()) travel_to(current_ + 1);
}

void AddressHistory::travel_to(std::size_t index) {
  if (index >= entries_.size()) return;
  const std::string address = entries_[index];
  const auto again = [this, index]() -> Status {
    travel_to(index);
    return Done{};
  };
  if (workspace_.replaces_run(address) && workspace_.defers_opening(again)) return;
  is_travelling_ = true;
  const Status opened = workspace_.open_address(address);
  is_travelling_ = false;
  if (!opened) return workspace_.say_toast(opened.error_phrase(), Tone::bad);
  current_ = index;
}

}  // namespace netsplit::ui
