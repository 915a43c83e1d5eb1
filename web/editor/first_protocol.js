// The lesson "Write your first protocol": a counter that is read and then written loses an update. A step is done when the
// run or its check says so, however the reader wrote it. Its text is in first_protocol_texts.js.

export const beginning = `export const title = "My first protocol";

export class Counter {
  value = 0;
  Write(ctx, from, { value }) {
    this.value = value;
  }
  caption() { return \`counts \${this.value}\`; }
}

export class Client {
  static requests = { add: {} };
  add(ctx) {
    ctx.send(ctx.first(Counter), "Write", { value: 1 });
  }
}

export const scenario = {
  nodes: { alice: Client, counter: Counter },
  network: { latency: "400ms" },
  until: "5s",
  faultModel: { pause: true },
  script: [
    { at: "500ms", request: "add", node: "alice" },
  ],
};
`;

const bob_adds = '{ at: "2500ms", request: "add", node: "bob" },';
const read = `Read(ctx, from) {
  ctx.send(from, "Value", { value: this.value });
}`;
const read_then_write = `add(ctx) { ctx.send(ctx.first(Counter), "Read"); }
Value(ctx, from, { value }) {
  ctx.send(from, "Write", { value: value + 1 });
}`;
const property = `export const eventually = {
  countsBoth(world) {
    const { value } = world.first(Counter);
    if (value !== 2) return \`It counts \${value}.\`;
  },
};`;
const add = 'Add(ctx, from) { this.value += 1; }';
const ask_to_add = 'add(ctx) { ctx.send(ctx.first(Counter), "Add"); }';

/** @param {string} lines */
const member = (lines) => lines.replace(/^/gm, '  ');
/** @type {(state: Mirror, value: number) => boolean} */
const counts = (state, value) => state.nodes.some(({ caption }) => caption === `counts ${value}`);
/** @param {{name: string}} property */
const is_own = ({ name }) => name !== 'no_fault';
/** @param {Mirror} state */
const findings = (state) => state.checker.tasks.find(({ kind, running }) => kind === 'verify' && !running)?.findings ?? [];

/**
 * @typedef {object} Step
 * @property {string} [snippet] what is to be written
 * @property {(source: string) => string} [write] writes it into the source as the step before left it
 * @property {[string, string]} [command] what is then done in the window
 * @property {(state: Mirror) => boolean} done
 */

/** @type {Step[]} */
export const steps = [
  { command: ['play', ''], done: (state) => counts(state, 1) },
  {
    snippet: `// nodes\nbob: Client\n// script\n${bob_adds}`,
    write: (source) => source.replace('counter: Counter', '$&, bob: Client').replace('  ],', `    ${bob_adds}\n$&`),
    command: ['end', ''],
    done: (state) => state.nodes.length > 2 && (Module.ccall('page_code', 'string').match(/request:/g) ?? []).length > 1,
  },
  {
    snippet: `// Counter\n${read}\n// Client\n${read_then_write}`,
    write: (source) => source.replace('  Write(', `${member(read)}\n$&`).replace(/ {2}add\(ctx\)[^]*?\n {2}\}/, member(read_then_write)),
    command: ['end', ''],
    done: (state) => counts(state, 2),
  },
  {
    snippet: property,
    write: (source) => `${source}\n${property}\n`,
    command: ['end', ''],
    done: (state) => state.properties.some((one) => is_own(one) && one.standing === 'holds'),
  },
  { command: ['check', 'verify'], done: (state) => findings(state).some((one) => is_own(one) && one.standing === 'violated') },
  {
    snippet: `// Counter\n${add}\n// Client\n${ask_to_add}`,
    write: (source) => source.replace(/ {2}Read\([^]*?(?=\n {2}caption)/, member(add)).replace(member(read_then_write), member(ask_to_add)),
    command: ['check', 'verify'],
    done: (state) => findings(state).some(is_own) && findings(state).every(({ standing }) => standing === 'holds'),
  },
];

/** @param {number} step The source once this step is done. */
export const source_after = (step) => steps.slice(0, step + 1).reduce((source, { write }) => write?.(source) ?? source, beginning);
