// "netsplit/app" as the process sees it, and the modules that the test file replaces. Each call of a
// replacement that returns a promise is an effect in the simulator, and can fail like any other call.

import { node_crypto } from './crypto.js';
import { database_advice, database_of } from './databases.js';
import {
  call_notes,
  call_part,
  current_site,
  host,
  refuse,
  scoped_key,
  shown,
  with_others_unsupported,
} from './host.js';
import { origin_of } from './inputs.js';
import { masked } from './secrets.js';

/** @type {{ options: Record<string, any>, trial?: Record<string, Function> }} See trial.js. */
export const test = { options: {} };

/** @param {Record<string, any>} options */
export function webhook(options) {
  test.options = options;
  return {};
}

export const endpoint = webhook;

export const signedInUser = () => host.request?.user ?? null;

/** @type {(hash: string, secret: unknown, text: string, encoding?: string) => string} */
export const hmac = (hash, secret, text, encoding = 'hex') =>
  node_crypto.createHmac(hash, secret).update(text).digest(encoding);

/** @type {WeakMap<object, unknown>} */
const stub_results = new WeakMap();

/** @param {unknown} [result]  of each awaited call */
export function stub(result = {}) {
  const marker = () => {};
  stub_results.set(marker, result);
  return marker;
}

/** @param {unknown[]} given */
function recorded(given) {
  try {
    return JSON.stringify(given, (key, value) =>
      typeof value === 'bigint' ? String(value) : value,
    ).slice(1, -1);
  } catch {
    return shown(given).slice(1, -1); // the arguments have a cycle
  }
}

/**
 * Returns the result. A client whose result has the field `error` reports a failure there, as Resend's does.
 * @param {string} action
 * @param {any[]} earlier  the arguments of the chain's earlier calls, as in publish(message).promise()
 * @param {any[]} last
 * @param {import('./host.js').Site} [site]
 * @param {any} [result]
 */
export async function perform(action, earlier, last, site, result) {
  const given = [...earlier, ...last];
  const database = database_of(action);
  if (database)
    refuse(
      `${database} (${action}), and a replacement would leave its data untested`,
      database_advice,
      site,
    );
  const service = action.split('.')[0];
  const idempotencyKey = scoped_key(
    service,
    given.map((one) => one?.idempotencyKey).findLast((one) => typeof one === 'string'),
  );
  // A first argument that is a string or a number usually says which object the call changes.
  const _notes = call_notes(
    service,
    /^(string|number)$/.test(typeof last[0]) ? `${service} ${last[0]}` : undefined,
    action,
    last[0],
  );
  const { failure } = await call_part(
    {
      to: 'services',
      message: 'Perform',
      fields: { action, id: masked(recorded(given)), idempotencyKey, _notes },
      origin: origin_of(),
    },
    { offset: 0, place: '', ...site, callee: site?.callee || action },
    shown(given).slice(1, -1),
  );
  if (!failure) return result;
  const error = new Error(`${action} failed: ${failure}`);
  if (result?.error !== null) throw error;
  return { ...result, data: null, error };
}

const promise_methods = ['then', 'catch', 'finally'];

/** @type {(earlier: unknown[], given: unknown[]) => unknown[]} Top-level code only creates clients. */
const with_arguments = (earlier, given) => (host.is_loading ? earlier : [...earlier, ...given]);

/**
 * A stub has every member. The result of a call is another stub, as in createClient().send(). The call
 * is an effect unless top-level code makes it, or the code uses its result at once.
 * @type {(name: string, result: unknown, earlier?: unknown[]) => any}
 */
