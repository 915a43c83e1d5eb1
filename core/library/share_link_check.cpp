#include "core/library/share_link_check.h"

#include <algorithm>
#include <memory>

#include "core/scenario/registry.h"

namespace netsplit {
namespace {

// Also a run that only its limit of steps has ended.
bool could_go_on(const Session& session) {
  return session.next_due_us() != never_us || session.ending() == Ending::too_many_steps;
}

std::string number(EventIndex event) { return "#" + std::to_string(event); }

// How many events a number of marks stands for, and whether the next mark differs.
struct Agreement {
  std::int64_t events = 0;
  std::int64_t stride = 1;
  bool next_differs = false;
};

Agreement agreement_of(const ShareLink& link, const Session& session) {
  const PrefixHashes& marks = session.prefix_hashes();
  const std::string_view mine = marks.bytes();
  const std::int64_t stride_of_link = PrefixHashes::stride_of(link.hash_events);
  Agreement agreed;
  // Both strides are powers of two, so that every mark of the coarser has its like in the finer.
  agreed.stride = std::max(marks.stride(), stride_of_link);
  const auto count = static_cast<std::int64_t>(mine.size()) * marks.stride();
  const auto count_of_link = static_cast<std::int64_t>(link.marks.size()) * stride_of_link;
  const std::int64_t end = std::min(count, count_of_link);
  for (std::int64_t events = agreed.stride; events <= end; events += agreed.stride) {
    const auto at = static_cast<std::size_t>(events / marks.stride() - 1);
    const auto at_of_link = static_cast<std::size_t>(events / stride_of_link - 1);
    agreed.next_differs = mine[at] != link.marks[at_of_link];
    if (agreed.next_differs) break;
    agreed.events = events;
  }
  return agreed;
}

// Between which events the run leaves the link's. Requires: it does.
void enclose(Comparison& found, const ShareLink& link, const Session& session,
             const Agreement& agreed) {
  if (agreed.next_differs) {
    found.not_before = agreed.events;
    found.not_after = agreed.events + agreed.stride - 1;
  } else if (session.trace_hash() == *link.hash) {
    // Only one of the two goes on.
    found.not_before = found.not_after = session.events();
  } else if (!link.marks.empty()) {
    found.not_before = agreed.events;
    if (link.hash_events != session.events()) {
      found.not_after = std::min(link.hash_events, session.events());
    } else {
      // The hashes differ though the marks agree: the last mark, if it is of the end, by chance.
      found.not_after = link.hash_events - 1;
      if (agreed.events == link.hash_events) found.not_before -= agreed.stride;
    }
  }
}

Comparison difference(const ShareLink& link, const Session& session, const Agreement& agreed) {
  Comparison found;
  found.outcome = Reproduction::differs;
  enclose(found, link, session, agreed);
  Phrase where;
  if (found.not_after != no_event && found.not_before == found.not_after) {
    where = phrase(" at event {}", {number(found.not_after)});
  } else if (found.not_after != no_event) {
    where = phrase(" at or before event {}", {number(found.not_after)});
    if (found.not_before > 0) where += phrase(", after event {}", {number(found.not_before - 1)});
  }
  Phrase& text = found.sentence;
  text = phrase("Differs{}: this run does not match the run recorded in the share link", {where});
  const std::int64_t events = session.events();
  if (static_cast<std::int64_t>(session.steps()) < link.hash_steps) {
    if (session.next_due_us() == never_us) {
      text += phrase("; it ends after {} steps, but the recorded run had {}",
                     {session.steps(), link.hash_steps});
    }
  } else if (!agreed.next_differs && session.trace_hash() == *link.hash) {
    text += link.unfinished
                ? phrase("; after {} events, it ends but the recorded run continues", {events})
                : phrase("; after {} events, it continues but the recorded run ends", {events});
  } else if (link.hash_events != 0 && link.hash_events != events) {
    text += phrase("; by step {} it has {} events, but the recorded run had {}",
                   {session.steps(), events, link.hash_events});
  }
  text += ".";
  return found;
}

}  // namespace

void add_run_hash(ShareLink& link, const Session& session) {
  link.hash = session.trace_hash();
  link.hash_steps = static_cast<std::int64_t>(session.steps());
  link.hash_events = session.events();
  link.marks = session.prefix_hashes().bytes();
  link.unfinished = could_go_on(session);
}

Comparison compare_with_link(const ShareLink& link, const Session& session) {
  const auto steps = static_cast<std::int64_t>(session.steps());
  NETSPLIT_ASSERT(link.hash.has_value() && steps <= link.hash_steps);
  const Agreement agreed = agreement_of(link, session);
  const bool goes_on = could_go_on(session);
  const bool stopped = steps < link.hash_steps && goes_on;
  // A link of before does not say that its run was stopped at the limit of steps.
  const bool same_end = goes_on == link.unfinished || session.ending() == Ending::too_many_steps;
  const bool whole = steps == link.hash_steps && same_end;
  if (agreed.next_differs || (!stopped && (!whole || session.trace_hash() != *link.hash))) {
    return difference(link, session, agreed);
  }
  Comparison same;
  if (!stopped) {
    same.outcome = Reproduction::reproduced;
    same.sentence = phrase("Reproduced: all {} events match the share link.", {session.events()});
    return same;
  }
  same.outcome = Reproduction::so_far;
  same.sentence = agreed.events == 0 ? phrase("The run is long: it is not compared with the link.")
                                     : phrase(
                                           "The run is long: its first {} events match the share "
                                           "link, and the rest is not compared.",
                                           {agreed.events});
  return same;
}

std::optional<Comparison> replay_link(const ShareLink& link, std::uint64_t steps_max) {
  if (!link.hash) return std::nullopt;
  const Result<std::unique_ptr<Session>> made = make_session(link.scenario.setup);
  if (!made) return std::nullopt;
  Session& session = *made.value();
  const std::uint64_t steps = std::min(steps_max, static_cast<std::uint64_t>(link.hash_steps));
  while (session.steps() < steps && session.step(nullptr)) {
  }
  return compare_with_link(link, session);
}

}  // namespace netsplit
