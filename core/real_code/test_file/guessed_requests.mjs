// Guesses how a route is called, and with which requests, from the text of the project's code.

import { all_of, amount_names, compared_text, model_named_by, names_in, placeholder_id, value_named } from './guessed_values.mjs';
import { InputError, read_source } from '../project/input.mjs';
import { literal } from './source_text.mjs';
import { defined_routes } from './test_options.mjs';

/** @typedef {import('../project/prisma_schema.mjs').Schema | null} Schema */
/** @typedef {{ options: Record<string, string>, is_function?: boolean }} Entry */

// A field with such a name identifies one action, so a second request with the same value is a duplicate.
const identifying_names = /idempoten|(request|payment|transaction|message|event|call)_?s?id$|nonce/i;
const body_source = String.raw`(?:await )?(?:\w+\.)?req(?:uest)?\w*\.(?:json\(\)|body\b)|JSON\.parse\(\w*[bB]ody\)`;

/** @type {(route: string) => Entry} */
export function entry_of(route) {
  const source = read_source(route);
  const [defined] = defined_routes(route);
  const method = ['POST', 'PUT', 'PATCH', 'DELETE', 'GET'].find((name) => new RegExp(`export[^\\n(]*\\b${name}\\b`).test(source)) ?? defined?.method;
  if (method || /\bserve\(|\.listen\(/.test(source)) return { options: { ...method && method !== 'POST' && { method }, ...defined && { path: defined.path } } };
  const [, is_default, name, parameters] =
    /(?:export (default )?(?:async )?(?:function|const)\s*|exports\.)(\w*)[^(\n]*\(([^)]*)/.exec(source) ?? /(export default|module\.exports)()()/.exec(source) ?? [];
  if (name === undefined) throw new InputError(`--for: ${route} exports no handler and no function, and starts no server`);
  return { options: is_default ? {} : { export: name }, is_function: name !== '' && !/\b_?req(uest)?\b/.test(parameters) };
}

/** @type {(text: string) => string} The text up to the bracket that closes its first one. */
function bracketed(text) {
  let depth = 0;
  const end = text.split('').findIndex((letter) => (depth += Number('([{'.includes(letter)) - Number(')]}'.includes(letter))) === 0);
  return text.slice(0, end + 1);
}

/** @type {(schema: Schema, name: string) => unknown} */
function field_value(schema, name) {
  const model = model_named_by(schema, name);
  if (model) return placeholder_id(model, 1);
  return /^(is|has)[A-Z_]/.test(name) || (amount_names.test(name) && !/id$|token$/i.test(name) ? 1 : value_named(schema, name));
}

/** @type {(code: string, schema: Schema, name: string, depth?: number) => unknown} The value is an object if the code reads its fields. */
function nested_value(code, schema, name, depth = 0) {
  const fields = depth > 1 ? [] : [
    ...all_of(code, new RegExp(`\\b${name}\\??\\.(?!length\\b)(\\w+)(?![\\w(])`, 'g')), ...names_in(all_of(code, new RegExp(`\\{([^{}]*)\\} = [\\w.]*\\b${name};`, 'g'))),
  ];
  return fields.length === 0 ? field_value(schema, name) : Object.fromEntries(fields.map((field) => [field, nested_value(code, schema, field, depth + 1)]));
}

/** @type {(schema: Schema, name: string, type: string) => unknown} `type` is the text of a schema for zod. */
function zod_value(schema, name, type) {
  const [, kind, rest = ''] = /^[\w.]*?\.(\w+)(\(.*)/s.exec(type.trim()) ?? [];
  const inner = bracketed(rest).slice(1, -1);
  if (kind === 'array') return [zod_value(schema, name, inner)];
  if (kind === 'enum' || kind === 'literal') return /"([^"]*)"/.exec(inner)?.[1] ?? '';
  if (kind !== 'object') return { number: 1, boolean: true }[kind] ?? String(field_value(schema, name));
  const fields = inner.slice(1, -1).replace(/\((?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*\)/g, (nested) => nested.replaceAll(',', '\0')).split(',');
  return Object.fromEntries(fields.map((field) => field.replaceAll('\0', ',').split(/:(.*)/s).map((part) => part.trim()))
    .filter(([field, text]) => /^\w+$/.test(field) && text && !/\.(optional|nullish)\(\)$|\.default\([^()]*\)$/.test(text))
    .map(([field, text]) => [field, zod_value(schema, field, text)]));
}

/** @type {(code: string, schema: Schema) => Record<string, any>} */
function body_of(code, schema) {
  const [parser] = all_of(code, new RegExp(`\\b(\\w+)\\.(?:safeP|p)arse\\((?:\\w*[bB]ody|json|${body_source})`, 'g'));
  const type = parser && new RegExp(`\\b${parser} = ([\\w.]+\\.object\\(.*)`, 's').exec(code)?.[1];
  if (type) return /** @type {object} */ (zod_value(schema, '', type));
  const body = `(?:${[body_source, ...all_of(code, new RegExp(`\\b(\\w+) = (?:${body_source})`, 'g')).map((name) => `\\b${name}\\b`)].join('|')})`;
  const names = [
    ...names_in(all_of(code, new RegExp(`\\{([^{}]*)\\} = ${body}`, 'g'))), ...all_of(code, new RegExp(`${body}\\??\\.(\\w+)(?![\\w(]| \\|\\| (?!!)| \\?\\?)`, 'g')),
    ...new RegExp(`${body}\\[`).test(code) ? all_of(all_of(code, /required\w* = \[([^\]]*)\]/gi).join(), /"(\w+)"/g) : [],
  ];
  return Object.fromEntries(names.map((name) => {
    const element = all_of(code, new RegExp(`\\((?:const |let )?(\\w+) of [\\w.]*\\b${name}\\)|\\b${name}\\.(?:map|forEach|every)\\((?:async )?\\((\\w+)`, 'g')).join('|');
    const fields = element ? all_of(code, new RegExp(`\\b(?:${element})\\.(\\w+)`, 'g')) : [];
    const is_list = element || new RegExp(`isArray\\([\\w.]*\\b${name}\\)`).test(code);
    return [name, is_list ? [Object.fromEntries(fields.map((field) => [field, field_value(schema, field)]))] : compared_text(code, name) ?? field_value(schema, name)];
  }));
}

/** @type {(code: string, env: Record<string, string>, schema: Schema) => string[] | undefined} Returns nothing unless the route is a webhook. */
export function provider_events(code, env, schema) {
  const [header] = all_of(code, /"([\w-]*(?:signature|hmac)[\w-]*)"/gi);
  if (!header && !/\bverifyWebhook\(/.test(code)) return undefined;
  const [, type_field = 'type', type = 'event'] = /\b(type|event\w*)\)? [!=]==? "([\w.:-]+)"/.exec(code) ?? /\b(type|event\w*)\) \{\s*case "([^"]+)"/.exec(code) ?? [];
  const data = nested_value(code, schema, 'data');
  const secret = Object.entries(env).find(([name]) => /WEBHOOK|SIGNING/.test(name)) ?? Object.entries(env).find(([name]) => /SECRET/.test(name));
  const hash = `sha${/"sha-?(1|256|384|512)"/i.exec(code)?.[1] ?? 256}`;
  const is_standard = !header || /^(webhook|svix)-/.test(header);
  const headers = is_standard ? '' : `, headers: (body) => ({ "${header}": hmac("${hash}", ${literal(secret?.[1] ?? 'test')}, body) })`;
  const body = body_of(code, schema);
  // The second event is about another object, so it can race with the first one.
  return [1, 2].map((number) => {
    const ids = { ...'id' in body && { id: `event_${number}` }, data: { ...typeof data === 'object' && data, id: String(Object(data).id ?? 'object_1').replace(/1$/, String(number)) } };
    return `{ body: ${literal({ ...body, [type_field]: type, ...ids })}${headers} },`;
  });
}

