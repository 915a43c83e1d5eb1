// The page's texts in each language, for the catalogues.
#pragma once

#include "ui/text/page_strings.h"

namespace netsplit::ui {

inline constexpr PageStrings page_in_english{
    .tagline = "A laboratory for distributed systems",
    .loading = "Loading",
    .loaded_of = "{} of {} kB",
    .loaded = "{} kB",
    .try_again = "Try again",
    .from_file = "Netsplit cannot start from a local file. Serve this page from a web server.",
    .from_file_remedy = "To start one, run ./dev run in the project folder.",
    .no_wasm = "Netsplit needs WebAssembly, which this browser does not support.",
    .no_wasm_remedy =
        "Use a current Firefox, Chrome, Edge or Safari. Some lockdown modes disable WebAssembly.",
    .no_webgl = "Netsplit needs WebGL2, which this browser does not support.",
    .no_webgl_remedy =
        "Use a current Firefox, Chrome, Edge or Safari, with graphics acceleration enabled in its "
        "settings.",
    .not_loaded = "The program could not be loaded: {}.",
    .not_loaded_remedy = "The problem is probably temporary.",
    .connection_lost = "the connection was lost",
    .server_answered = "the server responded with {}",
    .part_missing = "a file is missing on the server",
    .stopped = "Netsplit stopped because of an internal error.",
    .stopped_remedy = "Trying again reopens the run in the address bar.",
    .stopped_fault = "Error: {}.",
    .open_other = "Open the first experiment instead",
    .froze = "Netsplit stopped responding before this page was reloaded.",

    .title = "{} – Netsplit",
    .picture =
        "Netsplit. Tab moves through the controls, and Enter presses one. F6 opens the text view.",
    .drop_here = "Drop a scenario or a recorded history to open it",
    .too_large =
        "“{}” is too large for the browser: it is {} kB, and the limit is {} kB. The “netsplit” "
        "command can open larger files.",
    .pasted = "pasted text",
    .graphics_lost =
        "The graphics context was lost. The picture returns when the browser restores it.",
    .no_copy = "The browser blocked access to the clipboard. Copy the link from here:",
    .link = "Link",
    .close = "Close",
    .no_worker = "This browser cannot run Netsplit in a Web Worker.",
    .no_memory = "The check needed more memory than the browser allows.",
    .work_fault = "The check stopped because of an error: {}.",

    .as_text = "Text view",
    .controls = "Controls",
    .play = "Play",
    .pause = "Pause",
    .step_back = "Step back",
    .step = "Step",
    .to_start = "Go to the start",
    .to_end = "Go to the end",
    .heal_all = "Heal all links",
    .copy_run = "Copy a share link to this run",
    .back_to_picture = "Back to the picture",
    .how_it_runs = "Run settings",
    .speed = "Speed",
    .seed = "Seed",
    .branch = "Branch",
    .must_hold = "Properties",
    .every_run = "Verify and other checks",
    .checks = "Checks",
    .check = "Check",
    .explore = "Check all interleavings",
    .verify = "Verify",
    .sweep = "Sweep the seeds",
    .fuzz = "Find a bug",
    .shrink = "Shrink this run",
    .judge = "Check linearizability",
    .start = "Start",
    .cancel = "Cancel",
    .back_to_run = "Back to the previous run",
    .nodes = "Nodes",
    .links = "Links",
    .parameters = "Parameters",
    .last_events = "Recent events",
    .experiments = "Experiments",
    .experiment = "Experiment",
    .open = "Open",
    .open_a_file = "Open a file",
    .drawn = "Legend",
    .lesson = "Lesson",
    .show_me = "Show me",
    .operations = "Client operations",
    .data = "Data",
    .previous_step = "Previous step",
    .next_step = "Next step",
    .articles = "Read the lessons as articles",

    .playing_at = "Playing, {}, event {} of {}, seed {}",
    .stands_at = "At {}, event {} of {}, seed {}",
    .undecided = "Undecided",
    .holds = "Holds",
    .violated = "Violated",
    .guess_first = "Predict first",
    .always = "safety",
    .finally = "liveness",
    .sometimes = "reachability",
    .budget = "budget",
    .why = "Why: {}",
    .breaks_later = "The property is violated later in this run.",
    .up = "up",
    .paused = "paused",
    .down = "down",
    .absent = "not joined",
    .pause_node = "Pause {}",
    .resume_node = "Resume {}",
    .crash_node = "Crash {}",
    .restart_node = "Restart {}",
    .between = "Between {} and {}: {}",
    .link_open = "connected",
    .link_cut = "cut",
    .link_one_way = "cut in one direction",
    .cut = "Cut",
    .heal = "Heal",
    .cut_between = "Cut the link between {} and {}",
    .heal_between = "Heal the link between {} and {}",
    .branch_from = "{}, from {}",
    .times_real = "{} times real time",
    .working = "Running: {}, {}",
    .done_explore = "{} states, depth {}",
    .done_sweep = "{} of {} seeds, {} failing",
    .done_fuzz = "{} runs tried",
    .done_shrink = "{} runs tried",
    .done_judge = "{} steps run",
    .cancelled = "Cancelled",
    .open_found = "Open {}",
    .show_moment = "Go to the event",
    .copy_found = "Copy a share link to {}",
    .lesson_step = "Step {} of {}",
    .your_turn = "Your turn: {}",
    .task_done = "Done: {}",
    .guessed_right = "Correct: {}",
    .guessed_wrong = "You answered {}. The correct answer: {}",
    .outcome_ok = "OK",
    .outcome_failed = "failed",
    .outcome_unknown = "unknown",
    .outcome_pending = "pending",
    .code_editor = "The protocol's code",
    .code_carried = "This run includes its author's code, which runs in a sandbox.",
    .code_show = "Show the code",
    .code_not_loaded = "The JavaScript interpreter could not be loaded: {}.",
    .code_begin = "Start from …",
    .code_checkout = "Design: checkout",
    .code_early_job = "Design: a job that runs before the commit",
    .code_mailing = "Design: a long mailing job",
    .code_offsets = "Design: concurrent records and one offset",
    .code_recharge = "Design: automatic recharge",
    .code_stock = "Design: the last item in stock",
    .code_webhooks = "Design: subscription webhooks",
    .code_reference = "Reference",
    .code_new = "New protocol",
    .code_lesson = "Write your first protocol",
    .code_gossip = "Gossip",
    .code_lease_lock = "Lease lock",
    .code_raft = "Raft",
    .code_two_phase_commit = "Two-phase commit",
    .code_kept = "Your draft",
    .code_download = "Download",
    .code_hint = "The run updates as you type. Click a handler for its events.",
    .code_keys = "Ctrl+Enter plays, and Ctrl+I verifies. Escape, then Tab, leaves the editor.",
    .code_search =
        "Find|Replace|next|previous|all|match case|pattern|whole word|replace|replace all",
    .code_place = "Line {}, column {}:",
    .code_last_good = "The run still uses the last working version.",
    .code_own_scenario = "This run no longer matches the code. Use the code's scenario.",
    .code_no_result = "The result is not meaningful until this error is fixed.",
    .code_thrown = "Go to the event at {}",
    .code_no_event = "{} has not run yet.",
    .code_one_event = "{} ran once:",
    .code_events = "{} ran {} times:",
    .first_1 =
        "Two nodes, one message\n"
        "Each class is a role. A capitalized method handles the message of that name. Press Play: "
        "alice gets a request to add one.\n"
        "Her message arrived and the Write handler ran, as marked in the code. The counter is 1.",
    .first_2 =
        "A second client\n"
        "In the scenario at the end, add bob to \"nodes\" and his request to \"script\". The "
        "picture updates as you type.\n"
        "Bob has joined, but the counter still ends at 1: each client writes 1, whatever the "
        "current value is.",
    .first_3 =
        "Read, then write\n"
        "Make a client read the value and write it back plus one. Add a Read handler to the "
        "counter, replace the client's add, and play to the end.\n"
        "The counter is 2. The protocol seems to work.",
    .first_4 =
        "Add a property\n"
        "A property inspects all nodes and returns a message when it is violated. Add this "
        "liveness property at the end of the code.\n"
        "The property holds in this run, but here bob starts after alice has finished.",
    .first_5 =
        "Verify the protocol\n"
        "The fault model lets any node pause. Does the property still hold in every run? Make a "
        "guess, then press Verify.\n"
        "No. Both clients read 0 and write 1, so one update is lost. Open the counterexample and "
        "step through it.",
    .first_6 =
        "Fix the lost update\n"
        "A handler runs atomically. Let the counter do the adding, then verify again.\n"
        "The property holds in every run with pauses. Add \"duplicate: true\" to the fault model "
        "to find the next bug. Share creates a link that includes your code.",
    .first_next = "Next",
    .first_skip = "Skip",
    .first_end = "End the lesson",
};

}  // namespace netsplit::ui
