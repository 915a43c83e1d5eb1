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
        "This run carries its author's code, which can compute and nothing else: it reaches no "
        "network, no file and no page.",
    .show = "Show the code",
    .save = "Save the code",
    .about_lesson =
        "Ten minutes of JavaScript: build a counter, let the checker break it, and mend it.",
    .no_twin =
        "This protocol is there in C++ alone. The lease lock, two-phase commit, Raft and gossip "
        "open as code.",
    .unknown = "There is no code \"{}\"; expected new, lesson or close.",
    .in_the_page =
        "The editor and its lesson are in the page. Here, netsplit new mine.js writes a protocol "
        "for any editor.",
    .loading = "This run carries code: its interpreter is on its way.",
    .replaced = "The scenario in the code has replaced this run. Undo brings it back.",
};

inline constexpr CodeStrings code_in_german{
    .heading = "Quelltext",
    .carried =
        "Dieser Lauf bringt Code seines Verfassers mit. Der kann rechnen und sonst nichts: Er "
        "erreicht kein Netz, keine Datei und keine Seite.",
    .show = "Quelltext zeigen",
    .save = "Quelltext speichern",
    .about_lesson =
        "Zehn Minuten JavaScript: einen Zähler bauen, von der Prüfung widerlegen lassen und "
        "reparieren.",
    .no_twin =
        "Dieses Protokoll gibt es nur in C++. Lease-Sperre, Zwei-Phasen-Commit, Raft und Gossip "
        "lassen sich als Quelltext öffnen.",
    .unknown = "Es gibt keinen Quelltext „{}“; erwartet ist new, lesson oder close.",
    .in_the_page =
        "Den Editor und seine Lektion hat die Webseite. Hier schreibt netsplit new mine.js ein "
        "Protokoll für jeden Editor.",
    .loading = "Dieser Lauf bringt Code mit: Sein Interpreter wird geladen.",
    .replaced = "Das Szenario im Quelltext hat diesen Lauf ersetzt. Rückgängig holt ihn zurück.",
};

}  // namespace netsplit::ui
