// What the editor finds in the page.

/** By bundle.mjs. */
declare const BUNDLED: { sources: Record<string, string>; api: ApiTypes; style: string };

/** netsplit.d.ts, from api_types.mjs. A type is an index into `types`, and type 0 is unknown. */
interface ApiTypes {
  types: ApiType[];
  /** The types at which inference starts, by their declared names, and the `exports` of netsplit/parts. */
  named: Record<string, number>;
}

interface ApiType {
  members?: ApiMember[];
  /** The string literals that the type allows. */
  values?: string[];
  parameters?: number[];
  result?: number;
}

interface ApiMember {
  name: string;
  /** A method's parameters or a field's type, as shown after the name. */
  detail: string;
  about: string;
  type: number;
}

/** The part of the window's mirror that the editor reads (ui/accessibility.cpp). */
interface Mirror {
  language: string;
  link: string;
  screen: string;
  nodes: { name: string; caption: string }[];
  properties: { name: string; standing: string }[];
  checker: { tasks: { kind: string; running: boolean; stale: boolean; findings: { name: string; standing: string }[] }[] };
  code?: CodeMarks;
  sequence?: { row: number; property: string };
  design?: { playing: boolean; shows: string };
  /** Only on the screen of a challenge. */
  attempt?: { replacements: number; unfinished_code: string };
}

interface CodeMarks {
  shown: boolean;
  /** The run came from a link, and its script is not the library's. */
  is_from_link: boolean;
  run: number;
  ran: string;
  waiting: number[];
  faults: { why: string; event: number; at: string }[];
  warnings: string[];
  output: string;
  listed: string;
  count: number;
  calls: { event: number; at: string; node: string; now: boolean }[];
  /** What the finding or the pass says about single lines. */
  marks?: LineMark[];
  /** The window shows Verify's result beside the code, so the editor omits a run's events and output, and Ctrl+Enter verifies. */
  beside_result?: boolean;
}

interface LineMark {
  /** A line of the source that the window is running, counted from 1. */
  line: number;
  /**
   * `fault`: the finding's faults strike this line. `step`: the line of the selected step. `tried`: Verify exercised this call.
   * `not_run` and `no_success`: the call never ran, or never succeeded.
   */
  kind: 'fault' | 'step' | 'tried' | 'not_run' | 'no_success';
  /** Short and translated: the tooltip and the accessible name. For `not_run` and `no_success`, it also follows the code. */
  text: string;
}

/** A design in the editor. It has no text until it is saved for the first time. */
interface Design {
  /** Release 0.7.0 saved this text for a challenge. My designs does not list it, and the challenge takes it over. */
  is_attempt?: boolean;
  /** The design came from a link, and the user has not made it their own. */
  is_shared?: boolean;
  id: string;
  /** As it was last typed. */
  text?: string;
  /** The last version of the text that the window accepted. */
  running?: string;
}

interface SavedDesign extends Required<Design> {
  at_ms: number;
  /** Only earlier releases saved the page's address. */
  address?: string;
}

interface Visit {
  /** The step of the lesson "Write your first protocol", or -1. */
  lesson?: number;
  /** Whether the editor was open. */
  open?: boolean;
}

/** `netsplit.designs`, from web/designs.js. */
interface DesignStore {
  /** The latest first. */
  all(): SavedDesign[];
  find(id: string): SavedDesign | undefined;
  create(): Design;
  /** Replaces `before`. If another tab has changed that design meanwhile, the text is saved under a new id. */
  save(before: Design, text: string, running: string): Design;
  /** Saves a shared design as the user's own. */
  adopt(shared: Design, text: string, running: string): Design;
  /** The exported title, or "". The source need not parse. */
  title_of(source: string): string;
  /** With an id, the file gets the name under which My designs lists that design. */
  download(source: string, id?: string): void;
  last_visit(): Visit;
  save_visit(changes: Visit): void;
}