const stubbed = (name, result, earlier = []) =>
  new Proxy(function () {}, {
    get(target, key) {
      // As an argument, as in send(new Command(input)), a stub stands for how it was made.
      if (key === 'toJSON') return () => ({ [name]: earlier });
      if (typeof key === 'symbol' || ['prototype', 'then', '__esModule'].includes(key))
        return Reflect.get(target, key);
      return stubbed(`${name}.${key}`, result, earlier);
    },
    // esbuild looks for named imports in the prototype.
    getPrototypeOf: () => new Proxy({}, { get: (target, key) => stubbed(name, result)[key] }),
    construct: (target, given) => stubbed(name, result, with_arguments(earlier, given)),
    apply(target, self, given) {
      const site = current_site();
      const next = stubbed(name, result, with_arguments(earlier, given));
      let is_factory = host.is_loading;
      const done = Promise.resolve().then(() =>
        is_factory ? next : perform(name, earlier, given, site, result),
      );
      return new Proxy(done, {
        get(promise, key) {
          if (typeof key === 'symbol' || key === 'constructor') return Reflect.get(promise, key);
          if (promise_methods.includes(key)) return Reflect.get(promise, key).bind(promise);
          is_factory = true;
          return next[key];
        },
      });
    },
  });

/** @param {any} value  Such a value, as a Response or a Map is, has no methods of the test file. */
function is_data(value) {
  if (typeof value !== 'object' || value === null) return typeof value !== 'function';
  const type = value.constructor;
  return type !== Object && type === /** @type {any} */ (globalThis)[type?.name];
}

/**
 * A replacement that runs an async function of the project wraps it, as a check of the session does.
 * That is no effect, and neither is an async function that returns a stub. A replacement that passes
 * null to its callback, as in done(null, result), is an effect.
 * @type {(name: string, value: any, chain?: { owner?: object, earlier?: unknown[], wrapper?: { has_run: boolean } }) => any}
 */
function observed(name, value, { owner, earlier = [], wrapper } = {}) {
  if (stub_results.has(value)) return stubbed(name, stub_results.get(value), earlier);
  if (is_data(value)) return value;
  return new Proxy(value, {
    get(target, key) {
      const is_fixed = Reflect.getOwnPropertyDescriptor(target, key)?.configurable === false;
      return typeof key === 'symbol' || is_fixed
        ? target[key]
        : observed(`${name}.${key}`, target[key], { owner: target, earlier });
    },
    construct: (target, given) =>
      observed(name, new target(...given), { earlier: with_arguments(earlier, given) }),
    apply(target, self, given) {
      const site = current_site();
      const own = given.some((one) => typeof one === 'function') ? { has_run: false } : wrapper;
      /** @type {(callback: Function, results: unknown[]) => void} */
      const call_back = (callback, results) =>
        void perform(name, earlier, given.slice(0, -1), site).then(
          () => callback(...results),
          (error) => callback(error),
        );
      const result = target.apply(
        owner,
        given.map((one) =>
          typeof one !== 'function' || !own
            ? one
            : new Proxy(one, {
                apply(callback, receiver, results) {
                  if (one === given.at(-1) && results[0] === null)
                    return call_back(callback, results);
                  const returned = Reflect.apply(callback, receiver, results);
                  own.has_run ||= returned instanceof Promise;
                  return returned;
                },
              }),
        ),
      );
      if (!(result instanceof Promise))
        return observed(name, result, { earlier: with_arguments(earlier, given), wrapper: own });
      const performed = async (/** @type {unknown} */ settled) =>
        own?.has_run ? settled : perform(name, earlier, given, site, settled);
      return result.then(
        (settled) =>
          stub_results.has(settled)
            ? observed(name, settled, { earlier: with_arguments(earlier, given) })
            : performed(settled),
        (error) => performed(undefined).then(() => Promise.reject(error)),
      );
    },
  });
}

/** @type {(specifier: string, name: string) => any} */
export function replacement(specifier, name) {
  const given = test.options.replace[specifier];
  if (typeof given === 'function') return observed(name, given);
  const members = Object.fromEntries(
    Object.entries(given ?? {}).map(([key, value]) => [
      key,
      observed(`${name}.${key}`, value, { owner: given }),
    ]),
  );
  if ('default' in members) Object.defineProperty(members, '__esModule', { value: true });
  return with_others_unsupported(
    name,
    members,
    `add that export to the replacement of "${specifier}"`,
  );
}
