// The handler, the servers and the comparison have the real values of a project's secrets. All that
// goes to the command line has masks instead, so no report, picture or saved file has a secret.
//
// Each secret has a mask of its own, so a value that comes back from the simulator can be restored. A
// mask has the length of its secret, so the offsets in a script stay valid.

import { authorization, bearer_token, masked_in_place, url_password } from '../process/secrets.js';

/** @typedef {import('./call_sites.mjs').Node} Node */

const length_min = 8;
const word_length_max = 15; // a longer word is no ordinary name
const cut_length_min = 4;

// The first group of each expression is the secret.
const literal_secrets = [
  /\b(?:[sr]k_(?:live|test)|whsec|gh[pousr]|github_pat|sb_secret|sbp|shpat|npm)_([\w+/]{16,})/g,
  /\bre_([A-Za-z\d]{8}_[A-Za-z\d]{16,})/g,
  /\b(?:xox[abpr]-|sk-|SG\.|AKIA|AIza)((?=[\w.-]*\d)[\w.-]{16,})/g,
  /\beyJ[\w-]{8,}\.[\w-]{8,}\.([\w-]{16,})/g, // the signature of a JSON Web Token
  /\b\d{8,10}:([\w-]{30,})/g, // a bot of Telegram
  /\b(?:hooks\.slack\.com\/services|discord\.com\/api\/webhooks)\/(?:\w+\/)+([\w-]{8,})/g,
  /[?&][\w-]*(?:key|secret|password|token)=([\w.%~-]{8,})/gi,
  /(?:pass(?:word|wd|phrase)?|pwd|secret)["']?\s*(?:[:=]|\?\?|\|\|)\s*["'`]([^"'`\s]+)["'`]/gi,
  // Any long text in quotes that changes often between letters and digits.
  /(?<=["'`\n])((?=(?:[\w+/=.-]*?[a-z]\d){3})[\w+/=.-]{20,})(?=["'`\n\\])/gi,
  authorization,
  bearer_token,
  url_password,
];
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const common_words = ['production', 'development', 'postgres', 'localhost', 'services', 'function'];

/** @param {string} value  The code may take a URL, a JSON document or a key of several lines apart. */
function parts_of(value) {
  const url = value.includes('://') ? URL.parse(value) : null;
  if (!url) return [value, ...value.split(/[\s"',;:]+|\\n/)];
  const { username, password, pathname, searchParams, hash } = url;
  const has_digit = (/** @type {string} */ text) => /\d/.test(text);
  const segments = [...pathname.split('/'), username].filter(has_digit);
  return [password, ...segments, ...searchParams.values(), hash.slice(1)];
}

/** @param {string} secret  as it may appear in a body, in JSON within JSON, or in an address */
function forms_of(secret) {
  const in_json = (/** @type {string} */ text) => JSON.stringify(text).slice(1, -1);
  return [
    secret,
    in_json(secret),
    in_json(in_json(secret)),
    encodeURIComponent(secret.toWellFormed()),
    String(new URLSearchParams({ '': secret })).slice(1),
    Buffer.from(secret).toString('base64').replace(/.?=+$/, ''),
  ];
}

/** @type {(secret: string, number: number) => string} A number or a name stays one. */
function mask_of(secret, number) {
  const filler = /^\d+$/.test(secret) ? '9' : 'x';
  return `0${number}`.padStart(Buffer.byteLength(secret), filler).replace(/(?<=x)0/, 'x');
}

/** @type {(pairs: Map<string, string>) => (text: string) => string} */
function replacer_of(pairs) {
  if (pairs.size === 0) return (text) => text;
  const texts = [...pairs.keys()].sort((a, b) => b.length - a.length);
  const expression = new RegExp(texts.map(RegExp.escape).join('|'), 'g');
  return (text) => text.replace(expression, (found) => pairs.get(found) ?? found);
}

export class Secrets {
  /** @type {Map<string, string>} */
  #masks = new Map();
  #mask_whole;

  /**
   * @param {Record<string, string>} env
   * @param {string} sources  the test file, the project's own files and its migrations
   * @param {string[]} names  of the tables and in the test file's code, which are no secrets
   */
  constructor(env = {}, sources = '', names = []) {
    const literals = literal_secrets
      .flatMap((expression) => [...sources.matchAll(expression)].map(([, secret]) => secret))
      .filter((one) => !uuid.test(one) && /\d|.{16}/.test(one));
    const is_public = (/** @type {string} */ one) =>
      one.length <= word_length_max && (common_words.includes(one) || names.includes(one));
    const secrets = [...Object.values(env).flatMap(parts_of), ...literals].filter(
      (one) => one.length >= length_min && !is_public(one),
    );
    for (const form of new Set(secrets.flatMap(forms_of))) {
      // A mask without the line breaks would move the lines of a script.
      if (!form.includes('\n')) this.#masks.set(form, mask_of(form, this.#masks.size + 1));
    }
    this.#mask_whole = replacer_of(this.#masks);
    this.unmasked = replacer_of(new Map([...this.#masks].map(([secret, mask]) => [mask, secret])));
  }

  /** @param {string} text  A secret may have been cut off by an ellipsis. */
  masked(text) {
    const [first, ...pieces] = this.#mask_whole(text).split(/(?=…)/);
    return pieces.reduce((before, piece) => this.#with_masked_end(before) + piece, first);
  }

  /** @param {string} text */
  #with_masked_end(text) {
    let longest = 0;
    for (const secret of this.#masks.keys()) {
      let length = Math.min(secret.length, text.length);
      while (length >= cut_length_min && !text.endsWith(secret.slice(0, length))) length -= 1;
      if (length >= cut_length_min) longest = Math.max(longest, length);
    }
    return text.slice(0, text.length - longest) + 'x'.repeat(longest);
  }

  /** @param {unknown} value */
  masked_json(value) {
    return JSON.stringify(value, (name, one) => (typeof one === 'string' ? this.masked(one) : one));
  }

  /** @param {string} json */
  parse_unmasked(json) {
    return JSON.parse(json, (name, one) => (typeof one === 'string' ? this.unmasked(one) : one));
  }

  /** @param {string} script */
  masked_script(script) {
    return masked_in_place(this.#mask_whole(script), url_password);
  }
}

/** @type {(script: string, nodes: Node[]) => string} No replay needs a variable's value, however short. */
export function without_env(script, nodes) {
  const values = nodes
    .filter(({ type, key }) => type === 'ObjectProperty' && key.name === 'env')
    .flatMap(({ value }) => value.properties ?? [])
    .map(({ value }) => value)
    .filter((value) => value?.type === 'StringLiteral');
  let result = script;
  for (const { start, end } of values.reverse()) {
    const size = Buffer.byteLength(script.slice(start + 1, end - 1));
    result = result.slice(0, start + 1) + 'x'.repeat(size) + result.slice(end - 1);
  }
  return result;
}
