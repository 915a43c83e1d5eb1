// Sets of messages in flight, kept once each under the 64-bit hash of their content. They lie one
// behind the other in large pieces of memory, so that none needs an allocation of its own, and stay
// where they are while others are added.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "core/search/check/model/pointer_index.h"

namespace netsplit::check {

// Messages in flight, by hash: first those that may overtake each other, sorted; then those that
// may not, link by link, in the order they were sent.
struct Network {
  std::span<const std::uint64_t> letters;
  std::size_t loose = 0;  // how many of them may overtake
};

class NetworkTable {
 public:
  std::size_t size() const { return index_.size(); }
  bool has(std::uint64_t key) const { return index_.find(key) != nullptr; }

  // Requires: it is there.
  Network at(std::uint64_t key) const { return network_of(index_.find(key)); }

  // Requires: there is none under this key.
  void add(std::uint64_t key, std::span<const std::uint64_t> letters, std::size_t loose) {
    std::uint64_t* record = room_for(head + letters.size());
    record[0] = key;
    record[1] = std::uint64_t{letters.size()} << 32 | loose;
    std::copy(letters.begin(), letters.end(), record + head);
    index_.add(key, record);
  }

  // visit(key, network), in the order in which they were added.
  template <class Visit>
  void for_each(Visit visit) const {
    for (std::size_t i = 0; i < pieces_in_use_; ++i) {
      const std::uint64_t* record = pieces_[i].words.get();
      const std::uint64_t* end = record + pieces_[i].used;
      for (; record != end; record += head + (record[1] >> 32))
        visit(record[0], network_of(record));
    }
  }

  // Takes what `other` has and this one has not, in the order in which it was added there.
  void absorb(NetworkTable& other) {
    other.for_each([&](std::uint64_t key, const Network& network) {
      if (!has(key)) add(key, network.letters, network.loose);
    });
    other.clear();
  }

  // Keeps the memory for what comes next.
  void clear() {
    if (size() == 0) return;
    for (Piece& piece : pieces_) piece.used = 0;
    pieces_in_use_ = 0;
    words_ = 0;
    index_.clear();
  }

  // Brings near where it is looked for, and then what is found there first.
  void fetch(std::uint64_t key, int stage) const { index_.fetch(key, stage); }

  std::int64_t bytes_held() const {
    return index_.bytes_held() + static_cast<std::int64_t>(words_ * sizeof(std::uint64_t));
  }

 private:
  // A record is its key, how many letters it has and how many of them are loose, and the letters.
  static constexpr std::size_t head = 2;
  static constexpr std::size_t first_piece = std::size_t{1} << 8;
  struct Piece {
    std::unique_ptr<std::uint64_t[]> words;
    std::size_t size = 0;
    std::size_t used = 0;
  };

  static Network network_of(const std::uint64_t* record) {
    return {{record + head, static_cast<std::size_t>(record[1] >> 32)},
            static_cast<std::size_t>(record[1] & 0xffff'ffff)};
  }
  std::uint64_t* room_for(std::size_t words) {
    const auto has_room = [&](const Piece& piece) { return piece.size - piece.used >= words; };
    if (pieces_in_use_ == 0 || !has_room(pieces_[pieces_in_use_ - 1])) {
      if (pieces_in_use_ == pieces_.size() || !has_room(pieces_[pieces_in_use_])) {
        const std::size_t size =
            std::max(words, first_piece << std::min<std::size_t>(pieces_in_use_, 9));
        pieces_.insert(pieces_.begin() + static_cast<std::ptrdiff_t>(pieces_in_use_),
                       Piece{std::unique_ptr<std::uint64_t[]>(new std::uint64_t[size]), size, 0});
      }
      ++pieces_in_use_;
    }
    Piece& piece = pieces_[pieces_in_use_ - 1];
    std::uint64_t* room = piece.words.get() + piece.used;
    piece.used += words;
    words_ += words;
    return room;
  }

  PointerIndex<const std::uint64_t> index_;
  std::vector<Piece> pieces_;  // those in use come first
  std::size_t pieces_in_use_ = 0;
  std::uint64_t words_ = 0;
};

// Parted by hash, so that several threads can take in what is new, each its own parts.
class PartedNetworks {
 public:
  static constexpr std::int32_t parts = 16;

  bool has(std::uint64_t key) const { return of(key).has(key); }
  Network at(std::uint64_t key) const { return of(key).at(key); }
  void add(std::uint64_t key, std::span<const std::uint64_t> letters, std::size_t loose) {
    parts_[key >> 60].add(key, letters, loose);
  }
  void fetch(std::uint64_t key, int stage) const { of(key).fetch(key, stage); }
  void absorb_part(PartedNetworks& other, std::int32_t part) {
    const auto at = static_cast<std::size_t>(part);
    parts_[at].absorb(other.parts_[at]);
  }
  void absorb(PartedNetworks& other) {
    for (std::int32_t i = 0; i < parts; ++i) absorb_part(other, i);
  }
  template <class Visit>
  void for_each(Visit visit) const {
    for (const NetworkTable& part : parts_) part.for_each(visit);
  }
  std::size_t size() const {
    std::size_t size = 0;
    for (const NetworkTable& part : parts_) size += part.size();
    return size;
  }
  std::int64_t bytes_held() const {
    std::int64_t bytes = 0;
    for (const NetworkTable& part : parts_) bytes += part.bytes_held();
    return bytes;
  }

 private:
  const NetworkTable& of(std::uint64_t key) const { return parts_[key >> 60]; }
  std::array<NetworkTable, static_cast<std::size_t>(parts)> parts_;
};

}  // namespace netsplit::check
