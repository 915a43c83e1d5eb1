#include "core/explain/call_text.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "core/base/names.h"
#include "core/explain/call_cards.h"
#include "core/run/design_info.h"
#include "core/run/event_text.h"

namespace netsplit::explain {
namespace {

std::size_t id_of(NodeId node) { return static_cast<std::size_t>(node.value); }

template <class T>
void append_all(std::vector<T>& to, std::vector<T> more) {
  std::move(more.begin(), more.end(), std::back_inserter(to));
}

class CallWriter {
 public:
  CallWriter(const InspectedRun& run, const CallGraph& graph, const CallSelection& selection,
             Explanation& explanation)
      : run_(run), graph_(graph), selection_(selection), rows_(selection.rows), out_(explanation) {}

  void write(bool is_liveness) {
    add_handlers();
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      out_.steps.push_back(rows_[i].part == Part::other ? describe_other(rows_[i]) : describe(i));
      if (out_.steps[i].plain.empty()) out_.steps[i].plain = out_.steps[i].sentence;
    }
    out_.left_out = left_out();
    add_code(is_liveness);
  }

 private:
  using Part = CallRow::Part;
  using Kind = ExplainedStep::Kind;

  std::string name_of_node(NodeId node) const { return run_.session.node_name(node); }

  // The handlers at the caller's and at the callee's end of a row.
  std::pair<std::size_t, std::size_t> handlers_of(const CallRow& row) const {
    if (row.deadline) return {no_index, no_index};
    if (row.part == Part::other) return {graph_.handler_of_step[row.step], no_index};
    const Exchange& call = graph_.exchanges[row.exchange];
    const bool reaches_callee = row.part == Part::request || row.part == Part::response;
    return {call.caller, reaches_callee ? call.callee : no_index};
  }

  void add_handler(std::size_t index, std::size_t row) {
    if (index == no_index || listed_.contains(index)) return;
    const RunningHandler& handler = graph_.handlers[index];
    if (is_part(run_.session, handler.node)) return;
    std::size_t last = row;
    for (std::size_t later = row + 1; later < rows_.size(); ++later) {
      const bool is_own_response =
          rows_[later].part == Part::response && rows_[later].exchange == handler.serves &&
          !run_.steps[graph_.exchanges[handler.serves].response_step].is_delayed;
      const bool is_own_message =
          handlers_of(rows_[later]).first == index && rows_[later].exchange != no_index &&
          graph_.exchanges[rows_[later].exchange].request.kind == NarratedMessage::Kind::one_way;
      if (rows_[later].step <= handler.last_step || is_own_response || is_own_message) last = later;
    }
    listed_[index] = out_.handlers.size();
    const std::size_t color =
        colors_.try_emplace(handler.first_round, colors_.size()).first->second;
    out_.handlers.push_back({id_of(handler.node), name_of(handler), row, last, color});
  }

  // On each round of a loop, the name "start" would read as a restart.
  std::string name_of(const RunningHandler& handler) const {
    const auto follows_timer = [&](const Exchange& call) {
      return graph_.handlers[call.caller].first_round == handler.first_round &&
             run_.steps[call.sent_step].kind == Kind::timer;
    };
    const bool outlasts_start =
        handler.name == "start" &&
        std::any_of(graph_.exchanges.begin(), graph_.exchanges.end(), follows_timer);
    return outlasts_start ? "background" : printable(handler.name);
  }

  // Namesakes on one node are numbered. The rounds of a loop count as one handler.
  void add_handlers() {
    for (std::size_t row = 0; row < rows_.size(); ++row) {
      add_handler(handlers_of(rows_[row]).first, row);
      add_handler(handlers_of(rows_[row]).second, row);
    }
    std::map<std::pair<std::size_t, std::string>, std::set<std::size_t>> namesakes;
    for (const ExplainedHandler& one : out_.handlers)
      namesakes[{one.node, one.name}].insert(one.color);
    for (ExplainedHandler& one : out_.handlers) {
      const std::set<std::size_t>& all = namesakes[{one.node, one.name}];
      if (all.size() > 1)
        one.name += " #" + std::to_string(std::distance(all.begin(), all.find(one.color)) + 1);
    }
  }

