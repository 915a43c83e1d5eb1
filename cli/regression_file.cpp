#include "cli/regression_file.h"

#include <filesystem>

#include "cli/common.h"
#include "core/base/plain_text.h"
#include "core/platform/files.h"
#include "core/scenario/scenario_json.h"
#include "core/scenario/script_file.h"

namespace netsplit::cli {

Result<std::string> code_file_for(const std::string& what, const std::string& out) {
  namespace fs = std::filesystem;
  if (out.empty()) return Error{"--regression requires --out FILE"};
  const Error no_file{
      "--regression: expected a scenario whose protocol is a JavaScript file; to shrink a link, "
      "name that file with --code"};
  if (!platform::exists(what)) return no_file;
  const Result<std::string> text = read_input(what);
  if (!text) return text.failure();
  fs::path code;
  if (is_javascript(plain_text(text.value()))) {
    code = what;
  } else {
    (void)with_script_beside(text.value(), what, [&](const std::string& name) {
      code = fs::path(what).parent_path() / name;
      return Result<std::string>(std::string());
    });
  }
  if (code.empty()) return no_file;
  std::error_code fault;
  const fs::path folder = fs::absolute(out, fault).parent_path();
  return fs::proximate(fs::absolute(code, fault), folder, fault).generic_string();
}

std::string counterexample_text(Scenario found, const std::string& property,
                                const std::string& code_file) {
  if (code_file.empty()) return write_scenario(found);
  for (Expectation& expectation : found.expect)
    expectation.standing =
        expectation.property == property ? PropertyStatus::holds : PropertyStatus::open;
  std::erase_if(found.expect, [&](const Expectation& one) {
    return one.property == "no_fault" && one.property != property;
  });
  Json json = scenario_json(found);
  json["code"] = {{"file", code_file}};
  return pretty_json(json);
}

}  // namespace netsplit::cli
