// The page's texts in each language, for the catalogues.
#pragma once

#include "ui/text/page_strings.h"

namespace netsplit::ui {

inline constexpr PageStrings page_in_german{
    .tagline = "Ein Labor für verteilte Systeme",
    .loading = "Wird geladen",
    .loaded_of = "{} von {} kB",
    .loaded = "{} kB",
    .try_again = "Noch einmal versuchen",
    .from_file =
        "Netsplit kann nicht aus einer lokalen Datei starten. Diese Seite muss von einem "
        "Webserver kommen.",
    .from_file_remedy = "Führen Sie dazu ./dev run im Projektordner aus.",
    .no_wasm = "Netsplit braucht WebAssembly, das dieser Browser nicht unterstützt.",
    .no_wasm_remedy =
        "Verwenden Sie einen aktuellen Firefox, Chrome, Edge oder Safari. Manche Sicherheitsmodi "
        "schalten WebAssembly ab.",
    .no_webgl = "Netsplit braucht WebGL2, das dieser Browser nicht unterstützt.",
    .no_webgl_remedy =
        "Verwenden Sie einen aktuellen Firefox, Chrome, Edge oder Safari mit eingeschalteter "
        "Grafikbeschleunigung.",
    .not_loaded = "Das Programm konnte nicht geladen werden: {}.",
    .not_loaded_remedy = "Das Problem ist vermutlich vorübergehend.",
    .connection_lost = "Die Verbindung ist abgebrochen",
    .server_answered = "Der Server antwortete mit {}",
    .part_missing = "Eine Datei fehlt auf dem Server",
    .stopped = "Netsplit wurde wegen eines internen Fehlers beendet.",
    .stopped_remedy = "Ein neuer Versuch öffnet den Lauf aus der Adresszeile.",
    .stopped_fault = "Fehler: {}.",
    .open_other = "Stattdessen das erste Experiment öffnen",
    .froze = "Netsplit hat nicht mehr reagiert, bevor diese Seite neu geladen wurde.",

    .title = "{} – Netsplit",
    .picture =
        "Netsplit. Tab geht durch die Bedienelemente, die Eingabetaste betätigt eines. "
        "F6 öffnet die Textansicht.",
    .drop_here = "Ein Szenario oder eine aufgezeichnete Historie hier ablegen, um sie zu öffnen",
    .too_large =
        "„{}“ ist zu groß für den Browser: Die Datei hat {} kB, das Limit ist {} kB. Der Befehl "
        "„netsplit“ kann größere Dateien öffnen.",
    .pasted = "eingefügter Text",
    .graphics_lost =
        "Der Grafikkontext ging verloren. Das Bild kommt wieder, sobald der Browser ihn "
        "wiederherstellt.",
    .no_copy = "Der Browser blockiert die Zwischenablage. Kopieren Sie den Link von hier:",
    .link = "Link",
    .close = "Schließen",
    .no_worker = "Dieser Browser kann Netsplit nicht in einem Web Worker ausführen.",
    .no_memory = "Die Prüfung brauchte mehr Speicher, als der Browser erlaubt.",
    .work_fault = "Die Prüfung wurde wegen eines Fehlers beendet: {}.",

    .as_text = "Textansicht",
    .controls = "Bedienung",
    .play = "Abspielen",
    .pause = "Anhalten",
    .step_back = "Schritt zurück",
    .step = "Schritt",
    .to_start = "An den Anfang",
    .to_end = "Ans Ende",
    .heal_all = "Alle Verbindungen heilen",
    .copy_run = "Link zu diesem Lauf kopieren",
    .back_to_picture = "Zurück zum Bild",
    .how_it_runs = "Einstellungen des Laufs",
    .speed = "Tempo",
    .seed = "Seed",
    .branch = "Zweig",
    .must_hold = "Eigenschaften",
    .every_run = "Verifizieren und weitere Prüfungen",
    .checks = "Prüfungen",
    .check = "Prüfung",
    .explore = "Alle Abläufe prüfen",
    .verify = "Verifizieren",
    .sweep = "Viele Seeds durchgehen",
    .fuzz = "Bug finden",
    .shrink = "Diesen Lauf kürzen",
    .judge = "Linearisierbarkeit prüfen",
    .start = "Beginnen",
    .cancel = "Abbrechen",
    .back_to_run = "Zurück zum vorigen Lauf",
    .nodes = "Knoten",
    .links = "Verbindungen",
    .parameters = "Parameter",
    .last_events = "Letzte Ereignisse",
    .experiments = "Experimente",
    .experiment = "Experiment",
    .open = "Öffnen",
    .open_a_file = "Datei öffnen",
    .drawn = "Legende",
    .lesson = "Lektion",
    .show_me = "Vormachen",
    .operations = "Operationen der Clients",
    .data = "Daten",
    .previous_step = "Voriger Schritt",
    .next_step = "Nächster Schritt",
    .articles = "Die Lektionen als Artikel lesen (auf Englisch)",

    .playing_at = "Läuft, {}, Ereignis {} von {}, Seed {}",
    .stands_at = "Bei {}, Ereignis {} von {}, Seed {}",
    .undecided = "Unentschieden",
    .holds = "Gilt",
    .violated = "Verletzt",
    .guess_first = "Erst vorhersagen",
    .always = "Safety",
    .finally = "Liveness",
    .sometimes = "Erreichbarkeit",
    .budget = "Budget",
    .why = "Warum: {}",
    .breaks_later = "Die Eigenschaft wird später in diesem Lauf verletzt.",
    .up = "läuft",
    .paused = "angehalten",
    .down = "abgestürzt",
    .absent = "nicht beigetreten",
    .pause_node = "{} anhalten",
    .resume_node = "{} weiterlaufen lassen",
    .crash_node = "{} abstürzen lassen",
    .restart_node = "{} neu starten",
    .between = "Zwischen {} und {}: {}",
    .link_open = "verbunden",
    .link_cut = "durchtrennt",
    .link_one_way = "in einer Richtung durchtrennt",
    .cut = "Durchtrennen",
    .heal = "Heilen",
    .cut_between = "Verbindung zwischen {} und {} durchtrennen",
    .heal_between = "Verbindung zwischen {} und {} heilen",
    .branch_from = "{}, ab {}",
    .times_real = "{}-fache Echtzeit",
    .working = "Läuft: {}, {}",
    .done_explore = "{} Zustände, Tiefe {}",
    .done_sweep = "{} von {} Seeds, {} mit Fehler",
    .done_fuzz = "{} Läufe versucht",
    .done_shrink = "{} Läufe versucht",
    .done_judge = "{} Schritte gelaufen",
    .cancelled = "Abgebrochen",
    .open_found = "{} öffnen",
    .show_moment = "Zum Ereignis",
    .copy_found = "Link zu {} kopieren",
    .lesson_step = "Schritt {} von {}",
    .your_turn = "Sie sind dran: {}",
    .task_done = "Erledigt: {}",
    .guessed_right = "Richtig: {}",
    .guessed_wrong = "Ihre Antwort: {}. Die richtige Antwort: {}",
    .outcome_ok = "OK",
    .outcome_failed = "gescheitert",
    .outcome_unknown = "unbekannt",
    .outcome_pending = "offen",
    .code_editor = "Der Quelltext des Protokolls",
    .code_carried = "Dieser Lauf enthält Code seines Verfassers, der in einer Sandbox läuft.",
    .code_show = "Quelltext zeigen",
    .code_not_loaded = "Der JavaScript-Interpreter ließ sich nicht laden: {}.",
    .code_begin = "Beginnen mit …",
    .code_checkout = "Entwurf: Bestellung",
    .code_early_job = "Entwurf: ein Job läuft vor dem Commit",
    .code_mailing = "Entwurf: ein langer Versandauftrag",
    .code_offsets = "Entwurf: nebenläufige Datensätze, ein Offset",
    .code_recharge = "Entwurf: automatisches Aufladen",
    .code_stock = "Entwurf: der letzte Artikel im Lager",
    .code_webhooks = "Entwurf: Webhooks eines Abonnements",
    .code_reference = "Referenz",
    .code_new = "Neues Protokoll",
    .code_lesson = "Ihr erstes Protokoll schreiben",
    .code_gossip = "Gossip",
    .code_lease_lock = "Lease-Sperre",
    .code_raft = "Raft",
    .code_two_phase_commit = "Zwei-Phasen-Commit",
    .code_kept = "Ihr Entwurf",
    .code_download = "Speichern",
    .code_hint = "Der Lauf folgt dem Code. Ein Klick zeigt Aufrufe.",
    .code_keys = "Strg+Enter spielt ab, Strg+I verifiziert. Escape, dann Tab, verlässt den Editor.",
    .code_search =
        "Suchen|Ersetzen|weiter|zurück|alle|groß und klein|Muster|ganzes Wort|ersetzen|alle "
        "ersetzen",
    .code_place = "Zeile {}, Spalte {}:",
    .code_last_good = "Der Lauf nutzt noch die letzte funktionierende Fassung.",
    .code_own_scenario = "Dieser Lauf passt nicht mehr zum Code. Szenario aus dem Code verwenden.",
    .code_no_result = "Das Ergebnis ist erst aussagekräftig, wenn dieser Fehler behoben ist.",
    .code_thrown = "Zum Ereignis bei {}",
    .code_no_event = "{} lief noch nicht.",
    .code_one_event = "{} lief einmal:",
    .code_events = "{} lief {}-mal:",
    .first_1 =
        "Zwei Knoten, eine Nachricht\n"
        "Jede Klasse ist eine Rolle. Eine großgeschriebene Methode behandelt die Nachricht dieses "
        "Namens. Spielen Sie ab: alice soll eins addieren.\n"
        "Ihre Nachricht kam an, und der Handler Write lief, wie im Quelltext markiert. Der Zähler "
        "steht auf 1.",
    .first_2 =
        "Ein zweiter Client\n"
        "Ergänzen Sie im Szenario am Ende bob bei „nodes“ und seine Anfrage bei „script“. Das "
        "Bild folgt beim Tippen.\n"
        "Bob ist da, aber der Zähler endet wieder bei 1: Jeder Client schreibt 1, unabhängig vom "
        "aktuellen Wert.",
    .first_3 =
        "Erst lesen, dann schreiben\n"
        "Ein Client soll den Wert lesen und um eins erhöht zurückschreiben. Geben Sie dem Zähler "
        "den Handler Read, ersetzen Sie add und spielen Sie bis zum Ende.\n"
        "Der Zähler steht auf 2. Das Protokoll scheint zu funktionieren.",
    .first_4 =
        "Eine Eigenschaft hinzufügen\n"
        "Eine Eigenschaft sieht alle Knoten und gibt eine Meldung zurück, wenn sie verletzt ist. "
        "Fügen Sie diese Liveness-Eigenschaft am Ende an.\n"
        "Die Eigenschaft gilt in diesem Lauf, aber hier beginnt bob erst, als alice fertig ist.",
    .first_5 =
        "Das Protokoll verifizieren\n"
        "Das Fehlermodell erlaubt jedem Knoten Pausen. Gilt die Eigenschaft trotzdem in jedem "
        "Lauf? Raten Sie, dann drücken Sie Verifizieren.\n"
        "Nein. Beide Clients lesen 0 und schreiben 1, sodass eine Änderung verloren geht. Öffnen "
        "Sie das Gegenbeispiel und gehen Sie es durch.",
    .first_6 =
        "Das Lost Update beheben\n"
        "Ein Handler läuft atomar. Lassen Sie den Zähler selbst addieren, und verifizieren Sie "
        "erneut.\n"
        "Die Eigenschaft gilt in jedem Lauf mit Pausen. Ergänzen Sie das Fehlermodell um "
        "„duplicate: true“, um den nächsten Fehler zu finden. Teilen erzeugt einen Link mit Ihrem "
        "Quelltext.",
    .first_next = "Weiter",
    .first_skip = "Überspringen",
    .first_end = "Lektion beenden",
};

}  // namespace netsplit::ui
