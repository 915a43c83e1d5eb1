// The modules that core/real_code/bundle.mjs provides to core/real_code/process. The type check does not install the libraries.
declare module 'netsplit:data' {
  const data: {
    targets: any[], stripe: any, models: Record<string, any>, enums: Record<string, string[]>,
    has_database: boolean, reads_ttl: boolean, uses_deno: boolean, uses_redis: boolean, uses_supabase: boolean,
  };
  export default data;
}
declare module 'netsplit:routes';
declare module 'netsplit:test';
declare module '@noble/hashes/*';
declare module 'buffer/';
declare module 'decimal.js';
declare module 'events/';
declare module 'readable-stream';
declare module 'whatwg-fetch';