  std::optional<std::size_t> listed(std::size_t handler) const {
    const auto found = listed_.find(handler);
    return found == listed_.end() ? std::nullopt : std::optional(found->second);
  }

  // "shop", or "shop (Order #2)" if the node's name alone is ambiguous.
  std::string actor(NodeId node, std::size_t handler) const {
    const std::optional<std::size_t> own = listed(handler);
    const bool has_several =
        own && std::any_of(out_.handlers.begin(), out_.handlers.end(), [&](const auto& other) {
          return other.node == id_of(node) && other.color != out_.handlers[*own].color;
        });
    return name_of_node(node) + (has_several ? " (" + out_.handlers[*own].name + ")" : "");
  }

  // `tx.insert` as the source has it. A call that goes through a helper gets the receiver's name.
  std::string function_of(const Exchange& call) const {
    if (!call.request.function.empty()) return printable(call.request.function);
    if (!transaction_command(run_, call).empty()) return name_of_node(call.to) + ".transaction";
    const auto [object, method] = run_.source.object_and_method(call.offset);
    if (capitalized(std::string(method)) == call.name)
      return std::string(object) + "." + std::string(method);
    return name_of_node(call.to) + "." + call.name;
  }

  std::string call_code(const Exchange& call, bool has_arguments) const {
    if (const std::string_view command = transaction_command(run_, call); !command.empty())
      return function_of(call) + "(…): " + std::string(command);
    const bool is_elided = !has_arguments && !call.request.text.empty();
    return function_of(call) + "(" + (is_elided ? "…" : call.request.text) + ")";
  }

  // An ignored record usually repeats the request, but an ignored `false` or `0` may be the bug.
  Phrase result_of(const Exchange& call) const {
    const std::string& text = call.response.text;
    const bool is_noise = text.starts_with('{') && run_.source.ignores_result(call.offset);
    return " → " + (text.empty() || is_noise ? std::string("ok") : text);
  }

  Phrase label_of(const CallRow& row) const {
    const Exchange& call = graph_.exchanges[row.exchange];
    if (row.part == Part::response) return call_code(call, false) + result_of(call);
    if (row.part == Part::timeout) return call_code(call, false) + " → timeout";
    const bool is_whole = !row.statements.empty() && row.has_result && call.name == "Commit";
    const Phrase code = is_whole ? function_of(call) + "(…)" : call_code(call, true);
    return row.has_result ? code + result_of(call) : code;
  }

  Phrase travel_time(std::size_t from, std::size_t to) const {
    return format_time_for_people(run_.event_of(to).at_us - run_.event_of(from).at_us);
  }

  // What happens to the message of a row. `noun` is "the request" or "the response".
  Phrase mishap(const Phrase& noun, std::size_t sent, std::size_t index) const {
    const RunStep& step = run_.steps[index];
    const Event& event = run_.event_of(index);
    if (step.kind == Kind::lost && step.is_fault && !step.is_delayed)
      return phrase("{} is lost", {noun});
    if (step.kind == Kind::lost) {
      const Phrase reason = loss_reason(event.loss, name_of_node(event.peer));
      return step.is_delayed ? phrase("{} is delayed, and later lost, because {}", {noun, reason})
                             : phrase("{} is lost, because {}", {noun, reason});
    }
    if (step.kind == Kind::in_flight) return phrase("{} is held up until the end", {noun});
    if (step.is_duplicate) return phrase("{} arrives a second time", {noun});
    if (step.is_altered) return phrase("{} is altered", {noun});
    if (step.is_delayed || step.is_late || is_held_by_pause(sent, index))
      return phrase("{} arrives after {}", {noun, travel_time(sent, index)});
    return {};
  }

  // Whether the handler makes the same call, with the same arguments, in a way that `fits`.
  template <class Predicate>
  bool has_twin(const Exchange& call, Predicate fits) const {
    const std::vector<std::size_t>& sent = graph_.handlers[call.caller].exchanges;
    return std::any_of(sent.begin(), sent.end(), [&](std::size_t index) {
      const Exchange& other = graph_.exchanges[index];
      return other.offset == call.offset && other.name == call.name &&
             other.request.text == call.request.text && fits(other);
    });
  }

