// Masks the credentials that a handler puts together while it runs, which project/secrets.mjs cannot
// know beforehand. A mask has the length of its secret.

// The first group of each expression is the secret.
export const authorization =
  /\b(?:authorization|api-key)\\*["']?\s*[:,=]\s*\\*["'`](?:[A-Za-z]+ )?([\w+/=.~-]+)(?=\\*["'`])/gi;
export const bearer_token = /\b(?:Bearer|Basic) ((?=[\w+/=.~-]*\d)[\w+/=.~-]{8,})/g;
export const url_password = /:\/\/[\w.%~-]*:(?!\$\d)([\w.%~!*+=$#&^-]+)@/g;

/** @type {(text: string, expression: RegExp) => string} */
export const masked_in_place = (text, expression) =>
  text.replace(expression, (all, secret) => {
    const begin = all.lastIndexOf(secret);
    return all.slice(0, begin) + 'x'.repeat(secret.length) + all.slice(begin + secret.length);
  });

/** @param {string} text */
export const masked = (text) =>
  [authorization, bearer_token, url_password].reduce(masked_in_place, text);
