// The module "netsplit/app"; docs/real-code.md is its reference. The loader has already checked the
// options, and has put all that concerns the project's code into the bundle (core/real_code).
import { design } from 'netsplit/parts';
import { app_properties } from '../comparison/app_properties.js';
import { Postgres } from './postgres.js';
import { App } from './process_node.js';
import { Provider, event_distance_us } from './provider.js';
import { RealRedis } from './real_redis.js';
import { Redis } from '../released/redis.js';
import { Service } from './service.js';
import { SqlDatabase } from '../released/sql_database.js';
import { Users } from './users.js';

const project = JSON.parse(netsplitHost.project);

// Only the project's process calls these.
export const stub = () => null;
export const hmac = () => '';
export const signedInUser = () => null;

/** @type {(role: any, name: string) => any} */
const named = (role, name) => Object.defineProperty(role, 'name', { value: name });

/**
 * @param {Record<string, any>} options  of the test file
 * @param {string} name  of the sender's node
 * @param {any} role  the sender
 * @param {string[]} causes
 * @param {number} distance_us  between two requests
 */
const test_of = (options, name, role, causes, distance_us) => {
  const {
    process,
    ignore = [],
    mayRepeat,
    failures = [],
    irregularities,
    isolation,
    faultModel,
    longestFault,
  } = options;
  const { targets, stripe, postgres, real_redis, database, redis } = project;
  const app = named(
    class extends App {
      static isLongLived = process === 'long-lived';
    },
    'App',
  );
  Object.defineProperty(app, 'projectCalls', { value: project.calls });
  // `verify` also tries a shared process, unless the test states the option.
  const stated = {
    ...role.options,
    targets,
    ignore,
    failures,
    irregularities,
    process,
    serverErrors: Boolean(project.has_http_calls && (!faultModel || faultModel.loss)),
  };
  if (process === undefined) delete stated.process;
  const sender = role.with(stated);
  Object.defineProperty(sender, 'builtInProperties', {
    value: app_properties(name, causes, { ignore, mayRepeat, failures }, project),
  });
  return design(
    {
      [name]: sender,
      app,
      ...(postgres && { db: named(Postgres.with({ initial: postgres }), 'SqlDatabase') }),
      ...(real_redis && { redis: named(RealRedis.with({ initial: real_redis }), 'Redis') }),
      // A finding that 0.6.0 has saved has these two instead.
      ...(database && { db: SqlDatabase.with({ ...database, ...(isolation && { isolation }) }) }),
      ...(redis && { redis: Redis.with(redis) }),
      ...(stripe &&
        name !== 'stripe' && {
          stripe: named(Provider.with({ ...Provider.options, summaries: stripe }), 'Stripe'),
        }),
      ...(project.has_services && { services: Service.with(Service.options) }),
    },
    {
      script: targets.map((/** @type {unknown} */ target, /** @type {number} */ i) => ({
        at: `${100_000 + i * distance_us}us`,
        request: 'submit',
        node: name,
        arguments: { value: i + 1 },
      })),
      until: `${targets.length * distance_us + 4 * event_distance_us}us`,
      longestFault: longestFault ?? '1min',
      ...(faultModel && { faultModel }),
    },
  );
};

/** @param {Record<string, any>} options */
export const webhook = (options) =>
  test_of(
    { irregularities: 1, ...options },
    project.is_from_stripe ? 'stripe' : 'provider',
    project.is_from_stripe
      ? named(Provider.with({ summaries: project.stripe }), 'Stripe')
      : Provider,
    [
      'handlesDuplicates',
      'handlesReordering',
      'handlesConcurrency',
      'reportsFailures',
      'recoversOnRetry',
    ],
    event_distance_us,
  );

/** @param {Record<string, any>} options */
export const endpoint = (options) => {
  const repeats = project.targets.some((/** @type {any} */ target) => target.repeats);
  const causes = [
    ...(repeats ? ['handlesDuplicates'] : []),
    'handlesConcurrency',
    'reportsFailures',
    ...(repeats ? ['recoversOnRetry'] : []),
    'failsCleanly',
  ];
  return test_of(
    { irregularities: 1, ...options, ...(!repeats && { irregularities: 0 }) },
    'users',
    Users,
    causes,
    0,
  );
};
