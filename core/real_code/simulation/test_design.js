// Puts the nodes of a test together. released/index.js uses this file too, with roles of its own.
import { design } from 'netsplit/parts';
import { App } from './process_node.js';
import { event_distance_us } from './provider.js';
import { Service } from './service.js';

/**
 * @typedef {object} Roles
 * @property {any} Provider
 * @property {any} Users
 * @property {(options: Record<string, any>) => Record<string, any>} stores  the nodes "db" and "redis"
 * @property {(name: string, causes: string[], options: Record<string, any>) => object} properties
 */

export const project = JSON.parse(netsplitHost.project);

/** @type {(role: any, name: string) => any} */
export const named = (role, name) => Object.defineProperty(role, 'name', { value: name });

/**
 * @param {Roles} roles
 * @param {Record<string, any>} options  of the test file
 * @param {{ name: string, role: any, causes: string[], distance_us: number }} sender  the distance is
 *   that between two requests
 */
const design_of = (roles, options, { name, role, causes, distance_us }) => {
  const { process, failures = [], irregularities, faultModel, longestFault } = options;
  const { targets, stripe } = project;
  const app = named(
    class extends App {
      static isLongLived = process === 'long-lived';
    },
    'App',
  );
  const stated = {
    ...role.options,
    targets,
    variations: project.variations ?? [],
    ignore: project.ignore ?? options.ignore ?? [],
    failures,
    irregularities,
    serverErrors: Boolean(project.has_http_calls && (!faultModel || faultModel.loss)),
    process,
  };
  // `verify` also tries a shared process, unless the test states the option.
  if (process === undefined) delete stated.process;
  const sender = role.with(stated);
  Object.defineProperty(sender, 'builtInProperties', {
    value: roles.properties(name, causes, options),
  });
  const provider = roles.Provider.with({ ...roles.Provider.options, summaries: stripe });
  return design(
    {
      [name]: sender,
      app,
      ...roles.stores(options),
      ...(stripe && name !== 'stripe' && { stripe: named(provider, 'Stripe') }),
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

/** @type {(roles: Roles, options: Record<string, any>) => object} */
export const webhook_design = (roles, options) => {
  const { is_from_stripe, stripe } = project;
  return design_of(
    roles,
    { irregularities: 1, ...options },
    {
      name: is_from_stripe ? 'stripe' : 'provider',
      role: is_from_stripe
        ? named(roles.Provider.with({ summaries: stripe }), 'Stripe')
        : roles.Provider,
      causes: [
        'handlesDuplicates',
        'handlesReordering',
        'handlesConcurrency',
        'reportsFailures',
        'recoversOnRetry',
      ],
      distance_us: event_distance_us,
    },
  );
};

/** @type {(roles: Roles, options: Record<string, any>) => object} */
export const endpoint_design = (roles, options) => {
  const repeats = project.targets.some((/** @type {any} */ target) => target.repeats);
  const causes = [
    ...(repeats ? ['handlesDuplicates'] : []),
    'handlesConcurrency',
    'reportsFailures',
    ...(repeats ? ['recoversOnRetry'] : []),
    'failsCleanly',
  ];
  const irregularities = repeats ? (options.irregularities ?? 1) : 0;
  return design_of(
    roles,
    { ...options, irregularities },
    { name: 'users', role: roles.Users, causes, distance_us: 0 },
  );
};
