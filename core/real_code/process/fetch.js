// fetch(), Request, Response and Headers. A body is always a text.

import { Buffer } from 'buffer/';
import { Headers, Request, Response } from 'whatwg-fetch';
import { site_of, unsupported } from './host.js';
import { send } from './network.js';

/** @type {WeakMap<object, string>} A body that the code passes on, as in new Response(old.body). */
const stream_texts = new WeakMap();

for (const { prototype } of [Request, Response]) {
  const init_body = prototype._initBody;
  Object.defineProperties(prototype, {
    _initBody: {
      value(/** @type {any} */ body) {
        const is_bytes = body instanceof ArrayBuffer || ArrayBuffer.isView(body);
        init_body.call(this, stream_texts.get(body) ?? (is_bytes ? new TextDecoder().decode(/** @type {any} */ (body)) : body));
      },
    },
    body: {
      get() {
        if (this._bodyInit === undefined || this._bodyInit === null) return null;
        const stream = unsupported('a body as a stream', 'read it with text() or arrayBuffer()');
        stream_texts.set(stream, this._bodyText);
        return stream;
      },
    },
    arrayBuffer: { async value() { return Uint8Array.from(Buffer.from(await this.text())).buffer; } },
    formData: { async value() { return new URLSearchParams(await this.text()); } },
  });
}

Response.json = function (/** @type {unknown} */ body, /** @type {any} */ options) {
  const headers = new Headers(options?.headers);
  if (!headers.has('content-type')) headers.set('content-type', 'application/json');
  return new (this ?? Response)(JSON.stringify(body), { ...options, headers });
};
Headers.prototype.getSetCookie = function () { return this.has('set-cookie') ? [this.get('set-cookie')] : []; };

/** @type {(input: any, options?: object) => Promise<unknown>} */
const fetch = (input, options) => new Promise((resolve, reject) => {
  const { method, url, headers, signal, _bodyText: body } = new Request(input, options);
  signal.throwIfAborted();
  signal.addEventListener('abort', () => reject(signal.reason));  // the request may still take effect
  send({ method, url: new URL(url), headers, body, site: site_of() })
    .then(resolve, (cause) => reject(new TypeError('fetch failed', { cause })));
});

Object.assign(globalThis, { Headers, Request, Response, fetch });
