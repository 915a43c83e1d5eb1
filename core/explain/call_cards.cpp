#include "core/explain/call_cards.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <utility>

#include "core/base/lists.h"
#include "core/explain/call_graph.h"
#include "core/run/design_info.h"
#include "core/run/script_bundle.h"
#include "core/sim/narrated_session.h"

namespace netsplit::explain {
namespace {

constexpr EventIndex recent_events_max = 400;
constexpr std::size_t date_digits = 13;
constexpr std::int64_t written_time_ms_max = 400LL * 24 * 3'600'000;

// A line on a card: a call of the node, or something that has happened to the node.
struct CardEntry {
  NodeId node;
  Phrase text;
  viz::Status status = viz::Status::warning;
  const Event* send = nullptr;  // while the call is awaited
  Phrase result = {};
  EventIndex response = no_event;
};

class CardHistory {
 public:
  CardHistory(const Session& run, const Trace& trace, Narrations& narrations,
              const ListedCalls* only)
      : run_(run), trace_(trace), narrations_(narrations), only_(only) {}

  std::vector<CardEntry> read(EventIndex first, EventIndex end) && {
    for (EventIndex i = first; i < end; ++i) {
      const Event& event = trace_[i];
      if (event.kind == EventKind::send) add_send(event);
      if (event.kind == EventKind::deliver || event.kind == EventKind::lost) add_arrival(event);
      if (event.kind == EventKind::timer) add_timer(event);
      if (event.kind == EventKind::crash) entries_.push_back({event.node, phrase("Crashed")});
      if (event.kind == EventKind::pause) paused_us_[event.node] = event.at_us;
      if (event.kind == EventKind::resume && paused_us_.contains(event.node)) {
        const Time length_us = event.at_us - paused_us_[event.node];
        entries_.push_back({event.node, phrase("Paused for {}", {rounded_time(length_us)})});
      }
    }
    return std::move(entries_);
  }

 private:
  const NarratedMessage& message_of(const Event& send) {
    const auto [known, is_new] = narrations_.try_emplace(send.index);
    if (is_new) known->second = narrated(run_)->narrate_message(send);
    return known->second;
  }

  void add_send(const Event& send) {
    for (CardEntry& call : entries_) {
      if (call.send == nullptr || call.node != send.peer || call.send->peer != send.node) continue;
      const NarratedMessage& response = message_of(send);
      if (response.kind >= NarratedMessage::Kind::result &&
          response.call == message_of(*call.send).call)
        return add_response(call, send);
    }
    if (tier_of(run_, send.node) == Tier::store ||
        (only_ != nullptr && !only_->contains(send.index)))
      return;
    const NarratedMessage& request = message_of(send);
    if (request.kind >= NarratedMessage::Kind::result) return;
    std::string words = request_words(run_, send, request);
    if (only_ == nullptr && run_.protocol().messages[send.label].name == "Begin") return;
    if (is_part(run_, send.peer)) words = words.substr(0, words.find(": "));
    if (only_ != nullptr) words.insert(0, only_->at(send.index));
    if (request.kind == NarratedMessage::Kind::one_way)
      entries_.push_back({send.node, words, viz::Status::plain});
    else
      entries_.push_back({send.node, words, viz::Status::muted, &send, "…"});
  }

  // A service's card has the result in quiet type while the response is in flight.
  void add_response(CardEntry& call, const Event& send) {
    const NarratedMessage& request = message_of(*call.send);
    const NarratedMessage& response = message_of(send);
    call.response = send.index;
    if (!is_client_part(run_, call.node))
      call.result = result_words(run_, *call.send, request, response);
    if (response.kind == NarratedMessage::Kind::failure && !request.transaction.empty())
      entries_.push_back(
          {send.node, phrase("tx {} aborted: {}", {request.transaction, response.brief})});
  }

