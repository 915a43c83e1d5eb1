#include "core/verify/variations/run_differences.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "core/explain/explanation.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/node_names.h"

namespace netsplit {
namespace {

bool is_same_request(const Input& a, const Input& b) {
  return a.action == Action::request && b.action == Action::request && a.groups == b.groups &&
         a.name == b.name && a.arguments == b.arguments;
}

// Removes the counterpart of the request, preferably one at the same time, and returns its time.
std::optional<Time> take_counterpart_us(std::vector<Input>& entries, const Input& request) {
  auto found = std::find_if(entries.begin(), entries.end(), [&](const Input& one) {
    return is_same_request(one, request) && one.at_us == request.at_us;
  });
  if (found == entries.end()) {
    found = std::find_if(entries.begin(), entries.end(),
                         [&](const Input& one) { return is_same_request(one, request); });
  }
  if (found == entries.end()) return std::nullopt;
  const Time at_us = found->at_us;
  entries.erase(found);
  return at_us;
}

void describe_defaults(const Setup& run, std::vector<Phrase>& sentences) {
  const Json defaults = Json::parse(run.defaults);
  for (auto entry = defaults.begin(); entry != defaults.end(); ++entry) {
    if (entry.key() == "semantics") continue;  // no variation changes it
    const std::string value =
        entry.value().is_string() ? entry.value().get<std::string>() : compact_json(entry.value());
    sentences.push_back(entry.key() == "timeout"
                            ? phrase("A call to a service waits for up to {}.", {value})
                            : phrase("The option {} is {}.", {entry.key(), value}));
  }
}

}  // namespace

bool has_other_requests(const Setup& run, const Setup& own) {
  std::vector<Input> unused = own.script;
  return std::any_of(run.script.begin(), run.script.end(), [&](const Input& entry) {
    return entry.action == Action::request && take_counterpart_us(unused, entry) != entry.at_us;
  });
}

Phrase run_differences(const Scenario& design, const Setup& run) {
  std::vector<Phrase> sentences;
  if (run.nodes != design.setup.nodes || run.manual) return {};
  const NodeIndex nodes(run.nodes);
  const auto caller = [&](const Input& request) { return nodes.name(request.groups[0][0]); };
  if (!run.defaults.empty() && run.defaults != design.setup.defaults)
    describe_defaults(run, sentences);
  std::vector<Input> unused = design.setup.script;
  std::set<Time> shifts_us{0};  // the calls that move together need one sentence
  for (const Input& entry : run.script) {
    if (entry.action != Action::request) continue;
    const std::optional<Time> own_us = take_counterpart_us(unused, entry);
    if (!own_us) {
      sentences.push_back(phrase("There is a further call, by {} at {}.",
                                 {caller(entry), exact_time(entry.at_us)}));
    } else if (shifts_us.size() < 3 && shifts_us.insert(entry.at_us - *own_us).second) {
      sentences.push_back(phrase("The call of {} begins at {} instead of {}.",
                                 {caller(entry), exact_time(entry.at_us), exact_time(*own_us)}));
    }
  }
  std::erase_if(unused, [&](const Input& entry) {
    return entry.action != Action::request || entry.at_us > run.until_us;
  });
  if (unused.size() == 1) {
    sentences.push_back(phrase("The run leaves out the call of {} at {}.",
                               {caller(unused.front()), exact_time(unused.front().at_us)}));
  } else if (!unused.empty()) {
    sentences.push_back(phrase("The run leaves out {} calls.", {count_phrase(unused.size())}));
  }
  return joined(sentences, " ");
}

}  // namespace netsplit
