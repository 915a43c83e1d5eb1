// The window's own words in and around the data views, a part of the catalogue (ui/text/strings.h).
#pragma once

#include <string_view>

namespace netsplit::ui {

struct ViewStrings {
  std::string_view tab, expired, empty, more_rows, good, warning, bad, uncommitted, in_total,
      paused, down, partition, link_cut, before_cut, network_changed, happens_before, concurrent,
      violated, the_end, request, add_plot, remove_plot, no_meter, no_field, unsaved, lost,
      causal_order, tip_causal_order, comparison, select_second, same_vector, no_vectors;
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
    .before_cut = "before the cut",
    .network_changed = "network changed",
    .happens_before = "{} happens before {}: none of its entries is larger.",
    .concurrent = "{} and {} are concurrent: each is larger in some entry.",
    .violated = "Violated at {}: {}",
    .the_end = "the end",
    .request = "Request",
    .add_plot = "Plot this value over time",
    .remove_plot = "Remove the plot",
    .no_meter = "This run has no meter \"{}\".",
    .no_field = "There is no numeric field \"{}\" at \"{}\".",
    .unsaved = "Not written to disk, lost in a crash",
    .lost = "lost",
    .causal_order = "causal order",
    .tip_causal_order = "Causal order: every event is drawn to the right of its causes",
    .comparison = "Vector clocks, entry by entry",
    .select_second = "Select a second event to compare the vectors",
    .same_vector = "Both events have the vector {}.",
    .no_vectors = "Only two past events with vector clocks can be compared.",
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
    .before_cut = "vor dem Schnitt",
    .network_changed = "Netz verändert",
    .happens_before = "{} liegt kausal vor {}: Kein Eintrag ist größer.",
    .concurrent = "{} und {} sind nebenläufig: Jeder ist in einem Eintrag größer.",
    .violated = "Verletzt ({}): {}",
    .the_end = "am Ende",
    .request = "Anfrage",
    .add_plot = "Zeitlichen Verlauf dieses Werts zeigen",
    .remove_plot = "Diagramm entfernen",
    .no_meter = "Dieser Lauf hat keine Messgröße „{}“.",
    .no_field = "Es gibt kein Zahlenfeld „{}“ bei „{}“.",
    .unsaved = "Nicht auf Platte, geht beim Absturz verloren",
    .lost = "verloren",
    .causal_order = "kausale Ordnung",
    .tip_causal_order = "Kausale Ordnung: Jedes Ereignis steht rechts von seinen Ursachen",
    .comparison = "Vektoruhren, Eintrag für Eintrag",
    .select_second = "Zum Vergleich ein zweites Ereignis wählen",
    .same_vector = "Beide Ereignisse haben den Vektor {}.",
    .no_vectors = "Nur zwei vergangene Ereignisse mit Vektoruhren lassen sich vergleichen.",
};

}  // namespace netsplit::ui
