// What core/real_code/process gets from its bundle and from runner.mjs.
declare module 'netsplit:data' {
  const data: {
    targets: any[], stripe: any, catalog: import('../../core/real_code/servers/catalog.mjs').Catalog,
    file_offsets: Record<string, number>, own_lines: Record<number, string>, package_lines: [number, string][],
    clock_offset_ms: number, postgres_version: string, postgres_settings: Record<string, string>,
    uses_deno: boolean, uses_redis: boolean, publishes: boolean, trial?: any, member_names: string[],
    watched?: Record<string, boolean>, has_writing_interval: boolean, next_version?: number,
  };
  export default data;
}
declare module 'netsplit:routes';
declare module 'netsplit:test';
declare const netsplitRunner: {
  require: (name: string) => any, process: NodeJS.Process, data: unknown, ask: (question: unknown) => any,
  context: import('node:async_hooks').AsyncLocalStorage<any>,
};
declare const netsplitShared: Map<string, any>;
declare const WebAssembly: any;
