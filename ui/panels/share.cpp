#include "ui/panels/share.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>
#include <vector>

#include "core/base/escape.h"
#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/toolkit/inputs.h"
#include "ui/toolkit/picture_preview.h"
#include "ui/workspace/sharing.h"

namespace netsplit::ui {
namespace {

constexpr std::array<float, 2> previewed_widths_css{720, 360};

float share_row_height(const Workspace& workspace) { return px(workspace.touch ? 44 : 34); }

void share_note(Column& column, std::string_view text) {
  column.paragraph(Type::body, mix(palette().muted, palette().text, 0.6f), text);
  column.skip(8);
}

// A line that shows what will be copied, and the button that does it.
void copy_row(Workspace& workspace, Column& column, std::string_view name,
              const std::string& text) {
  const ButtonLook copy{.icon = Icon::duplicate, .label = t("Copy")};
  const ButtonLook done{.icon = Icon::check, .label = t("Copied")};
  const ButtonLook& look = workspace.host.copied == text ? done : copy;
  const float width = std::max(button_width(copy), button_width(done));
  const Rect row = column.take(share_row_height(workspace));
  const Rect field{row.x, row.y, row.w - width - px(8), row.h};
  const Surface surface = ImGui::GetWindowDrawList();
  draw::card(surface, field, palette().line, palette().ground, px(7));
  draw::text_in(surface, {field.x + px(10), field.y, field.w - px(20), field.h}, Type::mono_small,
                palette().muted, std::string_view(text).substr(0, text.find('\n')));
  if (button(workspace.controls, name, {row.right() - width, row.y, width, row.h}, look))
    copy_to_clipboard(workspace, text, phrase("Copied"));
  column.skip(12);
}

void link_part(Workspace& workspace, Column& column) {
  if (const std::optional<std::string> text = workspace.screen->shared_text()) {
    column.heading(t("Result as text"), t("To share the history, send its file."));
    if (text->empty()) return share_note(column, std::string(t("There is no result to copy.")));
    return copy_row(workspace, column, "share.link", *text);
  }
  if (is_project(workspace))
    return share_note(column, std::string(t("A share link never contains a project's source.")));
  if (workspace.shared_link.empty()) {
    return share_note(
        column,
        workspace.pending_seek
            ? workspace.seek_text()
            : std::string(t("This run is too long for a share link. Save it as a file instead.")));
  }
  column.heading(t("Share link to this screen"));
  copy_row(workspace, column, "share.link", workspace.url_of(workspace.shared_link));
  if (workspace.host.draw_slot)
    workspace.host.draw_slot(HostSlot::share, workspace.controls, column);
  // The author of a lesson writes it in the lab, where its readers should not begin.
  if (workspace.screen->kind() != ScreenKind::lab || workspace.scenario.lesson.empty() ||
      workspace.lesson.left || find_scenario(workspace.scenario.id) != nullptr)
    return;
  ShareLink lesson;
  lesson.scenario = workspace.scenario;
  if (const Result<std::string> address = address_of_link(ScreenKind::lesson, lesson)) {
    column.heading(t("Share link to the start of your lesson"));
    copy_row(workspace, column, "share.lesson", workspace.url_of(address.value()));
  }
}

// A link to a changed scenario of the library names the still picture that precedes the figure.
std::string figure_html(const Workspace& workspace, const Workspace& shared,
                        const ShareState& state) {
  std::string query = "?figure";
  if (state.theme != 0) query += state.theme == 1 ? "&theme=light" : "&theme=dark";
  const ParsedAddress address = parse_address(workspace.shared_link).value();
  if (!is_page(shared.screen->kind()) && !address.is_experiment &&
      find_scenario(shared.scenario.id) != nullptr)
    query += "&still=" + shared.scenario.id;
  const std::string& own_title = shared.figure_text.title;
  const std::string& subject = own_title.empty() ? shared.screen_title : own_title;
  const std::string title = subject.empty() ? "Netsplit" : subject + " \u2013 Netsplit";
  return "<iframe src=\"" + xml_escaped(workspace.url_of(query + workspace.shared_link)) +
         "\" title=\"" + xml_escaped(title) + R"(" width="100%" height=")" +
         std::to_string(shared.screen->figure_height_css()) +
         R"(" loading="lazy" style="display: block; max-width: 900px; box-sizing: border-box; )"
         R"(border: 1px solid #8886; border-radius: 10px"></iframe>)";
}

template <class Action>
void in_chosen_theme(const ShareState& state, Action action) {
  const Theme before = theme();
  if (state.theme != 0) apply_theme(state.theme == 1 ? Theme::light : Theme::dark);
  action();
  apply_theme(before);
}

// Draws the preview, and returns the column for the choices: beside the preview, or below it.
Column preview_part(Workspace& workspace, ShareState& state, Column& column) {
  const std::tuple subject{state.part, state.theme, state.width, workspace.generation(),
                           workspace.timeline->cursor_step()};
  if (std::exchange(state.previewed, subject) != subject || workspace.screen->is_working() ||
      is_checking(workspace)) {
    in_chosen_theme(state, [&] {
      state.preview = state.part == SharePart::figure
                          ? workspace.draw_figure(previewed_widths_css.at(state.width))
                          : workspace.draw_picture();
    });
  }
  const bool is_beside = column.width() >= px(560);
  const float width = is_beside ? column.width() - px(224) : column.width();
  const Rect place{column.x(), column.y(), width, std::round(std::min(width / 1.2f, px(340)))};
  draw_picture_preview(ImGui::GetWindowDrawList(), state.preview, place);
  workspace.controls.add("share.preview", place);
  column.advance(place.h + px(12));
  return is_beside ? Column(place.right() + px(14), place.y, px(210)) : column;
}

template <std::size_t count>
void choice_row(Workspace& workspace, Column& column, const std::string& name,
                const std::array<std::string_view, count>& labels, std::size_t& chosen) {
  const std::vector<std::string> choices(labels.begin(), labels.end());
  chosen =
      segments(workspace.controls, name, column.take(share_row_height(workspace)), choices, chosen);
  column.skip(8);
}

// The share link carries both texts, so it is made again after a change.
void figure_text_fields(Workspace& workspace, ShareState& state, Column& column) {
  const auto field = [&](const std::string& name, std::string& text, std::string_view hint) {
    std::string entered;
    if (text_field(workspace.controls, state.fields, name, column.take(share_row_height(workspace)),
                   text, entered, Type::body, hint)) {
      text = std::move(entered);
      state.previewed.reset();
      workspace.share();
    }
    column.skip(6);
  };
  field("share.title", workspace.figure_text.title, t("Title (optional)"));
  field("share.caption", workspace.figure_text.caption, t("Caption (optional)"));
}

void figure_part(Workspace& workspace, ShareState& state, Column& column) {
  const bool knows_site = !workspace.url_of("").empty();
  if (!is_page(workspace.screen->kind())) figure_text_fields(workspace, state, column);
  column.heading(t("HTML for your page"));
  if (knows_site) {
    workspace.screen->with_shared_run(workspace, [&](const Workspace& shared) {
      copy_row(workspace, column, "share.embed", figure_html(workspace, shared, state));
    });
  } else {
    share_note(column, t("The HTML of a figure needs the address of a Netsplit site."));
  }
  Column choices = preview_part(workspace, state, column);
  choices.heading(t("Theme"));
  choice_row(workspace, choices, "share.theme", std::array{t("System"), t("Light"), t("Dark")},
             state.theme);
  choices.heading(t("Preview"));
  choice_row(workspace, choices, "share.width", std::array{t("Laptop"), t("Phone")}, state.width);
  share_note(choices, t("The figure is live, and fits the column of your page."));
  column.advance(std::max(0.f, choices.y() - column.y()));
}

void picture_part(Workspace& workspace, ShareState& state, Column& column) {
  Column choices = preview_part(workspace, state, column);
  choice_row(workspace, choices, "share.theme", std::array{t("Current"), t("Light"), t("Dark")},
             state.theme);
  choice_row(workspace, choices, "share.format", std::array<std::string_view, 2>{"SVG", "PNG"},
             state.format);
  if (button(workspace.controls, "share.save", choices.take(share_row_height(workspace)),
             {.icon = Icon::save, .label = t("Save"), .loud = true}))
    in_chosen_theme(state, [&] { workspace.save_picture(state.format == 1); });
  column.advance(std::max(0.f, choices.y() - column.y()));
}

void video_part(Workspace& workspace, Column& column) {
  share_note(column, t("The video shows this screen and whatever you do in it. The video is saved "
                       "when you press Stop recording, or when playback pauses."));
  const ButtonLook look{.icon = Icon::play, .label = t("Record a video"), .loud = true};
  const Rect row = column.take(share_row_height(workspace));
  if (!button(workspace.controls, "share.record", {row.x, row.y, button_width(look), row.h}, look))
    return;
  workspace.overlay = Overlay::none;
  workspace.command("record", {});
}

void choose_part(Workspace& workspace, ShareState& state, Column& column) {
  std::vector<SharePart> parts;
  std::vector<std::string> labels;
  const auto offer = [&](bool is_offered, SharePart part, std::string_view label) {
    if (!is_offered) return;
    parts.push_back(part);
    labels.emplace_back(label);
  };
  const ScreenKind kind = workspace.screen->kind();
  offer(!workspace.shared_link.empty(), SharePart::figure, t("Figure"));
  offer(true, SharePart::picture, t("Picture"));
  offer(static_cast<bool>(workspace.host.record), SharePart::video, t("Video"));
  offer(!is_page(kind) && kind != ScreenKind::challenge && !workspace.is_recording(),
        SharePart::challenge, t("Challenge"));
  const auto chosen =
      static_cast<std::size_t>(std::find(parts.begin(), parts.end(), state.part) - parts.begin());
  state.part =
      parts[segments(workspace.controls, "share.part", column.take(share_row_height(workspace)),
                     labels, chosen % parts.size())];
  column.skip(12);
}

}  // namespace

void share_overlay(Workspace& workspace, ShareState& state, float width, float height) {
  const Dialog dialog = begin_dialog(
      workspace, "share", {px(680), state.height > 0 ? state.height : px(600)}, {width, height});
  if (dialog.appears) {
    state.maker.note.clear();
    state.previewed.reset();
    state.part = SharePart::figure;
    state.height = 0;
  }
  draw::text_in(ImGui::GetWindowDrawList(), dialog.title, Type::title, palette().text, t("Share"));
  Column column(dialog.title.x, dialog.title.bottom() + px(4), dialog.title.w);
  link_part(workspace, column);
  if (!workspace.pending_seek) {
    choose_part(workspace, state, column);
    if (state.part == SharePart::figure) figure_part(workspace, state, column);
    if (state.part == SharePart::picture) picture_part(workspace, state, column);
    if (state.part == SharePart::video) video_part(workspace, column);
    if (state.part == SharePart::challenge) challenge_maker(workspace, state.maker, column);
  }
  state.height = std::max(state.height, end_dialog(dialog, column.y()));
}

}  // namespace netsplit::ui
