// What the window says of a protocol's code, a part of the one catalogue (ui/text/strings.h).
#pragma once

#include <string_view>

namespace netsplit::ui {

struct CodeStrings {
  std::string_view heading, carried, show, save, about_lesson, no_twin, unknown, in_the_page,
      loading, replaced;
};

inline constexpr CodeStrings code_in_english{
    .heading = "Code",
    .carried =
        "This run includes its author's code. The code runs in a sandbox, with no access to the "
        "network, your files or this page.",
    .show = "Show the code",
    .save = "Save the code",
    .about_lesson =
        "Ten minutes of JavaScript: build a counter, find its bug with the model checker, and fix "
        "it.",
    .no_twin =
        "This protocol exists only in C++. The lease lock, two-phase commit, Raft and gossip have "
        "JavaScript versions.",
    .unknown = "There is no code \"{}\"; expected new, checkout, lesson or close.",
    .in_the_page =
        "The code editor and its lesson are only in the web version. Run netsplit new mine.js to "
        "create a protocol for your own editor.",
    .loading = "This run includes code. Loading the JavaScript interpreter.",
    .replaced = "The scenario in the code has replaced this run. Undo brings it back.",
};

inline constexpr CodeStrings code_in_german{
    .heading = "Quelltext",
    .carried =
        "Dieser Lauf enthält Code seines Verfassers. Der Code läuft in einer Sandbox, ohne "
        "Zugriff auf das Netz, Ihre Dateien oder diese Seite.",
    .show = "Quelltext zeigen",
    .save = "Quelltext speichern",
    .about_lesson =
        "Zehn Minuten JavaScript: einen Zähler bauen, seinen Fehler mit dem Model Checker finden "
        "und beheben.",
    .no_twin =
        "Dieses Protokoll gibt es nur in C++. Lease-Sperre, Zwei-Phasen-Commit, Raft und Gossip "
        "gibt es auch in JavaScript.",
    .unknown = "Es gibt keinen Quelltext „{}“; erwartet ist new, checkout, lesson oder close.",
    .in_the_page =
        "Den Editor und seine Lektion gibt es nur in der Webversion. netsplit new mine.js legt "
        "ein Protokoll für Ihren eigenen Editor an.",
    .loading = "Dieser Lauf enthält Code. Der JavaScript-Interpreter wird geladen.",
    .replaced = "Das Szenario im Quelltext hat diesen Lauf ersetzt. Rückgängig holt ihn zurück.",
};

}  // namespace netsplit::ui
