// A lesson's steps as JSON. What a reader is asked to do, and what a staging does, is written as a
// line of the script without its time.
#include "core/scenario/lessons/lesson_json.h"

#include <array>

#include "core/base/error_text.h"
#include "core/base/lists.h"
#include "core/scenario/lessons/design_lesson.h"
#include "core/scenario/lessons/highlights.h"

namespace netsplit {
namespace {

constexpr std::size_t lesson_steps_max = 100;
constexpr std::size_t name_bytes_max = 80;

std::string read_node_name(const JsonCursor& at, const SetupNames& names) {
  return names.nodes.name(read_node(at, names));
}

PropertyStatus read_standing(const JsonCursor& at) {
  static const std::vector<std::string> known = {"holds", "violated"};
  return at.name_among(phrase("standing"), known) == "holds" ? PropertyStatus::holds
                                                             : PropertyStatus::violated;
}

// What an event of the kind may be labelled with; empty: it has no label.
std::vector<std::string> labels_of(EventKind kind, const ProtocolInfo& protocol) {
  switch (kind) {
    case EventKind::send:
    case EventKind::deliver:
    case EventKind::lost:
      return names_of(protocol.messages);
    case EventKind::timer:
    case EventKind::lease_begin:
    case EventKind::lease_end:
      return names_of(protocol.timers);
    case EventKind::wait: {
      std::vector<std::string> names = names_of(protocol.messages);
      const std::vector<std::string> timers = names_of(protocol.timers);
      names.insert(names.end(), timers.begin(), timers.end());
      return names;
    }
    case EventKind::request:
      return names_of(protocol.requests);
    case EventKind::complete:
      return {"ok", "failed", "unknown"};
    case EventKind::clock:
    case EventKind::disk:
    case EventKind::network:
    case EventKind::tampered:
    case EventKind::no_effect:
      return {enumerator_names<Action>().begin(), enumerator_names<Action>().end()};
    default:
      return {};
  }
}

void read_event(const JsonCursor& at, const JsonCursor& kind, const SetupNames& names,
                Occurrence& occurrence) {
  occurrence.event = kind.choice<EventKind>();
  if (const auto node = at.find("node")) occurrence.node = read_node_name(*node, names);
  if (const auto peer = at.find("peer")) occurrence.peer = read_node_name(*peer, names);
  if (const auto field = at.find("without")) occurrence.unless_set = field->text(name_bytes_max);
  const auto label = at.find("label");
  if (!label || at.failed()) return;
  const std::vector<std::string> known = labels_of(occurrence.event, names.protocol);
  if (known.empty()) return label->fail("events of this kind have no label");
  occurrence.label = label->name_among(phrase("label"), known);
}

Highlight read_message_highlight(const JsonCursor& at, const JsonCursor& type,
                                 const SetupNames& names) {
  at.only_keys({"message", "from", "to"});
  Highlight highlight{Highlight::Kind::message, {}, {}, {}};
  highlight.name = type.name_among(phrase("message"), names_of(names.protocol.messages));
  if (const auto from = at.find("from")) highlight.node = read_node_name(*from, names);
  if (const auto to = at.find("to")) highlight.other = read_node_name(*to, names);
  return highlight;
}

Highlight read_panel_highlight(const JsonCursor& at, const JsonCursor& panel) {
  at.only_keys({"panel", "since"});
  Highlight highlight{
      Highlight::Kind::panel, {}, {}, panel.name_among(phrase("panel"), panel_names())};
  if (const auto since = at.find("since")) {
    if (highlight.name != "space_time") since->fail("applies only to the panel \"space_time\"");
    highlight.since_us = since->duration(0, until_max_us);
  }
  return highlight;
}

Highlight read_highlight(const JsonCursor& at, const SetupNames& names) {
  using Kind = Highlight::Kind;
  if (!at.json().is_object()) return {Kind::node, read_node_name(at, names), {}, {}};
  if (const auto message = at.find("message")) return read_message_highlight(at, *message, names);
  if (const auto panel = at.find("panel")) return read_panel_highlight(at, *panel);
  if (const auto code = at.find("code")) {
    at.only_keys({"code"});
    const std::string function = code->text(name_bytes_max);
    if (function.empty()) code->fail("expected the name of a function");
    return {Kind::panel, {}, {}, std::string(code_panel_prefix) + function};
  }
  at.only_keys({"node", "field", "link", "property", "message", "panel", "view", "code"});
  Highlight highlight;
  const std::size_t parts = at.json().size();
  if (const auto field = at.find("field")) {
    highlight = {Kind::field, {}, {}, field->text(name_bytes_max)};
    if (const auto node = at.require("node")) highlight.node = read_node_name(*node, names);
    if (parts != 2) at.fail("expected \"node\" and \"field\" and no other keys");
    return highlight;
  }
  if (parts != 1) {
    at.fail(
        "expected one of \"link\", \"property\", \"message\", \"panel\", \"view\", or \"node\" "
        "with \"field\"");
    return highlight;
  }
  if (const auto link = at.find("link")) {
    const auto ends = link->items(2);
    if (ends.size() != 2) link->fail("expected two nodes");
    if (at.failed()) return highlight;
    highlight = {Kind::link, read_node_name(ends[0], names), read_node_name(ends[1], names), {}};
  } else if (const auto property = at.find("property")) {
    highlight = {Kind::property, {}, {}, property->text(name_bytes_max)};
  } else if (const auto view = at.find("view")) {
    highlight = {Kind::view, {}, {}, view->text(title_bytes_max)};
  } else if (const auto node = at.find("node")) {
    highlight = {Kind::node, read_node_name(*node, names), {}, {}};
  }
  return highlight;
}

Json highlight_json(const Highlight& highlight) {
  Json json = Json::object();
  switch (highlight.kind) {
    case Highlight::Kind::node:
      return highlight.node;
    case Highlight::Kind::link:
      return {{"link", Json::array({highlight.node, highlight.other})}};
    case Highlight::Kind::field:
      return {{"node", highlight.node}, {"field", highlight.name}};
    case Highlight::Kind::property:
      return {{"property", highlight.name}};
    case Highlight::Kind::message:
      json["message"] = highlight.name;
      if (!highlight.node.empty()) json["from"] = highlight.node;
      if (!highlight.other.empty()) json["to"] = highlight.other;
      break;
    case Highlight::Kind::view:
      return {{"view", highlight.name}};
    case Highlight::Kind::panel:
      if (const std::string_view function = highlighted_function(highlight); !function.empty())
        return {{"code", std::string(function)}};
      json["panel"] = highlight.name;
      if (highlight.since_us) json["since"] = format_duration(*highlight.since_us);
      break;
  }
  return json;
}

struct RevealForm {
  Reveal::Kind kind;
  const char* key;  // that tells it from the others
  std::array<const char*, 3> keys;
};

constexpr std::array<RevealForm, 7> reveal_forms{{
    {Reveal::Kind::field, "field", {"node"}},
    {Reveal::Kind::property, "property", {}},
    {Reveal::Kind::happened, "event", {"node", "peer", "label"}},
    {Reveal::Kind::meter, "meter", {}},
    {Reveal::Kind::messages, "messages", {}},
    {Reveal::Kind::operation, "operation", {"number"}},
    {Reveal::Kind::result, "result", {"number"}},
}};

const RevealForm* find_reveal_form(const JsonCursor& at) {
  const RevealForm* found = nullptr;
  for (const RevealForm& form : reveal_forms) {
    if (!at.find(form.key)) continue;
    if (found != nullptr) {
      at.fail("expected either " + in_quotes(found->key) + " or " + in_quotes(form.key));
      return nullptr;
    }
    found = &form;
  }
  if (found == nullptr) {
    at.fail(
        "expected one of \"field\", \"property\", \"event\", \"meter\", \"messages\", "
        "\"operation\" or \"result\"");
  }
  return found;
}

void read_messages(const JsonCursor& at, const SetupNames& names, Reveal& reveal) {
  if (at.json().is_string() && at.json() == "all") return;
  at.only_keys({"from", "to", "label"});
  if (const auto from = at.find("from")) reveal.node = read_node_name(*from, names);
  if (const auto to = at.find("to")) reveal.peer = read_node_name(*to, names);
  if (const auto label = at.find("label"))
    reveal.name = label->name_among(phrase("message"), names_of(names.protocol.messages));
}

void read_reveal_value(const JsonCursor& at, const JsonCursor& value, const SetupNames& names,
                       Reveal& reveal) {
  switch (reveal.kind) {
    case Reveal::Kind::field:
      reveal.name = value.text(name_bytes_max);
      if (const auto node = at.require("node")) reveal.node = read_node_name(*node, names);
      return;
    case Reveal::Kind::property:
    case Reveal::Kind::meter:
      reveal.name = value.text(name_bytes_max);
      return;
    case Reveal::Kind::happened:
      return read_event(at, value, names, reveal.happened);
    case Reveal::Kind::messages:
      return read_messages(value, names, reveal);
    case Reveal::Kind::operation:
    case Reveal::Kind::result:
      reveal.node = read_node_name(value, names);
      if (const auto number = at.find("number")) reveal.number = number->integer(1, INT32_MAX);
      return;
    case Reveal::Kind::none:
      return;
  }
}

Reveal read_reveal(const JsonCursor& at, const SetupNames& names, std::size_t answers) {
  Reveal reveal;
  const RevealForm* form = find_reveal_form(at);
  if (form == nullptr) return reveal;
  std::vector<std::string> keys = {form->key, "at", "values"};
  for (const char* key : form->keys) {
    if (key != nullptr) keys.emplace_back(key);
  }
  at.only_keys(keys);
  if (at.failed()) return reveal;
  reveal.kind = form->kind;
  read_reveal_value(at, *at.find(form->key), names, reveal);
  if (const auto time = at.require("at")) reveal.at_us = time->duration(0, until_max_us);
  const bool two = form->kind == Reveal::Kind::property || form->kind == Reveal::Kind::happened;
  if (two && answers != 2) {
    const bool property = form->kind == Reveal::Kind::property;
    at.fail(
        (property
             ? "expected two answers, for when the property holds and when it is violated; found "
             : "expected two answers, for when the event has happened and when it has not; "
               "found ") +
        std::to_string(answers));
  }
  const auto values = at.find("values");
  if (!values) return reveal;
  reveal.values = values->texts(list_max, title_bytes_max);
  if (two) {
    values->fail("the two answers stand for yes and no; values have no meaning here");
  } else if (reveal.values.size() != answers) {
    values->fail("expected one for each of the " + std::to_string(answers) + " answers, found " +
                 std::to_string(reveal.values.size()));
  }
  return reveal;
}

Json reveal_json(const Reveal& reveal) {
  Json json = Json::object();
  switch (reveal.kind) {
    case Reveal::Kind::none:
      break;
    case Reveal::Kind::field:
      json["node"] = reveal.node;
      json["field"] = reveal.name;
      break;
    case Reveal::Kind::property:
      json["property"] = reveal.name;
      break;
    case Reveal::Kind::happened:
      json = occurrence_json(reveal.happened);
      break;
    case Reveal::Kind::meter:
      json["meter"] = reveal.name;
      break;
    case Reveal::Kind::messages: {
      Json which = Json::object();
      if (!reveal.node.empty()) which["from"] = reveal.node;
      if (!reveal.peer.empty()) which["to"] = reveal.peer;
      if (!reveal.name.empty()) which["label"] = reveal.name;
      json["messages"] = which.empty() ? Json("all") : which;
      break;
    }
    case Reveal::Kind::operation:
    case Reveal::Kind::result:
      json[reveal.kind == Reveal::Kind::result ? "result" : "operation"] = reveal.node;
      if (reveal.number != 1) json["number"] = reveal.number;
      break;
  }
  json["at"] = format_duration(reveal.at_us);
  if (!reveal.values.empty()) json["values"] = reveal.values;
  return json;
}

Task read_task(const JsonCursor& at, SetupNames& names) {
  Task task;
  const auto parameter = at.find("parameter");
  if (!parameter) {
    task.input = read_action(at, names);
    return task;
  }
  at.only_keys({"parameter", "value"});
  const auto& infos = names.protocol.parameters;
  task.parameter = parameter->name_among(phrase("parameter"), names_of(infos));
  const auto value = at.require("value");
  if (at.failed()) return task;
  task.value = read_parameter(*value, *find_named(infos, task.parameter));
  return task;
}

Json task_json(const Task& task, const SetupNames& names) {
  if (task.input) return action_json(*task.input, names);
  Json json = Json::object();
  json["parameter"] = task.parameter;
  if (const ParameterInfo* info = find_named(names.protocol.parameters, task.parameter))
    json["value"] = parameter_json(*info, task.value);
  return json;
}

}  // namespace

Occurrence read_occurrence(const JsonCursor& at, const SetupNames& names) {
  at.only_keys({"property", "standing", "event", "node", "peer", "label", "without"});
  Occurrence occurrence;
  const auto property = at.find("property");
  const auto event = at.find("event");
  if (property.has_value() == event.has_value()) {
    at.fail("expected either a \"property\" or an \"event\"");
  } else if (event) {
    if (at.find("standing")) at.fail("\"standing\" applies only to a property, not to an event");
    read_event(at, *event, names, occurrence);
  } else {
    occurrence.property = property->text(name_bytes_max);
    if (at.find("node") || at.find("peer") || at.find("label"))
      at.fail("\"node\", \"peer\" and \"label\" apply only to an event, not to a property");
    if (const auto standing = at.find("standing")) occurrence.standing = read_standing(*standing);
  }
  return occurrence;
}

Json occurrence_json(const Occurrence& occurrence) {
  Json json = Json::object();
  if (!occurrence.property.empty()) {
    json["property"] = occurrence.property;
    if (occurrence.standing != PropertyStatus::violated)
      json["standing"] = enumerator_name_of(occurrence.standing);
    return json;
  }
  json["event"] = enumerator_name_of(occurrence.event);
  if (!occurrence.node.empty()) json["node"] = occurrence.node;
  if (!occurrence.peer.empty()) json["peer"] = occurrence.peer;
  if (!occurrence.label.empty()) json["label"] = occurrence.label;
  if (!occurrence.unless_set.empty()) json["without"] = occurrence.unless_set;
  return json;
}

const std::vector<std::string>& panel_names() {
  static const std::vector<std::string> names = {
      "network",    "space_time", "properties", "inspector", "clients", "price",
      "parameters", "compare",    "library",    "transport", "before",  "causal_past"};
  return names;
}

LessonStep read_lesson_step(const JsonCursor& at, SetupNames& names) {
  at.only_keys({"at", "when", "title", "text", "highlight", "question", "answers", "reveal", "wait",
                "explanations", "terms", "button"});
  LessonStep step;
  if (const auto time = at.find("at")) step.at_us = time->duration(0, until_max_us);
  if (const auto when = at.find("when")) step.when = read_occurrence(*when, names);
  if (const auto title = at.require("title")) step.title = title->text(title_bytes_max);
  if (const auto text = at.require("text")) step.text = text->text(text_bytes_max, true);
  if (const auto highlight = at.find("highlight"))
    step.highlight = highlight->list(list_max, read_highlight, names);
  if (const auto question = at.find("question")) step.question = question->text(text_bytes_max);
  if (const auto answers = at.find("answers"))
    step.answers = answers->texts(list_max, title_bytes_max);
  if (const auto explanations = at.find("explanations")) {
    step.explanations = explanations->texts(list_max, text_bytes_max);
    if (!at.failed() && step.explanations.size() != step.answers.size()) {
      explanations->fail("expected one for each of the " + std::to_string(step.answers.size()) +
                         " answers, found " + std::to_string(step.explanations.size()));
    }
  }
  if (const auto terms = at.find("terms")) step.terms = terms->texts(list_max, name_bytes_max);
  if (const auto reveal = at.find("reveal"))
    step.reveal = read_reveal(*reveal, names, step.answers.size());
  if (const auto wait = at.find("wait")) step.wait = read_task(*wait, names);
  if (const auto button = at.find("button")) step.button = button->text(title_bytes_max);
  return step;
}

Json lesson_step_json(const LessonStep& step, const SetupNames& names) {
  Json json = Json::object();
  if (step.at_us != 0) json["at"] = format_duration(step.at_us);
  if (step.when) json["when"] = occurrence_json(*step.when);
  json["title"] = step.title;
  json["text"] = step.text;
  if (!step.terms.empty()) json["terms"] = step.terms;
  for (const Highlight& highlight : step.highlight)
    json["highlight"].push_back(highlight_json(highlight));
  if (!step.question.empty()) json["question"] = step.question;
  if (!step.answers.empty()) json["answers"] = step.answers;
  if (!step.explanations.empty()) json["explanations"] = step.explanations;
  if (step.reveal.kind != Reveal::Kind::none) json["reveal"] = reveal_json(step.reveal);
  if (step.wait) json["wait"] = task_json(*step.wait, names);
  if (!step.button.empty()) json["button"] = step.button;
  return json;
}

std::vector<LessonStep> read_lesson(const JsonCursor& at, SetupNames& names) {
  return at.list(lesson_steps_max, read_lesson_step, names);
}

Json lesson_json(const std::vector<LessonStep>& lesson, const SetupNames& names) {
  Json json = Json::array();
  for (const LessonStep& step : lesson) json.push_back(lesson_step_json(step, names));
  return json;
}

Takeaway read_takeaway(const JsonCursor& at) {
  at.only_keys({"text", "used_in", "source", "url"});
  Takeaway takeaway;
  if (const auto text = at.require("text"))
    takeaway.text = text->text(netsplit::text_bytes_max, true);
  if (const auto used_in = at.find("used_in"))
    takeaway.used_in = used_in->text(netsplit::text_bytes_max);
  if (const auto source = at.find("source"))
    takeaway.source = source->text(netsplit::text_bytes_max);
  if (const auto url = at.find("url")) {
    takeaway.url = url->text(netsplit::text_bytes_max);
    if (!at.failed() && !takeaway.url.starts_with("https://"))
      url->fail("expected an address that starts with https://, found " + in_quotes(takeaway.url));
  }
  return takeaway;
}

Json takeaway_json(const Takeaway& takeaway) {
  Json json = Json::object();
  json["text"] = takeaway.text;
  if (!takeaway.used_in.empty()) json["used_in"] = takeaway.used_in;
  if (!takeaway.source.empty()) json["source"] = takeaway.source;
  if (!takeaway.url.empty()) json["url"] = takeaway.url;
  return json;
}

LessonDetail read_lesson_detail(const JsonCursor& at) {
  at.only_keys({"fields", "timers", "views", "hidden_messages", "names", "captions", "diagram"});
  const auto names_in = [](const JsonCursor& list) {
    return list.texts(list_max, title_bytes_max);
  };
  LessonDetail detail;
  if (const auto list = at.find("fields")) detail.fields = names_in(*list);
  if (const auto list = at.find("timers")) detail.timers = names_in(*list);
  if (const auto list = at.find("views")) detail.views = names_in(*list);
  if (const auto list = at.find("hidden_messages")) detail.hidden_messages = names_in(*list);
  if (const auto names = at.find("names")) {
    for (const auto& [name, shown] : names->members())
      detail.names[name] = shown.text(title_bytes_max);
  }
  if (const auto flag = at.find("captions")) detail.captions = flag->flag();
  if (const auto diagram = at.find("diagram")) {
    diagram->only_keys({"axis", "nodes", "messages"});
    if (const auto axis = diagram->find("axis")) detail.diagram.axis = axis->choice<DiagramAxis>();
    if (const auto list = diagram->find("nodes")) detail.diagram.nodes = names_in(*list);
    if (const auto list = diagram->find("messages")) detail.diagram.messages = names_in(*list);
  }
  return detail;
}

Json lesson_detail_json(const LessonDetail& detail) {
  Json json = Json::object();
  if (detail.fields) json["fields"] = *detail.fields;
  if (detail.timers) json["timers"] = *detail.timers;
  if (!detail.views.empty()) json["views"] = detail.views;
  if (!detail.hidden_messages.empty()) json["hidden_messages"] = detail.hidden_messages;
  for (const auto& [name, shown] : detail.names) json["names"][name] = shown;
  if (!detail.captions) json["captions"] = false;
  const DiagramDetail& diagram = detail.diagram;
  if (diagram.axis != DiagramAxis::true_time)
    json["diagram"]["axis"] = std::string(enumerator_name_of(diagram.axis));
  if (!diagram.nodes.empty()) json["diagram"]["nodes"] = diagram.nodes;
  if (!diagram.messages.empty()) json["diagram"]["messages"] = diagram.messages;
  return json;
}

std::vector<Staging> read_stagings(const JsonCursor& at, SetupNames& names) {
  std::vector<Staging> stagings;
  for (const JsonCursor& item : at.items(list_max)) {
    item.only_keys({"title", "at", "when", "then"});
    Staging staging;
    if (const auto title = item.require("title")) staging.title = title->text(title_bytes_max);
    const auto when = item.find("when");
    if (when) staging.when = read_occurrence(*when, names);
    // With an occurrence the moment is where looking for it begins.
    const auto time = when ? item.find("at") : item.require("at");
    if (time) staging.at_us = time->duration(0, until_max_us);
    if (const auto then = item.find("then"))
      staging.then = then->list(list_max, read_action, names);
    stagings.push_back(std::move(staging));
  }
  return stagings;
}

Json stagings_json(const std::vector<Staging>& stagings, const SetupNames& names) {
  Json json = Json::array();
  for (const Staging& staging : stagings) {
    Json item = Json::object();
    item["title"] = staging.title;
    if (!staging.when || staging.at_us != 0) item["at"] = format_duration(staging.at_us);
    if (staging.when) item["when"] = occurrence_json(*staging.when);
    for (const Input& input : staging.then) item["then"].push_back(action_json(input, names));
    json.push_back(std::move(item));
  }
  return json;
}

}  // namespace netsplit
