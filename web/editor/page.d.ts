// What the editor finds in the page.

/** By bundle.mjs. */
declare const BUNDLED: { sources: Record<string, string>; declarations: string; style: string };

/** The part of the window's mirror that the editor reads (ui/accessibility.cpp). */
interface Mirror {
  language: string;
  nodes: { name: string; caption: string }[];
  properties: { name: string; standing: string }[];
  checker: { tasks: { kind: string; running: boolean; stale: boolean; findings: { name: string; standing: string }[] }[] };
  code?: CodeMarks;
  sequence?: { row: number };
  challenge?: { resets: number };
}

interface CodeMarks {
  shown: boolean;
  run: number;
  ran: string;
  waiting: number[];
  faults: { why: string; event: number; at: string }[];
  warnings: string[];
  output: string;
  listed: string;
  count: number;
  calls: { event: number; at: string; node: string; now: boolean }[];
}