/** @type {(code: string, env: Record<string, string>, schema: Schema, entry: Entry) => object[]} */
export function user_requests(code, env, schema, { is_function }) {
  if (is_function) return [{ arguments: [], repeats: true }];
  const body = body_of(code, schema);
  const secret = Object.entries(env).find(([name]) => /CRON/.test(name))?.[1];
  const headers = Object.fromEntries(all_of(code, /\.(?:headers\.get|header)\("([\w-]+)"\)|\.headers\["([\w-]+)"\]/g).flatMap((name) =>
    /^authorization$/i.test(name) ? secret ? [[name, `Bearer ${secret}`]] : [] : /secret|key/i.test(name) ? [[name, /idempoten/i.test(name) ? 'key_1' : secret ?? 'test']] : []));
  const [table = ''] = all_of(code, /\.from\("(\w+)"\)[^;]*\.eq\("id", (?:params\.)?id\)|\.(\w+)\.\w+\(\{\s*where: \{ id(?:: params\.id)? \}/g);
  const first_id = value_named(schema, `${table}Id`).replace(/Id_1$/, '_1');
  const params = Object.fromEntries([...all_of(code, /\bparams\)?\.(?!get\b)(\w+)/g), ...names_in(all_of(code, /\{([^{}]*)\} = (?:await )?[\w.]*\bparams\b/g))]
    .map((name) => [name, name === 'id' ? first_id : value_named(schema, name)]));
  const has_user = /\.auth\.get(User|Session|Claims)\(|\b(auth|currentUser|getServerSession)\(|\breq\w*\.user\b|\bjwt\.verify\(/.test(code);
  const repeats = secret !== undefined || Object.keys({ ...body, ...headers }).some((name) => identifying_names.test(name));
  /** @type {(fields: Record<string, any>, number: number) => object | undefined} */
  const numbered = (fields, number) => Object.keys(fields).length === 0 ? undefined : Object.fromEntries(Object.entries(fields).map(([name, value]) =>
    [name, identifying_names.test(name) ? String(value).replace(/1$/, String(number)) : value]));
  return (secret === undefined ? [1, 2] : [1]).map((number) => JSON.parse(JSON.stringify({
    user: has_user ? { id: 'user_1', email: 'user1@example.com' } : undefined,
    params: numbered(params, number), headers: numbered(headers, number), body: numbered(body, number), repeats: repeats && number === 1 || undefined,
  })));
}
