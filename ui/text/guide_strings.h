// The words of the lesson view, a part of the catalogue (ui/text/strings.h).
#pragma once

#include <string_view>

namespace netsplit::ui {

struct GuideStrings {
  std::string_view position, open_lab, lab, source_copied, no_lesson, begin, next, skip,
      next_lesson, all_lessons, show_recap, recap, replay, right, wrong, skipped, takeaway,
      finished, used_in, source, holds, violated, undecided, share_embed, dropped_parts,
      step_number, draw_everything, explanation_hint, lesson_view, skipped_task;
  // The button that carries out a task.
  std::string_view task_cut, task_heal, task_heal_all, task_partition, task_isolate, task_pause,
      task_resume, task_crash, task_restart, task_drop, task_duplicate, task_deliver, task_delay,
      task_request, any_message;
};

inline constexpr GuideStrings guide_in_english{
    .position = "Lesson {} of {}",
    .open_lab = "Open in the lab",
    .lab = "Lab",
    .source_copied = "The address was copied.",
    .no_lesson = "This experiment has no lesson.",
    .begin = "Start",
    .next = "Next",
    .skip = "Skip",
    .next_lesson = "Next lesson",
    .all_lessons = "All lessons",
    .show_recap = "Course recap",
    .recap = "The course on one page",
    .replay = "Play this step again",
    .right = "Correct",
    .wrong = "Not quite",
    .skipped = "Answer: {}",
    .takeaway = "Takeaway",
    .finished = "End of the lesson",
    .used_in = "In real systems",
    .source = "Read more",
    .holds = "Property holds",
    .violated = "Property violated",
    .undecided = "Undecided",
    .share_embed = "Embed the lesson with its questions",
    .dropped_parts =
        "The share link's changes do not fit these parts of the experiment, so they were "
        "left out: {}.",
    .step_number = "Step {}",
    .draw_everything = "Show all details in the lesson view",
    .explanation_hint = "Why \"{}\" is right or wrong",
    .lesson_view = "Lesson view",
    .skipped_task = "This step assumes a task that you skipped: {}.",
    .task_cut = "Cut the link between {} and {}",
    .task_heal = "Heal the link between {} and {}",
    .task_heal_all = "Heal the network",
    .task_partition = "Isolate {} from the rest",
    .task_isolate = "Isolate {}",
    .task_pause = "Pause {}",
    .task_resume = "Resume {}",
    .task_crash = "Crash {}",
    .task_restart = "Restart {}",
    .task_drop = "Drop {}",
    .task_duplicate = "Duplicate {}",
    .task_deliver = "Deliver {}",
    .task_delay = "Delay {}",
    .task_request = "{}: {}",
    .any_message = "the message",
};

inline constexpr GuideStrings guide_in_german{
    .position = "Lektion {} von {}",
    .open_lab = "Im Labor öffnen",
    .lab = "Labor",
    .source_copied = "Die Adresse wurde kopiert.",
    .no_lesson = "Dieses Experiment hat keine Lektion.",
    .begin = "Beginnen",
    .next = "Weiter",
    .skip = "Überspringen",
    .next_lesson = "Nächste Lektion",
    .all_lessons = "Alle Lektionen",
    .show_recap = "Rückblick",
    .recap = "Der Kurs auf einer Seite",
    .replay = "Diesen Schritt noch einmal abspielen",
    .right = "Richtig",
    .wrong = "Nicht ganz",
    .skipped = "Antwort: {}",
    .takeaway = "Fazit",
    .finished = "Ende der Lektion",
    .used_in = "In der Praxis",
    .source = "Zum Weiterlesen",
    .holds = "Eigenschaft gilt",
    .violated = "Eigenschaft verletzt",
    .undecided = "Unentschieden",
    .share_embed = "Die Lektion mit ihren Fragen einbetten",
    .dropped_parts =
        "Die Änderungen des Links passen nicht zu diesen Teilen des Experiments; sie "
        "wurden weggelassen: {}.",
    .step_number = "Schritt {}",
    .draw_everything = "Alle Details in der Lektion zeigen",
    .explanation_hint = "Warum „{}“ richtig oder falsch ist",
    .lesson_view = "Zur Lektion",
    .skipped_task = "Dieser Schritt setzt eine übersprungene Aufgabe voraus: {}.",
    .task_cut = "Verbindung zwischen {} und {} trennen",
    .task_heal = "Verbindung zwischen {} und {} wiederherstellen",
    .task_heal_all = "Netz wiederherstellen",
    .task_partition = "{} vom Rest isolieren",
    .task_isolate = "{} isolieren",
    .task_pause = "{} anhalten",
    .task_resume = "{} fortsetzen",
    .task_crash = "{} abstürzen lassen",
    .task_restart = "{} neu starten",
    .task_drop = "{} verwerfen",
    .task_duplicate = "{} duplizieren",
    .task_deliver = "{} zustellen",
    .task_delay = "{} verzögern",
    .task_request = "{}: {}",
    .any_message = "Nachricht",
};

}  // namespace netsplit::ui
