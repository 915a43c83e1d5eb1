// A recorded history that is open in place of the run. The host judges it beside the window, as it
// does all long work (core/jobs/history_job.h); here stands what came out and how it is looked
// at.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/phrase.h"
#include "core/base/result.h"
#include "core/jobs/history_job.h"
#include "ui/analysis/time_view.h"
#include "ui/diagrams/history_chart/chart.h"
#include "ui/workspace/host.h"

namespace netsplit::ui {

// What a file is, by its first words.
enum class FileKind : std::uint8_t {
  scenario,
  link,
  trace,
  script,
  sweep,
  history,
  saved_work,
  unknown
};
FileKind kind_of_file(std::string_view text);

struct OpenHistory {
  HistoryRequest request;  // with the file's text
  JobHandle job;           // while it judges
  JobHandle asking;        // while it finds out about one operation
  std::optional<HistoryView> view;
  Phrase error;

  HistoryChart chart;        // of the view; its bars have the same indexes
  TimeView time;             // along the chart's axis
  std::int64_t chosen = -1;  // a bar
  Phrase answer;             // what is known of it

  bool working() const { return job.is_running() || asking.is_running(); }

  // `text` is plain. `name` is not empty.
  void open(Jobs& jobs, std::string text, std::string_view name);
  // Takes what the host has found out since the last frame.
  void follow(Jobs& jobs);
  // Judges it again with the first value that would make it linearizable.
  void take_first_value(Jobs& jobs);

  // Asks what it could have been answered. Requires: there is a view with such a bar; -1: none.
  void choose(Jobs& jobs, std::int64_t bar);
  void choose_next_misfit(Jobs& jobs, bool back);
};

}  // namespace netsplit::ui