  void add_arrival(const Event& event) {
    for (CardEntry& call : entries_) {
      if (call.send == nullptr || event.cause == no_event) continue;
      const bool is_response = event.cause == call.response;
      if (event.kind == EventKind::lost && (is_response || event.cause == call.send->index)) {
        call.result = is_response ? phrase("response lost") : phrase("request lost");
        call.status = viz::Status::warning;
      } else if (is_response) {
        const NarratedMessage& response = message_of(trace_[call.response]);
        const bool is_client = is_client_part(run_, call.node);
        call.send = nullptr;
        if (!is_client) call.status = viz::Status::plain;
        if (is_client) call.result = {};
        if (response.kind != NarratedMessage::Kind::failure) continue;
        call.status = viz::Status::warning;
        call.result = response.brief;
      }
    }
  }

  void add_timer(const Event& event) {
    const Row fields = is_part(run_, event.node) ? run_.describe_payload(event) : Row();
    if (const std::string name = expiring_name(run_, event.node, event.label, fields);
        !name.empty()) {
      const bool is_message = event_label(run_, event) == "visibility";
      entries_.push_back({event.node, is_message ? phrase("{} is visible again", {name})
                                                 : phrase("{} expired", {name})});
    }
    if (event_label(run_, event) != "timeout" || event.cause < trace_.first()) return;
    for (CardEntry& call : entries_) {
      if (call.send == nullptr || call.node != event.node ||
          call.send->step != trace_[event.cause].step)
        continue;
      if (call.status != viz::Status::warning) call.result = phrase("timeout");
      call.status = viz::Status::warning;
      call.send = nullptr;
      return;
    }
  }

  const Session& run_;
  const Trace& trace_;
  Narrations& narrations_;
  const ListedCalls* only_;
  std::vector<CardEntry> entries_;
  std::map<NodeId, Time> paused_us_;
};

// An item that begins with the name of an expiring key or lock gets the time that is left.
void add_countdowns(const Session& run, viz::Card& card) {
  const std::vector<Row> contents = run.timer_contents(card.node);
  std::size_t index = 0;
  for (const TimerView& timer : run.timers()) {
    if (timer.node != card.node || index == contents.size()) continue;
    const std::string name = expiring_name(run, card.node, timer.kind, contents[index++]);
    for (viz::Cell& item : card.items) {
      if (name.empty() || !item.text.starts_with(name + ": ")) continue;
      const std::string label = item.text + ", ttl";
      item = viz::countdown(timer.due_us - run.now_us(), timer.due_us - timer.set_us);
      item.text = label;
    }
  }
}

}  // namespace

bool is_design(const Session& run) {
  return run.protocol().design != nullptr && !run.protocol().design->parts.empty() &&
         !has_project(run.setup().code);
}

Tier tier_of(const Session& run, NodeId node) {
  if (is_client_part(run, node)) return Tier::client;
  return is_part(run, node) ? Tier::store : Tier::service;
}

void add_recent_calls(const Session& run, const Trace& trace, Narrations& narrations,
                      viz::Views& views, const ListedCalls* only) {
  const EventIndex end = std::min(run.events(), trace.size());
  const EventIndex oldest = only != nullptr && !only->empty() ? only->begin()->first : end;
  const EventIndex first = std::max(trace.first(), oldest - recent_events_max);
  narrations.erase(narrations.begin(), narrations.lower_bound(first));
  const std::vector<CardEntry> entries = CardHistory(run, trace, narrations, only).read(first, end);
  for (viz::Card& card : views.cards) {
    if (tier_of(run, card.node) == Tier::store) add_countdowns(run, card);
    std::vector<viz::Cell> history;
    for (const CardEntry& entry : entries) {
      if (entry.node != card.node) continue;
      const Phrase text = entry.result.empty() ? entry.text : entry.text + " → " + entry.result;
      history.push_back(viz::with_status(entry.status, views.text(text)));
    }
    for (viz::Cell& item : card.items) item.text = with_run_times(item.text, run.setup());
    // In the lab, old trouble must not push the current step off a card.
    const std::ptrdiff_t room = std::max<std::ptrdiff_t>(card.lines - std::ssize(card.items), 1);
    const auto latest =
        only != nullptr ? history.begin() : history.end() - std::min(room, std::ssize(history));
    card.items.insert(card.items.begin(), latest, history.end());
  }
}

void mark_violation(const Session& run, std::string_view property, viz::Views& views) {
  const PropertyState* state = find_named(run.properties(), property);
  if (state == nullptr) return;
  std::vector<NodeId> nodes = state->witness.nodes;
  if (nodes.empty())
    nodes = narrated(run)->nodes_read_by(static_cast<std::size_t>(state - run.properties().data()));
  for (viz::Card& card : views.cards) {
    if (std::count(nodes.begin(), nodes.end(), card.node) == 0 || card.items.empty()) continue;
    // A store's data is in plain type, or in quiet type while it is unchanged.
    const auto mark_all = [&](viz::Status status) {
      bool has_marked = false;
      for (viz::Cell& item : card.items) {
        if (item.status != status || item.kind == viz::Cell::Kind::removed) continue;
        item.status = viz::Status::bad;
        has_marked = true;
      }
      return has_marked;
    };
    if (tier_of(run, card.node) != Tier::store)
      card.items.back().status = viz::Status::bad;
    else if (!mark_all(viz::Status::plain))
      mark_all(viz::Status::muted);
  }
}

std::string request_words(const Session& run, const Event& send, const NarratedMessage& request) {
  std::string name = event_label(run, send);
  const std::string subject = with_run_times(printable(request.brief), run.setup());
  if (!is_part(run, send.peer)) return subject.empty() ? name : name + "(" + subject + ")";
  name[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(name[0])));
  return subject.empty() ? name : name + " " + subject;
}

