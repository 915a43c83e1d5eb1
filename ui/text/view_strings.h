// The window's own words in and around the data views, a part of the catalogue (ui/text/strings.h).
#pragma once

#include <string_view>

namespace netsplit::ui {

struct ViewStrings {
  std::string_view tab, expired, empty, more_rows, good, warning, bad, uncommitted, in_total,
      paused, down, partition, link_cut, network_changed, happens_before, concurrent, violated,
      the_end;
};

inline constexpr ViewStrings views_in_english{
    .tab = "Data",
    .expired = "expired",
    .empty = "empty",
    .more_rows = "{} more rows",
    .good = "ok",
    .warning = "warning",
    .bad = "wrong",
    .uncommitted = "not committed",
    .in_total = "{} in total",
    .paused = "pause",
    .down = "crash",
    .partition = "partition",
    .link_cut = "link cut",
    .network_changed = "network changed",
    .happens_before = "{} happens before {}: none of its entries is larger.",
    .concurrent = "{} and {} are concurrent: each is larger in some entry.",
    .violated = "Violated at {}: {}",
    .the_end = "the end",
};

inline constexpr ViewStrings views_in_german{
    .tab = "Daten",
    .expired = "abgelaufen",
    .empty = "leer",
    .more_rows = "{} weitere Zeilen",
    .good = "in Ordnung",
    .warning = "Warnung",
    .bad = "falsch",
    .uncommitted = "nicht festgeschrieben",
    .in_total = "insgesamt {}",
    .paused = "Pause",
    .down = "Absturz",
    .partition = "Partitionierung",
    .link_cut = "Verbindung getrennt",
    .network_changed = "Netz verändert",
    .happens_before = "{} liegt kausal vor {}: Kein Eintrag ist größer.",
    .concurrent = "{} und {} sind nebenläufig: Jeder ist in einem Eintrag größer.",
    .violated = "Verletzt ({}): {}",
    .the_end = "am Ende",
};

}  // namespace netsplit::ui
