// An article on an origin of its own, with figures of the web app in it.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../../web/serve.mjs';

// `sources` are the addresses of the frames. A paragraph with a link precedes each frame. Resolves to { url, close }.
export async function serve_post(sources, script = '') {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-post-'));
  const sections = sources.map((source, i) => `<p style="height: 300px; margin: 0"><a id="link-${i}" href="#">Figure ${i + 1}</a></p>
    <iframe src="${source}" title="Figure ${i + 1}" width="100%" height="600" loading="lazy" style="display: block; border: 0"></iframe>`);
  writeFileSync(join(folder, 'index.html'), `<!doctype html><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
    <body style="max-width: 720px; margin: 0 auto">${sections.join('\n')}<p style="height: 3000px"><a id="link-end" href="#">The end</a></p>
    <script type="module">${script}</script>`);
  const server = await serve(folder, 0);
  const close = async () => {
    await server.close();
    rmSync(folder, { recursive: true });
  };
  // Another name for this machine makes the frames cross-site, as they are in a blog.
  return { url: server.url.replace('127.0.0.1', 'localhost'), close };
}