  Phrase occasion_of(const Exchange& call) const {
    const auto has_failed_before = [&](const Exchange& other) {
      const bool has_failed = other.response.kind == NarratedMessage::Kind::failure;
      const std::size_t failure =
          std::min(other.timeout_step, has_failed ? other.response_step : no_step);
      return failure <= call.sent_step;
    };
    const auto is_concurrent = [&](const Exchange& other) {
      return other.sent_step == call.sent_step && other.send < call.send;
    };
    if (has_twin(call, has_failed_before)) return phrase("retry");
    if (is_client_part(run_.session, call.from) && has_twin(call, is_concurrent))
      return phrase("double submit");
    return preceding_sleep(call);
  }

  // What a service's handler does about a timeout. Empty if the run and the source do not show it.
  Phrase reaction_to_timeout(const Exchange& call) const {
    if (is_part(run_.session, call.from) || call.offset == 0) return {};
    const RunningHandler& handler = graph_.handlers[call.caller];
    const Exchange* served =
        handler.serves == no_index ? nullptr : &graph_.exchanges[handler.serves];
    const bool responds = served != nullptr && served->responded_step == call.timeout_step;
    if (responds && served->response.kind == NarratedMessage::Kind::failure)
      return phrase("the handler throws");
    if (has_twin(call, [&](const Exchange& other) { return other.sent_step >= call.timeout_step; }))
      return phrase("the handler retries");
    if (const std::int64_t line = run_.source.catching_line(call.offset); line > 0)
      return phrase("{} catches the error", {run_.source.named_line(line)});
    const bool is_uncaught =
        !responds && handler.last_step == call.timeout_step && !run_.source.may_catch(call.offset);
    return is_uncaught ? phrase("the handler throws") : Phrase();
  }

  // The end of another transaction lets the statement proceed.
  bool waits_for_lock(const CallRow& row) const {
    const std::size_t waker = graph_.exchange_of_step[row.step];
    if (waker == no_index) return false;
    const Exchange& other = graph_.exchanges[waker];
    return !other.request.transaction.empty() && !transaction_command(run_, other).empty() &&
           other.request.transaction != graph_.exchanges[row.exchange].request.transaction;
  }

  bool is_uncommitted_write(const Exchange& call) const {
    const bool is_write = call.name == "Insert" || call.name == "Update" || call.name == "Delete";
    return is_write && !call.request.transaction.empty() &&
           call.response.kind == NarratedMessage::Kind::result && call.response.text != "0" &&
           call.response.text != "null";
  }

  // A repeated write that has no effect is worth a remark, as when an idempotency key catches it.
  bool is_ineffective(std::size_t index) const {
    const auto is_same_call = [&](const CallRow& other) {
      return other.part == Part::request && !other.receiver_steps.empty() &&
             graph_.exchanges[other.exchange].offset ==
                 graph_.exchanges[rows_[index].exchange].offset;
    };
    const Exchange& call = graph_.exchanges[rows_[index].exchange];
    return call.responded_step != no_step && call.offset != 0 && is_part(run_.session, call.to) &&
           call.request.transaction.empty() && rows_[index].receiver_steps.empty() &&
           call.response.kind == NarratedMessage::Kind::result &&
           std::any_of(rows_.begin(), rows_.begin() + static_cast<std::ptrdiff_t>(index),
                       is_same_call);
  }

