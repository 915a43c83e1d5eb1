// Levels are as in level_search.h: how many answers have been passed. A configuration is a
// level, the value, which open operations have been put, and when something was last written, which
// tells what open writes it hides.
#include "core/history/linearizability/register_search.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/history/linearizability/level_search.h"

namespace netsplit::check {
namespace {

constexpr std::int64_t any_value = -1;
constexpr std::int64_t no_value = -2;  // two would have to be there at once
constexpr std::int64_t at_the_start = INT64_MIN;
constexpr std::int64_t without_end = INT64_MAX;

class RegisterSearch : LevelSearch {
 public:
  enum class End : std::uint8_t { ordered, none, limit };

  // Explains the first `answers` of those in `answering`, which are places in the part by their
  // answers. What was asked by then and answered later may have been put or not. `left_out` never
  // happened.
  RegisterSearch(const History& history, const std::vector<std::int32_t>& part,
                 SequentialObject& object, const std::vector<bool>& left_out,
                 const std::vector<std::int32_t>& answering, std::size_t answers);
  End run(const JudgeLimits& limits, std::uint64_t& configurations);
  // Places in the part. Requires: the last run has ended with `ordered`.
  std::vector<std::int32_t> order() const;

 private:
  struct Step {
    std::int32_t before;
    std::int32_t operation;
    std::int32_t level;
  };
  // Who makes a value and who looks for it, by the levels at which they begin.
  struct Demand {
    std::vector<std::int32_t> makers;
    std::vector<std::pair<std::int32_t, std::int32_t>> looks;  // and the least answer from there on
  };
  struct Frame {
    std::int64_t value;
    std::int32_t level, written, tip;
    std::size_t moves;
  };

  bool is_hidden(const Operation& one) const {
    return one.step.kind == StepKind::write && one.begun <= written_;
  }

  void find_values_that_stay(const History& history, const std::vector<std::int32_t>& part);
  void mark_stay(std::vector<std::pair<std::int32_t, std::int64_t>> stays);
  void go_to(std::int32_t level);
  void put(std::int32_t i);
  bool pass();
  bool settle();
  bool is_new();
  void find_demands();
  bool is_doomed(std::int64_t value) const;
  bool is_hopeless();
  void list_moves();
  void save();
  void restore(const Frame& frame);
  bool is_out_of_bounds(const JudgeLimits& limits, std::uint64_t configurations) const;

  std::vector<std::int64_t> stays_;  // the value that must be there when a level begins
  std::vector<Demand> demands_;      // by value

  std::int64_t value_ = 0;
  std::int32_t written_ = -1;  // the level at which something was written last

