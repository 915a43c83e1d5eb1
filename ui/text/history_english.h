#pragma once

#include "ui/text/history_strings.h"

namespace netsplit::ui {

inline constexpr HistoryStrings history_in_english{
    .is_trace =
        "{} is a trace: it records a run's events and cannot be run. Open the scenario or share "
        "link that produced it.",
    .is_script =
        "{} is a schedule: it lists faults and requests, but no protocol or nodes. Put it under "
        "\"script\" in a scenario file, or pass it to netsplit run with --script.",
    .is_sweep =
        "{} is a sweep result. Read it with netsplit merge, and open its seeds through their "
        "share links.",
    .is_unknown =
        "{} has an unknown format. Netsplit opens scenarios, protocols, share links, and "
        "histories recorded by Jepsen, Maelstrom, Porcupine or etcd tests.",
    .title = "Recorded history",
    .back = "Back to the experiment",
    .back_brief = "Back",
    .tip_back = "Close the history",
    .judging = "Checking the history …",
    .not_read = "This history cannot be checked",
    .fits = "Valid",
    .fits_not = "Invalid",
    .unknown = "Unknown",
    .first_value = "Use initial value {}",
    .asking = "Computing the possible results …",
    .place_in_order = "Position {} in the linearization.",
    .pick = "Click an operation to see which results it could have returned.",
    .next = "Next",
    .previous = "Previous",
    .misfits_one = "1 anomalous operation",
    .misfits_many = "{} anomalous operations",
    .ordered = "consistent",
    .misfit = "anomalous",
    .open = "outcome unknown",
    .failed = "failed, no effect",
    .left_over = "not checked",
    .fault = "injected fault",
    .left_out = "{} earlier and later operations are not shown.",
};

}  // namespace netsplit::ui
