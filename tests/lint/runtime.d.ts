// The modules that cli/loader/bundle.mjs provides to cli/loader/runtime. The type check does not install the libraries.
declare module 'netsplit:data' {
  const data: { url: string, stripe: any, models: Record<string, any>, enums: Record<string, string[]> };
  export default data;
}
declare module 'netsplit:route';
declare module 'netsplit:test';
declare module '@noble/hashes/*';
declare module 'buffer/';
declare module 'decimal.js';
declare module 'events/';
declare module 'path-browserify';
declare module 'util/';
declare module 'whatwg-fetch';
