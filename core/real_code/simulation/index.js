// The module "netsplit/app"; docs/real-code.md is its reference. The loader has already checked the
// options, and has put all that concerns the project's code into the bundle (core/real_code).
import { Postgres } from './postgres.js';
import { app_properties } from './properties.js';
import { Provider } from './provider.js';
import { RealRedis } from './real_redis.js';
import { endpoint_design, named, project, webhook_design } from './test_design.js';
import { Users } from './users.js';

// Only the project's process calls these.
export const stub = () => null;
export const hmac = () => '';
export const signedInUser = () => null;

/** @type {import('./test_design.js').Roles} */
const roles = {
  Provider,
  Users,
  stores: () => ({
    ...(project.postgres && {
      db: named(Postgres.with({ initial: project.postgres }), 'SqlDatabase'),
    }),
    ...(project.redis && { redis: named(RealRedis.with({ initial: project.redis }), 'Redis') }),
  }),
  properties: (name, causes) => app_properties(name, causes, project),
};

/** @param {Record<string, any>} options */
export const webhook = (options) => webhook_design(roles, options);
/** @param {Record<string, any>} options */
export const endpoint = (options) => endpoint_design(roles, options);