  std::vector<Phrase> request_remarks(std::size_t index) const {
    const CallRow& row = rows_[index];
    const Exchange& call = graph_.exchanges[row.exchange];
    const bool is_call = call.request.kind == NarratedMessage::Kind::request;
    const Phrase noun = is_call ? phrase("the request") : phrase("this message");
    if (row.part == Part::sending) return {phrase("{} is delayed", {noun})};
    std::vector<Phrase> remarks;
    const RunStep& arrival = run_.steps[call.request_step];
    if (arrival.kind != Kind::message || arrival.is_fault ||
        call.timeout_step < call.request_step || (arrival.is_late && run_.session.setup().manual) ||
        is_held_by_pause(call.sent_step, call.request_step))
      remarks.push_back(mishap(noun, call.sent_step, call.request_step));
    if (arrival.kind == Kind::message && call.timeout_step < call.request_step)
      remarks.push_back(phrase("the call has already timed out"));
    if (run_.event_of(row.step).at_us > run_.event_of(call.request_step).at_us) {
      const Phrase wait = travel_time(call.request_step, row.step);
      remarks.push_back(waits_for_lock(row)
                            ? phrase("waits {} for a lock", {wait})
                            : phrase("waits {} in {}", {wait, name_of_node(call.to)}));
    } else if (is_call && arrival.kind == Kind::message && call.responded_step == no_step &&
               is_part(run_.session, call.to) && !arrival.is_evidence) {
      remarks.push_back(phrase("no response"));
    }
    if (!arrival.is_delayed && is_struck_in_flight(call))
      remarks.push_back(
          phrase("{} sent it {} earlier",
                 {name_of_node(call.from), travel_time(call.sent_step, call.request_step)}));
    if (is_uncommitted_write(call)) remarks.push_back(phrase("uncommitted"));
    if (is_ineffective(index) && !row.is_last_poll) remarks.push_back(phrase("changes no data"));
    return remarks;
  }

  // Whether a fault stops the caller while its request is in flight.
  bool is_struck_in_flight(const Exchange& call) const {
    for (std::size_t i = call.sent_step + 1; i < call.request_step; ++i) {
      if (run_.steps[i].kind == Kind::fault && run_.steps[i].node == call.from) return true;
    }
    return false;
  }

  // A loop's sleeps are routine, but a request's handler sleeps to stand for slow work.
  Phrase preceding_sleep(const Exchange& call) const {
    const RunStep& step = run_.steps[call.sent_step];
    if (step.kind != Kind::timer || step.cause == no_step || is_part(run_.session, call.from) ||
        graph_.exchange_of_step[call.sent_step] != no_index ||
        graph_.handlers[call.caller].is_background)
      return {};
    return phrase("after a sleep of {}", {travel_time(step.cause, call.sent_step)});
  }

  bool is_held_by_pause(std::size_t sent, std::size_t arrival) const {
    for (std::size_t i = sent + 1; i < arrival; ++i) {
      if (run_.event_of(i).kind == EventKind::resume &&
          run_.steps[i].node == run_.steps[arrival].node)
        return true;
    }
    return false;
  }

  Phrase fate_of(std::size_t index) const {
    const CallRow& row = rows_[index];
    const Exchange& call = graph_.exchanges[row.exchange];
    std::vector<Phrase> remarks;
    if (row.part == Part::response) {
      const bool is_missed = call.timeout_step < call.response_step &&
                             run_.steps[call.response_step].kind == Kind::message;
      remarks = {is_missed
                     ? phrase("{} is delayed", {phrase("the response")})
                     : mishap(phrase("the response"), call.responded_step, call.response_step)};
    } else if (row.part != Part::timeout) {
      remarks = request_remarks(index);
      remarks.insert(remarks.begin(), occasion_of(call));
    }
    if (row.has_timeout)
      remarks.push_back(
          phrase("the call times out after {}", {travel_time(call.sent_step, call.timeout_step)}));
    if (row.has_timeout || row.part == Part::timeout) remarks.push_back(reaction_to_timeout(call));
    if (row.repeats > 0) remarks.push_back(phrase("{} times", {row.repeats + 1}));
    if (row.is_last_poll) remarks.push_back(phrase("an idle round of the loop"));
    return joined(remarks, "; ");
  }

  void add_effects(const std::vector<std::size_t>& steps, std::vector<Phrase>& changes,
                   ExplainedStep& made) const {
    for (const std::size_t step : steps) {
      const bool is_client = is_client_part(run_.session, run_.steps[step].node);
      if (!is_client) append_all(changes, changes_of(run_, step));
      if (is_client && run_.steps[step].is_evidence) {
        for (const FieldChange& change : run_.steps[step].changes) changes.push_back(change.text);
      }
      append_all(made.output, output_of(run_, step));
      made.is_evidence = made.is_evidence || run_.steps[step].is_evidence;
    }
  }

