// fetch(), which passes each request to network.js.

import { current_site } from './host.js';
import { send } from './network.js';

/** @type {(input: string | URL | Request, options?: RequestInit) => Promise<Response>} */
globalThis.fetch = async (input, options) => {
  const site = current_site();
  const request = new Request(input, options);
  const { method, headers, signal } = request;
  const body = await request.text();
  signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    // The request may still take effect. The signal of a Request stops when that is collected.
    (options?.signal ?? signal).addEventListener('abort', () =>
      reject(options?.signal?.reason ?? signal.reason),
    );
    send({ method, url: new URL(request.url), headers, body, site }).then(resolve, (cause) =>
      reject(new TypeError('fetch failed', { cause })),
    );
  });
};
