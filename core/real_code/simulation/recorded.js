// Asks the real programs of a project. Each answer is memoised, and a saved finding contains those
// that its run needs; see core/script/interpreter/project_answers.h.

/** @type {(program: "postgres" | "redis" | "judge", question: object) => any} */
export const ask = (program, question) =>
  JSON.parse(netsplitHost.ask(`${program} ${JSON.stringify(question)}`));

/** @param {string} reason  why the search may miss runs that the real server can have */
export const withhold_proof = (reason) => netsplitHost.remark('no_proof', reason);

/** @type {(records: string[], record?: string) => string[]} Their order is no part of a state. */
export const with_record = (records, record) =>
  record && !records.includes(record) ? [...records, record].sort() : records;
