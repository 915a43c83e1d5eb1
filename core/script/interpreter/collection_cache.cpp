#include "core/script/interpreter/collection_cache.h"

#include <algorithm>
#include <utility>

#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {

CachedCollection::CachedCollection(PackedValues& values, PackedKind kind, int depth)
    : values_(values),
      context_(values.context_),
      kind_(kind),
      depth_(depth),
      object_(kind == PackedKind::list
                  ? JS_NewArray(context_)
                  : quickjs_new_map(context_, static_cast<int>(kind == PackedKind::set))) {}

CachedCollection::~CachedCollection() { JS_FreeValue(context_, object_); }

// Looks past a few entries that were changed or removed, and advances `next` beyond a match.
template <class Matches>
CachedCollection::Entry* CachedCollection::find_from(std::size_t& next, Matches matches) {
  constexpr std::size_t lookahead = 16;
  for (std::size_t i = next; i < entries_.size() && i < next + lookahead; ++i) {
    if (!matches(entries_[i])) continue;
    next = i + 1;
    return &entries_[i];
  }
  return nullptr;
}

bool CachedCollection::is_in_order(std::size_t index) const {
  return kind_ == PackedKind::list || index == 0 || index == entries_.size() ||
         key_before(bytes_of(entries_[index - 1]), bytes_of(entries_[index]));
}

std::optional<JSValue> CachedCollection::read(ByteReader& from, std::uint64_t count) {
  phase_ = Phase::unusable;
  if (JS_IsException(object_) != 0) return object_;
  quickjs_remove_entries(context_, object_, stale_.data(), stale_.size());
  stale_.clear();

  const std::string_view all = values_.rest_of(from);
  std::string_view rest = all;
  std::vector<Entry> entries;
  entries.reserve(entries_.size() + stale_.capacity());
  std::vector<std::uint32_t> removed;
  std::vector<std::uint32_t> added;
  std::vector<std::pair<Owned, Owned>> added_values;
  std::size_t next = 0;
  const auto remove = [&](std::size_t first, std::size_t end) {
    for (; first < end; ++first) removed.push_back(static_cast<std::uint32_t>(first));
  };
  // No packed value is a prefix of another one.
  const auto is_next = [&](const Entry& old) { return rest.starts_with(bytes_of(old)); };
  for (std::uint32_t i = 0; i < count; ++i) {
    const std::size_t expected = next;
    if (Entry* old = find_from(next, is_next)) {
      remove(expected, next - 1);
      entries.push_back(std::move(*old));
    } else {
      ByteReader reader(rest);
      Owned key(context_, values_.read_value(reader, depth_ + 1, false));
      Owned value;
      if (kind_ == PackedKind::map && !key.failed())
        value = Owned(context_, values_.read_value(reader, depth_ + 1, false));
      if (key.failed() || value.failed()) return JS_EXCEPTION;
      if (!reader.ok()) return std::nullopt;
      Entry& entry = entries.emplace_back();
      entry.size = static_cast<std::uint32_t>(rest.size() - reader.remaining());
      if (!values_.fixed)
        entry.imprint.reset(quickjs_new_imprint(context_, key.get(), value.get()));
      added.push_back(i);
      added_values.emplace_back(std::move(key), std::move(value));
    }
    entries.back().begin = static_cast<std::uint32_t>(all.size() - rest.size());
    rest.remove_prefix(entries.back().size);
  }
  remove(next, entries_.size());
  entries_ = std::move(entries);
  if (!added.empty() || all.size() - rest.size() != bytes_.size())
    bytes_ = all.substr(0, all.size() - rest.size());
  for (const std::uint32_t index : added)
    if (!is_in_order(index) || !is_in_order(index + 1)) return std::nullopt;

  const bool is_list = kind_ == PackedKind::list;
  quickjs_remove_entries(context_, object_, removed.data(), removed.size());
  for (auto& [key, value] : added_values) {
    const int result = is_list ? quickjs_append(context_, object_, key.release())
                               : quickjs_put(context_, object_, key.release(), value.release());
    if (result < 0) return JS_EXCEPTION;
  }
  if (!is_list && quickjs_entries(object_) != count) return std::nullopt;  // two keys are equal
  if (quickjs_move_last_entries(context_, object_, added.data(), added.size()) < 0)
    return JS_EXCEPTION;
  from = ByteReader(rest);
  phase_ = values_.fixed ? Phase::verified : Phase::lent;
  // A frozen array could not be edited again.
  if (values_.fixed && is_list) return quickjs_copy_array(context_, object_);
  return JS_DupValue(context_, object_);
}

// Packs the changed entries, and moves the unchanged ones to the front of `entries_`.
struct CachedCollection::Writer {
  struct Changed {
    std::size_t begin = 0;  // in `packed`
    std::size_t size = 0;
    std::size_t position = 0;  // the number of unchanged entries before it
  };
  CachedCollection& cached;
  const Place& place;
  int depth = 0;
  std::string packed = {};
  std::vector<Changed> changed = {};
  std::size_t unchanged = 0;
  std::size_t next = 0;

  std::string_view bytes_of(const Changed& entry) const {
    return std::string_view(packed).substr(entry.begin, entry.size);
  }

