#include "ui/screens/design/code_marks.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <iterator>
#include <set>

#include "core/run/script_bundle.h"
#include "ui/text/strings.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

std::vector<std::string_view> source_lines(std::string_view source) {
  std::vector<std::string_view> lines;
  for (std::size_t begin = 0; begin <= source.size();) {
    const std::size_t end = std::min(source.find('\n', begin), source.size());
    lines.push_back(source.substr(begin, end - begin));
    begin = end + 1;
  }
  return lines;
}

// A line with several calls gets the mark of the least tested one.
std::vector<CodeMark> marks_of_calls(const std::vector<JobCall>& calls, std::string_view source) {
  const std::vector<BundledFile> files = bundled_files(source);
  std::vector<CodeMark> marks;
  for (const JobCall& call : calls) {
    const auto file = std::find_if(files.begin(), files.end(),
                                   [&](const BundledFile& one) { return one.path == call.file; });
    CodeMark mark{call.line + (file == files.end() ? 0 : file->lines_before), CodeMark::Kind::tried,
                  std::string(t("Verify tried this call"))};
    if (!call.has_run)
      mark = {mark.line, CodeMark::Kind::not_run, std::string(t("never ran"))};
    else if (std::count(call.happened.begin(), call.happened.end(), fuzz::CallOutcome::succeeded) ==
             0)
      mark = {mark.line, CodeMark::Kind::no_success, std::string(t("never succeeded"))};
    const auto same = std::find_if(marks.begin(), marks.end(),
                                   [&](const CodeMark& one) { return one.line == mark.line; });
    if (same == marks.end())
      marks.push_back(mark);
    else if (same->kind == CodeMark::Kind::tried)
      *same = mark;
  }
  return marks;
}

// The line in the bundle for a place such as "app/route.ts:14", or 0.
int line_in_project(std::string_view bundle, const std::string& place) {
  const std::size_t colon = std::min(place.rfind(':'), place.size());
  int line = 0;
  if (colon < place.size()) std::from_chars(&place[colon + 1], place.data() + place.size(), line);
  for (const BundledFile& file : bundled_files(readable_code(bundle))) {
    if (file.path == place.substr(0, colon)) return file.lines_before + line;
  }
  return 0;
}

bool is_blank(std::string_view text) { return text.find_first_not_of(" \t\n") == text.npos; }

void draw_code_mark(Surface surface, const CodeMark& mark, const Rect& row) {
  using Kind = CodeMark::Kind;
  const Palette& p = palette();
  const ImVec2 sign{row.x + px(9), row.center().y};
  if (mark.kind == Kind::tried) {
    draw::fill(surface, {row.x + px(5), row.y + px(2), px(4), row.h - px(4)}, p.green, px(2));
  } else if (mark.kind == Kind::fault || mark.kind == Kind::step) {
    const bool is_fault = mark.kind == Kind::fault;
    const ImU32 ink = is_fault ? p.vermilion : p.sky;
    draw::fill(surface, row, with_alpha(ink, 0.16f));
    draw_icon(surface, is_fault ? Icon::cross : Icon::chevron_right, sign, px(9), ink);
  } else {
    draw_icon(surface, Icon::warning, sign, px(11), p.orange);
  }
}

}  // namespace

std::vector<CodeMark> code_marks(const Workspace& workspace, const DesignLoop& loop) {
  if (loop.state().page == ResultPage::verdict) {
    const DesignVerdict* verdict = loop.current_verdict(workspace);
    if (verdict == nullptr) return {};
    std::vector<CodeMark> marks = marks_of_calls(verdict->result.calls, *code_of(workspace));
    // A green mark on a line would suggest that the bug is elsewhere.
    if (verdict->result.outcome == VerifyOutcome::only_as_written)
      std::erase_if(marks, [](const CodeMark& mark) { return mark.kind == CodeMark::Kind::tried; });
    return marks;
  }
  const Explanation* explanation = workspace.sequence.explanation.get();
  if (explanation == nullptr) return {};
  std::vector<CodeMark> marks;
  if (!explanation->property.empty()) {
    for (const int line : explanation->fault_lines)
      marks.push_back(
          {line, CodeMark::Kind::fault, std::string(t("The violation involves this line"))});
  }
  const std::vector<ExplainedStep>& steps = explanation->steps;
  const auto line_of = [&](std::size_t row) {
    return is_project(workspace) ? line_in_project(*code_of(workspace), steps[row].place.english())
                                 : steps[row].line;
  };
  std::size_t row = workspace.sequence.row;
  // A project has many files, so its listing opens at the last call.
  if (row >= steps.size() && !steps.empty() && is_project(workspace)) {
    row = steps.size() - 1;
    while (row > 0 && line_of(row) == 0) --row;
  }
  if (row < steps.size() && line_of(row) > 0) {
    marks.push_back(
        {line_of(row), CodeMark::Kind::step, t("Step {} of {}", {row + 1, steps.size()})});
  }
  return marks;
}

