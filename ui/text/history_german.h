#pragma once

#include "ui/text/history_strings.h"

namespace netsplit::ui {

inline constexpr HistoryStrings history_in_german{
    .is_trace =
        "{} ist ein Trace: Er enthält die Ereignisse eines Laufs und lässt sich nicht ausführen. "
        "Öffnen Sie das Szenario oder den Link, aus dem er stammt.",
    .is_script =
        "{} ist ein Ablaufplan: Er enthält Fehler und Anfragen, aber weder Protokoll noch Knoten. "
        "Setzen Sie ihn in einer Szenariodatei unter \"script\" ein, oder übergeben Sie ihn mit "
        "--script an netsplit run.",
    .is_sweep =
        "{} ist das Ergebnis eines Sweeps. Lesen Sie es mit netsplit merge und öffnen Sie die "
        "Seeds über ihre Links.",
    .is_unknown =
        "{} hat ein unbekanntes Format. Netsplit öffnet Szenarien, Protokolle, Links und "
        "Historien aus Tests von Jepsen, Maelstrom, Porcupine oder etcd.",
    .title = "Aufgezeichnete Historie",
    .back = "Zurück zum Experiment",
    .back_brief = "Zurück",
    .tip_back = "Die Historie schließen",
    .judging = "Die Historie wird geprüft …",
    .not_read = "Diese Historie lässt sich nicht prüfen",
    .fits = "Gültig",
    .fits_not = "Ungültig",
    .unknown = "Unbekannt",
    .first_value = "Anfangswert {} verwenden",
    .asking = "Mögliche Ergebnisse werden berechnet …",
    .place_in_order = "Position {} in der Linearisierung.",
    .pick = "Klicken Sie auf eine Operation, um ihre möglichen Ergebnisse zu sehen.",
    .next = "Nächste",
    .previous = "Vorige",
    .misfits_one = "1 anomale Operation",
    .misfits_many = "{} anomale Operationen",
    .ordered = "konsistent",
    .misfit = "anomal",
    .open = "Ausgang unbekannt",
    .failed = "gescheitert, ohne Wirkung",
    .left_over = "nicht geprüft",
    .fault = "injizierter Fehler",
    .left_out = "{} frühere und spätere Operationen werden nicht gezeigt.",
};

}  // namespace netsplit::ui
