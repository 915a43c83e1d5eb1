// A second oracle for the mutants. It edits the source instead of using the variations of `verify`:
// each call begins after a random sleep, and every client makes its calls twice over.
const shim = (factor) => `
const Client = {
  with: ({ call, calls = 1, ...options }) => PlainClient.with({
    at: "100ms", every: "1ms", ...options, calls: ${factor} * calls,
    async call(parts, n, ctx) {
      await ctx.sleep(["1ms", "3s"]);
      return call(parts, n, ctx);
    },
  }),
};`;

// The first workload that the correct design passes is the oracle for its mutants. Some designs have
// data for only one call.
export const oracle_workloads = [2, 1];

/** @type {(source: string, factor: number) => string} */
export const with_random_clients = (source, factor) => source.replace(/^import \{[^}]*\} from "netsplit\/parts";/m,
  (line) => line.replace(/\bClient\b/, 'Client as PlainClient') + shim(factor));
