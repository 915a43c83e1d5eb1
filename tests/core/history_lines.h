// Builds small histories in EDN, and judges them.
#pragma once

#include <string>
#include <vector>

#include "core/report/judged_history.h"

namespace netsplit::test {

// Each line is "PROCESS TYPE FUNCTION VALUE", and may end in further keys.
inline std::string edn(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) {
    const std::size_t first = line.find(' ');
    const std::size_t second = line.find(' ', first + 1);
    const std::size_t third = line.find(' ', second + 1);
    text += "{:process " + line.substr(0, first) +
            " :type :" + line.substr(first + 1, second - first - 1) +
            " :f :" + line.substr(second + 1, third - second - 1) + " :value" + line.substr(third) +
            "}\n";
  }
  return text;
}

// One operation, answered at once.
inline std::string done(const std::string& process, const std::string& function,
                        const std::string& asked, const std::string& answer = "") {
  return edn({process + " invoke " + function + " " + asked,
              process + " ok " + function + " " + (answer.empty() ? asked : answer)});
}

// "valid", "unknown", or "invalid" with the name of the first finding; or the error.
inline std::string outcome(const std::string& text, const JudgeQuestion& question = {}) {
  const Result<JudgedHistory> judged = judge_file(text, "file", question);
  if (!judged) return judged.error();
  if (judged.value().ruling == check::Ruling::linearizable) return "valid";
  if (judged.value().ruling == check::Ruling::unknown) return "unknown";
  return judged.value().findings.empty() ? "invalid"
                                         : "invalid: " + judged.value().findings[0].name;
}

}  // namespace netsplit::test
