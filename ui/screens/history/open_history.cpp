#include "ui/screens/history/open_history.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/history/history_reader.h"
#include "core/scenario/script_file.h"
#include "ui/workspace/work_file.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t looked_at_bytes = 1 << 20;
constexpr std::size_t link_bytes_max = 20'000;
// How many moments one sees at first of a long history.
constexpr double first_moments = 60;

// "#v1.…", or an address that ends in one.
bool is_link(std::string_view text) {
  if (text.size() > link_bytes_max || text.find_first_of(" \t\r\n{") != text.npos) return false;
  const std::size_t sign = text.find('#');
  const std::string_view code = sign == text.npos ? text : text.substr(sign + 1);
  const std::size_t digits = code.find_first_not_of("0123456789", 1);
  return code.starts_with('v') && digits != code.npos && digits > 1 && code[digits] == '.';
}

// A JSON list of what happens at which time: what stands under "script" in a scenario.
bool is_script(std::string_view text) {
  const std::size_t map = text.find_first_not_of(" \t\r\n", 1);
  if (!text.starts_with('[') || map == text.npos || text[map] != '{') return false;
  return text.substr(map, text.find('}', map) - map).contains("\"at\"");
}

// What the host has said of it; none: nothing yet.
std::optional<Result<HistoryView>> answer_of(JobHandle& job) {
  const std::string text = job.take_response();
  if (text.empty()) return std::nullopt;
  return parse_history_view(text);
}

void begin(Jobs& jobs, OpenHistory& history) {
  history.request.operation = -1;
  history.request.misfits.clear();
  history.request.question.limits.bytes_max = jobs.bytes_max();
  history.job = JobHandle(jobs, write_history_job(history.request));
}

}  // namespace

FileKind kind_of_file(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == text.npos) return FileKind::unknown;
  const std::string_view from = text.substr(first);
  if (is_link(from.substr(0, from.find_last_not_of(" \t\r\n") + 1))) return FileKind::link;
  // Whatever else is Jepsen's, the reader of histories has a sentence for.
  if (from.starts_with("JEPSEN") || from.starts_with("{:")) return FileKind::history;
  if (from.substr(0, looked_at_bytes).contains('\0')) return FileKind::unknown;
  if (is_work_file(from)) return FileKind::saved_work;
  if (from.starts_with("{\"netsplit_sweep\"")) return FileKind::sweep;
  if (from.starts_with("{\"event\":") && from.substr(0, 80).contains("\"step\":"))
    return FileKind::trace;
  if (check::has_operation(from.substr(0, looked_at_bytes))) return FileKind::history;
  if (from.starts_with('{') || is_javascript(from)) return FileKind::scenario;
  if (is_script(from)) return FileKind::script;
  return from.size() > looked_at_bytes ? FileKind::history : FileKind::unknown;
}

void OpenHistory::open(Jobs& jobs, std::string text, std::string_view name) {
  *this = {};
  request.source = name;
  request.text = std::move(text);
  begin(jobs, *this);
}

void OpenHistory::follow(Jobs& jobs) {
  if (auto judged = answer_of(job)) {
    if (!*judged) {
      error = judged->error_phrase();
      return;
    }
    view = std::move(*judged).value();
    chart = chart_of(*view);
    time = TimeView{};
    time.end = chart.end;
    time.fit();
    if (time.end > 2 * first_moments) time.show_range(0, first_moments);
    choose_next_misfit(jobs, false);
  }
  if (auto told = answer_of(asking)) answer = *told ? told->value().text : told->error_phrase();
}

void OpenHistory::take_first_value(Jobs& jobs) {
  if (!view || view->first_value.empty()) return;
  request.question.initial = view->first_value;
  asking.cancel();
  view.reset();
  chosen = -1;
  answer = {};
  begin(jobs, *this);
}

void OpenHistory::choose(Jobs& jobs, std::int64_t bar) {
  asking.cancel();
  chosen = bar;
  answer = {};
  if (bar < 0) return;
  const double from = chart.bars[static_cast<std::size_t>(bar)].from;
  const double to = chart.bars[static_cast<std::size_t>(bar)].to;
  if (from < time.from || to > time.to) {
    const double around = std::max(time.width(), 1.2 * (to - from));
    time.show_range((from + to - around) / 2, (from + to + around) / 2);
  }
  request.operation = view->first + bar;
  request.misfits = view->misfits;
  asking = JobHandle(jobs, write_history_job(request));
}

void OpenHistory::choose_next_misfit(Jobs& jobs, bool back) {
  if (!view) return;
  const auto count = std::ssize(view->bars);
  std::int64_t at = chosen;
  for (std::int64_t tried = 0; tried < count; ++tried) {
    at = back ? (at <= 0 ? count : at) - 1 : (at + 1) % count;
    if (view->bars[static_cast<std::size_t>(at)].look == BarLook::misfit) return choose(jobs, at);
  }
}

}  // namespace netsplit::ui