  bool add(JSValueConst key, JSValueConst value) {
    Entry* old = cached.find_from(next, [&](const Entry& entry) {
      return quickjs_matches_imprint(entry.imprint.get(), key, value) != 0;
    });
    if (old == nullptr || !old->round_trips) {
      const auto index = static_cast<std::uint32_t>(unchanged + changed.size());
      const std::size_t begin = packed.size();
      if (!pack(key, value, index)) return false;
      const Changed entry{begin, packed.size() - begin, unchanged};
      if (old == nullptr || bytes_of(entry) != cached.bytes_of(*old)) {
        changed.push_back(entry);
        cached.stale_.push_back(index);
        return true;
      }
      packed.resize(begin);
      old->round_trips = true;
    }
    if (Entry& slot = cached.entries_[unchanged++]; &slot != old) slot = std::move(*old);
    return true;
  }

  bool pack(JSValueConst key, JSValueConst value, std::uint32_t index) {
    if (cached.kind_ == PackedKind::list)
      return cached.values_.write_value(key, Place{&place, {}, index}, packed, depth + 1);
    const bool is_set = cached.kind_ == PackedKind::set;
    return cached.values_.write_entry(key, value, place, packed, depth, is_set);
  }

  // Returns whether any entry has moved.
  bool sort_by_key() {
    const auto before = [&](const Changed& a, const Changed& b) {
      return key_before(bytes_of(a), bytes_of(b));
    };
    bool has_moved = !std::is_sorted(changed.begin(), changed.end(), before);
    if (has_moved) std::sort(changed.begin(), changed.end(), before);
    const std::vector<Entry>& others = cached.entries_;
    for (Changed& entry : changed) {
      const auto successor = std::partition_point(
          others.begin(), others.end(),
          [&](const Entry& other) { return key_before(cached.bytes_of(other), bytes_of(entry)); });
      const auto position = static_cast<std::size_t>(successor - others.begin());
      if (std::exchange(entry.position, position) != position) has_moved = true;
    }
    return has_moved;
  }

  void merge_into(std::string& bytes) const {
    const std::vector<Entry>& others = cached.entries_;
    std::size_t copied = 0;
    const auto copy_until = [&](std::size_t position) {
      while (copied < position) {
        const std::size_t begin = others[copied].begin;
        std::size_t end = begin;
        while (copied < position && others[copied].begin == end) end += others[copied++].size;
        bytes.append(cached.bytes_, begin, end - begin);
      }
    };
    for (const Changed& entry : changed) {
      copy_until(entry.position);
      bytes += bytes_of(entry);
    }
    copy_until(others.size());
  }
};

bool CachedCollection::can_write(JSValueConst collection, int depth) const {
  return phase_ == Phase::lent && JS_VALUE_GET_PTR(collection) == JS_VALUE_GET_PTR(object_) &&
         depth + QUICKJS_IMPRINT_DEPTH_MAX + 1 < packed_depth_max &&
         quickjs_is_plain_collection(context_, object_) != 0;
}

bool CachedCollection::write(const Place& place, std::string& bytes, int depth) {
  phase_ = Phase::unusable;
  Writer writer{*this, place, depth};
  const auto visit = [](void* to, JSValueConst key, JSValueConst value) {
    return static_cast<Writer*>(to)->add(key, value) ? 0 : 1;
  };
  if (quickjs_each_entry(object_, visit, &writer) != 0) return false;
  entries_.resize(writer.unchanged);
  if (kind_ != PackedKind::list && writer.sort_by_key())
    values_.note_loss(PackedValues::Loss::order, place);
  writer.merge_into(bytes);
  phase_ = Phase::verified;
  return bytes.size() <= PackedValues::bytes_max || values_.refuse_size(place);
}

CollectionCache::Use::Use(PackedValues& values, CollectionCache* cache) : values_(values) {
  values.cache_ = cache;
  if (cache != nullptr) cache->next_ = 0;
}

CollectionCache::Use::~Use() { values_.cache_ = nullptr; }

std::optional<JSValue> CollectionCache::read(PackedValues& values, ByteReader& from,
                                             std::uint64_t count, PackedKind kind, int depth) {
  constexpr std::size_t collections_max = 64;  // write() searches them one by one
  if (count < entries_min || next_ == collections_max) return std::nullopt;
  if (next_ == collections_.size()) collections_.emplace_back();
  std::unique_ptr<CachedCollection>& cached = collections_[next_++];
  if (cached == nullptr || !cached->can_read(kind, depth))
    cached = std::make_unique<CachedCollection>(values, kind, depth);
  values.cache_ = nullptr;  // a nested collection belongs to its entry
  const std::optional<JSValue> collection = cached->read(from, count);
  values.cache_ = this;
  return collection;
}

std::optional<bool> CollectionCache::write(JSValueConst collection, const Place& place,
                                           std::string& bytes, int depth) {
  for (const std::unique_ptr<CachedCollection>& cached : collections_)
    if (cached->can_write(collection, depth)) return cached->write(place, bytes, depth);
  return std::nullopt;
}

}  // namespace netsplit::script
