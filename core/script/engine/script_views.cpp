#include "core/script/engine/script_views.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/lists.h"
#include "core/base/names.h"
#include "core/scenario/playgrounds/live_status.h"
#include "core/scenario/setup_json.h"

namespace netsplit::script {
namespace {

constexpr std::size_t views_max = 17;          // 16, and the cards that the parts add
constexpr std::size_t view_items_max = 4'096;  // rows of a view, and cells of a row
constexpr std::size_t view_text_max = 300;
constexpr std::int64_t view_number_max = std::int64_t{1} << 53;

std::int64_t view_number(const JsonCursor& at) {
  return at.integer(-view_number_max, view_number_max);
}

std::string text_at(const JsonCursor& at, const char* key) {
  const auto found = at.find(key);
  if (!found) return {};
  return found->json().is_number() ? std::to_string(view_number(*found))
                                   : found->text(view_text_max);
}

bool flag_at(const JsonCursor& at, const char* key, bool otherwise = false) {
  const auto found = at.find(key);
  return found ? found->flag() : otherwise;
}

viz::Status status_at(const JsonCursor& at, const char* key) {
  const auto found = at.find(key);
  return found ? found->choice<viz::Status>() : viz::Status::plain;
}

std::vector<JsonCursor> items_at(const JsonCursor& at, const char* key) {
  const auto found = at.find(key);
  return found ? found->items(view_items_max) : std::vector<JsonCursor>();
}

NodeId node_at(const JsonCursor& at, const char* key, const Session& session) {
  const auto found = at.find(key);
  if (!found) return nobody;
  const std::string name = found->text(view_text_max);
  const NodeId id = session.find_node(name);
  if (id == nobody) found->fail("there is no node " + in_quotes(name));
  return id;
}

viz::Cell read_cell(const JsonCursor& at) {
  if (at.json().is_string()) return at.text(view_text_max);
  if (at.json().is_number()) return viz::number(view_number(at));
  static const std::vector<std::string> keys{"text",      "status", "token",     "bar",
                                             "countdown", "of",     "term",      "vector",
                                             "time",      "offset", "committed", "removed"};
  at.only_keys(keys);
  const auto total = [&] {
    const auto of = at.require("of");
    return of ? view_number(*of) : 0;
  };
  viz::Cell cell = text_at(at, "text");
  if (const auto token = at.find("token")) {
    cell = viz::token(Token{view_number(*token)});
  } else if (const auto bar = at.find("bar")) {
    cell = viz::bar(view_number(*bar), total(), cell.text);
  } else if (const auto left = at.find("countdown")) {
    cell = viz::countdown(view_number(*left), total());
  } else if (const auto term = at.find("term")) {
    cell = viz::entry(view_number(*term), cell.text, flag_at(at, "committed", true));
  } else if (const auto time = at.find("time")) {
    cell = viz::clock(view_number(*time));
  } else if (const auto offset = at.find("offset")) {
    cell = viz::offset(view_number(*offset));
  } else if (at.find("removed")) {
    cell = viz::removed(text_at(at, "removed"));
  } else if (at.find("vector")) {
    cell = viz::vector({});
    for (const JsonCursor& count : items_at(at, "vector"))
      cell.counts.push_back(view_number(count));
  }
  if (at.find("status")) cell.status = status_at(at, "status");
  return cell;
}

void read_row(const JsonCursor& at, const Session& session, viz::Row& row) {
  static const std::vector<std::string> keys{"label",  "node",       "cells",    "value",
                                             "status", "note",       "total",    "perSecond",
                                             "limit",  "firstIndex", "backward", "cursors"};
  at.only_keys(keys);
  row.label = text_at(at, "label");
  row.node = node_at(at, "node", session);
  if (const auto value = at.find("value")) row.add(viz::number(view_number(*value)));
  for (const JsonCursor& cell : items_at(at, "cells")) row.add(read_cell(cell));
  row.status = status_at(at, "status");
  row.note = text_at(at, "note");
  if (const auto first = at.find("firstIndex")) row.first_index = view_number(*first);
  row.total = flag_at(at, "total");
  row.per_second = flag_at(at, "perSecond");
  row.limit = flag_at(at, "limit");
  row.backward = flag_at(at, "backward");
  for (const JsonCursor& cursor : items_at(at, "cursors")) {
    cursor.only_keys({"index", "label", "status"});
    if (const auto index = cursor.require("index"))
      row.cursors.push_back(
          {view_number(*index), text_at(cursor, "label"), status_at(cursor, "status")});
  }
}

void read_card(const JsonCursor& at, const Session& session, viz::Views& views) {
  constexpr std::int64_t lines_max = 8;
  constexpr std::int64_t default_lines = 3;
  at.only_keys({"node", "value", "items", "token", "lines"});
  if (!at.require("node")) return;
  viz::Card card;
  card.node = node_at(at, "node", session);
  for (const viz::Card& other : views.cards) {
    if (other.node == card.node) return at.fail("expected at most one card for each node");
  }
  if (const auto value = at.find("value")) card.value = read_cell(*value);
  if (const auto token = at.find("token")) card.token = token->integer(0, view_number_max);
  for (const JsonCursor& item : items_at(at, "items")) {
    viz::Cell& cell = card.items.emplace_back(read_cell(item));
    if (item.json().is_object() && item.find("text")) cell.text = text_at(item, "text");
  }
  if (at.find("items")) card.lines = default_lines;
  if (const auto lines = at.find("lines"))
    card.lines = static_cast<std::int32_t>(lines->integer(0, lines_max));
  views.cards.push_back(std::move(card));
}

void read_group(const JsonCursor& at, viz::DataView& view) {
  at.only_keys({"label", "rows", "status"});
  viz::Group group{text_at(at, "label"), {}, status_at(at, "status")};
  if (!at.require("rows")) return;
  for (const JsonCursor& member : items_at(at, "rows")) {
    const std::int64_t index = view_number(member);
    if (index < 0 || index >= std::ssize(view.rows))
      return member.fail("expected the index of a row of this view, counted from 0");
    group.rows.push_back(static_cast<std::size_t>(index));
  }
  view.groups.push_back(std::move(group));
}

void read_mark(const JsonCursor& at, viz::Views& views) {
  at.only_keys({"event", "status", "label", "sentence"});
  const auto event = at.require("event");
  if (!event || !at.require("label")) return;
  views.marks.push_back({event->integer(0, views.events - 1), status_at(at, "status"),
                         text_at(at, "label"), text_at(at, "sentence")});
}

void read_bar(const JsonCursor& at, const Session& session, viz::Views& views) {
  at.only_keys({"node", "from", "to", "status", "label", "sentence"});
  const auto from = at.require("from");
  if (!from || !at.require("node") || !at.require("label")) return;
  const Time from_us = from->integer(0, view_number_max);
  const auto to = at.find("to");
  views.bars.push_back({node_at(at, "node", session), from_us,
                        to ? to->integer(from_us, view_number_max) : never_us,
                        status_at(at, "status"), text_at(at, "label"), text_at(at, "sentence")});
}

void read_unsaved(const JsonCursor& at, const Session& session, viz::Views& views) {
  const auto given = at.require("role");
  if (!given) return;
  const std::string role = snake_case(given->text(view_text_max));
  if (find_named(session.protocol().roles, role) == nullptr)
    given->fail(unknown_name(phrase("role"), role, names_of(session.protocol().roles)));
  views.unsaved.push_back({role, snake_case(text_at(at, "unsaved"))});
}

viz::Cell read_timestamp(const JsonCursor& at, const Session& session) {
  const auto vector = at.json().is_array()    ? std::optional(at)
                      : at.json().is_object() ? at.find("vector")
                                              : std::nullopt;
  if (!vector) return read_cell(at);
  viz::Cell cell = at.json().is_array() ? viz::vector({}) : read_cell(at);
  cell.counts.clear();
  for (const JsonCursor& count : vector->items(view_items_max))
    cell.counts.push_back(count.integer(0, view_number_max));
  if (cell.counts.empty() || std::ssize(cell.counts) > session.node_count())
    vector->fail("a vector timestamp has at least one entry, and at most one for each node");
  return cell;
}

void read_stamps(const JsonCursor& at, const Session& session, viz::Views& views) {
  views.own_logical_clocks = true;
  views.stamped_messages.emplace();
  views.stamps_form_cut = flag_at(at, "cut");
  for (const JsonCursor& stamp : items_at(at, "stamps")) {
    stamp.only_keys({"event", "clock"});
    const auto event = stamp.require("event");
    const auto clock = stamp.require("clock");
    if (!event || !clock) return;
    views.stamps.push_back({event->integer(0, views.events - 1), read_timestamp(*clock, session)});
  }
  const std::vector<std::string> names = names_of(session.protocol().messages);
  for (const JsonCursor& message : items_at(at, "onMessages"))
    views.stamped_messages->push_back(message.name_among(phrase("message"), names));
}

void read_view(const JsonCursor& at, const Session& session, viz::Views& views) {
  static const std::vector<std::string> keys{
      "kind",   "title",      "name", "owner",   "columns",
      "rows",   "note",       "unit", "key",     "keyBefore",
      "leader", "noteStatus", "role", "unsaved", "ownLogicalClocks",
      "stamps", "onMessages", "cut",  "groups",  "marks",
      "bars",   "cards",      "calls"};
  at.only_keys(keys);
  if (at.find("leader")) return views.leaders.push_back(node_at(at, "leader", session));
  if (at.find("unsaved")) return read_unsaved(at, session, views);
  if (at.find("name") && !views.wants(text_at(at, "name"))) return;
  for (const JsonCursor& mark : items_at(at, "marks")) read_mark(mark, views);
  for (const JsonCursor& bar : items_at(at, "bars")) read_bar(bar, session, views);
  for (const JsonCursor& card : items_at(at, "cards")) read_card(card, session, views);
  if (at.find("stamps")) return read_stamps(at, session, views);
  if (at.find("ownLogicalClocks")) {
    views.own_logical_clocks = flag_at(at, "ownLogicalClocks");
    return;
  }
  if (!at.find("kind") && (at.find("marks") || at.find("bars") || at.find("cards"))) return;
  const auto kind = at.require("kind");
  if (!kind) return;
  viz::DataView& view = views.add(kind->choice<viz::Kind>(), text_at(at, "title"));
  view.owner = node_at(at, "owner", session);
  for (const JsonCursor& column : items_at(at, "columns"))
    view.columns.push_back(column.text(view_text_max));
  for (const JsonCursor& row : items_at(at, "rows"))
    read_row(row, session, view.rows.emplace_back());
  for (const JsonCursor& group : items_at(at, "groups")) read_group(group, view);
  view.say(text_at(at, "note"), status_at(at, "noteStatus"));
  enum class Unit : std::uint8_t { count, time, bytes, ppm };  // as a script's meters name them
  if (const auto unit = at.find("unit")) view.unit = static_cast<MeterUnit>(unit->choice<Unit>());
  if (const auto before = at.find("keyBefore")) view.key_before = view_number(*before);
  view.key = text_at(at, "key");
}

// Empty on success.
std::string read_views(const ViewsJson& returned, const Session& session, viz::Views& views,
                       bool& wants_calls) {
  if (!returned.error.empty()) return "views: " + returned.error;
  const Result<Json> json = parse_json(returned.json, "views");
  if (!json) return json.error();
  netsplit::Fault fault{"views", {}};
  for (const JsonCursor& view : JsonCursor(json.value(), "", fault).items(views_max)) {
    read_view(view, session, views);
    wants_calls = wants_calls || flag_at(view, "calls");
  }
  return fault.message.english();
}

}  // namespace

bool add_script_views(const ViewsJson& returned, const Session& session, viz::Views& views) {
  bool wants_calls = false;
  std::string error = read_views(returned, session, views, wants_calls);
  if (error.empty()) return wants_calls;
  views.all.clear();
  views.cards.clear();
  views.leaders.clear();
  views.stamps.clear();
  views.marks.clear();
  views.bars.clear();
  views.table(std::string(error_view_title)).say(std::move(error), viz::Status::bad);
  return false;
}

}  // namespace netsplit::script
