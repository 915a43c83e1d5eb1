// The module "netsplit/app" for a finding that 0.6.0 or 0.7.0 has saved. Such a file has no verdict, but
// the answers for the reference runs of its release, so this folder keeps that comparison. A finding of
// 0.6.0 has models of its stores instead of recorded answers.
import { endpoint_design, named, project, webhook_design } from '../simulation/test_design.js';
import { app_properties } from './app_properties.js';
import { Redis } from './redis.js';
import { Provider, Users } from './senders.js';
import { SqlDatabase } from './sql_database.js';
import { Postgres, RealRedis } from './stores.js';

export const stub = () => null;
export const hmac = () => '';
export const signedInUser = () => null;

const { postgres, real_redis, database, redis } = project;

/** @type {import('../simulation/test_design.js').Roles} */
const roles = {
  Provider,
  Users,
  stores: ({ isolation }) => ({
    ...(postgres && { db: named(Postgres.with({ initial: postgres }), 'SqlDatabase') }),
    ...(real_redis && { redis: named(RealRedis.with({ initial: real_redis }), 'Redis') }),
    ...(database && { db: SqlDatabase.with({ ...database, ...(isolation && { isolation }) }) }),
    ...(redis && { redis: Redis.with(redis) }),
  }),
  properties: (name, causes, { ignore = [], mayRepeat, failures = [] }) =>
    app_properties(name, causes, { ignore, mayRepeat, failures }, project),
};

/** @param {Record<string, any>} options */
export const webhook = (options) => webhook_design(roles, options);
/** @param {Record<string, any>} options */
export const endpoint = (options) => endpoint_design(roles, options);
