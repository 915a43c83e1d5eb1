#include "ui/screens/challenge/rules_and_reasons.h"

#include <algorithm>
#include <functional>
#include <map>

#include "core/library/challenge/rules.h"
#include "core/library/challenge_map.h"
#include "core/scenario/json_reader.h"

namespace netsplit::ui {
namespace {

struct RulesAndReasons {
  struct Rule {
    std::string subject;    // the name of a protocol, or the id of a challenge
    std::string condition;  // "parameter=value"; empty if the rule always applies
    std::string text;
  };
  std::vector<Rule> rules;
  std::map<std::string, std::vector<ImpossibilityReason>, std::less<>> reasons;
};

const RulesAndReasons& rules_and_reasons() {
  static const RulesAndReasons all = [] {
    const Json file = parse_json(rules_and_reasons_text(), "rules_and_reasons.json").value();
    RulesAndReasons read;
    for (const auto& subject : file.at("rules").items()) {
      for (const Json& rule : subject.value())
        read.rules.push_back({subject.key(), rule.value("when", ""), rule.value("text", "")});
    }
    for (const auto& question : file.at("reasons").items()) {
      for (const Json& reason : question.value())
        read.reasons[question.key()].push_back(
            {reason.value("text", ""), reason.value("rebuttal", "")});
    }
    return read;
  }();
  return all;
}

bool meets_rule_condition(const Setup& setup, const ProtocolInfo& protocol,
                          std::string_view condition) {
  const auto matches = [&](const ParameterInfo& info) {
    const std::string name(info.name);
    return condition == name + "=" + format_parameter(info, setting_value(setup, info));
  };
  return condition.empty() ||
         std::any_of(protocol.parameters.begin(), protocol.parameters.end(), matches);
}

}  // namespace

std::vector<std::string> protocol_rules(const Scenario& challenge, const ProtocolInfo& protocol) {
  std::vector<std::string> texts;
  if (unit_of_challenge(challenge.id) == nullptr) return texts;
  for (const RulesAndReasons::Rule& rule : rules_and_reasons().rules) {
    if ((rule.subject == protocol.name || rule.subject == challenge.id) &&
        meets_rule_condition(challenge.setup, protocol, rule.condition))
      texts.push_back(rule.text);
  }
  return texts;
}

std::span<const ImpossibilityReason> impossibility_reasons(std::string_view challenge_id) {
  const auto& reasons = rules_and_reasons().reasons;
  const auto found = reasons.find(challenge_id);
  if (found == reasons.end()) return {};
  return found->second;
}

}  // namespace netsplit::ui
