#include "ui/workspace/work_file.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/json_reader.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

constexpr const char* work_version_key = "netsplit_work";
constexpr int work_version = 1;

struct WorkFile {
  SavedSession session;
  Json designs;
};

bool has_text_member(const Json& object, const char* key) {
  return object.is_object() && object.contains(key) && object[key].is_string();
}

// The nesting is limited, because copying and writing a value recurse.
bool is_saved_design(const Json& design) {
  const auto is_primitive = [](const Json& value) { return value.is_primitive(); };
  return has_text_member(design, "text") && has_text_member(design, "running") &&
         std::all_of(design.begin(), design.end(), is_primitive);
}

// parse_json would refuse a large file.
Result<WorkFile> read_work_file(std::string_view text, std::string_view name) {
  const auto damaged = [&](const Phrase& expectation) {
    return Error{phrase("{} is damaged, so nothing was restored: {}.", {name, expectation})};
  };
  Json file = Json::parse(text, nullptr, false);
  if (!file.is_object()) return damaged(phrase("it is not complete JSON"));
  const Json& version = file[work_version_key];
  if (version.is_number_integer() && version > work_version)
    return Error{phrase("{} was saved by a newer version of Netsplit.", {name})};
  if (version != work_version)
    return damaged(phrase("its key {} is missing or has been changed", {work_version_key}));
  Result<SavedSession> session = read_saved_session(
      has_text_member(file, "session") ? file["session"].get<std::string>() : std::string());
  if (!session) return damaged(phrase("its key {} is missing or has been changed", {"session"}));
  Json& designs = file["designs"];
  if (!designs.is_array() || !std::all_of(designs.begin(), designs.end(), is_saved_design))
    return damaged(phrase("its key {} is missing or has been changed", {"designs"}));
  return WorkFile{std::move(session).value(), std::move(designs)};
}

std::size_t count_saved_attempts(const SavedSession& saved) {
  const auto is_attempt = [](const auto& entry) { return !entry.second.link.empty(); };
  return static_cast<std::size_t>(
      std::count_if(saved.attempts.begin(), saved.attempts.end(), is_attempt));
}

std::string work_json_text(const Json& json, int indent) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

}  // namespace

bool holds_own_run(std::string_view work) { return work.starts_with('{') || work.contains("v1."); }

bool is_work_file(std::string_view text) {
  // A formatter may have sorted the keys. Inside a string, these quotes would be escaped.
  return text.starts_with('{') && text.contains(std::string("\"") + work_version_key + "\"");
}

Status save_work_file(Workspace& workspace) {
  workspace.keep();
  const Host& host = workspace.host;
  Json file = Json::object();
  file[work_version_key] = work_version;
  file["session"] = write_saved_session(workspace.saved);
  file["designs"] = Json::parse(host.export_designs ? host.export_designs() : "[]", nullptr, false);
  if (!file["designs"].is_array()) return Error{phrase("Your designs could not be read.")};
  workspace.save_bytes("netsplit-work.json", work_json_text(file, 1) + "\n");
  return Done{};
}

Status restore_work_file(Workspace& workspace, std::string_view text, std::string_view name) {
  if (workspace.embedded)
    return Error{phrase("An embedded page saves no work. Open Netsplit in a tab of its own.")};
  const Result<WorkFile> read = read_work_file(text, name);
  if (!read) return read.failure();
  const auto& [session, designs] = read.value();
  const Host& host = workspace.host;
  SavedSession& saved = workspace.saved;

  workspace.keep();
  const std::size_t attempts_before = count_saved_attempts(saved);
  const std::size_t done_before = saved.done.size();
  saved.merge_restored(session);
  if (!holds_own_run(saved.work) && !session.work.empty()) saved.work = session.work;
  const int design_count =
      host.restore_designs ? host.restore_designs(work_json_text(designs, -1)) : 0;
  host.protect_storage();
  workspace.keep();
  workspace.attempts.refresh(workspace);

  const std::size_t attempt_count = count_saved_attempts(saved) - attempts_before;
  const std::size_t done_count = saved.done.size() - done_before;
  std::vector<Phrase> added;
  if (attempt_count > 0)
    added.push_back(plural(attempt_count, "{} attempt or drawing", "{} attempts and drawings"));
  if (design_count > 0) added.push_back(plural(design_count, "{} design", "{} designs"));
  if (done_count > 0)
    added.push_back(
        plural(done_count, "{} finished lesson or goal", "{} finished lessons and goals"));
  Phrase report = phrase("Added to your work: {}.", {joined(added, ", ")});
  if (added.empty())
    report =
        phrase("The file has no attempts, drawings, designs or finished lessons that you lack.");
  if (!host.restore_designs && !designs.empty())
    report = report + " " + phrase("Only the web app restores the designs in this file.");
  workspace.say_toast(report, Tone::good);
  workspace.toast.stays = true;
  return Done{};
}

}  // namespace netsplit::ui