  std::vector<Step> steps_;
  std::int32_t tip_ = -1;
  std::vector<Frame> frames_;
  BitWords frame_sets_;              // put_ and free_put_ of each frame
  std::vector<std::int32_t> moves_;  // operations; -1: the answer passes, since its write is hidden
  std::array<std::vector<std::int32_t>, 3> listed_;  // by how much they promise
  std::vector<std::uint32_t> wanted_, available_;
  std::vector<std::int64_t> gone_;  // values that were left, or that nobody can write any more
  std::uint32_t listing_ = 0;
};

RegisterSearch::RegisterSearch(const History& history, const std::vector<std::int32_t>& part,
                               SequentialObject& object, const std::vector<bool>& left_out,
                               const std::vector<std::int32_t>& answering, std::size_t answers)
    : LevelSearch(history, part, object,
                  {answering.begin(), answering.begin() + static_cast<std::ptrdiff_t>(answers)},
                  left_out) {
  wanted_.resize(static_cast<std::size_t>(object.largest_value()) + 1);
  available_.resize(wanted_.size());
  find_values_that_stay(history, part);
  find_demands();
}

// A value that an answer needs, and that nobody wrote meanwhile, has been there since the last one
// who wrote it was over.
void RegisterSearch::find_values_that_stay(const History& history,
                                           const std::vector<std::int32_t>& part) {
  const auto record = [&](std::int32_t i) -> const HistoryOperation& {
    return history.operations[static_cast<std::size_t>(part[static_cast<std::size_t>(i)])];
  };
  // Of each value who makes it, by their beginnings, with the latest end until there.
  struct Maker {
    std::int64_t begin, end;
  };
  std::vector<std::vector<Maker>> makers(wanted_.size());
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(operations_.size()); ++i) {
    const Operation& one = operation(i);
    if (one.begun < 0 || one.only_looks) continue;
    const std::int64_t made = one.step.kind == StepKind::write ? one.step.a : one.step.b;
    std::vector<Maker>& list = makers[static_cast<std::size_t>(made)];
    const std::int64_t end = one.level < 0 ? without_end : record(i).completed;
    list.push_back({record(i).invoked, list.empty() ? end : std::max(end, list.back().end)});
  }
  // From which level on, until when, and which value.
  std::vector<std::pair<std::int32_t, std::int64_t>> stays(answers_.size() + 1, {-1, any_value});
  for (const std::int32_t i : answers_) {
    const Operation& one = operation(i);
    if (one.step.kind != StepKind::read && one.step.kind != StepKind::exchange) continue;
    const std::vector<Maker>& list = makers[static_cast<std::size_t>(one.step.a)];
    const auto next = std::upper_bound(
        list.begin(), list.end(), record(i).completed,
        [](std::int64_t moment, const Maker& maker) { return moment < maker.begin; });
    const bool none = next == list.begin();
    if (none && one.step.a != object_.initial()) continue;  // its own answer will not pass
    const std::int64_t end = none ? at_the_start : std::prev(next)->end;
    if (end >= record(i).invoked) continue;
    const auto from = std::upper_bound(answers_.begin(), answers_.end(), end,
                                       [&](std::int64_t moment, std::int32_t answer) {
                                         return moment < record(answer).completed;
                                       });
    auto& stay = stays[static_cast<std::size_t>(from - answers_.begin())];
    if (stay.second != any_value && stay.second != one.step.a)
      stay = {std::max(stay.first, one.begun), no_value};
    else
      stay = {std::max(stay.first, one.begun), one.step.a};
  }
  mark_stay(std::move(stays));
}

void RegisterSearch::mark_stay(std::vector<std::pair<std::int32_t, std::int64_t>> stays) {
  stays_.assign(stays.size(), any_value);
  std::int32_t until = -1;
  std::int64_t value = any_value;
  for (std::int32_t level = 0; level < static_cast<std::int32_t>(stays.size()); ++level) {
    const auto [last, next] = stays[static_cast<std::size_t>(level)];
    const bool begins = next != any_value && last >= level;
    if (begins && until >= level && value != next) {
      stays_[static_cast<std::size_t>(level)] = no_value;
      return;  // nobody comes further
    }
    if (begins) {
      value = next;
      until = std::max(until >= level ? until : -1, last);
    }
    if (until >= level) stays_[static_cast<std::size_t>(level)] = value;
  }
}

void RegisterSearch::go_to(std::int32_t level) {
  while (level_ > level) {
    close_level();
    --level_;
    open_.push_back(answers_[static_cast<std::size_t>(level_)]);
  }
}

void RegisterSearch::put(std::int32_t i) {
  const Operation& one = operation(i);
  toggle(one.level < 0 ? free_put_ : put_, one.bit);
  const std::int64_t before = std::exchange(value_, object_.step(value_, one.step));
  if (before != value_) gone_.push_back(before);
  if (one.step.kind == StepKind::write) written_ = level_;
  steps_.push_back({tip_, i, level_});
  tip_ = static_cast<std::int32_t>(steps_.size()) - 1;
}

// False when another value would have to be there now.
bool RegisterSearch::pass() {
  const Operation& one = operation(open_.back());
  if (has(put_, one.bit))
    toggle(put_, one.bit);
  else
    gone_.push_back(one.step.a);
  open_.pop_back();
  ++level_;
  open_level();
  const std::int64_t stays = stays_[static_cast<std::size_t>(level_)];
  return stays == any_value || stays == value_;
}

// Puts what only looks, and passes answers, until something has to be chosen. False: it cannot go
// on.
bool RegisterSearch::settle() {
  while (true) {
    for (std::size_t i = open_.size(); i-- > 0;) {
      const Operation& one = operation(open_[i]);
      if (one.only_looks && !has(put_, one.bit) && object_.step(value_, one.step) != does_not_fit)
        put(open_[i]);
    }
    if (level_ >= levels() || !has(put_, operation(open_.back()).bit)) return true;
    if (!pass()) return false;
  }
}

void RegisterSearch::find_demands() {
  demands_.resize(wanted_.size());
  for (const Operation& one : operations_) {
    if (one.begun < 0) continue;
    const bool writes = one.step.kind == StepKind::write;
    if (!one.only_looks) {
      std::vector<std::int32_t>& makers =
          demands_[static_cast<std::size_t>(writes ? one.step.a : one.step.b)].makers;
      makers.push_back(one.begun);
    }
    const bool looks = one.step.kind == StepKind::read || one.step.kind == StepKind::exchange;
    if (looks && one.level >= 0)
      demands_[static_cast<std::size_t>(one.step.a)].looks.emplace_back(one.begun, one.level);
  }
  for (Demand& demand : demands_) {
    for (std::size_t i = demand.looks.size(); i-- > 1;)
      demand.looks[i - 1].second = std::min(demand.looks[i - 1].second, demand.looks[i].second);
  }
}

// Whether somebody who has yet to begin looks for the value before anybody can write it. Requires:
// it is not there, and no open operation makes it.
bool RegisterSearch::is_doomed(std::int64_t value) const {
  const Demand& demand = demands_[static_cast<std::size_t>(value)];
  const auto look =
      std::upper_bound(demand.looks.begin(), demand.looks.end(), std::pair(level_, INT32_MAX));
  if (look == demand.looks.end()) return false;
  const auto maker = std::upper_bound(demand.makers.begin(), demand.makers.end(), level_);
  return maker == demand.makers.end() || look->second < *maker;
}

bool RegisterSearch::is_hopeless() {
  ++listing_;
  const auto offer = [&](const Operation& one) {
    if (one.only_looks || is_put(one)) return;
    const bool writes = one.step.kind == StepKind::write;
    available_[static_cast<std::size_t>(writes ? one.step.a : one.step.b)] = listing_;
  };
  for (const std::int32_t i : open_) offer(operation(i));
  for (const std::int32_t i : open_free_) offer(operation(i));
  const auto is_missing = [&](std::int64_t value) {
    return value != value_ && available_[static_cast<std::size_t>(value)] != listing_;
  };
  for (const std::int64_t value : gone_) {
    if (is_missing(value) && is_doomed(value)) return true;
  }
  return std::any_of(open_.begin(), open_.end(), [&](std::int32_t i) {
    const Operation& one = operation(i);
    const bool looks = one.step.kind == StepKind::read || one.step.kind == StepKind::exchange;
    if (!looks || has(put_, one.bit) || !is_missing(one.step.a)) return false;
    const std::vector<std::int32_t>& makers = demands_[static_cast<std::size_t>(one.step.a)].makers;
    const auto maker = std::upper_bound(makers.begin(), makers.end(), level_);
    return maker == makers.end() || *maker > one.level;
  });
}

bool RegisterSearch::is_new() {
  // Of what was last written counts only which open writes it does not hide.
  std::int32_t bare = INT32_MAX;
  for (const std::int32_t i : open_) {
    const Operation& one = operation(i);
    if (one.step.kind == StepKind::write && !is_hidden(one) && !has(put_, one.bit))
      bare = std::min(bare, one.begun);
  }
  const std::uint64_t place =
      static_cast<std::uint64_t>(level_) << 32 | static_cast<std::uint32_t>(bare);
  return visit(value_, place);
}

// What can be done next, the most promising last.
void RegisterSearch::list_moves() {
  const std::int32_t answering = open_.back();
  const Operation& next = operation(answering);
  ++listing_;
  // Values that someone waits for. Others are written when their own time is over.
  bool all_wanted = false;
  const auto want = [&](const Operation& one) {
    if (is_put(one)) return;
    if (one.step.kind == StepKind::refuse) all_wanted = true;
    if (one.step.kind == StepKind::read || one.step.kind == StepKind::exchange ||
        one.step.kind == StepKind::try_write)
      wanted_[static_cast<std::size_t>(one.step.a)] = listing_;
  };
  for (const std::int32_t i : open_) want(operation(i));
  for (const std::int32_t i : open_free_) want(operation(i));
  const std::int64_t stays = stays_[static_cast<std::size_t>(level_) + 1];
  for (auto& list : listed_) list.clear();
  const auto consider = [&](std::int32_t i) {
    const Operation& one = operation(i);
    std::uint32_t& listed = alike_listed_[static_cast<std::size_t>(one.alike)];
    if (one.only_looks || listed == listing_ || is_put(one)) return;
    const std::int64_t made = object_.step(value_, one.step);
    if (made == does_not_fit) return;
    listed = listing_;
    const bool exchanges = one.step.kind != StepKind::write;
    if (i != answering && !exchanges && !all_wanted && made != stays &&
        wanted_[static_cast<std::size_t>(made)] != listing_)
      return;
    const bool helps = i == answering || (next.step.kind != StepKind::write &&
                                          object_.step(made, next.step) != does_not_fit);
    const bool fits = stays == any_value || stays == made;
    listed_[helps && fits ? 0 : helps || fits ? 1 : 2].push_back(i);
  };
  for (std::size_t i = open_.size(); i-- > 0;) consider(open_[i]);
  for (const std::int32_t i : open_free_) consider(i);
  for (std::size_t i = listed_.size(); i-- > 0;)
    moves_.insert(moves_.end(), listed_[i].rbegin(), listed_[i].rend());
  if (is_hidden(next) && (stays == any_value || stays == value_)) moves_.push_back(-1);
}

void RegisterSearch::save() {
  frames_.push_back({value_, level_, written_, tip_, moves_.size()});
  frame_sets_.insert(frame_sets_.end(), put_.begin(), put_.end());
  frame_sets_.insert(frame_sets_.end(), free_put_.begin(), free_put_.end());
}

void RegisterSearch::restore(const Frame& frame) {
  go_to(frame.level);
  value_ = frame.value;
  written_ = frame.written;
  tip_ = frame.tip;
  steps_.resize(static_cast<std::size_t>(tip_) + 1);
  const auto from = frame_sets_.end() - static_cast<std::ptrdiff_t>(put_.size() + free_put_.size());
  std::copy_n(from, put_.size(), put_.begin());
  std::copy_n(from + static_cast<std::ptrdiff_t>(put_.size()), free_put_.size(), free_put_.begin());
}

bool RegisterSearch::is_out_of_bounds(const JudgeLimits& limits,
                                      std::uint64_t configurations) const {
  if (configurations > limits.configurations_max) return true;
  if (configurations % VisitedConfigurations::insertions_ahead != 1 && !frames_.empty())
    return false;
  const std::size_t bytes =
      operations_.size() * (sizeof(Operation) + sizeof(StepOperation)) +
      2 * (steps_.capacity() * sizeof(Step) + frames_.capacity() * sizeof(Frame) +
           frame_sets_.capacity() * sizeof(std::uint64_t));
  return static_cast<std::int64_t>(bytes) + tried_.bytes() > limits.bytes_max;
}

RegisterSearch::End RegisterSearch::run(const JudgeLimits& limits, std::uint64_t& configurations) {
  value_ = object_.initial();
  open_level();
  bool goes_on = stays_[0] == any_value || stays_[0] == value_;
  while (true) {
    goes_on = goes_on && settle();
    if (goes_on && level_ >= levels()) return End::ordered;
    goes_on = goes_on && !is_hopeless();
    gone_.clear();
    if (goes_on && is_new()) {
      if (is_out_of_bounds(limits, ++configurations)) return End::limit;
      save();
      list_moves();
    }
    while (!frames_.empty() && moves_.size() == frames_.back().moves) {
      frames_.pop_back();
      frame_sets_.resize(frame_sets_.size() - put_.size() - free_put_.size());
    }
    if (frames_.empty()) return End::none;
    restore(frames_.back());
    const std::int32_t move = moves_.back();
    moves_.pop_back();
    goes_on = true;
    if (move >= 0)
      put(move);
    else
      goes_on = pass();
  }
}

std::vector<std::int32_t> RegisterSearch::order() const {
  std::vector<Step> path;
  for (std::int32_t tip = tip_; tip >= 0; tip = steps_[static_cast<std::size_t>(tip)].before)
    path.push_back(steps_[static_cast<std::size_t>(tip)]);
  std::reverse(path.begin(), path.end());
  std::vector<bool> stands(operations_.size());
  for (const Step& step : path) stands[static_cast<std::size_t>(step.operation)] = true;
  // What was hidden goes before the first that wrote since it began.
  std::vector<std::int32_t> hidden;
  for (const std::int32_t i : answers_) {
    if (!stands[static_cast<std::size_t>(i)]) hidden.push_back(i);
  }
  std::stable_sort(hidden.begin(), hidden.end(), [&](std::int32_t a, std::int32_t b) {
    return operation(a).begun < operation(b).begun;
  });
  std::vector<std::int32_t> order;
  std::size_t next = 0;
  for (const Step& step : path) {
    const bool writes = operation(step.operation).step.kind == StepKind::write;
    for (; writes && next < hidden.size() && operation(hidden[next]).begun <= step.level; ++next)
      order.push_back(hidden[next]);
    order.push_back(step.operation);
  }
  return order;
}

}  // namespace

