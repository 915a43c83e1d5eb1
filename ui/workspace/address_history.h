// Back and Forward for a host that has no browser to provide them.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace netsplit::ui {

struct Workspace;

class AddressHistory {
 public:
  // Takes over the host's callbacks for addresses. The workspace must outlive this object.
  explicit AddressHistory(Workspace& workspace);
  AddressHistory(const AddressHistory&) = delete;
  AddressHistory& operator=(const AddressHistory&) = delete;

  // Each does nothing at its end of the history.
  void back();
  void forward();

 private:
  void record(const std::string& address);
  void travel_to(std::size_t index);

  Workspace& workspace_;
  std::vector<std::string> entries_;
  std::size_t current_ = 0;
  bool starts_entry_ = true;  // the next address gets an entry of its own
  bool is_travelling_ = false;
};

}  // namespace netsplit::ui
