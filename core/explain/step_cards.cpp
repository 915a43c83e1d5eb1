#include "core/explain/step_cards.h"

#include <algorithm>
#include <utility>

#include "core/explain/call_cards.h"

namespace netsplit {
namespace {

bool is_struck_through(const viz::Cell& item) { return item.kind == viz::Cell::Kind::removed; }

// A store's items stay in the order in which they appeared, and its old data is struck through.
std::vector<viz::Cell> with_past(const std::vector<viz::Cell>& past, std::vector<viz::Cell> now) {
  std::vector<viz::Cell> items;
  for (const viz::Cell& old : past) {
    const auto same = std::find_if(now.begin(), now.end(),
                                   [&](const viz::Cell& item) { return item.text == old.text; });
    if (same != now.end() && !is_struck_through(old) && old.status != viz::Status::muted) {
      items.push_back(*same);
      now.erase(same);
    } else if (old.status == viz::Status::plain) {
      const bool has_ttl = old.kind == viz::Cell::Kind::countdown;
      items.push_back(
          viz::removed(old.text.substr(0, has_ttl ? old.text.rfind(',') : old.text.size())));
    }
  }
  items.insert(items.end(), now.begin(), now.end());
  return items;
}

// "#2 " or "Webhook: ". Empty unless another handler runs on the same node at the same time.
std::string handler_prefix(const Explanation& explanation, std::optional<std::size_t> handler) {
  if (!handler) return {};
  const ExplainedHandler& own = explanation.handlers[*handler];
  const auto overlaps = [&](const ExplainedHandler& other) {
    return other.node == own.node && other.color != own.color &&
           other.first_step <= own.last_step && own.first_step <= other.last_step;
  };
  if (std::none_of(explanation.handlers.begin(), explanation.handlers.end(), overlaps)) return {};
  const std::size_t number = own.name.find('#');
  return number == std::string::npos ? own.name + ": " : own.name.substr(number) + " ";
}

}  // namespace

std::vector<StepCards> cards_of_steps(const Explanation& explanation, Session& run,
                                      const Trace& trace, std::uint64_t last_step) {
  const std::vector<ExplainedStep>& steps = explanation.steps;
  if (steps.empty() || steps.front().plain.empty() || !explain::is_design(run)) return {};
  explain::ListedCalls calls;
  std::vector<std::pair<NodeId, Phrase>> notes;
  std::vector<std::vector<viz::Cell>> pasts(static_cast<std::size_t>(run.node_count()));
  explain::Narrations narrations;
  std::vector<StepCards> all(steps.size() + (explanation.property.empty() ? 0 : 1));
  for (std::size_t row = 0; row < all.size(); ++row) {
    const bool is_last = row + 1 == all.size();
    if (row < steps.size()) {
      for (const ExplainedCall& call : steps[row].calls) {
        const std::size_t number = call.step_number;
        calls.emplace(call.send, handler_prefix(explanation, steps[row].sender_handler) +
                                     (number == 0 ? "" : std::to_string(number) + ". "));
      }
      if (!steps[row].note.empty())
        notes.emplace_back(run.find_node(explanation.nodes[steps[row].node]), steps[row].note);
    }
    while (run.steps() < (is_last ? last_step : steps[row].run_step) && run.step(nullptr)) {
    }
    viz::Views& views = all[row].views;
    views.cards = run.views(nullptr, {}).cards;
    if (std::ssize(views.cards) != run.node_count()) return {};  // the script has its own views
    std::sort(views.cards.begin(), views.cards.end(),
              [](const viz::Card& a, const viz::Card& b) { return a.node < b.node; });
    explain::add_recent_calls(run, trace, narrations, views, &calls);
    for (const auto& [node, note] : notes)
      views.cards[static_cast<std::size_t>(node.value)].items.push_back(
          viz::warning(views.text(note)));
    for (viz::Card& card : views.cards) {
      all[row].conditions.push_back(run.node_condition(card.node));
      std::vector<viz::Cell>& past = pasts[static_cast<std::size_t>(card.node.value)];
      if (explain::tier_of(run, card.node) == explain::Tier::store)
        card.items = past = with_past(past, card.items);
    }
    if (is_last) explain::mark_violation(run, explanation.property, views);
  }
  return all;
}

}  // namespace netsplit
