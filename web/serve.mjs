// A static file server for one folder, for `./dev run` and the page's tests. It answers with the types a browser
// insists on, and forbids caching, so that a rebuilt page is never a mixture of old and new.

import { createReadStream, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize, resolve } from 'node:path';

const types = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.md': 'text/markdown; charset=utf-8',
  '.wasm': 'application/wasm',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
};

// Undefined where there is nothing, also when the system finds fault with the name itself.
function stat_of(path) {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

// Resolves to { url, close } once it listens. `prefix` is the path the folder stands under, "/" or "/some/dir/".
// It listens on 127.0.0.1, and port 0 takes a free one. `is_being_built(name, exists)` says which files are not ready yet.
// Errors: rejects with the system's error, such as EADDRINUSE.
/** @param {(name: string, exists: boolean) => boolean} is_being_built */
export function serve(folder, port = 0, prefix = '/', is_being_built = () => false) {
  const root = resolve(folder);
  const server = createServer((request, response) => {
    const refuse = (status) => response.writeHead(status).end();
    if (request.method !== 'GET' && request.method !== 'HEAD') return refuse(405);
    let url, path;
    try {
      url = new URL(request.url, 'http://localhost');
      path = decodeURIComponent(url.pathname);
    } catch {
      return refuse(400);
    }
    if (!path.startsWith(prefix)) return refuse(404);
    let file = join(root, normalize(`/${path.slice(prefix.length)}`));
    let stat = stat_of(file);
    if (stat?.isDirectory()) {
      // Relative links in a folder's page need the trailing slash. A relative redirect cannot leave this server.
      if (!url.pathname.endsWith('/')) {
        return response.writeHead(302, { Location: `./${url.pathname.split('/').pop()}/${url.search}` }).end();
      }
      file = join(file, 'index.html');
      stat = stat_of(file);
    }
    if (is_being_built(path.slice(prefix.length), Boolean(stat?.isFile()))) {
      const headers = { 'Content-Type': types['.txt'], 'Cache-Control': 'no-store', 'Netsplit-Building': 'yes', Refresh: 5 };
      return response.writeHead(503, headers).end('This part of Netsplit is still being built. The page will reload by itself.');
    }
    if (!stat?.isFile()) return refuse(404);
    response.writeHead(200, {
      'Content-Type': types[extname(file)] ?? 'application/octet-stream',
      'Content-Length': stat.size,
      'Cache-Control': 'no-store',
    });
    if (request.method === 'HEAD') return response.end();
    createReadStream(file).on('error', () => response.destroy()).pipe(response);
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      const close = () => {
        server.closeAllConnections();
        return new Promise((done) => server.close(done));
      };
      resolve({ url: `http://127.0.0.1:${server.address().port}${prefix}`, close });
    });
  });
}
