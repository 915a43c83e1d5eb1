// The texts of the editor's lesson in German.
#pragma once

#include "ui/text/own_lesson_strings.h"

namespace netsplit::ui {

inline constexpr OwnLessonStrings own_lesson_in_german{
    .about =
        "Schreiben Sie eine eigene Lektion: Halten Sie den Lauf an und fügen Sie einen Schritt "
        "ein, der die Stelle erklärt. Links und gespeicherte Dateien enthalten die Lektion.",
    .add_step = "Hier einen Schritt einfügen, bei {}",
    .title_hint = "Was geschieht",
    .text_hint = "Warum, in ein, zwei Sätzen",
    .points_at = "Hebt hervor",
    .points_at_hint = "Knoten: a, b",
    .ask = "Eine Frage stellen",
    .question_hint = "Wer führt als Nächster?",
    .usual_question = "Was zeigt {} dann unter „{}“?",
    .node = "Antwortknoten",
    .field = "Antwortfeld",
    .told_at = "Auflösung bei",
    .says_nothing = "{} hat bei {} kein solches Feld.",
    .right_answer = "Richtig",
    .answer = "Falsch",
    .another_answer = "noch eine Antwort",
    .none_right = "Keine Antwort ist richtig: Der Wert im Lauf ist {}.",
    .take_it = "Als Antwort übernehmen",
    .stop_asking = "Frage entfernen",
    .something_else = "etwas anderes",
    .needs_title = "Der Schritt braucht einen Titel.",
    .too_long = "Erwartet werden höchstens {} Zeichen.",
    .two_answers = "Eine Frage braucht mindestens zwei Antworten.",
    .same_answer = "Diese Antwort steht schon in der Liste.",
    .same_moment = "Dieser Schritt wird nie gezeigt, weil der nächste zur selben Zeit beginnt.",
    .too_far =
        "So weit vorauszusimulieren braucht zu viele Schritte. Wählen Sie einen früheren "
        "Zeitpunkt.",
    .other_run = "Der Lauf wurde geändert, seit diese Lektion geschrieben wurde.",
    .keep = "Die Lektion gilt weiterhin",
};

}  // namespace netsplit::ui