Phrase result_words(const Session& run, const Event& send, const NarratedMessage& request,
                    const NarratedMessage& response) {
  const std::string name = event_label(run, send);
  const std::string text = with_run_times(printable(response.brief), run.setup());
  if (text == "null" || text == "[]") return phrase("nothing");
  if (response.kind == NarratedMessage::Kind::failure || !is_part(run, send.peer)) return text;
  if (std::uint64_t rows = 0;
      (name == "Update" || name == "Delete") &&
      std::from_chars(text.data(), text.data() + text.size(), rows).ec == std::errc())
    return plural(rows, "{} row", "{} rows");
  const bool repeats_request =
      name == "Insert" || name == "Begin" ||
      (response.text.starts_with('{') && !request.is_read && name != "Acquire");
  return repeats_request ? Phrase() : text;
}

std::string expiring_name(const Session& run, NodeId node, std::size_t timer, const Row& fields) {
  const std::string& name = run.protocol().timers[timer].name;
  const bool expires = name == "expiry" || name == "lease" || name == "visibility";
  if (!expires || !is_part(run, node) || fields.children.empty()) return {};
  std::string text = fields.children.front().text;
  if (text.size() > 2 && text.front() == '"') text = text.substr(1, text.size() - 2);
  return text;
}

std::string rounded_time(Time duration_us) {
  if (duration_us < milliseconds(1) || duration_us >= minutes(2))
    return format_time_for_people(duration_us);
  if (duration_us < seconds(1)) return std::to_string(duration_us / milliseconds(1)) + " ms";
  const Time tenths = (duration_us + milliseconds(50)) / milliseconds(100);
  return std::to_string(tenths / 10) + (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10)) +
         " s";
}

std::vector<WrittenTime> times_in(std::string_view text, const Setup& setup) {
  std::vector<WrittenTime> times;
  for (std::size_t at = text.find_first_of("123456789"); at != std::string_view::npos;) {
    std::int64_t ms = 0;
    const char* end = std::from_chars(text.data() + at, text.data() + text.size(), ms).ptr;
    const auto digits = static_cast<std::size_t>(end - text.data()) - at;
    ms -= setup.start_date_ms;
    if (digits == date_digits && ms >= 0 && ms < written_time_ms_max)
      times.push_back({at, milliseconds(ms)});
    at = text.find_first_of("123456789", at + digits);
  }
  return times;
}

std::string with_run_times(std::string text, const Setup& setup) {
  const std::vector<WrittenTime> times = times_in(text, setup);
  for (auto time = times.rbegin(); time != times.rend(); ++time)
    text.replace(time->offset, date_digits, rounded_time(time->at_us));
  return text;
}

}  // namespace netsplit::explain
