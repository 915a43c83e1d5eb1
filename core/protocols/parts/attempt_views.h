// The picture of a request that a client retries: each attempt, what became of it, and how often
// the request took effect. An attempt is followed through the trace from message to message, so the
// protocol only says which messages begin an attempt and which carry a receipt.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/notable_cases.h"
#include "core/sim/data_views.h"

namespace netsplit {

class AttemptPicture {
 public:
  // Both are keyed by the event that sent the message.
  std::map<EventIndex, std::int64_t> orders;    // a client's request, with its operation's key
  std::map<EventIndex, std::int64_t> receipts;  // a response; a new receipt means a new effect

  // An order that `is_payment` is charged, for the amount that is its operation's argument.
  AttemptPicture(const RunView& world, viz::Views& views, bool is_payment)
      : world_(world), views_(views), is_payment_(is_payment) {}

  // Adds a mark wherever an order reached its executor again, and the view if it is wanted.
  void add() {
    if (!orders.empty()) follow_messages();
    if (!wants_picture(views_, "attempts")) return;
    viz::DataView& view =
        views_.add(viz::Kind::steps, views_.text(phrase("One request and its attempts")));
    const auto shown = shown_subject(cases_, world_.now_us());
    if (!shown) return view.say(views_.text(phrase("No request has been sent yet.")));
    draw(requests_[static_cast<std::size_t>(*shown)], view);
  }

 private:
  static constexpr std::size_t attempts_shown_max = 3;

  enum class Effect : std::uint8_t { none, first, again, recognised };
  enum class Fate : std::uint8_t { in_flight, lost, ignored, answered };
  struct Attempt {
    std::int64_t number = 0;  // 0 for a copy that the network made
    Effect effect = Effect::none;
    Fate fate = Fate::in_flight;
    bool is_late = false;  // it was still in flight when the client retried
  };
  struct Request {
    NodeId client;
    std::int64_t key = 0;
    std::int64_t sent = 0;
    std::vector<Attempt> attempts;
    std::set<std::int64_t> receipts;
    bool was_recognised = false;
    bool has_loss = false;
  };
  struct Place {
    std::size_t request = 0;
    std::size_t attempt = 0;
  };

  Attempt& attempt_at(Place place) { return requests_[place.request].attempts[place.attempt]; }
  void note_case(const Event& event, int gravity, Place place) {
    cases_.push_back({event.at_us, gravity, static_cast<std::int64_t>(place.request)});
  }

  void follow_messages() {
    const Trace& trace = *views_.trace;
    std::map<EventIndex, Place> places;  // of the messages, by their send event
    const Event* delivery = nullptr;     // the latest of these messages to arrive
    for (EventIndex i = orders.begin()->first; i < std::min(views_.events, trace.size()); ++i) {
      const Event& event = trace[i];
      if (event.kind == EventKind::send && orders.contains(i)) {
        places[i] = begin_attempt(event);
      } else if (event.kind == EventKind::send && delivery != nullptr &&
                 delivery->step == event.step) {
        Place& place = places[i] = places[delivery->cause];
        if (receipts.contains(i) && !receipts.contains(delivery->cause))
          place = note_effect(*delivery, receipts[i], place);
        set_fate(place, Fate::in_flight);
      } else if (event.kind == EventKind::deliver && places.contains(event.cause)) {
        delivery = &event;
        const Place place = places[event.cause];
        const bool is_home = event.node == requests_[place.request].client;
        set_fate(place, is_home ? Fate::answered : Fate::ignored);  // unless it is passed on
      } else if (event.kind == EventKind::lost && places.contains(event.cause)) {
        const Place place = places[event.cause];
        set_fate(place, Fate::lost);
        requests_[place.request].has_loss = true;
        note_case(event, 1, place);
      }
    }
  }

  void set_fate(Place place, Fate fate) {
    if (attempt_at(place).fate != Fate::answered) attempt_at(place).fate = fate;
  }

  Place begin_attempt(const Event& send) {
    const std::int64_t key = orders[send.index];
    const auto [known, is_new] = indexes_.try_emplace({send.node, key}, requests_.size());
    if (is_new) requests_.push_back({send.node, key, 0, {}, {}, false, false});
    Request& request = requests_[known->second];
    for (Attempt& earlier : request.attempts) earlier.is_late |= earlier.fate == Fate::in_flight;
    request.attempts.push_back({++request.sent});
    const Place place{known->second, request.attempts.size() - 1};
    note_case(send, is_new ? 0 : 1, place);
    return place;
  }

  // Returns the place of the response, which differs if the network has duplicated the request.
  Place note_effect(const Event& delivery, std::int64_t receipt, Place place) {
    Request& request = requests_[place.request];
    if (attempt_at(place).effect != Effect::none) {
      place.attempt = request.attempts.size();
      request.attempts.emplace_back();
    }
    Attempt& attempt = attempt_at(place);
    const bool is_new = request.receipts.insert(receipt).second;
    if (is_new && request.receipts.size() == 1) {
      attempt.effect = Effect::first;
      return place;
    }
    attempt.effect = is_new ? Effect::again : Effect::recognised;
    request.was_recognised |= !is_new;
    note_case(delivery, request.has_loss ? 3 : 2, place);
    const viz::Cell cell = effect_cell(request, attempt);
    views_.marks.push_back({delivery.index, cell.status, cell.text,
                            views_.text(is_new ? repeated(request) : recognised(request))});
    return place;
  }

