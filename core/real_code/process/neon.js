// The HTTP interface of Neon, which @neondatabase/serverless and @vercel/postgres use. A request has
// one statement, or several that form a transaction.

import { Connection } from './database.js';

/** @type {import('./network.js').Service} */
export async function neon_response({ headers, body, site }) {
  const request = JSON.parse(body);
  const connection = new Connection();
  /** @type {import('./database.js').Statement[]} */
  const statements = (request.queries ?? [request]).map((/** @type {any} */ { query, params }) => ({
    sql: query,
    values: params.map((/** @type {unknown} */ value) => (value === null ? null : String(value))),
  }));
  if (request.queries) {
    const level = headers.get('neon-batch-isolation-level')?.replace(/\B[A-Z]/, ' $&');
    statements.unshift({ sql: level ? `BEGIN ISOLATION LEVEL ${level}` : 'BEGIN' });
    statements.push({ sql: 'COMMIT' });
  }
  const results = [];
  try {
    for (const statement of statements) {
      const {
        error,
        results: [{ fields = [], rows, tag } = { rows: [], tag: '' }],
      } = await connection.query(statement, { site });
      if (error) return Response.json(error, { status: 400 });
      const columns = fields.map(({ name, type }) => ({ name, dataTypeID: type }));
      const words = tag.split(' ');
      results.push({ fields: columns, rows, command: words[0], rowCount: Number(words.at(-1)) });
    }
  } finally {
    connection.close();
  }
  return Response.json(request.queries ? { results: results.slice(1, -1) } : results[0]);
}