  void set_ends(std::size_t index, ExplainedStep& made) const {
    const CallRow& row = rows_[index];
    const Exchange& call = graph_.exchanges[row.exchange];
    const auto [caller, callee] = handlers_of(row);
    made.sender = id_of(call.from);
    made.sender_handler = listed(caller);
    made.node = id_of(call.to);
    made.handler = listed(callee);
    made.is_response = row.part == Part::response;
    if (made.is_response || row.part == Part::timeout) {
      std::swap(made.sender, made.node);
      std::swap(made.sender_handler, made.handler);
    }
    if (row.part == Part::timeout) {
      made.kind = Kind::timer;
      made.sender = made.node;
      return;
    }
    const RunStep& fate = run_.steps[made.is_response ? call.response_step : call.request_step];
    const bool is_in_flight =
        row.part == Part::sending ||
        (fate.kind == Kind::message && made.is_response && call.timeout_step < call.response_step);
    made.kind = is_in_flight ? Kind::in_flight : fate.kind;
    made.is_fault = fate.is_fault;
    for (std::size_t i = 0; i < index && row.part == Part::request; ++i) {
      if (rows_[i].exchange == row.exchange) made.first_half = i;
    }
    made.is_late = made.kind == Kind::message && (fate.is_delayed || made.first_half);
  }

  std::string words_of(const Exchange& call) const {
    return request_words(run_.session, run_.trace[call.send], call.request);
  }

  Phrase plain_request(const CallRow& row) const {
    const Exchange& call = graph_.exchanges[row.exchange];
    const std::string from = actor(call.from, call.caller);
    const std::string to = name_of_node(call.to);
    if (!is_part(run_.session, call.to))
      return phrase("{} sends {} to {}", {from, words_of(call), to});
    std::vector<Phrase> requests;
    for (const std::size_t one : row.statements) {
      if (graph_.exchanges[one].name != "Begin")
        requests.emplace_back(words_of(graph_.exchanges[one]));
    }
    requests.emplace_back(words_of(call));
    return phrase("{} asks {} to {}", {from, to, joined_with_and(requests)});
  }

  Phrase plain_sentence(const CallRow& row, const ExplainedStep& made) const {
    const Exchange& call = graph_.exchanges[row.exchange];
    const std::string from = name_of_node(call.from);
    const std::string to = name_of_node(call.to);
    const Phrase result =
        result_words(run_.session, run_.trace[call.send], call.request, call.response);
    const bool fails = call.response.kind == NarratedMessage::Kind::failure;
    if (row.part == Part::timeout) return phrase("{} stops waiting for {}", {from, to});
    Phrase text = plain_request(row);
    if (made.is_response) {
      text = phrase("{} responds to {}", {to, from});
      if (fails) text = phrase("{} with the error “{}”", {text, result});
      if (!fails && !result.empty()) text = phrase("{} with {}", {text, result});
    } else if (made.first_half) {
      text = phrase("The delayed request of {} reaches {}: {}", {from, to, words_of(call)});
    }
    const Phrase noun = made.is_response ? phrase("the response") : phrase("the request");
    if (made.kind == Kind::lost) {
      text = phrase("{}, but {}", {text, phrase("{} is lost", {noun})});
    } else if (made.kind == Kind::in_flight) {
      text = phrase("{}, but {}", {text, phrase("{} is delayed", {noun})});
    } else if (made.is_fault && !made.first_half) {
      const std::size_t sent = made.is_response ? call.responded_step : call.sent_step;
      const std::size_t arrival = made.is_response ? call.response_step : call.request_step;
      text = phrase("{}, but {}", {text, mishap(noun, sent, arrival)});
    }
    // A service's result depends on steps that are still to come.
    if (row.has_result && is_part(run_.session, call.to) && !result.empty()) {
      text = fails ? phrase("{}, but gets the error “{}”", {text, result})
                   : phrase("{}, and gets {}", {text, result});
    }
    return row.has_timeout ? phrase("{}, so the call times out", {text}) : text;
  }

