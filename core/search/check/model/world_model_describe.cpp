// WorldModel: actions and events in words.
#include "core/base/row_text.h"
#include "core/search/check/model/world_model.h"

#include "core/base/names.h"

namespace netsplit::check {

// The name of the message, timer, request or fault: "Granted", "lease_over", "restart".
std::string WorldModel::name_of_event(const Event& event, const Memory& memory) const {
  const HashedNodeState& own = get(&Memory::nodes, event.local, memory);
  switch (event.cause) {
    case Cause::message:
      return std::string(handlers_->in_words(get(&Memory::letters, event.detail, memory)).type);
    case Cause::timer:
    case Cause::again:
      return snake_case(
          handlers_->in_words_of_timer(own, static_cast<std::uint32_t>(event.detail)).type);
    case Cause::line:
      return lines_[index(event.node)][own.lines].input.name;
    case Cause::start:
      return "start";
    case Cause::crash:
      return "crash";
    case Cause::restart:
      return "restart";
  }
  return {};
}

// "PlaceOrder(order=4) from alice to shop".
Phrase WorldModel::letter_in_words(const Envelope& letter) const {
  const auto [type, content] = handlers_->in_words(letter);
  return phrase("{} from {} to {}", {with_fields(type, content), topology_->name(letter.from),
                                     topology_->name(letter.to)});
}

// `alice's timer "no answer"`.
Phrase WorldModel::timer_in_words(const HashedNodeState& node, std::uint32_t place) const {
  const auto [type, content] = handlers_->in_words_of_timer(node, place);
  return phrase("{}'s timer {}", {topology_->name(node.node), quoted_with_fields(type, content)});
}

Phrase WorldModel::in_words(const State& state, const Transition& act, const Memory& memory) const {
  using Kind = Transition::Kind;
  if (act.kind == Kind::links)
    return links_in_words(links_.line(state.count(Counted::link_lines)), *topology_);
  const Phrase node = topology_->name(act.node);
  Phrase text;
  if (act.letter != 0) {
    const Envelope& sent = get(&Memory::letters, act.letter, memory);
    switch (act.kind) {
      case Kind::drop:
        return phrase("{} is lost", {letter_in_words(sent)});
      case Kind::duplicate:
        return phrase("{} is duplicated", {letter_in_words(sent)});
      case Kind::arrive_nowhere:
        return phrase("{} is lost: {} is not running", {letter_in_words(sent), node});
      default:
        break;
    }
    const auto [type, content] = handlers_->in_words(sent);
    text = phrase("{} receives {} from {}",
                  {node, with_fields(type, content), topology_->name(sent.from)});
  } else {
    const HashedNodeState& own = get(&Memory::nodes, state.nodes[index(act.node)], memory);
    switch (act.kind) {
      case Kind::fire:
        text = phrase("{} fires", {timer_in_words(own, act.timer)});
        break;
      case Kind::line: {
        const ScriptedRequest& due = lines_[index(act.node)][own.lines];
        text =
            due.action == Action::request
                ? phrase("{} gets the request {}", {node, quoted_with_fields(due.input.name, {})})
            : due.action == Action::join ? phrase("{} joins", {node})
                                         : phrase("{} leaves", {node});
        if (!has_effect(due, own.condition)) text += phrase(" (no effect)");
        break;
      }
      case Kind::crash:
        text = phrase("{} crashes", {node});
        break;
      default:
        text = phrase("{} restarts", {node});
    }
  }
  if (act.choices != nullptr && !act.choices->empty()) {
    const std::vector<Phrase> choices(act.choices->begin(), act.choices->end());
    text += phrase("; choose() returns {}", {joined(choices, ", ")});
  }
  return text;
}

Phrase WorldModel::changes_of(const State& before, const Transition& act,
                              const State& after) const {
  const auto fields = [&](const State& state) {
    return handlers_->in_words(node(state.nodes[index(act.node)])).content;
  };
  return changed_fields(fields(before), fields(after));
}

}  // namespace netsplit::check
