// A recorded history as a job: between a window and a thread or Worker go a request and an answer,
// both texts. The answer has all that a window draws: lanes, bars, the order found, what does not
// fit and why, and the faults of the test. docs/architecture.md describes them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.h"
#include "core/base/phrase.h"
#include "core/base/result.h"
#include "core/history/fault_bands.h"
#include "core/report/judged_history.h"

namespace netsplit {

struct HistoryRequest {
  std::string source;  // the file's name
  JudgeQuestion question;
  // -1: the whole history. Else one operation, by its place in it: what it could have been
  // answered.
  std::int64_t operation = -1;
  std::string text;  // text_of_file(): a Worker's request ends at the first zero
  // Of an operation: HistoryView::misfits, so that they need not be searched again.
  std::vector<std::int32_t> misfits = {};
};

enum class BarLook : std::uint8_t { ordered, misfit, unknown, failed, not_reached };

struct HistoryBar {
  std::int32_t lane = 0;
  std::int32_t part = 0;
  BarLook look{};
  std::int64_t from = 0;    // moments of the history
  std::int64_t to = -1;     // -1: open
  std::int64_t number = 0;  // in the order of its part, from 1; 0: not in it
  std::int64_t line = 0;
  std::string label;
  FIELDS(lane, part, look, from, to, number, line, label)
  static constexpr bool is_json_row = true;
};

struct HistoryView {
  std::string model;
  check::Ruling ruling{};
  Phrase text;  // the verdict and its reasons, in sentences
  std::vector<std::string> lanes;
  std::vector<std::string> parts;  // "key :x"; one for a history that does not fall apart
  std::vector<HistoryBar> bars;    // by their beginnings; at most bars_max, around the first misfit
  std::int64_t first = 0;          // the place of the first bar's operation in the history
  std::uint64_t left_out = 0;
  std::vector<std::int32_t> misfits;  // places in the history
  std::string first_value;  // with which the object would be linearizable, as `initial` is written
  std::vector<check::FaultBand> faults;
  FIELDS(model, ruling, text, lanes, parts, bars, first, left_out, misfits, first_value, faults)
  static constexpr std::size_t bars_max = 100'000;
};

// An operation as a bar of part 0, in its client's lane. `number` is its place in the order, or 0.
HistoryBar history_bar(const check::History& history, const check::HistoryOperation& operation,
                       std::int64_t number);

std::string write_history_job(const HistoryRequest& request);
bool is_history_job(std::string_view text);
// Does what the request says; the answer as text. Requires: is_history_job(request).
std::string run_history_job(std::string_view request);
// Errors: what the job could not do, or that the text is no answer.
Result<HistoryView> parse_history_view(std::string_view answer);

}  // namespace netsplit