  ExplainedCall explained_call(const Exchange& call) const {
    return {call.send, run_.source.step_number(run_.source.line_at(call.offset)),
            transaction_command(run_, call) == "COMMIT", is_uncommitted_write(call)};
  }

  ExplainedStep describe(std::size_t index) const {
    const CallRow& row = rows_[index];
    const Exchange& call = graph_.exchanges[row.exchange];
    const Event& event =
        row.part == Part::sending ? run_.trace[call.send] : run_.event_of(row.step);
    ExplainedStep made;
    made.event = event.index;
    made.run_step = event.step;
    made.at_us = event.at_us;
    const std::int64_t line = run_.source.line_at(call.offset);
    made.line = run_.source.main_line(line);
    made.place = run_.source.place(line);
    made.message = label_of(row);
    made.is_code = true;
    made.fate = fate_of(index);
    set_ends(index, made);
    add_effects(row.receiver_steps, made.changes, made);
    add_effects(row.sender_steps, made.sender_changes, made);
    made.plain = plain_sentence(row, made);
    made.calls = {explained_call(call)};
    for (const std::size_t one : row.statements) {
      const Exchange& statement = graph_.exchanges[one];
      if (statement.name != "Begin") made.calls.push_back(explained_call(statement));
      made.statements.push_back({run_.source.place(run_.source.line_at(statement.offset)),
                                 call_code(statement, true) + result_of(statement)});
    }
    const Phrase caller =
        joined(std::array<Phrase, 2>{actor(call.from, call.caller), made.place}, ", ");
    made.sentence = caller + ": " + made.message;
    std::vector<Phrase> remarks{made.fate};
    if (row.part == Part::request && made.handler) {
      const std::string& name = out_.handlers[*made.handler].name;
      const std::string node = name_of_node(call.to);
      if (name != call.name) {
        remarks.insert(remarks.begin(), phrase("runs on {} as {}", {node, name}));
      } else if (!function_of(call).starts_with(node + ".")) {
        remarks.insert(remarks.begin(), phrase("runs on {}", {node}));
      }
    }
    if (const Phrase all = joined(remarks, "; "); !all.empty()) made.sentence += " [" + all + "]";
    return made;
  }

  ExplainedStep describe_deadline(const CallRow& row) const {
    const CallRow::Deadline& deadline = *row.deadline;
    ExplainedStep made;
    made.kind = Kind::timer;
    made.event = run_.event_of(row.step).index;
    made.run_step = run_.event_of(row.step).step;
    made.at_us = deadline.at_us;
    made.node = id_of(deadline.node);
    made.sentence =
        phrase("{}: the time in {} passes", {name_of_node(deadline.node), deadline.place});
    made.plain = phrase("The time that {} stores in {} passes",
                        {name_of_node(deadline.node), deadline.place});
    made.expired = deadline.place.substr(deadline.place.rfind('.') + 1);
    made.note = phrase("{} expired", {made.expired + "=" + rounded_time(deadline.at_us)});
    return made;
  }

  ExplainedStep describe_other(const CallRow& row) const {
    if (row.deadline) return describe_deadline(row);
    ExplainedStep made = describe_step(run_, row.step);
    const RunStep& step = run_.steps[row.step];
    made.handler = listed(graph_.handler_of_step[row.step]);
    if (step.is_duplicate) {
      made.fate = phrase("duplicate");
      made.sentence += " (" + made.fate + ")";
    }
    if (step.is_injected()) made.plain = event_phrase(run_.session, run_.event_of(row.step));
    if (step.kind != Kind::timer) return made;
    const TimerInfo& timer = run_.session.protocol().timers[run_.event_of(row.step).label];
    if (const Phrase own = timer_sentence(timer, step.node); !own.empty()) made.sentence = own;
    const std::string expiring =
        expiring_name(run_.session, step.node, run_.event_of(row.step).label,
                      run_.session.describe_payload(run_.event_of(row.step)));
    if (!expiring.empty() && timer.name != "visibility") {
      made.plain = phrase("{} lets “{}” expire", {name_of_node(step.node), expiring});
      made.expired = expiring;
    }
    const auto ends_delay = [](const HandlerNote& note) {
      return note.kind == HandlerNote::Kind::ends_delay;
    };
    if (std::any_of(step.notes.begin(), step.notes.end(), ends_delay))
      made.sentence = phrase("{}: a delayed message becomes available", {name_of_node(step.node)});
    return made;
  }