std::optional<PartRuling> judge_repeated_values(const History& history,
                                                const std::vector<std::int32_t>& part,
                                                SequentialObject& object, const JudgeLimits& limits,
                                                std::uint64_t& configurations) {
  if (object.largest_value() < 0) return std::nullopt;
  std::vector<std::int32_t> answers = responses_of(history, part);
  std::vector<bool> left_out(part.size());
  PartRuling ruling;
  std::size_t fits = 0;  // so many answers have an order
  while (true) {
    using End = RegisterSearch::End;
    RegisterSearch whole(history, part, object, left_out, answers, answers.size());
    End end = whole.run(limits, configurations);
    if (end == End::ordered) {
      for (const std::int32_t i : whole.order())
        ruling.order.push_back(part[static_cast<std::size_t>(i)]);
      break;
    }
    std::size_t fails = answers.size();
    while (end != End::limit && fits + 1 < fails) {
      const std::size_t middle = fits + (fails - fits) / 2;
      end = RegisterSearch(history, part, object, left_out, answers, middle)
                .run(limits, configurations);
      (end == End::none ? fails : fits) = middle;
    }
    if (end == End::limit) return std::nullopt;
    const auto misfit = answers.begin() + static_cast<std::ptrdiff_t>(fails) - 1;
    ruling.misfits.push_back(part[static_cast<std::size_t>(*misfit)]);
    if (limits.stop_at_violation) break;
    left_out[static_cast<std::size_t>(*misfit)] = true;
    answers.erase(misfit);
  }
  ruling.ruling = ruling.misfits.empty() ? Ruling::linearizable : Ruling::not_linearizable;
  return ruling;
}

}  // namespace netsplit::check
