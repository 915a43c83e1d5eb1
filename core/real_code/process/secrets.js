// Masks secrets in the texts that a report, a picture or a saved file contains. A mask has the length
// of its secret, so the offsets in a script stay valid.

// The first group of each expression is the secret.
const well_known_keys = [
  /\b(?:[sr]k_(?:live|test)|whsec|gh[pousr]|github_pat|sb_secret|sbp|shpat|npm)_([\w+/]{16,})/g,
  /\bre_([A-Za-z\d]{8}_[A-Za-z\d]{16,})/g,
  /\b(?:xox[abpr]-|sk-|SG\.|AKIA|AIza)((?=[\w.-]*\d)[\w.-]{16,})/g,
  /\b\d{8,10}:([\w-]{30,})/g, // a bot of Telegram
  /\b(?:hooks\.slack\.com\/services|discord\.com\/api\/webhooks)\/(?:\w+\/)+([\w-]{8,})/g,
  /\beyJ[\w-]{8,}\.[\w-]{8,}\.([\w-]{16,})/g, // the signature of a JSON Web Token
];
const authorization =
  /\b(?:authorization|api-key)\\*["']?\s*[:,=]\s*\\*["'`](?:[A-Za-z]+ )?([\w+/=.~-]+)(?=\\*["'`])/gi;
const bearer_token = /\b(?:Bearer|Basic) ((?=[\w+/=.~-]*\d)[\w+/=.~-]{8,})/g;
const url_password = /:\/\/[\w.%~-]*:(?!\$\d)([\w.%~!*+=$#&^-]+)@/g;
const url_key = /[?&][\w-]*(?:key|secret|password|token)=([\w.%~-]{8,})/gi;

/** @type {(text: string, expression: RegExp) => string} */
const masked_in_place = (text, expression) =>
  text.replace(expression, (all, secret) => {
    const begin = all.lastIndexOf(secret);
    return all.slice(0, begin) + 'x'.repeat(secret.length) + all.slice(begin + secret.length);
  });

// The script has no key left, so this is for what the code puts together. A key that it generates must
// stay as it is, because Netsplit compares it with the stored one.
/** @param {string} text */
export const masked = (text) =>
  [authorization, bearer_token, url_password].reduce(masked_in_place, text);

/**
 * @param {string} text  the test file and the project's own files
 * @param {Record<string, string>} env
 */
export function secrets_in(text, env) {
  const has_own_form = (/** @type {string} */ value) =>
    /^(\w+_(test|live)_|whsec_|sb_publishable_)|:\/\//.test(value) ||
    well_known_keys.some((form) => value.search(form) >= 0);
  const stated = Object.keys(env)
    .filter((name) => /KEY|SECRET|TOKEN|PASS/i.test(name) && !has_own_form(env[name]))
    .map((name) => env[name]);
  const found = [...well_known_keys, authorization, bearer_token, url_key].flatMap((expression) =>
    [...text.matchAll(expression)].map(([, secret]) => secret),
  );
  // A short word is a placeholder, and a number is a setting. Both may also occur in the code.
  return [...new Set([...found, ...stated])].filter(
    (one) =>
      /^[!-~]+$/.test(one) && !/^[\d.]+$/.test(one) && one.length >= (/\d/.test(one) ? 8 : 16),
  );
}

/**
 * The handler may compare two secrets, so each gets a mask of its own, wherever it occurs.
 * @type {(script: string, secrets: string[]) => string}
 */
export const masked_script = (script, secrets) =>
  secrets.reduce(
    (text, secret, i) => {
      const body = secret.replace(/=+$/, '');
      return text.replaceAll(
        body,
        String(i + 1).padStart(body.length, /^[\da-f]+$/i.test(body) ? 'f' : 'x'),
      );
    },
    masked_in_place(script, url_password),
  );
