// The texts of the page round the canvas: loading, notices, and the window as text. They are part
// of the one catalogue (ui/text/strings.h); web/tool/texts_main.cpp hands them to the page under
// these names.
#pragma once

#include <string_view>

namespace netsplit::ui {

// clang-format off
#define NETSPLIT_PAGE_TEXTS(TEXT) \
  /* loading, and what stands there when nothing can be loaded */ \
  TEXT(tagline) TEXT(loading) TEXT(loaded_of) TEXT(loaded) TEXT(try_again) \
  TEXT(from_file) TEXT(from_file_remedy) TEXT(no_wasm) TEXT(no_wasm_remedy) \
  TEXT(no_webgl) TEXT(no_webgl_remedy) TEXT(not_loaded) TEXT(not_loaded_remedy) \
  TEXT(connection_lost) TEXT(server_answered) TEXT(part_missing) \
  TEXT(stopped) TEXT(stopped_remedy) TEXT(stopped_fault) TEXT(open_other) TEXT(froze) \
  /* the canvas, files, notices */ \
  TEXT(title) TEXT(picture) TEXT(drop_here) TEXT(too_large) TEXT(pasted) TEXT(graphics_lost) \
  TEXT(no_copy) TEXT(link) TEXT(close) TEXT(no_worker) TEXT(no_memory) TEXT(work_fault) \
  /* the same as text: its parts */ \
  TEXT(as_text) TEXT(controls) TEXT(play) TEXT(pause) TEXT(step_back) TEXT(step) TEXT(to_start) \
  TEXT(to_end) TEXT(heal_all) TEXT(copy_run) TEXT(back_to_picture) TEXT(how_it_runs) TEXT(speed) \
  TEXT(seed) TEXT(branch) TEXT(must_hold) TEXT(every_run) TEXT(checks) TEXT(check) TEXT(explore) \
  TEXT(verify) TEXT(sweep) TEXT(fuzz) TEXT(shrink) TEXT(judge) TEXT(start) TEXT(cancel) \
  TEXT(back_to_run) TEXT(nodes) \
  TEXT(links) TEXT(parameters) TEXT(last_events) TEXT(experiments) TEXT(experiment) TEXT(open) \
  TEXT(open_a_file) TEXT(drawn) TEXT(lesson) TEXT(show_me) TEXT(operations) TEXT(data) \
  TEXT(previous_step) TEXT(next_step) TEXT(articles) \
  /* and its sentences */ \
  TEXT(playing_at) TEXT(stands_at) TEXT(undecided) TEXT(holds) TEXT(violated) TEXT(guess_first) \
  TEXT(always) TEXT(finally) TEXT(sometimes) TEXT(budget) TEXT(why) TEXT(breaks_later) TEXT(up) \
  TEXT(paused) TEXT(down) TEXT(absent) TEXT(pause_node) TEXT(resume_node) TEXT(crash_node) \
  TEXT(restart_node) TEXT(between) TEXT(link_open) TEXT(link_cut) TEXT(link_one_way) TEXT(cut) \
  TEXT(heal) TEXT(cut_between) TEXT(heal_between) TEXT(branch_from) TEXT(times_real) \
  TEXT(working) TEXT(done_explore) TEXT(done_sweep) TEXT(done_fuzz) TEXT(done_shrink) \
  TEXT(done_judge) TEXT(cancelled) TEXT(open_found) TEXT(show_moment) TEXT(copy_found) \
  TEXT(lesson_step) TEXT(your_turn) TEXT(task_done) TEXT(guessed_right) TEXT(guessed_wrong) \
  TEXT(outcome_ok) TEXT(outcome_failed) TEXT(outcome_unknown) TEXT(outcome_pending) \
  /* the editor of code; a step of its lesson is three lines: title, task, outcome */ \
  TEXT(code_editor) TEXT(code_carried) TEXT(code_show) TEXT(code_not_loaded) TEXT(code_begin) \
  TEXT(code_checkout) TEXT(code_early_job) TEXT(code_mailing) TEXT(code_offsets) \
  TEXT(code_recharge) TEXT(code_stock) TEXT(code_webhooks) TEXT(code_reference) \
  TEXT(code_new) TEXT(code_lesson) TEXT(code_gossip) TEXT(code_lease_lock) TEXT(code_raft) \
  TEXT(code_two_phase_commit) TEXT(code_kept) TEXT(code_download) TEXT(code_hint) \
  TEXT(code_keys) TEXT(code_search) TEXT(code_place) TEXT(code_last_good) \
  TEXT(code_own_scenario) TEXT(code_no_result) TEXT(code_thrown) TEXT(code_no_event) \
  TEXT(code_one_event) TEXT(code_events) TEXT(first_1) TEXT(first_2) TEXT(first_3) TEXT(first_4) \
  TEXT(first_5) TEXT(first_6) TEXT(first_next) TEXT(first_skip) TEXT(first_end)
// clang-format on

struct PageStrings {
#define NETSPLIT_PAGE_TEXT(name) std::string_view name;
  NETSPLIT_PAGE_TEXTS(NETSPLIT_PAGE_TEXT)
#undef NETSPLIT_PAGE_TEXT
};

}  // namespace netsplit::ui