  std::string amount_of(const Request& request) const {
    const auto& history = world_.history();
    for (std::int64_t i = history.size() - 1; i >= history.first(); --i) {
      if (history[i].client == request.client && history[i].operation.key == request.key)
        return dollars(history[i].operation.argument);
    }
    return {};
  }
  Phrase order_of(const Request& request) const {
    const std::string client = world_.name(request.client);
    return is_payment_ ? phrase("{}'s order for {}", {client, amount_of(request)})
                       : phrase("Order {} from {}", {request.key, client});
  }
  Phrase verb() const { return is_payment_ ? phrase("charged") : phrase("executed"); }

  Phrase repeated(const Request& request) const {
    const std::vector<Phrase> values{order_of(request), verb()};
    if (request.sent == 1)
      return phrase("{} was {} again, because the network duplicated a message.", values);
    const bool has_lost_response = std::any_of(
        request.attempts.begin(), request.attempts.end(),
        [](const Attempt& one) { return one.effect != Effect::none && one.fate == Fate::lost; });
    return has_lost_response
               ? phrase("{} was {} again, because the client retried after a lost response.",
                        values)
               : phrase("{} was {} again, because the client retried before the response came.",
                        values);
  }
  Phrase recognised(const Request& request) const {
    const std::vector<Phrase> values{order_of(request)};
    return is_payment_
               ? phrase(
                     "{} was not charged again, because the repeated request carried the same "
                     "idempotency key.",
                     values)
               : phrase("{} was not executed again, because the server recognised the duplicate.",
                        values);
  }

  viz::Cell effect_cell(const Request& request, const Attempt& attempt) {
    const Phrase done = is_payment_ ? phrase("charged {}", {amount_of(request)}) : verb();
    if (attempt.effect == Effect::first) return views_.text(done);
    if (attempt.effect == Effect::again) return viz::bad(views_.text(phrase("{} again", {done})));
    if (attempt.effect == Effect::recognised)
      return viz::good(views_.text(phrase("duplicate recognised")));
    if (attempt.fate == Fate::lost) return viz::warning(views_.text(phrase("request lost")));
    return viz::muted(
        views_.text(attempt.fate == Fate::in_flight ? phrase("on its way") : phrase("no effect")));
  }
  viz::Cell response_cell(const Attempt& attempt) {
    const bool has_effect = attempt.effect != Effect::none;
    if (has_effect && attempt.fate == Fate::lost)
      return viz::warning(views_.text(phrase("response lost")));
    if (has_effect && attempt.is_late && attempt.fate != Fate::ignored)
      return viz::warning(views_.text(phrase("response late")));
    if (attempt.fate == Fate::answered) return views_.text(phrase("response received"));
    return viz::muted(views_.text(phrase("no response")));
  }

  void draw(const Request& request, viz::DataView& view) {
    std::vector<Attempt> attempts = request.attempts;
    while (attempts.size() > attempts_shown_max) {
      // The first and the last attempt stay. Of the others, those without an effect go first.
      const auto idle = std::find_if(attempts.begin() + 1, attempts.end() - 2,
                                     [](const Attempt& one) { return one.effect == Effect::none; });
      attempts.erase(idle);
    }
    const std::string client = world_.name(request.client);
    for (const Attempt& attempt : attempts) {
      const Phrase start = attempt.number == 0   ? phrase("copied by the network")
                           : attempt.number == 1 ? phrase("{} orders", {client})
                                                 : phrase("retry {}", {attempt.number - 1});
      view.row("", {views_.text(start), effect_cell(request, attempt), response_cell(attempt)});
    }
    const std::size_t effects = request.receipts.size();
    const bool is_answered =
        std::any_of(request.attempts.begin(), request.attempts.end(),
                    [](const Attempt& one) { return one.fate == Fate::answered; });
    const std::vector<Phrase> values{order_of(request), verb()};
    if (effects > 1) {
      view.say(views_.text(repeated(request)), viz::Status::bad);
    } else if (request.was_recognised) {
      view.say(views_.text(recognised(request)), viz::Status::good);
    } else if (!is_answered) {
      view.say(views_.text(
          phrase("{} has no response, so the client cannot tell whether it was {}.", values)));
    } else if (effects == 0) {
      view.say(views_.text(phrase("{} was rejected.", {order_of(request)})));
    } else {
      view.say(views_.text(
          request.has_loss
              ? phrase("{} was {} once, because the lost request had no effect.", values)
              : phrase("{} was {} once.", values)));
    }
    viz::Row& total = view.row(views_.text(verb()), {std::to_string(effects) + "×"});
    total.total = true;
    total.status = view.note_status;
  }

  const RunView& world_;
  viz::Views& views_;
  bool is_payment_;
  std::vector<Request> requests_;
  std::map<std::pair<NodeId, std::int64_t>, std::size_t> indexes_;  // by client and key
  std::vector<NotableCase> cases_;
};

}  // namespace netsplit