  // Empty unless the timer is a lease, or belongs to a built-in part.
  Phrase timer_sentence(const TimerInfo& timer, NodeId node) const {
    const std::string name = name_of_node(node);
    if (timer.lease) return phrase("{}: the lease expires", {name});
    if (!is_part(run_.session, node)) return {};
    if (timer.name == "visibility") return phrase("{}: the visibility timeout expires", {name});
    if (timer.name == "deduplication") return phrase("{}: the deduplication window ends", {name});
    if (timer.name == "expiry") return phrase("{}: a key expires", {name});
    if (timer.name == "idle") return phrase("{}: an idle transaction times out", {name});
    return {};
  }

  Phrase left_out() const {
    std::vector<Phrase> parts;
    if (selection_.idle_calls > 0) {
      parts.push_back(plural(selection_.idle_calls, "{} routine call, such as an idle poll",
                             "{} routine calls, such as idle polls"));
    }
    if (selection_.unrelated_calls > 0) {
      parts.push_back(plural(selection_.unrelated_calls,
                             "{} call for a client request that the violation does not need",
                             "{} calls for client requests that the violation does not need"));
    }
    if (selection_.excess_rows > 0) {
      parts.push_back(plural(selection_.excess_rows, "{} routine or repeated step",
                             "{} routine, repeated or early steps"));
    }
    if (!run_.steps.empty() && (run_.first_inspected > 0 || run_.trace.truncated())) {
      parts.push_back(
          phrase("the calls before {}", {exact_time(run_.event_of(run_.first_inspected).at_us)}));
    }
    return parts.empty() ? Phrase() : phrase("Left out: {}.", {joined(parts, "; ")});
  }

  std::set<std::int64_t> unreached_lines() const {
    std::set<std::int64_t> lines;
    for (const std::int64_t offset : run_.session.protocol().design->calls)
      lines.insert(run_.source.line_at(static_cast<std::size_t>(offset)));
    for (std::size_t i = 0; i < graph_.exchanges.size(); ++i) {
      if (!selection_.is_unrelated[i]) lines.erase(run_.source.line_at(graph_.exchanges[i].offset));
    }
    return lines;
  }

  void add_code(bool is_liveness) {
    std::set<std::size_t> offsets;
    for (const CallRow& row : rows_) {
      if (row.exchange != no_index) offsets.insert(graph_.exchanges[row.exchange].offset);
      for (const std::size_t one : row.statements) offsets.insert(graph_.exchanges[one].offset);
    }
    std::set<std::string> methods;
    for (const auto& [handler, place] : listed_) {
      if (graph_.handlers[handler].name != "start") methods.insert(graph_.handlers[handler].name);
    }
    const bool is_complete = run_.first_inspected == 0 && !run_.trace.truncated();
    out_.code = run_.source.excerpt(
        offsets, methods, out_.property,
        is_liveness && is_complete ? unreached_lines() : std::set<std::int64_t>());
  }

  const InspectedRun& run_;
  const CallGraph& graph_;
  const CallSelection& selection_;
  const std::vector<CallRow>& rows_;
  Explanation& out_;
  std::map<std::size_t, std::size_t> listed_;  // each handler's index in the explanation
  std::map<std::size_t, std::size_t> colors_;  // by a handler's first round
};

}  // namespace

void describe_calls(const InspectedRun& run, const CallGraph& graph, const CallSelection& selection,
                    bool is_liveness, Explanation& explanation) {
  CallWriter(run, graph, selection, explanation).write(is_liveness);
}

}  // namespace netsplit::explain