void move_marks(std::vector<CodeMark>& marks, std::string_view before, std::string_view after) {
  const std::vector<std::string_view> old_lines = source_lines(before);
  const std::vector<std::string_view> new_lines = source_lines(after);
  const auto head =
      std::mismatch(old_lines.begin(), old_lines.end(), new_lines.begin(), new_lines.end()).first -
      old_lines.begin();
  const auto tail =
      std::mismatch(old_lines.rbegin(), old_lines.rend(), new_lines.rbegin(), new_lines.rend())
          .first -
      old_lines.rbegin();
  for (CodeMark& mark : marks) {
    if (mark.line > head && mark.line > std::ssize(old_lines) - tail)
      mark.line += std::ssize(new_lines) - std::ssize(old_lines);
  }
}

bool replaces_most_lines(std::string_view before, std::string_view after) {
  const std::vector<std::string_view> new_lines = source_lines(after);
  const std::set<std::string_view> kept(new_lines.begin(), new_lines.end());
  int balance = 0;
  for (const std::string_view line : source_lines(before)) {
    const bool has_words = line.find_first_not_of(" \t\r{}()[];,") != line.npos;
    if (has_words) balance += kept.contains(line) ? -1 : 1;
  }
  return balance > 0;
}

void CodeListing::frame(std::string_view source, const std::vector<CodeMark>& marks,
                        const Rect& rect) {
  begin_region("code", rect, palette().panel, Region::scrolls);
  const Surface surface = ImGui::GetWindowDrawList();
  const float gutter = px(52);
  Column column(rect.x, rect.y + px(10) - ImGui::GetScrollY(), rect.w);
  const bool has_focus = !marks.empty() && marks.back().kind != CodeMark::Kind::tried;
  const std::int64_t focus = has_focus ? marks.back().line : 0;
  std::int64_t number = 0;
  std::int64_t lines_before_file = 0;
  const std::vector<BundledFile> files = bundled_files(readable_code(source));
  auto next_file = files.begin();
  const bool hides_script = has_project(source);  // the loader has rewritten a project's test file
  for (const std::string_view line : source_lines(readable_code(source))) {
    ++number;
    if (next_file != files.end() && number == next_file->lines_before) {
      lines_before_file = number;
      const BundledFile& file = *next_file++;
      if (hides_script && is_blank(source.substr(file.begin, file.end - file.begin))) continue;
      const Rect heading = column.take(px(36));
      draw::text_in(surface, {heading.x + px(12), heading.y + px(8), heading.w - px(24), px(24)},
                    Type::caption_strong, palette().muted, file.path);
      continue;
    }
    // A saved finding of a project has blank lines in place of those that it does not quote.
    if (hides_script && (next_file == files.begin() || is_blank(line))) continue;
    const float width = rect.w - gutter - px(12);
    const std::size_t spaces = std::min(line.find_first_not_of(" \t"), line.size());
    const float indent =
        std::min(static_cast<float>(spaces) * draw::text_width(Type::mono, " "), width / 2);
    const std::string_view code = line.substr(spaces);
    const float line_h = face(Type::mono).line;
    const Rect row = column.take(
        std::max(line_h, draw::paragraph(nullptr, 0, 0, width - indent, Type::mono, 0, code)));
    if (number == focus && focus != revealed_line_ &&
        (row.y < rect.y || row.bottom() > rect.bottom()))
      ImGui::SetScrollY(ImGui::GetScrollY() + row.y - rect.center().y);
    if (!row.overlaps(rect)) continue;
    for (const CodeMark& mark : marks) {
      if (mark.line != number) continue;
      const bool has_text =
          mark.kind == CodeMark::Kind::not_run || mark.kind == CodeMark::Kind::no_success;
      draw_code_mark(surface, mark, row);
      if (has_text) {
        const Rect note = column.take(line_h);
        draw::text_in(surface, {note.x + gutter + indent, note.y, width - indent, note.h},
                      Type::caption, palette().orange, mark.text);
      }
    }
    draw::text_in(surface, {row.x, row.y, gutter - px(10), line_h}, Type::mono_small,
                  palette().muted, std::to_string(number - lines_before_file), Align::right);
    draw::paragraph(surface, row.x + gutter + indent, row.y, width - indent, Type::mono,
                    palette().text, code);
  }
  revealed_line_ = focus;
  end_scrolling_region(column.y() + px(8));
}

}  // namespace netsplit::ui
